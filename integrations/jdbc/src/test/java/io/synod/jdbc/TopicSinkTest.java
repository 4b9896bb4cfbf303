// SPDX-License-Identifier: Apache-2.0
package io.synod.jdbc;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.SQLTransientException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.Codec;
import io.synod.Consistency;
import io.synod.LogOptions;
import io.synod.OrderedLog;
import io.synod.Start;
import io.synod.Subscription;
import io.synod.SynodException;
import io.synod.client.logs.ClusterLogs;
import io.synod.client.logs.NamedLogAccess;
import io.synod.failure.Reason;
import io.synod.messaging.AtomicAppender;
import io.synod.messaging.AtomicBatch;
import io.synod.node.FutureLog;
import io.synod.testkit.Postgres;
import io.synod.testkit.TestDatabase;
import io.synod.topics.PartitionStatus;
import io.synod.topics.ProducerRecord;
import io.synod.topics.RecordId;
import io.synod.topics.Topic;
import io.synod.topics.TopicRecord;
import io.synod.topics.Topics;
import io.synod.topics.compaction.CompactedSearch;
import io.synod.topics.format.TransactionTag;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

@Tag("slow")
@Tag("once")
class TopicSinkTest extends SinkFixture
{
    private static final int PARTITIONS = 3;

    private Topic topic;

    @Override
    TestDatabase launch()
    {
        assumeTrue(Postgres.isInstalled(), Postgres.NEEDS);
        return Postgres.launch();
    }

    @Test
    void instancesShareThePartitionsAndReportTheirOffsets() throws Exception
    {
        topic = Topics.on(client.logs()).create("shared", PARTITIONS).get();
        final AtomicInteger ofSecond = new AtomicInteger();
        try (JdbcSink one = ofTopic().batchSize(50).start(dataSource, Ledger::writeRecords))
        {
            send(300);
            try (JdbcSink two = ofTopic().start(dataSource, (connection, records) ->
            {
                ofSecond.incrementAndGet();
                Ledger.writeRecords(connection, records);
            }))
            {
                Ledger.await("the second instance", () -> send(30) != null && ofSecond.get() > 0);
                assertFalse(two.completion().isDone());
            }
            final RecordId lastRecord = send(300);
            one.awaitWritten(lastRecord.partition(), lastRecord.sequence(), Ledger.LONG);
            assertAllInOrder();
            Ledger.await("no lag", () -> topic.group("ledger").status().orElseThrow().lag() == 0);
        }
    }

    @Test
    void writesOnlyTheCommittedRecordsOfKafkasTransactions() throws Exception
    {
        topic = Topics.on(client.logs()).create("kafka", 1).get();
        final TransactionTag committed = new TransactionTag(1, (short)0, 1);
        final TransactionTag aborted = new TransactionTag(2, (short)0, 1);
        final Function<String, byte[]> record =
            value -> topic.producer(Codec.utf8()).encode(ProducerRecord.of("key", value)).command();
        topic.partitionLog(0).appendAll(List.of(aborted.wrap(record.apply("aborted")),
            committed.wrap(record.apply("a")), record.apply("b"), aborted.marker(false, 1))).get();
        try (JdbcSink sink = ofTopic().start(dataSource, Ledger::writeRecords))
        {
            final long end = topic.partitionLog(0).append(committed.marker(true, 1)).get();
            assertTrue(sink.awaitWritten(0, 3, Ledger.LONG));
            Ledger.await("no lag", () -> topic.group("ledger").status().orElseThrow().lag() == 0);
            assertTrue(sink.awaitWritten(0, end, Ledger.LONG));
            Ledger.assertHolds(database, List.of("a", "b"));
        }
    }

