// SPDX-License-Identifier: Apache-2.0
package io.synod.tree;

import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.annotation.Internal;
import io.synod.support.BoundedReader;

/** Decodes records written by a {@link RecordWriter} or a ZooKeeper client. Checks all lengths. */
@Internal
public final class RecordReader extends BoundedReader
{
    public RecordReader(final DirectBuffer buffer, final int offset, final int length)
    {
        super(buffer, offset, length, ByteOrder.BIG_ENDIAN);
    }

    public static RecordReader of(final byte[] bytes)
    {
        return new RecordReader(new UnsafeBuffer(bytes), 0, bytes.length);
    }

    @Override
    protected RuntimeException overrun(final int length)
    {
        return new MalformedRecordException(length + " bytes are wanted where " + remaining() + " are left");
    }

    /** Reads a string. The length -1 yields an empty string. */
    public String readText()
    {
        final int length = readInt();
        return length == -1 ? "" : readUtf8(length);
    }

    /** Reads a list. The length -1 yields an empty list. */
    public <T> List<T> readList(final Function<RecordReader, T> read)
    {
        final int count = readInt();
        if (count < -1 || count > remaining())
        {
            throw new MalformedRecordException(count + " items do not fit into " + remaining() + " bytes");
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
