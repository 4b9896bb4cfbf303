// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.format;

import java.nio.ByteOrder;

import org.agrona.DirectBuffer;

import static io.synod.topics.format.RecordFormat.EXTENDED;
import static io.synod.topics.format.RecordFormat.HAS_TIMESTAMP;
import static io.synod.topics.format.RecordFormat.MIN_LENGTH;
import static io.synod.topics.format.RecordFormat.NULL_LENGTH;
import static io.synod.topics.format.RecordFormat.NULL_VALUE;
import static io.synod.topics.format.RecordFormat.PLAIN;

/** Finds the parts of a command in {@link RecordFormat}, without copying its value. The length -1 stands for null. */
public final class RecordView
{
    private static final ByteOrder ORDER = ByteOrder.LITTLE_ENDIAN;

    private int flags;
    private long timestampMs;
    private int keyOffset;
    private int keyLength;
    private int headerCount;
    private int valueOffset;
    private int limit;

    /** Returns false if {@link RecordFormat#decode} would reject the command. */
    public boolean find(final DirectBuffer buffer, final int offset, final int length)
    {
        final int version = length < MIN_LENGTH ? 0 : buffer.getByte(offset);
        flags = version == EXTENDED ? buffer.getByte(offset + 1) : 0;
        limit = offset + length;
        // The version is also the length of the version and the flags.
        keyOffset = offset + version + (hasTimestamp() ? Long.BYTES : 0) + Integer.BYTES;
        if (version < PLAIN || version > EXTENDED || (flags & ~(HAS_TIMESTAMP | NULL_VALUE)) != 0 || keyOffset > limit)
        {
            return false;
        }
        timestampMs = hasTimestamp() ? buffer.getLong(offset + version, ORDER) : 0;
        keyLength = buffer.getInt(keyOffset - Integer.BYTES, ORDER);
        if (keyLength < NULL_LENGTH || Math.max(0, keyLength) > limit - keyOffset - Integer.BYTES)
        {
            return false;
        }
        valueOffset = headersOffset();
        headerCount = buffer.getInt(valueOffset - Integer.BYTES, ORDER);
        if (headerCount == 0)
        {
            return (version == EXTENDED) == (flags != 0) && ((flags & NULL_VALUE) == 0 || valueOffset == limit);
        }
        return passHeaders(buffer, offset);
    }

    /** Decodes the record up to the first byte of its value, because the value may be long. */
    private boolean passHeaders(final DirectBuffer buffer, final int offset)
    {
        long position = valueOffset;
        for (long field = 0; field < 2L * headerCount && position + Integer.BYTES <= limit; field++)
        {
            position += Integer.BYTES + (long)Math.max(0, buffer.getInt((int)position, ORDER));
        }
        try
        {
            RecordFormat.decode(buffer, offset, (int)Math.min(position + 1, limit) - offset);
            valueOffset = (int)position;
            return true;
        }
        catch (final IllegalArgumentException ex)
        {
            return false;
        }
    }

    public boolean hasTimestamp()
    {
        return (flags & HAS_TIMESTAMP) != 0;
    }

    public long timestampMs()
    {
        return timestampMs;
    }

    public int keyOffset()
    {
        return keyOffset;
    }

    public int keyLength()
    {
        return keyLength;
    }

    public int headerCount()
    {
        return headerCount;
    }

    /** From here up to the value, the names and values of the headers alternate, each after its length. */
    public int headersOffset()
    {
        return keyOffset + Math.max(0, keyLength) + Integer.BYTES;
    }

    public int valueOffset()
    {
        return valueOffset;
    }

    public int valueLength()
    {
        return (flags & NULL_VALUE) == 0 ? limit - valueOffset : NULL_LENGTH;
    }
}
