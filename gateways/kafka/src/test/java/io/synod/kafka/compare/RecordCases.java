// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.compare;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;

import io.synod.kafka.KafkaCluster;
import io.synod.kafka.RawKafka;
import io.synod.kafka.Wire;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertThrows;

/** The cases of {@link AsInKafkaTest} without transactions. Each returns what its clients have observed. */
final class RecordCases
{
    private RecordCases()
    {
    }

    static String unacknowledged(final Trial trial) throws Exception
    {
        trial.create(Map.of("max.message.bytes", "200"));
        try (var producer = trial.producer(Map.of("acks", "0")))
        {
            producer.send(new ProducerRecord<>(trial.name(), "a", "x".repeat(1000))).get();
        }
        trial.send("b");
        return "no error; the topic has " + trial.read();
    }

    static String resent(final Trial trial) throws Exception
    {
        trial.create(Map.of());
        try (RawKafka raw = new RawKafka(trial.subject().port()))
        {
            for (final String key : List.of("a", "b", "a"))
            {
                Wire.produce(raw, trial.name(), MemoryRecords.withRecords(Compression.NONE, recordOf(key)));
            }
        }
        return "the topic has " + trial.read();
    }

    static SimpleRecord recordOf(final String key)
    {
        return new SimpleRecord(1000, key.getBytes(UTF_8), new byte[1]);
    }

    static String missedTombstone(final Trial trial) throws Exception
    {
        trial.create(Map.of("cleanup.policy", "compact", "delete.retention.ms", "100", "segment.ms", "100",
            "min.cleanable.dirty.ratio", "0"));
        trial.send("a");
        trial.put("a", null);
        KafkaCluster.await("the compaction", () -> trial.put("b", "b").hasOffset() && !trial.read().contains("a"));
        return "no error; it gets " + trial.read(1, "none").stream().distinct().toList();
    }

    static String overtaken(final Trial trial) throws Exception
    {
        expireFirstRecord(trial, "delete");
        final Exception failure = assertThrows(KafkaException.class, () -> trial.read(0, "none"));
        return "`earliest` gets " + trial.read(0, "earliest") + ", `latest` " + trial.read(0, "latest") +
            ", and `none` an `" + failure.getClass().getSimpleName() + "`";
    }

    static String expiredKey(final Trial trial) throws Exception
    {
        expireFirstRecord(trial, "compact,delete");
        return "the topic has " + trial.read();
    }

    private static void expireFirstRecord(final Trial trial, final String policy) throws Exception
    {
        // The second record stays long enough to be read.
        trial.create(Map.of("cleanup.policy", policy, "retention.ms", "15000", "segment.ms", "1000"));
        trial.send("a");
        KafkaCluster.await("the retention", () -> trial.read().isEmpty());
        trial.send("b");
    }

    static String addedPartition(final Trial trial) throws Exception
    {
        trial.create(Map.of());
        final int before = trial.put("d", "1").partition();
        try (Admin admin = trial.admin())
        {
            admin.createPartitions(Map.of(trial.name(), NewPartitions.increaseTo(2))).all().get();
            KafkaCluster.await("the partition", () -> admin.describeTopics(List.of(trial.name())).allTopicNames().get()
                .get(trial.name()).partitions().size() == 2);
        }
        return "the key moves from partition " + before + " to " + trial.put("d", "2").partition();
    }

    static String restored(final Trial trial) throws Exception
    {
        trial.create(Map.of());
        trial.send("a");
        trial.subject().backUp();
        trial.send("b");
        final long bareOffset = trial.read().size();
        trial.subject().restore();
        trial.send("c", "d");
        return "the topic has " + trial.read() + "; it gets " + trial.read(bareOffset, "none");
    }

    static String recreated(final Trial trial) throws Exception
    {
        trial.create(Map.of());
        trial.send("a");
        try (Admin admin = trial.admin(); var consumer = trial.consumer(
            Map.of("group.id", trial.name(), "auto.offset.reset", "earliest", "enable.auto.commit", "false",
                "allow.auto.create.topics", "false")))
        {
            consumer.subscribe(List.of(trial.name()));
            KafkaCluster.await("the record", () -> !consumer.poll(Duration.ofMillis(100)).isEmpty());
            admin.deleteTopics(List.of(trial.name())).all().get();
            trial.create(Map.of());
            trial.send("b", "c");
            consumer.commitSync();
            final long offset = consumer.committed(Set.of(trial.partition())).get(trial.partition()).offset();
            return "the group gets " + trial.read(offset, "none");
        }
    }
}
