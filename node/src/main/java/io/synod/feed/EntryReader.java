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

    /** The first slot that was not truncated. It never decreases. Any thread may call this. */
    default long firstSlotKept()
    {
        return Slot.FIRST;
    }

    /**
     * A sequence, at least 1, below which no command can be read. It is needed when nothing behind the truncated slots
     * is decided yet: else the first entry that is left says where the commands begin.
     */
    default long firstSequenceKept()
    {
        return 1;
    }

    /**
     * Lets go of files that are truncated: they take room on the disk as long as this reader has them mapped. To be
     * called when there is nothing to read, because reading on does the same.
     */
    default void releaseTruncated()
    {
        // Only a log in files has some.
    }
}
