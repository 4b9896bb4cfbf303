// SPDX-License-Identifier: Apache-2.0
package io.synod.role;

import io.synod.port.Journal;
import io.synod.protocol.Ballot;
import io.synod.protocol.Entry;
import io.synod.protocol.EntryKind;
import io.synod.protocol.PromisePart;

/**
 * Produces the parts of a promise (phase 1b) from the journal, one at a time. The log need not be frozen meanwhile.
 * Between two parts, it can change only by gaining fetched entries, and those are already decided.
 */
public final class PromiseStream
{
    /**
     * The maximum number of slots that one part covers, which bounds the time to produce a part. The limit on headers
     * does not suffice: empty slots add no headers, and a lagging member may have a long run of them.
     */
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

    /** Starts a promise, or restarts it from a slot because parts were lost. */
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

    /** Advances past the part that was just sent. */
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
            // Report the header of a damaged entry too: the candidate must know at which ballot it was accepted.
            if (!journal.readHeader(slot, scratch))
            {
                scratch.ballot(Ballot.NONE).originBallot(Ballot.NONE).checksum(0);
            }
            part.add(slot, scratch.ballot(), scratch.originBallot(), scratch.checksum(), EntryKind.FAULTY);
        }
    }
}
