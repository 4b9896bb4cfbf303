// SPDX-License-Identifier: Apache-2.0
package io.synod.topics;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.CommandHandler;
import io.synod.LogOptions;
import io.synod.Subscription;
import io.synod.simulator.mutant.TestScript;
import io.synod.topics.compaction.CompactedReader;
import io.synod.topics.compaction.Compaction;
import io.synod.topics.compaction.Scan;
import io.synod.topics.format.BatchBuilder;
import io.synod.topics.format.BatchCodec;
import io.synod.topics.format.LargeRecord;
import io.synod.topics.format.RecordFormat;
import io.synod.topics.format.StoredBatch;
import io.synod.topics.format.TransactionTag;
import io.synod.topics.reading.Isolation;
import io.synod.topics.reading.PartitionCursor;
import io.synod.topics.reading.PartitionSource;
import io.synod.topics.reading.Progress;
import io.synod.topics.reading.RecordSink;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Writes random partitions with every kind of command. From any start, a cursor must deliver exactly the committed
 * records, although commands arrive late, the journal is truncated, memory is short, and the sink declines.
 */
@Tag("once")
public final class PartitionCursorTest
{
    public static TestScript.Result run(final long seed) throws Exception
    {
        return TestScript.run(PartitionCursorTest.class);
    }

    @Test
    void deliversEachCommittedRecordOnceAndInOrder() throws IOException
    {
        final long firstSeed = Long.getLong("synod.seed", 1);
        for (long seed = firstSeed; seed < firstSeed + Integer.getInteger("synod.seeds", 150); seed++)
        {
            try (CompactedLogFake log = new CompactedLogFake(
                Path.of(System.getProperty("java.io.tmpdir")), Compaction.on(LogOptions.defaults())))
            {
                final Random random = new Random(seed);
                final NavigableMap<Long, String> expected = new Writer(log, random).write();
                if (seed % 10 == 0)
                {
                    log.compact();
                }
                for (int read = 0; read < 4; read++)
                {
                    new Reader(log, random, expected, "seed " + seed).readAll();
                }
            }
        }
    }

    /** Each key is unique, so compaction removes no record. */
    private static final class Writer
    {
        private final NavigableMap<Long, String> expected = new TreeMap<>();
        /** The markers and stubs that are still to be written. */
        private final List<Runnable> later = new ArrayList<>();
        private final CompactedLogFake log;
        private final Random random;
        private int number;

        Writer(final CompactedLogFake log, final Random random)
        {
            this.log = log;
            this.random = random;
        }

        NavigableMap<Long, String> write()
        {
            for (int step = 0; step < 30 || !later.isEmpty(); step++)
            {
                if (!later.isEmpty() && (step >= 30 || random.nextInt(3) == 0))
                {
                    later.remove(random.nextInt(later.size())).run();
                }
                else if (random.nextInt(3) == 0)
                {
                    final TransactionTag tag = new TransactionTag(1, (short)0, step);
                    final boolean isCommit = random.nextBoolean();
                    writeAny(tag::wrap, isCommit, () -> later.add(() -> log.add(List.of(tag.marker(isCommit, 1)))));
                }
                else
                {
                    writeAny(UnaryOperator.identity(), true, () -> {});
                }
            }
            return expected;
        }

        private void writeAny(final UnaryOperator<byte[]> tag, final boolean isVisible, final Runnable then)
        {
            final byte[] record = nextRecord();
            switch (random.nextInt(4))
            {
                case 0 -> add(List.of(tag.apply(record)), isVisible ? List.of(record) : List.of());
                case 1 -> add(List.of(), List.of());
                case 2 -> writeBatch(tag, isVisible);
                default ->
                {
                    final LargeRecord large = new LargeRecord(log.end(), 0, record.length, OptionalLong.empty());
                    log.add(List.of(large.startingAt(0).fragment(record, 0, LargeRecord.HEADER_LENGTH + 5)));
                    later.add(() ->
                    {
                        add(List.of(large.fragment(record, 5, 100), tag.apply(large.stub())),
                            isVisible ? List.of(record) : List.of());
                        then.run();
                    });
                    return;
                }
            }
            then.run();
        }

        private void writeBatch(final UnaryOperator<byte[]> tag, final boolean isVisible)
        {
            final BatchBuilder batch = new BatchBuilder(false);
            final List<byte[]> records = new ArrayList<>();
            for (int left = 1 + random.nextInt(9); left > 0; left--)
            {
                final byte[] record = nextRecord();
                records.add(record);
                batch.add(RecordFormat.decode(new UnsafeBuffer(record), 0, record.length));
            }
            add(StoredBatch.commands(tag.apply(batch.build(BatchCodec.NONE)), records.size()),
                isVisible ? records : List.of());
        }

