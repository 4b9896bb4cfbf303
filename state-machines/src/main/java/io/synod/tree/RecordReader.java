// SPDX-License-Identifier: Apache-2.0
package io.synod.tree;

import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.annotation.Internal;

/** Decodes records written by a {@link RecordWriter} or a ZooKeeper client. Checks all lengths. */
@Internal
public final class RecordReader
{
    private static final ByteOrder ORDER = ByteOrder.BIG_ENDIAN;

    private final DirectBuffer buffer;
    private final int limit;
    private int at;

    public RecordReader(final DirectBuffer buffer, final int offset, final int length)
    {
        this.buffer = buffer;
        at = offset;
        limit = offset + length;
    }

    public static RecordReader of(final byte[] bytes)
    {
        return new RecordReader(new UnsafeBuffer(bytes), 0, bytes.length);
    }

    private int take(final int length)
    {
        if (length < 0 || length > limit - at)
        {
            throw new MalformedRecordException(length + " bytes are wanted where " + (limit - at) + " are left");
        }
        final int start = at;
        at += length;
        return start;
    }

    public boolean isAtEnd()
    {
        return at == limit;
    }

    public int readByte()
    {
        return buffer.getByte(take(Byte.BYTES));
    }

    public boolean readBoolean()
    {
        return readByte() != 0;
    }

    public int readInt()
    {
        return buffer.getInt(take(Integer.BYTES), ORDER);
    }

    public long readLong()
    {
        return buffer.getLong(take(Long.BYTES), ORDER);
    }

    /** Returns null for the length -1. */
    public byte[] readBytes()
    {
        final int length = readInt();
        if (length == -1)
        {
            return null;
        }
        final int start = take(length);
        final byte[] bytes = new byte[length];
        buffer.getBytes(start, bytes);
        return bytes;
    }

    /** Returns an empty string for the length -1. */
    public String readText()
    {
        final int length = readInt();
        if (length == -1)
        {
            return "";
        }
        final int start = take(length);
        final byte[] array = buffer.byteArray();
        if (array != null)
        {
            return new String(array, start + buffer.wrapAdjustment(), length, StandardCharsets.UTF_8);
        }
        final byte[] bytes = new byte[length];
        buffer.getBytes(start, bytes);
        return new String(bytes, StandardCharsets.UTF_8);
    }

    /** Returns an empty list for the length -1. */
    public <T> List<T> readList(final Function<RecordReader, T> read)
    {
        final int count = readInt();
        if (count < -1 || count > limit - at)
        {
            throw new MalformedRecordException(count + " items do not fit into " + (limit - at) + " bytes");
        }
        final List<T> items = new ArrayList<>(Math.max(0, count));
        for (int i = 0; i < count; i++)
        {
            items.add(read.apply(this));
        }
        return items;
    }

    public List<Acl> readAcl()
    {
        return readList(from -> new Acl(from.readInt(), from.readIdentity()));
    }

    public Identity readIdentity()
    {
        return new Identity(readText(), readText());
    }

    Stat readStat()
    {
        return new Stat(readLong(), readLong(), readLong(), readLong(), readInt(), readInt(), readInt(), readLong(),
            readInt(), readInt(), readLong());
    }
}
