// SPDX-License-Identifier: Apache-2.0
package io.synod.replica;

import io.synod.port.Journal;
import io.synod.protocol.Entry;
import io.synod.protocol.SlotSearch;
import io.synod.session.SavedPositions;

/** Finds the slots of this member's log that named subscriptions still need. */
final class NeededSlots
{
    private final Journal journal;
    private final SavedPositions positions;
    private final Entry probe = new Entry();
    private final SlotSearch unneeded = new SlotSearch(this::isUnneeded);
    private long neededSequence;

    NeededSlots(final Journal journal, final SavedPositions positions)
    {
        this.journal = journal;
        this.positions = positions;
    }

    /**
     * Returns the last slot, at most the given one, that can be truncated without losing a command that a subscription
     * needs. Subscriptions whose position is already truncated are ignored.
     */
    long unneededThrough(final long slot)
    {
        final long firstKept = journal.firstSlotKept();
        if (positions.size() == 0 || slot < firstKept)
        {
            return slot;
        }
        if (!journal.readHeader(firstKept, probe))
        {
            return firstKept - 1;
        }
        neededSequence = positions.leastFrom(probe.firstSequence());
        // Test the slot itself before searching. Subscriptions are usually past it, and the test takes one read.
        return isUnneeded(slot) ? slot : unneeded.last(firstKept, slot - 1);
    }

    private boolean isUnneeded(final long slot)
    {
        return journal.readHeader(slot, probe) && probe.nextSequence() <= neededSequence;
    }
}
