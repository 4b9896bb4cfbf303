// SPDX-License-Identifier: Apache-2.0
package io.synod.retention;

import io.synod.annotation.Internal;

/** The journal of a member, as far as truncation is concerned. For the replica's thread. */
@Internal
public interface KeptLog
{
    /** Result of {@link #sequenceBehind} if the entry cannot be read. */
    long UNKNOWN = 0;

    /** End of the journal, as a position in bytes. */
    long tailPosition();

    /** The first slot that is not truncated; at least 1. */
    long firstSlotKept();

    /**
     * The position from which on the journal has all records since a replicated time, which is in nanoseconds since
     * 1970; 0 if that is not known.
     */
    long positionFrom(long timeNs);

    /** The sequence of the first command behind a slot: at least 1, or {@link #UNKNOWN}. */
    long sequenceBehind(long slot);

    /** Removes old slots, as far as whole files can be removed. Keeps the records from {@code neededPosition} on. */
    boolean truncate(long throughSlot, long neededPosition);

    /** Whether {@link #truncate} would remove anything: that takes a whole file that is old enough. */
    default boolean isTruncatable(final long throughSlot, final long neededPosition)
    {
        return false;
    }

    /** Whether the disk has no room for the next file of the log. Commands may still fit into the last one. */
    default boolean isOutOfRoom()
    {
        return false;
    }

    /** Leaves this many bytes free on the disk when new files are made. */
    default void leave(final long bytes)
    {
        // A log that never takes more than its share.
    }
}
