// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.format;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.zip.CRC32C;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.OrderedLog;

/**
 * Several records that are stored together, and may be compressed. A batch of n records is one atomic append of n
 * commands: n - 1 empty <i>placeholders</i>, and then the <i>payload</i>, which contains all n. So each record has its
 * own sequence, and a reader that starts inside a batch meets the payload without seeking back.
 * <pre>
 * int32  3, 'B', 'A', 'T'
 * int32  flags, little-endian: 1 = the records have no timestamps. Readers reject a flag that they do not know.
 *        a record batch in Kafka's format 2, with the base offset 0, and without a producer or a leader epoch
 * </pre>
 * The records have the offset deltas 0 to n - 1, and the header of Kafka's batch has their true highest timestamp.
 * Methods with a buffer and an offset, except {@link #isPayload}, require that a payload starts there.
 */
public final class StoredBatch
{
    /** The most bytes that the records of a batch may have after decompression. */
    public static final int MAX_EXPANDED_LENGTH = 16 << 20;
    public static final int MAX_RECORDS = OrderedLog.MAX_ATOMIC_COMMANDS;
    /** The length of a payload without its records. */
    public static final int HEADER_LENGTH = 69;

    private static final int MAGIC = 0x54414203;
    private static final int NO_TIMESTAMPS = 1;
    private static final int FLAGS_OFFSET = 4;
    private static final int KAFKA_OFFSET = 8;
    private static final byte KAFKA_FORMAT = 2;
    private static final int NONE = -1;
    private static final byte[] PLACEHOLDER = new byte[0];

    // The fields of Kafka's header, from its start. They are big-endian.
    private static final int LENGTH_OFFSET = 8;
    private static final int EPOCH_OFFSET = 12;
    private static final int FORMAT_OFFSET = 16;
    private static final int CHECKSUM_OFFSET = 17;
    private static final int CODEC_OFFSET = 21;
    private static final int LAST_DELTA_OFFSET = 23;
    private static final int BASE_TIMESTAMP_OFFSET = 27;
    private static final int HIGHEST_TIMESTAMP_OFFSET = 35;
    private static final int COUNT_OFFSET = 57;

    private StoredBatch()
    {
    }

    /** Whether a command of this length may be a placeholder. Only the commands after it can confirm that. */
    public static boolean isPlaceholder(final int length)
    {
        return length == 0;
    }

    /** Whether a command is a payload with a valid header. It does not examine the records. */
    public static boolean isPayload(final DirectBuffer buffer, final int offset, final int length)
    {
        if (length <= HEADER_LENGTH || buffer.getInt(offset, ByteOrder.LITTLE_ENDIAN) != MAGIC)
        {
            return false;
        }
        final int count = count(buffer, offset);
        return (flags(buffer, offset) & ~NO_TIMESTAMPS) == 0 && count >= 1 && count <= MAX_RECORDS &&
            field(buffer, offset, LAST_DELTA_OFFSET) == count - 1 &&
            field(buffer, offset, LENGTH_OFFSET) == kafkaLength(length) - EPOCH_OFFSET &&
            buffer.getByte(offset + KAFKA_OFFSET + FORMAT_OFFSET) == KAFKA_FORMAT && codec(buffer, offset) != null;
    }

    private static int flags(final DirectBuffer buffer, final int offset)
    {
        return buffer.getInt(offset + FLAGS_OFFSET, ByteOrder.LITTLE_ENDIAN);
    }

    private static int field(final DirectBuffer buffer, final int offset, final int fieldOffset)
    {
        return buffer.getInt(offset + KAFKA_OFFSET + fieldOffset, ByteOrder.BIG_ENDIAN);
    }

    /** The number of records. The payload has the sequence of the last one. */
    public static int count(final DirectBuffer buffer, final int offset)
    {
        return field(buffer, offset, COUNT_OFFSET);
    }

    public static BatchCodec codec(final DirectBuffer buffer, final int offset)
    {
        return BatchCodec.withId(buffer.getShort(offset + KAFKA_OFFSET + CODEC_OFFSET, ByteOrder.BIG_ENDIAN));
    }

    private static boolean hasTimestamps(final DirectBuffer buffer, final int offset)
    {
        return (flags(buffer, offset) & NO_TIMESTAMPS) == 0;
    }

    /** The highest timestamp of the records. For records without timestamps, it is {@code timeNs}, that of storage. */
    public static long highestTimestampMs(final DirectBuffer buffer, final int offset, final long timeNs)
    {
        return timestampMs(buffer, offset, HIGHEST_TIMESTAMP_OFFSET, timeNs);
    }

    private static long timestampMs(final DirectBuffer buffer, final int offset, final int field, final long timeNs)
    {
        return hasTimestamps(buffer, offset) ? buffer.getLong(offset + KAFKA_OFFSET + field, ByteOrder.BIG_ENDIAN) :
            TimeUnit.NANOSECONDS.toMillis(timeNs);
    }

    /**
     * Decompresses a payload. The result is valid until this thread decompresses another batch.
     *
     * @param timeNs the time of storage.
     * @throws IllegalArgumentException if the data is damaged, or longer than {@link #MAX_EXPANDED_LENGTH}.
     */
    public static BatchRecords records(final DirectBuffer buffer, final int offset, final int length, final long timeNs)
    {
        return new BatchRecords(expand(buffer, offset, length), count(buffer, offset),
            timestampMs(buffer, offset, BASE_TIMESTAMP_OFFSET, timeNs), hasTimestamps(buffer, offset));
    }

