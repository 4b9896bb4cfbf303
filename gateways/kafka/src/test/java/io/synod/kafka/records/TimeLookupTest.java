// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.records;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

import org.agrona.concurrent.UnsafeBuffer;
import org.apache.kafka.common.errors.CorruptRecordException;
import org.apache.kafka.common.errors.TimeoutException;
import org.junit.jupiter.api.Test;

import io.synod.CommandHandler;
import io.synod.LogTruncatedException;
import io.synod.OrderedLog;
import io.synod.kafka.records.TimeIndex.Range;
import io.synod.kafka.records.TimeLookup.Found;
import io.synod.simulator.mutant.TestScript;
import io.synod.spi.UnnamedSubscription;
import io.synod.topics.format.BatchBuilder;
import io.synod.topics.format.BatchCodec;
import io.synod.topics.format.LargeRecord;
import io.synod.topics.format.RecordFormat;
import io.synod.topics.format.StoredBatch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Searches with an index, compared with a search of all records. */
public final class TimeLookupTest
{
    private static final long STORED_MS = 50;
    private static final long NEXT_DAY_MS = STORED_MS + TimeUnit.DAYS.toMillis(1);
    private static final int MAX_RANGES = 16;
    private static final int RECORD_BYTES = 50;

    /** A partition in memory. */
    private static final class Log
    {
        final List<byte[]> commands = new ArrayList<>();
        final List<Long> timestamps = new ArrayList<>();
        TimeIndex index = new TimeIndex(MAX_RANGES, 4 * RECORD_BYTES);
        long retainedFrom = 1;
        long deletedThrough;
        int readCount;
        int openCount;

        long end()
        {
            return commands.size() + 1L;
        }

        /** Appends records, of which those with a negative timestamp get the time of storage. */
        Range append(final int count, final boolean isBatch, final LongSupplier times)
        {
            final long from = end();
            final BatchBuilder batch = new BatchBuilder(true);
            long highestMs = 0;
            for (int each = 0; each < count; each++)
            {
                final long timeMs = isBatch ? Math.max(0, times.getAsLong()) : times.getAsLong();
                final RecordFormat record = new RecordFormat(
                    null, List.of(), timeMs < 0 ? OptionalLong.empty() : OptionalLong.of(timeMs), new byte[8]);
                batch.add(record);
                commands.addAll(isBatch ? List.of() : List.of(record.encode()));
                timestamps.add(timeMs < 0 ? STORED_MS : timeMs);
                highestMs = Math.max(highestMs, timeMs < 0 ? STORED_MS : timeMs);
            }
            commands.addAll(isBatch ? StoredBatch.commands(batch.build(BatchCodec.NONE), count) : List.of());
            return new Range(from, end(), highestMs, (long)count * RECORD_BYTES);
        }

        /** Truncates by whole batches, as a replica does, and unknown to the next search. */
        void truncate(final long sequence)
        {
            retainedFrom = sequence;
            while (retainedFrom > 1 && StoredBatch.isPlaceholder(commands.get((int)retainedFrom - 2).length))
            {
                retainedFrom--;
            }
        }

        TimeLookup lookup(final BooleanSupplier isOver)
        {
            return new TimeLookup(index, (from, handler) -> new Reader(this, from, handler), deletedThrough + 1,
                deletedThrough + 1, end(), isOver);
        }

        TimeLookup lookup()
        {
            readCount = 0;
            return lookup(() -> false);
        }

        Found expected(final long wantedMs)
        {
            for (int offset = (int)Math.max(deletedThrough, retainedFrom - 1); offset < timestamps.size(); offset++)
            {
                if (timestamps.get(offset) >= wantedMs)
                {
                    return new Found(offset, timestamps.get(offset));
                }
            }
            return TimeLookup.NOTHING;
        }

        Found expectedHighest()
        {
            return expected(timestamps.stream().skip(Math.max(deletedThrough, retainedFrom - 1))
                .mapToLong(Long::longValue).max().orElse(0));
        }
    }

    private static final class Reader implements UnnamedSubscription
    {
        private final Log log;
        private final CommandHandler handler;
        private long next;
        private boolean isClosed;

        Reader(final Log log, final long next, final CommandHandler handler)
        {
            this.log = log;
            this.next = next;
            this.handler = handler;
            log.openCount++;
        }

