// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.TimeUnit;

import io.synod.member.config.LiveOptions;
import io.synod.member.config.StartRules;
import io.synod.options.Option;
import io.synod.options.OptionValues;
import io.synod.protocol.ConfigException;
import io.synod.retention.RetentionConfig;
import io.synod.retention.SizeCap;
import io.synod.transport.aeron.ListenAddress;

/**
 * All options of a node, validated and immutable. {@link NodeBuilder#setup} creates one, and {@link SynodNode#reload}
 * applies one to a running node. {@code docs/reference/options.md} lists the options.
 */
public final class NodeSetup
{
    private final NodeConfig config;
    private final OptionValues values;
    private final LiveOptions live;
    private final long listeningNs;

    private NodeSetup(final NodeConfig config, final OptionValues values, final long listeningNs)
    {
        this.config = config;
        this.values = values;
        this.listeningNs = listeningNs;
        live = OptionViews.live(values);
    }

    /** Creates a setup, and checks the rules that involve several options. */
    static NodeSetup of(final OptionValues values)
    {
        final NodeSetup setup = new NodeSetup(OptionViews.node(values), values, StartRules.DEFAULT.listenNs());
        if (!setup.live.clients().isEmpty() && !setup.config.transport().hasCredentials())
        {
            throw new ConfigException("clients.commandsPerSecond and clients.bytesPerSecond need keys, because " +
                "clients have no names without them: create a key file with 'synod keys new'");
        }
        SizeCap.check(setup.live.maxBytes(), setup.config.journalConfig().segmentLength());
        return setup.withReadLease(setup.readLease()).withListen(setup.listen());
    }

    /**
     * Creates a setup from a configuration. Options that a {@link NodeConfig} lacks have their defaults.
     *
     * @param config the node's configuration.
     * @return a setup that keeps the entire log, unless a state machine takes snapshots.
     */
    public static NodeSetup of(final NodeConfig config)
    {
        return new NodeSetup(config, NodeOptions.valuesOf(config), StartRules.DEFAULT.listenNs());
    }

    /**
     * Reads an options file, with one {@code name=value} in each line.
     *
     * @param properties the file; must set {@code memberId}, {@code members} and {@code dataDirectory}.
     * @return all options of the node.
     * @throws ConfigException if an option is invalid or unknown; the message explains how to correct it.
     */
    public static NodeSetup load(final Path properties)
    {
        return load(Options.read(properties));
    }

    /**
     * Creates a setup from properties.
     *
     * @param properties the option names and values, as in an options file.
     * @return all options of the node.
     * @throws ConfigException if an option is invalid or unknown; the message explains how to correct it.
     */
    public static NodeSetup load(final Properties properties)
    {
        return of(OptionValues.parse(properties, NodeOptions.ofMember()));
    }

    /** Returns the names of all options that {@link #load(Properties)} and {@link NodeBuilder#option} accept. */
    public static List<String> optionNames()
    {
        return NodeOptions.ofMember().stream().map(Option::name).toList();
    }

    <T> T get(final Option<T> option)
    {
        return values.get(option);
    }

    <T> NodeSetup with(final Option<T> option, final T value)
    {
        return new NodeSetup(config, values.with(option, value), listeningNs);
    }

    OptionValues values()
    {
        return values;
    }

    NodeSetup reloadedFrom(final NodeSetup newer)
    {
        return new NodeSetup(config, values.reloadedFrom(newer.values), listeningNs);
    }

    /**
     * Sets how much of the log is kept.
     *
     * @param newRetention the retention limits, which may differ between members.
     * @return a copy.
     */
    public NodeSetup withRetention(final RetentionConfig newRetention)
    {
        return with(NodeOptions.RETENTION_BYTES, newRetention.bytes())
            .with(NodeOptions.RETENTION_AGE, newRetention.ageNs())
            .with(NodeOptions.SNAPSHOT_INTERVAL, newRetention.snapshotInterval())
            .with(NodeOptions.SUBSCRIPTION_BYTES, newRetention.subscriptionBytes());
    }

    /**
     * Sets whether a node with an empty directory asks an existing cluster to admit it. Otherwise it helps to form a
     * new cluster.
     *
     * @param joins true for a new member, and for one that has lost its directory.
     * @return a copy.
     */
    public NodeSetup withJoining(final boolean joins)
    {
        return with(NodeOptions.JOIN, joins);
    }

