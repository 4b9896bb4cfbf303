// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

import io.synod.MachineKind;
import io.synod.ReplicatedStateMachine;
import io.synod.journal.Durability;
import io.synod.options.Option;
import io.synod.options.OptionValues;
import io.synod.protocol.ConfigException;

/**
 * Configures and starts a node; see {@link SynodNode#builder}. Options that are not set have their defaults. The common
 * options have methods, and {@link #option} sets any option of {@code docs/reference/options.md} by name.
 * <p>
 * {@link #start} and {@link #setup} validate all values together, and throw a {@link ConfigException} whose message
 * explains how to correct an invalid one.
 */
public final class NodeBuilder
{
    /** The last setting of each option, by name. Settings are validated when they are applied. */
    private final Map<String, UnaryOperator<OptionValues>> settings = new LinkedHashMap<>();
    private final Map<String, MachineKind> kinds = new LinkedHashMap<>();
    /** The options that {@link #settings} override; null for the defaults. */
    private final NodeSetup base;
    private ReplicatedStateMachine machine;
    /** Takes precedence over {@link #machine}; null if it is not set. */
    private Supplier<? extends ReplicatedStateMachine> factory;

    NodeBuilder(final NodeSetup base)
    {
        this.base = Objects.requireNonNull(base, "setup must not be null");
    }

    NodeBuilder(final int memberId, final String members, final Path dataDirectory)
    {
        base = null;
        set(NodeOptions.MEMBER_ID, memberId);
        option(NodeOptions.MEMBERS.name(), members);
        option(NodeOptions.DATA_DIRECTORY.name(),
            Objects.requireNonNull(dataDirectory, "dataDirectory must not be null").toString());
    }

    /** Sets an option with the syntax of an options file: {@code option("limits.maxSessions", "4k")}. */
    public NodeBuilder option(final String name, final String value)
    {
        Objects.requireNonNull(name, "name must not be null");
        Objects.requireNonNull(value, "value must not be null");
        settings.put(name, values -> values.withText(OptionValues.find(name, NodeOptions.ofMember()), name, value));
        return this;
    }

    private <T> NodeBuilder set(final Option<T> option, final T value)
    {
        Objects.requireNonNull(value, "value must not be null");
        settings.put(option.name(), values -> values.with(option, value));
        return this;
    }

    private NodeBuilder setDuration(final Option<Long> option, final Duration value)
    {
        return set(option, TimeUnit.NANOSECONDS.convert(Objects.requireNonNull(value, "value must not be null")));
    }

    /**
     * Sets the state machine. It must be a new instance, used only by this node. At every startup, it restores its
     * newest snapshot and applies the commands after it. Without snapshots, it replays the entire log.
     */
    public NodeBuilder stateMachine(final ReplicatedStateMachine newMachine)
    {
        machine = Objects.requireNonNull(newMachine, "machine must not be null");
        factory = null;
        return this;
    }

    /**
     * Like {@link #stateMachine}, and also lets the node prove that the state machine's snapshots work. The node
     * restores each snapshot into a spare instance, and does not truncate the log unless the digests are equal.
     *
     * @param newFactory is called twice by {@link #start}: for the spare instance, and then for the real one. The
     *                   instances must share no state.
     */
    public NodeBuilder stateMachineFactory(final Supplier<? extends ReplicatedStateMachine> newFactory)
    {
        factory = Objects.requireNonNull(newFactory, "factory must not be null");
        return this;
    }

    /** Registers a kind of state machine for named logs. It replaces any other kind with the same name. */
    public NodeBuilder machineKind(final MachineKind kind)
    {
        Objects.requireNonNull(kind, "kind must not be null");
        kinds.put(Objects.requireNonNull(kind.name(), "the kind's name must not be null"), kind);
        return this;
    }

    /** Sets the name that separates clusters on one network. It must be the same on every member and client. */
    public NodeBuilder clusterName(final String name)
    {
        return option(NodeOptions.CLUSTER_NAME.name(), name);
    }

