// SPDX-License-Identifier: Apache-2.0
package io.synod.role;

import io.synod.port.JournalRecords;
import io.synod.protocol.Slot;

/**
 * Tracks the first damaged entry in an acceptor's chain (the consecutive slots that it has accepted at one ballot).
 * Nothing from that slot on is acknowledged until the entry is replaced. This covers the damage that is found at
 * startup. Later damage may follow the acknowledgement anyway, and is repaired without the leader's stream.
 */
final class ChainDamage
{
    private final JournalRecords journal;
    private long first = Slot.NONE;

    ChainDamage(final JournalRecords journal)
    {
        this.journal = journal;
    }

    /** The slot of the first damaged entry; {@link Slot#NONE} if there is none. */
    long first()
    {
        return first;
    }

    boolean isAt(final long slot)
    {
        return first != Slot.NONE && slot >= first && journal.isFaulty(slot);
    }

    void clear()
    {
        first = Slot.NONE;
    }

    void findFrom(final long fromSlot, final long chainFrom, final long acceptedThrough)
    {
        long slot = Math.max(fromSlot, Math.max(chainFrom, journal.firstSlotKept()));
        while (slot <= acceptedThrough && !journal.isFaulty(slot))
        {
            slot++;
        }
        first = slot <= acceptedThrough ? slot : Slot.NONE;
    }

    /** Called after an entry was stored. If it replaced the first damaged entry, finds the next one. */
    void update(final long chainFrom, final long acceptedThrough)
    {
        if (first != Slot.NONE)
        {
            findFrom(first, chainFrom, acceptedThrough);
        }
    }
}
