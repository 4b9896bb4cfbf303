// SPDX-License-Identifier: Apache-2.0
package io.synod.tree;

import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiConsumer;

import org.agrona.ExpandableArrayBuffer;

import io.synod.annotation.Internal;

/** Encodes records in ZooKeeper's format: big-endian numbers, and length-prefixed bytes, strings and lists. */
@Internal
public final class RecordWriter
{
    private static final ByteOrder ORDER = ByteOrder.BIG_ENDIAN;

    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer(256);
    private int length;

    public int length()
    {
        return length;
    }

    /** The backing array, valid up to {@link #length}. */
    public byte[] array()
    {
        return buffer.byteArray();
    }

    public byte[] toBytes()
    {
        return Arrays.copyOf(array(), length);
    }

    public RecordWriter writeByte(final int value)
    {
        buffer.putByte(length, (byte)value);
        length += Byte.BYTES;
        return this;
    }

    public RecordWriter writeBoolean(final boolean value)
    {
        return writeByte(value ? 1 : 0);
    }

    public RecordWriter writeInt(final int value)
    {
        buffer.putInt(length, value, ORDER);
        length += Integer.BYTES;
        return this;
    }

    /** Overwrites a number that was written earlier. */
    public void setInt(final int at, final int value)
    {
        buffer.putInt(at, value, ORDER);
    }

    public RecordWriter writeLong(final long value)
    {
        buffer.putLong(length, value, ORDER);
        length += Long.BYTES;
        return this;
    }

    public RecordWriter writeRecord(final RecordWriter other)
    {
        buffer.putBytes(length, other.buffer, 0, other.length);
        length += other.length;
        return this;
    }

    /** Null is written as the length -1. */
    public RecordWriter writeBytes(final byte[] bytes)
    {
        writeInt(bytes == null ? -1 : bytes.length);
        if (bytes != null)
        {
            buffer.putBytes(length, bytes);
            length += bytes.length;
        }
        return this;
    }

    /** Null is written as the length -1. */
    public RecordWriter writeText(final String text)
    {
        return writeBytes(text == null ? null : text.getBytes(StandardCharsets.UTF_8));
    }

    public <T> RecordWriter writeList(final List<T> items, final BiConsumer<RecordWriter, T> write)
    {
        writeInt(items.size());
        items.forEach(item -> write.accept(this, item));
        return this;
    }

    public RecordWriter writeAcl(final List<Acl> acl)
    {
        return writeList(acl, (to, entry) -> to.writeInt(entry.permissions()).writeIdentity(entry.identity()));
    }

    public RecordWriter writeIdentity(final Identity identity)
    {
        return writeText(identity.scheme()).writeText(identity.id());
    }

    public RecordWriter writeStat(final Stat stat)
    {
        writeLong(stat.czxid()).writeLong(stat.mzxid()).writeLong(stat.ctime()).writeLong(stat.mtime());
        writeInt(stat.version()).writeInt(stat.cversion()).writeInt(stat.aversion()).writeLong(stat.owner());
        return writeInt(stat.dataLength()).writeInt(stat.children()).writeLong(stat.pzxid());
    }
}
