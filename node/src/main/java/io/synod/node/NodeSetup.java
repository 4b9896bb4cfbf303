// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Properties;
import java.util.concurrent.TimeUnit;

import io.synod.member.LiveOptions;
import io.synod.member.LogLevel;
import io.synod.member.StartRules;
import io.synod.protocol.ConfigException;
import io.synod.retention.RetentionConfig;
import io.synod.server.ClientLimits;
import io.synod.transport.aeron.ListenAddress;

/**
 * All options of a node: those of a {@link NodeConfig}, and how much of the log is kept. Immutable. Unlike a record it
 * can get more options without breaking programs.
 */
public final class NodeSetup
{
    private final NodeConfig config;
    private final LiveOptions live;
    final StartRules start;
    private final long readLeaseNs;
    private final String http;
    /** Empty for the address in {@code members}. */
    private final String listen;

    private NodeSetup(
        final NodeConfig config,
        final LiveOptions live,
        final StartRules start,
        final long readLeaseNs,
        final String http,
        final String listen)
    {
        this.http = http;
        this.listen = listen;
        this.readLeaseNs = readLeaseNs;
        this.config = config;
        this.live = live;
        this.start = start;
    }

    /**
     * Adds the defaults of the newer options to a configuration.
     *
     * @param config of the node.
     * @return a setup that keeps the whole log, unless a state machine takes snapshots.
     */
    public static NodeSetup of(final NodeConfig config)
    {
        return new NodeSetup(config, LiveOptions.DEFAULT, StartRules.DEFAULT, 0, "", "");
    }

    /**
     * Reads an options file, with one {@code name=value} in each line.
     *
     * @param properties the file; must set {@code memberId}, {@code members} and {@code dataDirectory}.
     * @return all options of the node.
     * @throws ConfigException if an option is wrong or unknown; the message says how to correct it.
     */
    public static NodeSetup load(final Path properties)
    {
        return load(Options.read(properties));
    }

    /**
     * Reads options.
     *
     * @param properties as {@link NodeConfig#load(Properties)} takes them, and {@code retention.bytes} and others.
     * @return all options of the node.
     * @throws ConfigException if an option is wrong or unknown; the message says how to correct it.
     */
    public static NodeSetup load(final Properties properties)
    {
        return NodeProperties.setup(properties);
    }

    /**
     * Sets how much of the log is kept.
     *
     * @param newRetention may differ from member to member.
     * @return a copy.
     */
    public NodeSetup withRetention(final RetentionConfig newRetention)
    {
        return withLive(live.withRetention(newRetention));
    }

    /**
     * Sets whether the node asks a cluster that exists to admit it, if its directory is empty. Else it helps to form a
     * new one.
     *
     * @param joins true for a new member, and for one that has lost its directory.
     * @return a copy.
     */
    public NodeSetup withJoining(final boolean joins)
    {
        return new NodeSetup(config, live, start.withJoining(joins), readLeaseNs, http, listen);
    }

    /**
     * Sets whether the node takes its old place in the cluster by itself after it has lost its directory. Else an
     * operator says so. Leave it off where a directory can be missing for a while, as on a disk that is mounted late:
     * the node would come up empty, and its old directory would be of no use any more.
     *
     * @param replaces true to do without an operator.
     * @return a copy.
     */
    public NodeSetup withAutoReplace(final boolean replaces)
    {
        return new NodeSetup(config, live, start.withAutoReplace(replaces), readLeaseNs, http, listen);
    }

    /**
     * Sets whether a majority of the members may form the cluster at its very first start. The member with the lowest
     * id has to be among them, and needs this option; it waits some seconds for the others. Those come when they come,
     * with empty directories, and are admitted by themselves. Else the first start needs all members.
     * <p>
     * Until all have come once, do not let that first member lose its directory: if those that know the cluster are
     * away then, it forms another one with the rest.
     *
     * @param isEnough true to start without everybody.
     * @return a copy.
     */
    public NodeSetup withStartByMajority(final boolean isEnough)
    {
        return new NodeSetup(config, live, start.withMajority(isEnough), readLeaseNs, http, listen);
    }