        @Override
        public int poll(final int limit)
        {
            if (next < log.retainedFrom)
            {
                throw new LogTruncatedException(next, log.retainedFrom);
            }
            int count = 0;
            for (; count < Math.min(limit, 7) && next < log.end() && !isClosed; count++)
            {
                final byte[] command = log.commands.get((int)next - 1);
                handler.onCommand(
                    next, TimeUnit.MILLISECONDS.toNanos(STORED_MS), 0, new UnsafeBuffer(command), 0, command.length);
                next++;
                log.readCount++;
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
            log.openCount -= isClosed ? 0 : 1;
            isClosed = true;
        }
    }

    @Test
    void findsWhatASearchOfAllRecordsFinds()
    {
        final long firstSeed = Long.getLong("synod.seed", 1);
        for (long seed = firstSeed; seed < firstSeed + Integer.getInteger("synod.seeds", 200); seed++)
        {
            run(new Random(seed), "seed " + seed);
        }
    }

    private static void run(final Random random, final String seed)
    {
        final Log log = new Log();
        final List<Range> acknowledged = new ArrayList<>();
        final int disorder = 1 << random.nextInt(10);
        final LongSupplier times = () -> random.nextInt(200) == 0 ? Long.MAX_VALUE - random.nextInt(2) :
            log.end() / 3 + random.nextInt(disorder) - 3;
        for (int step = 0; step < 200; step++)
        {
            final int choice = random.nextInt(100);
            if (choice < 55)
            {
                final Range range = log.append(1 + random.nextInt(8), random.nextBoolean(), times);
                acknowledged.addAll(Collections.nCopies(random.nextInt(3), range));
            }
            else if (choice < 75)
            {
                Collections.shuffle(acknowledged, random);
                acknowledged.forEach(log.index::add);
                acknowledged.clear();
            }
            else if (choice < 77)
            {
                log.deletedThrough += random.nextInt((int)(log.end() - log.deletedThrough));
            }
            else if (choice < 79)
            {
                log.truncate(log.retainedFrom + random.nextInt((int)(log.end() - log.retainedFrom) + 1));
            }
            else if (choice < 80)
            {
                log.index = new TimeIndex(1 + random.nextInt(MAX_RANGES), 1 + random.nextInt(9 * RECORD_BYTES));
            }
            else if (choice < 85)
            {
                assertEquals(log.expectedHighest(), log.lookup().findHighest(), seed);
            }
            else
            {
                final long wantedMs = random.nextInt((int)log.end() / 3 + disorder + 1);
                assertEquals(log.expected(wantedMs), log.lookup().findFirst(wantedMs), seed);
            }
            assertEquals(0, log.openCount, seed);
            assertTrue(log.index.cover(1, log.end()).stream().filter(range -> !range.isGap()).count() <= MAX_RANGES);
        }
    }

    private static Log logInOrder(final int count, final boolean isIndexed)
    {
        final Log log = new Log();
        for (int each = 0; each < count; each++)
        {
            final Range range = log.append(1, false, log::end);
            if (isIndexed)
            {
                log.index.add(range);
            }
        }
        return log;
    }

    private static void assertReadsLittle(final Log log, final int retained)
    {
        for (long wantedMs = log.end() - retained; wantedMs <= log.end(); wantedMs += 50)
        {
            assertEquals(log.expected(wantedMs), log.lookup().findFirst(wantedMs));
            assertTrue(log.readCount <= 3 * retained / MAX_RANGES, log.readCount + " commands");
        }
        assertEquals(log.expectedHighest(), log.lookup().findHighest());
        assertTrue(log.readCount <= 3 * retained / MAX_RANGES, log.readCount + " commands");
    }

    @Test
    void readsOneRangeOfWhatTheGatewayHasWritten()
    {
        assertReadsLittle(logInOrder(2000, true), 2000);
    }

    @Test
    void readsAGapOnlyOnceEvenIfTheIndexIsFull()
    {
        final Log log = logInOrder(1000, false);
        for (int each = 0; each < 1000; each++)
        {
            log.index.add(log.append(1, false, log::end));
        }
        assertEquals(TimeLookup.NOTHING, log.lookup().findFirst(5000));
        assertEquals(1000, log.readCount);
        assertReadsLittle(log, 2000);
    }

