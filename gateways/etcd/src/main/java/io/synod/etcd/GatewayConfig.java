// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** Where and how a gateway serves etcd's clients. */
public final class GatewayConfig
{
    /** As etcd's. */
    private static final long PROGRESS_NS = TimeUnit.MINUTES.toNanos(10);

    final InetSocketAddress address;
    /** Null if it was not set. */
    final ClusterView cluster;
    /** Null for none. */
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
     * A gateway without encryption.
     *
     * @param address to listen on; with port 0 on one that is free.
     * @return a configuration.
     */
    public static GatewayConfig listen(final InetSocketAddress address)
    {
        return new GatewayConfig(address, null, null, Set.of("*"), PROGRESS_NS, Passwords.DEFAULT_COST);
    }

    /**
     * Sets what clients are told of the cluster.
     *
     * @param newCluster without this, what the gateway knows by itself.
     * @return a new configuration.
     */
    public GatewayConfig withCluster(final ClusterView newCluster)
    {
        return new GatewayConfig(address, newCluster, tls, origins, progressNs, passwordCost);
    }

    /**
     * Sets the encryption.
     *
     * @param newTls null for none.
     * @return a new configuration.
     */
    public GatewayConfig withTls(final Tls newTls)
    {
        return new GatewayConfig(address, cluster, newTls, origins, progressNs, passwordCost);
    }

    /**
     * Sets which web pages may have programs that use the gateway from a browser (CORS).
     *
     * @param newOrigins as in {@code http://app:8080}; {@code *} for all, as it is without this.
     * @return a new configuration.
     */
    public GatewayConfig withOrigins(final Set<String> newOrigins)
    {
        return new GatewayConfig(address, cluster, tls, newOrigins, progressNs, passwordCost);
    }

    /**
     * Sets how often watches without news tell how far they are, if their clients want that: 10 minutes without this.
     */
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
