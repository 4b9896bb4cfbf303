// SPDX-License-Identifier: Apache-2.0
package io.synod.role;

import io.synod.port.JournalRecords;
import io.synod.protocol.Ballot;
import io.synod.protocol.Entry;
import io.synod.protocol.Slot;

/**
 * The slots that a new leader has recovered from earlier ballots and proposes again. The acceptor keeps them apart from
 * its <em>chain</em>, the slots accepted so far, until the last of them (the <em>recovery end</em>) has arrived. They
 * then replace the chain atomically.
 */
final class StagedChain
{
    private final JournalRecords journal;
    private final Entry scratch = new Entry();
    private long ballot = Ballot.NONE;
    private long from = Slot.NONE;
    private long through = Slot.NONE;

    StagedChain(final JournalRecords journal)
    {
        this.journal = journal;
    }

    /** Stages the record last appended or replayed. Starts over if its slot does not continue the staged ones. */
    void add(final long newBallot, final long slot)
    {
        if (newBallot != ballot || slot != through + 1)
        {
            drop();
            ballot = newBallot;
            from = slot;
        }
        journal.stage(slot);
        through = slot;
    }

    void drop()
    {
        journal.dropStaged();
        ballot = Ballot.NONE;
        from = Slot.NONE;
        through = Slot.NONE;
    }

    /**
     * Drops all staged slots if one is damaged; the leader will resend them. If the staged slots became the chain, the
     * damaged entry would replace a value that may be decided. Dropping is safe, because staged slots are never
     * acknowledged.
     */
    void dropIfDamaged()
    {
        if (isEmpty())
        {
            return;
        }
        for (long slot = Math.max(from, journal.firstSlotKept()); slot <= through; slot++)
        {
            if (!journal.readStaged(slot, scratch))
            {
                drop();
                return;
            }
        }
    }

    boolean isEmpty()
    {
        return ballot == Ballot.NONE;
    }

    long ballot()
    {
        return ballot;
    }

    long from()
    {
        return from;
    }

    long through()
    {
        return through;
    }
}
