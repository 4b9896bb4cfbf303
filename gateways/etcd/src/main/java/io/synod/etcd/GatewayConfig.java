// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** The settings of an {@link EtcdGateway}. Instances are immutable: each {@code with} method returns a copy. */
public final class GatewayConfig
{
    /** The same default as in etcd. */
    private static final long PROGRESS_NS = TimeUnit.MINUTES.toNanos(10);

    final InetSocketAddress address;
    /** Null if it was not set. */
    final ClusterView cluster;
    /** Null if TLS is disabled. */
    final Tls tls;
    final Set<String> origins;
    final long progressNs;
    final int passwordCost;

    private GatewayConfig(
        final InetSocketAddress address,
        final ClusterView cluster,
        final Tls tls,
        final Set<String> origins,
        final long progressNs,
        final int passwordCost)
    {
        this.origins = Set.copyOf(origins);
        this.address = address;
        this.cluster = cluster;
        this.tls = tls;
        this.progressNs = progressNs;
        this.passwordCost = passwordCost;
    }

    /**
     * Returns the default settings, without TLS.
     *
     * @param address the address to listen on; port 0 selects a free port.
     */
    public static GatewayConfig listen(final InetSocketAddress address)
    {
        return new GatewayConfig(address, null, null, Set.of("*"), PROGRESS_NS, Passwords.DEFAULT_COST);
    }

    /**
     * Sets the view of the cluster that is reported to clients.
     *
     * @param newCluster by default, the gateway derives it from its log.
     */
    public GatewayConfig withCluster(final ClusterView newCluster)
    {
        return new GatewayConfig(address, newCluster, tls, origins, progressNs, passwordCost);
    }

    /**
     * Enables TLS.
     *
     * @param newTls null, the default, for no TLS.
     */
    public GatewayConfig withTls(final Tls newTls)
    {
        return new GatewayConfig(address, cluster, newTls, origins, progressNs, passwordCost);
    }

    /**
     * Sets the origins from which browser scripts may use the gateway (CORS).
     *
     * @param newOrigins as in {@code http://app:8080}; {@code *}, the default, allows all.
     */
    public GatewayConfig withOrigins(final Set<String> newOrigins)
    {
        return new GatewayConfig(address, cluster, tls, newOrigins, progressNs, passwordCost);
    }

    /** Sets the interval of progress notifications for idle watches that request them. The default is 10 minutes. */
    public GatewayConfig withProgressInterval(final Duration newInterval)
    {
        return new GatewayConfig(
            address, cluster, tls, origins, TimeUnit.NANOSECONDS.convert(newInterval), passwordCost);
    }

    /** Sets bcrypt's cost for new passwords, so that tests can make hashing cheap. */
    GatewayConfig withPasswordCost(final int newCost)
    {
        return new GatewayConfig(address, cluster, tls, origins, progressNs, newCost);
    }

    /** @deprecated use {@link #withProgressInterval(Duration)}. */
    @Deprecated
    public GatewayConfig withProgressInterval(final long newProgressNs)
    {
        return withProgressInterval(Duration.ofNanos(newProgressNs));
    }
}
