// SPDX-License-Identifier: Apache-2.0
package io.synod.topics;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.synod.Codec;
import io.synod.LogInfo;
import io.synod.LogOptions;
import io.synod.LogPosition;
import io.synod.Start;
import io.synod.failure.Reason;
import io.synod.messaging.AtomicAppender;
import io.synod.node.SynodClient;
import io.synod.store.Store;
import io.synod.support.Causes;
import io.synod.support.Futures;
import io.synod.testing.LocalCluster;
import io.synod.testkit.Steady;
import io.synod.topics.format.TopicLogs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Topics and groups on a cluster in this JVM. The test's thread polls all consumers, so it decides who stalls. */
@Tag("slow")
class TopicsTest
{
    private static final Duration LEASE = Duration.ofMinutes(2);
    private static final ConsumerOptions GROUP = ConsumerOptions.group("g").withLease(LEASE);
    private static final LogOptions ONE_REPLICA = LogOptions.defaults().withReplicas(1);
    private static final Duration NAP = Duration.ofMillis(5);

    private static LocalCluster cluster;
    private static SynodClient client;
    private static Topics topics;

    private final List<TopicRecord<String>> seen = new ArrayList<>();

    @BeforeAll
    static void start()
    {
        cluster = Steady.of(LocalCluster.builder(3)::option).namedLogs().start();
        client = cluster.newClient();
        topics = Topics.on(client.logs());
    }

    @AfterAll
    static void stop()
    {
        cluster.close();
    }

    @Test
    void createIsIdempotentAndDropRemovesEverything() throws Exception
    {
        final CompletableFuture<Topic> rival = Topics.on(cluster.node(0).logs()).create("life", 3);
        final Topic topic = topics.create("life", 3).get();
        assertEquals(topic.info(), rival.get().info());
        topics.create("life/inner", 1).get();
        assertFails(Reason.LOG_EXISTS, "3 partitions, not 4", () -> topics.create("life", 4).get());
        assertTrue(topics.list().get().contains(topic.info()));
        send(topic, 0, 5);

        topics.drop("life").get();

        assertEquals(List.of("life/inner/0", "life/inner/groups"), logsOf("life"));
        assertFails(Reason.NO_SUCH_LOG, "no topic 'life'", () -> topics.open("life").get());
        assertFails(Reason.NO_SUCH_LOG, "no topic 'life'", () -> topics.drop("life").get());
        final Topic again = topics.create("life", 1).get();
        assertTrue(again.info().id() > topic.info().id());
        assertEquals(new RecordId(0, 1), again.producer(Codec.utf8()).send("k", "v").get());
    }

