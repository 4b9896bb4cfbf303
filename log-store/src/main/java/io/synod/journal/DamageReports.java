// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import java.util.Collections;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListSet;

/**
 * Passes the damage that readers and the scan find to the journal's writer thread, which alone may repair it. The
 * writer verifies each report, so a false one does no harm. Thread-safe.
 */
final class DamageReports
{
    /** A range of positions within one segment that begins at a record or at the segment's header. */
    record Range(long position, long limit)
    {
    }

    final NavigableSet<Long> slots = new ConcurrentSkipListSet<>();
    final Queue<Range> ranges = new ConcurrentLinkedQueue<>();

    /** The position of a range that the disk failed to read in the last scan, or -1. */
    volatile long unreadablePosition = -1;

    /** The {@link GapProof#harmlessGaps} that startup or the last scan has found. */
    volatile NavigableMap<Long, Long> harmlessGaps = Collections.emptyNavigableMap();

    /** Whether no member has intact copies of the entries that are known to be damaged. */
    volatile boolean isNoCopy;
    volatile Runnable wakeWriter = () ->
    {
        // A writer with a dedicated thread polls.
    };

    void onSlot(final long slot)
    {
        if (slots.add(slot))
        {
            wakeWriter.run();
        }
    }

    void onRange(final long position, final long limit)
    {
        ranges.add(new Range(position, limit));
        wakeWriter.run();
    }
}
