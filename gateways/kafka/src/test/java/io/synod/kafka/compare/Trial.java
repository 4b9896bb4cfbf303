// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.compare;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

import io.synod.kafka.KafkaCluster;

/** One case on one subject, with Kafka's Java clients. Its topic, group and transactional id have one name. */
record Trial(Subject subject, String name)
{
    String servers()
    {
        return "127.0.0.1:" + subject.port();
    }

    TopicPartition partition()
    {
        return new TopicPartition(name, 0);
    }

    Admin admin()
    {
        return Admin.create(settings(Map.of()));
    }

    KafkaProducer<String, String> producer(final Map<String, String> more)
    {
        return new KafkaProducer<>(settings(more), new StringSerializer(), new StringSerializer());
    }

    KafkaConsumer<String, String> consumer(final Map<String, String> more)
    {
        return new KafkaConsumer<>(settings(more), new StringDeserializer(), new StringDeserializer());
    }

    private Map<String, Object> settings(final Map<String, String> more)
    {
        final Map<String, Object> all = new HashMap<>(more);
        all.put("bootstrap.servers", servers());
        return all;
    }

    /** Creates the topic, and waits until its partition is served. */
    void create(final Map<String, String> configs) throws Exception
    {
        try (Admin admin = admin(); var consumer = consumer(Map.of("allow.auto.create.topics", "false")))
        {
            admin.createTopics(List.of(new NewTopic(name, 1, (short)1).configs(configs))).all().get();
            consumer.endOffsets(List.of(partition()));
        }
    }

    /** Sends records whose keys equal their values. */
    void send(final String... values) throws Exception
    {
        for (final String value : values)
        {
            put(value, value);
        }
    }

    RecordMetadata put(final String key, final String value) throws Exception
    {
        try (var producer = producer(Map.of()))
        {
            return producer.send(new ProducerRecord<>(name, key, value)).get();
        }
    }

    /** Returns the keys of all committed records, including tombstones. */
    List<String> read() throws Exception
    {
        return read(0, "earliest");
    }

    List<String> read(final long offset, final String reset) throws Exception
    {
        try (var consumer = consumer(Map.of("auto.offset.reset", reset, "isolation.level", "read_committed")))
        {
            consumer.assign(List.of(partition()));
            consumer.seek(partition(), offset);
            final long end = consumer.endOffsets(List.of(partition())).get(partition());
            final List<String> keys = new ArrayList<>();
            KafkaCluster.await("the end of " + name, () ->
            {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> keys.add(record.key()));
                return consumer.position(partition()) >= end;
            });
            return keys;
        }
    }
}
