// SPDX-License-Identifier: Apache-2.0
package io.synod.topics;

import java.lang.management.ManagementFactory;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import com.sun.management.ThreadMXBean;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.synod.Codec;
import io.synod.LogOptions;
import io.synod.SynodException;
import io.synod.UnknownOutcomeException;
import io.synod.failure.Reason;
import io.synod.messaging.AtomicAppender;
import io.synod.messaging.AtomicBatch;
import io.synod.node.SynodClient;
import io.synod.support.Causes;
import io.synod.testing.LocalCluster;
import io.synod.transactions.PartitionedStore;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** An application that ignores the futures of its records loses none of them unnoticed. */
@Tag("slow")
@SuppressWarnings("FutureReturnValueIgnored")
final class UnnoticedRecordsTest
{
    private static final String UNENCODABLE = "unencodable";
    private static final Codec<String> CODEC =
        Codec.of(text -> UNENCODABLE.equals(text) ? null : Codec.utf8().encode(text), Codec.utf8()::decode);
    private static final AtomicInteger NAMES = new AtomicInteger();

    private static LocalCluster cluster;
    private SynodClient client;
    private Topic topic;

    @BeforeAll
    static void start()
    {
        cluster = LocalCluster.builder(1).namedLogs().start();
    }

    @AfterAll
    static void stop()
    {
        cluster.close();
    }

    @BeforeEach
    void open() throws Exception
    {
        client = cluster.newClient();
        topic = Topics.on(client.logs())
            .create("t" + NAMES.incrementAndGet(), 1, Topics.withBatches(LogOptions.defaults(), true)).get();
    }

    @AfterEach
    void close()
    {
        client.abort();
    }

    private Producer<String> producer(final boolean compresses)
    {
        return compresses ? topic.producer(CODEC).withCompression("none") : topic.producer(CODEC);
    }

    private long stored() throws Exception
    {
        return cluster.node(0).log(topic.name() + "/0").endSequence().get() - 1;
    }

    private static String bad(final boolean isTooLong)
    {
        return isTooLong ? "x".repeat(2 << 20) : UNENCODABLE;
    }

    /** The fewest bytes that this thread has allocated for one call, among many. */
    private static long bytesOf(final Callable<CompletableFuture<?>> call) throws Exception
    {
        final ThreadMXBean threads = (ThreadMXBean)ManagementFactory.getThreadMXBean();
        long fewest = Long.MAX_VALUE;
        CompletableFuture<?> last = call.call();
        for (int i = 0; i < 100; i++)
        {
            final long before = threads.getCurrentThreadAllocatedBytes();
            last = call.call();
            fewest = Math.min(fewest, threads.getCurrentThreadAllocatedBytes() - before);
        }
        last.get(1, TimeUnit.MINUTES);
        return fewest;
    }

    @Test
    void trackingARecordTakesNoSecondFuture() throws Exception
    {
        final Producer<String> producer = topic.producer(CODEC);
        final long appended =
            bytesOf(() -> topic.partitionLog(0).append(producer.encode("key", "value", Map.of()).command()));
        final long sent = bytesOf(() -> producer.send("key", "value"));

        // A send also allocates a lambda, and the JIT compiler may remove other small objects from either call.
        assertTrue(sent - appended < 100, sent + " bytes to send, and " + appended + " to encode and append");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void closingTheClientStoresWhatIsQueued(final boolean compresses) throws Exception
    {
        final Producer<String> producer = producer(compresses);
        for (int i = 0; i < 1000; i++)
        {
            producer.send("key", "x".repeat(1000));
        }
        client.close();
        assertEquals(1000, stored());
    }

    @Test
    void closingTheClientWaitsForAtomicAppendsAndReportsThoseThatFail() throws Exception
    {
        final AtomicAppender appender = AtomicAppender.open(client.logs(), "appender").get();
        topic = Topics.on(client.logs()).create("target", 1, appender.targetOptions(LogOptions.defaults())).get();
        appender.append(new AtomicBatch().add("target/0", new byte[1]));
        appender.append(new AtomicBatch().add("absent", new byte[1]));
        assertTrue(assertThrows(SynodException.class, client::close).getMessage().contains("could not store 1 "));
        assertEquals(1, stored());
    }

    @Test
    void closingTheClientWaitsForTransactionsAndReportsThoseThatFail() throws Exception
    {
        final PartitionedStore store = PartitionedStore.create(client.logs(), "store", LogOptions.defaults()).get();
        final CompletableFuture<Void> gate = new CompletableFuture<>();
        store.transactAsync(tx -> CompletableFuture.failedFuture(new IllegalStateException("unseen")));
        store.transactAsync(tx -> gate.thenRun(() -> tx.put("cancelled", "value"))).cancel(false);
        store.transactAsync(tx -> gate.thenRun(() -> tx.put("key", "value")));
        gate.completeOnTimeout(null, 100, TimeUnit.MILLISECONDS);

        assertTrue(assertThrows(SynodException.class, client::close).getMessage().contains("could not store 1 "));
        final PartitionedStore reopened = PartitionedStore.open(cluster.node(0).logs(), "store").get();
        assertTrue(reopened.<Boolean>transact(tx -> tx.get("key").isPresent() && tx.get("cancelled").isEmpty()));
    }

    @Test
    void endingANumberedProducerDoesNotReadTheMessageThatClosesAGap()
    {
        final AtomicInteger reads = new AtomicInteger();
        final UnknownOutcomeException later = new UnknownOutcomeException(Reason.UNKNOWN_OUTCOME, "after a gap")
        {
            private static final long serialVersionUID = 1;

            @Override
            public String getMessage()
            {
                reads.incrementAndGet();
                return super.getMessage();
            }
        };
        assertEquals(Reason.UNKNOWN_OUTCOME, Failures.ofUnseen("send", later).reason());
        assertEquals(0, reads.get());
    }

    @ParameterizedTest
    @CsvSource({"false,false", "false,true", "true,false", "true,true"})
    void noRecordPassesAFailureUntilThatWasSeen(final boolean compresses, final boolean isTooLong) throws Exception
    {
        final Producer<String> producer = producer(compresses);
        producer.send("key", bad(isTooLong));
        producer.send("key", "second");
        assertAfterGap(producer.send("key", "last"));
        assertEquals(1, producer.send("key", "again").get().sequence());

        final CompletableFuture<RecordId> seen = producer.send("key", bad(isTooLong));
        seen.whenComplete((id, failure) -> {});
        assertEquals(2, producer.send("key", "next").get().sequence());

        producer.send("key", bad(isTooLong));
        assertTrue(assertThrows(SynodException.class, client::close).getMessage().contains("could not store 1 "));
    }

    private static void assertAfterGap(final CompletableFuture<?> future)
    {
        assertEquals(Reason.AFTER_GAP, Causes.reasonOf(assertThrows(ExecutionException.class, future::get)));
    }

    @Test
    void aNumberedProducerStoresWhatIsQueuedAndPassesNoFailure() throws Exception
    {
        try (NumberedProducer<String> producer = topic.openProducer("p", CODEC))
        {
            producer.send(1, ProducerRecord.of("key", UNENCODABLE));
            assertAfterGap(producer.send(2, ProducerRecord.of("key", "second")));
            for (int number = 1; number <= 1000; number++)
            {
                producer.send(number, ProducerRecord.of("key", "value"));
            }
        }
        assertEquals(1000, stored());

        final NumberedProducer<String> producer = topic.openProducer("q", CODEC);
        producer.send(1, ProducerRecord.of("key", bad(true)));
        assertThrows(SynodException.class, producer::close);
    }
}
