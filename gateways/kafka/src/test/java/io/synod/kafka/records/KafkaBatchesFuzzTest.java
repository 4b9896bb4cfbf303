// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.records;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;

import org.agrona.concurrent.UnsafeBuffer;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.internal.BaseRecords;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.common.utils.internals.ByteBufferOutputStream;

import io.synod.OrderedLog;
import io.synod.fuzz.FuzzTarget;
import io.synod.fuzz.Messages;
import io.synod.kafka.protocol.PooledRecords;
import io.synod.topics.format.StoredBatch;
import io.synod.topics.format.TransactionTag;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Fuzzes the record batch of a Produce request, with its length and checksum repaired. If the gateway accepts a batch,
 * Kafka's reader must find the same records in it as in the Fetch response that the gateway builds from the log.
 */
class KafkaBatchesFuzzTest extends FuzzTarget
{
    private static final int HEADER_LENGTH = DefaultRecordBatch.RECORD_BATCH_OVERHEAD;
    private static final int ATTRIBUTES_OFFSET = 21;
    private static final int CODEC_BITS = 0x07;
    private static final int LOG_APPEND_TIME = 0x08;
    /** So short that small inputs have split batches and large records. */
    private static final int MAX_COMMAND_LENGTH = 1000;
    private static final long NOW_MS = 1_800_000_000_000L;
    private static final long MAX_TIMESTAMP_MS = TimestampLead.DEFAULT.maxTimestampMs(NOW_MS);

    // The bits of the input's tag.
    /** The target compresses the records, so that mutations of them get past the codec. */
    private static final int COMPRESS = 1;
    private static final int MAY_STORE_BATCH = 2;
    private static final int NEEDS_KEYS = 4;
    private static final int IN_TRANSACTION = 8;
    private static final int OLD_VERSION = 16;
    private static final int TAGS = 32;

    @Override
    protected List<byte[]> seeds()
    {
        final Header[] headers = {new RecordHeader("trace", new byte[]{1, 2}), new RecordHeader("trace", null)};
        final SimpleRecord[] few = {
            new SimpleRecord(NOW_MS, "key".getBytes(UTF_8), "value".repeat(9).getBytes(UTF_8), headers),
            new SimpleRecord(NOW_MS - 5, new byte[0], null)};
        final SimpleRecord[] many = IntStream.range(0, 30)
            .mapToObj(index -> new SimpleRecord(NOW_MS + index, null, new byte[index])).toArray(SimpleRecord[]::new);
        // Only these are stored as they arrive: the few are shorter as single records, and the many must be split.
        final SimpleRecord[] some = Arrays.copyOf(many, 10);
        final SimpleRecord[] large = {new SimpleRecord(new byte[MAX_COMMAND_LENGTH]), few[0]};
        final List<byte[]> seeds = new ArrayList<>();
        for (final CompressionType type : CompressionType.values())
        {
            final Compression codec = Compression.of(type).build();
            seeds.add(seed(MAY_STORE_BATCH | NEEDS_KEYS, MemoryRecords.withRecords(codec, few)));
            seeds.add(seed(MAY_STORE_BATCH, MemoryRecords.withIdempotentRecords(codec, 7, (short)1, 5, many)));
            seeds.add(seed(MAY_STORE_BATCH, MemoryRecords.withRecords(codec, some)));
            seeds.add(seed(IN_TRANSACTION, MemoryRecords.withTransactionalRecords(codec, 7, (short)1, 5, large)));
            final byte[] plain = seed(COMPRESS | MAY_STORE_BATCH, MemoryRecords.withRecords(Compression.NONE, some));
            ByteBuffer.wrap(plain).putShort(1 + ATTRIBUTES_OFFSET, type.id);
            seeds.add(plain);
        }
        return seeds;
    }

    private static byte[] seed(final int tag, final MemoryRecords batch)
    {
        return Messages.tagged(tag, Utils.toArray(batch.buffer()));
    }

    /** The output buffer doubles until it exceeds the limit. Kafka's reader and this target then copy the records. */
    @Override
    protected long maxAllocatedBytes()
    {
        return 8L * BatchParser.MAX_EXPANDED_LENGTH;
    }

