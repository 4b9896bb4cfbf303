// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.compaction;

import java.io.IOException;
import java.lang.ref.SoftReference;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

import org.agrona.DirectBuffer;

import io.synod.support.Buffers;

/** Collects the records of a {@link CompactedPage}. It runs on the applier's thread, so its work is bounded. */
final class Pages
{
    /** {@code nextSequence} is empty if the cursor has reached its end. */
    record Read(List<CompactedPage.Part> parts, OptionalLong nextSequence, int nextByte, boolean isHeld)
    {
    }

    private record Large(long sequence, long timeNs, DirectBuffer bytes)
    {
    }

    /** A page ends when the cursor has read this many times its maximum length, for example of aborted records. */
    private static final long WORK_FACTOR = 4;

    private final int pageLength;
    /** The record whose next part is expected. Reading all of it for each part would take quadratic time. */
    private SoftReference<Large> divided = new SoftReference<>(null);

    Pages(final int pageLength)
    {
        this.pageLength = pageLength;
    }

    Read read(final RecordCursor cursor, final long fromSequence, final int fromByte, final int maxBytes)
        throws IOException
    {
        final Large known = divided.get();
        if (fromByte > 0 && known != null && known.sequence == fromSequence)
        {
            return partOf(known, fromByte);
        }
        final List<CompactedPage.Part> parts = new ArrayList<>();
        long space = Math.min(maxBytes, pageLength);
        while (cursor.next())
        {
            final int length = cursor.bytes.capacity();
            final boolean isRecord = cursor.kind == RecordCursor.Kind.RECORD;
            space -= isRecord ? CompactedPage.PART_OVERHEAD + length : 0;
            if (cursor.kind == RecordCursor.Kind.OPEN || space < 0 && !parts.isEmpty())
            {
                return new Read(parts, OptionalLong.of(cursor.sequence), 0, cursor.kind == RecordCursor.Kind.OPEN);
            }
            if (isRecord && CompactedPage.PART_OVERHEAD + length > pageLength)
            {
                return partOf(new Large(cursor.sequence, cursor.timeNs, cursor.bytes),
                    cursor.sequence == fromSequence ? fromByte : 0);
            }
            if (isRecord)
            {
                parts.add(
                    new CompactedPage.Part(
                        cursor.sequence, cursor.timeNs, length, 0, Buffers.copy(cursor.bytes, 0, length)));
            }
            if (cursor.work > WORK_FACTOR * pageLength)
            {
                return new Read(parts, OptionalLong.of(cursor.lastSequence() + 1), 0, false);
            }
        }
        return new Read(parts, OptionalLong.empty(), 0, false);
    }

    private Read partOf(final Large record, final int fromByte)
    {
        final int length = record.bytes.capacity();
        final int from = Math.min(fromByte, length);
        final int count = Math.min(length - from, pageLength - CompactedPage.PART_OVERHEAD);
        final boolean isLast = from + count == length;
        divided = new SoftReference<>(isLast ? null : record);
        return new Read(
            List.of(
                new CompactedPage.Part(
                    record.sequence, record.timeNs, length, from, Buffers.copy(record.bytes, from, count))),
            OptionalLong.of(record.sequence + (isLast ? 1 : 0)), isLast ? 0 : from + count, false);
    }
}