    /** Sets whether a member waits for fsync before it acknowledges a command. By default it does. */
    public NodeBuilder durability(final Durability durability)
    {
        return set(NodeOptions.DURABILITY, durability);
    }

    /** Sets how the threads of the node wait for work. */
    public NodeBuilder idleMode(final IdleMode idleMode)
    {
        return set(NodeOptions.IDLE_MODE, idleMode);
    }

    /** Sets the election priority, from 0 (the default) to 8. Lower numbers are preferred as leader. */
    public NodeBuilder priority(final int priority)
    {
        return set(NodeOptions.PRIORITY, priority);
    }

    /** Sets the time between heartbeats. Timeouts that are not set scale with it. */
    public NodeBuilder heartbeatInterval(final Duration interval)
    {
        return setDuration(NodeOptions.HEARTBEAT_INTERVAL, interval);
    }

    /** Sets how long a leader can be silent before the other members elect a new one. */
    public NodeBuilder leaderTimeout(final Duration timeout)
    {
        return setDuration(NodeOptions.LEADER_TIMEOUT, timeout);
    }

    /** Sets how long a client can be silent before its session expires. */
    public NodeBuilder sessionTimeout(final Duration timeout)
    {
        return setDuration(NodeOptions.SESSION_TIMEOUT, timeout);
    }

    /**
     * Lets a leader answer linearizable queries for the length of a lease, up to the leader timeout, without confirming
     * its leadership with a majority. The cost is that a new leader waits equally long before it acknowledges commands.
     * All members need the option; leaders use the smallest value among them. Leases assume that clocks run at almost
     * the same rate. A leader whose virtual machine is frozen together with its wall clock may return stale results
     * when it resumes.
     */
    public NodeBuilder readLease(final Duration lease)
    {
        return setDuration(NodeOptions.READ_LEASE, lease);
    }

    /** Sets how many client processes can be connected at once. */
    public NodeBuilder maxConnections(final int connections)
    {
        return set(NodeOptions.MAX_CONNECTIONS, connections);
    }

    /** Sets the size of the largest command in bytes. */
    public NodeBuilder maxCommandLength(final int length)
    {
        return set(NodeOptions.MAX_COMMAND_LENGTH, length);
    }

    /** Encrypts and authenticates all UDP traffic with a key file. Clients without credentials are rejected. */
    public NodeBuilder keys(final Path file)
    {
        return option(NodeOptions.KEYS.name(), Objects.requireNonNull(file, "file must not be null").toString());
    }

    /**
     * Like {@link #keys}, with a secret of at least 32 random characters that all members and clients share. The
     * default is the environment variable {@code SYNOD_SECRET}.
     */
    public NodeBuilder secret(final String secret)
    {
        return option(NodeOptions.SECRET.name(), secret);
    }

    /** Lets a member without credentials serve the network. Anyone who can reach it has all rights. */
    public NodeBuilder open()
    {
        return set(NodeOptions.OPEN, true);
    }

    /**
     * Serves the status page, {@code /metrics}, {@code /livez} and {@code /readyz} at an address such as {@code
     * 127.0.0.1:9190}. With credentials, the status page needs a token; the metrics and probes do not.
     */
    public NodeBuilder http(final String address)
    {
        return option(NodeOptions.HTTP.name(), address);
    }

    /**
     * Lets browsers open the status page under further host names; {@code *} allows any. IP addresses, names without a
     * dot and the names in {@code members} and {@link #http} are always allowed.
     */
    public NodeBuilder httpHosts(final String... names)
    {
        return set(NodeOptions.HTTP_HOSTS, List.of(names));
    }

    /**
     * Binds a UDP address that differs from the one in {@code members}, as in a container or behind NAT: either {@code
     * 10.0.0.1:20110}, or only a host, as in {@code 0.0.0.0}. Clients in the node's process receive their responses
     * there too.
     */
    public NodeBuilder listen(final String address)
    {
        return option(NodeOptions.LISTEN.name(), address);
    }

