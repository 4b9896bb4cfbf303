// SPDX-License-Identifier: Apache-2.0
package io.synod.messaging.codec;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.support.BoundedReader;
import io.synod.support.FieldWriter;

/** Reads what a {@link FieldWriter} has written. Any other input causes a {@link MalformedException}. */
public final class FieldReader extends BoundedReader
{
    public FieldReader(final DirectBuffer buffer, final int offset, final int length)
    {
        super(buffer, offset, length, ByteOrder.LITTLE_ENDIAN);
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

    public byte[] readBytes()
    {
        final byte[] bytes = readBytesOrNull();
        require(bytes != null, "an array is missing");
        return bytes;
    }

    public String readText()
    {
        return new String(readBytes(), StandardCharsets.UTF_8);
    }

    /** Reads a constant that was written as its ordinal. */
    public <T> T readOneOf(final List<T> constants)
    {
        final int index = readByte();
        require(index >= 0 && index < constants.size(), "a code is not known to this release");
        return constants.get(index);
    }

    /** Reads a list that {@link FieldWriter#writeAll} has written. Each item must occupy at least one byte. */
    public <T> List<T> readAll(final Function<FieldReader, T> reader)
    {
        final int count = readInt();
        require(count >= 0 && count <= remaining(), "a list is longer than its message");
        final List<T> items = new ArrayList<>(Math.min(count, 16));
        for (int i = 0; i < count; i++)
        {
            items.add(reader.apply(this));
        }
        return items;
    }

    /** Replaces the contents of a map with entries that {@link FieldWriter#writeAll} has written, each key first. */
    public <K, V> void readMap(
        final Map<K, V> map, final Function<FieldReader, K> key, final Function<FieldReader, V> value)
    {
        map.clear();
        readAll(in -> map.put(key.apply(in), value.apply(in)));
    }

    /** Returns whether there are more fields. Optional fields come last. */
    public boolean hasMore()
    {
        return !isAtEnd();
    }

    /** Rejects trailing bytes, which may be fields of a later release. */
    public void end()
    {
        require(isAtEnd(), "there are unexpected trailing bytes");
    }

    public static void require(final boolean condition, final String otherwise)
    {
        if (!condition)
        {
            throw new MalformedException(otherwise);
        }
    }

    @Override
    protected RuntimeException overrun(final int length)
    {
        return new MalformedException("a field is longer than its message");
    }
}
