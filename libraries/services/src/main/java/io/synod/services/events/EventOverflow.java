// SPDX-License-Identifier: Apache-2.0
package io.synod.services.events;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;

/**
 * Keeps the events that have left the {@link EventBuffer} for some minutes, so that listeners can catch up with a
 * burst. After that, it remembers only which keys have lost events. None of this is replicated.
 */
final class EventOverflow
{
    private static final System.Logger LOG = System.getLogger("io.synod.services.Service");
    private static final int MAX_SEGMENTS = 32;
    private static final long KEEP_NS = TimeUnit.MINUTES.toNanos(5);
    private static final long RETRY_NS = TimeUnit.MINUTES.toNanos(1);

    /** Bounds the time for which one query delays commands. */
    private static final int MAX_BLOCKS_PER_PAGE = 16;

    private final Path directory;
    private final Deque<OverflowSegment> segments = new ArrayDeque<>();

    /** The deleted events. The segments have all that follow {@link #lostThrough}. */
    private final KeyPositions lost = new KeyPositions();
    private long lostThrough;

    /** Replicated time, which does not advance while the log is idle. */
    private long nowNs;
    private boolean isListenerBehind;
    private long neededUntilNs;
    private long failedUntilNs;

    /** Starts with the event that follows {@code floor}. */
    EventOverflow(final Path directory, final long floor)
    {
        this.directory = directory;
        lostThrough = floor;
    }

    long heapBytes()
    {
        return (segments.size() + 1L) * (KeyPositions.HEAP_BYTES + OverflowSegment.BLOCK_LENGTH);
    }

    /** Postpones all expiry. The period starts when the time next advances, since it may be stale now. */
    void onListenerBehind()
    {
        isListenerBehind = true;
    }

    /** Deletes the segments that have expired. */
    void onTime(final long timeNs)
    {
        if (timeNs > nowNs)
        {
            nowNs = timeNs;
            neededUntilNs = isListenerBehind ? nowNs + KEEP_NS : neededUntilNs;
            isListenerBehind = false;
            while (nowNs > neededUntilNs && !segments.isEmpty() && nowNs - segments.getFirst().addedNs > KEEP_NS)
            {
                deleteOldest();
            }
        }
    }

    /** Adds the next {@link StoredEvent}. */
    void add(final long hash, final byte[] event, final long segmentLength)
    {
        if (nowNs < failedUntilNs)
        {
            lost.add(hash, ++lostThrough);
            return;
        }
        final OverflowSegment last = segments.peekLast();
        // A segment that gets only a trickle of events must end too, or it would never expire.
        if (last == null || last.length() >= segmentLength || nowNs > neededUntilNs && nowNs - last.createdNs > KEEP_NS)
        {
            segments.add(new OverflowSegment(directory, last == null ? lostThrough : last.head, nowNs));
        }
        if (segments.size() > MAX_SEGMENTS)
        {
            deleteOldest();
        }
        try
        {
            segments.getLast().add(hash, event, nowNs);
        }
        catch (final IOException ex)
        {
            onFailure(ex);
        }
    }

    /** Returns a position after which no event of a page's keys was deleted. */
    long floorOf(final PageWriter page)
    {
        return page.newestIn(lost);
    }

    /** Continues a page, which must not be before {@link #floorOf}. It may stop before the last event. */
    void read(final PageWriter page)
    {
        page.skipThrough(lostThrough);
        int blocks = 0;
        try
        {
            for (final OverflowSegment segment : segments)
            {
                final long newest = page.newestIn(segment.keys);
                while (page.through() < newest)
                {
                    if (page.isFull() || ++blocks > MAX_BLOCKS_PER_PAGE)
                    {
                        return;
                    }
                    segment.readBlock(page);
                }
                page.skipThrough(segment.head);
            }
        }
        catch (final IOException ex)
        {
            // The page is correct as far as it goes, and the listener's next query reports the loss.
            onFailure(ex);
        }
    }

    private void onFailure(final IOException cause)
    {
        LOG.log(System.Logger.Level.WARNING, "cannot keep a service's events in " + directory + ", so listeners " +
            "that fall behind its event buffer will stop: free disk space, or set java.io.tmpdir. Cause: " + cause);
        failedUntilNs = nowNs + RETRY_NS;
        deleteAll();
    }

    void deleteAll()
    {
        while (!segments.isEmpty())
        {
            deleteOldest();
        }
    }

    private void deleteOldest()
    {
        final OverflowSegment oldest = segments.removeFirst();
        lost.addAll(oldest.keys);
        lostThrough = oldest.head;
        oldest.close();
    }
}
