// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.reading;

import io.synod.CommandHandler;
import io.synod.Subscription;
import io.synod.topics.compaction.CompactedReader;

/** Where a {@link PartitionCursor} gets the commands of a partition. */
@FunctionalInterface
public interface PartitionSource
{
    /** Subscribes to the journal. A cursor does so for itself, to find markers, and to load large records. */
    Subscription subscribe(long sequence, CommandHandler handler);

    /** Like {@link #subscribe}, at the cursor's own position, which the source may verify. */
    default Subscription resume(final long sequence, final CommandHandler handler)
    {
        return subscribe(sequence, handler);
    }

    /** Whether the cursor may begin to load a large record now. */
    default boolean hasMemory()
    {
        return true;
    }

    /** Whether the records that the journal no longer has can be read with {@link #openPages}. */
    default boolean isCompacted()
    {
        return false;
    }

    /** The sequence before which the cursor of a compacted partition does not try the journal. */
    default long journalStart()
    {
        return 0;
    }

    /** Opens a reader from the cursor's position up to a limit. Only a compacted partition is asked. */
    default CompactedReader openPages(final long sequence, final long limitSequence, final CommandHandler handler)
    {
        throw new IllegalStateException("the partition is not compacted");
    }
}
