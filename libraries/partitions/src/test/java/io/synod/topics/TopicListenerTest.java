// SPDX-License-Identifier: Apache-2.0
package io.synod.topics;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.logging.StreamHandler;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import io.synod.Codec;
import io.synod.DeadLetter;
import io.synod.ErrorPolicy;
import io.synod.Listener;
import io.synod.ListenerStatus;
import io.synod.ListenerStatus.State;
import io.synod.LogOptions;
import io.synod.OrderedLog;
import io.synod.Start;
import io.synod.failure.Reason;
import io.synod.node.SynodClient;
import io.synod.support.Causes;
import io.synod.support.Futures;
import io.synod.testing.LocalCluster;
import io.synod.testkit.Steady;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Error policies, batches, pauses and threads, on a cluster of three members in this JVM. */
@Tag("slow")
@Timeout(120)
class TopicListenerTest
{
    /** No test waits this long, so a partition that moves was handed over. */
    private static final Duration LEASE = Duration.ofMinutes(5);
    private static final ConsumerOptions GROUP = ConsumerOptions.group("g").withLease(LEASE);
    private static final LogOptions ONE_REPLICA = LogOptions.defaults().withReplicas(1);
    private static final Duration MOMENT = Duration.ofMillis(1);
    private static final Codec<Integer> NUMBERS = Codec.of(
        number -> Codec.utf8().encode(number.toString()), bytes -> Integer.valueOf(Codec.utf8().decode(bytes)));

    private static LocalCluster cluster;
    private static SynodClient client;
    private static Topics topics;

    private final Queue<String> handled = new ConcurrentLinkedQueue<>();
    private final RuntimeException failure = new IllegalStateException("bad order");
    private final AtomicBoolean isFixed = new AtomicBoolean();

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
    void oneBadRecordAmongSixtyThousandBecomesADeadLetter() throws Exception
    {
        final int count = 60_000;
        final int bad = 31_337;
        final int keys = 101;
        final Topic orders = topics.create("orders", 6).get();
        final Topic failed = topics.create("orders-failed", 1).get();
        final Producer<String> producer = orders.producer(Codec.utf8());
        final List<CompletableFuture<RecordId>> sent = new ArrayList<>();
        for (int number = 0; number < count; number++)
        {
            sent.add(producer.send("key" + number % keys, number == bad ? "{oops" : "" + number));
        }
        Futures.all(sent).get();

        final Map<String, List<Integer>> byKey = new ConcurrentHashMap<>();
        final AtomicInteger total = new AtomicInteger();
        final Consumer<TopicRecord<Integer>> handler = record ->
        {
            byKey.computeIfAbsent(record.key(), key -> new CopyOnWriteArrayList<>()).add(record.value());
            total.incrementAndGet();
        };
        final ConsumerOptions options = GROUP.withErrorPolicy(ErrorPolicy.deadLetter(failed));
        try (TopicListener first = orders.listen(options.withThreads(2), NUMBERS, handler);
            TopicListener second = orders.listen(options, NUMBERS, handler))
        {
            await(() -> total.get() >= count - 1);
            assertTrue(first.status().isHealthy() && second.status().isHealthy());
            assertEquals(1, first.status().deadLetters() + second.status().deadLetters());
        }

        for (int key = 0; key < keys; key++)
        {
            assertEquals(IntStream.iterate(key, each -> each < count, each -> each + keys).filter(each -> each != bad)
                .boxed().toList(), byKey.get("key" + key));
        }
        assertEquals(0, orders.group("g").status().orElseThrow().lag());
        final TopicRecord<String> letter = onlyRecordOf(failed);
        final RecordId id = sent.get(bad).get();
        assertEquals(List.of("key" + bad % keys, "{oops"), List.of(letter.key(), letter.value()));
        assertEquals(List.of("orders", "" + id.partition(), "" + id.sequence(), "g", "1", "undecodable",
            NumberFormatException.class.getName()),
            headers(letter, "source", "partition", "sequence", "group", "attempts", "reason", "exception"));
    }

