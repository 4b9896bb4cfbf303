// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.reading;

import org.agrona.DirectBuffer;

import io.synod.LogTruncatedException;
import io.synod.topics.format.LargeRecord;
import io.synod.topics.format.RecordFormat;
import io.synod.topics.format.StoredBatch;

/**
 * Takes what a {@link PartitionCursor} reads. Buffers are valid only during the call. If a method declines or throws,
 * the poll ends, and the next poll continues at the same sequence.
 */
public interface RecordSink
{
    /** Takes a record in {@link RecordFormat}, or a command that is not readable. Returns false to decline. */
    boolean onRecord(long sequence, long timeNs, DirectBuffer buffer, int offset, int length);

    /**
     * Takes the payload of a {@link StoredBatch}. Returns false to decline.
     *
     * @param sequence that of its last record.
     * @param count    how many of its last records are wanted. The others precede the cursor's position.
     */
    boolean onBatch(long sequence, long timeNs, int count, DirectBuffer buffer, int offset, int length);

    /** Takes the marker that ends a transaction. Returns false to decline. */
    default boolean onMarker(final long sequence, final long timeNs, final boolean isCommit)
    {
        onSkipped(sequence, timeNs);
        return true;
    }

    /** Notes that the cursor has passed a command without a record for this sink, such as an aborted one. */
    default void onSkipped(final long sequence, final long timeNs)
    {
        // Most sinks take their position from the cursor.
    }

    /** Returns whether the cursor should load a large record for {@link #onRecord}. If not, it skips the record. */
    default boolean wantsLarge(final long sequence, final long timeNs, final LargeRecord stub)
    {
        return true;
    }

    /** Called if retention has deleted a fragment of a wanted record. If this returns, the cursor skips the record. */
    default void onLargeDeleted(final LogTruncatedException truncation)
    {
        throw truncation;
    }
}
