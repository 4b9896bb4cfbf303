// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.records;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import java.util.Random;
import java.util.stream.Stream;

import org.agrona.concurrent.UnsafeBuffer;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.errors.CorruptRecordException;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.DefaultRecord;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MemoryRecordsBuilder;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;

import io.synod.kafka.protocol.PooledRecords;
import io.synod.topics.format.RecordFormat;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Compares the conversion in place with {@link RecordFormat#decode} and Kafka's own builder. */
class SingleRecordTest
{
    private static final int STORED_MS = 77;
    private static final int PADDING = 3;

    static SingleRecord wrap(final byte[] command)
    {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[PADDING + command.length]);
        buffer.putBytes(PADDING, command);
        return new SingleRecord().wrap(1, STORED_MS * 1_000_000L, buffer, PADDING, command.length);
    }

    /** Returns what a Kafka client reads. */
    static SimpleRecord served(final SingleRecord record)
    {
        final byte[] bytes = new byte[record.length()];
        assertEquals(bytes.length, record.write(new UnsafeBuffer(bytes), 0, 0, record.timestampMs()));
        return new SimpleRecord(DefaultRecord.readFrom(ByteBuffer.wrap(bytes), 0, record.timestampMs(), 0, null));
    }

    private static SimpleRecord expected(final RecordFormat parts)
    {
        return new SimpleRecord(Math.max(-1, parts.timestampMs().orElse(STORED_MS)), parts.key(), parts.value(),
            parts.headers().stream().map(each -> new RecordHeader(each.name(), each.value())).toArray(Header[]::new));
    }

    private static byte[] bytesOrNull(final Random random)
    {
        final byte[] bytes = new byte[random.nextInt(1 << random.nextInt(9))];
        random.nextBytes(bytes);
        return random.nextInt(4) == 0 ? null : bytes;
    }

    private static RecordFormat record(final Random random)
    {
        final List<RecordFormat.Field> headers =
            Stream.generate(() -> new RecordFormat.Field("h".repeat(random.nextInt(3)), bytesOrNull(random)))
                .limit(random.nextInt(3)).toList();
        final OptionalLong timestampMs =
            random.nextBoolean() ? OptionalLong.empty() : OptionalLong.of(random.nextLong() >> random.nextInt(64));
        return new RecordFormat(bytesOrNull(random), headers, timestampMs, bytesOrNull(random));
    }

    @Test
    void aBatchHasTheBytesThatKafkaWouldWrite()
    {
        for (int seed = 0; seed < 300; seed++)
        {
            final Random random = new Random(seed);
            final FetchedRecords fetched = new FetchedRecords(3, needed -> needed + random.nextInt(300));
            final MemoryRecordsBuilder kafka = MemoryRecords.builder(ByteBuffer.allocate(512),
                RecordBatch.MAGIC_VALUE_V2, Compression.NONE, TimestampType.CREATE_TIME, seed, -1, 3);
            long offset = seed;
            for (int left = 1 + random.nextInt(20); left > 0; left--)
            {
                final RecordFormat parts = record(random);
                fetched.add(offset, wrap(parts.encode()));
                kafka.appendWithOffset(offset, expected(parts));
                offset += 1 + random.nextInt(1 << random.nextInt(24));
            }
            kafka.overrideLastOffset(offset - 1);
            assertEquals(kafka.build(), ((PooledRecords)fetched.build(offset - 1)).view(), "seed " + seed);
            fetched.release();
        }
    }

    @Test
    void aChangedCommandIsRejectedExactlyIfItCannotBeDecoded()
    {
        final Random random = new Random(1);
        for (int run = 0; run < 5000; run++)
        {
            final byte[] valid = record(random).encode();
            valid[random.nextInt(Math.min(valid.length, 30))] = (byte)(random.nextInt(7) - 3);
            final byte[] command = Arrays.copyOf(valid, valid.length + random.nextInt(2) * (random.nextInt(9) - 7));
            final RecordFormat parts;
            try
            {
                parts = RecordFormat.decode(new UnsafeBuffer(command), 0, command.length);
            }
            catch (final IllegalArgumentException ex)
            {
                assertTrue(assertThrows(CorruptRecordException.class, () -> wrap(command), "run " + run)
                    .getMessage().endsWith(ex.getMessage()));
                continue;
            }
            assertEquals(expected(parts), served(wrap(command)), "run " + run);
        }
    }
}
