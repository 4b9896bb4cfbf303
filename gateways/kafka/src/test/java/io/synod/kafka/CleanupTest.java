// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.OffsetOutOfRangeException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.LogInfo;
import io.synod.spi.LocalReplica;
import io.synod.testing.LocalCluster;
import io.synod.testkit.Steady;
import io.synod.topics.Topics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

/** The deletion of records and of unused groups, on three members. */
@Tag("slow")
@Tag("once")
class CleanupTest
{
    private static KafkaCluster cluster;

    @BeforeAll
    static void start() throws Exception
    {
        cluster = new KafkaCluster(Steady.of(LocalCluster.builder(3)::option).namedLogs().start(),
            config -> config.withOffsetRetention(Duration.ofSeconds(2)));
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

    private static long delete(final Admin admin, final TopicPartition partition, final long offset) throws Exception
    {
        return admin.deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(offset))).lowWatermarks()
            .get(partition).get().lowWatermark();
    }

    private static void awaitFirstSequence(final int logId, final long sequence) throws Exception
    {
        KafkaCluster.await("the deletion on all members", () -> IntStream.range(0, 3).allMatch(id ->
            cluster.node(id).localMember().replica(logId).map(LocalReplica::firstSequence).orElse(0L) == sequence));
    }

    @Test
    void deletedRecordsAreGoneForClientsAtOnceAndFromAllMembersSoon() throws Exception
    {
        cluster.createTopic("purged", 1);
        final TopicPartition partition = new TopicPartition("purged", 0);
        final LogInfo log = cluster.node(0).logs().find("purged/0").get().orElseThrow();
        final KafkaProducer<String, String> producer = cluster.producer();
        for (int index = 0; index < 8; index++)
        {
            producer.send(new ProducerRecord<>("purged", "v".repeat(900_000))).get();
        }
        final Admin admin = cluster.admin();

        assertEquals(6, delete(admin, partition, 6));
        assertEquals(6, delete(admin, partition, 2));
        assertInstanceOf(OffsetOutOfRangeException.class,
            assertThrows(ExecutionException.class, () -> delete(admin, partition, 9)).getCause());
        final KafkaConsumer<String, String> consumer = cluster.consumer("auto.offset.reset", "earliest");
        consumer.assign(List.of(partition));
        consumer.seek(partition, 5);
        assertEquals(6, KafkaCluster.poll(consumer, 2).get(0).offset());
        assertEquals(6, consumer.offsetsForTimes(Map.of(partition, 0L)).get(partition).offset());
        awaitFirstSequence(log.id(), 7);

        // A member that misses both the records and their deletion continues from a snapshot.
        cluster.stop(2);
        producer.send(new ProducerRecord<>("purged", "missed")).get();
        assertEquals(9, delete(admin, partition, -1));
        KafkaCluster.await("the deletion", () -> IntStream.range(0, 2)
            .allMatch(id -> cluster.node(id).localMember().replica(log.id()).orElseThrow().firstSequence() == 10));
        cluster.restart(2);
        assertEquals(9, producer.send(new ProducerRecord<>("purged", "kept")).get().offset());
        awaitFirstSequence(log.id(), 10);

        Topics.on(cluster.node(0).logs()).increasePartitions("purged", 2).get();
        assertEquals(0, delete(admin, new TopicPartition("purged", 1), 0));
    }

    @Test
    void onlyAnUnusedGroupLosesItsOffsets() throws Exception
    {
        cluster.createTopic("read", 1);
        final TopicPartition partition = new TopicPartition("read", 0);
        cluster.producer().send(new ProducerRecord<>("read", "v")).get();
        final KafkaConsumer<String, String> member =
            cluster.consumer("group.id", "active", "enable.auto.commit", "false", "auto.offset.reset", "earliest");
        member.subscribe(List.of("read"));
        KafkaCluster.poll(member, 1);
        member.commitSync();
        final Admin admin = cluster.admin();
        admin.alterConsumerGroupOffsets("unused", Map.of(partition, new OffsetAndMetadata(1))).all().get();

        final KafkaConsumer<String, String> reader = cluster.consumer("group.id", "unused");
        KafkaCluster.await("the expiry", () -> reader.committed(Set.of(partition)).get(partition) == null);
        assertEquals(1, member.committed(Set.of(partition)).get(partition).offset());
    }
}