    /**
     * Sets whether a node that has lost its directory rejoins the cluster automatically. Otherwise an operator must
     * replace it. Leave this off if the directory can be missing temporarily, as on a disk that is mounted late: the
     * node would start empty, and its old directory would become unusable.
     *
     * @param replaces true to rejoin without an operator.
     * @return a copy.
     */
    public NodeSetup withAutoReplace(final boolean replaces)
    {
        return with(NodeOptions.AUTO_REPLACE, replaces);
    }

    /**
     * Sets whether a majority of the members can form a new cluster. Otherwise the first startup needs all members.
     * The member with the lowest id must be in that majority, and needs this option; it waits a few seconds for the
     * others. Members that start later, with empty directories, are admitted automatically.
     * <p>
     * The member with the lowest id must not lose its directory until every member has joined once. Otherwise, at a
     * time when the members of the first cluster are down, it may form a second cluster with the members that never
     * joined.
     *
     * @param isEnough true to start with a majority.
     * @return a copy.
     */
    public NodeSetup withStartByMajority(final boolean isEnough)
    {
        return with(NodeOptions.START_BY_MAJORITY, isEnough);
    }

    /**
     * Lets a leader answer linearizable queries for the length of a lease without confirming its leadership with a
     * majority. The cost is that a new leader waits equally long before it acknowledges commands. All members need the
     * option; leaders use the smallest value among them. Leases assume that clocks run at almost the same rate. A
     * leader whose virtual machine is frozen together with its wall clock may return stale results when it resumes.
     *
     * @param lease up to {@code timing.leaderTimeout}; 0, the default, to confirm every query.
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
        return with(NodeOptions.READ_LEASE, leaseNs);
    }

    /** Returns the length of the read lease, or zero if a leader confirms every query with a majority. */
    public Duration readLease()
    {
        return Duration.ofNanos(get(NodeOptions.READ_LEASE));
    }

    /**
     * Sets the HTTP address of the status page, {@code /metrics} for Prometheus, {@code /livez} and {@code /readyz}.
     * With credentials, the status page needs a token; the metrics and probes do not.
     *
     * @param address as in {@code 127.0.0.1:9190}; empty, the default, to serve no HTTP.
     * @return a copy.
     */
    public NodeSetup withHttp(final String address)
    {
        return with(NodeOptions.HTTP, address);
    }

    /** Returns the HTTP address, or an empty string if the node serves no HTTP. */
    public String http()
    {
        return get(NodeOptions.HTTP);
    }

    /**
     * Sets the UDP address that the node binds, if it differs from the address in {@code members}, as in a container or
     * behind NAT. Clients in the node's process, such as {@link SynodNode#newAppender}, receive their responses there
     * too.
     *
     * @param address as in {@code 10.0.0.1:20110}, or only a host, as in {@code 0.0.0.0}; empty, the default, for the
     *                address in {@code members}.
     * @return a copy.
     * @throws ConfigException if the address is invalid.
     */
    public NodeSetup withListen(final String address)
    {
        final NodeSetup changed = with(NodeOptions.LISTEN, address);
        changed.listenAddress();
        return changed;
    }

    /** Returns the UDP address to bind, or an empty string if the node binds its address in {@code members}. */
    public String listen()
    {
        return get(NodeOptions.LISTEN);
    }

    /** The options that may change while a node runs. */
    LiveOptions live()
    {
        return live;
    }

    StartRules startRules()
    {
        return new StartRules(
            isJoining(), isAutoReplace(), isStartedByMajority(), listeningNs, get(NodeOptions.DROP_STATE_MACHINE));
    }

    ListenAddress listenAddress()
    {
        return ListenAddress.of(config.members().address(config.memberId()), listen());
    }

    /** For tests: sets how long the only member in {@code members} listens for others before it forms a cluster. */
    NodeSetup withListening(final long listenNs)
    {
        return new NodeSetup(config, values, listenNs);
    }

    /** Whether the option {@code open} lets this member serve the network without credentials. */
    public boolean isOpen()
    {
        return get(NodeOptions.OPEN);
    }

    public boolean isAutoReplace()
    {
        return get(NodeOptions.AUTO_REPLACE);
    }

    public boolean isJoining()
    {
        return get(NodeOptions.JOIN);
    }

    public boolean isStartedByMajority()
    {
        return get(NodeOptions.START_BY_MAJORITY);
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
