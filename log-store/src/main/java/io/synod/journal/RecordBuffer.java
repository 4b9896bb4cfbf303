// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import java.nio.ByteBuffer;

import org.agrona.BitUtil;
import org.agrona.BufferUtil;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Builds the next record in a private buffer, and then writes it to the file. Building it in the mapping would save a
 * copy but cost a quarter of the throughput, because a page faults on its first store, and again after each writeback.
 */
final class RecordBuffer implements AutoCloseable
{
    private static final int NOT_OPEN = -1;
    private static final int FIRST_LENGTH = 64 << 10;

    /** The record that is being built. Its contents are valid until the next call of {@link #open}. */
    final UnsafeBuffer buffer = new UnsafeBuffer(0, 0);
    private final boolean isHeaderLast;
    private final boolean isPooled;

    /** If the buffer is pooled, this is null between records. */
    private ByteBuffer bytes;
    private int bodyLength = NOT_OPEN;

    /**
     * Creates a buffer. If {@code isPooled}, it borrows memory from the {@link RecordBufferPool} for each record. If
     * {@code isHeaderLast}, it writes each body before its header. That order is needed if records are not synced,
     * because recovery then treats every record with a valid header as acknowledged. So a killed process must not leave
     * a header without its body.
     */
    RecordBuffer(final boolean isHeaderLast, final boolean isPooled)
    {
        this.isHeaderLast = isHeaderLast;
        this.isPooled = isPooled;
        if (!isPooled)
        {
            grow(FIRST_LENGTH);
        }
    }

    /** Starts a record, and returns its body's offset in {@link #buffer}. End or abandon the last record first. */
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

    boolean isOpenFor(final int length)
    {
        return length <= bodyLength;
    }

    void abandon()
    {
        bodyLength = NOT_OPEN;
        if (isPooled && bytes != null)
        {
            buffer.wrap(0, 0);
            RecordBufferPool.give(bytes);
            bytes = null;
        }
    }

    /** Writes the record to the file, with the open body if there is one. */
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
            bytes = RecordBufferPool.take(length);
            // Wrap the address, not the ByteBuffer. The checksum code would otherwise allocate a view whenever it gets
            // a ByteBuffer that it has not seen recently.
            buffer.wrap(BufferUtil.address(bytes), bytes.capacity());
            return;
        }
        BufferUtil.free(bytes);
        bytes = ByteBuffer.allocateDirect(length);
        buffer.wrap(bytes);
    }
}