    /** Keeps at least this many bytes of the newest commands, and deletes older ones. */
    public NodeBuilder retainBytes(final long bytes)
    {
        return set(NodeOptions.RETENTION_BYTES, bytes);
    }

    /** Keeps commands for at least this long, and deletes older ones. */
    public NodeBuilder retainAge(final Duration age)
    {
        return setDuration(NodeOptions.RETENTION_AGE, age);
    }

    /**
     * Deletes the oldest commands when the log exceeds this size, even if other options or named subscriptions would
     * keep them. The size must be at least twice the segment length.
     */
    public NodeBuilder retainAtMostBytes(final long bytes)
    {
        return set(NodeOptions.RETENTION_MAX_BYTES, bytes);
    }

    /**
     * Asks an existing cluster to admit this node if its directory is empty. Without this, the node helps to form a new
     * cluster.
     */
    public NodeBuilder join()
    {
        return set(NodeOptions.JOIN, true);
    }

    /**
     * Rejoins the cluster automatically after the loss of its directory. Leave this off if the directory can be missing
     * temporarily, as on a disk that is mounted late: the node would start empty, and its old directory would become
     * unusable.
     */
    public NodeBuilder autoReplace()
    {
        return set(NodeOptions.AUTO_REPLACE, true);
    }

    /**
     * Lets a majority of the members form a new cluster. Otherwise the first startup needs all members. The member with
     * the lowest id must be in that majority, and needs this option; it waits a few seconds for the others. Members
     * that start later, with empty directories, are admitted automatically.
     * <p>
     * The member with the lowest id must not lose its directory until every member has joined once. Otherwise, at a
     * time when the members of the first cluster are down, it may form a second cluster with the members that never
     * joined.
     */
    public NodeBuilder startByMajority()
    {
        return set(NodeOptions.START_BY_MAJORITY, true);
    }

    /** Sets the member's zone, such as {@code eu-west-1a}. The replicas of each named log are spread over the zones. */
    public NodeBuilder zone(final String zone)
    {
        return option(NodeOptions.ZONE.name(), zone);
    }

    /** Lets the node run named logs. Set this on all members. */
    public NodeBuilder namedLogs()
    {
        return set(NodeOptions.NAMED_LOGS, true);
    }

    /**
     * Validates the options without starting a node.
     *
     * @throws ConfigException if an option is invalid or unknown.
     */
    public NodeSetup setup()
    {
        if (settings.isEmpty())
        {
            return base;
        }
        OptionValues values = base == null ? OptionValues.DEFAULTS : base.values();
        for (final UnaryOperator<OptionValues> setting : settings.values())
        {
            values = setting.apply(values);
        }
        return NodeSetup.of(values);
    }

    /**
     * Starts the node. At a cluster's first startup, a member participates only once all members have contacted each
     * other. After a restart, it participates immediately.
     *
     * @return a running node, which the caller must close.
     * @throws ConfigException               if an option is invalid or unknown, the directory belongs to another
     *                                       member or has an outdated or diverged journal, or the JVM was started
     *                                       without a required flag.
     * @throws io.synod.journal.StorageFault if the journal is too damaged for the member to take part.
     */
    public SynodNode start()
    {
        final NodeSetup setup = setup();
        final ReplicatedStateMachine spare = factory == null ? null : newMachine();
        final ReplicatedStateMachine real = factory == null ? machine : newMachine();
        if (factory != null && real == spare)
        {
            throw new IllegalArgumentException("the factory must return a new state machine each time");
        }
        return SynodNode.launch(setup, real, spare, List.copyOf(kinds.values()));
    }

    private ReplicatedStateMachine newMachine()
    {
        return Objects.requireNonNull(factory.get(), "the factory returned no state machine");
    }
}
