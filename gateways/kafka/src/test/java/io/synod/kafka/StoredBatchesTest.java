// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.requests.FetchResponse;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.Codec;
import io.synod.topics.ConsumerOptions;
import io.synod.topics.ProducerRecord;
import io.synod.topics.Topic;
import io.synod.topics.TopicConsumer;
import io.synod.topics.Topics;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Topics that store batches as their producers have sent them. */
@Tag("slow")
@Tag("once")
class StoredBatchesTest
{
    private static final Duration WAIT = Duration.ofMillis(100);

    private static KafkaCluster cluster;
    private static Admin admin;
    private static RawKafka raw;

    @BeforeAll
    static void start() throws Exception
    {
        cluster = KafkaCluster.start(1);
        admin = cluster.admin();
        raw = cluster.raw(0);
    }

    @AfterAll
    static void stop()
    {
        cluster.close();
    }

    private static Topic create(final String name) throws Exception
    {
        admin.createTopics(List.of(new NewTopic(name, 1, (short)1))).all().get();
        return open(name);
    }

    private static Topic open(final String name) throws Exception
    {
        KafkaCluster.await("a leader", () -> Wire.leaderOf(raw, name) == 0);
        return Topics.on(cluster.node(0).logs()).open(name).get();
    }

    private static String[] values(final int from, final int limit)
    {
        return IntStream.range(from, limit).mapToObj(number -> "the order " + number + " has been paid")
            .toArray(String[]::new);
    }

    private static List<String> texts(final int from, final int limit)
    {
        return IntStream.range(from, limit).mapToObj(offset -> offset + "=" + values(offset, offset + 1)[0]).toList();
    }

    private static MemoryRecords batch(final CompressionType type, final int from, final int limit)
    {
        return MemoryRecords.withIdempotentRecords(
            Compression.of(type).build(), 7, (short)0, from, Wire.records(values(from, limit)));
    }

    private static void produce(final String topic, final CompressionType type, final int from, final int limit)
        throws Exception
    {
        assertEquals(from, Wire.produce(raw, topic, batch(type, from, limit)).baseOffset());
    }

    /** Fetches the one batch that a limit of one byte admits. */
    private static RecordBatch batchAt(final String topic, final long offset) throws Exception
    {
        return onlyBatchOf(Wire.fetch(raw, Wire.fetch(topic, offset, 1)));
    }

    private static RecordBatch onlyBatchOf(final PartitionData data)
    {
        final List<RecordBatch> batches = new ArrayList<>();
        FetchResponse.recordsOrFail(data).batches().forEach(batches::add);
        assertEquals(1, batches.size());
        batches.get(0).ensureValid();
        return batches.get(0);
    }

    @Test
    void aBatchIsServedAsItWasSentAmongSingleRecords() throws Exception
    {
        final Topic topic = create("orders");
        int end = 0;
        for (final CompressionType type : CompressionType.values())
        {
            produce("orders", type, end, end + 50);
            produce("orders", type, end, end + 50);
            produce("orders", type, end + 50, end + 51);

            final RecordBatch served = batchAt("orders", end + 20);
            assertEquals(List.of(type, batch(type, end, end + 50).sizeInBytes(), (long)end, end + 49L, 0, false),
                List.of(served.compressionType(), served.sizeInBytes(), served.baseOffset(), served.lastOffset(),
                served.partitionLeaderEpoch(), served.hasProducerId()));
            end += 51;
        }

        assertEquals(texts(0, end), Wire.readAll(raw, "orders"));
        final List<String> read = new ArrayList<>();
        final int count = end;
        try (TopicConsumer consumer = topic.consumer(
            ConsumerOptions.noGroup(), Codec.utf8(), record -> read.add(record.sequence() - 1 + "=" + record.value())))
        {
            KafkaCluster.await("all records", () -> consumer.poll(count, WAIT) >= 0 && read.size() == count);
        }
        assertEquals(texts(0, end), read);
    }

