// SPDX-License-Identifier: Apache-2.0
package io.synod.messaging.codec;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Reads what a {@link FieldWriter} has written. Any other input causes a {@link MalformedException}. */
public final class FieldReader
{
    private final DirectBuffer buffer;
    private final int limit;
    private int at;

    public FieldReader(final DirectBuffer buffer, final int offset, final int length)
    {
        this.buffer = buffer;
        at = offset;
        limit = offset + length;
    }

    public FieldReader(final byte[] bytes)
    {
        this(new UnsafeBuffer(bytes), 0, bytes.length);
    }

    /** Reads the part of a snapshot that {@link FieldWriter#writeTo} has written, and nothing after it. */
    public static FieldReader readFrom(final InputStream in) throws IOException
    {
        final int length = new DataInputStream(in).readInt();
        final byte[] bytes = in.readNBytes(Math.max(0, length));
        if (bytes.length != length)
        {
            throw new IOException("the snapshot ends after " + bytes.length + " of " + length + " bytes");
        }
        return new FieldReader(bytes);
    }

    public int getByte()
    {
        return buffer.getByte(take(1));
    }

    public boolean getBoolean()
    {
        return getByte() != 0;
    }

    public int getInt()
    {
        return buffer.getInt(take(Integer.BYTES), ByteOrder.LITTLE_ENDIAN);
    }

    /** Reads the next number only if it is the given one, which marks optional fields. */
    public boolean skipInt(final int marker)
    {
        final boolean isThere = getInt() == marker;
        at -= isThere ? 0 : Integer.BYTES;
        return isThere;
    }

    public long getLong()
    {
        return buffer.getLong(take(Long.BYTES), ByteOrder.LITTLE_ENDIAN);
    }

    public byte[] getBytesOrNull()
    {
        final int length = getInt();
        if (length == -1)
        {
            return null;
        }
        final int start = take(length);
        final byte[] bytes = new byte[length];
        buffer.getBytes(start, bytes);
        return bytes;
    }

    public byte[] getBytes()
    {
        final byte[] bytes = getBytesOrNull();
        require(bytes != null, "an array is missing");
        return bytes;
    }

    public String getText()
    {
        return new String(getBytes(), StandardCharsets.UTF_8);
    }

    /** Reads a constant that was written as its ordinal. */
    public <T> T getOneOf(final List<T> constants)
    {
        final int index = getByte();
        require(index >= 0 && index < constants.size(), "a code is not known to this release");
        return constants.get(index);
    }

    /** Reads the items of {@link FieldWriter#putAll}, each of which has at least one byte. */
    public <T> List<T> getAll(final Function<FieldReader, T> reader)
    {
        final int count = getInt();
        require(count >= 0 && count <= limit - at, "a list is longer than its message");
        final List<T> items = new ArrayList<>(Math.min(count, 16));
        for (int i = 0; i < count; i++)
        {
            items.add(reader.apply(this));
        }
        return items;
    }

    /** Returns whether there are more fields, which an earlier release may not have written. */
    public boolean hasMore()
    {
        return at < limit;
    }

    /** Rejects trailing bytes, which may be fields of a later release. */
    public void end()
    {
        require(at == limit, "there are unexpected trailing bytes");
    }

    public static void require(final boolean holds, final String otherwise)
    {
        if (!holds)
        {
            throw new MalformedException(otherwise);
        }
    }

    private int take(final int length)
    {
        require(length >= 0 && length <= limit - at, "a field is longer than its message");
        at += length;
        return at - length;
    }
}
