// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.records;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;

import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.BaseRecords;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MutableRecordBatch;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.Records;

import io.synod.OrderedLog;
import io.synod.topics.format.BatchBuilder;
import io.synod.topics.format.BatchCodec;
import io.synod.topics.format.BatchRecords;
import io.synod.topics.format.Decompression;
import io.synod.topics.format.LargeRecord;
import io.synod.topics.format.RecordFormat;
import io.synod.topics.format.StoredBatch;

/** Validates the batch that a Produce request has for one partition, and converts its records to commands. */
final class BatchParser
{
    static final int MAX_EXPANDED_LENGTH = StoredBatch.MAX_EXPANDED_LENGTH;
    static final int MAX_RECORDS = 250_000;

    /** The default of Kafka's {@code max.message.bytes}: 1 MiB, and a batch's offset and length. */
    static final int KAFKA_MAX_LENGTH = (1 << 20) + Records.LOG_OVERHEAD;

    private static final int FIRST_VERSION_WITH_ZSTD = 7;
    private static final int ATTRIBUTES_OFFSET = 21;
    private static final int TRANSACTIONAL = 0x10;

    private final int maxCommandLength;
    private final int tagLength;
    private final long maxLength;

    BatchParser(final int maxCommandLength)
    {
        this(maxCommandLength, 0, LongBatches.ANY_LENGTH);
    }

    /**
     * {@code tagLength} is how many bytes the writer will add to each command that is not a placeholder. {@code
     * maxLength} is the stored length above which the writer will reject a batch.
     */
    BatchParser(final int maxCommandLength, final int tagLength, final long maxLength)
    {
        this.maxCommandLength = maxCommandLength;
        this.tagLength = tagLength;
        this.maxLength = maxLength;
    }

    /** Reads one flag of a batch that has not been validated yet. */
    static boolean isTransactional(final BaseRecords sent)
    {
        return sent instanceof MemoryRecords memory &&
            memory.sizeInBytes() >= DefaultRecordBatch.RECORD_BATCH_OVERHEAD &&
            (memory.buffer().slice().getShort(ATTRIBUTES_OFFSET) & TRANSACTIONAL) != 0;
    }

    /** What a first pass over a batch's records has found. */
    private record Survey(long commandBytes, long highestTimestampMs, boolean lacksTimestamp, boolean isInOrder)
    {
    }

    /** The commands that store a batch: see {@link Batch}. {@code commandBytes} includes the large records. */
    private record Form(List<List<byte[]>> entries, List<LargeWrites.Large> large, long commandBytes)
    {
        static Form ofBatches(final List<List<byte[]>> entries)
        {
            return new Form(
                entries, List.of(), entries.stream().mapToLong(entry -> entry.get(entry.size() - 1).length).sum());
        }

        /** The stubs of large records must follow their fragments closely. */
        boolean hasDistantStubs()
        {
            return !large.isEmpty() && (entries.size() > 1 || LongBatches.lengthOf(entries) > LargeRecord.MAX_DISTANCE);
        }

        boolean fits(final long maxLength)
        {
            return !entries.isEmpty() && !hasDistantStubs() && LongBatches.lengthOf(entries) <= maxLength;
        }

        boolean fitsPacked(final long maxLength)
        {
            return !entries.isEmpty() && LongBatches.packedLengthOf(entries) <= maxLength;
        }
    }

    Batch parse(final BaseRecords sent, final short version, final long maxTimestampMs, final boolean mayStoreBatch)
    {
        return parse(sent, version, maxTimestampMs, mayStoreBatch, false);
    }

    /**
     * Parses a batch. If it is invalid, throws an {@link ApiException} with the error code for the producer.
     *
     * @param mayStoreBatch whether the topic asks for {@link StoredBatch}es. Otherwise they are a last resort.
     * @param needsKeys     whether the topic is compacted.
     */
    Batch parse(
        final BaseRecords sent, final short version, final long maxTimestampMs, final boolean mayStoreBatch,
        final boolean needsKeys)
    {
        try
        {
            final ByteBuffer bytes = sent instanceof MemoryRecords memory ? memory.buffer() : ByteBuffer.allocate(0);
            final DefaultRecordBatch batch = onlyBatchOf(bytes, version);
            final ByteBuffer data = bytes.position(bytes.position() + DefaultRecordBatch.RECORD_BATCH_OVERHEAD);
            final BatchRecords records = new BatchRecords(Decompression.expand(codecOf(batch), data,
                MAX_EXPANDED_LENGTH), batch.countOrNull(), batch.baseTimestamp(), true);
            final Survey survey = survey(records, maxTimestampMs, needsKeys);
            final Form form = formOf(batch, data, records, survey, mayStoreBatch);
            if (form.hasDistantStubs())
            {
                throw Errors.MESSAGE_TOO_LARGE.exception("a record above " + maxCommandLength + " bytes shares its " +
                    "batch with too many others: lower the producer's batch.size");
            }
            final long heapBytes = (long)batch.countOrNull() * OrderedLog.ATOMIC_COMMAND_OVERHEAD + form.commandBytes;
            return new Batch(batch.producerId(), batch.producerEpoch(), batch.baseSequence(), form.entries, form.large,
                heapBytes, survey.highestTimestampMs, survey.lacksTimestamp,
                form.entries.size() > 1 || !fitsAsSingleRecords(batch.countOrNull(), survey));
        }
        catch (final ApiException ex)
        {
            throw ex;
        }
        catch (final Decompression.TooLongException ex)
        {
            throw Errors.MESSAGE_TOO_LARGE.exception(ex.getMessage() + ": lower the producer's batch.size");
        }
        catch (final RuntimeException ex)
        {
            throw invalid("the batch cannot be decoded: " + ex.getMessage());
        }
    }

