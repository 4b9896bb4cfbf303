// SPDX-License-Identifier: Apache-2.0
package io.synod.support;

import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collection;
import java.util.function.BiConsumer;

import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;

/**
 * Writes little-endian numbers and length-prefixed arrays into a growing buffer. Data beyond the size limit is dropped,
 * which sets {@link #isTooLong}. These bytes are stored in logs and snapshots, so their encoding never changes.
 */
public final class FieldWriter
{
    private static final ByteOrder ORDER = ByteOrder.LITTLE_ENDIAN;

    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer(256);
    private final int limit;
    private int length;
    private boolean isTooLong;

    public FieldWriter()
    {
        this(Integer.MAX_VALUE);
    }

    public FieldWriter(final int limit)
    {
        this.limit = limit;
    }

    public FieldWriter clear()
    {
        length = 0;
        isTooLong = false;
        return this;
    }

    private int claim(final int more)
    {
        isTooLong |= more > limit - length;
        final int position = length;
        length += isTooLong ? 0 : more;
        return position;
    }

    public FieldWriter writeByte(final int value)
    {
        final int position = claim(Byte.BYTES);
        if (!isTooLong)
        {
            buffer.putByte(position, (byte)value);
        }
        return this;
    }

    public FieldWriter writeBoolean(final boolean value)
    {
        return writeByte(value ? 1 : 0);
    }

    public FieldWriter writeInt(final int value)
    {
        final int position = claim(Integer.BYTES);
        if (!isTooLong)
        {
            buffer.putInt(position, value, ORDER);
        }
        return this;
    }

    public FieldWriter writeLong(final long value)
    {
        final int position = claim(Long.BYTES);
        if (!isTooLong)
        {
            buffer.putLong(position, value, ORDER);
        }
        return this;
    }

    /** Writes the array's length and then its bytes. The length -1 stands for null. */
    public FieldWriter writeBytes(final byte[] bytes)
    {
        writeInt(bytes == null ? -1 : bytes.length);
        final int position = claim(bytes == null ? 0 : bytes.length);
        if (!isTooLong && bytes != null)
        {
            buffer.putBytes(position, bytes);
        }
        return this;
    }

    public FieldWriter writeText(final String text)
    {
        return writeBytes(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Overwrites a byte that was written earlier. */
    public void setByte(final int position, final int value)
    {
        buffer.putByte(position, (byte)value);
    }

    public void setInt(final int position, final int value)
    {
        buffer.putInt(position, value, ORDER);
    }

    public void setLong(final int position, final long value)
    {
        buffer.putLong(position, value, ORDER);
    }

    /** Truncates the message to the given length. */
    public void cut(final int newLength)
    {
        length = newLength;
        isTooLong = false;
    }

    public boolean isTooLong()
    {
        return isTooLong;
    }

    public int length()
    {
        return length;
    }

    public byte[] toBytes()
    {
        return Arrays.copyOf(buffer.byteArray(), length);
    }

    public <T> FieldWriter writeAll(final Collection<T> items, final BiConsumer<T, FieldWriter> writer)
    {
        writeInt(items.size());
        for (final T item : items)
        {
            writer.accept(item, this);
        }
        return this;
    }

    public DirectBuffer buffer()
    {
        return buffer;
    }

    /** Writes the length of the contents to a snapshot, followed by the contents. */
    public void writeTo(final OutputStream out) throws IOException
    {
        new DataOutputStream(out).writeInt(length);
        out.write(buffer.byteArray(), 0, length);
    }
}
