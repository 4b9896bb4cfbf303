// SPDX-License-Identifier: Apache-2.0
package io.synod.logs;

import io.synod.annotation.Internal;
import io.synod.member.metrics.MemberMetrics;
import io.synod.member.metrics.Metric;
import io.synod.protocol.Ballot;

/**
 * What a member's replica of a named log knew at one moment. The replica may lag behind the leader.
 *
 * @param leaderBallot    the ballot of the log's leader; 0 if none is known.
 * @param firstSequence   the oldest retained command; at least 1.
 * @param decidedSequence the last decided command; 0 if there is none.
 */
@Internal
public record LocalReplica(long leaderBallot, long firstSequence, long decidedSequence)
{
    /** Reads the replica's published metrics. This neither blocks nor wakes the replica. */
    public static LocalReplica of(final MemberMetrics metrics)
    {
        return new LocalReplica(metrics.get(Metric.LEADER_BALLOT), Math.max(1, metrics.get(Metric.FIRST_SEQUENCE)),
            metrics.get(Metric.DECIDED_SEQUENCE));
    }

    /** Returns -1 if no leader is known. */
    public int leaderMemberId()
    {
        return leaderBallot == Ballot.NONE ? -1 : Ballot.memberId(leaderBallot);
    }
}
