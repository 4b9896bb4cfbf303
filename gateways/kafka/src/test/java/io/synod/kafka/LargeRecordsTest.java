// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.stream.IntStream;

import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.Codec;
import io.synod.LogInfo;
import io.synod.LogOptions;
import io.synod.OrderedLog;
import io.synod.Start;
import io.synod.spi.LocalReplica;
import io.synod.spi.PartitionMarks;
import io.synod.topics.ConsumerOptions;
import io.synod.topics.PartitionException;
import io.synod.topics.Topic;
import io.synod.topics.TopicConsumer;
import io.synod.topics.Topics;
import io.synod.topics.format.LargeRecord;
import io.synod.topics.format.RecordFormat;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

/** Records that are longer than a command, on three members. */
@Tag("slow")
@Tag("once")
class LargeRecordsTest
{
    private static final int FRAGMENT_LENGTH = 100;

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

    private static Topic create(final String name, final Map<String, String> configs) throws Exception
    {
        cluster.admin().createTopics(List.of(new NewTopic(name, 1, (short)3).configs(configs))).all().get();
        return Topics.on(cluster.node(0).logs()).open(name).get();
    }

    private static KafkaProducer<String, String> producer(final String compression)
    {
        return cluster.producer("max.request.size", "20000000", "compression.type", compression);
    }

    private static KafkaConsumer<String, String> consumerAt(final String topic, final long offset)
    {
        final KafkaConsumer<String, String> consumer = cluster.consumer("auto.offset.reset", "earliest");
        consumer.assign(List.of(new TopicPartition(topic, 0)));
        consumer.seek(new TopicPartition(topic, 0), offset);
        return consumer;
    }

    /** Stands for a value in assertions, whose messages would otherwise have megabytes. */
    private static String summary(final long offset, final String value)
    {
        return offset + ":" + value.length() + ":" + value.hashCode();
    }

    private static List<String> fetch(final String topic, final long offset, final int count) throws Exception
    {
        return KafkaCluster.poll(consumerAt(topic, offset), count).stream()
            .map(record -> summary(record.offset(), record.value())).toList();
    }

    private static List<String> consumeNatively(final Topic topic, final int count) throws Exception
    {
        final List<String> read = new ArrayList<>();
        try (TopicConsumer consumer = topic.consumer(ConsumerOptions.noGroup().withStart(Start.oldest()), Codec.bytes(),
            record -> read.add(summary(record.sequence() - 1, new String(record.value(), UTF_8)))))
        {
            KafkaCluster.await(count + " records", () ->
            {
                consumer.poll(10, Duration.ofMillis(100));
                return read.size() >= count;
            });
        }
        return read;
    }

    private static String randomText(final int length)
    {
        final byte[] bytes = new byte[length];
        new Random(length).nextBytes(bytes);
        for (int index = 0; index < length; index++)
        {
            bytes[index] &= Byte.MAX_VALUE;
        }
        return new String(bytes, UTF_8);
    }

