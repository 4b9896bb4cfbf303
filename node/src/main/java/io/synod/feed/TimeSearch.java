// SPDX-License-Identifier: Apache-2.0
package io.synod.feed;

import io.synod.protocol.Entry;

/**
 * Finds a time in the decided log by binary search, which works because the time of entries never decreases. The
 * replica thread creates a search and polls its result. A thread that may wait for the disk runs it.
 */
public final class TimeSearch
{
    private final long timeNs;
    private volatile long result;

    public TimeSearch(final long timeNs)
    {
        this.timeNs = timeNs;
    }

    /** Searches the log, which may be truncated at the same time. */
    public void run(final EntryReader reader, final long decidedThrough)
    {
        final Entry probe = new Entry();
        long sequence = 1;
        long from = reader.firstSlotKept();
        long limit = decidedThrough + 1;
        while (from < limit)
        {
            final long middle = from + limit >>> 1;
            final boolean isRead = reader.read(middle, probe);
            if (isRead && probe.timeNs() < timeNs)
            {
                sequence = probe.nextSequence();
                from = middle + 1;
            }
            else if (!isRead && middle < reader.firstSlotKept())
            {
                from = reader.firstSlotKept();
            }
            else
            {
                // A damaged entry is treated as later than the time, because that can only make the result lower.
                limit = middle;
            }
        }
        result = sequence;
    }

    /**
     * Returns the sequence that follows the last entry before the time, or 0 until the search has run. All commands
     * below the result are earlier than the time. It is 1 if this log has no earlier entry, even if it is truncated:
     * another member may still have commands at or after the time that this log lacks.
     */
    public long result()
    {
        return result;
    }
}
