// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.transactions;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.stream.Stream;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.TransactionDescription;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.synod.Codec;
import io.synod.LogOptions;
import io.synod.Start;
import io.synod.kafka.KafkaCluster;
import io.synod.topics.ConsumerOptions;
import io.synod.topics.Topic;
import io.synod.topics.TopicConsumer;
import io.synod.topics.Topics;
import io.synod.topics.format.TopicLogs;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Transactions of Kafka's Java client on three members, as Kafka and native consumers see them. */
@Tag("slow")
@Tag("once")
class JavaTransactionsTest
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

    private static KafkaProducer<String, String> producer(final String id, final String... more)
    {
        final KafkaProducer<String, String> producer = cluster.producer(
            Stream.concat(Stream.of("transactional.id", id, "transaction.timeout.ms", "600000"), Stream.of(more))
                .toArray(String[]::new));
        producer.initTransactions();
        return producer;
    }

    private static void begin(final KafkaProducer<String, String> producer, final String topic, final String... values)
    {
        producer.beginTransaction();
        final List<Future<RecordMetadata>> sent =
            Stream.of(values).map(value -> producer.send(new ProducerRecord<>(topic, 0, "key", value))).toList();
        sent.forEach(each -> assertDoesNotThrow(() -> each.get()));
    }

    private static KafkaConsumer<String, String> consumer(final String topic, final String isolation)
    {
        final KafkaConsumer<String, String> consumer =
            cluster.consumer("isolation.level", isolation, "auto.offset.reset", "earliest");
        consumer.assign(List.of(new TopicPartition(topic, 0)));
        return consumer;
    }

    private static List<String> poll(final KafkaConsumer<String, String> consumer, final int count) throws Exception
    {
        return KafkaCluster.poll(consumer, count).stream().map(ConsumerRecord::value).toList();
    }

    private static List<String> readNatively(final Topic topic, final int count) throws Exception
    {
        final List<String> values = new ArrayList<>();
        try (TopicConsumer consumer = topic.consumer(
            ConsumerOptions.noGroup().withStart(Start.oldest()), Codec.utf8(), record -> values.add(record.value())))
        {
            KafkaCluster.await(
                count + " records", () -> consumer.poll(count, Duration.ofMillis(100)) >= 0 && values.size() >= count);
        }
        return values;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void onlyUncommittedReadersSeeAbortedRecords(final boolean storesBatches) throws Exception
    {
        final String name = "aborts-" + storesBatches;
        final LogOptions options = TopicLogs.withConfigs(LogOptions.defaults(), Map.of("max.message.bytes", "3000000"));
        final Topic topic =
            Topics.on(cluster.node(0).logs()).create(name, 1, Topics.withBatches(options, storesBatches)).get();
        final KafkaProducer<String, String> producer =
            producer(name, "compression.type", "lz4", "max.request.size", "3000000");
        final String kept = "kept".repeat(50);
        final String large = "L".repeat(1_200_000);

        begin(producer, name, kept, kept, kept);
        producer.commitTransaction();
        begin(producer, name, "lost".repeat(50), "lost".repeat(50), large + "lost");
        producer.abortTransaction();
        begin(producer, name, large, "last");
        producer.commitTransaction();

        final List<String> committed = List.of(kept, kept, kept, large, "last");
        final KafkaConsumer<String, String> consumer = consumer(name, "read_committed");
        assertTrue(committed.equals(poll(consumer, 5)));
        assertTrue(committed.equals(readNatively(topic, 5)));
        assertEquals(
            3, poll(consumer(name, "read_uncommitted"), 8).stream().filter(value -> value.endsWith("lost")).count());

        // Kafka Streams waits until its position has passed the last marker.
        final TopicPartition partition = new TopicPartition(name, 0);
        KafkaCluster.await("the end", () -> consumer.poll(Duration.ofMillis(10)).isEmpty() &&
            consumer.position(partition) == topic.partitionLog(0).endSequence().get() - 1);
    }

    @Test
    void anOpenTransactionHoldsLaterRecordsBackUntilANewInstanceAbortsIt() throws Exception
    {
        final Topic topic = cluster.createTopic("held", 1);
        final TopicPartition partition = new TopicPartition("held", 0);
        final KafkaProducer<String, String> plain = cluster.producer();
        plain.send(new ProducerRecord<>("held", "before")).get();
        final KafkaProducer<String, String> first = producer("holder");
        begin(first, "held", "open");
        plain.send(new ProducerRecord<>("held", "after")).get();

        final KafkaConsumer<String, String> consumer = consumer("held", "read_committed");
        assertEquals(List.of("before"), poll(consumer, 1));
        assertEquals(List.of("before", "open", "after"), poll(consumer("held", "read_uncommitted"), 3));
        assertEquals(Map.of(partition, 1L), consumer.endOffsets(List.of(partition)));
        final Admin admin = cluster.admin();
        final TransactionDescription described =
            admin.describeTransactions(List.of("holder")).description("holder").get();
        assertEquals("Ongoing [held-0]", described.state() + " " + described.topicPartitions());

        producer("holder");
        assertThrows(ProducerFencedException.class, first::commitTransaction);
        assertEquals(List.of("after"), poll(consumer, 1));
        assertEquals(List.of("before", "after"), readNatively(topic, 2));
    }

    @Test
    void recordsAndOffsetsCommitTogetherAfterTheCoordinatorHasMoved() throws Exception
    {
        cluster.createTopic("in", 1);
        cluster.createTopic("out", 1);
        final TopicPartition input = new TopicPartition("in", 0);
        cluster.producer().send(new ProducerRecord<>("in", "order")).get();
        final KafkaConsumer<String, String> member =
            cluster.consumer("group.id", "billing", "enable.auto.commit", "false",
            "auto.offset.reset", "earliest", "session.timeout.ms", "300000");
        member.subscribe(List.of("in"));
        KafkaCluster.poll(member, 1);
        final KafkaProducer<String, String> producer = producer("biller");
        begin(producer, "out", "draft");
        producer.sendOffsetsToTransaction(Map.of(input, new OffsetAndMetadata(7)), member.groupMetadata());
        producer.abortTransaction();
        assertNull(member.committed(Set.of(input)).get(input));

        begin(producer, "out", "invoice");
        producer.sendOffsetsToTransaction(Map.of(input, new OffsetAndMetadata(1)), member.groupMetadata());
        final int coordinator =
            cluster.admin().describeTransactions(List.of("biller")).description("biller").get().coordinatorId();
        cluster.stopGateway(coordinator);
        try
        {
            producer.commitTransaction();
            assertEquals(1, member.committed(Set.of(input)).get(input).offset());
            assertEquals(List.of("invoice"), poll(consumer("out", "read_committed"), 1));
        }
        finally
        {
            cluster.closeClients();
            cluster.startGateway(coordinator);
        }
    }
}
