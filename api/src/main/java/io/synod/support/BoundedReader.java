// SPDX-License-Identifier: Apache-2.0
package io.synod.support;

import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;

import org.agrona.DirectBuffer;

/** Reads numbers and length-prefixed arrays from untrusted bytes, and never reads beyond their end. */
public abstract class BoundedReader
{
    private final DirectBuffer buffer;
    private final ByteOrder order;
    private final int limit;
    private int position;

    protected BoundedReader(final DirectBuffer buffer, final int offset, final int length, final ByteOrder order)
    {
        this.buffer = buffer;
        this.order = order;
        position = offset;
        limit = offset + length;
    }

    /** Returns the exception for a field whose length is negative, or more than {@link #remaining}. */
    protected abstract RuntimeException overrun(int length);

    protected final int remaining()
    {
        return limit - position;
    }

    public boolean readBoolean()
    {
        return readByte() != 0;
    }

    public final int readByte()
    {
        return buffer.getByte(take(Byte.BYTES));
    }

    public final int readInt()
    {
        return buffer.getInt(take(Integer.BYTES), order);
    }

    public final long readLong()
    {
        return buffer.getLong(take(Long.BYTES), order);
    }

    /** Consumes the next int if it equals {@code number}, and returns whether it did. */
    public final boolean skipInt(final int number)
    {
        final boolean isNext = limit - position >= Integer.BYTES && buffer.getInt(position, order) == number;
        position += isNext ? Integer.BYTES : 0;
        return isNext;
    }

    /** Returns null for the length -1. */
    public final byte[] readBytesOrNull()
    {
        final int length = readInt();
        if (length == -1)
        {
            return null;
        }
        final int start = take(length);
        return Buffers.copy(buffer, start, length);
    }

    public final boolean isAtEnd()
    {
        return position == limit;
    }

    protected final String readUtf8(final int length)
    {
        final int start = take(length);
        final byte[] array = buffer.byteArray();
        return array == null ? buffer.getStringWithoutLengthUtf8(start, length) :
            new String(array, start + buffer.wrapAdjustment(), length, StandardCharsets.UTF_8);
    }

    private int take(final int length)
    {
        if (length < 0 || length > remaining())
        {
            throw overrun(length);
        }
        position += length;
        return position - length;
    }
}
