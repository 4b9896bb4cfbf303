// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;

import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocol;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.Codec;
import io.synod.LogOptions;
import io.synod.NamedLogs;
import io.synod.Start;
import io.synod.spi.PartitionMarks;
import io.synod.topics.ConsumerGroup;
import io.synod.topics.ConsumerOptions;
import io.synod.topics.Topic;
import io.synod.topics.TopicConsumer;
import io.synod.topics.Topics;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

/** Clients on three members, when a partition loses its last records and uses their offsets again. */
@Tag("slow")
@Tag("once")
class CutPartitionTest
{
    private static KafkaCluster cluster;

    @BeforeAll
    static void start() throws Exception
    {
        cluster = KafkaCluster.startWithFixedCoordinator(3);
    }

    @AfterEach
    void closeClients()
    {
        cluster.closeClients();
    }

    @AfterAll
    static void stop()
    {
        cluster.close();
    }

    private static void send(final KafkaProducer<String, String> producer, final String topic, final int count)
        throws Exception
    {
        for (int index = 0; index < count; index++)
        {
            producer.send(new ProducerRecord<>(topic, 0, null, "v")).get();
        }
    }

    /** Marks the partition as a restore does. The records after the cut stand for the new ones. */
    private static void cut(final String topic, final long offset) throws Exception
    {
        final String log = topic + "/0";
        cluster.node(0).logs().alter(log, options -> new PartitionMarks(log, options).withCut(offset)).get();
    }

    @Test
    void aRunningConsumerGoesBackToTheCutAndAStaleCommitIsRejected() throws Exception
    {
        cluster.createTopic("running", 1);
        final TopicPartition partition = new TopicPartition("running", 0);
        send(cluster.producer(), "running", 10);
        final KafkaConsumer<String, String> consumer =
            cluster.consumer("group.id", "alone", "enable.auto.commit", "false", "auto.offset.reset", "earliest");
        consumer.assign(List.of(partition));
        KafkaCluster.poll(consumer, 10);
        consumer.commitSync();

        cut("running", 4);
        final ConsumerRecord<String, String> again = KafkaCluster.poll(consumer, 6).get(0);

        assertEquals(4, again.offset());
        cluster.awaitCatalog();
        assertEquals(4, consumer.committed(Set.of(partition)).get(partition).offset());
        assertThrows(CommitFailedException.class,
            () -> consumer.commitSync(Map.of(partition, new OffsetAndMetadata(10, Optional.of(0), ""))));
        consumer.commitSync();
        assertEquals(new OffsetAndMetadata(10, again.leaderEpoch(), ""),
            consumer.committed(Set.of(partition)).get(partition));
    }

    @Test
    void anOffsetFromAResetMovesBackOnlyToALaterCut() throws Exception
    {
        final ConsumerGroup group = cluster.createTopic("reset", 1).group("moved");
        final TopicPartition partition = new TopicPartition("reset", 0);
        send(cluster.producer(), "reset", 10);
        final KafkaConsumer<String, String> consumer = cluster.consumer("group.id", "moved");
        group.reset(Start.now());

        cut("reset", 4);
        KafkaCluster.await("the cut", () -> consumer.committed(Set.of(partition)).get(partition).offset() == 4);
        group.reset(Start.now());

        assertEquals(10, consumer.committed(Set.of(partition)).get(partition).offset());
    }

    @Test
    void theOffsetOfANativeConsumerMovesBackToo() throws Exception
    {
        final Topic topic = cluster.createTopic("native", 1);
        final TopicPartition partition = new TopicPartition("native", 0);
        send(cluster.producer(), "native", 10);
        final AtomicInteger count = new AtomicInteger();
        try (TopicConsumer reader =
            topic.consumer(ConsumerOptions.group("mixed"), Codec.utf8(), record -> count.incrementAndGet()))
        {
            KafkaCluster.await("the records", () -> reader.poll(10, Duration.ofMillis(100)) > 0 && count.get() == 10);
            reader.commit().get();
        }
        final KafkaConsumer<String, String> consumer = cluster.consumer("group.id", "mixed");
        assertEquals(10, consumer.committed(Set.of(partition)).get(partition).offset());
        cut("native", 4);
        KafkaCluster.await("the cut", () -> consumer.committed(Set.of(partition)).get(partition).offset() == 4);
    }

