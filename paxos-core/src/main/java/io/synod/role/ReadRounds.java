// SPDX-License-Identifier: Apache-2.0
package io.synod.role;

import io.synod.annotation.Internal;
import io.synod.protocol.MemberSet;
import io.synod.quorum.Group;

/**
 * Lets a leader make sure, without writing anything, that no other one was elected before a read began: a phase-2
 * quorum answers a heartbeat that was sent after it, and has promised nobody else by then. One round serves all reads
 * that wait when it begins, and while a {@link ReadLease} lasts none is needed
 * ({@code docs/internals/protocol-reads.md} 12).
 */
@Internal
public final class ReadRounds
{
    private final int memberId;
    private final Group group;
    private final Links links;
    private final ReadLease lease;
    private final long retryNs;
    /** Reads that begin now have the number after this one. */
    private long current;
    private long wanted;
    private long confirmed;
    /** The last number that peers were asked for, and when: at first, and at last. */
    private long asked;
    private long askedNs;
    private long sentNs;
    private long answered;

    /** A round without an answer is sent again after {@code retryNs}. */
    public ReadRounds(
        final int memberId, final Group group, final Links links, final ReadLease lease, final long retryNs)
    {
        this.memberId = memberId;
        this.group = group;
        this.links = links;
        this.lease = lease;
        this.retryNs = retryNs;
    }

    /**
     * Begins a read and returns the round that it waits for: the next one, because heartbeats of the present one may
     * have left before.
     */
    public long start()
    {
        wanted = current + 1;
        return wanted;
    }

    /** Whether a read waits for a round, or a round for its answers. */
    public boolean isWaiting()
    {
        return answered < asked || confirmed < wanted;
    }

    /** The round that heartbeats of a leader have; 0 before the first one. */
    public long current()
    {
        return asked;
    }

    /**
     * Counts answers to the ballot that this member leads, and begins the next round if a read waits for it. Returns
     * true if a heartbeat is due to each voter.
     */
    public boolean work(final long ballot, final long nowNs)
    {
        count(ballot);
        final boolean isCovered = lease.covers(ballot, nowNs);
        if (isCovered)
        {
            // Those that began before the last call: this time was taken after they came.
            confirmed = current;
        }
        if (answered < asked)
        {
            if (isCovered)
            {
                current = wanted;
            }
            // Not the next one: where answers take longer than the interval, none would ever count.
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
        sentNs = nowNs;
        count(ballot);
        // Where this member is a quorum alone, nobody need hear of it: or each read would send heartbeats.
        return answered < asked;
    }

    private void count(final long ballot)
    {
        final long voters = MemberSet.with(links.confirming(ballot, asked), memberId);
        if (answered < asked && group.membership().countVoters(voters) >= group.quorum().phase2())
        {
            answered = asked;
            confirmed = Math.max(confirmed, asked);
            lease.grant(ballot, askedNs);
        }
    }

    /**
     * The last round that a quorum has answered, or that needed no answer; 0 if there is none. It counts for a read
     * only if this member still leads the ballot at which the read began.
     */
    public long confirmed()
    {
        return confirmed;
    }
}
