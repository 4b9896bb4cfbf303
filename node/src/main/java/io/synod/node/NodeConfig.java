// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Properties;
import java.util.concurrent.TimeUnit;

import io.synod.desk.DeskConfig;
import io.synod.environment.NodeEnvironment;
import io.synod.http.MemberPages;
import io.synod.journal.Durability;
import io.synod.journal.JournalConfig;
import io.synod.member.config.MemberConfig;
import io.synod.member.config.Tuning;
import io.synod.options.OptionValues;
import io.synod.process.DiskScan;
import io.synod.process.MountTable;
import io.synod.process.NetworkCheck;
import io.synod.process.ProcessConfig;
import io.synod.protocol.ConfigException;
import io.synod.protocol.MemberSet;
import io.synod.quorum.Membership;
import io.synod.quorum.Quorum;
import io.synod.replica.ReplicaConfig;
import io.synod.role.Limits;
import io.synod.role.Timing;
import io.synod.transport.aeron.MemberAddresses;
import io.synod.transport.aeron.TransportConfig;
import io.synod.transport.client.AnswerLimits;
import io.synod.transport.client.ClientIdentity;

/**
 * The basic configuration of a node. Prefer {@link SynodNode#builder}, which can set every option.
 *
 * @param memberId         this member's id, which must appear in {@code members}.
 * @param members          all members and their addresses; the same on every member.
 * @param dataDirectory    a directory used only by this member; created if it does not exist.
 * @param clusterName      separates clusters. It must not be empty, and must be the same on every member and client.
 * @param timing           the protocol's intervals and timeouts.
 * @param limits           limits on memory, batches and sessions.
 * @param priority         0 to 8. A member with a higher number waits longer before it campaigns, so use 0 for
 *                         preferred leaders.
 * @param durability       whether the member syncs a command to disk before it acknowledges it.
 * @param segmentLength    the size of each journal file in bytes. It is fixed when the directory is first used.
 * @param transport        sockets, buffers and the media driver.
 * @param sessionTimeoutNs how long a client can be silent before its session expires.
 * @param maxConnections   the maximum number of connected clients. All appenders and subscriptions of one process count
 *                         as one client.
 * @param idleMode         how the node's threads wait for work.
 */
