// SPDX-License-Identifier: Apache-2.0
package shop;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.FutureTask;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

import io.synod.kafka.EmbeddedKafka;

/** Runs the manual's shop, and then sends records with each native codec through the Kafka gateway. */
public final class Main
{
    private static final List<String> CODECS = List.of("lz4", "snappy", "zstd");
    private static final String TOPIC = "codecs";

    public static void main(final String[] args) throws Exception
    {
        // In a Spring Boot jar, the context class loader of this pool does not see the application.
        final FutureTask<Void> shop = new FutureTask<>(() ->
        {
            Shop.main(args);
            return null;
        });
        ForkJoinPool.commonPool().execute(shop);
        shop.get();

        try (EmbeddedKafka kafka = EmbeddedKafka.start();
            Admin admin = Admin.create(Map.of("bootstrap.servers", kafka.bootstrapServers())))
        {
            admin.createTopics(List.of(new NewTopic(TOPIC, 1, (short)1))).all().get();
            for (final String codec : CODECS)
            {
                produce(kafka.bootstrapServers(), codec);
            }
            consume(kafka.bootstrapServers());
        }
    }

    private static void produce(final String servers, final String codec) throws Exception
    {
        final Map<String, Object> config = Map.of("bootstrap.servers", servers, "compression.type", codec);
        try (var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer()))
        {
            producer.send(new ProducerRecord<>(TOPIC, codec, codec.repeat(100))).get();
        }
    }

    private static void consume(final String servers)
    {
        final Map<String, Object> config = Map.of("bootstrap.servers", servers, "auto.offset.reset", "earliest");
        try (var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer()))
        {
            final TopicPartition partition = new TopicPartition(TOPIC, 0);
            consumer.assign(List.of(partition));
            while (consumer.position(partition) < CODECS.size())
            {
                consumer.poll(Duration.ofSeconds(1)).forEach(each -> System.out.println("kafka: " + each.key()));
            }
        }
    }
}