    @Test
    void anInterruptedCreateIsCompletedAndAnInterruptedDropIsNotRevived() throws Exception
    {
        client.logs().create("half/0", TopicLogs.firstOptions(LogOptions.defaults().withReplicas(1), 3)).get();
        assertEquals(3, topics.open("half").get().partitions());
        assertEquals(List.of("half/0", "half/1", "half/2", "half/groups"), logsOf("half"));
        assertEquals(1, client.logs().find("half/2").get().orElseThrow().options().replicas());

        client.logs().drop("half/0").get();
        assertFails(Reason.NO_SUCH_LOG, "lacks the log half/0", () -> topics.open("half").get());
        assertFails(Reason.LOG_EXISTS, "partly dropped", () -> topics.create("half", 1).get());
        topics.drop("half").get();
        assertEquals(List.of(), logsOf("half"));

        client.logs().create("half/1", LogOptions.defaults()).get();
        assertFails(Reason.LOG_EXISTS, "'half/1'", () -> topics.create("half", 2).get());
        assertFails(Reason.NO_SUCH_LOG, "no topic", () -> topics.drop("half").get());
        assertEquals(List.of("half/1"), logsOf("half"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "1", "groups"})
    void aDroppedLogIsReportedAndReplacedOnlyByARepair(final String part) throws Exception
    {
        final String name = "gap-" + part;
        final String lost = name + "/" + part;
        final Topic before = topics.create(name, 2, ONE_REPLICA).get();
        send(before, 0, 8);
        consume(before, GROUP, 8);
        client.logs().drop(lost).get();

        assertFails(Reason.NO_SUCH_LOG, "synod topic repair " + name, () -> topics.open(name).get());
        final Throwable creation = assertThrows(ExecutionException.class, () -> topics.create(name, 2).get());
        assertTrue(creation.getMessage().contains("synod topic repair " + name), creation::toString);
        assertTrue(topics.gaps().get().contains(new TopicGap(name, List.of(lost))));
        assertFalse(logsOf(name).contains(lost));

        assertEquals(List.of(lost), topics.repair(name).get());
        assertEquals(List.of(), topics.repair(name).get());
        final Topic after = topics.open(name).get();
        assertEquals(before.info().id(), after.info().id());
        assertEquals(1, client.logs().find(lost).get().orElseThrow().options().replicas());
        topics.drop(name).get();
        assertEquals(List.of(), logsOf(name));
    }

    /** The new partition has more records than the old one, so the end of the log does not reveal the change. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aGroupSkipsNoRecordOfAReplacedPartition(final boolean lacksLogId) throws Exception
    {
        final String name = "replaced-" + lacksLogId;
        final Topic before = topics.create(name, 2, ONE_REPLICA).get();
        send(before, 0, 8);
        consume(before, GROUP, 8);
        if (lacksLogId)
        {
            storeBareOffset(before, 1, before.partitionLog(1).endSequence().get());
        }
        client.logs().drop(name + "/1").get();
        assertEquals(List.of(0L, PartitionStatus.UNKNOWN), lagsOf(name));
        assertFails(Reason.NO_SUCH_LOG, "Topics.open", () -> send(before, 0, 8));

        topics.repair(name).get();
        final Topic topic = topics.open(name).get();
        topic.group("g").reset(0, Start.now());
        send(topic, 100, 140);
        assertEquals(PartitionStatus.UNKNOWN, topic.group("g").status().orElseThrow().lag());
        final List<String> all = new ArrayList<>();
        for (int attempt = 0; attempt < 2; attempt++)
        {
            assertFails(Reason.INVALID_POSITION, "'synod group reset " + name + " g --to-unread'",
                () -> consume(topic, GROUP, 40));
            all.addAll(values());
        }
        assertEquals(List.of(1), topic.group("g").resetToUnread());
        all.addAll(consume(topic, GROUP, 40 - all.size()));
        assertEquals(IntStream.range(100, 140).mapToObj(Integer::toString).toList(), all.stream().sorted().toList());
        assertEquals(List.of(), topic.group("g").resetToUnread());
        assertEquals(List.of(0L, 0L), lagsOf(name));
    }

    @Test
    void anOffsetWithoutALogIdIsCheckedAgainstTheEndAndUpgradedByTheNextCommit() throws Exception
    {
        final Topic topic = topics.create("bare", 1, ONE_REPLICA).get();
        send(topic, 0, 3);
        storeBareOffset(topic, 0, 5);
        assertEquals(List.of(PartitionStatus.UNKNOWN), lagsOf("bare"));
        assertFails(Reason.INVALID_POSITION, "beyond the end", () -> consume(topic, GROUP, 1));

        storeBareOffset(topic, 0, 3);
        assertEquals(List.of("2"), consume(topic, GROUP, 1));
        try (Store store = Store.on(topic.groupsLog()))
        {
            assertEquals("4", store.get("offsets/g/0").get().orElseThrow().text());
            assertEquals(seen.get(0).logPosition(),
                LogPosition.parse(store.get("offsets/g/0/at").get().orElseThrow().text()));
        }
    }

    @Test
    void aSeekChecksAStoredPosition() throws Exception
    {
        final Topic old = topics.create("sought", 1, ONE_REPLICA).get();
        send(old, 0, 2);
        consume(old, ConsumerOptions.noGroup(), 2);
        final LogPosition stored = seen.get(0).logPosition();
        try (TopicConsumer consumer = consumer(old, ConsumerOptions.noGroup()))
        {
            consumer.assignment(0).orElseThrow().seek(stored);
            pollUntil(() -> seen.size() == 3, consumer);
            assertEquals(List.of("0", "1", "1"), values());
        }
        topics.drop("sought").get();
        final Topic topic = topics.create("sought", 1, ONE_REPLICA).get();
        send(topic, 5, 8);
        seen.clear();
        try (TopicConsumer consumer = consumer(topic, ConsumerOptions.noGroup()))
        {
            consumer.assignment(0).orElseThrow().seek(stored);
            final PartitionException stop = assertThrows(PartitionException.class, () -> consumer.poll(1, LEASE));
            consumer.assignment(0).orElseThrow().seek(stop.resumeSequence());
            pollUntil(() -> seen.size() == 3, consumer);
        }
        assertEquals(List.of("5", "6", "7"), values());
    }

    @Test
    void aSeekToASequenceBeyondTheEndWaitsForIt() throws Exception
    {
        final Topic topic = topics.create("ahead", 1, ONE_REPLICA).get();
        try (TopicConsumer consumer = consumer(topic, ConsumerOptions.noGroup()))
        {
            consumer.assignment(0).orElseThrow().seek(3);
            assertEquals(0, consumer.poll(1, Duration.ofMillis(500)));
            send(topic, 0, 3);
            pollUntil(() -> !seen.isEmpty(), consumer);
        }
        assertEquals(List.of("2"), values());
    }

    @Test
    void anOrdinaryTopicDoesNotPassForTheTargetOfAnAppender() throws Exception
    {
        topics.create("ordinary", 1, ONE_REPLICA).get();
        final LogOptions target = AtomicAppender.open(client.logs(), "appender").get()
            .targetOptions(ONE_REPLICA);
        assertFails(Reason.LOG_EXISTS, "not a target", () -> topics.create("ordinary", 1, target).get());
    }

    private static void storeBareOffset(final Topic topic, final int partition, final long sequence) throws Exception
    {
        try (Store store = Store.on(topic.groupsLog()))
        {
            store.put("offsets/g/" + partition, Long.toString(sequence).getBytes(StandardCharsets.US_ASCII)).get();
        }
    }

    private static List<Long> lagsOf(final String topic) throws Exception
    {
        return topics.groups(topic, LEASE).get().get(0).partitions().stream().map(PartitionStatus::lag).toList();
    }

    @Test
    void rejectsInvalidArguments()
    {
        for (final String name : List.of("", "../x", "<b>", "a//b", "a/", "x".repeat(194)))
        {
            assertThrows(IllegalArgumentException.class, () -> topics.create(name, 1));
            assertThrows(IllegalArgumentException.class, () -> ConsumerOptions.group(name));
        }
        assertThrows(IllegalArgumentException.class, () -> topics.create("t", 0));
        assertThrows(IllegalArgumentException.class, () -> topics.create("t", Topics.MAX_PARTITIONS + 1));
        assertThrows(IllegalArgumentException.class, () -> GROUP.withLease(Duration.ofSeconds(1)));
        assertThrows(IllegalArgumentException.class, () -> GROUP.withLease(Duration.ofSeconds(Long.MAX_VALUE)));
    }

    @Test
    void consumersThatJoinAndLeaveGetEachRecordOnceAndInOrder() throws Exception
    {
        final Topic topic = topics.create("moves", 5).get();
        // Only the commit of a handover can prevent duplicates.
        final ConsumerOptions options = GROUP.withCommitInterval(Duration.ofDays(1));
        send(topic, 0, 300);
        try (TopicConsumer second = consumer(topic, options.withName("second")))
        {
            try (TopicConsumer first = consumer(topic, options.withName("first")))
            {
                pollUntil(() -> seen.size() >= 100, first);
                // Either of them may get the larger share.
                pollUntil(() -> first.assignments().size() * second.assignments().size() == 2 * 3, first, second);
                send(topic, 300, 600);
                pollUntil(() -> seen.size() >= 450, first, second);
                final GroupStatus status = topic.group("g").status().orElseThrow();
                assertEquals(List.of("first", "second"), status.consumers());
                assertEquals(first.assignments().size(),
                    status.partitions().stream().filter(each -> "first".equals(each.owner())).count());
                assertFails(Reason.REJECTED, "has consumers", () -> topic.group("g").reset(Start.now()));
            }
            pollUntil(() -> second.assignments().size() == 5 && seen.size() >= 600, second);
        }

        assertEquals(600, seen.size());
        seen.stream().collect(Collectors.groupingBy(TopicRecord::key)).forEach((key, records) -> assertEquals(
            IntStream.range(0, 600).filter(n -> keyOf(n).equals(key)).mapToObj(Integer::toString).toList(),
            records.stream().map(TopicRecord::value).toList()));
        seen.forEach(record -> assertEquals(topic.partitionOf(record.keyBytes()), record.partition()));
        assertEquals(0, topic.groups().get(0).lag());
    }

    @Test
    void aStalledConsumerLosesItsPartitionAndItsCommitIsRejected() throws Exception
    {
        final Topic topic = topics.create("stall", 1).get();
        send(topic, 0, 3);
        final ConsumerOptions manual = GROUP.withManualCommit();
        try (TopicConsumer stalled = consumer(topic, manual.withMaxPollInterval(Duration.ofSeconds(1)));
            TopicConsumer next = consumer(topic, manual))
        {
            pollUntil(() -> !seen.isEmpty(), stalled);
            final Assignment old = stalled.assignments().get(0);

            seen.clear();
            pollUntil(() -> seen.size() == 3, next);
            next.commit().get();

            assertEquals(List.of("0", "1", "2"), values());
            assertFalse(old.isHeld());
            assertTrue(next.assignments().get(0).fencingToken() > old.fencingToken());
            assertFails(Reason.LOCK_LOST, "no longer owns", () -> old.commit(2).get());
            assertFails(Reason.LOCK_LOST, "no longer owns", () -> stalled.commit().get());
            assertEquals(4, topic.groups().get(0).partitions().get(0).offset());
            assertEquals(0, stalled.poll(10, Duration.ZERO));
            assertEquals(List.of(), stalled.assignments());
        }
    }

    @Test
    void aGroupStartsAndResetsAtASequenceOrATime() throws Exception
    {
        final Topic topic = topics.create("reset", 1).get();
        send(topic, 0, 2);
        consumer(topic, GROUP.withStart(Start.now())).close();
        send(topic, 2, 4);
        assertEquals(2, topic.group("g").status().orElseThrow().lag());
        assertEquals(List.of("2", "3"), consume(topic, GROUP.withStart(Start.now()), 2));
        final Instant third = seen.get(0).time();

        topic.group("g").reset(0, Start.sequence(2));
        assertEquals(List.of("1", "2", "3"), consume(topic, GROUP, 3));
        topic.group("g").reset(Start.time(third));
        assertEquals(List.of("2", "3"), consume(topic, GROUP, 2));
        topic.group("g").reset(Start.oldest());
        assertEquals(List.of("0", "1", "2", "3"), consume(topic, GROUP, 4));
        assertEquals(List.of("3"), consume(topic, ConsumerOptions.noGroup().withStart(Start.sequence(4)), 1));
        assertThrows(IllegalArgumentException.class, () -> topic.group("g").reset(Start.sequence(6)));

        assertTrue(topic.group("g").delete());
        assertFalse(topic.group("g").delete());
        assertEquals(List.of(), topic.groups());
    }

    @Test
    void aRecordThatFailsIsNeitherSkippedNorCommitted() throws Exception
    {
        final Topic topic = topics.create("poison", 1).get();
        topic.producer(Codec.utf8()).send(null, "fine", Map.of("trace", "7")).get();
        topic.producer(Codec.utf8()).send(null, "fatal").get();
        topic.partitionLog(0).append(new byte[]{9}).get();
        topic.producer(Codec.utf8()).send(null, "last").get();

        final Error error = new AssertionError("of the handler");
        final TopicListener listener = topic.listen(GROUP, Codec.utf8(), record ->
        {
            if ("fatal".equals(record.value()))
            {
                throw error;
            }
            seen.add(record);
        });
        assertSame(error, assertThrows(ExecutionException.class, listener.completion()::get).getCause());
        assertNull(seen.get(0).key());
        assertEquals(Map.of("trace", "7"), seen.get(0).headers());

        try (TopicConsumer consumer = consumer(topic, GROUP))
        {
            for (int attempt = 0; attempt < 2; attempt++)
            {
                final PartitionException bad =
                    assertThrows(PartitionException.class, () -> pollUntil(() -> false, consumer));
                assertEquals(List.of(Reason.UNDECODABLE, 3L), List.of(bad.reason(), bad.sequence()));
            }
            consumer.assignments().get(0).seek(4);
            pollUntil(() -> seen.size() == 3, consumer);
        }
        assertEquals(List.of("fine", "fatal", "last"), values());
    }

    @Test
    void callbacksMaySeekFailAndClose() throws Exception
    {
        final Topic topic = topics.create("callbacks", 1).get();
        send(topic, 0, 6);
        final List<String> events = new ArrayList<>();
        final AtomicReference<TopicConsumer> self = new AtomicReference<>();
        self.set(topic.consumer(GROUP.withListener(new AssignmentListener()
        {
            @Override
            public void onAssigned(final List<Assignment> assignments)
            {
                events.add("assigned");
                assignments.get(0).seek(events.size() == 1 ? -1 : 2);
            }

            @Override
            public void onRevoked(final List<Assignment> assignments)
            {
                events.add("revoked, held: " + assignments.get(0).isHeld());
            }
        }), Codec.utf8(), record ->
        {
            events.add(record.value());
            assertFails(Reason.MISUSE, "own consumer", () -> self.get().poll(1, NAP));
            if (record.sequence() == 2)
            {
                self.get().assignments().get(0).seek(4);
                return;
            }
            self.get().close();
        }));

        assertThrows(IllegalArgumentException.class, () -> pollUntil(() -> false, self.get()));
        Thread.currentThread().interrupt();
        assertThrows(InterruptedException.class, () -> self.get().poll(1, LEASE));
        assertFails(Reason.CLOSED, "closed", () -> pollUntil(() -> false, self.get()));

        assertEquals(List.of("assigned", "assigned", "1", "3", "revoked, held: true"), events);
        assertEquals(5, topic.groups().get(0).partitions().get(0).offset());
    }

    @Test
    void aGroupBehindRetentionGetsAnError() throws Exception
    {
        final Topic topic = topics.create("short", 1,
            LogOptions.defaults().withReplicas(1).withRetentionBytes(0).withSnapshotInterval(1 << 16)).get();
        consumer(topic, GROUP).close();
        final long startNs = System.nanoTime();
        do
        {
            assertTrue(System.nanoTime() - startNs < LEASE.toNanos(), "nothing is truncated");
            topic.producer(Codec.utf8()).send(null, "x".repeat(1 << 16)).get();
            consume(topic, ConsumerOptions.noGroup().withStart(Start.oldest()), 1);
        }
        while (seen.get(0).sequence() == 1);

        seen.clear();
        try (TopicConsumer consumer = consumer(topic, GROUP))
        {
            final PartitionException gap =
                assertThrows(PartitionException.class, () -> pollUntil(() -> !seen.isEmpty(), consumer));
            assertEquals(List.of(Reason.TRUNCATED, 1L), List.of(gap.reason(), gap.sequence()));
            assertTrue(gap.resumeSequence() > 1);
        }
        assertEquals(1, topic.groups().get(0).partitions().get(0).offset());
    }

    @Test
    void aListenerFailsWithItsTopicAndEndsWithItsClient() throws Exception
    {
        final Topic dropped = topics.create("dropped", 2).get();
        final TopicListener failing = dropped.listen(GROUP, Codec.utf8(), seen::add);
        final CompletableFuture<String> received = new CompletableFuture<>();
        final TopicListener ending;
        try (SynodClient other = cluster.newClient())
        {
            final Topic kept = Topics.on(other.logs()).create("kept", 1).get();
            ending = kept.listen(GROUP, Codec.utf8(), record -> received.complete(record.value()));
            send(kept, 0, 1);
            assertEquals("0", received.get());
            Topics.on(other.logs()).drop("dropped").get();
        }
        assertNull(ending.completion().get());
        assertFails(Reason.NO_SUCH_LOG, "dropped/", () -> failing.completion().get());
    }

    private static List<String> logsOf(final String topic) throws Exception
    {
        return client.logs().list(topic + "/").get().stream().map(LogInfo::name).toList();
    }

    private static String keyOf(final int number)
    {
        return "key" + number % 23;
    }

    private static void send(final Topic topic, final int from, final int limit) throws Exception
    {
        final Producer<String> producer = topic.producer(Codec.utf8());
        final List<CompletableFuture<RecordId>> sent = new ArrayList<>();
        for (int number = from; number < limit; number++)
        {
            sent.add(producer.send(keyOf(number), Integer.toString(number)));
        }
        Futures.all(sent).get();
    }

    private TopicConsumer consumer(final Topic topic, final ConsumerOptions options) throws InterruptedException
    {
        return topic.consumer(options, Codec.utf8(), seen::add);
    }

    private List<String> consume(final Topic topic, final ConsumerOptions options, final int count) throws Exception
    {
        seen.clear();
        try (TopicConsumer consumer = consumer(topic, options))
        {
            pollUntil(() -> seen.size() >= count, consumer);
        }
        return values();
    }

    private List<String> values()
    {
        return seen.stream().map(TopicRecord::value).toList();
    }

    private static void pollUntil(final BooleanSupplier isDone, final TopicConsumer... consumers)
        throws InterruptedException
    {
        final long startNs = System.nanoTime();
        while (!isDone.getAsBoolean())
        {
            assertTrue(System.nanoTime() - startNs < LEASE.toNanos() / 2, "the condition does not come true");
            for (final TopicConsumer consumer : consumers)
            {
                consumer.poll(7, NAP);
            }
        }
    }

    private static void assertFails(final Reason reason, final String text, final Executable call)
    {
        final Throwable thrown = Causes.unwrapAll(assertThrows(Exception.class, call));
        assertEquals(reason, Causes.reasonOf(thrown), thrown::toString);
        assertTrue(thrown.getMessage().contains(text), thrown::toString);
    }
}
