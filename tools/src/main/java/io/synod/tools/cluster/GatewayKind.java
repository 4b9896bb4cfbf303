// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.cluster;

import java.net.InetSocketAddress;
import java.util.Locale;
import java.util.ServiceLoader;

import io.synod.http.Addresses;
import io.synod.options.Option;
import io.synod.options.OptionValues;
import io.synod.protocol.ConfigException;
import io.synod.tools.cli.GatewayOptions;

/**
 * The protocols that a server can offer through a gateway. The order of the constants matters: each gateway's state
 * machine includes the state machines of the gateways before it. A member therefore runs only the state machine of the
 * last enabled gateway.
 */
public enum GatewayKind
{
    KAFKA("Kafka", GatewayOptions.KAFKA_LISTEN, GatewayOptions.KAFKA_OPEN, "127.0.0.1:9092", "named logs"),
    ETCD("etcd", GatewayOptions.ETCD_LISTEN, GatewayOptions.ETCD_OPEN, "127.0.0.1:2379", "key-value store"),
    ZOOKEEPER("ZooKeeper", GatewayOptions.ZOOKEEPER_LISTEN, GatewayOptions.ZOOKEEPER_OPEN, "127.0.0.1:2181",
        "ZooKeeper tree");

    final String product;
    final String usualAddress;
    /** What the members must run for this gateway, as named in error messages. */
    final String state;
    @SuppressWarnings("ImmutableEnumChecker") // An Option never changes once it is declared.
    final Option<String> listen;
    @SuppressWarnings("ImmutableEnumChecker")
    final Option<Boolean> open;

    GatewayKind(
        final String product,
        final Option<String> listen,
        final Option<Boolean> open,
        final String usualAddress,
        final String state)
    {
        this.open = open;
        this.product = product;
        this.listen = listen;
        this.usualAddress = usualAddress;
        this.state = state;
    }

    InetSocketAddress address(final OptionValues values)
    {
        return Addresses.parse(values.labelOf(listen), values.get(listen), usualAddress);
    }

    /** The option that enables this gateway, as the user wrote it. */
    String setting(final OptionValues values)
    {
        return values.labelOf(listen) + "=" + values.get(listen);
    }

    /** Finds the implementation, which is in a separate jar. */
    MemberGateway load(final OptionValues values)
    {
        for (final MemberGateway gateway : ServiceLoader.load(MemberGateway.class))
        {
            if (gateway.kind() == this)
            {
                return gateway;
            }
        }
        throw new ConfigException(setting(values) + " needs the " + product + " gateway, which is not on the class " +
            "path: use the synod script, or run java -jar synod-" + name().toLowerCase(Locale.ROOT) +
            ".jar node with the same options");
    }
}
