// SPDX-License-Identifier: Apache-2.0
package io.synod.logs;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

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
import io.synod.transport.aeron.MemberAddress;
import io.synod.transport.aeron.MemberAddresses;
import io.synod.transport.client.ClientIdentity;

/** Derives the configuration of a named log's replica from that of log 0. */
public final class NamedConfig
{
    private static final long ALL_MEMBERS = -1;
    private static final int SEGMENT_LENGTH = 4 << 20;
    private static final int INDEX_PAGE_SLOTS = 1 << 13;

    /**
     * A retention size of at least this means "keep everything". It is the default for an atomic appender's target, and
     * is ignored if the log has a retention age.
     */
    private static final long EVERYTHING = 1L << 60;
    private static final String ATOMIC_TARGET = "atomic-target";

    private NamedConfig()
    {
    }

    static MemberConfig of(final MemberConfig node, final LogPlan plan, final Path directory)
    {
        final int memberId = node.memberId();
        final Membership alone = new Membership(1, MemberSet.of(memberId), MemberSet.EMPTY, Quorum.majority(1));
        // A replica may have formed its log just before it was opened again with another plan.
        final long formed = Member.foundersOf(directory);
        final long planned = plan.isJoining() ? ALL_MEMBERS : plan.founders();
        return new MemberConfig(
            memberId,
            placeholders(formed == MemberSet.EMPTY ? planned : formed),
            node.listen(),
            directory,
            new ClientIdentity(node.identity().clusterId(), plan.id()),
            // The replica takes its members from the directory.
            new ReplicaConfig(memberId, alone, node.replica().timing(), node.replica().limits(), 0,
                (long)plan.id() * Long.SIZE + memberId),
            journal(node.journal(), node.replica().limits(), plan.id()),
            node.desk(),
            node.transport(),
            live(node.live(), plan.options()),
            // All founders form a log, and the catalog decides who is admitted later.
            new StartRules(plan.isJoining(), false, false, 0),
            node.readLeaseNs());
    }

    /** Uses short segments that still fit two of the longest batches. Other sizes grow on demand, up to the node's. */
    public static JournalConfig journal(final JournalConfig node, final Limits limits, final int id)
    {
        final int needed = Math.max(SEGMENT_LENGTH, BitUtil.findNextPositivePowerOfTwo(3 * limits.maxBatchLength()));
        return new JournalConfig(node.clusterId(), node.memberId(), id, Math.min(node.segmentLength(), needed),
            node.durability(), 0, Math.min(node.indexPageSlots(), INDEX_PAGE_SLOTS));
    }

    /** The node's options with the log's own retention. */
    static LiveOptions live(final LiveOptions node, final LogOptions options)
    {
        // Unlike other logs with a state machine, an atomic appender's target keeps everything unless it has a limit.
        final boolean isTarget = options.machine().orElse("").equals(ATOMIC_TARGET);
        final long bytes = options.retentionBytes().orElse(isTarget ? EVERYTHING : RetentionConfig.ALL);
        final boolean isPlaceholder = bytes >= EVERYTHING && options.retentionAge().isPresent();
        final LiveOptions capped = node.withMaxBytes(options.retentionMaxBytes().orElse(RetentionConfig.ALL));
        return capped.withRetention(new RetentionConfig(
            isPlaceholder ? RetentionConfig.ALL : bytes,
            options.retentionAge().map(Duration::toNanos).orElse(RetentionConfig.ALL),
            options.snapshotInterval().orElse(RetentionConfig.all().snapshotInterval())));
    }

    /**
     * Named logs reach their peers through the streams of log 0. Their memberships contain fixed addresses that are
     * never resolved, so that a node can move without a membership change in every log.
     */
    private static MemberAddresses placeholders(final long members)
    {
        final List<MemberAddress> addresses = new ArrayList<>();
        for (int id = MemberSet.first(members); id != MemberSet.NOBODY; id = MemberSet.next(members, id))
        {
            addresses.add(new MemberAddress(id, "member-" + id + ".invalid", 1));
        }
        return MemberAddresses.of(addresses);
    }
}
