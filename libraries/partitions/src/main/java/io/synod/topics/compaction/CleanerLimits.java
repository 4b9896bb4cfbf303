// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.compaction;

import java.util.concurrent.TimeUnit;

/**
 * The sizes and intervals that all compacted partitions of a node share. Tests use tiny ones.
 *
 * @param blockLength   the bytes of entries after which a block ends.
 * @param rawLength     the length at which a raw file is sealed.
 * @param maxKeys       the capacity of the {@link KeyMap}.
 * @param maxRawFiles   with more raw files than this, the cleaner resolves them even if no compaction is due.
 * @param pageLength    the most bytes in a {@link CompactedPage}.
 * @param maxUnwritten  how many bytes of commands may wait in the heap while they cannot be written.
 * @param checkNs       how long after a command the cleaner examines its partition.
 */
record CleanerLimits(
    int blockLength, int rawLength, int maxKeys, int maxRawFiles, int pageLength, long maxUnwritten, long checkNs)
{
    private static final int HEAP_PART = 16;
    private static final long MAX_MAP_BYTES = 128 << 20;
    private static final long MAX_UNWRITTEN = 64 << 20;

    static CleanerLimits forHeap(final long heapBytes)
    {
        final long share = heapBytes / HEAP_PART;
        return new CleanerLimits(32 << 10, 8 << 20, (int)(Math.min(share, MAX_MAP_BYTES) / KeyMap.BYTES_PER_KEY), 512,
            CompactedPage.MAX_BYTES, Math.min(share, MAX_UNWRITTEN), TimeUnit.SECONDS.toNanos(1));
    }

    /** The length up to which the cleaner merges files. */
    long resolvedLength()
    {
        return 8L * rawLength;
    }

    /** Like {@link #maxRawFiles}, for the aborted transactions that the heap must remember until then. */
    int maxAborted()
    {
        return 8 * maxRawFiles;
    }

    /** The bytes that the cleaner reads between two pauses. */
    long stepLength()
    {
        return 16L * blockLength;
    }
}
