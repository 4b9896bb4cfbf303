// SPDX-License-Identifier: Apache-2.0
package io.synod.replica;

import io.synod.protocol.Proposal;
import io.synod.role.ReadLease;
import io.synod.role.ReadRounds;

/** Linearizable reads on the leader, which write nothing to the log. Use only on the replica thread. */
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
     * Enables read leases, so that leaders need not ask a quorum for each read. Call this before the first input. After
     * its election, this member decides nothing for {@code durationNs}, because the previous leader may still serve
     * reads. A leader's lease uses the shortest duration of all voters. The default, 0, disables leases.
     */
    public void leases(final long durationNs)
    {
        lease.duration(durationNs);
    }

    /**
     * Reports the machine's wall clock, so that a lease also expires while the machine is suspended. With leases, call
     * this with a new reading before each {@link Replica#doWork} and {@link #isCovered}.
     */
    public void wallClock(final long wallNs)
    {
        lease.wallClock(wallNs);
    }

    /**
     * Starts a read, and returns the number of the heartbeat round that must confirm this member's leadership. Note
     * {@link #slot()} at the same time, and wait for {@link #isReady}. On failure, returns a {@link Proposal} code:
     * {@code WINDOW_FULL} if this leader does not know yet what earlier leaders decided.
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
     * The last slot that any member may know to be decided, unless there is a later leader. It can be above {@link
     * Replica#decidedThrough()}, because followers count this leader's vote.
     */
    public long slot()
    {
        return Math.max(leader.pipeline.decidedThrough(), leader.streams.announcedThrough());
    }

    /**
     * Whether a read may be served from the state at its slot, or at {@link Replica#decidedThrough()} if that is lower.
     * The result is valid only while this member leads at the ballot at which the read began.
     */
    public boolean isReady(final long round, final long slot)
    {
        // On full disks the slot may never be decided. The followers then show that they have not decided it either.
        return confirmed() >= round &&
            (leader.pipeline.decidedThrough() >= slot || leader.streams.isNoneAhead(leader.pipeline, round));
    }

    /**
     * Whether a lease allows a read to be served immediately. If not, the read must wait for {@link #isReady}.
     * {@code nowNs} must be read from the replica's clock after the read arrived.
     */
    public boolean isCovered(final long nowNs)
    {
        return memberRole.isLeader() && leader.pipeline.hasDecidedOwn() && lease.covers(leader.ballot(), nowNs);
    }

    /** The last read round in which this member's leadership was confirmed; 0 if there is none. */
    public long confirmed()
    {
        return rounds.confirmed();
    }
}
