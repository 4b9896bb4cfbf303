// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Removes truncated segments on the syncer thread, oldest first. It keeps some files for {@link SegmentAllocator} to
 * recycle, because their blocks are allocated and their pages are cached. A file that a reader has mapped is deleted
 * instead, so that the mapping stays valid.
 */
final class SegmentRemover
{
    /**
     * The maximum number of spare files, which are kept for recycling. Several are useful, because a snapshot can free
     * many segments at once, and the journal reuses them one by one. The number is also limited to half the journal's
     * segment count. One spare is always allowed: on a full disk, other files could take its space if it were deleted.
     */
    private static final int MAX_SPARE = 8;

    private final Storage storage;
    private final Segments segments;
    private final Mark mark;
    private final boolean isForced;
    private final Deque<String> spare = new ArrayDeque<>();
    private long erasedBefore = -1;

    SegmentRemover(final Storage storage, final Segments segments, final Mark mark, final Durability durability)
    {
        this.storage = storage;
        this.segments = segments;
        this.mark = mark;
        this.isForced = durability == Durability.FLUSHED;
    }

    int work()
    {
        final long firstPosition = Math.min(segments.neededFrom(), segments.sharedFrom());
        if (firstPosition <= segments.firstPosition())
        {
            return 0;
        }
        // Update the mark file first, or the next startup would reject the directory for its missing files.
        mark.truncate(firstPosition, isForced);
        while (segments.firstPosition() < firstPosition)
        {
            final String name = SegmentDescriptor.nameOf(segments.firstPosition());
            final boolean isFullLength = segments.isFullLength(segments.firstPosition());
            if (segments.removeFirst() && isFullLength &&
                spare.size() < Math.max(1, Math.min(MAX_SPARE, segments.count() / 2)))
            {
                spare.add(name);
            }
            else
            {
                storage.delete(name);
            }
        }
        return 1;
    }

    /**
     * Deletes the spare files, which still contain records that were dropped from the log, if the writer has requested
     * it. Does nothing until the truncated segments have been removed. Returns whether it carried out a request.
     */
    boolean erase()
    {
        final long wanted = segments.erasedBefore();
        if (wanted == erasedBefore || wanted > segments.firstPosition())
        {
            return false;
        }
        erasedBefore = wanted;
        spare.clear();
        // List the directory, to also find a spare file that was taken but could not be renamed.
        storage.list().stream()
            .filter(name -> SegmentDescriptor.isName(name) &&
                SegmentDescriptor.basePositionOf(name) < segments.firstPosition())
            .forEach(storage::delete);
        return true;
    }

    /** Removes and returns the name of a file to recycle; null if there is none. */
    String takeSpare()
    {
        return spare.poll();
    }
}
