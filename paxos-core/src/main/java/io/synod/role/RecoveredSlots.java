// SPDX-License-Identifier: Apache-2.0
package io.synod.role;

import java.util.Arrays;

import io.synod.protocol.Ballot;
import io.synod.protocol.EntryKind;
import io.synod.protocol.MemberSet;
import io.synod.protocol.PromisePart;
import io.synod.protocol.Slot;
import io.synod.protocol.Verify;

/**
 * Merges the promises of a campaign. For each slot, it keeps the value that was accepted at the highest ballot, and the
 * members that have that value. This is "the highest-numbered proposal among the responses" in phase 2a of Lamport's
 * "Paxos Made Simple", section 2.2. The arrays grow only when a candidate lacks more slots than they have capacity for.
 */
final class RecoveredSlots
{
    private long fromSlot;
    private long[] ballots = {};
    private long[] origins = {};
    private long[] holders = {};
    private long[] faulty = {};
    private int[] checksums = {};
    private boolean[] unknown = {};
    private boolean[] memberships = {};

    RecoveredSlots(final int initialSlots)
    {
        grow(initialSlots);
    }

    void reset(final long newFromSlot)
    {
        fromSlot = newFromSlot;
        Arrays.fill(ballots, Ballot.NONE);
        Arrays.fill(holders, 0);
        Arrays.fill(faulty, 0);
        Arrays.fill(unknown, false);
        Arrays.fill(memberships, false);
    }

    void onHeader(final int from, final PromisePart part, final int header)
    {
        final int i = (int)(part.slot(header) - fromSlot);
        if (i >= ballots.length)
        {
            grow(i + 1);
        }
        final boolean isFaulty = part.kind(header) == EntryKind.FAULTY;
        faulty[i] |= isFaulty ? MemberSet.of(from) : MemberSet.EMPTY;
        final long ballot = part.ballot(header);
        if (ballot == Ballot.NONE)
        {
            unknown[i] = true;
            return;
        }
        final boolean isSameValue = ballots[i] != Ballot.NONE && origins[i] == part.originBallot(header);
        Verify.that(
            ballot != ballots[i] || isSameValue, "a ballot has one value for a slot", ballot, part.slot(header));
        if (ballot > ballots[i])
        {
            ballots[i] = ballot;
            origins[i] = part.originBallot(header);
            checksums[i] = part.checksum(header);
            if (!isSameValue)
            {
                holders[i] = MemberSet.EMPTY;
            }
        }
        if (origins[i] == part.originBallot(header) && !isFaulty)
        {
            holders[i] = MemberSet.with(holders[i], from);
            memberships[i] = part.kind(header) == EntryKind.MEMBERSHIP;
        }
    }

    boolean isReported(final long slot)
    {
        final int i = (int)(slot - fromSlot);
        return i < ballots.length && ballots[i] != Ballot.NONE;
    }

    /** Returns the first slot up to {@code throughSlot} whose value is a membership entry, or {@code NONE}. */
    long firstMembership(final long throughSlot)
    {
        for (long slot = fromSlot; slot <= throughSlot && slot - fromSlot < memberships.length; slot++)
        {
            if (memberships[(int)(slot - fromSlot)])
            {
                return slot;
            }
        }
        return Slot.NONE;
    }

    long ballot(final long slot)
    {
        return ballots[(int)(slot - fromSlot)];
    }

    long originBallot(final long slot)
    {
        return origins[(int)(slot - fromSlot)];
    }

    int checksum(final long slot)
    {
        return checksums[(int)(slot - fromSlot)];
    }

    long holders(final long slot)
    {
        return holders[(int)(slot - fromSlot)];
    }

    void removeHolder(final int memberId, final long slot)
    {
        final int i = (int)(slot - fromSlot);
        holders[i] = MemberSet.without(holders[i], memberId);
    }

    /**
     * Whether damage makes a slot's value uncertain. That is the case if some member's copy is damaged and no member
     * has an intact one, or if a member has lost even the entry's header, and so its ballot.
     */
    boolean isInDoubt(final long slot)
    {
        final int i = (int)(slot - fromSlot);
        return i < faulty.length && faulty[i] != 0 && (holders[i] == 0 || unknown[i]);
    }

    long faulty(final long slot)
    {
        final int i = (int)(slot - fromSlot);
        return i < faulty.length ? faulty[i] : 0;
    }

    private void grow(final int needed)
    {
        final int capacity = Math.max(needed, ballots.length * 2);
        ballots = Arrays.copyOf(ballots, capacity);
        origins = Arrays.copyOf(origins, capacity);
        holders = Arrays.copyOf(holders, capacity);
        faulty = Arrays.copyOf(faulty, capacity);
        checksums = Arrays.copyOf(checksums, capacity);
        unknown = Arrays.copyOf(unknown, capacity);
        memberships = Arrays.copyOf(memberships, capacity);
    }
}
