// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.Codec;
import io.synod.topics.ConsumerOptions;
import io.synod.topics.TopicConsumer;
import io.synod.topics.Topics;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

@Tag("slow")
class EmbeddedKafkaTest
{
    @Test
    void servesKafkaAndNativeClientsFromOneLine() throws Exception
    {
        final Path directory;
        try (EmbeddedKafka kafka = EmbeddedKafka.start())
        {
            directory = kafka.node().setup().dataDirectory();
            final Map<String, Object> settings = Map.of("bootstrap.servers", kafka.bootstrapServers());
            try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
                KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer()))
            {
                assertEquals(0, producer.send(new ProducerRecord<>("orders", "ann", "2 pears")).get().offset());
                consumer.assign(List.of(new TopicPartition("orders", 0)));
                consumer.seekToBeginning(consumer.assignment());
                assertEquals("2 pears", KafkaCluster.poll(consumer, 1).get(0).value());
            }

            final List<String> read = new ArrayList<>();
            try (TopicConsumer consumer = Topics.on(kafka.node().logs()).open("orders").get().consumer(
                ConsumerOptions.noGroup(), Codec.bytes(), record -> read.add(new String(record.value(), UTF_8))))
            {
                KafkaCluster.await("the record", () -> consumer.poll(1, Duration.ofSeconds(1)) > 0);
            }
            assertEquals(List.of("2 pears"), read);
        }
        assertFalse(Files.exists(directory));
    }
}