    @Test
    void writesAddedPartitionsFromTheirFirstRecordWhateverItsStart() throws Exception
    {
        final Topics topics = Topics.on(client.logs());
        topic = topics.create("growing", 1).get();
        try (JdbcSink sink = ofTopic().from(Start.now()).start(dataSource, Ledger::writeRecords))
        {
            topics.increasePartitions("growing", 2).get();
            topic = topics.open("growing").get();
            final RecordId last = send(30);
            assertTrue(sink.awaitWritten(last.partition(), last.sequence(), Ledger.LONG));
            assertTrue(sink.awaitWritten(1, 1, Ledger.LONG));
            Ledger.await("all records", () -> Ledger.total(database) == 30);
        }
        topics.increasePartitions("growing", PARTITIONS).get();
        topic = topics.open("growing").get();
        send(30);
        try (JdbcSink sink = ofTopic().from(Start.now()).start(dataSource, Ledger::writeRecords))
        {
            assertTrue(sink.awaitWritten(PARTITIONS - 1, 1, Ledger.LONG));
            Ledger.await("all records", () -> Ledger.total(database) == 60);
        }
    }

    /** The paused process holds the total, so the successor's other partitions wait for a lock too. */
    @Test
    void takesOverFromAPausedProcessThatBlocksAllPartitions(@TempDir final Path directory) throws Exception
    {
        topic = Topics.on(client.logs()).create("paused", PARTITIONS).get();
        topic.producer(Codec.utf8()).send(keyOf(PARTITIONS - 1), SinkProcess.STALL).get();
        texts.add(SinkProcess.STALL);
        try (SinkProcess paused = new SinkProcess(directory, cluster.members(), database.url(), topic.name()))
        {
            paused.awaitStalled();
            paused.pause();
            send(90);
            try (JdbcSink sink = ofTopic().stallTimeout(Duration.ofSeconds(1)).start(dataSource, Ledger::writeRecords))
            {
                assertAllInOrder();
                paused.resume();
                paused.release();
                assertFalse(sink.completion().isDone());
            }
            send(90);
            assertAllInOrder();
        }
    }

    @Test
    void stopsIfItHasMissedATombstoneAndThenLoadsTheCompactedRecords() throws Exception
    {
        topic = Topics.on(client.logs()).create("compacted", 1, Topics.withCompaction(LogOptions.defaults(), Map.of()))
            .get();
        topic.producer(Codec.utf8()).send("a", "deleted").get();
        try (JdbcSink sink = ofTopic().start(dataSource, Ledger::writeRecords))
        {
            assertTrue(sink.awaitWritten(0, 1, Ledger.LONG));
        }
        topic.producer(Codec.utf8()).send("b", "kept").get();
        topic.producer(Codec.utf8()).send("a", null).get();
        Topics.on(client.logs()).alter("compacted", options ->
            Topics.withCompaction(options, Map.of("max.compaction.lag.ms", "1", "delete.retention.ms", "0"))).get();
        Ledger.await("the removal", () ->
            CompactedSearch.status(topic.partitionLog(0), Consistency.LINEARIZABLE).get().horizon() == 3 &&
            client.logs().describe("compacted/0").get().replicas().stream().allMatch(each -> each.firstSequence() > 3));

        try (JdbcSink sink = ofTopic().start(dataSource, Ledger::writeRecords))
        {
            final SinkException failure = assertInstanceOf(SinkException.class, failureOf(sink));
            assertTrue(failure.getMessage().contains("removed tombstones"), failure::getMessage);
            follow(failure);
        }
        try (JdbcSink sink = ofTopic().start(dataSource, Ledger::writeRecords))
        {
            assertTrue(sink.awaitWritten(0, 3, Ledger.LONG), "the offset passes the removed tombstone");
            Ledger.assertHolds(database, List.of("deleted", "kept"));
        }
    }

