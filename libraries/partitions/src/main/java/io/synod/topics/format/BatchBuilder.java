// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.format;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;

/** Writes records in the format that {@link BatchRecords} reads, and compresses them into a {@link StoredBatch}. */
public final class BatchBuilder
{
    /** The most bytes that a record has before its key. */
    private static final int MAX_PREFIX_LENGTH = 21;
    private static final int INITIAL_CAPACITY = 1024;

    private final boolean hasTimestamps;
    private byte[] bytes = new byte[INITIAL_CAPACITY];
    private int length;
    private int count;
    private long baseTimestampMs;
    private long highestTimestampMs;

    /** Either all records of a batch have a timestamp, or none has. */
    public BatchBuilder(final boolean hasTimestamps)
    {
        this.hasTimestamps = hasTimestamps;
    }

    public int count()
    {
        return count;
    }

    /** Whether the batch, with this record added, fits an atomic append even if compression saves nothing. */
    public boolean hasSpaceFor(final BatchRecords record, final int maxCommandLength)
    {
        return StoredBatch.fits((long)length + MAX_PREFIX_LENGTH + record.fieldsLength(), count + 1, maxCommandLength);
    }

    /** Adds the current record of another batch. */
    public void add(final BatchRecords record)
    {
        begin(hasTimestamps ? record.timestampMs() : 0, record.fieldsLength());
        record.copyFields(bytes, length);
        length += record.fieldsLength();
    }

    /** Adds a record. Its timestamp must not be negative. */
    public void add(final RecordFormat record)
    {
        final List<RecordFormat.Field> headers = record.headers();
        final List<byte[]> names = headers.stream().map(header -> RecordFormat.utf8(header.name())).toList();
        int fieldsLength = lengthOf(record.key()) + lengthOf(record.value()) + lengthOf(headers.size());
        for (int index = 0; index < headers.size(); index++)
        {
            fieldsLength += lengthOf(names.get(index)) + lengthOf(headers.get(index).value());
        }
        begin(record.timestampMs().orElse(0), fieldsLength);
        put(record.key());
        put(record.value());
        put(headers.size());
        for (int index = 0; index < headers.size(); index++)
        {
            put(names.get(index));
            put(headers.get(index).value());
        }
    }

    private void begin(final long timestampMs, final int fieldsLength)
    {
        baseTimestampMs = count == 0 ? timestampMs : baseTimestampMs;
        highestTimestampMs = count == 0 ? timestampMs : Math.max(highestTimestampMs, timestampMs);
        final int needed = length + MAX_PREFIX_LENGTH + fieldsLength;
        if (needed > bytes.length)
        {
            bytes = Arrays.copyOf(bytes, Math.max(needed, 2 * bytes.length));
        }
        put(1L + lengthOf(timestampMs - baseTimestampMs) + lengthOf(count) + fieldsLength);
        bytes[length++] = 0;
        put(timestampMs - baseTimestampMs);
        put(count++);
    }

    /** Returns the payload. It is not compressed if that would make it longer. */
    public byte[] build(final BatchCodec codec)
    {
        final ByteBuffer compressed = codec.compress(bytes, length);
        final boolean isShorter = compressed.remaining() < length;
        return StoredBatch.payload(isShorter ? codec : BatchCodec.NONE,
            isShorter ? compressed : ByteBuffer.wrap(bytes, 0, length), count, baseTimestampMs, highestTimestampMs,
            hasTimestamps);
    }

    private static int lengthOf(final byte[] field)
    {
        return field == null ? 1 : lengthOf(field.length) + field.length;
    }

    private static int lengthOf(final long number)
    {
        return (Long.SIZE - Long.numberOfLeadingZeros(zigzag(number) | 1) + 6) / 7;
    }

    private static long zigzag(final long number)
    {
        return (number << 1) ^ (number >> 63);
    }

    private void put(final byte[] field)
    {
        put(field == null ? -1 : field.length);
        if (field != null)
        {
            System.arraycopy(field, 0, bytes, length, field.length);
            length += field.length;
        }
    }

    private void put(final long number)
    {
        long rest = zigzag(number);
        while (rest >>> 7 != 0)
        {
            bytes[length++] = (byte)(rest | 0x80);
            rest >>>= 7;
        }
        bytes[length++] = (byte)rest;
    }
}
