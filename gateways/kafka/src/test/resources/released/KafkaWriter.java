// SPDX-License-Identifier: Apache-2.0
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

import io.synod.LogInfo;
import io.synod.node.SynodClient;

/**
 * Wrote each kafka-RELEASE.zip from 0.3.0 on, through the gateway of that release. The arguments are the members and
 * the gateway. The member ran with the options of ReleasedKafkaDataTest. Afterwards, 'synod backup' wrote the directory
 * 'backup', and the member was killed, which left the directory '0'. The numbers 1 to 10 are in snapshots.
 */
public final class KafkaWriter
{
    private static final List<String> COMPRESSIONS = List.of("none", "gzip", "snappy", "lz4", "zstd");

    public static void main(final String[] args) throws Exception
    {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", args[1])))
        {
            admin.createTopics(List.of(new NewTopic("visits", 1, (short)1), new NewTopic("payments", 2, (short)1),
                new NewTopic("videos", 1, (short)1).configs(Map.of("max.message.bytes", "3000000")))).all().get();
            System.out.println(admin.describeCluster().clusterId().get() + " " +
                admin.describeTopics(List.of("visits")).allTopicNames().get().get("visits").topicId());
        }
        final KafkaProducer<String, String> till = producer(args[1], "transactional.id", "till");
        till.initTransactions();
        final ConsumerGroupMetadata group;
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
            Map.of("bootstrap.servers", args[1], "group.id", "billing"),
            new StringDeserializer(), new StringDeserializer()))
        {
            group = consumer.groupMetadata();
        }
        for (int i = 1; i <= 20; i++)
        {
            sendBatch(args[1], i);
            pay(till, i, group);
            // The last transaction stays open.
            if (i % 3 == 0)
            {
                till.abortTransaction();
            }
            else if (i < 20)
            {
                till.commitTransaction();
            }
            if (i % 10 == 0)
            {
                try (KafkaProducer<String, String> producer = producer(args[1], "max.request.size", "3000000"))
                {
                    producer.send(new ProducerRecord<>("videos", "key" + i, ("video " + i).repeat(150_000))).get();
                }
            }
            if (i == 10)
            {
                takeSnapshots(args[0]);
            }
        }
    }

    private static void sendBatch(final String gateway, final int batch)
    {
        try (KafkaProducer<String, String> producer =
            producer(gateway, "compression.type", COMPRESSIONS.get(batch % 5)))
        {
            for (int i = 3 * batch - 2; i <= 3 * batch; i++)
            {
                final ProducerRecord<String, String> record =
                    new ProducerRecord<>("visits", 0, 1000L * i, "key" + i, ("visit " + i).repeat(50));
                record.headers().add("number", Integer.toString(i).getBytes(StandardCharsets.UTF_8));
                producer.send(record);
            }
        }
    }

    private static void pay(
        final KafkaProducer<String, String> till, final int number, final ConsumerGroupMetadata group)
    {
        till.beginTransaction();
        till.send(new ProducerRecord<>("payments", 0, null, Integer.toString(number)));
        till.send(new ProducerRecord<>("payments", 1, null, Integer.toString(number)));
        till.sendOffsetsToTransaction(
            Map.of(new TopicPartition("visits", 0), new OffsetAndMetadata(number, "payment " + number)), group);
        till.flush();
    }

    private static void takeSnapshots(final String members) throws Exception
    {
        try (SynodClient client = SynodClient.builder(members).clusterName("released").connect())
        {
            for (final LogInfo log : client.logs().list("").get())
            {
                System.out.println(log.name() + ": " + client.admin(log.name()).takeSnapshot(0, Duration.ofMinutes(1)));
            }
        }
    }

    private static KafkaProducer<String, String> producer(final String gateway, final String name, final String value)
    {
        final Map<String, Object> settings = new HashMap<>(Map.of("bootstrap.servers", gateway, name, value));
        settings.put("linger.ms", "100");
        settings.put("transaction.timeout.ms", "900000");
        return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }
}