    @Test
    void aDeadLetterKeepsItsRecordAndDescribesOnlyTheLastFailure() throws Exception
    {
        final Topic topic = create("kept", 1);
        final Topic failed = create("kept-failed", 1);
        final Instant timestamp = Instant.ofEpochMilli(12_345);
        topic.producer(Codec.utf8()).send(ProducerRecord.of("k", "bad").withTimestamp(timestamp)
            .withHeader("trace", "7").withHeader("dead-letter.attempts", "99")).get();
        final ErrorPolicy policy = ErrorPolicy.deadLetter(failed).withRetries(2).withBackoff(MOMENT, MOMENT);
        try (TopicListener listener = listen(topic, policy))
        {
            await(() -> listener.status().deadLetters() == 1);
            assertEquals(2, listener.status().retries());
        }

        final TopicRecord<String> letter = onlyRecordOf(failed);
        assertEquals(List.of("k", "bad", timestamp, "7"),
            List.of(letter.key(), letter.value(), letter.timestamp().orElseThrow(), letter.headers().get("trace")));
        assertEquals(List.of("3", "handler", "bad order"), headers(letter, "attempts", "reason", "message"));
        assertEquals(letter.headers().size(), letter.headerList().size());
        assertTrue(headers(letter, "stack-trace").get(0).contains("TopicListenerTest"));
        assertThrows(IllegalArgumentException.class, () -> listen(topic, ErrorPolicy.deadLetter(topic)));
    }

    /** Reads to the end, and leaves without a commit, as a listener that crashes does. */
    private static void crashAfter(final Topic topic, final Topic failed, final String... bad) throws Exception
    {
        final ConsumerOptions options = GROUP.withManualCommit().withErrorPolicy(ErrorPolicy.deadLetter(failed));
        try (TopicListener listener = topic.listen(options, Codec.utf8(),
            record -> Integer.parseInt(List.of(bad).contains(record.value()) ? "not a number" : "1")))
        {
            await(() -> listener.status().deadLetters() == bad.length);
        }
    }

    private static List<String> valuesOf(final Topic topic) throws Exception
    {
        final long count = topic.partitionLog(0).endSequence().get() - 1;
        final List<String> values = new ArrayList<>();
        try (TopicConsumer consumer =
            topic.consumer(ConsumerOptions.noGroup(), Codec.utf8(), record -> values.add(record.value())))
        {
            await(() -> consumer.poll(10, MOMENT) == 0 && values.size() == count);
        }
        return values;
    }

    @Test
    void aCrashRepeatsNoDeadLetterAndLosesNoneIfOtherRecordsFailAfterIt() throws Exception
    {
        final Topic topic = create("crash", 1);
        final Topic failed = create("crash-failed", 1);
        send(topic, 0, "a", "b", "c", "d");

        crashAfter(topic, failed, "b", "d");
        crashAfter(topic, failed, "a", "b", "d");

        assertEquals(List.of("b", "d", "a"), valuesOf(failed));
    }

    @Test
    void aRecordThatFailsAgainAfterAResetBecomesAnotherDeadLetter() throws Exception
    {
        final Topic topic = create("again", 1);
        final Topic failed = create("again-failed", 1);
        send(topic, 0, "bad");
        for (int round = 0; round < 2; round++)
        {
            try (TopicListener listener = listen(topic, ErrorPolicy.deadLetter(failed)))
            {
                await(() -> listener.status().deadLetters() == 1);
            }
            topic.group("g").reset(Start.oldest());
        }
        assertEquals(List.of("bad", "bad"), valuesOf(failed));
    }

    @Test
    void theNamedListenerOfALogRepeatsNoDeadLetter() throws Exception
    {
        final Topic failed = create("named-failed", 1);
        final OrderedLog log = create("named", 1).partitionLog(0);
        log.append("many", Codec.utf8()).get();
        final DeadLetter.Target crashing = letter -> failed.sendDeadLetter(letter).thenRun(() ->
        {
            throw failure;
        });
        try (Listener listener = log.listen("n", Start.beginning(), NUMBERS, ErrorPolicy.deadLetter(crashing), m -> {}))
        {
            assertThrows(ExecutionException.class, listener.completion()::get);
        }
        try (Listener listener = log.listen("n", Start.beginning(), NUMBERS, ErrorPolicy.deadLetter(failed), m -> {}))
        {
            assertTrue(listener.awaitHandled(1, LEASE));
        }
        assertEquals(List.of("many"), valuesOf(failed));
    }

