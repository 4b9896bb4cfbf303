// SPDX-License-Identifier: Apache-2.0
package io.synod.topics;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import io.synod.Codec;
import io.synod.ErrorPolicy;
import io.synod.LogOptions;
import io.synod.NamedLogs;
import io.synod.OrderedLog;
import io.synod.Start;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.messaging.AtomicAppender;
import io.synod.node.SynodClient;
import io.synod.store.Store;
import io.synod.support.Causes;
import io.synod.testing.LocalCluster;
import io.synod.topics.format.TransactionTag;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Tag("slow")
@Tag("once")
@Timeout(value = 2, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class TransformTest
{
    private static final ConsumerOptions GROUP = ConsumerOptions.group("g");

    private static LocalCluster cluster;
    private static Topics topics;
    private static AtomicAppender appender;

    private Topic input;
    private Topic output;

    @BeforeAll
    static void start() throws Exception
    {
        cluster = LocalCluster.builder(1).namedLogs().start();
        final SynodClient client = cluster.newClient();
        topics = Topics.on(client.logs());
        appender = AtomicAppender.open(client.logs(), "appender").get();
    }

    @AfterAll
    static void stop()
    {
        cluster.close();
    }

    private void create(final String name, final String... values) throws Exception
    {
        input = topics.create(name, 1).get();
        output = topics.create(name + "-out", 1, appender.targetOptions(LogOptions.defaults())).get();
        send(values);
    }

    private void send(final String... values) throws Exception
    {
        for (final String value : values)
        {
            input.producer(Codec.utf8()).send("key", value).get();
        }
    }

    private TopicListener transform(final ConsumerOptions options, final Function<String, List<String>> function)
        throws InterruptedException
    {
        final Producer<String> producer = output.producer(Codec.utf8());
        return input.transform(options, Codec.utf8(), appender, record -> function.apply(record.value()).stream()
            .map(value -> producer.encode(ProducerRecord.of(null, value))).toList());
    }

    private static void assertStartsWith(final Topic topic, final String... expected) throws InterruptedException
    {
        final List<String> values = new ArrayList<>();
        try (TopicConsumer all = topic.consumer(ConsumerOptions.noGroup(), Codec.utf8(),
            record -> values.add(record.value().strip())))
        {
            while (values.size() < expected.length)
            {
                assertTrue(all.poll(expected.length - values.size(), Duration.ofMinutes(1)) > 0, values::toString);
            }
        }
        assertEquals(List.of(expected), values);
    }

    private void copyUntil(final String... expected) throws InterruptedException
    {
        try (TopicListener listener = transform(GROUP, List::of))
        {
            assertStartsWith(output, expected);
            assertTrue(listener.status().isHealthy());
        }
    }

    @Test
    void anInputHasAnyNumberOfOutputsAndTheErrorPolicyTakesTheRest() throws Exception
    {
        create("counts", "1", "0", "bad", "2", "huge", "3");
        final Topic failed = topics.create("failed", 1).get();
        // Together, the outputs need several batches.
        try (TopicListener listener = transform(GROUP.withErrorPolicy(ErrorPolicy.deadLetter(failed)), value ->
            Collections.nCopies("huge".equals(value) ? 4 : Integer.parseInt(value), value + " ".repeat(150_000))))
        {
            assertStartsWith(output, "1", "2", "2", "3", "3", "3");
            assertStartsWith(failed, "bad", "huge");
            assertEquals(2, listener.status().deadLetters());
        }
    }

    @Test
    void aBatchWhoseOutputsAreTooLongIsSplitWithoutAFailure() throws Exception
    {
        create("long", "a", "b", "c");
        try (TopicListener listener = transform(GROUP, value -> List.of(value + " ".repeat(300_000))))
        {
            assertStartsWith(output, "a", "b", "c");
            assertEquals(0, listener.status().retries());
        }
    }

    @Test
    void onlyTheCommittedRecordsOfKafkasTransactionsAreTransformed() throws Exception
    {
        create("kafka");
        final TransactionTag committed = new TransactionTag(1, (short)0, 1);
        final TransactionTag aborted = new TransactionTag(2, (short)0, 1);
        final Function<String, byte[]> record =
            value -> input.producer(Codec.utf8()).encode(ProducerRecord.of("key", value)).command();
        input.partitionLog(0).appendAll(List.of(aborted.wrap(record.apply("aborted")),
            committed.wrap(record.apply("a")), record.apply("b"), aborted.marker(false, 1))).get();
        try (TopicListener listener = transform(GROUP, List::of))
        {
            input.partitionLog(0).append(committed.marker(true, 1)).get();
            assertStartsWith(output, "a", "b");
            while (input.group("g").status().orElseThrow().lag() > 0)
            {
                assertTrue(listener.status().isHealthy());
            }
        }
    }

    @Test
    void aResetRepeatsNoOutputButANewTopicOfTheSameNameIsProcessed() throws Exception
    {
        create("reset", "a", "b");
        copyUntil("a", "b");
        input.group("g").reset(Start.oldest());
        send("c");
        copyUntil("a", "b", "c");

        topics.drop("reset").get();
        create("reset", "d");
        copyUntil("a", "b", "c", "d");
    }

    @Test
    void aGroupWhoseAppenderHasLostItsPositionStopsUntilItIsReset() throws Exception
    {
        create("lost", "a");
        final NamedLogs logs = cluster.newClient().logs();
        assertEquals("a", firstInput(AtomicAppender.open(logs, "lossy").get()));
        logs.drop("lossy").get();
        final AtomicAppender empty = AtomicAppender.open(logs, "lossy").get();
        send("b");

        final Throwable stop = assertThrows(ExecutionException.class, () -> firstInput(empty));
        assertTrue(stop.getMessage().contains("synod group reset"), stop::toString);
        input.group("g").reset(Start.sequence(2));
        assertEquals("b", firstInput(empty));

        send("c");
        assertEquals("c", firstInput(appender), "an application may change its appender");
    }

    /** Transforms until the group has no lag, under a policy that would skip a failed record. */
    private String firstInput(final AtomicAppender through) throws Exception
    {
        final CompletableFuture<String> first = new CompletableFuture<>();
        try (TopicListener listener = input.transform(GROUP.withErrorPolicy(ErrorPolicy.skip()), Codec.utf8(), through,
            record ->
            {
                first.complete(record.value());
                return List.of();
            }))
        {
            do
            {
                CompletableFuture.anyOf(first, listener.completion()).get();
            }
            while (input.groups().get(0).lag() > 0);
            return first.get();
        }
    }

    @Test
    void aStalledInstanceAppendsNothingThatItsSuccessorHasAppended() throws Exception
    {
        create("stalled", "a");
        final CompletableFuture<Void> stalled = new CompletableFuture<>();
        final CompletableFuture<Void> released = new CompletableFuture<>();
        try (TopicListener zombie = transform(GROUP.withMaxPollInterval(Duration.ofSeconds(1)), value ->
        {
            stalled.complete(null);
            released.join();
            return List.of("late " + value);
        }))
        {
            stalled.get();
            send("b");
            try
            {
                copyUntil("a", "b");
            }
            finally
            {
                released.complete(null);
            }
            send("c");
            assertStartsWith(output, "a", "b", "late c");
            assertTrue(zombie.status().isHealthy());
        }
    }

    @Test
    void anInstanceThatOutlivesItsInputLeavesTheNewTopicsPositionAlone() throws Exception
    {
        create("outlived", "old");
        final BlockingQueue<TopicRecord<String>> records = new LinkedBlockingQueue<>();
        try (TopicConsumer reader = input.consumer(ConsumerOptions.noGroup(), Codec.utf8(), records::add))
        {
            reader.poll(1, Duration.ofMinutes(1));
        }
        final List<TopicRecord<String>> batch = List.of(records.take());
        final OrderedLog groups = input.groupsLog();
        final Transformer<String> zombie =
            new Transformer<>(input, () -> Store.on(groups), "g", appender, record -> List.of());
        zombie.advance(batch).get();
        topics.drop("outlived").get();
        create("outlived", "new");
        copyUntil("new");

        zombie.advance(batch).get();
        assertFalse(zombie.isDone(batch));
        assertEquals(Reason.NO_SUCH_LOG,
            Causes.reasonOf(assertThrows(ExecutionException.class, zombie.advance(batch)::get)));
    }

    @Test
    void aListenerClosesWhileItsOutputsWaitAndItsGroupDoesNotPassThem() throws Exception
    {
        create("waiting", "a");
        try (LocalCluster other = LocalCluster.builder(1).namedLogs().start())
        {
            final AtomicAppender stopped = AtomicAppender.open(other.newClient().logs(), "appender").get();
            final CompletableFuture<Void> called = new CompletableFuture<>();
            final TopicListener listener = input.transform(GROUP, Codec.utf8(), stopped, record ->
            {
                other.stop(0);
                called.complete(null);
                return List.of();
            });
            called.get();
            listener.close();
            listener.completion().get();
        }
        copyUntil("a");
    }

    @Test
    void outputsThatTheClusterRejectsStopTheListenerEvenIfItSkipsFailures() throws Exception
    {
        create("rejected", "a");
        final Topic target = output;
        output = topics.create("no-target", 1).get();
        try (TopicListener listener = transform(GROUP.withErrorPolicy(ErrorPolicy.skip()), List::of))
        {
            assertEquals(Reason.REJECTED,
                Causes.reasonOf(assertThrows(ExecutionException.class, listener.completion()::get)));
        }
        output = target;
        copyUntil("a");
        assertThrows(IllegalArgumentException.class, () -> transform(ConsumerOptions.noGroup(), List::of));
        assertThrows(IllegalArgumentException.class, () -> transform(GROUP.withManualCommit(), List::of));
    }

    @Test
    void anOutputThatCannotBeOpenedStopsTheListenerEvenIfItSkipsFailures() throws Exception
    {
        create("gap", "a");
        final SynodClient admin = cluster.newClient();
        Topics.on(admin.logs()).increasePartitions("gap-out", 2).get();
        admin.logs().drop("gap-out/1").get();
        assertThrows(SynodException.class, output::allPartitions);
        try (TopicListener listener = transform(GROUP.withErrorPolicy(ErrorPolicy.skip()), List::of))
        {
            assertEquals(Reason.NO_SUCH_LOG, reasonOfStop(listener));
            assertEquals(0, listener.status().skipped());
        }
    }

    @Test
    void anAppenderWhoseClientIsClosedFailsTheListener() throws Exception
    {
        create("orphaned", "a");
        final AtomicAppender closed;
        try (SynodClient other = cluster.newClient())
        {
            closed = AtomicAppender.open(other.logs(), "appender").get();
        }
        try (TopicListener listener =
            input.transform(GROUP.withErrorPolicy(ErrorPolicy.skip()), Codec.utf8(), closed, record -> List.of()))
        {
            assertEquals(Reason.CLOSED, reasonOfStop(listener));
            assertFalse(listener.status().isHealthy());
        }
    }

    private static Reason reasonOfStop(final TopicListener listener)
    {
        return Causes.reasonOf(
            assertThrows(ExecutionException.class, () -> listener.completion().get(30, TimeUnit.SECONDS)));
    }
}