        private byte[] nextRecord()
        {
            return CompactedLogFake.record("key" + number++, "v".repeat(random.nextInt(9)));
        }

        /** Appends an entry that may begin with orphans. The records have the sequences of its last commands. */
        private void add(final List<byte[]> commands, final List<byte[]> records)
        {
            final List<byte[]> entry = new ArrayList<>(Collections.nCopies(random.nextInt(3), new byte[0]));
            for (int index = 0; index < entry.size(); index++)
            {
                expected.put(log.end() + index, "");
            }
            entry.addAll(commands);
            log.add(entry);
            for (int index = 0; index < records.size(); index++)
            {
                expected.put(log.end() - records.size() + index, HexFormat.of().formatHex(records.get(index)));
            }
        }
    }

    private static final class Reader implements PartitionSource, RecordSink
    {
        private final CompactedLogFake log;
        private final Random random;
        private final NavigableMap<Long, String> missing;
        private final String run;
        private final long start;
        /** The state machine holds the last empty commands back, so the journal must keep them. */
        private final long maxJournalStart;
        private long journalStart = 1;
        private long nowNs;

        Reader(
            final CompactedLogFake log, final Random random, final NavigableMap<Long, String> expected,
            final String run)
        {
            this.log = log;
            this.random = random;
            this.run = run;
            start = 1L + random.nextInt((int)log.end() / 2);
            missing = new TreeMap<>(expected.tailMap(start));
            long end = log.end();
            while ("".equals(expected.get(end - 1)))
            {
                end--;
            }
            maxJournalStart = random.nextBoolean() ? 1 : end;
        }

        void readAll()
        {
            try (PartitionCursor cursor = new PartitionCursor(this, start, Isolation.COMMITTED, this))
            {
                for (int polls = 0; cursor.nextSequence() < log.end(); polls++)
                {
                    assertTrue(polls < 2000, run + ": the cursor is stuck");
                    nowNs += TimeUnit.SECONDS.toNanos(1);
                    journalStart += random.nextInt(8) == 0 ? random.nextInt(30) : 0;
                    log.truncateBefore(Math.min(journalStart, maxJournalStart));
                    log.delayFrom(start + 2L * polls);
                    poll(cursor);
                }
            }
            assertEquals(new TreeMap<>(), missing, run);
        }

        private void poll(final PartitionCursor cursor)
        {
            final long before = cursor.nextSequence();
            final boolean wasInPages = cursor.isInPages();
            final Progress progress = cursor.poll(1 + random.nextInt(12));
            assertTrue(wasInPages == cursor.isInPages() ? cursor.nextSequence() >= before :
                cursor.nextSequence() == before && progress == Progress.MORE, run);
            cursor.onEnd(log.end());
            assertTrue(missing.headMap(cursor.nextSequence()).isEmpty(), run + ": the position has passed a record");
        }

        @Override
        public Subscription subscribe(final long sequence, final CommandHandler handler)
        {
            return log.subscribe(sequence, handler);
        }

        @Override
        public boolean hasMemory()
        {
            return random.nextBoolean();
        }

        @Override
        public boolean isCompacted()
        {
            return true;
        }

        @Override
        public CompactedReader openPages(final long sequence, final long limitSequence, final CommandHandler handler)
        {
            final CompactedReader.Settings settings =
                new CompactedReader.Settings(1 + random.nextInt(300), () -> true, this::hasMemory, () -> nowNs, false);
            return new CompactedReader(log, settings, sequence, limitSequence, Scan.NEW, handler);
        }

        @Override
        public boolean onRecord(
            final long sequence, final long timeNs, final DirectBuffer buffer, final int offset, final int length)
        {
            return take(sequence, timeNs, List.of(copy(buffer, offset, length)));
        }

        @Override
        public boolean onBatch(
            final long sequence, final long timeNs, final int count, final DirectBuffer buffer, final int offset,
            final int length)
        {
            return take(sequence, timeNs, StoredBatch.singleCommands(copy(buffer, offset, length), count));
        }

        @Override
        public boolean onMarker(final long sequence, final long timeNs, final boolean isCommit)
        {
            return take(sequence, timeNs, List.of());
        }

        private boolean take(final long lastSequence, final long timeNs, final List<byte[]> records)
        {
            if (random.nextInt(4) == 0)
            {
                return false;
            }
            assertEquals(log.timeOf((int)lastSequence), timeNs, run);
            long sequence = lastSequence - records.size() + 1;
            for (final byte[] record : records)
            {
                assertEquals(missing.pollFirstEntry(), Map.entry(sequence++, HexFormat.of().formatHex(record)), run);
            }
            return true;
        }

        private static byte[] copy(final DirectBuffer buffer, final int offset, final int length)
        {
            final byte[] bytes = new byte[length];
            buffer.getBytes(offset, bytes);
            return bytes;
        }
    }
}