    @Test
    void aDeadLetterIsRecognizedAfterItsTopicHasGrownAndAtTheHighestLength() throws Exception
    {
        final Topic topic = create("growing", 1);
        final Topic failed = create("growing-failed", 1);
        final String key = IntStream.range(0, 100).mapToObj(Integer::toString)
            .filter(each -> Murmur2.partitionOf(each.getBytes(StandardCharsets.UTF_8), 2) == 1).findAny().orElseThrow();
        final Producer<String> producer = topic.producer(Codec.utf8());
        producer.send(key, "x".repeat((1 << 20) - producer.encode(key, "", Map.of()).command().length)).get();
        final CompletableFuture<DeadLetter> letter = new CompletableFuture<>();
        final DeadLetter.Target crashing = each -> failed.sendDeadLetter(each).thenRun(() ->
        {
            letter.complete(each);
            throw failure;
        });
        try (TopicListener listener =
            topic.listen(GROUP.withErrorPolicy(ErrorPolicy.deadLetter(crashing)), NUMBERS, record -> {}))
        {
            assertThrows(ExecutionException.class, listener.completion()::get);
        }
        topics.increasePartitions("growing-failed", 2).get();

        assertEquals(new RecordId(0, 1), topics.open("growing-failed").get().sendDeadLetter(letter.getNow(null)).get());
    }

    @Test
    void aStartInTheFutureIsRefused() throws Exception
    {
        final Topic topic = create("future", 1);
        final Start later = Start.time(Instant.now().plus(LEASE));
        for (final ConsumerOptions options : List.of(GROUP, ConsumerOptions.noGroup()))
        {
            assertThrows(IllegalArgumentException.class,
                () -> topic.consumer(options.withStart(later), Codec.utf8(), this::handle));
        }
        assertThrows(IllegalArgumentException.class, () -> topic.group("g").reset(later));
        assertTrue(topic.group("g").status().isEmpty());
    }

    @Test
    void aRecordNearTheSizeLimitGetsOnlyTheHeadersThatFit() throws Exception
    {
        final Topic topic = create("large", 1);
        final Topic failed = create("large-failed", 1);
        final int most = (1 << 20) - topic.producer(Codec.utf8()).encode("k", "", Map.of()).command().length;
        final List<String> values = IntStream.of(6000, 600, 150, 0).mapToObj(free -> "x".repeat(most - free)).toList();
        send(topic, 0, values.toArray(String[]::new));
        try (TopicListener listener = topic.listen(GROUP.withErrorPolicy(ErrorPolicy.deadLetter(failed)), Codec.utf8(),
            record -> Integer.parseInt("not a number")))
        {
            await(() -> listener.status().deadLetters() == values.size() || !listener.status().isHealthy());
        }

        final List<TopicRecord<String>> letters = new ArrayList<>();
        assertEquals(values.size() + 1, failed.partitionLog(0).endSequence().get());
        try (TopicConsumer consumer = failed.consumer(ConsumerOptions.noGroup(), Codec.utf8(), letters::add))
        {
            await(() -> consumer.poll(10, MOMENT) == 0 && letters.size() == values.size());
        }
        assertEquals(List.of(10, 9, 3, 0), letters.stream().map(letter -> letter.headers().size()).toList());
        assertEquals(List.of("large", "0", "3"), headers(letters.get(2), "source", "partition", "sequence"));
        assertTrue(values.equals(letters.stream().map(TopicRecord::value).toList()));
    }

    @Test
    void aBacklogOfLargeRecordsIsNotReadAtOnce() throws Exception
    {
        final Topic topic = create("backlog", 1);
        send(topic, 0, Stream.generate(() -> "x".repeat(300_000)).limit(20).toArray(String[]::new));
        final List<Integer> sizes = new CopyOnWriteArrayList<>();
        final Topic embedded = Topics.on(cluster.node(memberOf("backlog/0")).logs()).open("backlog").get();
        try (TopicListener listener =
            embedded.listenInBatches(ConsumerOptions.noGroup(), Codec.bytes(), batch -> sizes.add(batch.size())))
        {
            await(() -> sizes.stream().mapToInt(size -> size).sum() == 20 && listener.status().isHealthy());
        }
        assertTrue(sizes.size() > 1, sizes::toString);
    }

    private static int memberOf(final String log) throws Exception
    {
        return client.logs().find(log).get().orElseThrow().replicas().iterator().next();
    }