    /**
     * Chooses the form that the topic asks for. If that fits no entry although Kafka would accept the batch by default,
     * this tries stored batches, first with the producer's codec, and then with gzip, which all consumers can read.
     */
    private Form formOf(
        final DefaultRecordBatch batch, final ByteBuffer data, final BatchRecords records, final Survey survey,
        final boolean mayStoreBatch)
    {
        final List<List<byte[]>> stored = mayStoreBatch ? asBatches(batch, data, records, survey) : List.of();
        final Form usual = stored.isEmpty() ? asSingleRecords(records, survey) : Form.ofBatches(stored);
        if (usual.fits(maxLength) || batch.sizeInBytes() > KAFKA_MAX_LENGTH)
        {
            return usual;
        }
        final Form asSent = stored.isEmpty() ? Form.ofBatches(asDenseBatches(batch, data, records, survey)) : usual;
        if (asSent.fits(maxLength))
        {
            return asSent;
        }
        final Form zipped = Form.ofBatches(rebuild(BatchCodec.GZIP, records));
        // A form that needs no packing comes first, because members of 1.1.0 store it too.
        return zipped.fits(maxLength) ? zipped : Stream.of(asSent, zipped, whole(batch, data, survey))
            .filter(form -> form.fitsPacked(maxLength)).findFirst().orElse(usual);
    }

    /** Records that repeat each other may compress well only together, in a batch that exceeds an ordinary append. */
    private Form whole(final DefaultRecordBatch batch, final ByteBuffer data, final Survey survey)
    {
        final boolean isPossible = survey.isInOrder && !survey.lacksTimestamp &&
            batch.countOrNull() <= StoredBatch.MAX_RECORDS &&
            StoredBatch.HEADER_LENGTH + data.remaining() <= maxCommandLength - tagLength;
        return Form.ofBatches(isPossible ? unchanged(batch, data, survey) : List.of());
    }

    private boolean fitsAsSingleRecords(final long count, final Survey survey)
    {
        return count <= OrderedLog.MAX_ATOMIC_COMMANDS &&
            survey.commandBytes + count * (tagLength + OrderedLog.ATOMIC_COMMAND_OVERHEAD) <= maxCommandLength;
    }

    private static BatchCodec codecOf(final DefaultRecordBatch batch)
    {
        return BatchCodec.withId(batch.compressionType().id);
    }

    private static DefaultRecordBatch onlyBatchOf(final ByteBuffer bytes, final short version)
    {
        final Iterator<MutableRecordBatch> batches = MemoryRecords.readableRecords(bytes.slice()).batchIterator();
        if (!batches.hasNext() || !(batches.next() instanceof DefaultRecordBatch batch) ||
            batch.sizeInBytes() != bytes.remaining() || batch.magic() != RecordBatch.MAGIC_VALUE_V2)
        {
            throw invalid("each partition must have exactly one batch, in the format of Kafka 0.11 and later");
        }
        batch.ensureValid();
        if (batch.compressionType() == CompressionType.ZSTD && version < FIRST_VERSION_WITH_ZSTD)
        {
            throw Errors.UNSUPPORTED_COMPRESSION_TYPE.exception();
        }
        if (batch.isControlBatch() || batch.countOrNull() < 1 ||
            batch.lastOffset() - batch.baseOffset() + 1 != batch.countOrNull() ||
            (batch.hasProducerId() && (batch.baseSequence() < 0 || batch.producerEpoch() < 0)))
        {
            throw invalid("the header of the batch is not one that a producer may send");
        }
        if (batch.countOrNull() > MAX_RECORDS)
        {
            throw Errors.MESSAGE_TOO_LARGE.exception("the batch has more than " + MAX_RECORDS + " records");
        }
        return batch;
    }

