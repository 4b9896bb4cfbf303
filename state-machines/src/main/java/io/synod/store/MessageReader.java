// SPDX-License-Identifier: Apache-2.0
package io.synod.store;

import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Decodes what a {@link MessageWriter} wrote. Checks all lengths, because the bytes are untrusted. */
final class MessageReader
{
    private static final ByteOrder ORDER = ByteOrder.LITTLE_ENDIAN;

    private final DirectBuffer buffer;
    private final int limit;
    private int at;
    /** Decoded keys whose long values must still be fetched. */
    final List<KeyValue> longValues = new ArrayList<>(0);

    MessageReader(final DirectBuffer buffer, final int offset, final int length)
    {
        this.buffer = buffer;
        at = offset;
        limit = offset + length;
    }

    static MessageReader of(final byte[] bytes)
    {
        return new MessageReader(new UnsafeBuffer(bytes), 0, bytes.length);
    }

    private int take(final int length)
    {
        if (length < 0 || length > limit - at)
        {
            throw new MalformedMessageException(length + " bytes are expected, but only " + (limit - at) + " remain");
        }
        final int start = at;
        at += length;
        return start;
    }

    int readByte()
    {
        return buffer.getByte(take(Byte.BYTES));
    }

    boolean readBoolean()
    {
        return readFlags(1) != 0;
    }

    /** Refuses unknown bits, which come from a later release. */
    int readFlags(final int known)
    {
        final int flags = readByte();
        if ((flags & ~known) != 0)
        {
            throw new MalformedMessageException("flags " + flags + " are not known to this release");
        }
        return flags;
    }

    int readInt()
    {
        return buffer.getInt(take(Integer.BYTES), ORDER);
    }

    long readLong()
    {
        return buffer.getLong(take(Long.BYTES), ORDER);
    }

    /** Consumes the next int if it equals {@code number}, and returns whether it did. */
    boolean skip(final int number)
    {
        final boolean isNext = limit - at >= Integer.BYTES && buffer.getInt(at, ORDER) == number;
        at += isNext ? Integer.BYTES : 0;
        return isNext;
    }

    /** Returns null for the length -1. */
    byte[] readBytesOrNull()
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

    /** The number of items that follow, each at least {@code leastLength} bytes long. */
    int readCount(final int leastLength)
    {
        final int count = readInt();
        if (count < 0 || (long)count * leastLength > limit - at)
        {
            throw new MalformedMessageException(count + " items do not fit into " + (limit - at) + " bytes");
        }
        return count;
    }

    boolean isAtEnd()
    {
        return at == limit;
    }
}
