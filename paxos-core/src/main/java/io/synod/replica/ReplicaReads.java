// SPDX-License-Identifier: Apache-2.0
package io.synod.replica;

import io.synod.annotation.Internal;
import io.synod.protocol.Proposal;
import io.synod.role.ReadLease;
import io.synod.role.ReadRounds;

/** Linearizable reads at the leader, which write nothing. To be used on the replica's thread. */
@Internal
public final class ReplicaReads
{
    private final MemberRole memberRole;
    private final Leader leader;
    private final ReadRounds rounds;
    private final ReadLease lease;

    ReplicaReads(final MemberRole memberRole, final Leader leader, final ReadRounds rounds, final ReadLease lease)
    {
        this.lease = lease;
        this.memberRole = memberRole;
        this.leader = leader;
        this.rounds = rounds;
    }

    /**
     * Lets leaders answer reads for a while without asking a quorum for each. Call this before the first input. When it
     * is elected, this member decides nothing for the duration, because another one may still answer. A leader uses the
     * least duration of all voters. The default, 0, means no leases.
     */
    public void leases(final long durationNs)
    {
        lease.duration(durationNs);
    }

    /**
     * Begins a read and returns its number. All that was acknowledged to anybody before is in the slots up to
     * {@link Replica#decidedThrough()} as it is now. The read may be answered from there when {@link #confirmed()}
     * reaches the number while this member still leads the same ballot. Otherwise returns a code of {@link Proposal}:
     * {@code WINDOW_FULL} if this leader does not know yet what earlier ones have decided.
     */
    public long start()
    {
        if (!memberRole.isLeader())
        {
            return Proposal.NOT_LEADER;
        }
        return leader.pipeline.hasDecidedOwn() ? rounds.start() : Proposal.WINDOW_FULL;
    }

    /**
     * Whether a read that has just begun may be answered at once, because a lease lasts. If not, it has to wait for
     * {@link #confirmed()}. The time is of the replica's clock, and must be taken after the read came.
     */
    public boolean isCovered(final long nowNs)
    {
        return memberRole.isLeader() && leader.pipeline.hasDecidedOwn() && lease.covers(leader.ballot(), nowNs);
    }

    /**
     * The number of the last read for which a quorum has confirmed that this member led when it began; 0 if there is
     * none.
     */
    public long confirmed()
    {
        return rounds.confirmed();
    }
}