    @Test
    void aLargeRecordIsNotFoundOnceItsFirstFragmentIsDeleted()
    {
        final Log log = new Log();
        final LargeRecord large = new LargeRecord(1, 0, 20, OptionalLong.of(9));
        log.commands.addAll(List.of(
            large.startingAt(0).fragment(new byte[20], 0, 26), large.fragment(new byte[20], 10, 26), large.stub()));
        log.append(1, false, () -> 8);
        assertEquals(new Found(2, 9), log.lookup().findFirst(5));

        final TimeLookup afterFragments =
            new TimeLookup(log.index, (from, handler) -> new Reader(log, from, handler), 1, 3, log.end(), () -> false);
        assertEquals(new Found(2, 9), afterFragments.findFirst(5));
        log.truncate(2);
        assertEquals(new Found(3, 8), log.lookup().findFirst(5));
        assertEquals(new Found(3, 8), log.lookup().findHighest());
    }

    @Test
    void aSearchEndsAtEmptyCommandsWithoutAPayload()
    {
        final Log log = logInOrder(3, false);
        log.commands.add(new byte[0]);
        assertEquals(TimeLookup.NOTHING, log.lookup().findFirst(9));
    }

    public static TestScript.Result run(final long seed) throws Exception
    {
        return TestScript.run(TimeLookupTest.class);
    }

    @Test
    void aSearchThatRunsOutOfTimeInOldRecordsFailsUntilARetryHasReadThem()
    {
        final Log log = logInOrder(2000, false);
        log.append(1, false, () -> NEXT_DAY_MS + 1);
        log.index.add(log.append(1, false, () -> NEXT_DAY_MS));
        final BooleanSupplier isOver = () -> log.readCount >= 1500;

        assertThrows(TimeoutException.class, () -> log.lookup(isOver).findFirst(NEXT_DAY_MS));
        log.readCount = 0;
        assertEquals(new Found(2000, NEXT_DAY_MS + 1), log.lookup(isOver).findFirst(NEXT_DAY_MS));
    }

    @Test
    void anOldCommandThatIsNotARecordNeitherFailsASearchNorHidesARecord()
    {
        final Log log = logInOrder(10, false);
        log.commands.set(5, new byte[] {9});
        log.append(1, false, () -> NEXT_DAY_MS);

        assertEquals(new Found(10, NEXT_DAY_MS), log.lookup().findFirst(NEXT_DAY_MS));
        assertThrows(CorruptRecordException.class, () -> log.lookup().findFirst(STORED_MS));
    }

    @Test
    void aNewLeaderEpochDiscardsTheIndex()
    {
        final OrderedLog partition = (OrderedLog)Proxy.newProxyInstance(getClass().getClassLoader(),
            new Class<?>[] {OrderedLog.class}, (proxy, method, arguments) -> System.identityHashCode(proxy));
        final TimeIndexes indexes = new TimeIndexes(null);
        final Range range = new Range(1, 11, 5, RECORD_BYTES);
        final List<Range> gap = List.of(new Range(1, 11, TimeIndex.UNKNOWN, 0));
        indexes.of(partition, 1).add(range);
        assertEquals(List.of(range), indexes.of(partition, 1).cover(1, 11));
        assertEquals(gap, indexes.of(partition, 2).cover(1, 11));

        // A late acknowledgement from the old epoch is not kept.
        indexes.of(partition, 1).add(range);
        assertEquals(gap, indexes.of(partition, 2).cover(1, 11));
        assertEquals(gap, indexes.of(partition, 1).cover(1, 11));
    }

    @Test
    void deletedRecordsDoNotSlowSearchesDown()
    {
        final Log log = new Log();
        log.index.add(log.append(1, false, () -> 1_000_000));
        for (int each = 0; each < 20_000; each++)
        {
            log.index.add(log.append(1, false, log::end));
            log.deletedThrough = Math.max(0, log.end() - 1001);
            log.index.dropBefore(log.deletedThrough + 1);
        }
        assertReadsLittle(log, 1000);
    }

    @Test
    void aRetryContinuesWhereTheSearchHasTimedOut()
    {
        final Log log = logInOrder(2000, false);
        assertThrows(TimeoutException.class, () -> log.lookup(() -> log.readCount >= 1500).findFirst(1999));
        assertEquals(new Found(1998, 1999), log.lookup().findFirst(1999));
        assertTrue(log.readCount < 700, log.readCount + " commands");
    }

    @Test
    void failsAtACommandThatIsNotARecordEveryTime()
    {
        final Log log = logInOrder(10, false);
        log.commands.set(5, new byte[] {9});
        for (int attempt = 0; attempt < 2; attempt++)
        {
            assertThrows(CorruptRecordException.class, () -> log.lookup().findFirst(9));
        }
        assertEquals(new Found(4, 5), log.lookup().findFirst(5));
    }
}
