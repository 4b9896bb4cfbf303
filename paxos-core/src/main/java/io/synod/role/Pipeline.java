// SPDX-License-Identifier: Apache-2.0
package io.synod.role;

import io.synod.protocol.Ballot;
import io.synod.protocol.Slot;
import io.synod.protocol.Verify;
import io.synod.quorum.AckTable;
import io.synod.quorum.CurrentMembership;

/**
 * Phase 2 of one ballot (section 4 of {@code docs/internals/protocol.md}). Assigns slots while the window of undecided
 * slots has capacity, and counts the votes for exactly this ballot.
 */
public final class Pipeline
{
    private final Limits limits;
    private final AckTable acks;
    private long ballot = Ballot.NONE;
    /** The first slot proposed at this ballot. {@code recoveryEnd} is the last slot recovered from earlier ballots. */
    private long chainFrom;
    private long recoveryEnd;
    private long proposedThrough;
    private long decidedThrough;
    private long undecidedBytes;

    public Pipeline(final CurrentMembership membership, final Limits limits)
    {
        this.limits = limits;
        this.acks = new AckTable(membership);
    }

    /**
     * Starts a leadership. The recovered slots are {@code [firstUndecided, newRecoveryEnd]}, which may be empty, and
     * {@code recoveredBytes} is the total length of their bodies.
     */
    public void start(final long newBallot, final long firstUndecided, final long newRecoveryEnd,
        final long recoveredBytes)
    {
        Verify.that(newBallot >= ballot, "the leader's ballot fell (new, previous)", newBallot, ballot);
        Verify.that(
            firstUndecided >= Slot.FIRST && newRecoveryEnd >= firstUndecided - 1,
            "the recovered slots are not a valid range (first undecided slot, recovery end)",
            firstUndecided,
            newRecoveryEnd);
        ballot = newBallot;
        chainFrom = firstUndecided;
        recoveryEnd = newRecoveryEnd;
        proposedThrough = newRecoveryEnd;
        decidedThrough = firstUndecided - 1;
        undecidedBytes = recoveredBytes;
        acks.reset();
        verifyWindow();
    }

    /** Whether one more undecided slot with a body of this length fits the window's slot and byte limits. */
    public boolean hasCapacity(final int bytes)
    {
        return proposedThrough - decidedThrough < limits.windowSlots() &&
            undecidedBytes + bytes <= limits.windowBytes();
    }

    /** The length in bytes that the next entry may have; negative if the window has no free slot. */
    public long capacity()
    {
        return proposedThrough - decidedThrough < limits.windowSlots() ? limits.windowBytes() - undecidedBytes : -1;
    }

    public long nextSlot()
    {
        return proposedThrough + 1;
    }

    public void onProposed(final int bytes)
    {
        Verify.that(ballot != Ballot.NONE, "a slot was proposed without a ballot");
        proposedThrough++;
        undecidedBytes += bytes;
    }

    /**
     * Records a member's cumulative acknowledgement at this ballot, which must not exceed {@link #proposedThrough()}.
     * Returns {@link #acceptedThrough()}.
     */
    public long onAccepted(final int from, final long through)
    {
        acks.onAccepted(from, through);
        return acceptedThrough();
    }

    /** The last slot that a voter has acknowledged. */
    public long acceptedThrough(final int memberId)
    {
        return acks.ackedThrough(memberId);
    }

    /** The last slot that a phase-2 quorum has accepted; not below {@link #decidedThrough()}. */
    public long acceptedThrough()
    {
        return Math.max(decidedThrough, acks.quorumThrough());
    }

    public void onDecided(final long slot, final long bytes)
    {
        Verify.that(slot >= decidedThrough, "the leader's decided slot fell (new, previous)", slot, decidedThrough);
        decidedThrough = slot;
        undecidedBytes -= bytes;
        verifyWindow();
    }

    /** A window that miscounts its bytes would in time either admit nothing or have no limit. */
    private void verifyWindow()
    {
        final long slots = proposedThrough - decidedThrough;
        Verify.that(
            slots >= 0, "a slot was decided but never proposed (decided, proposed)", decidedThrough, proposedThrough);
        Verify.that(
            slots == 0 ? undecidedBytes == 0 : undecidedBytes >= 0,
            "the window's byte count does not match its undecided slots (bytes, slots)",
            undecidedBytes,
            slots);
    }

    public long ballot()
    {
        return ballot;
    }

    public long chainFrom()
    {
        return chainFrom;
    }

    public long recoveryEnd()
    {
        return recoveryEnd;
    }

    public long proposedThrough()
    {
        return proposedThrough;
    }

    public long decidedThrough()
    {
        return decidedThrough;
    }

    /**
     * Whether all recovered slots and this ballot's first new entry are decided. Until then, the leader may not know
     * everything that earlier leaders decided, and must neither serve reads nor change the membership.
     */
    public boolean hasDecidedOwn()
    {
        return decidedThrough > recoveryEnd && decidedThrough > Slot.NONE;
    }
}
