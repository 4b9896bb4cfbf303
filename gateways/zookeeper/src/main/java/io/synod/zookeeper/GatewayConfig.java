// SPDX-License-Identifier: Apache-2.0
package io.synod.zookeeper;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.Set;
import java.util.function.Consumer;

import org.agrona.concurrent.NanoClock;

import io.synod.connections.PemFiles;
import io.synod.protocol.ConfigException;

/** The settings of a {@link ZooKeeperGateway}. Instances are immutable: each {@code with} method returns a copy. */
public final class GatewayConfig
{
    /** ZooKeeper's session timeout limits with the default tick time. */
    static final int MIN_TIMEOUT_MS = 4_000;
    static final int DEFAULT_MAX_TIMEOUT_MS = 40_000;
    /** The members delete emptied containers this often, even if no gateway asks them to. */
    static final Duration DEFAULT_CONTAINER_CHECK = Duration.ofMinutes(1);
    private static final Duration SHORTEST_CONTAINER_CHECK = Duration.ofMillis(10);
    private static final Duration LONGEST_TIMEOUT = Duration.ofDays(24);

    final InetSocketAddress address;
    /** Null without TLS. */
    PemFiles tls;
    String superDigest;
    boolean isOpen;
    /** Null if there is no admin server. */
    InetSocketAddress admin;
    Set<String> hosts = Set.of();
    int maxTimeoutMs = DEFAULT_MAX_TIMEOUT_MS;
    AllowedWords allowedWords = AllowedWords.ALL;
    Duration containerCheck = DEFAULT_CONTAINER_CHECK;
    NanoClock clock = System::nanoTime;

    private GatewayConfig(final InetSocketAddress address)
    {
        this.address = address;
    }

    private GatewayConfig with(final Consumer<GatewayConfig> change)
    {
        final GatewayConfig copy = new GatewayConfig(address);
        copy.tls = tls;
        copy.superDigest = superDigest;
        copy.isOpen = isOpen;
        copy.admin = admin;
        copy.hosts = hosts;
        copy.maxTimeoutMs = maxTimeoutMs;
        copy.allowedWords = allowedWords;
        copy.containerCheck = containerCheck;
        copy.clock = clock;
        change.accept(copy);
        return copy;
    }

    /**
     * Returns the default settings, without TLS.
     *
     * @param address to listen on; port 0 selects a free port.
     */
    public static GatewayConfig listen(final InetSocketAddress address)
    {
        return new GatewayConfig(address);
    }

    /**
     * Sets the superuser, who passes every ACL check, like ZooKeeper's {@code superDigest}.
     *
     * @param digest the user name, a colon, and the Base64 SHA-1 hash of {@code name:password}; null, the default, for
     *               no superuser.
     */
    public GatewayConfig withSuperDigest(final String digest)
    {
        return with(copy -> copy.superDigest = digest);
    }

    /**
     * Enables TLS for all client connections.
     *
     * @param files null, the default, for no TLS. If the files include certificate authorities, clients need a
     *              certificate, and its subject becomes their {@code x509} identity.
     */
    public GatewayConfig withTls(final PemFiles files)
    {
        return with(copy -> copy.tls = files);
    }

    /**
     * Sets whether clients without a certificate are served although the cluster has credentials, or the address is not
     * loopback. Only ACLs then restrict them. The default is false.
     */
    public GatewayConfig withOpen(final boolean isEnabled)
    {
        return with(copy -> copy.isOpen = isEnabled);
    }

    /**
     * Sets further host names under which the admin server shows paths and connections. IP addresses, names without a
     * dot and its own address are always accepted. Other names are refused, to prevent DNS rebinding.
     *
     * @param names as in {@code zk.example.com}; {@code *} allows all.
     */
    public GatewayConfig withHosts(final Set<String> names)
    {
        return with(copy -> copy.hosts = Set.copyOf(names));
    }

    /**
     * Enables the read-only HTTP commands of ZooKeeper's admin server. At an address where the gateway would not serve
     * anonymous clients, all commands but {@code ruok}, {@code isro}, {@code srvr} and {@code mntr} need the superuser.
     *
     * @param adminAddress the address, where port 0 selects a free port; null, the default, for no admin server.
     */
    public GatewayConfig withAdmin(final InetSocketAddress adminAddress)
    {
        return with(copy -> copy.admin = adminAddress);
    }

    /**
     * Sets the maximum session timeout, like ZooKeeper's {@code maxSessionTimeout}. Use the same value on all gateways,
     * because a client negotiates its timeout again when it reconnects.
     *
     * @param timeout 40 seconds by default.
     * @throws ConfigException if it is less than 4 seconds, the minimum session timeout, or more than 24 days.
     */
    public GatewayConfig withMaxSessionTimeout(final Duration timeout)
    {
        if (timeout.compareTo(Duration.ofMillis(MIN_TIMEOUT_MS)) < 0 || timeout.compareTo(LONGEST_TIMEOUT) > 0)
        {
            throw new ConfigException("the maximum session timeout must be from 4 seconds to 24 days, but is " +
                timeout.toSeconds() + " seconds");
        }
        return with(copy -> copy.maxTimeoutMs = (int)timeout.toMillis());
    }

    /**
     * Restricts the four-letter words, like ZooKeeper's {@code 4lw.commands.whitelist}, and the corresponding commands
     * of the admin server. Responses never include a path that ACLs hide from the caller.
     *
     * @param words such as {@code ruok} and {@code mntr}; {@code *}, the default, allows all. As in ZooKeeper,
     *              {@code srvr} is always allowed.
     * @throws ConfigException if an entry is not one of ZooKeeper's words.
     */
    public GatewayConfig withAllowedWords(final Collection<String> words)
    {
        return with(copy -> copy.allowedWords = AllowedWords.of(words));
    }

    /**
     * Sets how often emptied containers and expired TTL nodes are deleted, like ZooKeeper's
     * {@code znode.container.checkIntervalMs}. The shortest interval of all gateways applies to the whole cluster.
     *
     * @param interval one minute by default.
     * @throws ConfigException if it is less than 10 milliseconds or more than one minute.
     */
    public GatewayConfig withContainerCheckInterval(final Duration interval)
    {
        if (interval.compareTo(SHORTEST_CONTAINER_CHECK) < 0 || interval.compareTo(DEFAULT_CONTAINER_CHECK) > 0)
        {
            throw new ConfigException("the container check interval must be between 10 ms and 60 s, but is " +
                interval.toMillis() + " ms");
        }
        return with(copy -> copy.containerCheck = interval);
    }

    /** For tests: sets the clock that decides whether the members have been silent for too long. */
    GatewayConfig withClock(final NanoClock newClock)
    {
        return with(copy -> copy.clock = newClock);
    }
}
