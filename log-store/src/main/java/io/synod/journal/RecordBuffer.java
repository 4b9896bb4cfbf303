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

    /** Valid until the next body is opened. */
    final UnsafeBuffer buffer = new UnsafeBuffer(0, 0);
    private final boolean isHeaderLast;
    private final boolean isPooled;

    /** If the buffer is pooled, this is null between records. */
    private ByteBuffer bytes;
    private int bodyLength = NOT_OPEN;

    /**
     * With {@code isPooled}, memory is borrowed for each record. With {@code isHeaderLast}, each body is written before
     * its header. That is needed if records are not synced: a killed process may leave a partial record, and recovery
     * treats every record with a valid header as acknowledged.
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

    /** Opens a body and returns its offset in {@link #buffer}. The previous body must be ended or abandoned. */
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

    /** Discards the open body, and returns a borrowed buffer to the pool. */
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
            // Wrap by address, because a checksum allocates a view for each ByteBuffer that it has not seen recently.
            buffer.wrap(BufferUtil.address(bytes), bytes.capacity());
            return;
        }
        BufferUtil.free(bytes);
        bytes = ByteBuffer.allocateDirect(length);
        buffer.wrap(bytes);
    }
}
