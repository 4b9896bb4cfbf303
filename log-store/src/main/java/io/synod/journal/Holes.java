// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

/**
 * Reserves disk space at startup for the holes that a power failure leaves in place of unsynced zeros. On a full disk,
 * a write into a hole fails, and a store into a mapped one kills the process. Java cannot tell a hole from zeros.
 */
final class Holes
{
    static final int SECTOR_LENGTH = 512;

    private Holes()
    {
    }

    /** Fills the holes in the sectors that overlap a range of offsets, without changing the file's contents. */
    static void fill(final Storage storage, final Segment segment, final int fromOffset, final int limitOffset)
    {
        final int limit = Math.min(segment.length, limitOffset);
        int offset = fromOffset & -SECTOR_LENGTH;
        while (offset < limit)
        {
            int end = offset;
            while (end < limit && Recovery.isZero(segment.buffer, end, Math.min(segment.length, end + SECTOR_LENGTH)))
            {
                end = Math.min(segment.length, end + SECTOR_LENGTH);
            }
            if (end > offset)
            {
                SmallFile.requireSpace(storage, segment.name, zero(storage, segment.name, offset, end - offset));
            }
            offset = end + SECTOR_LENGTH;
        }
    }

    /**
     * Writes zeros without which the journal cannot start. On a full disk it takes their space from the node's reserve,
     * because the log must run before it can be truncated. Returns false if that is not enough.
     */
    static boolean zero(final Storage storage, final String name, final int offset, final int length)
    {
        return storage.fill(name, offset, length, SegmentAllocator.PIECE_LENGTH) ||
            storage.freeSpaceToTruncate(length) && storage.fill(name, offset, length, SegmentAllocator.PIECE_LENGTH);
    }
}
