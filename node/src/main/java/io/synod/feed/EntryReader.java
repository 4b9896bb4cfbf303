// SPDX-License-Identifier: Apache-2.0
package io.synod.feed;

import io.synod.protocol.Entry;
import io.synod.protocol.Slot;

/** Reads decided entries without copying them, from a log that may be truncated at any time. */
@FunctionalInterface
public interface EntryReader
{
    /**
     * Reads an entry, whose body is valid until the next call. Returns false if it is damaged, or below
     * {@link #firstSlotKept}.
     */
    boolean read(long slot, Entry into);

    /** Like {@link #read}, but may leave out the body, and then succeeds even if the body is damaged. */
    default boolean readHeader(final long slot, final Entry into)
    {
        return read(slot, into);
    }

    /** Whether an entry is damaged and no member has an intact copy. Other damaged entries are being repaired. */
    default boolean isLost(final long slot)
    {
        return false;
    }

    /** The first slot that was not truncated. It never decreases. Any thread may call this. */
    default long firstSlotKept()
    {
        return Slot.FIRST;
    }

    /**
     * Returns a sequence, at least 1, below which no command can be read. It is needed only if all decided slots are
     * truncated. Otherwise the first remaining entry shows where the commands start.
     */
    default long firstSequenceKept()
    {
        return 1;
    }

    /** A time that no entry before {@link #firstSlotKept} exceeds; {@link Long#MAX_VALUE} if none is known. */
    default long latestTimeBefore(final long firstSlotKept)
    {
        return Long.MAX_VALUE;
    }

    /**
     * Unmaps truncated files, which use disk space as long as this reader maps them. Call this when there is nothing to
     * read; reading further has the same effect.
     */
    default void releaseTruncated()
    {
        // Only a file-based log maps files.
    }
}
