// SPDX-License-Identifier: Apache-2.0
package io.synod.role;

import io.synod.annotation.Internal;
import io.synod.port.Journal;
import io.synod.protocol.Ballot;
import io.synod.protocol.Entry;
import io.synod.protocol.EntryKind;
import io.synod.protocol.PromisePart;

/**
 * The headers of a promise, read from the journal part by part. Between two parts only decided entries can be filled
 * in, so each part is correct when it is made.
 */
@Internal
public final class PromiseStream
{
    /** Bounds the time for one part: empty slots take no room in it, and a chain may begin far above the others. */
    private static final int MAX_PART_SLOTS = 1 << 16;

    private final Journal journal;
    private final PromisePart part = new PromisePart();
    private final Entry scratch = new Entry();
    private long ballot = Ballot.NONE;
    private long nextSlot;

    public PromiseStream(final Journal journal)
    {
        this.journal = journal;
    }

    /** Begins a promise, or goes on from a slot because parts were lost. */
    public void start(final long newBallot, final long fromSlot)
    {
        ballot = newBallot;
        nextSlot = fromSlot;
    }

    public void stop()
    {
        ballot = Ballot.NONE;
    }

    public boolean isActive()
    {
        return ballot != Ballot.NONE;
    }

    /** Makes the next part. */
    public PromisePart make(final Acceptor acceptor, final long decidedThrough)
    {
        part.summary(
            acceptor.chainBallot(),
            acceptor.chainFrom(),
            acceptor.acceptedThrough(),
            decidedThrough,
            journal.firstSlotKept());
        final long lastSlot = journal.lastSlot();
        final long first = Math.max(nextSlot, journal.firstSlotKept());
        long slot = first;
        while (slot <= lastSlot && slot - first < MAX_PART_SLOTS && !part.isFull())
        {
            addHeader(slot);
            slot++;
        }
        return part.range(nextSlot, Math.max(slot, nextSlot), slot > lastSlot);
    }

    /** The last part was sent: the next one begins after it. */
    public void taken()
    {
        nextSlot = part.slotLimit();
        if (part.isLast())
        {
            stop();
        }
    }

    private void addHeader(final long slot)
    {
        if (journal.read(slot, scratch))
        {
            part.add(slot, scratch.ballot(), scratch.originBallot(), scratch.checksum(), scratch.kind());
        }
        else if (journal.isFaulty(slot))
        {
            // The header is reported even so: the candidate must know at which ballot a value was accepted.
            journal.readHeader(slot, scratch);
            part.add(slot, scratch.ballot(), scratch.originBallot(), scratch.checksum(), EntryKind.FAULTY);
        }
    }
}
