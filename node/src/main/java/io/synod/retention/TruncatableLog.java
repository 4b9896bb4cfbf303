// SPDX-License-Identifier: Apache-2.0
package io.synod.retention;

import io.synod.protocol.Entry;

/** The operations on a member's journal that truncation needs. Only the replica thread calls them. */
public interface TruncatableLog
{
    /** Result of {@link #sequenceAfter} if the entry cannot be read. */
    long UNKNOWN = 0;

    /** End of the journal, as a position in bytes. */
    long tailPosition();

    /** The end of the records that are durable. */
    long durablePosition();

    /** The position of the first file that is not truncated. */
    long firstPosition();

    int segmentLength();

    /** Like {@link #tailPosition}, but excludes the bytes that are skipped when a file is closed early. */
    long appendedBytes();

    /** The position after which the journal has this many bytes of records; negative if it has fewer in total. */
    long positionKeeping(long bytes);

    /** The position of a slot's record; 0 if there is none. */
    long positionOf(long slot);

    /** Reads an entry without its body. Returns false if there is none. */
    boolean readHeader(long slot, Entry into);

    /** The first slot that is not truncated; at least 1. */
    long firstSlotKept();

    /** A position before all entries with this or a later timestamp, in nanoseconds since 1970; 0 if none is known. */
    long positionFrom(long timeNs);

    /** The sequence of the first command after a slot: at least 1, or {@link #UNKNOWN}. */
    long sequenceAfter(long slot);

    /** Removes old slots, as far as whole files can be removed. Keeps the records from {@code neededPosition} on. */
    boolean truncate(long throughSlot, long neededPosition);

    /**
     * Makes the slots up to this one unreadable, but leaves their records on disk. They reappear after a restart if
     * their file still exists.
     */
    void dropThrough(long slot);

    /** Whether a file that is still in use has records of truncated slots. */
    boolean hasDroppedRecords();

    /** Begins to close the file currently being written, if it has records of truncated slots. */
    void closeFileWithDroppedRecords();

    /** Erases what remains of truncated files' records, in files kept for recycling and in the write-ahead file. */
    void eraseTruncated();

    /** Whether {@link #truncate} would remove anything, which requires a whole file that is old enough. */
    default boolean isTruncatable(final long throughSlot, final long neededPosition)
    {
        return false;
    }

    /** Whether the disk has no space for the log's next file. Commands may still fit into the last one. */
    default boolean isOutOfSpace()
    {
        return false;
    }

    /** Leaves this many bytes free on the disk when new files are created. */
    default void leave(final long bytes)
    {
        // By default the log does not compete for disk space.
    }
}
