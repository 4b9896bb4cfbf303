// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.records;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.apache.kafka.common.record.internal.BaseRecords;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.CommandHandler;
import io.synod.Consistency;
import io.synod.LogInfo;
import io.synod.LogOptions;
import io.synod.LogTruncatedException;
import io.synod.Subscription;
import io.synod.kafka.cluster.Partition;
import io.synod.kafka.protocol.MemoryBudget;
import io.synod.kafka.protocol.PooledRecords;
import io.synod.messaging.codec.FieldReader;
import io.synod.spi.LocalJournal;
import io.synod.spi.LocalReplica;
import io.synod.spi.UnnamedSubscription;
import io.synod.testkit.PartialLog;
import io.synod.topics.compaction.CompactedMachine;
import io.synod.topics.compaction.Compaction;
import io.synod.topics.compaction.Scan;
import io.synod.topics.format.BatchBuilder;
import io.synod.topics.format.BatchCodec;
import io.synod.topics.format.LargeRecord;
import io.synod.topics.format.RecordFormat;
import io.synod.topics.format.StoredBatch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** How a fetch moves between a compacted partition's journal and its state machine, without threads. */
class CompactedCursorTest
{
    private static final LogOptions OPTIONS = Compaction.on(LogOptions.defaults());

    private final List<byte[]> journal = new ArrayList<>();
    private final List<String> fetched = new ArrayList<>();
    private final MemoryBudget memory = new MemoryBudget(1 << 20);
    private final AtomicInteger queries = new AtomicInteger();
    private CompactedMachine machine;
    private Partition partition;
    private long firstSequence = 1;
    /** A subscription delivers only the commands before this one. */
    private long arrived = Long.MAX_VALUE;

    private final class Log extends PartialLog
    {
        @Override
        public Subscription subscribe(final long fromSequence, final CommandHandler handler)
        {
            return new UnnamedSubscription()
            {
                private long next = fromSequence;

                @Override
                public int poll(final int limit)
                {
                    if (next < firstSequence)
                    {
                        throw new LogTruncatedException(next, firstSequence);
                    }
                    int count = 0;
                    for (; count < limit && next <= journal.size() && next < arrived; count++, next++)
                    {
                        final byte[] command = journal.get((int)next - 1);
                        handler.onCommand(next, 1, 0, new UnsafeBuffer(command), 0, command.length);
                    }
                    return count;
                }

                @Override
                public long nextSequence()
                {
                    return next;
                }

                @Override
                public void close()
                {
                }
            };
        }

        @Override
        public CompletableFuture<byte[]> queryAsync(final byte[] query, final Consistency consistency)
        {
            final FieldReader in = new FieldReader(query);
            in.readByte();
            queries.incrementAndGet();
            return CompletableFuture.completedFuture(machine.page(in.readLong(), in.readInt(), in.readInt()).encode());
        }

        @Override
        public void close()
        {
        }
    }

    @BeforeEach
    void create(@TempDir final Path directory)
    {
        machine = CompactedMachine.offline(directory, OPTIONS, 1);
        partition = new Partition(
            "t", new LogInfo("t/0", 1, OPTIONS, List.of(0), LogInfo.State.LIVE), new Log(), new AtomicLong());
    }

    @AfterEach
    void close()
    {
        machine.close();
    }

    private static RecordFormat record(final String key, final int length)
    {
        return new RecordFormat(RecordFormat.utf8(key), List.of(), OptionalLong.empty(), new byte[length]);
    }

    private void add(final byte[] command)
    {
        journal.add(command);
        machine.apply(journal.size(), 1, new UnsafeBuffer(command), 0, command.length);
    }

    private Cursor open(final long offset)
    {
        return new Cursor(
            partition, offset, true, Scan.NEW, new Cursor.Sources(Optional.empty(), memory, () -> OPTIONS));
    }

    /** Returns whether the response may get more. */
    private boolean read(final Cursor cursor, final int maxRecords)
    {
        return cursor.read(new Cursor.Sink()
        {
            @Override
            public boolean add(final SingleRecord single)
            {
                final SimpleRecord record = SingleRecordTest.served(single);
                return fetched.size() < maxRecords &&
                    fetched.add(cursor.currentOffset() + ":" + StandardCharsets.UTF_8.decode(record.key()));
            }

            @Override
            public boolean addBatch(final long timeNs, final DirectBuffer buffer, final int offset, final int length)
            {
                return fetched.add(cursor.currentOffset() + ":batch");
            }

            @Override
            public boolean addMarker(final long timeNs, final boolean isCommit)
            {
                return true;
            }
        });
    }

