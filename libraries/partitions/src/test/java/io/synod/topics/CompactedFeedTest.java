// SPDX-License-Identifier: Apache-2.0
package io.synod.topics;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.synod.Codec;
import io.synod.ErrorReports;
import io.synod.LogOptions;
import io.synod.LogPosition;
import io.synod.NamedLogs;
import io.synod.OrderedLog;
import io.synod.Start;
import io.synod.failure.Reason;
import io.synod.support.QueueMemory;
import io.synod.topics.compaction.CompactedSearch;
import io.synod.topics.compaction.Compaction;
import io.synod.topics.format.BatchBuilder;
import io.synod.topics.format.BatchCodec;
import io.synod.topics.format.GroupKeys;
import io.synod.topics.format.GroupOffset;
import io.synod.topics.format.LargeRecord;
import io.synod.topics.format.RecordFormat;
import io.synod.topics.format.StoredBatch;
import io.synod.topics.format.TransactionTag;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** How a native consumer moves between a compacted partition's journal and its state machine. */
class CompactedFeedTest
{
    private static final LogOptions OPTIONS = Compaction.on(LogOptions.defaults());
    private static final TransactionTag TAG = new TransactionTag(7, (short)0, 1);

    private CompactedLogFake log;
    private long nowNs;
    private int partitions = 1;

    /** Consumes as {@link PartitionReader} does. */
    private final class Reader
    {
        private final Assignment assignment;
        private final PartitionFeed feed;

        Reader(final GroupOffset offset)
        {
            this(offset, OPTIONS, Optional.empty());
        }

        Reader(final GroupOffset offset, final LogOptions options, final Optional<Start> whenOvertaken)
        {
            assignment = new Assignment(0, 0, offset, null, null, 0);
            feed = new PartitionFeed(topic(options), assignment, whenOvertaken, new ErrorReports(Level.OFF), () -> {});
        }

        /** Returns up to this many records, each as {@code sequence:key=value}. */
        String take(final int count)
        {
            final List<String> records = new ArrayList<>();
            for (int step = 0; step < 100 && records.size() < count; step++)
            {
                nowNs += TimeUnit.SECONDS.toNanos(1);
                if (assignment.isMoved())
                {
                    feed.restart();
                }
                if (feed.commands().isEmpty())
                {
                    feed.fetch(1);
                }
                final PartitionFeed.Command command = feed.commands().poll();
                if (command != null)
                {
                    records.add(textOf(command));
                    assignment.advancePast(command.sequence(), command.timeNs());
                }
            }
            return String.join(" ", records);
        }

        String drain()
        {
            return take(Integer.MAX_VALUE);
        }

        /** The offset as a group would store it. */
        GroupOffset stored()
        {
            return assignment.withToken(assignment.offset());
        }
    }

    private static String textOf(final PartitionFeed.Command command)
    {
        final RecordFormat record = RecordFormat.decode(new UnsafeBuffer(command.bytes()), 0, command.bytes().length);
        final String value = record.value() == null ? "" : "=" + new String(record.value(), StandardCharsets.UTF_8);
        return command.sequence() + ":" + new String(record.key(), StandardCharsets.UTF_8) +
            (value.length() > 100 ? "#" + record.value().length : value);
    }

    private Topic topic(final LogOptions options)
    {
        final NanoClock clock = () -> nowNs;
        final NamedLogs logs = (NamedLogs)Proxy.newProxyInstance(getClass().getClassLoader(),
            new Class<?>[]{NamedLogs.class}, (proxy, method, arguments) ->
            method.getName().equals("simulatedClock") ? Optional.of(clock) : new CompletableFuture<>());
        final List<OrderedLog> logsOfTopic = Collections.nCopies(partitions, log);
        return new Topic(new KnownPartitions(logs, new TopicInfo("t", 1, 1, options), logsOfTopic, 0), null);
    }

    private Reader at(final long sequence)
    {
        return new Reader(GroupOffset.of(0, sequence));
    }

    private static List<byte[]> batch(final String... keys)
    {
        final BatchBuilder batch = new BatchBuilder(false);
        for (final String key : keys)
        {
            batch.add(new RecordFormat(RecordFormat.utf8(key), List.of(), OptionalLong.empty(), new byte[]{'1'}));
        }
        return StoredBatch.commands(batch.build(BatchCodec.named("none")), keys.length);
    }

