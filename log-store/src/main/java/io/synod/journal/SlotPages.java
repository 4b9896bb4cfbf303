// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import java.util.function.Consumer;

import org.agrona.BitUtil;

/**
 * The pages of a {@link SlotIndex} by their numbers: an immutable hash table with open addressing. Adding a page makes
 * a new table. Consecutive numbers, which are the normal case, do not collide.
 */
final class SlotPages
{
    static final SlotPages NONE = new SlotPages(2);

    /** At least half of the elements are null, so that every search terminates. */
    private final SlotPage[] pages;

    private final int mask;
    private int count;

    private SlotPages(final int capacity)
    {
        pages = new SlotPage[capacity];
        mask = capacity - 1;
    }

    /** The page with a number; null if there is none. */
    SlotPage at(final long number)
    {
        return pages[indexOf(number)];
    }

    SlotPages with(final SlotPage page)
    {
        final boolean isCrowded = 2 * (count + 1) > pages.length;
        final SlotPages grown = new SlotPages(isCrowded ? 2 * pages.length : pages.length);
        for (final SlotPage old : pages)
        {
            if (old != null)
            {
                grown.put(old);
            }
        }
        grown.put(page);
        return grown;
    }

    /** Returns a table without the pages below a number, and passes each removed page to {@code below}. */
    SlotPages from(final long firstNumber, final Consumer<SlotPage> below)
    {
        int kept = 0;
        for (final SlotPage page : pages)
        {
            kept += page != null && page.number >= firstNumber ? 1 : 0;
        }
        if (kept == count)
        {
            return this;
        }
        final SlotPages copy = new SlotPages(Math.max(2, 2 * BitUtil.findNextPositivePowerOfTwo(kept)));
        for (final SlotPage page : pages)
        {
            if (page != null && page.number >= firstNumber)
            {
                copy.put(page);
            }
            else if (page != null)
            {
                below.accept(page);
            }
        }
        return copy;
    }

    /** Returns the greatest page number below a limit, or -1 if there is none. */
    long lastBelow(final long limit)
    {
        long last = -1;
        for (final SlotPage page : pages)
        {
            if (page != null && page.number < limit)
            {
                last = Math.max(last, page.number);
            }
        }
        return last;
    }

    private void put(final SlotPage page)
    {
        pages[indexOf(page.number)] = page;
        count++;
    }

    /** Returns the index of the page with this number, or the free index where it belongs. */
    private int indexOf(final long number)
    {
        int i = (int)(number ^ number >>> Integer.SIZE) & mask;
        while (pages[i] != null && pages[i].number != number)
        {
            i = i + 1 & mask;
        }
        return i;
    }
}
