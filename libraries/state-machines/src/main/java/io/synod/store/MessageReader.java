// SPDX-License-Identifier: Apache-2.0
package io.synod.store;

import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.support.BoundedReader;
import io.synod.support.FieldWriter;

/** Decodes what a {@link FieldWriter} wrote. Checks all lengths, because the bytes are untrusted. */
final class MessageReader extends BoundedReader
{
    /** Decoded keys whose long values must still be fetched. */
    final List<KeyValue> longValues = new ArrayList<>(0);

    MessageReader(final DirectBuffer buffer, final int offset, final int length)
    {
        super(buffer, offset, length, ByteOrder.LITTLE_ENDIAN);
    }

    static MessageReader of(final byte[] bytes)
    {
        return new MessageReader(new UnsafeBuffer(bytes), 0, bytes.length);
    }

    @Override
    protected RuntimeException overrun(final int length)
    {
        return new MalformedMessageException(length + " bytes are expected, but only " + remaining() + " remain");
    }

    @Override
    public boolean readBoolean()
    {
        return readFlags(1) != 0;
    }

    /** Reads a byte of flags. Rejects bits that are not in {@code known}, because they come from a later release. */
    int readFlags(final int known)
    {
        final int flags = readByte();
        if ((flags & ~known) != 0)
        {
            throw new MalformedMessageException("flags " + flags + " are not known to this release");
        }
        return flags;
    }

    byte[] readBytes()
    {
        final byte[] bytes = readBytesOrNull();
        if (bytes == null)
        {
            throw new MalformedMessageException("bytes are missing");
        }
        return bytes;
    }

    String readText()
    {
        return new String(readBytes(), StandardCharsets.UTF_8);
    }

    /** Reads the number of items that follow, each at least {@code leastLength} bytes long. */
    int readCount(final int leastLength)
    {
        final int count = readInt();
        if (count < 0 || (long)count * leastLength > remaining())
        {
            throw new MalformedMessageException(count + " items do not fit into " + remaining() + " bytes");
        }
        return count;
    }

    <T> List<T> readList(final int leastLength, final Function<MessageReader, T> readItem)
    {
        final int count = readCount(leastLength);
        final List<T> items = new ArrayList<>(count);
        for (int i = 0; i < count; i++)
        {
            items.add(readItem.apply(this));
        }
        return items;
    }
}