    @Test
    void keepsItsPlaceAndSurvivesTheDeletionOfEarlierRecords() throws Exception
    {
        final Topic topic = create("videos", Map.of("max.message.bytes", "9000000"));
        final TopicPartition partition = new TopicPartition("videos", 0);
        final List<String> values = List.of("before", randomText(8 << 20), "after");
        final KafkaProducer<String, String> producer = producer("none");
        final List<Future<RecordMetadata>> sent = new ArrayList<>();
        values.forEach(value ->
            sent.add(producer.send(new ProducerRecord<>("videos", 0, 1L + sent.size(), "k", value))));
        final List<String> expected = new ArrayList<>();
        for (int index = 0; index < values.size(); index++)
        {
            expected.add(summary(sent.get(index).get().offset(), values.get(index)));
        }

        assertEquals(expected, fetch("videos", 0, 3));
        assertEquals(expected, consumeNatively(topic, 3));
        final long offset = sent.get(1).get().offset();
        assertEquals(offset, consumerAt("videos", 0).offsetsForTimes(Map.of(partition, 2L)).get(partition).offset());

        assertEquals(1, cluster.admin().deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(offset)))
            .lowWatermarks().get(partition).get().lowWatermark());
        final ConsumerRecord<String, String> large = KafkaCluster.poll(consumerAt("videos", offset), 1).get(0);
        assertEquals(List.of(expected.get(1), "k", 2L),
            List.of(summary(large.offset(), large.value()), large.key(), large.timestamp()));
    }

    @Test
    void theLimitCountsCompressedBytes() throws Exception
    {
        create("documents", Map.of());
        create("notes", Map.of("max.message.bytes", "1000"));
        final String document = "row ".repeat(500_000);

        assertTooLarge(producer("none").send(new ProducerRecord<>("documents", document)));
        assertTooLarge(producer("none").send(new ProducerRecord<>("notes", "v".repeat(1000))));
        assertEquals(0, producer("gzip").send(new ProducerRecord<>("notes", "v".repeat(1000))).get().offset());
        final long offset = producer("gzip").send(new ProducerRecord<>("documents", document)).get().offset();
        assertEquals(List.of(summary(offset, document)), fetch("documents", 0, 1));
    }

    private static void assertTooLarge(final Future<RecordMetadata> sent)
    {
        assertInstanceOf(RecordTooLargeException.class, assertThrows(ExecutionException.class, sent::get).getCause());
    }

    /** Appends the fragments of a record with other commands between them, and returns its stub. */
    private static byte[] appendFragments(final OrderedLog log, final String value, final byte[] between)
        throws Exception
    {
        final byte[] command = commandOf(value);
        final LargeRecord record =
            new LargeRecord(log.append(firstFragment(value)).get(), 0, command.length, OptionalLong.empty());
        log.append(between).get();
        log.append(record.fragment(command, FRAGMENT_LENGTH - LargeRecord.HEADER_LENGTH, 1000)).get();
        return record.stub();
    }

    private static byte[] firstFragment(final String value)
    {
        final byte[] command = commandOf(value);
        return new LargeRecord(0, 0, command.length, OptionalLong.empty()).fragment(command, 0, FRAGMENT_LENGTH);
    }

    private static byte[] commandOf(final String value)
    {
        return new RecordFormat(null, List.of(), OptionalLong.empty(), value.getBytes(UTF_8)).encode();
    }

    @Test
    void skipsUnusedFragmentsAndStopsAtAStubWithoutFragments() throws Exception
    {
        final Topic topic = create("mixed", Map.of());
        final OrderedLog log = topic.partitionLog(0);
        final String value = "v".repeat(150);
        appendFragments(log, "u".repeat(150), commandOf("native"));
        log.append(appendFragments(log, value, firstFragment("w".repeat(150)))).get();
        log.append(new LargeRecord(2, 0, 500, OptionalLong.empty()).stub()).get();

        final List<String> expected = List.of(summary(1, "native"), summary(6, value));
        assertEquals(expected, fetch("mixed", 0, 2));
        assertThrows(KafkaException.class, () -> fetch("mixed", 7, 1));
        final PartitionException stop = assertThrows(PartitionException.class, () -> consumeNatively(topic, 3));
        assertEquals(8, stop.sequence());
    }

    /** Returns a topic whose log starts at the offset 4, with intact records, a cut record's stub, and "next". */
    private static Topic withCutRecord(final String name, final boolean isMarked, final String... intact)
        throws Exception
    {
        final Topic topic = create(name, Map.of());
        final Topics topics = Topics.on(cluster.node(0).logs());
        final OrderedLog log = topic.partitionLog(0);
        final byte[] stub = appendFragments(log, "v".repeat(150), commandOf("native"));
        assertEquals(1, topics.deleteBefore(name, 0, Long.MAX_VALUE).get(), "its stub may still come");
        log.append(commandOf("native")).get();
        assertEquals(5, topics.deleteBefore(name, 0, Long.MAX_VALUE).get());
        awaitFirstSequence(log.logId(), 5);
        if (isMarked)
        {
            cluster.node(0).logs()
                .alter(name + "/0", options -> new PartitionMarks(name + "/0", options).withLargeRecords()).get();
        }
        for (final String value : intact)
        {
            log.append(commandOf(value)).get();
        }
        log.appendAll(List.of(stub, commandOf("next"))).get();
        cluster.awaitCatalog();
        return topic;
    }

    private static void assertStartsAt(final String topic, final long offset)
    {
        final TopicPartition partition = new TopicPartition(topic, 0);
        final KafkaConsumer<String, String> consumer = cluster.consumer();
        assertEquals(offset, consumer.beginningOffsets(List.of(partition)).get(partition));
        assertEquals(offset, consumer.offsetsForTimes(Map.of(partition, 0L)).get(partition).offset());
    }

    private static void assertOutOfRange(final String topic, final long offset, final int count)
    {
        final KafkaConsumer<String, String> strict = cluster.consumer("auto.offset.reset", "none");
        strict.assign(List.of(new TopicPartition(topic, 0)));
        strict.seek(new TopicPartition(topic, 0), offset);
        assertThrows(OffsetOutOfRangeException.class, () -> KafkaCluster.poll(strict, count));
    }

    @Test
    void aPartitionStartsAfterACutRecordThatFollowsAnIntactOne() throws Exception
    {
        final Topic topic = withCutRecord("expired", true, "first");

        assertStartsAt("expired", 6);
        assertOutOfRange("expired", 4, 2);
        assertEquals(List.of(summary(4, "first"), summary(6, "next")), consumeNatively(topic, 2));
    }

    @Test
    void aPartitionWithoutTheMarkStartsAfterACutRecordToo() throws Exception
    {
        withCutRecord("unmarked", false);

        assertStartsAt("unmarked", 5);
        assertOutOfRange("unmarked", 4, 1);
    }

    @Test
    void aFetchThatFindsACutRecordFailsAndMovesTheStart() throws Exception
    {
        withCutRecord("found", false, "first");

        assertStartsAt("found", 4);
        assertEquals(List.of(summary(4, "first"), summary(6, "next")), fetch("found", 4, 2));
        assertOutOfRange("found", 4, 2);
        assertStartsAt("found", 6);
    }

    @Test
    void aConsumerThatRetentionOvertakesInsideARecordGetsAnError() throws Exception
    {
        final Topic topic = cluster.createTopic("overtaken", 1);
        final TopicPartition partition = new TopicPartition("overtaken", 0);
        final KafkaProducer<String, String> producer = producer("gzip");
        final long large = producer.send(new ProducerRecord<>("overtaken", "row ".repeat(700_000))).get().offset();
        producer.send(new ProducerRecord<>("overtaken", "next")).get();
        // Like retention, this mark takes no account of fragments.
        final LogInfo log = cluster.node(0).logs().find("overtaken/0").get().orElseThrow();
        cluster.node(0).logs()
            .alter(log.name(), options -> PartitionMarks.of(log).withDeletedThrough(log.id(), 1)).get();
        awaitFirstSequence(log.id(), 2);

        for (long offset = 1; offset <= large; offset++)
        {
            assertOutOfRange("overtaken", offset, 1);
        }
        assertEquals(List.of(summary(large + 1, "next")), fetch("overtaken", 1, 1));
        assertEquals(large + 1, cluster.consumer().beginningOffsets(List.of(partition)).get(partition));
        topic.group("g").reset(Start.oldest());
        assertEquals(large + 1, cluster.consumer("group.id", "g").committed(Set.of(partition)).get(partition).offset());
    }

    private static void awaitFirstSequence(final int logId, final long sequence) throws Exception
    {
        KafkaCluster.await("the deletion", () -> IntStream.range(0, 3).allMatch(id ->
            cluster.node(id).localMember().replica(logId).map(LocalReplica::firstSequence).orElse(0L) == sequence));
    }

    @Test
    void aDeletionKeepsFragmentsWhoseStubIsFarAwayOrStillToCome() throws Exception
    {
        final Topic topic = cluster.createTopic("distant", 1);
        final Topics topics = Topics.on(cluster.node(0).logs());
        final OrderedLog log = topic.partitionLog(0);
        final long first =
            producer("gzip").send(new ProducerRecord<>("distant", "row ".repeat(500_000))).get().offset() + 2;
        final byte[] stub = appendFragments(log, "v".repeat(150), commandOf("native"));
        final long wanted = log.append(commandOf("native")).get() + 1;
        assertEquals(first, topics.deleteBefore("distant", 0, wanted).get());

        for (int count = 0; count < 20; count++)
        {
            log.append(commandOf("n".repeat(300_000))).get();
        }
        final long last = log.append(stub).get();
        assertEquals(first, topics.deleteBefore("distant", 0, wanted).get());
        assertEquals(List.of(summary(last - 1, "v".repeat(150))), fetch("distant", last - 1, 1));
        assertEquals(last + 1, topics.deleteBefore("distant", 0, Long.MAX_VALUE).get());
    }

    @Test
    void aResentBatchIsStoredOnceAndADeletionKeepsItsLargeRecordsTogether() throws Exception
    {
        final Topic topic = Topics.on(cluster.node(0).logs())
            .create("pairs", 1, LogOptions.defaults().withReplicas(1)).get();
        final RawKafka raw = cluster.raw(cluster.node(0).logs().find("pairs/0").get().orElseThrow().replicas().get(0));
        final String[] values = {"a".repeat(1_100_000), "b".repeat(1_100_000)};
        final MemoryRecords batch =
            MemoryRecords.withIdempotentRecords(Compression.lz4().build(), 7, (short)0, 0, Wire.records(values));
        assertEquals(4, Wire.produce(raw, "pairs", batch).baseOffset());
        assertEquals(4, Wire.produce(raw, "pairs", batch).baseOffset());
        assertEquals(1, Topics.on(cluster.node(0).logs()).deleteBefore("pairs", 0, 4).get());

        final List<String> read = new ArrayList<>();
        try (TopicConsumer consumer = topic.consumer(ConsumerOptions.noGroup(), Codec.utf8(),
            record -> read.add(summary(record.sequence() - 1, record.value()))))
        {
            KafkaCluster.await("the unused fragments", () -> consumer.poll(10, Duration.ofMillis(100)) == 0 &&
                consumer.assignments().stream().anyMatch(each -> each.nextSequence() == 11));
        }
        assertEquals(List.of(summary(4, values[0]), summary(5, values[1])), read);
    }
}
