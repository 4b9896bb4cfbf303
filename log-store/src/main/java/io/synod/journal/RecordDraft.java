// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import java.nio.ByteBuffer;

import org.agrona.BitUtil;
import org.agrona.BufferUtil;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The record that is being built at the journal's tail. It is built in a buffer of its own, and then written to the
 * file. To build it in the mapped file would save a copy, but the first store into each page is a page fault, and
 * so is the first one after each time that the system has written the page out: a quarter of the throughput.
 */
final class RecordDraft implements AutoCloseable
{
    private static final int NOT_OPEN = -1;
    private static final int FIRST_LENGTH = 64 << 10;

    /** Valid until the next body is begun. */
    final UnsafeBuffer buffer = new UnsafeBuffer(0, 0);
    private final boolean isHeaderLast;
    private final boolean isPooled;

    /** Null between the records of a pooled draft. */
    private ByteBuffer bytes;
    private int bodyLength = NOT_OPEN;

    /**
     * With {@code isHeaderLast} a body is written before its header. A process that is killed may have written only a
     * part of a record. If records are not forced, what is there counts as vouched for: so a header may only be there
     * when its body is.
     */
    RecordDraft(final boolean isHeaderLast)
    {
        this(isHeaderLast, false);
        grow(FIRST_LENGTH);
    }

    private RecordDraft(final boolean isHeaderLast, final boolean isPooled)
    {
        this.isHeaderLast = isHeaderLast;
        this.isPooled = isPooled;
    }

    /** A draft that borrows a buffer from the {@link DraftPool} for each record. */
    static RecordDraft pooled(final boolean isHeaderLast)
    {
        return new RecordDraft(isHeaderLast, true);
    }

    /**
     * Begins a body and returns its offset in {@link #buffer}. An earlier one must have been ended, or given up by
     * {@link #abandon}.
     */
    int open(final int maxLength)
    {
        bodyLength = maxLength;
        final int length = RecordDescriptor.HEADER_LENGTH + maxLength;
        if (length > buffer.capacity())
        {
            grow(BitUtil.findNextPositivePowerOfTwo(length));
        }
        return RecordDescriptor.HEADER_LENGTH;
    }

    /** Whether a body is open that may have this length. */
    boolean isOpenFor(final int length)
    {
        return length <= bodyLength;
    }

    /** Gives up an open body. */
    void abandon()
    {
        bodyLength = NOT_OPEN;
        if (isPooled && bytes != null)
        {
            buffer.wrap(0, 0);
            DraftPool.give(bytes);
            bytes = null;
        }
    }

    /** Puts the record into the file, with the open body if there is one. */
    void end(final Segment segment, final long position, final UnsafeBuffer header, final int length)
    {
        if (bytes == null)
        {
            grow(RecordDescriptor.HEADER_LENGTH);
        }
        buffer.putBytes(0, header, 0, RecordDescriptor.HEADER_LENGTH);
        int end = length;
        if (isHeaderLast && length > RecordDescriptor.HEADER_LENGTH)
        {
            end = RecordDescriptor.HEADER_LENGTH;
            segment.write(position + end, bytes.limit(length).position(end));
        }
        segment.write(position, bytes.limit(end).position(0));
        abandon();
    }

    @Override
    public void close()
    {
        BufferUtil.free(bytes);
    }

    private void grow(final int length)
    {
        if (isPooled)
        {
            bytes = DraftPool.take(length);
            // By address: a checksum would allocate a view for each ByteBuffer that it has not seen lately.
            buffer.wrap(BufferUtil.address(bytes), bytes.capacity());
            return;
        }
        BufferUtil.free(bytes);
        bytes = ByteBuffer.allocateDirect(length);
        buffer.wrap(bytes);
    }
}
