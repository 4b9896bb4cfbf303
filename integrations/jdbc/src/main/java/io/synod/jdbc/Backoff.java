// SPDX-License-Identifier: Apache-2.0
package io.synod.jdbc;

import java.time.Duration;

/** An exponential backoff between retries. The pause doubles from 100 ms up to 5 seconds. */
final class Backoff
{
    private static final Duration FIRST = Duration.ofMillis(100);
    private static final Duration LONGEST = Duration.ofSeconds(5);

    private Duration next = FIRST;
    private long endNs = System.nanoTime();

    Duration begin()
    {
        final Duration pause = next;
        next = pause.multipliedBy(2).compareTo(LONGEST) < 0 ? pause.multipliedBy(2) : LONGEST;
        begin(pause);
        return pause;
    }

    void begin(final Duration pause)
    {
        endNs = System.nanoTime() + pause.toNanos();
    }

    boolean isOver()
    {
        return System.nanoTime() - endNs >= 0;
    }

    void reset()
    {
        next = FIRST;
    }
}
