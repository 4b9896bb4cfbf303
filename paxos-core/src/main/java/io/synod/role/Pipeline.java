// SPDX-License-Identifier: Apache-2.0
package io.synod.role;

import io.synod.annotation.Internal;
import io.synod.protocol.Ballot;
import io.synod.protocol.Slot;
import io.synod.quorum.AckTable;
import io.synod.quorum.Group;

/**
 * Phase 2 of one ballot ({@code docs/internals/protocol.md} 4): hands out slots while the window has room, and counts
 * the votes of exactly this ballot.
 */
@Internal
public final class Pipeline
{
    private final Limits limits;
    private final AckTable acks;
    private long ballot = Ballot.NONE;
    private long chainFrom;
    private long fence;
    private long proposedThrough;
    private long decidedThrough;
    private long undecidedBytes;

    public Pipeline(final Group group, final Limits limits)
    {
        this.limits = limits;
        this.acks = new AckTable(group);
    }

    /**
     * Begins a leadership with the recovered slots in {@code [firstUndecided, newFence]}, and the bytes of their
     * bodies. The range may be empty.
     */
    public void start(final long newBallot, final long firstUndecided, final long newFence, final long recoveredBytes)
    {
        ballot = newBallot;
        chainFrom = firstUndecided;
        fence = newFence;
        proposedThrough = newFence;
        decidedThrough = firstUndecided - 1;
        undecidedBytes = recoveredBytes;
        acks.reset();
    }

    /** Whether the window has room, in slots and in bytes, for one more undecided slot with a body of this length. */
    public boolean hasRoom(final int bytes)
    {
        return proposedThrough - decidedThrough < limits.windowSlots() &&
            undecidedBytes + bytes <= limits.windowBytes();
    }

    public long nextSlot()
    {
        return proposedThrough + 1;
    }

    /** Notes that the next slot has its entry. */
    public void onProposed(final int bytes)
    {
        proposedThrough++;
        undecidedBytes += bytes;
    }

    /**
     * A member has accepted the chain of exactly this ballot up to a slot, at most {@link #proposedThrough()}. Returns
     * {@link #acceptedThrough()}.
     */
    public long onAccepted(final int from, final long through)
    {
        acks.onAccepted(from, through);
        return acceptedThrough();
    }

    /** How far a voter has accepted. */
    public long acceptedThrough(final int memberId)
    {
        return acks.ackedThrough(memberId);
    }

    /** The last slot that a phase-2 quorum has accepted; not below {@link #decidedThrough()}. */
    public long acceptedThrough()
    {
        return Math.max(decidedThrough, acks.quorumThrough());
    }

    /** The leader has learned that the slots through this one are decided. */
    public void onDecided(final long slot, final long bytes)
    {
        decidedThrough = slot;
        undecidedBytes -= bytes;
    }

    public long ballot()
    {
        return ballot;
    }

    public long chainFrom()
    {
        return chainFrom;
    }

    public long fence()
    {
        return fence;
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
     * Whether all recovered slots and the first one of this ballot's own are decided. Before that the leader may not
     * know all that earlier leaders decided, and must neither answer reads nor change the membership.
     */
    public boolean hasDecidedOwn()
    {
        return decidedThrough > fence && decidedThrough > Slot.NONE;
    }
}
