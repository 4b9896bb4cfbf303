// SPDX-License-Identifier: Apache-2.0
package io.synod.protocol;

import io.synod.annotation.Internal;

/**
 * Finds the last slot that satisfies a condition. The condition must be true for a prefix of the log, and false for the
 * rest. This is an exponential search from the previous result, which is usually close, so it reads only a few recently
 * used slots.
 */
@Internal
public final class SlotSearch
{
    @FunctionalInterface
    public interface Condition
    {
        /** Tests a slot. If the condition is false for one slot, it must be false for all later ones. */
        boolean holdsFor(long slot);
    }

    private final Condition condition;
    private long found;

    public SlotSearch(final Condition condition)
    {
        this.condition = condition;
    }

    /** Returns the last slot in {@code [fromSlot, throughSlot]} that meets the condition, or {@code fromSlot - 1}. */
    public long last(final long fromSlot, final long throughSlot)
    {
        final boolean isFoundValid = found >= fromSlot && found <= throughSlot && condition.holdsFor(found);
        long from = isFoundValid ? found + 1 : fromSlot;
        long limit = throughSlot + 1;
        for (long step = 1; from < limit && from + step <= limit && condition.holdsFor(from + step - 1); step *= 2)
        {
            from += step;
        }
        while (from < limit)
        {
            final long middle = from + limit >>> 1;
            if (condition.holdsFor(middle))
            {
                from = middle + 1;
            }
            else
            {
                limit = middle;
            }
        }
        found = from - 1;
        return found;
    }
}
