// SPDX-License-Identifier: Apache-2.0
package io.synod.protocol;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.annotation.Internal;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

/** The layout of several commands in a request: each one's length as a little-endian int32, then its bytes. */
@Internal
public final class CommandList
{
    public static final int HEAD_LENGTH = Integer.BYTES;

    private CommandList()
    {
    }

    /** Copies commands, which together must be shorter than 2 GiB, into a list. */
    public static DirectBuffer of(final byte[]... commands)
    {
        int length = 0;
        for (final byte[] command : commands)
        {
            length = Math.addExact(length, HEAD_LENGTH + command.length);
        }
        final UnsafeBuffer list = new UnsafeBuffer(new byte[length]);
        int at = 0;
        for (final byte[] command : commands)
        {
            list.putInt(at, command.length, LITTLE_ENDIAN);
            list.putBytes(at + HEAD_LENGTH, command);
            at += HEAD_LENGTH + command.length;
        }
        return list;
    }

    public static int lengthAt(final DirectBuffer buffer, final int index)
    {
        return buffer.getInt(index, LITTLE_ENDIAN);
    }

    /** The number of commands; 0 if the bytes do not consist of complete commands. */
    public static int count(final DirectBuffer buffer, final int offset, final int length)
    {
        final int limit = offset + length;
        int count = 0;
        int at = offset;
        while (limit - at >= HEAD_LENGTH)
        {
            final int commandLength = lengthAt(buffer, at);
            if (commandLength < 0 || commandLength > limit - at - HEAD_LENGTH)
            {
                return 0;
            }
            at += HEAD_LENGTH + commandLength;
            count++;
        }
        return at == limit ? count : 0;
    }

    /** The number of bytes that the commands of a valid list occupy in an entry. */
    public static long batchLength(final DirectBuffer buffer, final int offset, final int length)
    {
        long total = 0;
        for (int at = offset; at < offset + length; at += HEAD_LENGTH + lengthAt(buffer, at))
        {
            total += BatchDescriptor.alignedLength(lengthAt(buffer, at));
        }
        return total;
    }

    /** As {@link #batchLength}, for a {@linkplain BatchDescriptor#isPacked packed} batch. */
    public static long packedLength(final DirectBuffer buffer, final int offset, final int length)
    {
        long total = 0;
        int at = offset;
        while (at < offset + length)
        {
            total += BatchDescriptor.alignedLength(lengthAt(buffer, at));
            at += lengthAt(buffer, at) + HEAD_LENGTH * sharingAt(buffer, at, offset + length);
        }
        return total;
    }

    /** The number of commands from this index on that share one header in a packed batch; at least 1. */
    public static int sharingAt(final DirectBuffer buffer, final int index, final int limit)
    {
        final int most = Math.min(BatchDescriptor.MAX_SHARING, (limit - index) / HEAD_LENGTH);
        int count = 0;
        while (count < most && lengthAt(buffer, index + count * HEAD_LENGTH) == 0)
        {
            count++;
        }
        return Math.max(1, count);
    }
}