    private static ByteBuffer expand(final DirectBuffer buffer, final int offset, final int length)
    {
        final byte[] data = new byte[length - HEADER_LENGTH];
        buffer.getBytes(offset + HEADER_LENGTH, data);
        return Decompression.expand(codec(buffer, offset), ByteBuffer.wrap(data), MAX_EXPANDED_LENGTH);
    }

    /**
     * Returns the last {@code wanted} records of a payload as {@link RecordFormat} stores them. If the payload is
     * damaged, this returns the last commands of the batch as they are, which {@link RecordFormat#decode} rejects.
     */
    public static List<byte[]> singleCommands(final byte[] payload, final int wanted)
    {
        final DirectBuffer buffer = new UnsafeBuffer(payload);
        final int first = count(buffer, 0) - wanted;
        final List<byte[]> commands = new ArrayList<>(wanted);
        try
        {
            final BatchRecords records = records(buffer, 0, payload.length, 0);
            long length = 0;
            while (records.next())
            {
                length += records.commandLength();
                if (length > LargeRecord.MAX_LENGTH || !records.isInPlace())
                {
                    return commands(payload, wanted);
                }
                if (records.index() >= first)
                {
                    commands.add(records.record().encode());
                }
            }
            return commands;
        }
        catch (final IllegalArgumentException ex)
        {
            return commands(payload, wanted);
        }
    }

    /** Returns a payload with the same records, not compressed. Throws as {@link #records} does. */
    public static byte[] uncompressed(final DirectBuffer buffer, final int offset, final int length)
    {
        return payload(BatchCodec.NONE, expand(buffer, offset, length), count(buffer, offset),
            timestampMs(buffer, offset, BASE_TIMESTAMP_OFFSET, 0), highestTimestampMs(buffer, offset, 0),
            hasTimestamps(buffer, offset));
    }

    /** Builds a payload from records in Kafka's format, which the codec has already compressed. */
    public static byte[] payload(
        final BatchCodec codec, final ByteBuffer data, final int count, final long baseTimestampMs,
        final long highestTimestampMs, final boolean hasTimestamps)
    {
        final ByteBuffer out = ByteBuffer.allocate(HEADER_LENGTH + data.remaining());
        out.order(ByteOrder.LITTLE_ENDIAN).putInt(MAGIC).putInt(hasTimestamps ? 0 : NO_TIMESTAMPS);
        out.order(ByteOrder.BIG_ENDIAN).putLong(0).putInt(kafkaLength(out.capacity()) - EPOCH_OFFSET).putInt(NONE)
            .put(KAFKA_FORMAT).putInt(0).putShort(codec.id).putInt(count - 1).putLong(baseTimestampMs)
            .putLong(highestTimestampMs).putLong(NONE).putShort((short)NONE).putInt(NONE).putInt(count)
            .put(data.duplicate());
        seal(out, KAFKA_OFFSET);
        return out.array();
    }

    /** Sets the checksum of the Kafka batch that lies between {@code start} and the buffer's position. */
    private static void seal(final ByteBuffer out, final int start)
    {
        final CRC32C checksum = new CRC32C();
        checksum.update(out.slice(start + CODEC_OFFSET, out.position() - start - CODEC_OFFSET));
        out.putInt(start + CHECKSUM_OFFSET, (int)checksum.getValue());
    }

    /** Returns the commands to append for the payload of {@code count} records. */
    public static List<byte[]> commands(final byte[] payload, final int count)
    {
        final byte[][] commands = new byte[count][];
        Arrays.fill(commands, PLACEHOLDER);
        commands[count - 1] = payload;
        return Arrays.asList(commands);
    }

    /** Whether the commands of a batch fit one atomic append. {@code dataLength} is that of the stored records. */
    public static boolean fits(final long dataLength, final int count, final int maxCommandLength)
    {
        return count <= MAX_RECORDS &&
            HEADER_LENGTH + dataLength + (long)count * OrderedLog.ATOMIC_COMMAND_OVERHEAD <= maxCommandLength;
    }

    /** How many bytes {@link #copyForKafka} writes for a payload of this length. */
    public static int kafkaLength(final int length)
    {
        return length - KAFKA_OFFSET;
    }

    /**
     * Writes a payload as a Kafka batch at the position of a big-endian buffer, and advances that position. Records
     * without timestamps get {@code timeNs}, the time of storage.
     */
    public static void copyForKafka(
        final DirectBuffer buffer, final int offset, final int length, final long timeNs, final long baseOffset,
        final int leaderEpoch, final ByteBuffer out)
    {
        final int start = out.position();
        buffer.getBytes(offset + KAFKA_OFFSET, out, kafkaLength(length));
        // The checksum does not cover these two fields.
        out.putLong(start, baseOffset).putInt(start + EPOCH_OFFSET, leaderEpoch);
        if (!hasTimestamps(buffer, offset))
        {
            final long timeMs = TimeUnit.NANOSECONDS.toMillis(timeNs);
            out.putLong(start + BASE_TIMESTAMP_OFFSET, timeMs).putLong(start + HIGHEST_TIMESTAMP_OFFSET, timeMs);
            seal(out, start);
        }
    }
}
