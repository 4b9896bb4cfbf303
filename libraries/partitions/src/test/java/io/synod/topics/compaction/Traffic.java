// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.compaction;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.Random;
import java.util.function.LongFunction;
import java.util.stream.IntStream;

import io.synod.topics.format.BatchBuilder;
import io.synod.topics.format.BatchCodec;
import io.synod.topics.format.LargeRecord;
import io.synod.topics.format.RecordFormat;
import io.synod.topics.format.StoredBatch;
import io.synod.topics.format.TransactionTag;

/** One writer's random commands: everything that a partition can contain. */
final class Traffic
{
    private static final int FRAGMENT_LENGTH = 150;

    private final Random random;
    private final int keys;
    private final long producerId;
    /** The remaining appends of a run of large records, given the sequence of its first fragment. */
    private final Queue<LongFunction<List<byte[]>>> run = new ArrayDeque<>();
    private long runSequence;
    private long transactions;
    private TransactionTag tag;

    Traffic(final Random random, final int keys)
    {
        this.random = random;
        this.keys = keys;
        producerId = random.nextLong();
    }

    /** Returns the commands of the next append. */
    List<byte[]> next()
    {
        final int choice = random.nextInt(100);
        if (choice < 2)
        {
            onFailed();
        }
        if (!run.isEmpty())
        {
            return run.remove().apply(runSequence);
        }
        if (tag != null && choice < 30)
        {
            final List<byte[]> markers = Collections.nCopies(1 + choice / 25, tag.marker(random.nextBoolean(), 1));
            tag = null;
            return markers;
        }
        if (tag == null && choice < 20)
        {
            // A tag may return after its marker, as it does after a restore.
            transactions += random.nextInt(2);
            tag = new TransactionTag(producerId, (short)1, transactions);
        }
        return switch (random.nextInt(12))
        {
            case 0, 1 -> tagged(batch());
            case 2 -> beginRun();
            case 3 -> tagged(garbage());
            default -> tagged(List.of(record(random.nextInt(40)).encode()));
        };
    }

    /** Reports the sequence of the last append's first command. */
    void onAppended(final long sequence)
    {
        runSequence = runSequence == 0 ? sequence : runSequence;
    }

    /** Gives up the current run, whose fragments then stay unused. */
    void onFailed()
    {
        run.clear();
    }

    private List<byte[]> tagged(final List<byte[]> commands)
    {
        return tag == null ? commands : commands.stream().map(tag::wrap).toList();
    }

    private RecordFormat record(final int length)
    {
        final byte[] value = new byte[length];
        Arrays.fill(value, (byte)random.nextInt());
        if (random.nextBoolean())
        {
            random.nextBytes(value);
        }
        return new RecordFormat(random.nextInt(30) == 0 ? null :
            RecordFormat.utf8("k".repeat(random.nextInt(2) * 9) + random.nextInt(keys)),
            random.nextInt(4) > 0 ? List.of() :
                List.of(new RecordFormat.Field("h", new byte[]{(byte)random.nextInt()})),
            OptionalLong.of(random.nextInt(1000)), length < 8 ? null : value);
    }

    private List<byte[]> batch()
    {
        final BatchBuilder builder = new BatchBuilder(true);
        for (int count = 1 + random.nextInt(6); count > 0; count--)
        {
            builder.add(record(random.nextInt(40)));
        }
        return StoredBatch.commands(
            builder.build(random.nextBoolean() ? BatchCodec.LZ4 : BatchCodec.NONE), builder.count());
    }

    private List<byte[]> beginRun()
    {
        final List<LargeRecord> records = new ArrayList<>();
        int position = 0;
        for (int count = 1 + random.nextInt(2); count > 0; count--)
        {
            final byte[] command = record(100 + random.nextInt(500)).encode();
            final LargeRecord record = new LargeRecord(0, position, command.length, OptionalLong.empty());
            position += command.length;
            records.add(record);
            IntStream.iterate(
                0, from -> from < command.length, from -> from + FRAGMENT_LENGTH - LargeRecord.HEADER_LENGTH)
                .forEach(from ->
                    run.add(first -> List.of(record.startingAt(first).fragment(command, from, FRAGMENT_LENGTH))));
        }
        run.add(first -> tagged(records.stream().map(record -> record.startingAt(first).stub()).toList()));
        runSequence = 0;
        return run.remove().apply(0);
    }

    private List<byte[]> garbage()
    {
        final byte[] record = record(20).encode();
        final List<byte[]> batch = batch();
        final byte[] payload = batch.get(batch.size() - 1);
        return switch (random.nextInt(5))
        {
            case 0 -> List.of(new byte[0]);
            case 1 -> List.of(Arrays.copyOf(record, 1 + random.nextInt(record.length)));
            case 2 -> List.of(payload);
            case 3 -> List.of(new LargeRecord(1, 1 << 20, 10, OptionalLong.empty()).stub());
            default ->
            {
                payload[StoredBatch.HEADER_LENGTH] ^= 0x55;
                yield batch;
            }
        };
    }
}