    private static void assertMissesTombstone(final Reader reader)
    {
        final PartitionException failure = assertThrows(PartitionException.class, reader::drain);
        assertEquals(Reason.TRUNCATED, failure.reason());
        assertEquals(GroupKeys.BEGINNING, failure.resumeSequence());
        assertTrue(failure.getMessage().contains("--to-beginning"), failure::getMessage);
    }

    @BeforeEach
    void create(@TempDir final Path directory)
    {
        log = new CompactedLogFake(directory, OPTIONS);
    }

    @AfterEach
    void close()
    {
        log.close();
    }

    @ParameterizedTest
    @ValueSource(longs = {GroupKeys.BEGINNING, 1})
    void aNewConsumerReadsTheCompactedRecordsAndThenTheJournal(final long start) throws IOException
    {
        log.put("a=1", "b=1", "a=2", "c=1", "c");
        log.removeTombstones();
        log.put("b=2");
        final Reader reader = at(start);

        assertEquals("2:b=1 3:a=2 6:b=2", reader.drain());
        log.put("d=1");
        assertEquals("7:d=1", reader.drain());
    }

    @Test
    void thePartitionsOfATopicShareTheMemoryForFetches()
    {
        final String value = "v".repeat(100_000);
        log.put("a=" + value, "b=" + value, "c=" + value, "d=" + value);
        partitions = (int)(QueueMemory.bytes() / 150_000);
        final PartitionFeed feed = at(1).feed;
        feed.restart();

        while (feed.commands().isEmpty())
        {
            feed.fetch(100);
        }

        assertEquals(2, feed.commands().size());
    }

    @Test
    void theOffsetPassesRemovedRecordsAtTheEnd() throws IOException
    {
        log.put("a=1", "b=1", "b");
        log.removeTombstones();
        final Reader reader = at(GroupKeys.BEGINNING);

        assertEquals("1:a=1", reader.drain());
        assertEquals(log.end(), reader.assignment.nextSequence());
    }

    @Test
    void aConsumerThatTruncationOvertakesStillGetsTheTombstone() throws IOException
    {
        log.put("a=1", "b=1", "b=2", "a");
        final Reader reader = at(GroupKeys.BEGINNING);
        assertEquals("1:a=1", reader.take(1));
        log.compact();

        assertEquals("3:b=2 4:a", reader.drain());
    }

    @Test
    void aSlowConsumerFailsUntilItStartsAgain() throws IOException
    {
        log.put("a=1", "b=1", "a");
        final Reader reader = at(GroupKeys.BEGINNING);
        assertEquals("1:a=1", reader.take(1));
        log.removeTombstones();

        assertMissesTombstone(reader);
        assertMissesTombstone(reader);
        reader.assignment.seek(GroupKeys.BEGINNING);
        assertEquals("2:b=1", reader.drain());
    }

    @Test
    void aConsumerThatHasPassedTheTombstoneContinues() throws IOException
    {
        log.put("a=1", "a");
        log.removeTombstones();
        log.put("b=1");
        log.compact();

        assertEquals("3:b=1", at(3).drain());
        assertMissesTombstone(at(2));
    }

    @Test
    void theTopicOrTheConsumerCanAcceptMissedTombstones() throws IOException
    {
        log.put("a=1", "b=1", "a");
        log.removeTombstones();
        final GroupOffset offset = GroupOffset.of(0, 2);
        final Reader skipping = new Reader(offset, OPTIONS, Optional.of(Start.now()));

        assertEquals("2:b=1", new Reader(
            offset, Topics.withCompaction(OPTIONS, Map.of(Compaction.STRICT, "false")), Optional.empty()).drain());
        assertEquals("2:b=1", new Reader(offset, OPTIONS, Optional.of(Start.oldest())).drain());
        assertEquals("", skipping.drain());
        assertEquals(log.end(), skipping.assignment.nextSequence());
    }

    @Test
    void aFirstScanOutlastsAHandoverAndSeeksButNotALaterTombstone() throws IOException
    {
        log.put("a=1", "b=1", "c=1", "d=1", "d");
        log.removeTombstones();
        final Reader first = at(GroupKeys.BEGINNING);
        assertEquals("1:a=1", first.take(1));
        final GroupOffset stored = first.stored();

        final Reader second = new Reader(stored);
        assertEquals("2:b=1", second.take(1));
        // The JDBC sink pauses like this.
        second.assignment.seek(1L << 60);
        assertEquals("", second.drain());
        second.assignment.seek(LogPosition.after(0, 1, log.timeOf(1)));
        assertEquals("2:b=1 3:c=1", second.drain());

        assertMissesTombstone(new Reader(stored.withCleanThrough(0)));
        log.put("a");
        log.removeTombstones();
        assertMissesTombstone(new Reader(stored));
    }

