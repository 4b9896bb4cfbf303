// SPDX-License-Identifier: Apache-2.0
package io.synod.feed;

import io.synod.protocol.Entry;

/**
 * Finds where the decided log reaches a given time. It uses binary search, because the timestamps of entries never
 * decrease. The replica thread creates a search and polls its result. Another thread, which may block on the disk, runs
 * the search.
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
            final boolean isRead = reader.readHeader(middle, probe);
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
        result = sequence > 1 ? sequence : afterEarlierTruncated(reader, decidedThrough, probe);
    }

    /** Returns the first remaining sequence if all truncated commands are known to be earlier, and otherwise 1. */
    private long afterEarlierTruncated(final EntryReader reader, final long decidedThrough, final Entry probe)
    {
        final long first = reader.firstSlotKept();
        if (reader.latestTimeBefore(first) >= timeNs)
        {
            return 1;
        }
        if (first <= decidedThrough)
        {
            return reader.readHeader(first, probe) ? probe.firstSequence() : 1;
        }
        final long sequence = reader.firstSequenceKept();
        return reader.firstSlotKept() == first ? sequence : 1;
    }

    /**
     * Returns the sequence that follows the last entry before the time, or 0 until the search has run. All commands
     * below the result are earlier than the time.
     * <p>
     * If truncated commands may be at or after the time, the result is 1, and not the first remaining sequence. The
     * reader then fails, unless another member still has them.
     */
    public long result()
    {
        return result;
    }
}
