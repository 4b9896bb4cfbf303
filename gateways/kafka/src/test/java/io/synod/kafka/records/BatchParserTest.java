// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.records;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

import org.agrona.concurrent.UnsafeBuffer;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.xerial.snappy.Snappy;

import io.synod.OrderedLog;
import io.synod.topics.format.BatchCodec;
import io.synod.topics.format.StoredBatch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class BatchParserTest
{
    private static final short VERSION = 9;
    private static final int MAX_COMMAND_LENGTH = 4096;
    private static final long NOW_MS = 1_000_000;

    private final BatchParser parser = new BatchParser(MAX_COMMAND_LENGTH);

    private static MemoryRecords batchOf(final CompressionType type, final SimpleRecord... records)
    {
        return MemoryRecords.withRecords(Compression.of(type).build(), records);
    }

    private static byte[] bytesOrNull(final Random random)
    {
        final byte[] bytes = new byte[random.nextInt(200)];
        random.nextBytes(bytes);
        return random.nextInt(5) == 0 ? null : bytes;
    }

    private static SimpleRecord[] randomRecords(final Random random)
    {
        return Stream.generate(() -> new SimpleRecord(random.nextLong(NOW_MS), bytesOrNull(random), bytesOrNull(random),
            Stream.generate(() -> new RecordHeader("ä" + random.nextInt(2), bytesOrNull(random)))
            .limit(random.nextInt(3)).toArray(Header[]::new))).limit(1 + random.nextInt(40))
            .toArray(SimpleRecord[]::new);
    }

    private Errors errorOf(final MemoryRecords batch)
    {
        return Errors.forException(assertThrows(ApiException.class, () -> parser.parse(batch, VERSION, NOW_MS, false)));
    }

    /** Repairs the length and the checksum of a batch that a test has changed. */
    private static MemoryRecords sealed(final ByteBuffer batch)
    {
        final int from = DefaultRecordBatch.CRC_OFFSET + Integer.BYTES;
        final CRC32C checksum = new CRC32C();
        checksum.update(batch.slice(from, batch.limit() - from));
        batch.putInt(Long.BYTES, batch.limit() - Long.BYTES - Integer.BYTES)
            .putInt(DefaultRecordBatch.CRC_OFFSET, (int)checksum.getValue());
        return MemoryRecords.readableRecords(batch);
    }

    private static MemoryRecords withBody(final CompressionType type, final byte[] body)
    {
        final ByteBuffer header =
            batchOf(type, new SimpleRecord(1, new byte[1])).buffer().limit(DefaultRecordBatch.RECORD_BATCH_OVERHEAD);
        return sealed(ByteBuffer.allocate(header.remaining() + body.length).put(header).put(body).flip());
    }

    @ParameterizedTest
    @EnumSource(CompressionType.class)
    void recordsComeBackUnchangedFromEntriesThatFit(final CompressionType type)
    {
        for (int seed = 0; seed < 50; seed++)
        {
            final SimpleRecord[] records = randomRecords(new Random(seed));
            final List<List<byte[]>> entries = parser.parse(batchOf(type, records), VERSION, NOW_MS, false).entries();

            assertEquals(List.of(records), entries.stream().flatMap(List::stream).map(command ->
                SingleRecordTest.served(SingleRecordTest.wrap(command)))
                .toList(), "seed " + seed);
            for (final List<byte[]> entry : entries)
            {
                assertTrue(entry.stream().mapToInt(command -> command.length + OrderedLog.ATOMIC_COMMAND_OVERHEAD)
                    .sum() <= MAX_COMMAND_LENGTH, "seed " + seed);
            }
        }
    }

    /** Reads a parsed batch as Kafka's consumer would get it. Any stored batch must fit an entry. */
    private static List<SimpleRecord> served(final Batch batch)
    {
        final List<SimpleRecord> records = new ArrayList<>();
        for (final List<byte[]> entry : batch.entries())
        {
            final UnsafeBuffer last = new UnsafeBuffer(entry.get(entry.size() - 1));
            if (!StoredBatch.isPayload(last, 0, last.capacity()))
            {
                entry.forEach(command ->
                    records.add(SingleRecordTest.served(SingleRecordTest.wrap(command))));
                continue;
            }
            final ByteBuffer out = ByteBuffer.allocate(StoredBatch.kafkaLength(last.capacity()));
            StoredBatch.copyForKafka(last, 0, last.capacity(), 0, records.size(), 3, out);
            final RecordBatch read = MemoryRecords.readableRecords(out.flip()).firstBatch();
            read.ensureValid();
            long highestMs = -1;
            for (final Record record : read)
            {
                assertEquals(records.size(), record.offset());
                records.add(new SimpleRecord(record));
                highestMs = Math.max(highestMs, record.timestamp());
            }
            assertEquals(List.of(entry.size(), highestMs, TimestampType.CREATE_TIME),
                List.of(read.countOrNull(), read.maxTimestamp(), read.timestampType()));
            assertTrue(last.capacity() + entry.size() * OrderedLog.ATOMIC_COMMAND_OVERHEAD <= MAX_COMMAND_LENGTH);
        }
        return records;
    }

    @ParameterizedTest
    @EnumSource(CompressionType.class)
    void kafkaReadsTheSameRecordsFromStoredBatches(final CompressionType type)
    {
        int split = 0;
        for (int seed = 0; seed < 50; seed++)
        {
            final SimpleRecord[] records = randomRecords(new Random(seed));
            final Batch batch = parser.parse(batchOf(type, records), VERSION, NOW_MS, true);
            assertEquals(List.of(records), served(batch), "seed " + seed);
            split += batch.isSplit() && batch.entries().get(0).get(0).length == 0 ? 1 : 0;
        }
        assertTrue(split > 10, "only " + split + " were split");
    }

    @ParameterizedTest
    @EnumSource(CompressionType.class)
    void kafkaCanReadEveryDamagedBatchThatIsStored(final CompressionType type)
    {
        int stored = 0;
        for (int seed = 0; seed < 400; seed++)
        {
            final Random random = new Random(seed);
            final SimpleRecord[] records = new SimpleRecord[20];
            Arrays.setAll(records, index -> new SimpleRecord(index, new byte[]{(byte)index}, new byte[20]));
            final ByteBuffer bytes = batchOf(type, records).buffer();
            bytes.put(random.nextInt(Math.min(bytes.limit(), 120)), (byte)random.nextInt());
            final Batch singles;
            try
            {
                singles = parser.parse(sealed(bytes), VERSION, NOW_MS, false);
            }
            catch (final ApiException ex)
            {
                continue;
            }
            assertEquals(served(singles), served(parser.parse(sealed(bytes), VERSION, NOW_MS, true)), "seed " + seed);
            stored++;
        }
        assertTrue(stored > 50, "only " + stored + " were stored");
    }

    @Test
    void aBatchWithMoreRecordsThanAnEntryStaysCompressed()
    {
        final SimpleRecord[] records = new SimpleRecord[10_000];
        Arrays.fill(records, new SimpleRecord(1, new byte[50]));
        final Batch batch =
            new BatchParser(1 << 20).parse(batchOf(CompressionType.ZSTD, records), VERSION, NOW_MS, true);

        assertEquals(List.of(8000, 2000), batch.entries().stream().map(List::size).toList());
        assertEquals(BatchCodec.ZSTD, StoredBatch.codec(new UnsafeBuffer(batch.entries().get(1).get(1999)), 0));
    }

    @ParameterizedTest
    @EnumSource(CompressionType.class)
    void aDamagedBatchIsParsedOrGetsAnErrorCode(final CompressionType type)
    {
        int rejected = 0;
        for (int seed = 0; seed < 300; seed++)
        {
            final Random random = new Random(seed);
            final ByteBuffer bytes = batchOf(type, randomRecords(random)).buffer();
            random.ints(1 + random.nextInt(4), 0, Math.min(bytes.limit(), random.nextBoolean() ? 90 : 9000))
                .forEach(index -> bytes.put(index, (byte)random.nextInt()));
            try
            {
                assertFalse(parser.parse(sealed(bytes), VERSION, NOW_MS, false).entries().isEmpty());
            }
            catch (final ApiException ex)
            {
                assertNotEquals(Errors.UNKNOWN_SERVER_ERROR, Errors.forException(ex), "seed " + seed);
                rejected++;
            }
        }
        assertTrue(rejected > 50, "only " + rejected + " were rejected");
    }

    @ParameterizedTest
    @EnumSource(value = CompressionType.class, names = "NONE", mode = EnumSource.Mode.EXCLUDE)
    void stopsDecompressingAtTheLimit(final CompressionType type)
    {
        final SimpleRecord[] records = new SimpleRecord[BatchParser.MAX_EXPANDED_LENGTH / 4000 + 1];
        Arrays.fill(records, new SimpleRecord(1, new byte[4000]));
        assertEquals(Errors.MESSAGE_TOO_LARGE, errorOf(batchOf(type, records)));
    }

    @Test
    void doesNotAllocateWhatTheDataAnnounces()
    {
        final byte[] twoGibibytes = {-2, -1, -1, -1, 7};
        // Snappy rejects a length that so few bytes cannot expand to.
        assertEquals(Errors.INVALID_RECORD, errorOf(withBody(CompressionType.SNAPPY, twoGibibytes)));
        assertEquals(Errors.INVALID_RECORD, errorOf(withBody(CompressionType.NONE, twoGibibytes)));
    }

    @Test
    void readsABareSnappyBlock() throws IOException
    {
        final ByteBuffer plain = batchOf(CompressionType.NONE, new SimpleRecord(1, new byte[9])).buffer();
        final byte[] block = Snappy.compress(
            Utils.toArray(plain.position(DefaultRecordBatch.RECORD_BATCH_OVERHEAD)));
        assertEquals(1, parser.parse(withBody(CompressionType.SNAPPY, block), VERSION, NOW_MS, false).count());
    }

    @Test
    void rejectsAWrongChecksumAndAnyNumberOfBatchesButOne()
    {
        final ByteBuffer one = batchOf(CompressionType.NONE, new SimpleRecord(1, new byte[9])).buffer();
        final ByteBuffer two = ByteBuffer.allocate(2 * one.limit()).put(one.duplicate()).put(one.duplicate()).flip();
        assertEquals(Errors.INVALID_RECORD, errorOf(MemoryRecords.readableRecords(two)));
        assertEquals(Errors.INVALID_RECORD, errorOf(MemoryRecords.EMPTY));
        assertEquals(Errors.CORRUPT_MESSAGE, errorOf(MemoryRecords.readableRecords(one.put(one.limit() - 2, (byte)1))));
    }
}
