// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import io.synod.protocol.Slot;

/**
 * The position of the record that counts for each slot. Only the writer's thread changes it; any thread may read it. A
 * thread that has learned that a slot is decided finds a record with the decided value, but perhaps not the newest one.
 * <pre>
 *    pages.at(slot / pageSlots) --&gt; | position | position | ...      0: none; lowest bit: it cannot be read
 * </pre>
 * A slot may be far above all others: it needs one page, and the empty slots before it none. Only the last pages lie in
 * memory: {@link SlotMemory}.
 */
final class SlotIndex implements AutoCloseable
{
    private static final long NONE = 0;
    private static final long FAULTY = 1;

    private final SlotMemory memory;
    private final int pageShift;
    private final int pageMask;
    private volatile SlotPages pages = SlotPages.NONE;
    private volatile long firstSlotKept = Slot.FIRST;
    private long lastSlot = Slot.NONE;
    private int faultyCount;

    SlotIndex(final Storage storage, final int pageSlots)
    {
        this.memory = new SlotMemory(storage, pageSlots * Long.BYTES);
        this.pageShift = Integer.numberOfTrailingZeros(pageSlots);
        this.pageMask = pageSlots - 1;
    }

    void set(final long slot, final long position)
    {
        if (slot < firstSlotKept)
        {
            return;
        }
        put(slot, position);
        lastSlot = Math.max(lastSlot, slot);
    }

    /** Sets the position of a record whose body is damaged. */
    void setFaulty(final long slot, final long position)
    {
        set(slot, position | FAULTY);
    }

    void clear(final long slot)
    {
        if (get(slot) != NONE)
        {
            put(slot, NONE);
        }
        if (slot == lastSlot)
        {
            lastSlot = lastSlotBelow(slot);
        }
    }

    /** Truncates all slots up to one, and releases their pages. */
    void dropThrough(final long slot)
    {
        if (slot < firstSlotKept)
        {
            return;
        }
        final long firstPage = slot + 1 >> pageShift;
        dropFaulty(firstPage, slot);
        firstSlotKept = slot + 1;
        lastSlot = Math.max(lastSlot, slot);
        pages = pages.from(firstPage, page ->
        {
            faultyCount -= page.faultyCount();
            memory.truncate(page);
        });
    }

    /** Empties the cells of damaged records that are truncated, in a page that is still needed. */
    private void dropFaulty(final long firstPage, final long throughSlot)
    {
        final SlotPage page = pages.at(firstPage);
        for (long slot = firstPage << pageShift;
            page != null && page.faultyCount() > 0 && slot <= throughSlot;
            slot++)
        {
            if (isFaulty(slot))
            {
                put(slot, NONE);
            }
        }
    }

    /** The first slot that is not truncated. For any thread. */
    long firstSlotKept()
    {
        return firstSlotKept;
    }

    /**
     * The greatest slot below a limit that has a record; the one before {@link #firstSlotKept} if there is none. For
     * the writer's thread.
     */
    long lastSlotBelow(final long limit)
    {
        long slot = limit - 1;
        while (slot >= firstSlotKept && get(slot) == NONE)
        {
            final long page = slot >> pageShift;
            slot = pages.at(page) != null ? slot - 1 : (pages.lastBelow(page) + 1 << pageShift) - 1;
        }
        return Math.max(slot, firstSlotKept - 1);
    }

    /** Position of the record of a slot; 0 if there is none, or a damaged one. */
    long position(final long slot)
    {
        final long found = get(slot);
        return (found & FAULTY) == 0 ? found : NONE;
    }

    /** Position of the record of a slot, which may be damaged; 0 if there is none. */
    long positionOfAny(final long slot)
    {
        return get(slot) & ~FAULTY;
    }

    boolean isFaulty(final long slot)
    {
        return (get(slot) & FAULTY) != 0;
    }

    /** For the writer's thread. */
    long lastSlot()
    {
        return lastSlot;
    }

    /** The number of slots with damaged records. For the writer's thread. */
    int faultyCount()
    {
        return faultyCount;
    }

    /** Copies a page out of memory if there are too many. For the syncer's thread. Returns 0 if there are not. */
    int work()
    {
        return memory.work();
    }

    /** From here to {@link #endReplay} the writer's thread copies such pages itself. */
    void beginReplay()
    {
        memory.beginReplay();
    }

    void endReplay()
    {
        memory.endReplay();
    }

    /** Empties the index. Its readers must have stopped. */
    @Override
    public void close()
    {
        pages = SlotPages.NONE;
        memory.close();
    }

    private long get(final long slot)
    {
        final SlotPage page = pages.at(slot >> pageShift);
        return slot < firstSlotKept || page == null ? NONE : page.get((int)slot & pageMask);
    }

    private void put(final long slot, final long value)
    {
        final long number = slot >> pageShift;
        SlotPage page = pages.at(number);
        if (page == null)
        {
            page = memory.add(number);
            pages = pages.with(page);
        }
        else if (!page.isWritable())
        {
            memory.bringBack(page);
        }
        final int i = (int)slot & pageMask;
        if (i * Long.BYTES >= page.memory().capacity())
        {
            memory.grow(page, (i + 1) * Long.BYTES);
        }
        final int more = (int)(value & FAULTY) - (int)(page.get(i) & FAULTY);
        if (more != 0)
        {
            page.addFaulty(more);
            faultyCount += more;
        }
        page.put(i, value);
    }
}
