// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.format;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;

/**
 * Walks the uncompressed records of a batch in place, and validates each. Only {@link #record} allocates. A record in
 * Kafka's format 2 has these fields, in which numbers are zigzag varints, and the length -1 stands for null:
 * <pre>
 * its length, a byte of attributes, the timestamp's delta, the offset's delta
 * the key and the value, each after its length
 * the number of headers; then the name and the value of each, each after its length
 * </pre>
 */
public final class BatchRecords
{
    /** What {@link RecordFormat} adds to a record with a timestamp, and to each header. */
    private static final int RECORD_OVERHEAD = 18;
    private static final int HEADER_OVERHEAD = 8;
    private static final int MAX_INT_BITS = 35;
    private static final int MAX_LONG_BITS = 70;

    private final byte[] bytes;
    private final int start;
    private final int limit;
    private final int count;
    private final long baseTimestampMs;
    private final boolean hasTimestamps;
    private int position;
    private int recordLimit;
    private int index;
    private long timestampMs;
    private int offsetDelta;
    private int keyPosition;
    private long commandLength;

    /** {@code body} must be a heap buffer. It is not copied. */
    public BatchRecords(final ByteBuffer body, final int count, final long baseTimestampMs, final boolean hasTimestamps)
    {
        bytes = body.array();
        start = body.arrayOffset() + body.position();
        limit = start + body.remaining();
        this.count = count;
        this.baseTimestampMs = baseTimestampMs;
        this.hasTimestamps = hasTimestamps;
        rewind();
    }

    /** Moves to before the first record. */
    public void rewind()
    {
        recordLimit = start;
        index = -1;
    }

    /**
     * Moves to the next record, and returns false if there is none.
     *
     * @throws IllegalArgumentException if the record is malformed, or the batch has another number of records.
     */
    public boolean next()
    {
        position = recordLimit;
        if (index == count - 1)
        {
            require(position == limit, "the batch has more records than its header says");
            return false;
        }
        require(position < limit, "the batch has fewer records than its header says");
        recordLimit = limit;
        final int length = readInt();
        require(length > 0 && length <= limit - position, "the length of a record exceeds the batch");
        recordLimit = position + length;
        position++;
        timestampMs = baseTimestampMs + readLong();
        offsetDelta = readInt();
        keyPosition = position;
        commandLength = (long)RECORD_OVERHEAD + skipBytes(-1) + skipBytes(-1);
        final int headers = readInt();
        require(headers >= 0, "a record has a negative number of headers");
        for (int header = 0; header < headers; header++)
        {
            commandLength += (long)HEADER_OVERHEAD + skipBytes(0) + skipBytes(-1);
        }
        require(position == recordLimit, "a record is longer than its fields");
        index++;
        return true;
    }

    /** The record's place in the batch, from 0. */
    public int index()
    {
        return index;
    }

    /** Whether the record's offset delta is its index, as a stored batch requires. */
    public boolean isInPlace()
    {
        return offsetDelta == index;
    }

    /** The record's timestamp, or the time of storage if the batch has no timestamps. */
    public long timestampMs()
    {
        return timestampMs;
    }

    /** About how long the record is as a single command. */
    public long commandLength()
    {
        return commandLength;
    }

    public boolean hasKey()
    {
        position = keyPosition;
        return readInt() >= 0;
    }

    /** Copies the record's parts. A negative timestamp is Kafka's way to give none. */
    public RecordFormat record()
    {
        position = keyPosition;
        final byte[] key = readBytes();
        final byte[] value = readBytes();
        final int headerCount = readInt();
        final List<RecordFormat.Field> headers = headerCount == 0 ? List.of() : new ArrayList<>(headerCount);
        for (int header = 0; header < headerCount; header++)
        {
            headers.add(new RecordFormat.Field(new String(readBytes(), StandardCharsets.UTF_8), readBytes()));
        }
        return new RecordFormat(key, headers,
            hasTimestamps && timestampMs >= 0 ? OptionalLong.of(timestampMs) : OptionalLong.empty(), value);
    }

    /** The length of the record's key, value and headers, with their lengths. */
    int fieldsLength()
    {
        return recordLimit - keyPosition;
    }

    void copyFields(final byte[] to, final int offset)
    {
        System.arraycopy(bytes, keyPosition, to, offset, fieldsLength());
    }

    private byte[] readBytes()
    {
        final int length = readInt();
        position += Math.max(0, length);
        return length < 0 ? null : Arrays.copyOfRange(bytes, position - length, position);
    }

    private int skipBytes(final int minLength)
    {
        final int length = readInt();
        require(length >= minLength && length <= recordLimit - position, "a length in a record exceeds the record");
        position += Math.max(0, length);
        return Math.max(0, length);
    }

    private int readInt()
    {
        final long zigzag = readUnsigned(MAX_INT_BITS);
        require(zigzag >>> Integer.SIZE == 0, "a number in a record is too high");
        return (int)(zigzag >>> 1) ^ -(int)(zigzag & 1);
    }

    private long readLong()
    {
        final long zigzag = readUnsigned(MAX_LONG_BITS);
        return (zigzag >>> 1) ^ -(zigzag & 1);
    }

    private long readUnsigned(final int maxBits)
    {
        long value = 0;
        for (int shift = 0; shift < maxBits && position < recordLimit; shift += 7)
        {
            final byte next = bytes[position++];
            value |= (next & 0x7FL) << shift;
            if (next >= 0)
            {
                return value;
            }
        }
        throw new IllegalArgumentException("a number in a record does not end");
    }

    private static void require(final boolean condition, final String problem)
    {
        if (!condition)
        {
            throw new IllegalArgumentException(problem);
        }
    }
}