    @Test
    void stopsAtABadRecordAndAtATopicThatWasCreatedAgain() throws Exception
    {
        final Topics topics = Topics.on(client.logs());
        topic = topics.create("again", PARTITIONS).get();
        final RecordId bad = topic.producer(Codec.bytes()).send(keyOf(1), new byte[] {(byte)0xff}).get();
        send(30);
        try (JdbcSink sink = ofTopic().start(dataSource, Ledger::writeRecords))
        {
            final SinkException failure = assertInstanceOf(SinkException.class, failureOf(sink));
            assertEquals(Reason.UNDECODABLE, failure.reason());
            assertEquals(bad, new RecordId(failure.partition(), failure.sequence()));
        }
        final List<Long> skipped = new ArrayList<>();
        try (JdbcSink sink = ofTopic().skipFailedRecords((connection, none, failure) -> skipped.add(failure.sequence()))
            .start(dataSource, Ledger::writeRecords))
        {
            assertAllInOrder();
            assertFalse(sink.completion().isDone());
        }
        assertEquals(List.of(bad.sequence()), skipped);

        topics.drop("again").get();
        topic = topics.create("again", PARTITIONS).get();
        send(90);
        try (JdbcSink sink = ofTopic().start(dataSource, Ledger::writeRecords))
        {
            assertEquals(Reason.CLUSTER_REPLACED, assertInstanceOf(SinkException.class, failureOf(sink)).reason());
        }
        assertEquals(30, Ledger.total(database));
    }

    @Test
    void confirmsNothingOfAShorterNewTopicAndNamesOneStatementToContinue() throws Exception
    {
        final Topics topics = Topics.on(client.logs());
        topic = topics.create("shorter", PARTITIONS).get();
        final RecordId unwritten;
        try (JdbcSink sink = ofTopic().start(dataSource, Ledger::writeRecords))
        {
            send(31);
            assertAllInOrder();
            topics.drop("shorter").get();
            topic = topics.create("shorter", PARTITIONS).get();
            unwritten = send(6);
            assertEquals(Reason.NO_SUCH_LOG, assertUnconfirmed(sink, unwritten).reason());
        }
        try (JdbcSink sink = ofTopic().start(dataSource, Ledger::writeRecords))
        {
            final SynodException failure = assertUnconfirmed(sink, unwritten);
            assertEquals(Reason.CLUSTER_REPLACED, failure.reason());
            follow(failure);
        }
        try (JdbcSink sink = ofTopic().start(dataSource, Ledger::writeRecords))
        {
            assertTrue(sink.awaitWritten(unwritten.partition(), unwritten.sequence(), Ledger.LONG));
            assertAllInOrder();
        }
    }

    private static SynodException assertUnconfirmed(final JdbcSink sink, final RecordId record)
    {
        return assertInstanceOf(SynodException.class, assertThrows(SynodException.class,
            () -> sink.awaitWritten(record.partition(), record.sequence(), Ledger.LONG)).getCause());
    }

    @Test
    void waitsForAStartThatTheTopicHasNotReached() throws Exception
    {
        topic = Topics.on(client.logs()).create("ahead", PARTITIONS).get();
        send(6);
        try (JdbcSink sink = ofTopic().from(Start.sequence(5)).start(dataSource, Ledger::writeRecords))
        {
            Ledger.await("the assignment", () -> topic.group("ledger").status().orElseThrow().partitions().stream()
                .allMatch(partition -> partition.offset() == PartitionStatus.UNKNOWN));
            assertTrue(sink.awaitWritten(0, 1, Ledger.LONG), "a record before the start counts as skipped");
            send(12);
            texts.subList(0, 12).clear();
            assertAllInOrder();
            assertFalse(sink.completion().isDone());
        }
    }

    @Test
    void losesNothingOfPartitionsThatWerePausedDuringAnOutage() throws Exception
    {
        topic = Topics.on(client.logs()).create("outage", PARTITIONS).get();
        send(600);
        final AtomicInteger calls = new AtomicInteger();
        try (JdbcSink sink = ofTopic().batchSize(50).start(dataSource, (connection, records) ->
        {
            if (calls.incrementAndGet() % 8 == 1)
            {
                throw new SQLTransientException("not now");
            }
            Ledger.writeRecords(connection, records);
        }))
        {
            send(300);
            assertAllInOrder();
            assertFalse(sink.completion().isDone());
        }
    }

