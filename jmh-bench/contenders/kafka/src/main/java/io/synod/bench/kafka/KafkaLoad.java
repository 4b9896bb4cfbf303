// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.kafka;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;

import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

import io.synod.bench.system.ClusterSetup;
import io.synod.bench.system.TopicLoad;
import io.synod.support.Daemon;

/** Generates the topic benchmark's load with Kafka's Java producer and consumer. The consumer has its own thread. */
final class KafkaLoad extends TopicLoad
{
    private static final String SERVERS = KafkaContender.SERVERS;
    private static final Duration WAIT = Duration.ofMillis(500);

    private final KafkaProducer<byte[], byte[]> batching;

    /** For loads with one record in flight. It does not linger, as the default 5 ms would dominate the latency. */
    private final KafkaProducer<byte[], byte[]> immediate;
    private final String servers;
    private KafkaProducer<byte[], byte[]> producer;
    private volatile boolean isClosed;

    KafkaLoad(final ClusterSetup setup) throws Exception
    {
        servers = KafkaContender.servers(setup);
        KafkaContender.createTopics(servers, List.of(NAME), PARTITIONS, setup.members());
        batching = new KafkaProducer<>(Map.<String, Object>of(SERVERS, servers),
            new ByteArraySerializer(), new ByteArraySerializer());
        immediate = new KafkaProducer<>(Map.<String, Object>of(SERVERS, servers, "linger.ms", "0"),
            new ByteArraySerializer(), new ByteArraySerializer());
        producer = batching;
        Daemon.start("bench-consumer", this::consume);
    }

    private void consume()
    {
        try (KafkaConsumer<byte[], byte[]> consumer = new KafkaConsumer<>(
            Map.<String, Object>of(SERVERS, servers, "group.id", NAME, "auto.offset.reset", "earliest"),
            new ByteArrayDeserializer(), new ByteArrayDeserializer()))
        {
            consumer.subscribe(List.of(NAME));
            while (!isClosed)
            {
                consumer.poll(WAIT).forEach(record -> onConsumed(record.value()));
            }
        }
    }

    @Override
    public void onLoad(final int window)
    {
        producer = window == 1 ? immediate : batching;
    }

    @Override
    protected void send(final byte[] key, final byte[] value)
    {
        final Future<?> unused = producer.send(new ProducerRecord<>(NAME, key, value), this::onSent);
    }

    @Override
    public void close()
    {
        isClosed = true;
        batching.close(WAIT);
        immediate.close(WAIT);
    }
}
