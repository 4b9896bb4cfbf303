// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.procedures;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

import io.synod.soak.rig.Rig;

/**
 * Resets a Kafka group into the middle of a compacted topic that has lost a tombstone. A consumer with the default
 * {@code auto.offset.reset=latest} must get all later keys.
 */
final class ReplayCompacted implements Procedure
{
    private static final int KEYS = 100;
    private static final String DELETED = "deleted";

    @Override
    public boolean isFault()
    {
        return false;
    }

    @Override
    public void apply(final Rig rig) throws Exception
    {
        final String topic = rig.newName("table");
        final List<String> keys = IntStream.range(0, KEYS).mapToObj(number -> "key-" + number).toList();
        try (Admin admin = rig.kafka().newAdmin(); KafkaProducer<String, String> producer = rig.kafka().newProducer())
        {
            admin.createTopics(List.of(new NewTopic(topic, 1, (short)3).configs(Map.of("cleanup.policy", "compact",
                "delete.retention.ms", "1000", "segment.ms", "1000", "max.compaction.lag.ms", "1000")))).all().get();
            producer.send(new ProducerRecord<>(topic, DELETED, "value")).get();
            for (final String key : keys)
            {
                producer.send(new ProducerRecord<>(topic, key, "value")).get();
            }
            producer.send(new ProducerRecord<>(topic, DELETED, null)).get();
            rig.await(() ->
            {
                producer.send(new ProducerRecord<>(topic, "tick", "value")).get();
                return read(rig, topic, "scanner", 0).contains(DELETED) ?
                    List.of("the tombstone stays") : List.of();
            });
        }
        // A gateway takes clients with similar ids for one application, so this group needs an unlike name.
        final long count = read(rig, topic, "replayer", KEYS / 2 + 1).stream().filter(keys::contains).count();
        if (count != KEYS / 2)
        {
            rig.ledger().violate("a group that was reset in a compacted topic skips records",
                "it has received " + count + " of " + KEYS / 2);
        }
        rig.synod("topic drop " + topic + " --timeout 120s");
    }

    /** Resets a group, and returns the keys that it reads up to the end. */
    private static List<String> read(final Rig rig, final String topic, final String group, final long offset)
        throws Exception
    {
        final List<TopicPartition> partition = List.of(new TopicPartition(topic, 0));
        final List<String> keys = new ArrayList<>();
        try (Admin admin = rig.kafka().newAdmin();
            KafkaConsumer<String, String> consumer = rig.kafka().newConsumer(group))
        {
            admin.alterConsumerGroupOffsets(group, Map.of(partition.get(0), new OffsetAndMetadata(offset))).all().get();
            consumer.assign(partition);
            final long end = consumer.endOffsets(partition).get(partition.get(0));
            rig.await(() ->
            {
                consumer.poll(Duration.ofSeconds(1)).forEach(record -> keys.add(record.key()));
                return consumer.position(partition.get(0)) >= end ? List.of() : List.of(group + " is not at the end");
            });
        }
        return keys;
    }
}