public record NodeConfig(
    int memberId,
    MemberAddresses members,
    Path dataDirectory,
    String clusterName,
    Timing timing,
    Limits limits,
    int priority,
    Durability durability,
    int segmentLength,
    TransportConfig transport,
    long sessionTimeoutNs,
    int maxConnections,
    IdleMode idleMode)
{
    /** The default cluster name. */
    public static final String DEFAULT_CLUSTER_NAME = "synod";

    /** A frame's overhead in bytes, rounded up. */
    private static final int FRAME_OVERHEAD = 1024;

    /** The largest term buffer that Aeron allows. */
    private static final int MAX_TERM_LENGTH = 1 << 30;

    private static final int GROUP_ID = 0;
    private static final long FNV_BASIS = 0xcbf29ce484222325L;
    private static final long FNV_PRIME = 0x100000001b3L;

    public NodeConfig
    {
        if (!members.contains(memberId))
        {
            throw new ConfigException("memberId=" + memberId + " must be one of members=" + members);
        }
        if (dataDirectory.toString().isEmpty())
        {
            throw new ConfigException("dataDirectory must not be empty: name a directory that only this member uses");
        }
        if (clusterName.isEmpty())
        {
            throw new ConfigException("clusterName must not be empty");
        }
        transport.checkApartFrom("dataDirectory", dataDirectory);
        checkFrame("transport.peerTermLength", transport.peerTermLength(), "limits.maxBatchLength",
            limits.maxBatchLength());
        checkFrame("transport.requestTermLength", transport.requestTermLength(), "limits.maxCommandLength",
            limits.maxCommandLength());
        checkFrame("transport.answersTermLength", transport.answersTermLength(),
            "a part of a state machine's result", AnswerLimits.MAX_PART_LENGTH);
        checkFrame("transport.commandsTermLength", transport.commandsTermLength(), "a part of a batch",
            MemberConfig.MAX_PART_LENGTH);
        // Build the derived configurations only to validate the values before anything is opened.
        toReplicaConfig(memberId, members, timing, limits, priority);
        toJournalConfig(clusterName, memberId, segmentLength, durability).checkHolds(limits.maxBatchLength());
        toDeskConfig(durability, sessionTimeoutNs, maxConnections, limits);
    }

    static void checkAnyFrame(final String what, final int length)
    {
        final int greatest = TransportConfig.maxFrameLength(MAX_TERM_LENGTH) - FRAME_OVERHEAD;
        if (length > greatest)
        {
            throw new ConfigException(what + "=" + length + " must be <= " + greatest +
                ", the maximum length of a frame");
        }
    }

    private static void checkFrame(
        final String option, final int termLength, final String what, final int length)
    {
        checkAnyFrame(what, length);
        final int capacity = TransportConfig.maxFrameLength(termLength) - FRAME_OVERHEAD;
        if (length > capacity)
        {
            throw new ConfigException(option + "=" + termLength + " limits a frame to " + capacity +
                " bytes, but a frame must hold " + what + "=" + length + ": make it at least " +
                Long.highestOneBit(16L * (length + FRAME_OVERHEAD) - 1));
        }
    }

    /**
     * Returns defaults that suit a machine with few cores: commands are synced to disk, and the timeouts are
     * {@link Timing#defaults}.
     *
     * @param memberId      this member's id.
     * @param members       all members, as {@code 0=host:port,1=host:port,...}.
     * @param dataDirectory a directory used only by this member.
     * @throws ConfigException if a value is invalid; the message explains how to correct it.
     */
    public static NodeConfig defaults(final int memberId, final String members, final Path dataDirectory)
    {
        return OptionViews.node(OptionValues.DEFAULTS
            .with(NodeOptions.MEMBERS, MemberAddresses.parse(members))
            .with(NodeOptions.MEMBER_ID, memberId)
            .with(NodeOptions.DATA_DIRECTORY, dataDirectory));
    }

    /**
     * Reads an options file, with one {@code name=value} per line.
     *
     * @param properties the file, which must set {@code memberId}, {@code members} and {@code dataDirectory}.
     * @throws ConfigException if an option is invalid or unknown; the message explains how to correct it.
     */
    public static NodeConfig load(final Path properties)
    {
        return load(Options.read(properties));
    }

    /**
     * Reads options from properties.
     *
     * @param properties options named after this record's components, as in {@code timing.heartbeatInterval=50ms}.
     * @throws ConfigException if an option is invalid or unknown; the message explains how to correct it.
     */
    public static NodeConfig load(final Properties properties)
    {
        return OptionViews.node(OptionValues.parse(properties, NodeOptions.ofConfig()));
    }

    public NodeConfig withClusterName(final String newClusterName)
    {
        return new NodeConfig(memberId, members, dataDirectory, newClusterName, timing, limits, priority, durability,
            segmentLength, transport, sessionTimeoutNs, maxConnections, idleMode);
    }

    public NodeConfig withTiming(final Timing newTiming)
    {
        return new NodeConfig(memberId, members, dataDirectory, clusterName, newTiming, limits, priority, durability,
            segmentLength, transport, sessionTimeoutNs, maxConnections, idleMode);
    }

    public NodeConfig withLimits(final Limits newLimits)
    {
        return new NodeConfig(memberId, members, dataDirectory, clusterName, timing, newLimits, priority, durability,
            segmentLength, transport, sessionTimeoutNs, maxConnections, idleMode);
    }

    public NodeConfig withPriority(final int newPriority)
    {
        return new NodeConfig(memberId, members, dataDirectory, clusterName, timing, limits, newPriority, durability,
            segmentLength, transport, sessionTimeoutNs, maxConnections, idleMode);
    }

    public NodeConfig withDurability(final Durability newDurability)
    {
        return new NodeConfig(memberId, members, dataDirectory, clusterName, timing, limits, priority, newDurability,
            segmentLength, transport, sessionTimeoutNs, maxConnections, idleMode);
    }

    public NodeConfig withSegmentLength(final int newSegmentLength)
    {
        return new NodeConfig(memberId, members, dataDirectory, clusterName, timing, limits, priority, durability,
            newSegmentLength, transport, sessionTimeoutNs, maxConnections, idleMode);
    }

    public NodeConfig withTransport(final TransportConfig newTransport)
    {
        return new NodeConfig(memberId, members, dataDirectory, clusterName, timing, limits, priority, durability,
            segmentLength, newTransport, sessionTimeoutNs, maxConnections, idleMode);
    }

    public NodeConfig withSessionTimeout(final Duration newSessionTimeout)
    {
        final long newSessionTimeoutNs = TimeUnit.NANOSECONDS.convert(newSessionTimeout);
        return new NodeConfig(memberId, members, dataDirectory, clusterName, timing, limits, priority, durability,
            segmentLength, transport, newSessionTimeoutNs, maxConnections, idleMode);
    }

    public NodeConfig withMaxConnections(final int newMaxConnections)
    {
        return new NodeConfig(memberId, members, dataDirectory, clusterName, timing, limits, priority, durability,
            segmentLength, transport, sessionTimeoutNs, newMaxConnections, idleMode);
    }

    public NodeConfig withIdleMode(final IdleMode newIdleMode)
    {
        return new NodeConfig(memberId, members, dataDirectory, clusterName, timing, limits, priority, durability,
            segmentLength, transport, sessionTimeoutNs, maxConnections, newIdleMode);
    }

    /**
     * Returns the cluster id used in messages and in the journal: the FNV-1a hash of the name, and never 0.
     *
     * @param clusterName a non-empty name.
     */
    public static long clusterIdOf(final String clusterName)
    {
        long hash = FNV_BASIS;
        for (int i = 0; i < clusterName.length(); i++)
        {
            hash = (hash ^ clusterName.charAt(i)) * FNV_PRIME;
        }
        return hash == 0 ? 1 : hash;
    }

    /** Returns the cluster identity that every client message carries, so that other clusters ignore it. */
    public ClientIdentity clientIdentity()
    {
        return new ClientIdentity(clusterIdOf(clusterName), GROUP_ID);
    }

    /** Returns the configuration of the protocol core, with the member id as its random seed. */
    public ReplicaConfig replicaConfig()
    {
        return toReplicaConfig(memberId, members, timing, limits, priority);
    }

    /** Returns the journal's configuration, with the cluster and member ids that it verifies when it is opened. */
    public JournalConfig journalConfig()
    {
        return toJournalConfig(clusterName, memberId, segmentLength, durability);
    }

    /** Returns the limits that this member applies to its clients. */
    public DeskConfig deskConfig()
    {
        return toDeskConfig(durability, sessionTimeoutNs, maxConnections, limits);
    }

    /** The part of this configuration that {@code io.synod.process} needs. */
    ProcessConfig processConfig(final NodeSetup setup)
    {
        return new ProcessConfig(
            new MemberConfig(memberId, members, setup.listenAddress(), dataDirectory, clientIdentity(),
                replicaConfig(), journalConfig(), deskConfig(), transport, setup.live(), setup.startRules(),
                setup.readLease().toNanos(), setup.get(NodeOptions.MACHINE_VERSIONS), Tuning.DEFAULT,
                NodeEnvironment.SYSTEM),
            clusterName,
            idleMode::newStrategy,
            DivergenceFault::new, NamedLogsHosting.isOn(setup),
            new DiskScan.Config(setup.get(NodeOptions.SCAN_RATE), setup.get(NodeOptions.SCAN_INTERVAL)),
            new NetworkCheck(setup.isOpen(), setup.get(NodeOptions.VOLATILE_STORAGE),
                setup.http().isEmpty() || MemberPages.isLocal(setup.http()) ? "" : setup.http(),
                MountTable.OF_SYSTEM));
    }

    private static ReplicaConfig toReplicaConfig(
        final int memberId,
        final MemberAddresses members,
        final Timing timing,
        final Limits limits,
        final int priority)
    {
        final Membership membership =
            new Membership(1, members.members(), 0, Quorum.majority(MemberSet.size(members.members())));
        return new ReplicaConfig(memberId, membership, timing, limits, priority, memberId);
    }

    private static JournalConfig toJournalConfig(
        final String clusterName, final int memberId, final int segmentLength, final Durability durability)
    {
        return JournalConfig.defaults(clusterIdOf(clusterName), memberId)
            .withSegmentLength(segmentLength)
            .withDurability(durability);
    }

    private static DeskConfig toDeskConfig(
        final Durability durability, final long sessionTimeoutNs, final int maxConnections, final Limits limits)
    {
        return new DeskConfig(durability == Durability.FLUSHED ? 1 : 2, sessionTimeoutNs, maxConnections,
            limits.maxCommandLength(), limits.rememberedRequests());
    }
}
