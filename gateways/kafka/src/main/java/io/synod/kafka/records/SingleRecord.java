// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.records;

import java.nio.ByteOrder;
import java.util.concurrent.TimeUnit;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.internals.ByteUtils;

import io.synod.topics.format.BatchRecords;
import io.synod.topics.format.LargeRecord;
import io.synod.topics.format.RecordFormat;
import io.synod.topics.format.RecordView;

/** Converts one record after another from {@link RecordFormat} to {@linkplain BatchRecords Kafka's}, with one copy. */
final class SingleRecord
{
    private final RecordView parts = new RecordView();
    private DirectBuffer buffer;
    private long timestampMs;
    /** The length of the key, the value and the headers in Kafka's format. */
    private int fieldsLength;

    /** Moves to a command. Throws an exception with the code {@code CORRUPT_MESSAGE} if it is not a record. */
    SingleRecord wrap(
        final long sequence, final long timeNs, final DirectBuffer command, final int offset, final int length)
    {
        if (!parts.find(command, offset, length))
        {
            throw unreadable(sequence, problemOf(command, offset, length));
        }
        buffer = command;
        timestampMs = since1970(parts.hasTimestamp() ? parts.timestampMs() : TimeUnit.NANOSECONDS.toMillis(timeNs));
        fieldsLength = fieldLength(parts.keyLength()) + fieldLength(parts.valueLength()) +
            ByteUtils.sizeOfVarint(parts.headerCount());
        for (int field = parts.headersOffset(); field < parts.valueOffset(); field = after(field))
        {
            fieldsLength += fieldLength(lengthAt(field));
        }
        return this;
    }

    private static String problemOf(final DirectBuffer command, final int offset, final int length)
    {
        try
        {
            RecordFormat.decode(command, offset, length);
            return "the command has changed while it was read";
        }
        catch (final IllegalArgumentException ex)
        {
            return ex.getMessage();
        }
    }

    static RuntimeException unreadable(final long sequence, final String cause)
    {
        return Errors.CORRUPT_MESSAGE.exception("offset " + (sequence - 1) + " cannot be read: " + cause);
    }

    /** The producer's timestamp, or else the time of storage. */
    long timestampMs()
    {
        return timestampMs;
    }

    static long timestampOf(final LargeRecord stub, final long timeNs)
    {
        return since1970(stub.timestampMs().orElse(TimeUnit.NANOSECONDS.toMillis(timeNs)));
    }

    /** Kafka has no earlier timestamps. */
    private static long since1970(final long timeMs)
    {
        return Math.max(RecordBatch.NO_TIMESTAMP, timeMs);
    }

    /** The record's length as the first of a batch. Elsewhere its deltas may take more. */
    int length()
    {
        return length(0, timestampMs);
    }

    int length(final int offsetDelta, final long baseTimestampMs)
    {
        return fieldLength(bodyLength(offsetDelta, timestampMs - baseTimestampMs));
    }

    /** Writes the record at an offset, and returns the offset after it. */
    int write(final UnsafeBuffer out, final int offset, final int offsetDelta, final long baseTimestampMs)
    {
        final long deltaMs = timestampMs - baseTimestampMs;
        int at = putNumber(out, offset, bodyLength(offsetDelta, deltaMs));
        // No attribute is defined.
        out.putByte(at++, (byte)0);
        at = putNumber(out, at, deltaMs);
        at = putNumber(out, at, offsetDelta);
        at = putField(out, at, parts.keyOffset(), parts.keyLength());
        at = putField(out, at, parts.valueOffset(), parts.valueLength());
        at = putNumber(out, at, parts.headerCount());
        for (int field = parts.headersOffset(); field < parts.valueOffset(); field = after(field))
        {
            at = putField(out, at, field + Integer.BYTES, lengthAt(field));
        }
        return at;
    }

    /** Forgets the command, which may be large. */
    void clear()
    {
        buffer = null;
    }

    private int bodyLength(final int offsetDelta, final long deltaMs)
    {
        return 1 + ByteUtils.sizeOfVarlong(deltaMs) + ByteUtils.sizeOfVarint(offsetDelta) + fieldsLength;
    }

    private int lengthAt(final int field)
    {
        return buffer.getInt(field, ByteOrder.LITTLE_ENDIAN);
    }

    private int after(final int field)
    {
        return field + Integer.BYTES + Math.max(0, lengthAt(field));
    }

    private static int fieldLength(final int length)
    {
        return ByteUtils.sizeOfVarint(length) + Math.max(0, length);
    }

    private int putField(final UnsafeBuffer out, final int offset, final int from, final int length)
    {
        final int at = putNumber(out, offset, length);
        if (length <= 0)
        {
            return at;
        }
        out.putBytes(at, buffer, from, length);
        return at + length;
    }

    private static int putNumber(final UnsafeBuffer out, final int offset, final long number)
    {
        int at = offset;
        long zigzag = (number << 1) ^ (number >> 63);
        for (; zigzag >>> 7 != 0; zigzag >>>= 7)
        {
            out.putByte(at++, (byte)(zigzag | 0x80));
        }
        out.putByte(at, (byte)zigzag);
        return at + 1;
    }
}
