// SPDX-License-Identifier: Apache-2.0
package io.synod.jdbc;

import java.util.concurrent.TimeUnit;

/** What the thread of a sink shares with other threads. */
final class Progress
{
    volatile boolean isClosing;
    volatile Throwable obstacle;
    /** The records skipped since the last one written, in any partition. Only the sink's thread uses it. */
    int consecutiveSkips;
    private final long[] nextSequences;
    private boolean isStopped;

    Progress(final int partitions)
    {
        nextSequences = new long[partitions];
    }

    synchronized void onOffset(final int partition, final long nextSequence)
    {
        nextSequences[partition] = nextSequence;
        notifyAll();
    }

    synchronized void onStopped()
    {
        isStopped = true;
        notifyAll();
    }

    /** Returns whether the record is written, once it is, or the sink has stopped, or the time is up. */
    synchronized boolean await(final int partition, final long sequence, final long timeoutNs)
        throws InterruptedException
    {
        if (partition < 0 || partition >= nextSequences.length)
        {
            throw new IllegalArgumentException(
                "there is no partition " + partition + ": use 0 to " + (nextSequences.length - 1));
        }
        final long startNs = System.nanoTime();
        long leftNs = timeoutNs;
        while (nextSequences[partition] <= sequence && !isStopped && leftNs > 0)
        {
            TimeUnit.NANOSECONDS.timedWait(this, leftNs);
            leftNs = timeoutNs - (System.nanoTime() - startNs);
        }
        return nextSequences[partition] > sequence;
    }
}
