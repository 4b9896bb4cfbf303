// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.kafka;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Fills a compacted topic through Kafka's API, and makes the brokers compact it once. Every eighth key is written
 * twice, so that most batches lose a record. The values are random, so they do not compress.
 */
record CompactedTopic(String servers, String name, int partitions)
{
    private static final int VALUE_LENGTH = 1024 - Long.BYTES;
    private static final int REPLACED_EVERY = 8;
    /** The key that ends each partition twice. Once its first record is gone, the cleaner has passed all others. */
    private static final long LAST_KEY = -1;
    private static final long ROLLING_KEY = -2;
    private static final long SEGMENT_MS = 1000;
    private static final Duration POLL = Duration.ofSeconds(1);
    private static final String LAG = "min.compaction.lag.ms";

    /** The caller limits the time. */
    void create(final int replicas, final long keys) throws Exception
    {
        KafkaContender.createTopics(servers, List.of(name), partitions, replicas,
            Map.of("cleanup.policy", "compact", LAG, Long.toString(TimeUnit.DAYS.toMillis(1))));
        try (KafkaProducer<byte[], byte[]> producer = new KafkaProducer<>(
            Map.<String, Object>of(KafkaContender.SERVERS, servers), new ByteArraySerializer(),
            new ByteArraySerializer()))
        {
            fill(producer, keys);
            final List<RecordMetadata> replaced = sendToAll(producer, LAST_KEY);
            sendToAll(producer, LAST_KEY);
            alter(Map.of("segment.ms", Long.toString(SEGMENT_MS), "min.cleanable.dirty.ratio", "0"));
            // Kafka never cleans the active segment, and starts another only for a record that is late enough.
            TimeUnit.MILLISECONDS.sleep(2 * SEGMENT_MS);
            sendToAll(producer, ROLLING_KEY);
            alter(Map.of(LAG, "0"));
            awaitRemoval(replaced);
            // What is still dirty must not start another pass during the reads.
            alter(Map.of("min.cleanable.dirty.ratio", "0.5"));
        }
    }

    private void fill(final KafkaProducer<byte[], byte[]> producer, final long keys) throws Exception
    {
        final SplittableRandom random = new SplittableRandom(1);
        final AtomicReference<Exception> failure = new AtomicReference<>();
        for (long key = 0; key < keys && failure.get() == null; key++)
        {
            for (int copies = key % REPLACED_EVERY == 0 ? 2 : 1; copies > 0; copies--)
            {
                final byte[] value = new byte[VALUE_LENGTH];
                random.nextBytes(value);
                final Future<?> unused = producer.send(
                    new ProducerRecord<>(name, bytes(key), value), (stored, ex) -> failure.compareAndSet(null, ex));
            }
        }
        producer.flush();
        if (failure.get() != null)
        {
            throw failure.get();
        }
    }

    private List<RecordMetadata> sendToAll(final KafkaProducer<byte[], byte[]> producer, final long key)
        throws Exception
    {
        final List<RecordMetadata> stored = new ArrayList<>();
        for (int partition = 0; partition < partitions; partition++)
        {
            stored.add(producer.send(new ProducerRecord<>(name, partition, bytes(key), bytes(key))).get());
        }
        return stored;
    }

    private void alter(final Map<String, String> configs) throws Exception
    {
        final List<AlterConfigOp> changes = configs.entrySet().stream()
            .map(each -> new AlterConfigOp(new ConfigEntry(each.getKey(), each.getValue()), AlterConfigOp.OpType.SET))
            .toList();
        try (Admin admin = Admin.create(Map.<String, Object>of(KafkaContender.SERVERS, servers)))
        {
            admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.TOPIC, name), changes))
                .all().get(1, TimeUnit.MINUTES);
        }
    }

    private void awaitRemoval(final List<RecordMetadata> records) throws InterruptedException
    {
        try (KafkaConsumer<byte[], byte[]> consumer = new KafkaConsumer<>(
            Map.<String, Object>of(KafkaContender.SERVERS, servers, "auto.offset.reset", "earliest"),
            new ByteArrayDeserializer(), new ByteArrayDeserializer()))
        {
            for (final RecordMetadata record : records)
            {
                while (!isRemoved(consumer, record))
                {
                    TimeUnit.MILLISECONDS.sleep(POLL.toMillis());
                }
            }
        }
    }

    private boolean isRemoved(final KafkaConsumer<byte[], byte[]> consumer, final RecordMetadata record)
    {
        final TopicPartition partition = new TopicPartition(name, record.partition());
        consumer.assign(List.of(partition));
        consumer.seek(partition, record.offset());
        final List<ConsumerRecord<byte[], byte[]>> found = consumer.poll(POLL).records(partition);
        return !found.isEmpty() && found.get(0).offset() > record.offset();
    }

    private static byte[] bytes(final long key)
    {
        return ByteBuffer.allocate(Long.BYTES).putLong(key).array();
    }
}