    /** As sarama does. */
    @Test
    void aNewMemberMayRepeatTheEpochFromBeforeACut() throws Exception
    {
        cluster.createTopic("echo", 1);
        final TopicPartition partition = new TopicPartition("echo", 0);
        send(cluster.producer(), "echo", 10);
        final KafkaConsumer<String, String> consumer =
            cluster.consumer("group.id", "echo", "enable.auto.commit", "false");
        consumer.commitSync(Map.of(partition, new OffsetAndMetadata(2, Optional.of(0), "")));

        cut("echo", 4);
        KafkaCluster.await("the cut",
            () -> consumer.committed(Set.of(partition)).get(partition).leaderEpoch().isEmpty());
        consumer.subscribe(List.of("echo"));
        KafkaCluster.poll(consumer, 8);
        consumer.commitSync(Map.of(partition, new OffsetAndMetadata(10, Optional.of(0), "")));

        assertEquals(10, consumer.committed(Set.of(partition)).get(partition).offset());
    }

    @Test
    void aMemberThatIgnoresEpochsMustJoinAgain() throws Exception
    {
        cluster.createTopic("joined", 1);
        final JoinGroupRequestData join = new JoinGroupRequestData().setGroupId("old").setProtocolType("consumer")
            .setSessionTimeoutMs(600_000).setRebalanceTimeoutMs(600_000);
        join.protocols().add(new JoinGroupRequestProtocol().setName("range").setMetadata(Utils.toArray(
            ConsumerProtocol.serializeSubscription(new ConsumerPartitionAssignor.Subscription(List.of("joined"))))));
        final List<RawKafka> gateways = List.of(cluster.raw(0), cluster.raw(1), cluster.raw(2));
        final AtomicInteger attempt = new AtomicInteger();
        final AtomicReference<JoinGroupResponseData> joined = new AtomicReference<>();
        KafkaCluster.await("a join", () -> joined.updateAndGet(old -> assertDoesNotThrow(() ->
            gateways.get(attempt.incrementAndGet() % 3).call(join, 3, JoinGroupResponseData.class))).errorCode() == 0);
        final RawKafka coordinator = gateways.get(attempt.get() % 3);
        final HeartbeatRequestData heartbeat = new HeartbeatRequestData().setGroupId("old")
            .setMemberId(joined.get().memberId()).setGenerationId(joined.get().generationId());
        assertEquals(0, coordinator.call(heartbeat, 2, HeartbeatResponseData.class).errorCode());

        cut("joined", 0);

        KafkaCluster.await("the member's removal", () ->
            coordinator.call(heartbeat, 2, HeartbeatResponseData.class).errorCode() == Errors.UNKNOWN_MEMBER_ID.code());
    }

    /** The earlier batch was on its way to another gateway when the client learned of the partition's leader. */
    @Test
    void aLaterBatchDoesNotOvertakeOneThatIsResentAfterACut() throws Exception
    {
        Topics.on(cluster.node(0).logs()).create("overtaken", 1, LogOptions.defaults().withReplicas(1)).get();
        cut("overtaken", 0);
        cluster.awaitCatalog();
        send(cluster.producer(), "overtaken", 1);
        final RawKafka raw = cluster.raw(Wire.leaderOf(cluster.raw(0), "overtaken"));

        final List<Errors> errors = new ArrayList<>();
        for (final int sequence : new int[] {6, 5, 5, 6})
        {
            errors.add(Errors.forCode(
                Wire.produce(raw, "overtaken", Wire.idempotent(7, 0, sequence, "v" + sequence)).errorCode()));
        }
        assertEquals(List.of(Errors.NOT_ENOUGH_REPLICAS, Errors.NOT_ENOUGH_REPLICAS, Errors.NONE, Errors.NONE), errors);
        assertEquals(List.of("0=v", "1=v5", "2=v6"), Wire.readAll(raw, "overtaken"));
    }

    @Test
    void clientsContinueInARecoveredPartition() throws Exception
    {
        final NamedLogs logs = cluster.node(0).logs();
        Topics.on(logs).create("recovered", 1, LogOptions.defaults().withReplicas(2)).get();
        final KafkaProducer<String, String> producer = cluster.producer();
        send(producer, "recovered", 3);
        final List<Integer> replicas = logs.find("recovered/0").get().orElseThrow().replicas();
        // Member 0 must keep running, because it is the coordinator.
        final int kept = Collections.min(replicas);
        final int lost = Collections.max(replicas);
        final NamedLogs survivor = cluster.node(kept).logs();

        cluster.stop(lost);
        try
        {
            KafkaCluster.await("the loss", () -> !survivor.findSurvivors("recovered/0").get().hasMajority());
            survivor.recover("recovered/0", kept).get();
            assertEquals(3, producer.send(new ProducerRecord<>("recovered", "next")).get().offset());
            final RawKafka raw = cluster.raw(kept);
            KafkaCluster.await("the end of the first epoch", () -> raw.call(Wire.epochEnd("recovered", 0), 4,
                OffsetForLeaderEpochResponseData.class).topics().find("recovered")
                .partitions().get(0).endOffset() == 3);
        }
        finally
        {
            cluster.restart(lost);
        }
    }
}
