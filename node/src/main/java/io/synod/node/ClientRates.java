// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;

import io.synod.options.OptionText;
import io.synod.options.OptionType;
import io.synod.protocol.ConfigException;
import io.synod.server.ClientLimits;
import io.synod.transport.keys.Party;

/**
 * Parses and formats options that set rate limits by client name, as in {@code 1000,billing=50}. A rate without a name
 * applies to every other client.
 */
final class ClientRates
{
    static final OptionType<Map<String, Long>> TYPE =
        new OptionType<>("`rate,name=rate,...`", ClientRates::parse, ClientRates::format);

    private ClientRates()
    {
    }

    private static Map<String, Long> parse(final String name, final String text)
    {
        final Map<String, Long> rates = new HashMap<>();
        for (final String part : text.isEmpty() ? new String[0] : OptionText.checked(name, text).split(",", -1))
        {
            final int equals = part.indexOf('=');
            final String client = equals < 0 ? ClientLimits.OTHERS : part.substring(0, equals).strip();
            if (equals >= 0)
            {
                Party.client(client, EnumSet.allOf(Party.Right.class));
            }
            final long rate = OptionText.size(name, part.substring(equals + 1).strip());
            if (rate < 1)
            {
                throw new ConfigException(name + "=" + text + " has " + rate + ", must be >= 1; omit a client to " +
                    "give it no limit, or block it with 'synod keys withdraw'");
            }
            if (rates.put(client, rate) != null)
            {
                throw new ConfigException(name + "=" + text + " has two numbers for " +
                    (equals < 0 ? "all others" : client) + ": remove one");
            }
        }
        return rates;
    }

    private static String format(final Map<String, Long> rates)
    {
        final StringJoiner text = new StringJoiner(",");
        new TreeMap<>(rates).forEach((name, rate) ->
            text.add(ClientLimits.OTHERS.equals(name) ? rate.toString() : name + "=" + rate));
        return text.toString();
    }
}
