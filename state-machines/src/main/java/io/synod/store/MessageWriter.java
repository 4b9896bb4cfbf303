// SPDX-License-Identifier: Apache-2.0
package io.synod.store;

import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;

import org.agrona.ExpandableArrayBuffer;

/** Writes a command, a query or an answer. What exceeds the limit is dropped, and sets {@link #isTooLong}. */
final class MessageWriter
{
    private static final ByteOrder ORDER = ByteOrder.LITTLE_ENDIAN;

    final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer(1024);
    private final int limit;
    private int length;
    private boolean isTooLong;

    MessageWriter(final int limit)
    {
        this.limit = limit;
    }

    MessageWriter clear()
    {
        length = 0;
        isTooLong = false;
        return this;
    }

    private int room(final int more)
    {
        isTooLong |= more > limit - length;
        final int at = length;
        length += isTooLong ? 0 : more;
        return at;
    }

    void writeByte(final int value)
    {
        final int at = room(Byte.BYTES);
        if (!isTooLong)
        {
            buffer.putByte(at, (byte)value);
        }
    }

    void writeBoolean(final boolean value)
    {
        writeByte(value ? 1 : 0);
    }

    void writeInt(final int value)
    {
        final int at = room(Integer.BYTES);
        if (!isTooLong)
        {
            buffer.putInt(at, value, ORDER);
        }
    }

    void writeLong(final long value)
    {
        final int at = room(Long.BYTES);
        if (!isTooLong)
        {
            buffer.putLong(at, value, ORDER);
        }
    }

    /** The length comes first; -1 stands for null. */
    void writeBytes(final byte[] bytes)
    {
        writeInt(bytes == null ? -1 : bytes.length);
        final int at = room(bytes == null ? 0 : bytes.length);
        if (!isTooLong && bytes != null)
        {
            buffer.putBytes(at, bytes);
        }
    }

    void writeText(final String text)
    {
        writeBytes(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Overwrites a byte that was written earlier. */
    void setByte(final int at, final int value)
    {
        buffer.putByte(at, (byte)value);
    }

    void setInt(final int at, final int value)
    {
        buffer.putInt(at, value, ORDER);
    }

    void setLong(final int at, final long value)
    {
        buffer.putLong(at, value, ORDER);
    }

    /** Truncates the message to the given length. */
    void cut(final int newLength)
    {
        length = newLength;
        isTooLong = false;
    }

    boolean isTooLong()
    {
        return isTooLong;
    }

    int length()
    {
        return length;
    }

    byte[] toBytes()
    {
        final byte[] bytes = new byte[length];
        buffer.getBytes(0, bytes);
        return bytes;
    }
}