    @Test
    void quietPartitionsWriteAgainWhatADatabaseFailoverHasLost() throws Exception
    {
        topic = Topics.on(client.logs()).create("failover", PARTITIONS).get();
        try (JdbcSink sink = ofTopic().start(dataSource, Ledger::writeRecords))
        {
            send(9);
            assertAllInOrder();
            database.execute("drop table if exists replica", "create table replica as select * from synod_offsets");
            send(9);
            assertAllInOrder();
            // In one transaction, the database becomes what a lagging replica would have.
            database.execute("delete from synod_offsets; insert into synod_offsets select * from replica; " +
                "delete from entries where id > 9; update total set entries = 9");
            assertAllInOrder();
            assertFalse(sink.completion().isDone());
        }
    }

    @Test
    void theSinkOfATargetGetsEachCommandOnceWithoutItsEnvelope() throws Exception
    {
        final AtomicAppender appender = AtomicAppender.open(client.logs(), "billing").get();
        client.logs().create("invoices", appender.targetOptions(LogOptions.defaults())).get();
        final OrderedLog target = client.log("invoices");
        // A handle that does not know the log's options shows the envelopes.
        final OrderedLog stored = ((ClusterLogs)client.logs())
            .open(((NamedLogAccess)FutureLog.accessOf((FutureLog)target)).route(), LogOptions.defaults());
        for (final String text : List.of("first", "second"))
        {
            texts.add(text);
            appender.append(new AtomicBatch().add("invoices", text.getBytes(StandardCharsets.UTF_8))).get();
            // After a failover, the appender may deliver an envelope again.
            final CompletableFuture<byte[]> envelope = new CompletableFuture<>();
            try (Subscription raw =
                stored.subscribe(
                    Start.oldest(), Codec.bytes().handler(message -> envelope.complete(message.value()))))
            {
                raw.poll(1, Ledger.LONG);
            }
            target.append(envelope.get()).get();
            texts.add("plain");
            last = target.append("plain", Codec.utf8()).get();
            try (JdbcSink sink =
                JdbcSink.ofLog("ledger", target, Codec.utf8()).start(dataSource, Ledger::writeMessages))
            {
                assertWritesAll(sink);
            }
        }
    }

    @Test
    void theSinkOfAnotherLogAlsoGetsCommandsThatLookLikeEnvelopes() throws Exception
    {
        last = client.append("\u00f5SynodMs-".getBytes(StandardCharsets.ISO_8859_1)).get();
        texts.add("9 bytes");
        try (JdbcSink sink = JdbcSink.ofLog("ledger", client, Codec.bytes()).from(Start.sequence(first)).start(
            dataSource, (connection, all) -> Ledger.write(connection, List.of(all.get(0).value().length + " bytes"))))
        {
            assertWritesAll(sink);
        }
    }

    private SinkBuilder<TopicRecord<String>> ofTopic()
    {
        return JdbcSink.ofTopic(SinkProcess.GROUP, topic, Codec.utf8());
    }

    private String keyOf(final int partition)
    {
        return IntStream.range(0, 1000).mapToObj(Integer::toString).filter(
            key -> topic.partitionOf(key.getBytes(StandardCharsets.UTF_8)) == partition)
            .findFirst().orElseThrow();
    }

    /** Each text starts with its partition. */
    private RecordId send(final int count) throws Exception
    {
        final List<CompletableFuture<RecordId>> sent = new ArrayList<>();
        for (int i = 0; i < count; i++)
        {
            final String text = i % PARTITIONS + ":" + texts.size();
            texts.add(text);
            sent.add(topic.producer(Codec.utf8()).send(keyOf(i % PARTITIONS % topic.partitions()), text));
        }
        return sent.stream().map(CompletableFuture::join).toList().get(count - 1);
    }

    private void assertAllInOrder() throws Exception
    {
        Ledger.await("all records", () -> Ledger.total(database) >= texts.size());
        final Comparator<String> byPartition = Comparator.comparing(text -> text.charAt(0));
        assertEquals(texts.stream().sorted(byPartition).toList(),
            Ledger.entries(database).stream().sorted(byPartition).toList());
    }
}
