// SPDX-License-Identifier: Apache-2.0
package io.synod.messaging.codec;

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

/** Writes little-endian numbers and length-prefixed arrays into a buffer that grows. */
public final class FieldWriter
{
    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer(256);
    private int length;

    public FieldWriter putByte(final int value)
    {
        buffer.putByte(length++, (byte)value);
        return this;
    }

    public FieldWriter putBoolean(final boolean value)
    {
        return putByte(value ? 1 : 0);
    }

    public FieldWriter putInt(final int value)
    {
        buffer.putInt(length, value, ByteOrder.LITTLE_ENDIAN);
        length += Integer.BYTES;
        return this;
    }

    public FieldWriter putLong(final long value)
    {
        buffer.putLong(length, value, ByteOrder.LITTLE_ENDIAN);
        length += Long.BYTES;
        return this;
    }

    /** Writes an array, or null. */
    public FieldWriter putBytes(final byte[] value)
    {
        if (value == null)
        {
            return putInt(-1);
        }
        putInt(value.length);
        buffer.putBytes(length, value);
        length += value.length;
        return this;
    }

    public FieldWriter putText(final String value)
    {
        return putBytes(value.getBytes(StandardCharsets.UTF_8));
    }

    /** Writes the number of items, and then each item. */
    public <T> FieldWriter putAll(final Collection<T> items, final BiConsumer<T, FieldWriter> writer)
    {
        putInt(items.size());
        for (final T item : items)
        {
            writer.accept(item, this);
        }
        return this;
    }

    public FieldWriter clear()
    {
        length = 0;
        return this;
    }

    public DirectBuffer buffer()
    {
        return buffer;
    }

    public int length()
    {
        return length;
    }

    public byte[] toBytes()
    {
        return Arrays.copyOf(buffer.byteArray(), length);
    }

    /** Writes the contents for {@link FieldReader#readFrom}. */
    public void writeTo(final OutputStream out) throws IOException
    {
        new DataOutputStream(out).writeInt(length);
        out.write(buffer.byteArray(), 0, length);
    }
}
