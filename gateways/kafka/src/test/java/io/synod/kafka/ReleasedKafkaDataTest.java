// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.synod.testkit.ReleasedData;

import static org.junit.jupiter.api.Assertions.assertEquals;

/**
 * What Kafka clients wrote with each release from 0.3.0 on opens completely: batches with each compression, large
 * records, and committed, aborted and open transactions with offsets. {@code released/KafkaWriter.java} describes the
 * data.
 */
@Tag("releases")
@Tag("slow")
@Tag("once")
@Timeout(value = 4, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class ReleasedKafkaDataTest
{
    private static final TopicPartition VISITS = new TopicPartition("visits", 0);
    private static final int NEXT = 21;

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource({
        "0.3.0, uMQmJ3ZtSpeJWPTiv2MCMA, DdYA1afzRhkAAAAAAAAAAw",
        "1.0.0, zrYtO15CTtqYreUwD1UKzw, rNN7ciPOQQYAAAAAAAAAAw",
        "1.1.0, OAPIetiUSAin5N1AQliVOw, cjJvsiQ8RbsAAAAAAAAAAw"})
    @EnabledIfSystemProperty(named = "synod.long", matches = "true")
    void theDirectoryOfAKilledMemberOpensWithTheReleasedMetrics(
        final String release, final String clusterId, final String topicId) throws Exception
    {
        try (ReleasedMembers members = new ReleasedMembers("kafka-" + release + ".zip", directory))
        {
            members.start(1);
            final Admin admin = members.admin(Map.of());
            assertEquals(clusterId, admin.describeCluster().clusterId().get());
            assertEquals(topicId,
                admin.describeTopics(List.of("visits")).allTopicNames().get().get("visits").topicId().toString());
            checkAll(members, admin);
            final String page = members.node(0).metrics();
            assertEquals(List.of(), Files.readAllLines(ReleasedData.file("metrics.txt")).stream()
                .filter(metric -> !page.contains("# TYPE " + metric + "\n")).toList(), "metrics that are gone");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.3.0", "1.0.0", "1.1.0"})
    void theBackupSetIsRestored(final String release) throws Exception
    {
        try (ReleasedMembers members = new ReleasedMembers("kafka-" + release + ".zip", directory))
        {
            members.restore();
            checkAll(members, members.admin(Map.of()));
        }
    }

    private static void checkAll(final ReleasedMembers members, final Admin admin) throws Exception
    {
        assertEquals(IntStream.rangeClosed(1, 60)
            .mapToObj(i -> List.of(i - 1L, 1000L * i, "key" + i, ("visit " + i).repeat(50), "" + i)).toList(),
            members.read(VISITS, Map.of()).stream().map(ReleasedKafkaDataTest::fieldsOf).toList());
        assertEquals(31, admin.listOffsets(Map.of(VISITS, OffsetSpec.forTimestamp(31_500)))
            .partitionResult(VISITS).get().offset());
        assertEquals(List.of("video 10".repeat(150_000), "video 20".repeat(150_000)),
            members.read(new TopicPartition("videos", 0), Map.of()).stream().map(ConsumerRecord::value).toList());
        checkTransactions(members, admin);
    }

    private static List<Object> fieldsOf(final ConsumerRecord<String, String> record)
    {
        return List.of(record.offset(), record.timestamp(), record.key(), record.value(),
            new String(record.headers().lastHeader("number").value(), StandardCharsets.UTF_8));
    }

    /** The writer has aborted every third transaction. Its successor aborts the open one, which is the twentieth. */
    private static void checkTransactions(final ReleasedMembers members, final Admin admin) throws Exception
    {
        final KafkaProducer<String, String> till = members.producer(Map.of("transactional.id", "till"));
        till.initTransactions();
        till.beginTransaction();
        for (int partition = 0; partition < 2; partition++)
        {
            till.send(new ProducerRecord<>("payments", partition, null, Integer.toString(NEXT))).get();
        }
        till.commitTransaction();

        final List<Integer> committed =
            IntStream.rangeClosed(1, NEXT).filter(i -> i == NEXT || (i < 20 && i % 3 != 0)).boxed().toList();
        for (int partition = 0; partition < 2; partition++)
        {
            final TopicPartition payments = new TopicPartition("payments", partition);
            assertEquals(committed, members.read(payments, Map.of("isolation.level", "read_committed")).stream()
                .map(record -> Integer.valueOf(record.value())).toList());
            assertEquals(IntStream.rangeClosed(1, NEXT).boxed().toList(),
                members.read(payments, Map.of()).stream().map(record -> Integer.valueOf(record.value())).toList());
        }
        final OffsetAndMetadata offset =
            admin.listConsumerGroupOffsets("billing").partitionsToOffsetAndMetadata().get().get(VISITS);
        assertEquals("19, payment 19", offset.offset() + ", " + offset.metadata());
    }
}
