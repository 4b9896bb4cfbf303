// SPDX-License-Identifier: Apache-2.0
package io.synod.role;

import io.synod.protocol.MemberSet;
import io.synod.quorum.CurrentMembership;

/**
 * Lets a leader confirm, without writing to the log, that no other leader was elected before a read began, like Raft's
 * ReadIndex. In a <em>round</em>, a phase-2 quorum must answer a heartbeat sent after the read began, without having
 * promised a higher ballot. One round serves all reads that are waiting when it starts, and no round is needed during a
 * {@link ReadLease} (section 12, in {@code docs/internals/protocol-reads.md}).
 */
public final class ReadRounds
{
    private final int memberId;
    private final CurrentMembership membership;
    private final Links links;
    private final ReadLease lease;
    private final long retryNs;
    /** The current round. A read that starts now waits for the next one. */
    private long current;
    private long wanted;
    private long confirmed;
    /** The last round that was sent to the peers. It was first sent at {@code askedNs}, and last at {@code sentNs}. */
    private long asked;
    private long askedNs;
    private long askedWallNs;
    private long sentNs;
    private long answered;

    /** Creates the rounds of one member. An unanswered round is sent again after {@code retryNs}. */
    public ReadRounds(
        final int memberId, final CurrentMembership membership, final Links links, final ReadLease lease,
        final long retryNs)
    {
        this.memberId = memberId;
        this.membership = membership;
        this.links = links;
        this.lease = lease;
        this.retryNs = retryNs;
    }

    /**
     * Starts a read and returns the round that it must wait for. That is the next round, because the current round's
     * heartbeats may have been sent before the read began.
     */
    public long start()
    {
        wanted = current + 1;
        return wanted;
    }

    /** Whether a read is waiting for a round, or a round is waiting for its responses. */
    public boolean isWaiting()
    {
        return answered < asked || confirmed < wanted;
    }

    /** The round that the leader's heartbeats carry; 0 before the first one. */
    public long current()
    {
        return asked;
    }

    /**
     * Counts the answers at this leader's ballot, and begins the next round if a read is waiting for it. Returns true
     * if a heartbeat is due to each voter.
     */
    public boolean work(final long ballot, final long nowNs)
    {
        count(ballot);
        final boolean isCovered = lease.covers(ballot, nowNs);
        if (isCovered)
        {
            // The lease is valid at `nowNs`. The reads up to round `current` began before the previous call of this
            // method, and so before `nowNs`. The lease therefore confirms them.
            confirmed = current;
        }
        if (answered < asked)
        {
            if (isCovered)
            {
                current = wanted;
            }
            // Resend the same round. If each retry started a new round, responses slower than the retry interval would
            // never confirm any.
            final boolean isLate = nowNs - sentNs >= retryNs;
            if (isLate)
            {
                sentNs = nowNs;
            }
            return isLate;
        }
        current = wanted;
        if (current == asked || isCovered && !lease.isHalfOver(nowNs))
        {
            return false;
        }
        asked = current;
        askedNs = nowNs;
        askedWallNs = lease.wallNs();
        sentNs = nowNs;
        count(ballot);
        // If this member is a quorum on its own, send nothing. Otherwise every read would cause heartbeats.
        return answered < asked;
    }

    private void count(final long ballot)
    {
        final long voters = MemberSet.with(links.confirming(ballot, asked), memberId);
        if (answered < asked && membership.get().countVoters(voters) >= membership.quorum().phase2())
        {
            answered = asked;
            confirmed = Math.max(confirmed, asked);
            lease.grant(ballot, askedNs, askedWallNs);
        }
    }

    /**
     * The last round that a quorum or a lease has confirmed, or 0. It is valid for a read only if this member still
     * leads at the ballot at which the read began.
     */
    public long confirmed()
    {
        return confirmed;
    }
}