    @Test
    void aCursorGoesBackToItsPlaceholdersAndEndsTheResponseBeforeTheJournal()
    {
        final BatchBuilder batch = new BatchBuilder(false);
        List.of("a", "b", "c").forEach(key -> batch.add(record(key, 1)));
        StoredBatch.commands(batch.build(BatchCodec.named("none")), 3).forEach(this::add);
        arrived = 3;
        try (Cursor cursor = open(0))
        {
            assertTrue(read(cursor, 9));
            firstSequence = 4;
            arrived = Long.MAX_VALUE;

            assertFalse(read(cursor, 9));
            add(record("d", 1).encode());
            assertTrue(read(cursor, 9));
            assertEquals(List.of("0:a", "1:b", "2:c", "3:d"), fetched);
        }
    }

    @Test
    void aLargeRecordIsFetchedAlthoughTheJournalHasLostItsFragment()
    {
        final byte[] command = record("big", 500).encode();
        final LargeRecord large = new LargeRecord(0, 0, command.length, OptionalLong.empty());
        add(large.fragment(command, 0, 1000));
        add(large.startingAt(1).stub());
        firstSequence = 2;
        try (Cursor cursor = open(1))
        {
            read(cursor, 9);
            assertEquals(List.of("1:big"), fetched);
        }
        assertEquals(0, memory.load());
    }

    @Test
    void pagesCountTowardTheBudgetAndWaitForIt()
    {
        IntStream.range(0, 8).forEach(index -> add(record("k" + index, 200_000).encode()));
        firstSequence = 9;
        try (Cursor first = open(0); Cursor second = open(0); Cursor third = open(0))
        {
            read(first, 0);
            read(second, 0);
            assertTrue(read(third, 9));
            assertTrue(fetched.isEmpty() && first.holdsMemory() && !third.holdsMemory());

            CloseHelper.closeAll(first, second);
            read(third, 9);
            assertEquals(8, fetched.size());
        }
        assertEquals(0, memory.load());
    }

    @Test
    void pagesComeFromTheLocalReplicaUnlessItLagsOrIsDamaged(@TempDir final Path directory) throws IOException
    {
        add(record("a", 1).encode());
        add(record("b", 1).encode());
        try (CompactedMachine local = CompactedMachine.offline(directory, OPTIONS, 1))
        {
            for (int sequence = 1; sequence <= 2; sequence++)
            {
                final byte[] command = journal.get(sequence - 1);
                local.apply(sequence, 1, new UnsafeBuffer(command), 0, command.length);
                local.compact(2);
                assertEquals(2 - sequence, queriesWith(local));
            }
            try (Stream<Path> paths = Files.walk(directory))
            {
                for (final Path file : paths.filter(Files::isRegularFile).toList())
                {
                    Files.write(file, new byte[(int)Files.size(file)]);
                }
            }
            assertEquals(1, queriesWith(local));
            assertTrue(local.status().toString().contains("is damaged"));
        }
    }

    /** Fetches two records that the journal no longer has, and returns how many queries that takes. */
    private int queriesWith(final CompactedMachine local)
    {
        final LocalJournal replica = (LocalJournal)Proxy.newProxyInstance(getClass().getClassLoader(),
            new Class<?>[] {LocalJournal.class}, (proxy, method, arguments) -> switch (method.getName())
            {
                case "isRunning" -> true;
                case "state" -> new LocalReplica(0, 1, 3, 2);
                case "shared" -> Optional.of(local);
                default -> Optional.empty();
            });
        fetched.clear();
        try (Cursor cursor =
            new Cursor(partition, 0, true, Scan.NEW, new Cursor.Sources(Optional.of(replica), memory, () -> OPTIONS)))
        {
            while (read(cursor, 9))
            {
                Subscription.awaitAny(List.of(cursor.awaited()), Duration.ofSeconds(10));
            }
        }
        assertEquals(List.of("0:a", "1:b"), fetched);
        return queries.getAndSet(0);
    }

    @Test
    void offsetsMayBeFurtherApartThanABatchCanExpress()
    {
        final long far = 1L << 33;
        final FetchedRecords records = new FetchedRecords(0, needed -> needed);
        final SingleRecord record = SingleRecordTest.wrap(record("k", 1).encode());
        List.of(0L, far).forEach(offset -> records.add(offset, record));
        final BaseRecords built = records.build(2 * far);

        final List<Long> ends = new ArrayList<>();
        (built instanceof PooledRecords pooled ? pooled.view() : (MemoryRecords)built).batches()
            .forEach(batch -> ends.add(batch.lastOffset()));
        assertEquals(List.of(0L, far, 2 * far), ends);
        assertEquals(far, FetchedRecords.gap(0, far).batches().iterator().next().lastOffset());
        records.release();
    }
}
