// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.kafka;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Future;

import org.agrona.DirectBuffer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;

import io.synod.bench.system.AsyncClient;
import io.synod.bench.system.Client;
import io.synod.bench.system.ClusterSetup;

/** Appends the commands of a broadcast to a topic with one partition, through Kafka's Java producer. */
final class KafkaWriter extends AsyncClient
{
    static final TopicPartition PARTITION = new TopicPartition("broadcast", 0);

    /** The prefix of the options that change the producer's defaults, as in {@code kafka.producer.linger.ms=0}. */
    private static final String PREFIX = "kafka.producer.";
    private static final int MAX_IN_FLIGHT = 1 << 16;

    private final KafkaProducer<byte[], byte[]> producer;

    KafkaWriter(final ClusterSetup setup) throws Exception
    {
        super(MAX_IN_FLIGHT);
        final String servers = KafkaContender.servers(setup);
        KafkaContender.createTopics(servers, List.of(PARTITION.topic()), 1, setup.members());
        final Map<String, Object> options = overrides(setup);
        options.put(KafkaContender.SERVERS, servers);
        producer = new KafkaProducer<>(options, new ByteArraySerializer(), new ByteArraySerializer());
        // Otherwise the first send would block.
        producer.partitionsFor(PARTITION.topic());
    }

    static Map<String, Object> overrides(final ClusterSetup setup)
    {
        final Map<String, Object> options = new TreeMap<>();
        setup.options().entrySet().stream().filter(option -> option.getKey().startsWith(PREFIX))
            .forEach(option -> options.put(option.getKey().substring(PREFIX.length()), option.getValue()));
        return options;
    }

    @Override
    public boolean offer(final long number, final DirectBuffer command, final int length)
    {
        if (!begin())
        {
            return false;
        }
        final Future<?> unused = producer.send(
            new ProducerRecord<>(PARTITION.topic(), Client.copyOf(command, length)), (metadata, failure) ->
            {
                if (failure == null)
                {
                    acked(number);
                }
                else
                {
                    lost();
                }
            });
        return true;
    }

    @Override
    public void close()
    {
        producer.close(Duration.ZERO);
    }
}