    @Test
    void aBatchIsReadAgainIfTruncationTakesItsPayload() throws IOException
    {
        log.add(batch("a", "b", "c"));
        final Reader reader = at(1);
        reader.feed.restart();
        log.delayFrom(2);
        reader.feed.fetch(1);
        log.compact();

        assertEquals("1:a=1 2:b=1 3:c=1", reader.drain());
    }

    @Test
    void aLargeRecordIsReadAlthoughTheJournalHasLostItsFirstFragment()
    {
        final byte[] command = CompactedLogFake.record("big", "x".repeat(3 << 19));
        final LargeRecord large = new LargeRecord(0, 0, command.length, OptionalLong.empty());
        final int length = 1 << 20;
        log.add(List.of(large.fragment(command, 0, length)));
        log.add(List.of(large.startingAt(1).fragment(command, length - LargeRecord.HEADER_LENGTH, length)));
        log.add(List.of(large.startingAt(1).stub()));
        log.put("a=1");
        log.truncateBefore(2);

        assertEquals("3:big#" + (3 << 19) + " 4:a=1", at(2).drain());
        assertEquals("3:big#" + (3 << 19) + " 4:a=1", at(GroupKeys.BEGINNING).drain());
    }

    @Test
    void aConsumerWaitsAtAnOpenTransactionThatTheJournalHasLost() throws IOException
    {
        log.put("a=1");
        log.add(List.of(TAG.wrap(CompactedLogFake.record("a", "aborted"))));
        log.put("b=1");
        final Reader waiting = at(GroupKeys.BEGINNING);
        assertEquals("1:a=1", waiting.drain());
        log.put("c=1");
        log.compact();
        assertEquals("", waiting.drain());

        log.add(List.of(TAG.marker(false, 1)));
        assertEquals("3:b=1 4:c=1", waiting.drain());
        assertEquals(log.end(), waiting.assignment.nextSequence());
        log.compact();
        assertEquals("1:a=1 3:b=1 4:c=1", at(GroupKeys.BEGINNING).drain());
    }

    @Test
    void aPositionFromBeforeARestoreIsRejectedAlthoughItsRecordIsGone() throws IOException
    {
        log.put("a=1", "b=1", "c=1", "c=2");
        log.compact();

        assertEquals("4:c=2", new Reader(GroupOffset.of(LogPosition.after(0, 3, log.timeOf(3)))).drain());
        final Reader reader = new Reader(GroupOffset.of(LogPosition.after(0, 3, log.timeOf(1) + 1)));
        final PartitionException invalid = assertThrows(PartitionException.class, reader::drain);
        assertEquals(Reason.INVALID_POSITION, invalid.reason());
        assertEquals(2, invalid.resumeSequence());
    }

    @Test
    void aTimeIsFoundAmongTheCompactedRecords() throws IOException
    {
        log.put("a=1", "b=1", "b=2", "c=1", "b=3", "d=1");
        log.compact();

        assertEquals(List.of(1L, 4L, 4L, 4L, 5L, 6L), IntStream.rangeClosed(1, 6)
            .mapToObj(each -> CompactedSearch.firstAt(log, log.timeOf(each)).join()).toList());
        assertEquals(log.end(), CompactedSearch.firstAt(log, log.timeOf(6) + 1).join());
    }

    @Test
    void aRecordWithoutAKeyAndADeadLetterAreRejected() throws Exception
    {
        final Topic topic = topic(OPTIONS);
        final Producer<String> producer = topic.producer(Codec.utf8());

        assertTrue(assertThrows(ExecutionException.class, () -> producer.send(null, "1").get()).getCause().getMessage()
            .contains("has no key"));
        assertEquals(new RecordId(0, 1), producer.send("a", null).get());
        assertEquals(new RecordId(0, 2), topic(Topics.withCompaction(OPTIONS, Map.of(Compaction.POLICY, "delete")))
            .producer(Codec.utf8()).send(null, "1").get());
        assertTrue(topic.sendDeadLetter(null).isCompletedExceptionally());
    }
}
