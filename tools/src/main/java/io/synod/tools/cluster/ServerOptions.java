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
 * The options of a {@link Server}: which gateways it runs, and whether it runs a member or connects as a client.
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

    /**
     * The default command length limit with an etcd or ZooKeeper gateway. Requests can be up to 1.5 MiB long from etcd
     * clients, and 1 MiB from ZooKeeper clients.
     */
    private static final String GATEWAY_COMMAND_LENGTH = "1600k";
    private static final String GATEWAY_BATCH_LENGTH = "1604k";

    /**
     * Reads the options of a member and its gateways.
     *
     * @param given the options from the file, overridden by the command line's options for the member.
     * @param flags applies the command line's gateway flags.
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
        // Raise the length limits only for the etcd and ZooKeeper gateways. The Kafka gateway keeps the defaults, so
        // that members with and without it have the same limits.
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
            // The higher limits may conflict with another option, so load the options without them. If the error had
            // another cause, this load throws it again.
            final NodeSetup setup = NodeSetup.load(member);
            return new ServerOptions(setup, null, gateways, kinds, member.containsKey(COMMAND_LENGTH) ? null :
                "requests to the gateways are limited to " + setup.limits().maxCommandLength() + " bytes " +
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

    /** Rejects unknown options. The member's own check would not suggest a gateway option for a misspelled name. */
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
