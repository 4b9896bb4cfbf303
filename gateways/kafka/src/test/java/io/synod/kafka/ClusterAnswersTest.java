// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.LogOptions;
import io.synod.NamedLogs;
import io.synod.topics.Topics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Metadata and offsets on five members, where most logs have no replica at the gateway that is asked. */
@Tag("slow")
@Tag("once")
class ClusterAnswersTest
{
    private static final int SIZE = 5;

    private static KafkaCluster cluster;

    @BeforeAll
    static void start() throws Exception
    {
        cluster = KafkaCluster.startWithFixedCoordinator(SIZE);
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

    private static NamedLogs logs()
    {
        return cluster.node(0).logs();
    }

    private static List<Integer> leadersIn(final MetadataResponseData response, final String topic)
    {
        return response.topics().find(topic).partitions().stream().map(MetadataResponsePartition::leaderId).toList();
    }

    @Test
    void manyClientsAtOnceLearnEveryLeaderOfANewTopic() throws Exception
    {
        Topics.on(logs()).create("single", 20, LogOptions.defaults().withReplicas(1)).get();
        // A gateway learns of the others in the background, and until then names a stand-in as the leader.
        for (int id = 0; id < SIZE; id++)
        {
            final RawKafka raw = cluster.raw(id);
            KafkaCluster.await("all brokers", () -> raw
                .call(new DescribeClusterRequestData(), 0, DescribeClusterResponseData.class).brokers().size() == SIZE);
        }
        final List<RawKafka> clients = new ArrayList<>();
        for (int index = 0; index < 100; index++)
        {
            clients.add(cluster.raw(index % SIZE));
            clients.get(index).send(new MetadataRequestData().setTopics(null), 12);
        }
        for (final RawKafka client : clients)
        {
            final List<MetadataResponsePartition> partitions =
                client.receive(MetadataResponseData.class).topics().find("single").partitions();
            assertEquals(20, partitions.size());
            partitions.forEach(each -> assertTrue(each.replicaNodes().contains(each.leaderId()), each::toString));
        }
    }

    @Test
    void aGatewayWithoutAReplicaFollowsAChangeOfTheLeader() throws Exception
    {
        cluster.createTopic("triple", 1);
        final List<Integer> replicas = logs().find("triple/0").get().orElseThrow().replicas();
        final RawKafka outsider =
            cluster.raw(IntStream.range(0, SIZE).filter(id -> !replicas.contains(id)).findFirst().orElseThrow());
        for (final int leader : replicas.subList(0, 2))
        {
            logs().alter("triple/0", options -> options.withLeader(leader)).get();
            KafkaCluster.await("the new leader", () -> List.of(leader)
                .equals(leadersIn(outsider.call(Wire.metadata("triple"), 12, MetadataResponseData.class), "triple")));
        }
    }

    @Test
    void findsTheHighestTimestamp() throws Exception
    {
        cluster.createTopic("timed", 1);
        final KafkaProducer<String, String> producer = cluster.producer();
        final Admin admin = cluster.admin();
        final TopicPartition partition = new TopicPartition("timed", 0);
        final List<Long> found = new ArrayList<>();
        for (final long timestampMs : new long[] {5, 9, 7, 9, 12})
        {
            producer.send(new ProducerRecord<>("timed", 0, timestampMs, "k", "v")).get();
            found.add(admin.listOffsets(Map.of(partition, OffsetSpec.maxTimestamp())).partitionResult(partition).get()
                .offset());
        }
        assertEquals(List.of(0L, 1L, 1L, 1L, 4L), found);
    }

    @Test
    void onlyTheCoordinatorAnswersForOffsetsAndReturnsAResetToTheBeginning() throws Exception
    {
        cluster.createTopic("reset", 1);
        final OffsetCommitRequestData commit = new OffsetCommitRequestData().setGroupId("g").setTopics(List.of(
            new OffsetCommitRequestTopic().setName("reset")
            .setPartitions(List.of(new OffsetCommitRequestPartition().setCommittedOffset(-2)))));
        final AtomicInteger attempt = new AtomicInteger();
        KafkaCluster.await("a commit", () ->
        {
            try (RawKafka raw = new RawKafka(cluster.port(attempt.incrementAndGet() % SIZE)))
            {
                return raw.call(commit, 7, OffsetCommitResponseData.class).topics().get(0).partitions().get(0)
                    .errorCode() == 0;
            }
        });

        final OffsetFetchRequestData fetch = new OffsetFetchRequestData().setGroupId("g").setTopics(null);
        assertEquals(-2, cluster.raw(attempt.get() % SIZE).call(fetch, 5, OffsetFetchResponseData.class).topics().get(0)
            .partitions().get(0).committedOffset());
        final RawKafka other = cluster.raw((attempt.get() + 1) % SIZE);
        other.send(fetch, 5);
        assertTrue(other.isClosedByGateway());
    }
}
