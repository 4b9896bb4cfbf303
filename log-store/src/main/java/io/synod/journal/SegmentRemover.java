// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Removes the files of truncated segments, oldest first, or keeps them for {@link SegmentMaker} to be used again: their
 * disk blocks are allocated, and their pages are in memory. A file that a reader has mapped is deleted, and its mapping
 * stays valid. Runs on the syncer's thread.
 */
final class SegmentRemover
{
    /**
     * A snapshot may release many segments at once; then the journal needs them one by one. A short journal keeps half
     * as many as it has, and at least one: on a full disk others may take the room that it would give back.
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
        // Else the next start would refuse the directory, because its first files are missing.
        mark.truncate(firstPosition, isForced);
        while (segments.firstPosition() < firstPosition)
        {
            final String name = SegmentDescriptor.nameOf(segments.firstPosition());
            final boolean isWhole = segments.isWhole(segments.firstPosition());
            if (segments.removeFirst() && isWhole &&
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

    /** Deletes the spare files, if the writer wants that and its truncation is done. Returns false otherwise. */
    boolean erase()
    {
        final long wanted = segments.erasedBefore();
        if (wanted == erasedBefore || wanted > segments.firstPosition())
        {
            return false;
        }
        erasedBefore = wanted;
        spare.clear();
        // The list also has a spare file that could not be renamed.
        storage.list().stream()
            .filter(name -> SegmentDescriptor.isName(name) &&
                SegmentDescriptor.basePositionOf(name) < segments.firstPosition())
            .forEach(storage::delete);
        return true;
    }

    /** A file that may be used for another segment; null if there is none. */
    String takeSpare()
    {
        return spare.poll();
    }
}
