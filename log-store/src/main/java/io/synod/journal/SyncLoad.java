// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

/**
 * Decides whether a journal is under <em>heavy load</em>: its fsyncs are large, and more records arrive during them.
 * Then the disk's bandwidth matters more than the fixed cost of an fsync. One command in flight is never a heavy load,
 * however long it is.
 */
final class SyncLoad
{
    /** The load ends if there is no fsync for this long. */
    static final long IDLE_NS = 1_000_000_000L;

    /** An fsync also writes the zeros up to the end of its last piece, so it must cover several pieces to save much. */
    private static final int HEAVY_LENGTH = 4 * SegmentAllocator.PIECE_LENGTH;
    private static final int SEGMENT_PART = 16;
    private static final int BACKLOG_PART = 32;

    /** The averages cover about this many fsyncs. */
    private static final int WINDOW = 16;

    private final int heavyLength;
    private long averageLength;
    private long averageBacklog;
    private boolean isHeavy;
    private boolean hasSynced;
    private long lastSyncNs;

    SyncLoad(final int segmentLength)
    {
        heavyLength = Math.min(HEAVY_LENGTH, segmentLength / SEGMENT_PART);
    }

    /** Counts an fsync of {@code length} bytes, during which {@code backlog} more bytes were appended. */
    void onSync(final long length, final long backlog)
    {
        averageLength += Math.floorDiv(length - averageLength, WINDOW);
        averageBacklog += Math.floorDiv(backlog - averageBacklog, WINDOW);
        // A load near the limit must not switch back and forth.
        final int limit = isHeavy ? heavyLength / 2 : heavyLength;
        isHeavy = averageLength >= limit && averageBacklog >= limit / BACKLOG_PART;
        hasSynced = true;
    }

    void onTime(final long nowNs)
    {
        if (hasSynced)
        {
            hasSynced = false;
            lastSyncNs = nowNs;
        }
        else if (nowNs - lastSyncNs >= IDLE_NS)
        {
            averageLength = 0;
            averageBacklog = 0;
            isHeavy = false;
        }
    }

    boolean isHeavy()
    {
        return isHeavy;
    }
}