    /** Validates all records, without copying any. */
    private static Survey survey(final BatchRecords records, final long maxTimestampMs, final boolean needsKeys)
    {
        long commandBytes = 0;
        long highestMs = RecordBatch.NO_TIMESTAMP;
        boolean lacksTimestamp = false;
        boolean isInOrder = true;
        while (records.next())
        {
            if (needsKeys && !records.hasKey())
            {
                throw invalid("record " + records.index() + " of the batch has no key, and the topic is compacted");
            }
            commandBytes += records.commandLength();
            highestMs = Math.max(highestMs, records.timestampMs());
            lacksTimestamp |= records.timestampMs() < 0;
            isInOrder &= records.isInPlace();
        }
        if (highestMs > maxTimestampMs)
        {
            throw Errors.INVALID_TIMESTAMP.exception("the timestamp " + highestMs +
                " is further ahead of the broker's clock than the topic's " + TimestampLead.CONFIG + " allows");
        }
        if (commandBytes + (records.index() + 1L) * OrderedLog.ATOMIC_COMMAND_OVERHEAD > LargeRecord.MAX_LENGTH)
        {
            throw Errors.MESSAGE_TOO_LARGE.exception("the batch has too many headers");
        }
        return new Survey(commandBytes, highestMs, lacksTimestamp, isInOrder);
    }

    /** Returns the entries that store the records as batches; none if single records are shorter, or necessary. */
    private List<List<byte[]>> asBatches(
        final DefaultRecordBatch batch, final ByteBuffer data, final BatchRecords records, final Survey survey)
    {
        return survey.lacksTimestamp || StoredBatch.HEADER_LENGTH + data.remaining() >= survey.commandBytes ?
            List.of() : asDenseBatches(batch, data, records, survey);
    }

    private List<List<byte[]>> asDenseBatches(
        final DefaultRecordBatch batch, final ByteBuffer data, final BatchRecords records, final Survey survey)
    {
        return survey.isInOrder && !survey.lacksTimestamp &&
            StoredBatch.fits(data.remaining(), batch.countOrNull(), maxCommandLength - tagLength) ?
            unchanged(batch, data, survey) : rebuild(codecOf(batch), records);
    }

    private static List<List<byte[]>> unchanged(
        final DefaultRecordBatch batch, final ByteBuffer data, final Survey survey)
    {
        final int count = batch.countOrNull();
        return List.of(StoredBatch.commands(StoredBatch.payload(
            codecOf(batch), data, count, batch.baseTimestamp(), survey.highestTimestampMs, true), count));
    }

    /**
     * Divides the records among batches that each fit an entry, and compresses them again. Only uncompressed lengths
     * decide where a batch ends, so all gateways agree on that, whatever their compression libraries return.
     */
    private List<List<byte[]>> rebuild(final BatchCodec codec, final BatchRecords records)
    {
        final List<List<byte[]>> entries = new ArrayList<>();
        records.rewind();
        boolean hasNext = records.next();
        while (hasNext)
        {
            final boolean hasTimestamps = records.timestampMs() >= 0;
            final BatchBuilder part = new BatchBuilder(hasTimestamps);
            while (hasNext && (records.timestampMs() >= 0) == hasTimestamps &&
                part.hasSpaceFor(records, maxCommandLength - tagLength))
            {
                part.add(records);
                hasNext = records.next();
            }
            if (part.count() == 0)
            {
                return List.of();
            }
            entries.add(StoredBatch.commands(part.build(codec), part.count()));
        }
        return entries;
    }

    /**
     * Converts the records to commands, grouped by log entry. A batch always splits in the same places, so each entry
     * of a resent batch exactly matches an entry of the first attempt.
     */
    private Form asSingleRecords(final BatchRecords records, final Survey survey)
    {
        final List<LargeWrites.Large> large = new ArrayList<>();
        final List<List<byte[]>> entries = new ArrayList<>();
        List<byte[]> entry = null;
        long entryLength = 0;
        records.rewind();
        while (records.next())
        {
            final RecordFormat record = records.record();
            byte[] command = record.encode();
            if (command.length + tagLength > maxCommandLength)
            {
                large.add(new LargeWrites.Large(records.index(), command, record.timestampMs()));
                command = new byte[LargeRecord.STUB_LENGTH];
            }
            final int length = command.length + tagLength + OrderedLog.ATOMIC_COMMAND_OVERHEAD;
            if (entry == null || entry.size() == OrderedLog.MAX_ATOMIC_COMMANDS ||
                entryLength + length > maxCommandLength)
            {
                entry = new ArrayList<>();
                entries.add(entry);
                entryLength = 0;
            }
            entry.add(command);
            entryLength += length;
        }
        return new Form(entries, large, survey.commandBytes);
    }

    private static ApiException invalid(final String message)
    {
        return Errors.INVALID_RECORD.exception(message);
    }
}
