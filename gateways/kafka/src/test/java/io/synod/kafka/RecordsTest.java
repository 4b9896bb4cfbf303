// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InvalidTimestampException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.internal.CompressionType;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.Codec;
import io.synod.LogOptions;
import io.synod.messaging.AtomicAppender;
import io.synod.topics.ConsumerOptions;
import io.synod.topics.RecordId;
import io.synod.topics.Topic;
import io.synod.topics.TopicConsumer;
import io.synod.topics.TopicListener;
import io.synod.topics.TopicRecord;
import io.synod.topics.Topics;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Kafka's Java clients and native clients on the same topics of three members. */
@Tag("slow")
@Tag("once")
class RecordsTest
{
    private static KafkaCluster cluster;

    @BeforeAll
    static void start() throws Exception
    {
        cluster = KafkaCluster.start(3);
    }

    @AfterEach
    void closeClients()
    {
        cluster.closeClients();
    }

    @AfterAll
    static void stop()
    {
        cluster.close();
    }

    private static KafkaConsumer<String, String> fromStart(final String topic, final int partitions)
    {
        final KafkaConsumer<String, String> consumer = cluster.consumer("auto.offset.reset", "earliest");
        consumer.assign(IntStream.range(0, partitions).mapToObj(index -> new TopicPartition(topic, index)).toList());
        return consumer;
    }

    private static Throwable failureOf(final Future<?> send)
    {
        return assertThrows(ExecutionException.class, send::get).getCause();
    }

    @Test
    void storesEveryCompressionWithEveryAcks() throws Exception
    {
        // One replica has no elections, which lose or repeat the records of producers that are not idempotent.
        Topics.on(cluster.node(0).logs()).create("codecs", 1, LogOptions.defaults().withReplicas(1)).get();
        final List<String> sent = new ArrayList<>();
        for (final CompressionType type : CompressionType.values())
        {
            for (final String acks : List.of("all", "1", "0"))
            {
                try (KafkaProducer<String, String> producer =
                    cluster.producer("compression.type", type.name, "acks", acks))
                {
                    for (int index = 0; index < 50; index++)
                    {
                        final String value = type + " " + acks + " " + index + " " + "x".repeat(500);
                        final Future<?> unused = producer.send(new ProducerRecord<>("codecs", value));
                        sent.add(value);
                    }
                }
                KafkaCluster.await("the records",
                    () -> cluster.node(0).log("codecs/0").endSequence().get() == sent.size() + 1);
            }
        }
        assertEquals(sent,
            KafkaCluster.poll(fromStart("codecs", 1), sent.size()).stream().map(ConsumerRecord::value).toList());
    }

    @Test
    void bothSidesChooseTheSamePartitionAndReadEachOther() throws Exception
    {
        final Topic topic = cluster.createTopic("shared", 5);
        final KafkaProducer<String, String> kafka = cluster.producer("linger.ms", "0");
        final Set<String> expected = new HashSet<>();
        for (int index = 0; index < 20; index++)
        {
            final String key = "schlüssel-" + index;
            final RecordMetadata first = kafka.send(new ProducerRecord<>("shared", key, "kafka")).get();
            final RecordId second = topic.producer(Codec.utf8()).send(key, "native").get();
            assertEquals(new RecordId(first.partition(), first.offset() + 2), second);
            expected.add(first.partition() + "@" + first.offset() + " " + key + " kafka");
            expected.add(first.partition() + "@" + (first.offset() + 1) + " " + key + " native");
        }

        assertEquals(expected, KafkaCluster.poll(fromStart("shared", 5), 40).stream()
            .map(record -> record.partition() + "@" + record.offset() + " " + record.key() + " " + record.value())
            .collect(Collectors.toSet()));
        assertEquals(expected, readNatively(topic, 40).stream().map(record ->
            record.partition() + "@" + (record.sequence() - 1) + " " + record.key() + " " + record.value())
            .collect(Collectors.toSet()));
    }

    private static List<TopicRecord<String>> readNatively(final Topic topic, final int count) throws Exception
    {
        final List<TopicRecord<String>> records = new ArrayList<>();
        try (TopicConsumer consumer = topic.consumer(ConsumerOptions.noGroup(), Codec.utf8(), records::add))
        {
            KafkaCluster.await("records", () -> consumer.poll(count, Duration.ofMillis(100)) >= 0 &&
                records.size() >= count);
        }
        return records;
    }

    @Test
    void keepsNullsTimestampsAndRepeatedBinaryHeaders() throws Exception
    {
        final Topic topic = cluster.createTopic("parts", 1);
        final Headers headers =
            new RecordHeaders().add("a", new byte[] {-1, 0}).add("a", "zwei".getBytes(UTF_8)).add("", null);
        final KafkaProducer<String, String> producer = cluster.producer();
        producer.send(new ProducerRecord<>("parts", 0, 1234L, null, null, headers)).get();
        producer.send(new ProducerRecord<>("parts", 0, 0L, "", "")).get();
        final long beforeMs = System.currentTimeMillis();
        topic.producer(Codec.utf8()).send("no", "timestamp").get();

        final List<ConsumerRecord<String, String>> read = KafkaCluster.poll(fromStart("parts", 1), 3);
        assertEquals(Arrays.asList(null, null, 1234L, headers),
            Arrays.asList(read.get(0).key(), read.get(0).value(), read.get(0).timestamp(), read.get(0).headers()));
        assertEquals(List.of("", "", 0L), List.of(read.get(1).key(), read.get(1).value(), read.get(1).timestamp()));
        assertTrue(Math.abs(read.get(2).timestamp() - beforeMs) < 600_000, "the time of storage");

        final TopicRecord<String> first = readNatively(topic, 3).get(0);
        assertNull(first.value());
        assertEquals(Optional.of(Instant.ofEpochMilli(1234)), first.timestamp());
        assertArrayEquals(new byte[] {-1, 0}, first.headerList().get(0).bytes());
        assertEquals(3, first.headerList().size());
    }