    @Test
    void aResponseThatIsFullAtABatchLosesNoneOfItsRecords() throws Exception
    {
        create("full");
        produce("full", CompressionType.LZ4, 0, 50);
        produce("full", CompressionType.LZ4, 50, 100);
        produce("full", CompressionType.LZ4, 100, 101);

        assertEquals(texts(0, 50), Wire.textsOf(Wire.fetch(raw, Wire.fetch("full", 0, 1))));
        assertEquals(texts(50, 100), Wire.textsOf(Wire.fetch(raw, Wire.fetch("full", 50, 1))));
        assertEquals(texts(50, 100), Wire.textsOf(Wire.fetch(raw, Wire.fetch("full", 99, 1))));
    }

    @Test
    void anOldClientGetsZstdUncompressed() throws Exception
    {
        create("old");
        produce("old", CompressionType.ZSTD, 0, 50);
        final PartitionData[] data = new PartitionData[1];
        KafkaCluster.await("records", () ->
        {
            data[0] = Wire.only(raw.call(Wire.fetch("old", 0, 1), 9, FetchResponseData.class));
            return FetchResponse.recordsSize(data[0]) > 0;
        });

        assertEquals(CompressionType.NONE, onlyBatchOf(data[0]).compressionType());
        assertEquals(texts(0, 50), Wire.textsOf(data[0]));
    }

    @Test
    void aNativeBatchHasTheTimeOfItsStorage() throws Exception
    {
        final Topic topic = create("native");
        topic.producer(Codec.utf8()).withCompression("snappy")
            .sendAll(Stream.of(values(0, 50)).map(value -> ProducerRecord.of("k", value)).toList()).get();
        final List<Long> times = new ArrayList<>();
        try (TopicConsumer consumer =
            topic.consumer(ConsumerOptions.noGroup(), Codec.utf8(), record -> times.add(record.time().toEpochMilli())))
        {
            KafkaCluster.await("a record", () -> consumer.poll(1, WAIT) > 0);
        }

        final RecordBatch served = batchAt("native", 0);
        assertEquals(CompressionType.SNAPPY, served.compressionType());
        served.forEach(record -> assertEquals(times.get(0), record.timestamp()));
        assertEquals(texts(0, 50), Wire.readAll(raw, "native"));
    }

    @Test
    void aDeletionInsideABatchKeepsItsLaterRecords() throws Exception
    {
        create("trimmed");
        produce("trimmed", CompressionType.LZ4, 0, 50);
        final TopicPartition partition = new TopicPartition("trimmed", 0);
        admin.deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(20))).all().get();

        final KafkaConsumer<String, String> consumer = cluster.consumer("auto.offset.reset", "earliest");
        consumer.assign(List.of(partition));
        assertEquals(texts(20, 50),
            KafkaCluster.poll(consumer, 30).stream().map(each -> each.offset() + "=" + each.value()).toList());
    }

    @Test
    void aConsumerStopsAtAnEmptyCommandWithoutAPayload() throws Exception
    {
        final Topic topic = create("cut");
        produce("cut", CompressionType.LZ4, 0, 50);
        topic.partitionLog(0).appendAll(List.of(new byte[0], new byte[0])).get();

        assertEquals(49, onlyBatchOf(Wire.fetch(raw, "cut", 0)).lastOffset());
        assertEquals(Errors.CORRUPT_MESSAGE.code(), Wire.fetch(raw, "cut", 50).errorCode());
        assertEquals(52, Wire.produce(raw, "cut", batch(CompressionType.LZ4, 50, 100)).baseOffset());
        assertEquals(Errors.CORRUPT_MESSAGE.code(), Wire.fetch(raw, "cut", 50).errorCode());
        assertEquals(52, batchAt("cut", 52).baseOffset());
    }

    @Test
    void aNativeTopicHasSingleRecordsUntilItsConfigIsSet() throws Exception
    {
        cluster.createTopic("plain", 1);
        open("plain");
        produce("plain", CompressionType.LZ4, 0, 50);
        admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.TOPIC, "plain"),
            List.of(new AlterConfigOp(new ConfigEntry("synod.batches", "true"), AlterConfigOp.OpType.SET))))
            .all().get();
        cluster.awaitCatalog();
        produce("plain", CompressionType.LZ4, 50, 100);

        assertEquals(CompressionType.NONE, batchAt("plain", 0).compressionType());
        assertEquals(CompressionType.LZ4, batchAt("plain", 50).compressionType());
    }
}
