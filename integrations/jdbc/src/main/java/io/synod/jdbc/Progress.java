// SPDX-License-Identifier: Apache-2.0
package io.synod.jdbc;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** The state that a sink's components share with each other, and with other threads. */
final class Progress
{
    volatile boolean isClosing;
    volatile Throwable obstacle;
    /** The records skipped since the last one written, in any partition. Only the sink's thread uses it. */
    int consecutiveSkips;
    /** The offsets last seen in the database, by partition. They have not been checked against the log. */
    private final Map<Integer, Offset> offsets = new HashMap<>();
    private boolean isStopped;

    /** Makes an offset visible to waiting threads. {@code offset} is null if the partition's row is missing. */
    synchronized void onOffset(final int partition, final Offset offset)
    {
        offsets.put(partition, offset);
        notifyAll();
    }

    synchronized void onStopped()
    {
        isStopped = true;
        notifyAll();
    }

    /** Returns the offset once it is past a record; or null if the sink stops or the time is up before that. */
    synchronized Offset await(final int partition, final long sequence, final long timeoutNs)
        throws InterruptedException
    {
        final long startNs = System.nanoTime();
        long leftNs = timeoutNs;
        while (!isPast(partition, sequence) && !isStopped && leftNs > 0)
        {
            TimeUnit.NANOSECONDS.timedWait(this, leftNs);
            leftNs = timeoutNs - (System.nanoTime() - startNs);
        }
        return isPast(partition, sequence) ? offsets.get(partition) : null;
    }

    private boolean isPast(final int partition, final long sequence)
    {
        final Offset offset = offsets.get(partition);
        return offset != null && offset.nextSequence() > sequence;
    }
}
