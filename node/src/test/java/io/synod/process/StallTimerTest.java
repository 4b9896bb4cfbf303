// SPDX-License-Identifier: Apache-2.0
package io.synod.process;

import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;

final class StallTimerTest
{
    private static final long MS = 1_000_000;

    private final StallTimer timer = new StallTimer(0);
    private long nowNs;

    /** Returns the length of the stall, in milliseconds. */
    private long observeAfter(final long ms, final long counter, final boolean isIdle)
    {
        nowNs += ms * MS;
        timer.observe(counter, isIdle, nowNs);
        return timer.stalledNs(nowNs) / MS;
    }

    @Test
    void aPauseOfTheProcessIsNoStallButDoesNotHideOne()
    {
        assertEquals(20, observeAfter(20, 0, false));
        assertEquals(220, observeAfter(4000, 0, false));
        assertEquals(420, observeAfter(4000, 0, false));
        assertEquals(440, observeAfter(20, 0, false));
    }

    @Test
    void progressOrIdlenessEndsAStall()
    {
        assertEquals(20, observeAfter(20, 0, false));
        assertEquals(0, observeAfter(20, 1, false));
        assertEquals(20, observeAfter(20, 1, false));
        assertEquals(0, observeAfter(20, 1, true));
    }
}