    @Test
    void theListenerOfALogSendsDeadLettersToATopic() throws Exception
    {
        final Topic failed = create("main-failed", 1);
        final long sequence = client.append("many", Codec.utf8()).get();
        try (Listener listener =
            client.listen("audit", Start.beginning(), NUMBERS, ErrorPolicy.deadLetter(failed), message -> {}))
        {
            assertTrue(listener.awaitHandled(sequence, LEASE));
        }
        final TopicRecord<String> letter = onlyRecordOf(failed);
        assertEquals("many", letter.value());
        assertEquals(List.of("@default", "" + sequence, "audit"), headers(letter, "source", "sequence", "group"));
    }

    @Test
    void aRejectedDeadLetterStopsTheListenerAtItsRecord() throws Exception
    {
        final Topic topic = create("unsent", 1);
        final Topic failed = create("unsent-failed", 1);
        topics.drop("unsent-failed").get();
        send(topic, 0, "a", "bad", "c");

        final TopicListener listener = listen(topic, ErrorPolicy.deadLetter(failed));

        final Throwable cause = assertThrows(ExecutionException.class, listener.completion()::get).getCause();
        assertEquals(Reason.NO_SUCH_LOG, Causes.reasonOf(cause));
        assertTrue(cause.getMessage().contains("cannot send the dead letter of record 2"), cause::toString);
        assertEquals(2, statusOf(topic, 0).offset());
    }

    @Test
    void aFailureStopsAllThreadsByDefault() throws Exception
    {
        final Topic topic = create("stops", 2);
        send(topic, 1, "a", "bad", "c");

        final TopicListener listener = topic.listen(GROUP.withThreads(2), Codec.utf8(), this::handle);

        assertSame(failure, assertThrows(ExecutionException.class, listener.completion()::get).getCause());
        assertEquals(State.FAILED, listener.status().state());
        assertEquals(List.of(new ListenerStatus.Failure(1, 2, 1, true, failure.toString())),
            listener.status().failures());
        assertEquals(listener.status().failures(), topic.group("g").failures());
        await(() -> topic.group("g").status().orElseThrow().consumers().isEmpty());
        assertEquals(2, statusOf(topic, 1).offset());
    }

    @Test
    void aConfinedFailureStopsOnlyItsPartitionUntilItIsResumed() throws Exception
    {
        final Topic topic = create("confined", 2);
        send(topic, 1, "a", "bad", "c");
        try (TopicListener listener = listen(topic, ErrorPolicy.stop().confinedToPartition()))
        {
            await(() -> listener.status().state() == State.PARTITION_STOPPED);
            assertFalse(listener.status().isHealthy());
            await(() -> topic.group("g").failures().equals(listener.status().failures()));
            send(topic, 0, "other");
            await(() -> handled.size() == 2);

            isFixed.set(true);
            listener.resume(1);

            await(() -> handled.size() == 4);
            assertEquals(List.of("a", "other", "bad", "c"), List.copyOf(handled));
            await(() -> listener.status().state() == State.RUNNING && topic.group("g").failures().isEmpty());
        }
    }

    @Test
    void aRetryDelaysNeitherOtherPartitionsNorTheHandover() throws Exception
    {
        final Topic topic = create("backoff", 2);
        send(topic, 0, "bad", "b");
        final Duration day = Duration.ofDays(1);
        try (TopicListener listener = listen(topic, ErrorPolicy.retry().withBackoff(day, day)))
        {
            await(() -> listener.status().state() == State.RETRYING);
            send(topic, 1, "other");
            await(() -> handled.size() == 1);
        }
        try (TopicListener listener = listen(topic, ErrorPolicy.skip()))
        {
            await(() -> handled.size() == 2);
            assertEquals(List.of("other", "b"), List.copyOf(handled));
            assertEquals(1, listener.status().skipped());
        }
    }

    @Test
    void aFailedBatchIsDeliveredAgainOneRecordAtATime() throws Exception
    {
        final Topic topic = create("batches", 1);
        final List<String> values = IntStream.range(0, 40).mapToObj(each -> each == 13 ? "bad" : "" + each).toList();
        send(topic, 0, values.toArray(String[]::new));
        final List<Integer> sizes = new CopyOnWriteArrayList<>();
        try (TopicListener listener = topic.listenInBatches(
            GROUP.withMaxBatch(10).withErrorPolicy(ErrorPolicy.skip()), Codec.utf8(), batch ->
            {
                sizes.add(batch.size());
                if (batch.stream().anyMatch(record -> record.value().equals("bad")))
                {
                    throw failure;
                }
                batch.forEach(this::handle);
            }))
        {
            await(() -> handled.size() >= 39);
            assertEquals(1, listener.status().skipped());
        }
        assertEquals(values.stream().filter(value -> !value.equals("bad")).toList(), List.copyOf(handled));
        assertTrue(sizes.stream().allMatch(size -> size <= 10) && sizes.stream().anyMatch(size -> size > 1),
            sizes::toString);
        assertEquals(41, statusOf(topic, 0).offset());
    }

