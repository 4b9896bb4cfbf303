// SPDX-License-Identifier: Apache-2.0
package io.synod.logs;

import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.IntStream;

import org.agrona.BitUtil;

import io.synod.LogOptions;
import io.synod.journal.JournalConfig;
import io.synod.member.Member;
import io.synod.member.config.LiveOptions;
import io.synod.member.config.MemberConfig;
import io.synod.member.config.StartRules;
import io.synod.protocol.MemberSet;
import io.synod.quorum.Membership;
import io.synod.quorum.Quorum;
import io.synod.replica.ReplicaConfig;
import io.synod.retention.RetentionConfig;
import io.synod.role.Limits;
import io.synod.spi.PartitionMarks;
import io.synod.support.RetentionSize;
import io.synod.transport.aeron.MemberAddress;
import io.synod.transport.aeron.MemberAddresses;
import io.synod.transport.client.ClientIdentity;

/** Derives the configuration of a named log's replica from that of log 0. */
public final class NamedConfig
{
    private static final long ALL_MEMBERS = -1;
    private static final int SEGMENT_LENGTH = 4 << 20;
    private static final int INDEX_PAGE_SLOTS = 1 << 13;

    private NamedConfig()
    {
    }

    static MemberConfig of(
        final MemberConfig node, final LogPlan plan, final boolean keepsCommands, final Path directory)
    {
        final int memberId = node.memberId();
        final Membership alone = new Membership(1, MemberSet.of(memberId), MemberSet.EMPTY, Quorum.majority(1));
        // Prefer the founders stored in the directory to those in the plan. The replica may have formed its log just
        // before it was reopened with another plan.
        final long formed = Member.foundersOf(directory);
        final long planned = plan.isJoining() ? ALL_MEMBERS : plan.founders();
        return new MemberConfig(
            memberId,
            placeholders(formed == MemberSet.EMPTY ? planned : formed),
            node.listen(),
            directory,
            new ClientIdentity(node.identity().clusterId(), plan.id()),
            // This membership is a placeholder: the replica reads the real one from its directory.
            new ReplicaConfig(memberId, alone, node.replica().timing(), node.replica().limits(), 0,
                (long)plan.id() * Long.SIZE + memberId),
            journal(node.journal(), node.replica().limits(), plan.id()),
            node.desk(),
            node.transport(),
            live(node.live(), plan, keepsCommands),
            // Forming the log requires all founders. The catalog decides which members are admitted later.
            new StartRules(plan.isJoining(), false, false, 0),
            node.readLeaseNs(),
            node.activation(),
            node.tuning(),
            node.environment());
    }

    /**
     * Returns the journal configuration of a named log. Its segments are short, but still fit two batches of the
     * maximum length. Other sizes grow on demand, up to the sizes configured for the node.
     */
    public static JournalConfig journal(final JournalConfig node, final Limits limits, final int id)
    {
        final int needed = Math.max(SEGMENT_LENGTH, BitUtil.findNextPositivePowerOfTwo(3 * limits.maxBatchLength()));
        return new JournalConfig(node.clusterId(), node.memberId(), id, Math.min(node.segmentLength(), needed),
            node.durability(), 0, Math.min(node.indexPageSlots(), INDEX_PAGE_SLOTS));
    }

    /** Returns the node's options, with the retention settings replaced by those of the log. */
    static LiveOptions live(final LiveOptions node, final LogPlan plan, final boolean keepsCommands)
    {
        final LogOptions options = plan.options();
        final long bytes =
            options.retentionBytes().orElse(keepsCommands ? RetentionSize.EVERYTHING : RetentionConfig.ALL);
        final boolean isPlaceholder = RetentionSize.keepsEverything(bytes) && options.retentionAge().isPresent();
        final LiveOptions capped = node.withMaxBytes(options.retentionMaxBytes().orElse(RetentionConfig.ALL))
            .withDeletedThrough(
            options.machine().isEmpty() ? new PartitionMarks(plan.name(), options).deletedThrough(plan.id()) : 0);
        return capped.withRetention(new RetentionConfig(
            isPlaceholder ? RetentionConfig.ALL : bytes,
            options.retentionAge().map(Duration::toNanos).orElse(RetentionConfig.ALL),
            options.snapshotInterval().orElse(RetentionConfig.all().snapshotInterval())));
    }

    /**
     * Returns fixed dummy addresses for a named log's membership. They are never resolved, because named logs reach
     * their peers through the streams of log 0. A node can therefore change its address without a membership change in
     * every log.
     */
    private static MemberAddresses placeholders(final long members)
    {
        return MemberAddresses.of(IntStream.range(0, Long.SIZE).filter(id -> MemberSet.contains(members, id))
            .mapToObj(id -> new MemberAddress(id, "member-" + id + ".invalid", 1)).toList());
    }
}
