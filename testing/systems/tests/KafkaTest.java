// SPDX-License-Identifier: Apache-2.0
package bank;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import io.synod.kafka.EmbeddedKafka;
import io.synod.node.NodeReport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

@Timeout(240)
class KafkaTest
{
    private static final String TOPIC = "table";
    private static final int KEYS = 100;

    private final Random random = new Random(89);
    private final Map<String, String> latest = new HashMap<>();

    @Test
    void aTopicIsCompactedReadByAGroupAndDeleted() throws Exception
    {
        final Path directory;
        try (EmbeddedKafka kafka = EmbeddedKafka.start();
            Admin admin = Admin.create(Map.of("bootstrap.servers", kafka.bootstrapServers())))
        {
            directory = kafka.node().setup().dataDirectory();
            admin.createTopics(List.of(new NewTopic(TOPIC, 1, (short)1)
                .configs(Map.of("cleanup.policy", "compact", "max.compaction.lag.ms", "100")))).all().get();
            final int logId = kafka.node().logs().list("").get().stream()
                .filter(log -> log.name().contains(TOPIC + "/0")).findAny().orElseThrow().id();
            final Path partition = directory.resolve("logs/" + logId);
            for (int round = 0; round < 2; round++)
            {
                final List<String> old = filesInSnapshots(partition);
                produce(kafka);
                Await.until("the snapshots have only new files", () ->
                {
                    final List<String> files = filesInSnapshots(partition);
                    return !files.isEmpty() && files.stream().noneMatch(old::contains);
                });
                consume(kafka, "group-" + round);
            }

            admin.deleteTopics(List.of(TOPIC)).all().get();
            Await.until("the partition is deleted", () -> Files.notExists(partition));
            assertEquals(List.of(), NodeReport.read(directory).errors());
        }
        assertFalse(Files.exists(directory));
    }

    private static List<String> filesInSnapshots(final Path partition)
    {
        return Stream.ofNullable(partition.resolve("snapshots").toFile().list()).flatMap(Stream::of)
            .filter(name -> name.endsWith(".file")).toList();
    }

    private void produce(final EmbeddedKafka kafka)
    {
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
            Map.of("bootstrap.servers", kafka.bootstrapServers(), "batch.size", 1 << 19, "linger.ms", 10_000),
            new StringSerializer(), new StringSerializer()))
        {
            final byte[] value = new byte[1000];
            for (int key = 0; key < KEYS; key++)
            {
                random.nextBytes(value);
                latest.put("key-" + key, HexFormat.of().formatHex(value));
            }
            latest.forEach((key, text) -> producer.send(new ProducerRecord<>(TOPIC, key, text)));
        }
    }

    private void consume(final EmbeddedKafka kafka, final String group) throws Exception
    {
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
            Map.of("bootstrap.servers", kafka.bootstrapServers(), "group.id", group, "auto.offset.reset", "earliest"),
            new StringDeserializer(), new StringDeserializer()))
        {
            final Map<String, String> read = new HashMap<>();
            consumer.subscribe(List.of(TOPIC));
            Await.until("the group has the latest values", () ->
            {
                consumer.poll(Duration.ofSeconds(1)).forEach(record -> read.put(record.key(), record.value()));
                return read.equals(latest);
            });
        }
    }
}
