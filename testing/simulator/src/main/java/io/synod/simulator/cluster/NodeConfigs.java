// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.cluster;

import java.util.stream.IntStream;

import io.synod.applier.ApplierMailbox;
import io.synod.journal.Durability;
import io.synod.journal.JournalConfig;
import io.synod.member.config.Activation;
import io.synod.member.config.LiveOptions;
import io.synod.member.config.MemberConfig;
import io.synod.member.config.Tuning;
import io.synod.node.ClientConfig;
import io.synod.protocol.MemberSet;
import io.synod.replica.ReplicaConfig;
import io.synod.role.Limits;
import io.synod.server.DeskConfig;
import io.synod.simulator.plan.DiskOptions;
import io.synod.simulator.plan.SimOptions;
import io.synod.simulator.plan.SimRandom;
import io.synod.transport.aeron.MemberAddress;
import io.synod.transport.aeron.MemberAddresses;
import io.synod.transport.aeron.TransportConfig;
import io.synod.transport.client.AnswerLimits;
import io.synod.transport.client.ClientIdentity;

/** Turns the options of a run into a node's configuration. */
final class NodeConfigs
{
    static final long CLUSTER_ID = 7;

    /** Disables the periodic visits to sleeping replicas, which would hide a missed wake-up. */
    private static final long NEVER_NS = 1L << 50;
    /** Lower than the number of logs, so that runs reach it. */
    private static final int CAMPAIGNS = 2;
    /** The length of the rings between the replica and the applier, which is large enough for state digests. */
    private static final int RING_LENGTH = 1 << 13;
    private static final int QUERIES_LENGTH = 1 << 16;
    private static final int INDEX_PAGE_SLOTS = 8;
    private static final TransportConfig TRANSPORT = TransportConfig.defaults().withKeys("");

    private NodeConfigs()
    {
    }

    /** {@code source} is null if the main log has no state machine. */
    static MemberConfig of(final SimNode node, final MachineSource source)
    {
        final SimOptions options = node.options;
        final Limits limits = options.limits();
        final int id = node.memberId;
        final MemberAddresses addresses = MemberAddresses.of(IntStream.range(0, options.memberCount())
            .filter(each -> MemberSet.contains(node.configuredMembers, each))
            .mapToObj(each -> addressOf(each, false)).toList());
        final ReplicaConfig replica = new ReplicaConfig(
            id, options.membership(), options.timing(), limits, options.priorityOf(id), node.random.nextLong());
        // A node's logs share its connections.
        final int connections = options.clients().maxConnections() * (node.nodes.hasNamedLogs ? 4 : 1);
        final DeskConfig server = new DeskConfig(options.disks().durability() == Durability.FLUSHED ? 1 : 2,
            options.clients().sessionTimeoutNs(), connections, limits.maxCommandLength(), limits.rememberedRequests());
        return new MemberConfig(id, addresses, null, node.disks.directory, new ClientIdentity(CLUSTER_ID, 0), replica,
            journal(node), server,
            source == null && SimOwners.hasCredentials(options) ? TRANSPORT.withKeys("keys") : TRANSPORT,
            LiveOptions.DEFAULT, node.startRules, options.leaseNs(),
            source == null || source.isActivationAutomatic(id) ? Activation.AUTOMATIC : Activation.MANUAL,
            tuning(node), node.disks);
    }

    static ClientConfig ofClient(final SimOptions options)
    {
        final MemberAddresses members = MemberAddresses.of(
            IntStream.range(0, options.memberCount()).mapToObj(id -> addressOf(id, false)).toList());
        return new ClientConfig(members, ClientConfig.DEFAULT_CLUSTER_NAME, "localhost", options.clientTimes(),
            options.limits().maxCommandLength(), TRANSPORT, false);
    }

    static JournalConfig journal(final SimNode node)
    {
        final DiskOptions disks = node.options.disks();
        return new JournalConfig(
            CLUSTER_ID, node.memberId, 0, disks.segmentLength(), disks.durability(), 0, INDEX_PAGE_SLOTS)
            .checkHolds(node.options.limits().maxBatchLength());
    }

    private static Tuning tuning(final SimNode node)
    {
        final SimOptions options = node.options;
        final SimRandom random = new SimRandom(options.seed(), "answers");
        // In every fourth run, almost all replies are split into parts.
        final int answerPart = random.pick(3, 64, AnswerLimits.MAX_PART_LENGTH, AnswerLimits.MAX_PART_LENGTH);
        // The write-ahead file is short, so that checkpoints are frequent and some records exceed one of its frames.
        return new Tuning(options.clients().maxPartLength(),
            new ApplierMailbox.Lengths(RING_LENGTH, RING_LENGTH, QUERIES_LENGTH, answerPart),
            options.timing().heartbeatIntervalNs(), NEVER_NS,
            node.catalogNode == null ? NEVER_NS : Tuning.DEFAULT.leaderlessRestNs(), CAMPAIGNS,
            random.pick(16, 32, 128) << 10);
    }

    /** The address that a replica announces. A leader would correct any other one in the membership. */
    static MemberAddress addressOf(final int memberId, final boolean isNamed)
    {
        return new MemberAddress(memberId, isNamed ? "member-" + memberId + ".invalid" : "m" + memberId, 1);
    }
}