    @Test
    void aPauseStopsAfterTheCurrentRecordAndMayPrecedeTheAssignment() throws Exception
    {
        final Topic topic = create("paused", 2);
        send(topic, 0, "a", "b");
        send(topic, 1, "x");
        final List<TopicConsumer> own = new ArrayList<>();
        try (TopicConsumer consumer = topic.consumer(GROUP, Codec.utf8(), record ->
        {
            handle(record);
            own.get(0).pause(record.partition());
        }))
        {
            own.add(consumer);
            consumer.pause(1);
            assertEquals(1, consumer.poll(100, LEASE));
            assertEquals(0, consumer.poll(100, Duration.ofMillis(50)));
            consumer.resume(1);
            assertEquals(1, consumer.poll(100, LEASE));
            consumer.resume(0);
            assertEquals(1, consumer.poll(100, LEASE));
            assertEquals(List.of("a", "x", "b"), List.copyOf(handled));
            assertThrows(IllegalArgumentException.class, () -> consumer.pause(2));
        }
    }

    @Test
    void threadsWorkAtTheSameTimeWithAndWithoutAGroup() throws Exception
    {
        final Topic topic = create("threads", 3);
        for (final ConsumerOptions options : List.of(GROUP, ConsumerOptions.noGroup()))
        {
            final Set<Thread> threads = ConcurrentHashMap.newKeySet();
            final CompletableFuture<Void> allBusy = new CompletableFuture<>();
            try (TopicListener listener =
                topic.listen(options.withThreads(3).withStart(Start.now()), Codec.utf8(), record ->
                {
                    threads.add(Thread.currentThread());
                    allBusy.join();
                }))
            {
                // One transaction claims all partitions of a thread, so the tokens differ once they are spread.
                await(() -> options.group().isEmpty() ||
                    listener.assignments().stream().map(Assignment::fencingToken).distinct().count() == 3);
                for (int partition = 0; partition < 3; partition++)
                {
                    send(topic, partition, "x");
                }
                try
                {
                    await(() -> threads.size() == 3);
                }
                finally
                {
                    allBusy.complete(null);
                }
            }
        }
        assertThrows(IllegalArgumentException.class,
            () -> topic.consumer(GROUP.withThreads(2), Codec.utf8(), this::handle));
    }

    @Test
    void anOvertakenGroupContinuesWhereItsOptionsSay() throws Exception
    {
        final Topic topic = topics.create("short", 1, ONE_REPLICA.withRetentionBytes(0).withSnapshotInterval(1 << 16))
            .get();
        topic.group("g").reset(Start.oldest());
        topic.group("late").reset(Start.oldest());
        final String value = "x".repeat(1 << 16);
        // Almost fill the first file of 4 MiB, because each check below opens a consumer, which reads far ahead.
        send(topic, 0, Stream.generate(() -> value).limit(56).toArray(String[]::new));
        await(() ->
        {
            send(topic, 0, value);
            return firstRecordOf(topic).sequence() > 1;
        });
        final long end = topic.partitionLog(0).endSequence().get();
        assertTrue(logOf(() -> firstRecordOf(topic)).contains("starts without commands 1 to "));
        for (final ConsumerOptions all :
            List.of(ConsumerOptions.noGroup(), ConsumerOptions.group("all").withStart(Start.beginning()),
                ConsumerOptions.noGroup().withStart(Start.time(Instant.EPOCH))))
        {
            try (TopicConsumer consumer = topic.consumer(all, Codec.utf8(), this::handle))
            {
                assertEquals(
                    Reason.TRUNCATED, assertThrows(PartitionException.class, () -> consumer.poll(1, LEASE)).reason());
            }
        }
        try (TopicConsumer consumer = topic.consumer(ConsumerOptions.group("new"), Codec.utf8(), record -> {}))
        {
            assertEquals(1, consumer.poll(1, LEASE));
        }

        final List<Long> sequences = new CopyOnWriteArrayList<>();
        try (TopicListener listener = topic.listen(
            GROUP.withStartWhenOvertaken(Start.oldest()), Codec.utf8(), record -> sequences.add(record.sequence())))
        {
            await(() -> sequences.size() + listener.status().overtaken() == end - 1);
            assertTrue(listener.status().overtaken() > 0 && sequences.contains(end - 1));
        }
        try (TopicListener listener = topic.listen(
            ConsumerOptions.group("late").withStartWhenOvertaken(Start.now()), Codec.utf8(), this::handle))
        {
            await(() -> listener.status().overtaken() == end - 1);
            send(topic, 0, "new");
            await(() -> !handled.isEmpty());
            assertEquals(List.of("new"), List.copyOf(handled));
        }
    }

