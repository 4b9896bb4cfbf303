// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import org.agrona.collections.Long2LongHashMap;

/** Holds the positions of staged records until their whole chain is stored. Used only by the writer thread. */
final class StagedSlots
{
    private static final long NONE = 0;
    private static final long FAULTY = 1;

    private final Long2LongHashMap positions = new Long2LongHashMap(NONE);

    void put(final long slot, final long position, final boolean isFaulty)
    {
        positions.put(slot, isFaulty ? position | FAULTY : position);
    }

    /** Returns the position of a slot's staged record, or 0 if it is missing or damaged. */
    long position(final long slot)
    {
        final long found = positions.get(slot);
        return (found & FAULTY) == 0 ? found : NONE;
    }

    boolean isFaulty(final long slot)
    {
        return (positions.get(slot) & FAULTY) != 0;
    }

    /** Makes a slot's staged record its current record. If none is staged, the slot becomes empty. */
    void moveTo(final SlotIndex index, final long slot)
    {
        final long found = positions.get(slot);
        if (found == NONE)
        {
            index.clear(slot);
        }
        else if ((found & FAULTY) != 0)
        {
            index.setFaulty(slot, found & ~FAULTY);
        }
        else
        {
            index.set(slot, found);
        }
    }

    void clear()
    {
        if (!positions.isEmpty())
        {
            positions.clear();
        }
    }
}
