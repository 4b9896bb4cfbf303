// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import io.synod.protocol.Slot;

/**
 * Maps each slot to the position of its current record. Only the writer thread changes it, but any thread may read it.
 * If a reader knows that a slot is decided, the record that it finds has the decided value, even if it is not the
 * slot's newest record.
 *
 * <pre>
 *    pages.at(slot / pageSlots) --&gt; | position | position | ...      0: none; lowest bit set: damaged body
 * </pre>
 * The index is divided into pages, with one 8-byte cell per slot. Empty ranges have no pages, so a slot far above all
 * others costs only one page. Only the most recent pages are in memory (see {@link SlotMemory}).
 */
final class SlotIndex implements AutoCloseable
{
    /** The cell of a slot without a record. */
    static final long NONE = 0;

    /** The bit of a cell that marks the record's body as damaged. */
    static final long FAULTY = 1;

    /** A decided slot, and its time, which no earlier slot exceeds. */
    private record Decided(long slot, long timeNs)
    {
    }

    final SlotMemory memory;
    private final int pageShift;
    private final int pageMask;
    private volatile SlotPages pages = SlotPages.NONE;
    private volatile long firstSlotKept = Slot.FIRST;
    private volatile Decided atTruncation = new Decided(Slot.NONE, Long.MAX_VALUE);
    private long lastSlot = Slot.NONE;
    private int faultyCount;

    SlotIndex(final ReadableStorage storage, final int pageSlots)
    {
        this.memory = new SlotMemory(storage, pageSlots * Long.BYTES);
        this.pageShift = Integer.numberOfTrailingZeros(pageSlots);
        this.pageMask = pageSlots - 1;
    }

    /** Sets a slot's cell: the position of its record, with the bit {@link #FAULTY} if the body is damaged. */
    void set(final long slot, final long cell)
    {
        if (slot < firstSlotKept)
        {
            return;
        }
        put(slot, cell);
        lastSlot = Math.max(lastSlot, slot);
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

    /** Notes the last slot that was decided at the point where the journal is truncated. */
    void onTruncationPoint(final long decidedThrough, final long timeNs)
    {
        atTruncation = new Decided(decidedThrough, timeNs);
    }

    /** See {@link JournalReader#latestTimeBefore}. Any thread may call this. */
    long latestTimeBefore(final long slot)
    {
        final Decided known = atTruncation;
        return known.slot >= slot - 1 ? known.timeNs : Long.MAX_VALUE;
    }

    /** Truncates all slots up to and including this one, and releases their pages. */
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

    /** In the first page that survives a truncation, clears the cells of truncated slots with damaged records. */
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

    /** Returns the first slot that is not truncated. Any thread may call this. */
    long firstSlotKept()
    {
        return firstSlotKept;
    }

    /**
     * Returns the greatest slot below a limit that has a record, or the slot before {@link #firstSlotKept} if there is
     * none. Writer thread only.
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

    /** Returns the position of a slot's record, or 0 if it is missing or damaged. */
    long position(final long slot)
    {
        return intactPosition(get(slot));
    }

    /** Returns the position in a cell, or 0 if the record is missing or damaged. */
    static long intactPosition(final long cell)
    {
        return (cell & FAULTY) == 0 ? cell : NONE;
    }

    /** Returns the position of a slot's record even if it is damaged, or 0 if there is none. */
    long positionOfAny(final long slot)
    {
        return get(slot) & ~FAULTY;
    }

    boolean isFaulty(final long slot)
    {
        return (get(slot) & FAULTY) != 0;
    }

    /** Writer thread only. */
    long lastSlot()
    {
        return lastSlot;
    }

    /** Returns the number of slots with damaged records. Writer thread only. */
    int faultyCount()
    {
        return faultyCount;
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
            memory.pageIn(page);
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
