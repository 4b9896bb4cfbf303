// SPDX-License-Identifier: Apache-2.0
package io.synod.quorum;

import java.util.Arrays;

import io.synod.protocol.MemberSet;
import io.synod.protocol.Slot;

/**
 * Tracks the last slot that each voter has acknowledged at one ballot, like Raft's {@code matchIndex}. A phase-2 quorum
 * of size q has accepted all slots up to the q-th highest of these values.
 */
public final class AckTable
{
    private final CurrentMembership membership;
    private final long[] ackedThrough = new long[Long.SIZE];

    public AckTable(final CurrentMembership membership)
    {
        this.membership = membership;
    }

    /** Starts a new ballot. Acknowledgements of an earlier ballot must not count toward it. */
    public void reset()
    {
        Arrays.fill(ackedThrough, Slot.NONE);
    }

    /** Records a cumulative acknowledgement. Acknowledgements from learners, and stale ones, are ignored. */
    public void onAccepted(final int memberId, final long acceptedThrough)
    {
        if (membership.isVoter(memberId) && acceptedThrough > ackedThrough[memberId])
        {
            ackedThrough[memberId] = acceptedThrough;
        }
    }

    /** The last slot that a voter has accepted; {@code Slot.NONE} if it has accepted none of this ballot. */
    public long ackedThrough(final int memberId)
    {
        return ackedThrough[memberId];
    }

    /** The highest slot that a phase-2 quorum of the current voters has accepted, or {@code Slot.NONE}. */
    public long quorumThrough()
    {
        final int needed = membership.quorum().phase2();
        final long voters = membership.voters();
        long best = Slot.NONE;
        for (int id = MemberSet.first(voters); id != MemberSet.NOBODY; id = MemberSet.next(voters, id))
        {
            final long candidate = ackedThrough[id];
            if (candidate > best && countAtLeast(candidate, voters) >= needed)
            {
                best = candidate;
            }
        }
        return best;
    }

    private int countAtLeast(final long slot, final long voters)
    {
        int count = 0;
        for (int id = MemberSet.first(voters); id != MemberSet.NOBODY; id = MemberSet.next(voters, id))
        {
            count += ackedThrough[id] >= slot ? 1 : 0;
        }
        return count;
    }
}
