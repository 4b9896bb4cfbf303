// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

/**
 * Decides whether a journal is under <em>heavy load</em>: its fsyncs are large, and each covers several commands.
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

    /** The average covers about this many fsyncs. */
    private static final int WINDOW = 16;

    private final int heavyLength;
    private final Watermark commands = new Watermark();
    private long averageLength;
    private long syncedCommands;
    private boolean isHeavy;
    private boolean hasSynced;
    private long lastSyncNs;

    SyncLoad(final int segmentLength)
    {
        heavyLength = Math.min(HEAVY_LENGTH, segmentLength / SEGMENT_PART);
    }

    /** The writer thread calls this for each entry. All other methods are for the thread that syncs. */
    void onAppend(final int commandCount)
    {
        commands.setRelease(commands.getPlain() + commandCount);
    }

    /** Counts an fsync that is about to begin. */
    void onSync(final long length)
    {
        final long commandCount = commands.getAcquire() - syncedCommands;
        syncedCommands += commandCount;
        averageLength += Math.floorDiv((commandCount > 1 ? length : 0) - averageLength, WINDOW);
        // A load near the limit must not switch back and forth.
        isHeavy = averageLength >= (isHeavy ? heavyLength / 2 : heavyLength);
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
            isHeavy = false;
        }
    }

    /** The average length of recent fsyncs, where one with a single command counts as 0. */
    long averageLength()
    {
        return averageLength;
    }

    boolean isHeavy()
    {
        return isHeavy;
    }
}