    @Test
    void closingTheClientCommitsAndHandsOver() throws Exception
    {
        final Topic topic = create("closing", 1);
        send(topic, 0, "a", "b");
        final TopicListener listener;
        try (SynodClient other = cluster.newClient())
        {
            listener = Topics.on(other.logs()).open("closing").get()
                .listen(GROUP.withCommitInterval(LEASE), Codec.utf8(), this::handle);
            await(() -> handled.size() == 2);
        }
        assertNull(listener.completion().get());
        assertEquals(State.CLOSED, listener.status().state());
        await(() -> statusOf(topic, 0).owner().isEmpty());
        assertEquals(3, statusOf(topic, 0).offset());
    }

    private void handle(final TopicRecord<String> record)
    {
        if (record.value().equals("bad") && !isFixed.get())
        {
            throw failure;
        }
        handled.add(record.value());
    }

    private TopicListener listen(final Topic topic, final ErrorPolicy policy) throws InterruptedException
    {
        return topic.listen(GROUP.withErrorPolicy(policy), Codec.utf8(), this::handle);
    }

    private static Topic create(final String name, final int partitions) throws Exception
    {
        return topics.create(name, partitions, ONE_REPLICA).get();
    }

    private static void send(final Topic topic, final int partition, final String... values) throws Exception
    {
        final Producer<String> producer = topic.producer(Codec.utf8());
        final List<CompletableFuture<RecordId>> sent = new ArrayList<>();
        for (final String value : values)
        {
            sent.add(producer.send(ProducerRecord.of("k", value).withPartition(partition)));
        }
        Futures.all(sent).get();
    }

    private static PartitionStatus statusOf(final Topic topic, final int partition) throws InterruptedException
    {
        return topic.group("g").status().orElseThrow().partitions().get(partition);
    }

    private static TopicRecord<String> onlyRecordOf(final Topic topic) throws Exception
    {
        assertEquals(2, topic.partitionLog(0).endSequence().get());
        return firstRecordOf(topic);
    }

    private static TopicRecord<String> firstRecordOf(final Topic topic) throws InterruptedException
    {
        final List<TopicRecord<String>> records = new ArrayList<>();
        try (TopicConsumer consumer =
            topic.consumer(ConsumerOptions.noGroup().withStart(Start.oldest()), Codec.utf8(), records::add))
        {
            assertEquals(1, consumer.poll(1, LEASE));
        }
        return records.get(0);
    }

    private static String logOf(final Callable<?> action) throws Exception
    {
        final ByteArrayOutputStream text = new ByteArrayOutputStream();
        final StreamHandler handler = new StreamHandler(text, new SimpleFormatter());
        final Logger logger = Logger.getLogger("io.synod");
        logger.addHandler(handler);
        try
        {
            action.call();
        }
        finally
        {
            logger.removeHandler(handler);
            handler.close();
        }
        return text.toString(StandardCharsets.UTF_8);
    }

    private static List<String> headers(final TopicRecord<String> letter, final String... names)
    {
        return Stream.of(names).map(name -> letter.headers().get("dead-letter." + name)).toList();
    }

    private static void await(final Callable<Boolean> isDone) throws Exception
    {
        final IdleStrategy idle = new SleepingMillisIdleStrategy(1);
        final long startNs = System.nanoTime();
        while (!isDone.call())
        {
            assertTrue(System.nanoTime() - startNs < Duration.ofMinutes(1).toNanos(), "the condition stays false");
            idle.idle();
        }
    }
}
