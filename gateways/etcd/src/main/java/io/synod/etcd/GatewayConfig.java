// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import io.synod.annotation.Internal;
import io.synod.protocol.ConfigException;

/** The settings of an {@link EtcdGateway}. Instances are immutable: each {@code with} method returns a copy. */
public final class GatewayConfig
{
    /** The same default as in etcd. */
    private static final long PROGRESS_NS = TimeUnit.MINUTES.toNanos(10);

    final InetSocketAddress address;
    /** Null if it was not set. */
    ClusterView cluster;
    /** Null if TLS is disabled. */
    Tls tls;
    Set<String> origins = Set.of();
    Set<String> hosts = Set.of();
    boolean isOpen;
    /** Null if it was not set. */
    String rootPassword;
    long progressNs = PROGRESS_NS;
    int passwordCost = Passwords.DEFAULT_COST;

    private GatewayConfig(final InetSocketAddress address)
    {
        this.address = address;
    }

    private GatewayConfig with(final Consumer<GatewayConfig> change)
    {
        final GatewayConfig copy = new GatewayConfig(address);
        copy.cluster = cluster;
        copy.tls = tls;
        copy.origins = origins;
        copy.hosts = hosts;
        copy.isOpen = isOpen;
        copy.rootPassword = rootPassword;
        copy.progressNs = progressNs;
        copy.passwordCost = passwordCost;
        change.accept(copy);
        return copy;
    }

    /**
     * Returns the default settings, without TLS.
     *
     * @param address the address to listen on; port 0 selects a free port.
     */
    public static GatewayConfig listen(final InetSocketAddress address)
    {
        return new GatewayConfig(address);
    }

    /**
     * Sets the view of the cluster that is reported to clients.
     *
     * @param newCluster by default, the gateway derives it from its log.
     * @hidden
     */
    @SuppressWarnings("InvalidBlockTag")
    @Internal
    public GatewayConfig withCluster(final ClusterView newCluster)
    {
        return with(copy -> copy.cluster = newCluster);
    }

    /**
     * Enables TLS.
     *
     * @param newTls null, the default, for no TLS.
     */
    public GatewayConfig withTls(final Tls newTls)
    {
        return with(copy -> copy.tls = newTls);
    }

    /**
     * Sets the origins from which browser scripts may use the gateway (CORS).
     *
     * @param newOrigins as in {@code http://app:8080}; {@code *} allows all. The default is none.
     */
    public GatewayConfig withOrigins(final Set<String> newOrigins)
    {
        return with(copy -> copy.origins = Set.copyOf(newOrigins));
    }

    /**
     * Sets further host names under which the JSON API is served without TLS. IP addresses, names without a dot and the
     * listening address are always accepted. Other names are refused, to prevent DNS rebinding.
     *
     * @param newHosts as in {@code etcd.example.com}; {@code *} allows all.
     */
    public GatewayConfig withHosts(final Set<String> newHosts)
    {
        return with(copy -> copy.hosts = Set.copyOf(newHosts));
    }

    /**
     * Sets whether anonymous clients are served, while etcd authentication is disabled, although the cluster has
     * credentials or the address is not loopback. The default is false.
     */
    public GatewayConfig withOpen(final boolean isEnabled)
    {
        return with(copy -> copy.isOpen = isEnabled);
    }

    /**
     * Makes the gateway enable etcd authentication at startup, with this password for the user {@code root}. It changes
     * nothing if authentication is enabled already.
     *
     * @throws ConfigException if the password is empty.
     */
    public GatewayConfig withRootPassword(final String password)
    {
        if (password.isEmpty())
        {
            throw new ConfigException("the password for etcd's user root is empty: choose one, or do not set it");
        }
        return with(copy -> copy.rootPassword = password);
    }

    /** Sets the interval of progress notifications for idle watches that request them. The default is 10 minutes. */
    public GatewayConfig withProgressInterval(final Duration newInterval)
    {
        return with(copy -> copy.progressNs = TimeUnit.NANOSECONDS.convert(newInterval));
    }

    /** Sets bcrypt's cost for new passwords, so that tests can make hashing cheap. */
    GatewayConfig withPasswordCost(final int newCost)
    {
        return with(copy -> copy.passwordCost = newCost);
    }
}