    @Test
    void findsOffsetsByTheProducersTimestamps() throws Exception
    {
        cluster.createTopic("times", 1);
        final long soonMs = System.currentTimeMillis() + 1_800_000;
        final KafkaProducer<String, String> producer = cluster.producer();
        for (final long timestampMs : List.of(1000L, 5000L, 3000L, soonMs, 7000L))
        {
            producer.send(new ProducerRecord<>("times", 0, timestampMs, null, "v")).get();
        }
        final KafkaConsumer<String, String> consumer = cluster.consumer();
        final TopicPartition partition = new TopicPartition("times", 0);
        final Function<Long, String> find = timeMs ->
            Optional.ofNullable(consumer.offsetsForTimes(Map.of(partition, timeMs)).get(partition))
            .map(found -> found.offset() + "@" + found.timestamp()).orElse("none");

        assertEquals(List.of("0@1000", "1@5000", "3@" + soonMs, "none", "3@" + soonMs, "1@5000", "0@1000"),
            Stream.of(0L, 2000L, 6000L, soonMs + 1, soonMs, 3000L, 1000L).map(find).toList());
        assertEquals(Map.of(partition, 0L), consumer.beginningOffsets(List.of(partition)));
        assertEquals(Map.of(partition, 5L), consumer.endOffsets(List.of(partition)));

        final Future<?> tooLate = producer.send(new ProducerRecord<>("times", 0, soonMs + 3_600_000, null, "v"));
        assertInstanceOf(InvalidTimestampException.class, failureOf(tooLate));
    }

    @Test
    void aTopicCanAllowAnyTimestamp() throws Exception
    {
        cluster.admin().createTopics(List.of(new NewTopic("plans", 1, (short)3)
            .configs(Map.of("message.timestamp.after.max.ms", Long.toString(Long.MAX_VALUE))))).all().get();
        final long nextDayMs = System.currentTimeMillis() + 86_400_000;
        Topics.on(cluster.node(0).logs()).open("plans").get().producer(Codec.utf8()).send("k", "native").get();
        cluster.producer().send(new ProducerRecord<>("plans", 0, nextDayMs, null, "v")).get();

        final TopicPartition partition = new TopicPartition("plans", 0);
        assertEquals(1, cluster.consumer().offsetsForTimes(Map.of(partition, nextDayMs)).get(partition).offset());
    }

    @Test
    void createsATopicWhoseNameStartsWithPunctuation() throws Exception
    {
        cluster.producer().send(new ProducerRecord<>("_schemas", "v")).get();
        cluster.createTopic("only/native", 1);

        final Topic escaped = Topics.on(cluster.node(1).logs()).open("kafka/x_schemas").get();
        assertEquals("v", readNatively(escaped, 1).get(0).value());
        final Set<String> names = cluster.consumer().listTopics().keySet();
        assertTrue(names.contains("_schemas") && names.stream().noneMatch(name -> name.contains("/")), names::toString);
    }

    @Test
    void followsATopicThatIsDroppedAndCreatedAgain() throws Exception
    {
        final int oldId = cluster.createTopic("again", 1).partitionLog(0).logId();
        final KafkaProducer<String, String> producer = cluster.producer("metadata.max.age.ms", "3600000");
        producer.send(new ProducerRecord<>("again", "old")).get();
        assertEquals("old", KafkaCluster.poll(fromStart("again", 1), 1).get(0).value());

        Topics.on(cluster.node(0).logs()).drop("again").get();
        cluster.createTopic("again", 1);
        KafkaCluster.await("the old replicas to close",
            () -> IntStream.range(0, 3).allMatch(id -> cluster.node(id).localMember().replica(oldId).isEmpty()));

        assertEquals(0, producer.send(new ProducerRecord<>("again", "new")).get().offset());
        assertEquals("new", KafkaCluster.poll(fromStart("again", 1), 1).get(0).value());
    }

    @Test
    void readsTheTargetOfAnAtomicAppenderButDoesNotWriteIt() throws Exception
    {
        final AtomicAppender appender = AtomicAppender.open(cluster.node(0).logs(), "appender").get();
        final Topic target = Topics.on(cluster.node(0).logs())
            .create("target", 1, appender.targetOptions(LogOptions.defaults())).get();
        final Topic input = cluster.createTopic("input", 1);
        try (TopicListener copy = input.transform(ConsumerOptions.group("copy"), Codec.utf8(), appender, record ->
            List.of(target.producer(Codec.utf8()).encode(io.synod.topics.ProducerRecord.of(null, record.value())))))
        {
            final KafkaProducer<String, String> producer = cluster.producer();
            producer.send(new ProducerRecord<>("input", "a")).get();
            producer.send(new ProducerRecord<>("input", "b")).get();

            final KafkaConsumer<String, String> consumer = fromStart("target", 1);
            assertEquals(readNatively(target, 2).stream().map(each -> (each.sequence() - 1) + each.value()).toList(),
                KafkaCluster.poll(consumer, 2).stream().map(each -> each.offset() + each.value()).toList());
            assertFalse(copy.completion().isDone());

            final Future<?> direct = producer.send(new ProducerRecord<>("target", "c"));
            assertInstanceOf(InvalidTopicException.class, failureOf(direct));
        }
    }
}
