// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.format;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

import org.agrona.concurrent.UnsafeBuffer;

import io.synod.fuzz.FuzzTarget;
import io.synod.fuzz.Messages;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Fuzzes one command of a topic's partition, as consumers read it: a single record, or a stored batch. Any client that
 * may append can store one. A record has exactly one encoding, and all ways to read or rebuild a batch must agree.
 */
class StoredRecordsFuzzTest extends FuzzTarget
{
    private static final int LENGTH_OFFSET = 16;
    private static final int LAST_DELTA_OFFSET = 31;
    private static final long TIME_NS = 1_800_000_000_000_000_000L;

    /** A command, which the target does not change. */
    private static final int AS_IT_IS = 0;
    /** A payload, in which the target repairs the fields that repeat its length and its number of records. */
    private static final int REPAIR = 1;
    private static final int TAGS = 2;

    @Override
    protected List<byte[]> seeds()
    {
        final List<RecordFormat.Field> headers = List.of(new ProducerMark(7, 2, 1).toHeader(),
            new RecordFormat.Field("größe", new byte[]{-1}), new RecordFormat.Field("größe", null));
        final List<RecordFormat> records = List.of(
            new RecordFormat(null, headers.subList(0, 1), OptionalLong.empty(), new byte[60]),
            new RecordFormat(RecordFormat.utf8("key"), headers, OptionalLong.of(1000), RecordFormat.utf8("value")),
            new RecordFormat(new byte[0], List.of(), OptionalLong.of(5), null));
        final List<byte[]> seeds = new ArrayList<>();
        for (final RecordFormat record : records)
        {
            seeds.add(Messages.tagged(AS_IT_IS, record.encode()));
            seeds.add(Messages.tagged(AS_IT_IS, new TransactionTag(1, (short)2, 3).wrap(record.encode())));
        }
        for (final BatchCodec codec : BatchCodec.values())
        {
            final BatchBuilder timed = new BatchBuilder(true);
            final BatchBuilder untimed = new BatchBuilder(false);
            records.forEach(timed::add);
            untimed.add(records.get(0));
            seeds.add(Messages.tagged(REPAIR, timed.build(codec)));
            seeds.add(Messages.tagged(REPAIR, untimed.build(codec)));
        }
        return seeds;
    }

    /** The output buffer doubles until it exceeds the limit, and the target expands a batch several times. */
    @Override
    protected long maxAllocatedBytes()
    {
        return 12L * StoredBatch.MAX_EXPANDED_LENGTH;
    }

    @Override
    protected boolean accepts(final byte[] input)
    {
        final byte[] tagged = Messages.untagged(input);
        final byte[] command = Arrays.copyOfRange(
            tagged, TransactionTag.lengthIn(new UnsafeBuffer(tagged), 0, tagged.length), tagged.length);
        final UnsafeBuffer buffer = new UnsafeBuffer(command);
        if (Messages.tagOf(input, TAGS) == REPAIR && command.length > StoredBatch.HEADER_LENGTH)
        {
            ByteBuffer.wrap(command).putInt(LENGTH_OFFSET, command.length - LENGTH_OFFSET - Integer.BYTES)
                .putInt(LAST_DELTA_OFFSET, StoredBatch.count(buffer, 0) - 1);
        }
        final boolean isRecord = isRecord(command);
        if (!StoredBatch.isPayload(buffer, 0, command.length))
        {
            return isRecord;
        }

        assertFalse(isRecord);
        final int count = StoredBatch.count(buffer, 0);
        final List<byte[]> singles = StoredBatch.singleCommands(command, count);
        final Optional<List<ByteBuffer>> records = recordsOf(command);
        assertEquals(count, singles.size());
        assertEquals(records.orElse(wrapped(StoredBatch.commands(command, count))), wrapped(singles));
        if (records.isPresent())
        {
            singles.forEach(single -> assertTrue(isRecord(single)));
            assertEquals(records.get().subList(count - 1, count), wrapped(StoredBatch.singleCommands(command, 1)));
            assertEquals(records, recordsOf(StoredBatch.uncompressed(buffer, 0, command.length)));
            assertEquals(records, recordsOf(rebuilt(buffer)));
        }
        return records.isPresent();
    }

    private static boolean isRecord(final byte[] command)
    {
        final RecordFormat record;
        try
        {
            record = RecordFormat.decode(new UnsafeBuffer(command), 0, command.length);
        }
        catch (final IllegalArgumentException ex)
        {
            return false;
        }
        assertArrayEquals(command, record.encode());
        ProducerMark.of(record).ifPresent(mark -> assertTrue(mark.number() > 0 && mark.partitions() > 0));
        return true;
    }

    /** Returns the records of a payload as single commands; empty if it is damaged. */
    private static Optional<List<ByteBuffer>> recordsOf(final byte[] payload)
    {
        final List<byte[]> commands = new ArrayList<>();
        try
        {
            final BatchRecords records = StoredBatch.records(new UnsafeBuffer(payload), 0, payload.length, TIME_NS);
            while (records.next())
            {
                if (!records.isInPlace())
                {
                    return Optional.empty();
                }
                assertEquals(records.hasKey(), records.record().key() != null);
                commands.add(records.record().encode());
            }
            return Optional.of(wrapped(commands));
        }
        catch (final IllegalArgumentException ex)
        {
            return Optional.empty();
        }
    }

    private static byte[] rebuilt(final UnsafeBuffer payload)
    {
        final BatchBuilder builder = new BatchBuilder(payload.getByte(Integer.BYTES) == 0);
        final BatchRecords records = StoredBatch.records(payload, 0, payload.capacity(), TIME_NS);
        while (records.next())
        {
            builder.add(records);
        }
        return builder.build(StoredBatch.codec(payload, 0));
    }

    private static List<ByteBuffer> wrapped(final List<byte[]> commands)
    {
        return commands.stream().map(ByteBuffer::wrap).toList();
    }
}
