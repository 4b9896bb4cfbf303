// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.pause;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Measures the pauses that the machine causes, as jHiccup (G. Tene) does: by how much a thread oversleeps a
 * millisecond. Garbage collections and other safepoints of this JVM count as the machine's, so no other heavy work may
 * run in this process.
 */
public final class MachinePauses implements AutoCloseable
{
    private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private final Thread thread = new Thread(this::measure, "machine-pauses");
    private volatile boolean isOver;
    private volatile long longestNs;

    private MachinePauses()
    {
        thread.setDaemon(true);
    }

    /** Starts measuring, until the result is closed. */
    public static MachinePauses start()
    {
        final MachinePauses pauses = new MachinePauses();
        pauses.thread.start();
        return pauses;
    }

    private void measure()
    {
        long beforeNs = System.nanoTime();
        while (!isOver)
        {
            LockSupport.parkNanos(INTERVAL_NS);
            final long nowNs = System.nanoTime();
            longestNs = Math.max(longestNs, nowNs - beforeNs - INTERVAL_NS);
            beforeNs = nowNs;
        }
    }

    /** The longest pause so far. */
    public long longestNs()
    {
        return longestNs;
    }

    @Override
    public void close()
    {
        isOver = true;
    }
}
