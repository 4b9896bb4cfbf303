// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.pause;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

import io.synod.support.Daemon;

/**
 * Measures the pauses that the machine causes. Like jHiccup (G. Tene), it repeatedly sleeps for a millisecond, and
 * records how late it wakes up. Garbage collections and other safepoints of this JVM are counted too, so no other heavy
 * work may run in this process.
 */
public final class MachinePauses implements AutoCloseable
{
    private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private volatile boolean isClosed;
    private volatile long longestNs;

    /** Starts measuring, until this object is closed. */
    public MachinePauses()
    {
        Daemon.start("machine-pauses", this::measure);
    }

    private void measure()
    {
        long beforeNs = System.nanoTime();
        while (!isClosed)
        {
            LockSupport.parkNanos(INTERVAL_NS);
            final long nowNs = System.nanoTime();
            longestNs = Math.max(longestNs, nowNs - beforeNs - INTERVAL_NS);
            beforeNs = nowNs;
        }
    }

    public long longestNs()
    {
        return longestNs;
    }

    @Override
    public void close()
    {
        isClosed = true;
    }
}