    /**
     * Lets a leader answer linearizable queries for a while without asking a majority each time that it still leads.
     * In return a new leader acknowledges nothing for as long. All members need the option; leaders use the least that
     * any of them has. It counts on clocks that run at almost the same rate, and on machines that are not suspended:
     * one that stands still together with its clock may give old answers for this time when it goes on.
     *
     * @param lease up to {@code timing.leaderTimeout}; 0, the default, to ask each time.
     * @return a copy.
     */
    public NodeSetup withReadLease(final Duration lease)
    {
        final long leaseNs = TimeUnit.NANOSECONDS.convert(lease);
        final long limitNs = config.timing().leaderTimeoutNs();
        if (leaseNs < 0 || leaseNs > limitNs)
        {
            throw new ConfigException("readLease=" + leaseNs / 1_000_000 + "ms must be in [0ms, " +
                limitNs / 1_000_000 + "ms], which is timing.leaderTimeout: a new leader waits for as long");
        }
        return new NodeSetup(config, live, start, leaseNs, http, listen);
    }

    /** @deprecated use {@link #withReadLease(Duration)}. */
    @Deprecated
    public NodeSetup withReadLease(final long leaseNs)
    {
        return withReadLease(Duration.ofNanos(leaseNs));
    }

    /** Zero if a leader asks a majority each time. */
    public Duration readLease()
    {
        return Duration.ofNanos(readLeaseNs);
    }

    /** @deprecated use {@link #readLease}. */
    @Deprecated
    public long readLeaseNs()
    {
        return readLeaseNs;
    }

    /**
     * Sets where the node serves a page for people, {@code /metrics} for Prometheus, {@code /livez} and {@code /readyz}
     * over HTTP. They show the state of the cluster to everybody who reaches that address.
     *
     * @param address as in {@code 127.0.0.1:9190}; empty, the default, for nowhere.
     * @return a copy.
     */
    public NodeSetup withHttp(final String address)
    {
        return new NodeSetup(config, live, start, readLeaseNs, address, listen);
    }

    /** Empty if the node serves no HTTP. */
    public String http()
    {
        return http;
    }

    /**
     * Sets where the node listens if it does not have the address that {@code members} gives to others, as in a
     * container or behind NAT. Clients in its process, {@link SynodNode#newAppender} and others, get their answers
     * there too.
     *
     * @param address as in {@code 10.0.0.1:20110}, or only a host, as in {@code 0.0.0.0}; empty, the default, for the
     *                address in {@code members}.
     * @return a copy.
     * @throws ConfigException if it is no address.
     */
    public NodeSetup withListen(final String address)
    {
        final NodeSetup changed = new NodeSetup(config, live, start, readLeaseNs, http, address);
        changed.listenAddress();
        return changed;
    }

    /** Empty if the node listens at its address in {@code members}. */
    public String listen()
    {
        return listen;
    }

    /** Sets how much clients may append in a second. */
    NodeSetup withClients(final ClientLimits limits)
    {
        if (!limits.isEmpty() && config.transport().keys().isEmpty())
        {
            throw new ConfigException("clients.commandsPerSecond and clients.bytesPerSecond need keys: without " +
                "them clients have no names. 'synod keys new' makes some");
        }
        return withLive(live.withClients(limits));
    }

    NodeSetup withLogLevel(final LogLevel level)
    {
        return withLive(live.withLogLevel(level));
    }

    /** Those options that may change while a node runs. */
    LiveOptions live()
    {
        return live;
    }

    NodeSetup withLive(final LiveOptions newLive)
    {
        return new NodeSetup(config, newLive, start, readLeaseNs, http, listen);
    }

    ListenAddress listenAddress()
    {
        return ListenAddress.of(config.members().address(config.memberId()), listen);
    }

    /** For tests: a member that is alone in its list listens for so long before it forms a cluster. */
    NodeSetup withListening(final long listenNs)
    {
        return new NodeSetup(config, live, start.withListening(listenNs), readLeaseNs, http, listen);
    }

    public boolean isAutoReplace()
    {
        return start.autoReplace();
    }

    public boolean isJoining()
    {
        return start.isJoining();
    }

    public boolean isStartedByMajority()
    {
        return start.startsByMajority();
    }

    public NodeConfig config()
    {
        return config;
    }

    public RetentionConfig retention()
    {
        return live.retention();
    }
}
