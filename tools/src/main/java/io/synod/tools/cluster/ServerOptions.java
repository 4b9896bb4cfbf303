// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.cluster;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Properties;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

import io.synod.node.ClientConfig;
import io.synod.node.NodeSetup;
import io.synod.options.OptionValues;
import io.synod.protocol.ConfigException;
import io.synod.tools.cli.GatewayOptions;

/**
 * What a {@link Server} runs.
 *
 * @param member   options of the member in this process; null if the gateways are clients of remote members.
 * @param client   how to reach remote members; null if there is a member in this process.
 * @param gateways values of {@link GatewayOptions}.
 * @param kinds    the gateways to start.
 * @param warning  a consequence of the options that the operator may not expect; null if there is none.
 */
public record ServerOptions(
    NodeSetup member, ClientConfig client, OptionValues gateways, List<GatewayKind> kinds, String warning)
{
    private static final String NAMED_LOGS = "namedLogs";
    private static final String COMMAND_LENGTH = "limits.maxCommandLength";
    private static final String BATCH_LENGTH = "limits.maxBatchLength";

    /** The default with gateways: etcd requests have up to 1.5 MiB, and ZooKeeper requests up to 1 MiB. */
    private static final String GATEWAY_COMMAND_LENGTH = "1600k";
    private static final String GATEWAY_BATCH_LENGTH = "1604k";

    /**
     * Reads the options of a member and its gateways.
     *
     * @param given the options file, with what the command line sets for the member.
     * @param flags applies what the command line sets for the gateways.
     */
    public static ServerOptions ofMember(final Properties given, final UnaryOperator<OptionValues> flags)
    {
        rejectUnknown(given);
        final Properties member = copyOf(given);
        final OptionValues gateways = flags.apply(parseGateways(member));
        final List<GatewayKind> kinds =
            Arrays.stream(GatewayKind.values()).filter(kind -> gateways.isSet(kind.listen)).toList();
        if (kinds.contains(GatewayKind.KAFKA))
        {
            enableNamedLogs(member, gateways);
        }
        // The Kafka gateway needs no higher limits, so members with and without it can have the same ones.
        if (kinds.stream().allMatch(GatewayKind.KAFKA::equals))
        {
            return new ServerOptions(NodeSetup.load(member), null, gateways, kinds, null);
        }
        final Properties longer = copyOf(member);
        longer.putIfAbsent(COMMAND_LENGTH, GATEWAY_COMMAND_LENGTH);
        longer.putIfAbsent(BATCH_LENGTH, GATEWAY_BATCH_LENGTH);
        try
        {
            return new ServerOptions(NodeSetup.load(longer), null, gateways, kinds, null);
        }
        catch (final ConfigException tooLong)
        {
            // These defaults conflict with another option. If the error had another cause, it is thrown again here.
            final NodeSetup setup = NodeSetup.load(member);
            return new ServerOptions(setup, null, gateways, kinds, member.containsKey(COMMAND_LENGTH) ? null :
                "requests to the gateways are limited to " + setup.config().limits().maxCommandLength() + " bytes " +
                    "instead of " + GATEWAY_COMMAND_LENGTH + ", because " + tooLong.getMessage() + ". Set " +
                    COMMAND_LENGTH + " to accept the lower limit");
        }
    }

    private static void enableNamedLogs(final Properties member, final OptionValues gateways)
    {
        member.putIfAbsent(NAMED_LOGS, "true");
        if ("false".equalsIgnoreCase(member.getProperty(NAMED_LOGS).strip()))
        {
            throw new ConfigException(GatewayKind.KAFKA.setting(gateways) + " needs named logs: remove " + NAMED_LOGS +
                "=false");
        }
    }

    /** The options of one gateway that is a client of remote members. The parameters are as in {@link #ofMember}. */
    static ServerOptions ofClient(
        final ClientConfig client,
        final GatewayKind kind,
        final Properties given,
        final UnaryOperator<OptionValues> flags)
    {
        return new ServerOptions(null, client, flags.apply(parseGateways(copyOf(given))), List.of(kind), null);
    }

    private static OptionValues parseGateways(final Properties properties)
    {
        return OptionValues.parse(GatewayOptions.takeFrom(properties), GatewayOptions.all());
    }

    /** Rejects unknown options here, so that suggestions also cover the gateways' options, which a member lacks. */
    private static void rejectUnknown(final Properties given)
    {
        final List<String> known = new ArrayList<>(NodeSetup.optionNames());
        GatewayOptions.all().forEach(option -> known.add(option.name()));
        for (final String name : new TreeSet<>(given.stringPropertyNames()))
        {
            if (!known.contains(name))
            {
                throw OptionValues.unknown(name, known);
            }
        }
    }

    private static Properties copyOf(final Properties properties)
    {
        final Properties copy = new Properties();
        copy.putAll(properties);
        return copy;
    }
}
