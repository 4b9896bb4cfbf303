// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.records;

import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

import org.agrona.DirectBuffer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.Codec;
import io.synod.LogInfo;
import io.synod.OrderedLog;
import io.synod.Subscription;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.kafka.KafkaCluster;
import io.synod.kafka.cluster.Partition;
import io.synod.spi.EmptyRunHandler;
import io.synod.topics.Topic;
import io.synod.topics.Topics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

/** Reads from the journal of a real replica. */
@Tag("slow")
@Tag("once")
class LocalReadsTest
{
    private static KafkaCluster cluster;

    private final List<Long> delivered = new ArrayList<>();

    @BeforeAll
    static void start() throws Exception
    {
        cluster = KafkaCluster.start(1);
    }

    @AfterAll
    static void stop()
    {
        cluster.close();
    }

    private PartitionSubscription subscribeLocally(final String topic, final OrderedLog log) throws Exception
    {
        final LogInfo info = cluster.node(0).logs().find(topic + "/0").get().orElseThrow();
        final PartitionSubscription subscription = PartitionSubscription.open(
            new Partition(topic, info, log, new AtomicLong()), cluster.node(0).localMember().journal(info.id()), 1,
            (sequence, timeNs, sessionId, buffer, offset, length) -> delivered.add(sequence));
        KafkaCluster.await("the journal", () -> subscription.poll(1) == 0 && subscription.isLocal());
        return subscription;
    }

    private static void awaitFailure(final PartitionSubscription subscription, final Reason reason) throws Exception
    {
        KafkaCluster.await(reason.name(), () ->
        {
            try
            {
                subscription.poll(10);
                return false;
            }
            catch (final SynodException ex)
            {
                return ex.reason() == reason;
            }
        });
    }

    @Test
    void isSignalledByADecisionAndReportsADrop() throws Exception
    {
        final OrderedLog log = cluster.createTopic("dropped", 1).partitionLog(0);
        try (PartitionSubscription subscription = subscribeLocally("dropped", log))
        {
            final AtomicBoolean isSignalled = new AtomicBoolean();
            KafkaCluster.await("a wait", () -> subscription.poll(1) == 0 && subscription.isLocal() &&
                subscription.watch(() -> isSignalled.set(true)) > 0);
            log.append(new byte[1]).get();
            KafkaCluster.await("the signal", isSignalled::get);
            KafkaCluster.await("the command", () -> subscription.poll(10) > 0);

            Topics.on(cluster.node(0).logs()).drop("dropped").get();
            awaitFailure(subscription, Reason.NO_SUCH_LOG);
            assertEquals(List.of(1L), delivered);
        }
    }

    @Test
    void deliversEmptyCommandsInRunsWithinTheLimitOfAPoll() throws Exception
    {
        final OrderedLog log = cluster.createTopic("runs", 1).partitionLog(0);
        log.appendAll(Stream.of(0, 0, 0, 0, 0, 0, 0, 0, 48, 0, 0).map(byte[]::new).toList()).get();
        final List<String> calls = new ArrayList<>();
        final EmptyRunHandler handler = new EmptyRunHandler()
        {
            @Override
            public int onEmptyRun(final long firstSequence, final int count, final long timeNs)
            {
                calls.add(count + " from " + firstSequence);
                return Math.min(count, 3);
            }

            @Override
            public void onCommand(
                final long sequence, final long timeNs, final long sessionId, final DirectBuffer buffer,
                final int offset, final int length)
            {
                calls.add("command " + sequence);
            }
        };
        try (Subscription subscription = cluster.node(0).localMember().journal(log.logId())
            .flatMap(journal -> journal.subscribe(2, handler)).orElseThrow())
        {
            KafkaCluster.await("the entry", () -> subscription.poll(2) == 2);
            assertEquals(8, subscription.poll(100));
        }
        assertEquals(List.of("2 from 2", "5 from 4", "2 from 7", "command 9", "2 from 10"), calls);
    }

    @Test
    void stopsAtADamagedEntry() throws Exception
    {
        final OrderedLog log = cluster.createTopic("damaged", 1).partitionLog(0);
        try (PartitionSubscription subscription = subscribeLocally("damaged", log))
        {
            log.append(new byte[1]).get();
            log.append("pay-100-EUR".getBytes(StandardCharsets.UTF_8)).get();
            final Path segment =
                cluster.members().directory(0).resolve("logs/" + log.logId() + "/journal/0000000000000000.segment");
            try (RandomAccessFile file = new RandomAccessFile(segment.toFile(), "rw"))
            {
                final String bytes = Files.readString(segment, StandardCharsets.ISO_8859_1);
                // An election may have stored the command twice.
                for (int at = bytes.indexOf("pay-"); at >= 0; at = bytes.indexOf("pay-", at + 1))
                {
                    file.seek(at);
                    file.write('s');
                }
            }
            awaitFailure(subscription, Reason.DAMAGED);
            assertFalse(subscription.isLocal());
            assertEquals(List.of(1L), delivered);
        }
    }

    @Test
    void findsANativeRecordFromTheFutureBetweenKafkasAlsoAfterARestartOfTheGateway() throws Exception
    {
        final Topic topic = cluster.createTopic("mixed", 1);
        final Instant tomorrow = Instant.now().plusSeconds(86_400);
        final KafkaProducer<String, String> producer = cluster.producer();
        producer.send(new ProducerRecord<>("mixed", 0, 10L, "k", "v")).get();
        topic.producer(Codec.utf8()).send(io.synod.topics.ProducerRecord.of("k", "v").withTimestamp(tomorrow)).get();
        producer.send(new ProducerRecord<>("mixed", 0, 20L, "k", "v")).get();
        final TopicPartition partition = new TopicPartition("mixed", 0);
        for (int life = 0; life < 2; life++)
        {
            final KafkaConsumer<String, String> consumer = cluster.consumer();
            for (final long timeMs : new long[] {tomorrow.toEpochMilli(), 20, 10})
            {
                assertEquals(timeMs == 10 ? 0 : 1,
                    consumer.offsetsForTimes(Map.of(partition, timeMs)).get(partition).offset());
            }
            cluster.closeClients();
            cluster.stopGateway(0);
            cluster.startGateway(0);
        }
    }
}
