// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.backup;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import io.synod.failure.Reason;
import io.synod.protocol.MemberSet;
import io.synod.support.Causes;
import io.synod.transport.client.MemberStatus;

/**
 * What the replicas of a {@link SourceLog} have reported.
 *
 * @param statuses  the status of each replica that has responded, by member id.
 * @param hasLeader whether the log has a leader. Without one, a copy may lack acknowledged commands.
 * @param end       a sequence that the copy must reach; 0 if none was read, so that only {@link #leastSlot} applies.
 * @param failure   why the log cannot be asked at all; null otherwise.
 */
record SourceState(Map<Integer, MemberStatus> statuses, boolean hasLeader, long end, Throwable failure)
{
    /** The lag, in slots, above which a follower is tried last, because it would keep the backup waiting. */
    private static final long MAX_LAG = 4096;

    static Optional<MemberStatus> leaderIn(final Map<Integer, MemberStatus> statuses)
    {
        return statuses.values().stream().filter(SourceState::leads)
            .max(Comparator.comparingLong(status -> status.leaderBallot));
    }

    private static boolean leads(final MemberStatus status)
    {
        return status.role() == MemberStatus.Role.LEADER;
    }

    static long membersOf(final Map<Integer, MemberStatus> statuses)
    {
        return statuses.keySet().stream().mapToLong(MemberSet::of).reduce(MemberSet.EMPTY, (some, more) -> some | more);
    }

    /**
     * The slot that a copy must reach. It covers all slots that the leader has accepted, not only the decided ones,
     * because a new leader may not know yet that its predecessor decided a slot and acknowledged it to a client.
     */
    long leastSlot()
    {
        return Math.max(leaderIn(statuses).map(leader -> leader.acceptedThrough).orElse(0L),
            statuses.values().stream().mapToLong(status -> status.decidedThrough).max().orElse(0));
    }

    /** The members to copy from: followers, then the leader, then followers that lag. */
    List<Integer> candidates()
    {
        // Tolerate no lag without a leader, because a follower cannot catch up then.
        final long recent = leastSlot() - (hasLeader ? MAX_LAG : 0);
        return statuses.keySet().stream().sorted(Comparator.comparingInt(
            id -> leads(statuses.get(id)) ? 1 : statuses.get(id).decidedThrough >= recent ? 0 : 2)).toList();
    }

    boolean isDropped()
    {
        return Causes.hasReason(failure, Reason.NO_SUCH_LOG);
    }

    /** Whether the leader or a replica has stopped responding. */
    boolean isWorseThan(final SourceState before)
    {
        return failure == null &&
            ((before.hasLeader && !hasLeader) || !statuses.keySet().containsAll(before.statuses.keySet()));
    }
}