    @Override
    protected boolean accepts(final byte[] input) throws IOException
    {
        final int tag = Messages.tagOf(input, TAGS);
        final byte[] bytes = (tag & COMPRESS) == 0 ? Messages.untagged(input) : compressed(Messages.untagged(input));
        final int tagLength = (tag & IN_TRANSACTION) == 0 ? 0 : TransactionTag.LENGTH;
        final short version = (short)((tag & OLD_VERSION) == 0 ? 9 : 3);
        final MemoryRecords sent = sealed(bytes);
        final boolean isTransactional = BatchParser.isTransactional(sent);
        final Batch batch;
        try
        {
            batch = new BatchParser(MAX_COMMAND_LENGTH, tagLength, LongBatches.ANY_LENGTH)
                .parse(sent, version, MAX_TIMESTAMP_MS, (tag & MAY_STORE_BATCH) != 0, (tag & NEEDS_KEYS) != 0);
        }
        catch (final ApiException ex)
        {
            return false;
        }

        // A producer cannot choose the type of its timestamps.
        bytes[ATTRIBUTES_OFFSET + 1] &= (byte)~LOG_APPEND_TIME;
        final RecordBatch original = sealed(bytes).firstBatch();
        final List<SimpleRecord> expected = new ArrayList<>();
        long highestMs = RecordBatch.NO_TIMESTAMP;
        for (final Record record : original)
        {
            expected.add(new SimpleRecord(record.timestamp() < 0 ? NOW_MS : record.timestamp(),
                record.key(), record.value(), record.headers()));
            highestMs = Math.max(highestMs, record.timestamp());
            assertTrue(record.hasKey() || (tag & NEEDS_KEYS) == 0);
        }
        assertEquals(expected, fetched(batch));
        assertEquals(List.of(original.isTransactional(), original.producerId(), original.baseSequence(), highestMs),
            List.of(isTransactional, batch.producerId(), batch.firstSequence(), batch.highestTimestampMs()));
        assertTrue(highestMs <= MAX_TIMESTAMP_MS);
        batch.entries().forEach(entry -> assertFits(entry, tagLength));
        return true;
    }

    private static byte[] compressed(final byte[] plain) throws IOException
    {
        final int codec = plain.length < HEADER_LENGTH ? 0 : plain[ATTRIBUTES_OFFSET + 1] & CODEC_BITS;
        if (codec == 0 || codec > CompressionType.ZSTD.id)
        {
            return plain;
        }
        final ByteBufferOutputStream batch = new ByteBufferOutputStream(plain.length);
        batch.write(plain, 0, HEADER_LENGTH);
        try (OutputStream out =
            Compression.of(CompressionType.forId(codec)).build().wrapForOutput(batch, RecordBatch.MAGIC_VALUE_V2))
        {
            out.write(plain, HEADER_LENGTH, plain.length - HEADER_LENGTH);
        }
        return Utils.toArray(batch.buffer().flip());
    }

    private static MemoryRecords sealed(final byte[] bytes)
    {
        final ByteBuffer batch = ByteBuffer.wrap(bytes);
        if (bytes.length >= ATTRIBUTES_OFFSET)
        {
            final CRC32C checksum = new CRC32C();
            checksum.update(bytes, ATTRIBUTES_OFFSET, bytes.length - ATTRIBUTES_OFFSET);
            batch.putInt(Long.BYTES, bytes.length - Long.BYTES - Integer.BYTES)
                .putInt(DefaultRecordBatch.CRC_OFFSET, (int)checksum.getValue());
        }
        return MemoryRecords.readableRecords(batch);
    }

    /** A command of its own needs no space for its length. */
    private static void assertFits(final List<byte[]> entry, final int tagLength)
    {
        final int overhead = entry.size() == 1 ? 0 : OrderedLog.ATOMIC_COMMAND_OVERHEAD;
        assertTrue(entry.stream().mapToInt(command -> overhead + (command.length == 0 ? 0 : tagLength + command.length))
            .sum() <= MAX_COMMAND_LENGTH);
    }

    /** Returns what a Kafka consumer reads from the commands of a batch. */
    private static List<SimpleRecord> fetched(final Batch batch)
    {
        final List<byte[]> commands = new ArrayList<>();
        batch.entries().forEach(commands::addAll);
        batch.large().forEach(large -> commands.set(large.index(), large.command()));
        final long nowNs = TimeUnit.MILLISECONDS.toNanos(NOW_MS);
        final FetchedRecords response = new FetchedRecords(1, needed -> 2 * needed);
        try
        {
            for (int offset = 0; offset < commands.size(); offset++)
            {
                final UnsafeBuffer command = new UnsafeBuffer(commands.get(offset));
                final int length = command.capacity();
                if (StoredBatch.isPayload(command, 0, length))
                {
                    response.addBatch(offset + 1L - StoredBatch.count(command, 0), nowNs, command, 0, length);
                }
                else if (!StoredBatch.isPlaceholder(length))
                {
                    response.add(offset, new SingleRecord().wrap(offset + 1L, nowNs, command, 0, length));
                }
            }
            final BaseRecords built = response.build(commands.size() - 1L);
            return recordsOf(built instanceof PooledRecords pooled ? pooled.view() : (MemoryRecords)built);
        }
        finally
        {
            response.release();
        }
    }

    private static List<SimpleRecord> recordsOf(final MemoryRecords response)
    {
        final List<SimpleRecord> records = new ArrayList<>();
        // The records must outlive the pooled memory.
        for (final RecordBatch batch :
            MemoryRecords.readableRecords(ByteBuffer.wrap(Utils.toArray(response.buffer()))).batches())
        {
            batch.ensureValid();
            long highestMs = RecordBatch.NO_TIMESTAMP;
            for (final Record record : batch)
            {
                assertEquals(records.size(), record.offset());
                records.add(new SimpleRecord(record));
                highestMs = Math.max(highestMs, record.timestamp());
            }
            assertEquals(highestMs, batch.maxTimestamp());
        }
        return records;
    }
}
