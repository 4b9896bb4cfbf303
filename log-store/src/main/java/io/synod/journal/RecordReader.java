// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import org.agrona.concurrent.UnsafeBuffer;

import io.synod.protocol.Entry;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

/** Reads an entry from its record. */
final class RecordReader
{
    private RecordReader()
    {
    }

    /**
     * Reads a slot's entry from the record at a position. If the value was accepted again at a higher ballot, its body
     * is in an earlier record. Returns false if either record has been removed by truncation.
     */
    static boolean fill(final SegmentView segments, final long slot, final long position, final Entry into)
    {
        final Segment segment = segments.at(position);
        if (segment == null)
        {
            return false;
        }
        final int offset = segment.offset(position);
        requireSlot(segment, slot, position);
        final long bodyPosition = RecordDescriptor.bodyPosition(segment.buffer, offset);
        fill(segment, position, into);
        if (bodyPosition == position)
        {
            return true;
        }
        // Mapping the body's segment may unmap the header's segment, which is no longer needed.
        final Segment withBody = segments.at(bodyPosition);
        if (withBody == null)
        {
            return false;
        }
        fillBody(withBody.buffer, withBody.offset(bodyPosition), into);
        return true;
    }

    /** Reads an entry from a record that contains its body. */
    static void fill(final Segment segment, final long position, final Entry into)
    {
        fill(segment.buffer, segment.offset(position), into);
    }

    /** Reads an entry from a record that contains its body, and begins at an offset in a buffer. */
    static void fill(final UnsafeBuffer buffer, final int offset, final Entry into)
    {
        into.slot(RecordDescriptor.slot(buffer, offset))
            .ballot(RecordDescriptor.ballot(buffer, offset))
            .originBallot(RecordDescriptor.originBallot(buffer, offset))
            .firstSequence(RecordDescriptor.firstSequence(buffer, offset))
            .timeNs(RecordDescriptor.timeNs(buffer, offset))
            .epoch(buffer.getInt(offset + RecordDescriptor.EPOCH_OFFSET, LITTLE_ENDIAN))
            .commandCount(buffer.getInt(offset + RecordDescriptor.COMMAND_COUNT_OFFSET, LITTLE_ENDIAN))
            .checksum(buffer.getInt(offset + RecordDescriptor.CHECKSUM_OFFSET, LITTLE_ENDIAN))
            .kind(buffer.getByte(offset + RecordDescriptor.ENTRY_KIND_OFFSET));
        fillBody(buffer, offset, into);
    }

    static void requireSlot(final Segment segment, final long slot, final long position)
    {
        final int offset = segment.offset(position);
        if (RecordDescriptor.slot(segment.buffer, offset) != slot)
        {
            throw otherSlot(slot, position, RecordDescriptor.slot(segment.buffer, offset));
        }
    }

    private static StorageFault otherSlot(final long slot, final long position, final long found)
    {
        return new StorageFault(SegmentDescriptor.nameOf(position), position, "there is a record of slot " + found +
            ", not of " + slot + ". The disk has lost a part of the slot index, which is rebuilt at every startup: " +
            "check the disk and restart the member.");
    }

    private static void fillBody(final UnsafeBuffer buffer, final int offset, final Entry into)
    {
        into.body(buffer, offset + RecordDescriptor.HEADER_LENGTH,
            RecordDescriptor.length(buffer, offset) - RecordDescriptor.HEADER_LENGTH);
    }
}
