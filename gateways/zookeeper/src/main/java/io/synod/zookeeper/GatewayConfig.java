// SPDX-License-Identifier: Apache-2.0
package io.synod.zookeeper;

import java.net.InetSocketAddress;
import java.time.Duration;

import org.agrona.concurrent.NanoClock;

import io.synod.connections.PemFiles;
import io.synod.protocol.ConfigException;

/** Where and how a gateway serves ZooKeeper's clients. */
public final class GatewayConfig
{
    /** Of sessions, as those of a ZooKeeper with its usual tick. */
    static final int MIN_TIMEOUT_MS = 4_000;
    static final int DEFAULT_MAX_TIMEOUT_MS = 40_000;
    private static final Duration LONGEST_TIMEOUT = Duration.ofDays(24);

    private final InetSocketAddress address;
    private final PemFiles tls;
    private final String superDigest;
    private final InetSocketAddress admin;
    private final int maxTimeoutMs;
    private final NanoClock clock;

    private GatewayConfig(
        final InetSocketAddress address,
        final PemFiles tls,
        final String superDigest,
        final InetSocketAddress admin,
        final int maxTimeoutMs,
        final NanoClock clock)
    {
        this.admin = admin;
        this.address = address;
        this.tls = tls;
        this.superDigest = superDigest;
        this.maxTimeoutMs = maxTimeoutMs;
        this.clock = clock;
    }

    /**
     * A gateway without encryption.
     *
     * @param address to listen on; with port 0 on one that is free.
     */
    public static GatewayConfig listen(final InetSocketAddress address)
    {
        return new GatewayConfig(address, null, null, null, DEFAULT_MAX_TIMEOUT_MS, System::nanoTime);
    }

    /**
     * Lets a client do everything that proves this identity.
     *
     * @param digest a name, a colon, and the hash of name and password, as ZooKeeper's superDigest. Null, the default,
     *               if nobody may.
     */
    public GatewayConfig withSuperDigest(final String digest)
    {
        return new GatewayConfig(address, tls, digest, admin, maxTimeoutMs, clock);
    }

    /**
     * Encrypts all connections.
     *
     * @param files null, the default, for none. With authorities, clients need a certificate, whose subject is an
     *              identity of theirs with the scheme x509.
     */
    public GatewayConfig withTls(final PemFiles files)
    {
        return new GatewayConfig(address, files, superDigest, admin, maxTimeoutMs, clock);
    }

    /**
     * Shows operators how the server is, over HTTP, as ZooKeeper's admin server does. Everybody who reaches the address
     * sees it, and nobody can change anything there.
     *
     * @param listens with port 0 on one that is free; null, the default, for nowhere.
     */
    public GatewayConfig withAdmin(final InetSocketAddress listens)
    {
        return new GatewayConfig(address, tls, superDigest, listens, maxTimeoutMs, clock);
    }

    /**
     * Sets the greatest timeout that a session gets, as ZooKeeper's maxSessionTimeout. Give all gateways the same: a
     * client that goes on at another one asks anew.
     *
     * @param timeout 40 seconds by default.
     * @throws ConfigException if it is less than 4 seconds, which each session gets, or more than 24 days.
     */
    public GatewayConfig withMaxSessionTimeout(final Duration timeout)
    {
        if (timeout.compareTo(Duration.ofMillis(MIN_TIMEOUT_MS)) < 0 || timeout.compareTo(LONGEST_TIMEOUT) > 0)
        {
            throw new ConfigException("the greatest timeout of sessions must be from 4 seconds to 24 days, and is " +
                timeout.toSeconds() + " seconds");
        }
        return new GatewayConfig(address, tls, superDigest, admin, (int)timeout.toMillis(), clock);
    }

    /** For tests: by this clock the gateway judges whether the members have been silent for too long. */
    GatewayConfig withClock(final NanoClock newClock)
    {
        return new GatewayConfig(address, tls, superDigest, admin, maxTimeoutMs, newClock);
    }

    int maxTimeoutMs()
    {
        return maxTimeoutMs;
    }

    NanoClock clock()
    {
        return clock;
    }

    /** Null if there is none. */
    InetSocketAddress admin()
    {
        return admin;
    }

    /** Null if there is no encryption. */
    PemFiles tls()
    {
        return tls;
    }

    InetSocketAddress address()
    {
        return address;
    }

    String superDigest()
    {
        return superDigest;
    }
}
