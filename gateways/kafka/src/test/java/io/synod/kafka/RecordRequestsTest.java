// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.synod.LogProducer;
import io.synod.ProducerOptions;
import io.synod.Start;
import io.synod.Subscription;
import io.synod.kafka.protocol.Apis;
import io.synod.testing.LocalCluster;
import io.synod.topics.Topics;
import io.synod.topics.format.TopicLogs;

import static io.synod.kafka.Wire.batch;
import static io.synod.kafka.Wire.idempotent;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Single requests for records, against one member. */
@Tag("slow")
@Tag("once")
class RecordRequestsTest
{
    private static KafkaCluster cluster;
    private static int topics;

    private RawKafka raw;
    private String topic;

    @BeforeAll
    static void start() throws Exception
    {
        cluster = new KafkaCluster(
            LocalCluster.builder(1).namedLogs().start(), config -> config.withAutoCreateTopics(false));
    }

    @BeforeEach
    void connect() throws Exception
    {
        topic = "t" + topics++;
        cluster.createTopic(topic, 1);
        raw = cluster.raw(0);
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

    /** The base offset, or the name of the error. */
    private String send(final MemoryRecords batch) throws IOException
    {
        final PartitionProduceResponse response = Wire.produce(raw, topic, batch);
        return response.errorCode() == 0 ? "" + response.baseOffset() : Errors.forCode(response.errorCode()).name();
    }

    private static int[] versionsOf(final ApiKeys key)
    {
        final Apis.Api api = cluster.apis().find(key.id);
        return IntStream.rangeClosed(api.minVersion(), api.maxVersion()).toArray();
    }

    @Test
    void servesEveryVersionOfTheRequestsForRecords() throws Exception
    {
        final List<String> expected = new ArrayList<>();
        for (final int version : versionsOf(ApiKeys.PRODUCE))
        {
            assertEquals(expected.size(),
                Wire.only(raw.call(Wire.produce(topic, batch("v")), version, ProduceResponseData.class)).baseOffset());
            expected.add(expected.size() + "=v");
        }
        for (final int version : versionsOf(ApiKeys.FETCH))
        {
            final FetchRequestData all = Wire.fetch(topic, 0, 1 << 20).setMaxWaitMs(30_000);
            final PartitionData data = Wire.only(raw.call(all, version, FetchResponseData.class));
            assertEquals(expected.size(), data.highWatermark());
            assertEquals(expected.subList(0, Math.max(1, Wire.textsOf(data).size())), Wire.textsOf(data));
        }
        for (final int version : versionsOf(ApiKeys.LIST_OFFSETS))
        {
            assertEquals(expected.size(), listOffset(ListOffsetsRequest.LATEST_TIMESTAMP, version));
        }
        final Set<Long> producerIds = new HashSet<>();
        for (final int version : versionsOf(ApiKeys.INIT_PRODUCER_ID))
        {
            final long id = raw.call(new InitProducerIdRequestData().setTransactionalId(null), version,
                InitProducerIdResponseData.class).producerId();
            assertTrue(id >= 0 && producerIds.add(id));
        }
    }

    private long listOffset(final long timestampMs, final int version) throws IOException
    {
        final ListOffsetsRequestData request = new ListOffsetsRequestData().setTopics(List.of(new ListOffsetsTopic()
            .setName(topic).setPartitions(List.of(new ListOffsetsPartition().setTimestamp(timestampMs)))));
        return raw.call(request, version, ListOffsetsResponseData.class).topics().get(0).partitions().get(0).offset();
    }

    @Test
    void servesEveryVersionOfTheRequestsAboutTheCluster() throws Exception
    {
        for (final int version : versionsOf(ApiKeys.METADATA))
        {
            final MetadataResponseData response = raw.call(Wire.metadata(topic), version, MetadataResponseData.class);
            assertEquals(cluster.port(0), response.brokers().find(0).port());
            assertEquals(List.of(0), response.topics().find(topic).partitions().get(0).isrNodes());
        }
        assertEquals(raw.call(Wire.metadata(topic), 12, MetadataResponseData.class).clusterId(),
            raw.call(new DescribeClusterRequestData(), 0, DescribeClusterResponseData.class).clusterId());
        final ApiVersionsRequestData hello =
            new ApiVersionsRequestData().setClientSoftwareName("test").setClientSoftwareVersion("1");
        for (final int version : versionsOf(ApiKeys.API_VERSIONS))
        {
            final ApiVersionsResponseData response = raw.call(hello, version, ApiVersionsResponseData.class);
            assertEquals(cluster.apis().all().size(), response.apiKeys().size());
            assertEquals(0, response.apiKeys().find(ApiKeys.PRODUCE.id).minVersion());
        }
        assertEquals(Errors.UNSUPPORTED_VERSION.code(), raw.call(hello, 5, ApiVersionsResponseData.class).errorCode());
    }

    @Test
    void findsATopicByItsIdAndNamesWhatIsWrongWithOthers() throws Exception
    {
        final Uuid id = raw.call(Wire.metadata(topic), 12, MetadataResponseData.class).topics().find(topic).topicId();
        final MetadataRequestData byId =
            new MetadataRequestData().setTopics(List.of(new MetadataRequestTopic().setName(null).setTopicId(id)));
        assertNotNull(raw.call(byId, 12, MetadataResponseData.class).topics().find(topic));

        for (final String name : List.of("missing", "a/b", "", "..", "x".repeat(194)))
        {
            assertEquals(name.equals("missing") ? Errors.UNKNOWN_TOPIC_OR_PARTITION : Errors.INVALID_TOPIC_EXCEPTION,
                Errors.forCode(raw.call(Wire.metadata(name), 12, MetadataResponseData.class).topics().find(name)
                .errorCode()), name);
        }
    }

    @Test
    void storesAResentBatchOnceAtItsFirstOffset() throws Exception
    {
        assertEquals("0", send(idempotent(7, 0, 0, "a", "b")));
        assertEquals("2", send(batch("other")));
        assertEquals("3", send(idempotent(7, 0, 2, "c")));
        assertEquals("0", send(idempotent(7, 0, 0, "a", "b")));

        cluster.stopGateway(0);
        cluster.startGateway(0);
        raw = cluster.raw(0);
        assertEquals("3", send(idempotent(7, 0, 2, "c")));
        assertEquals("4", send(idempotent(7, 0, 3, "d")));
        assertEquals(List.of("0=a", "1=b", "2=other", "3=c", "4=d"), Wire.readAll(raw, topic));
    }

    @Test
    void rejectsGapsAndStaleEpochs() throws Exception
    {
        assertEquals("0", send(idempotent(7, 0, 0, "a")));
        assertEquals("OUT_OF_ORDER_SEQUENCE_NUMBER", send(idempotent(7, 0, 2, "gap")));
        assertEquals("OUT_OF_ORDER_SEQUENCE_NUMBER", send(idempotent(7, 1, 1, "an epoch starts at 0")));
        assertEquals("1", send(idempotent(7, 1, 0, "b")));
        assertEquals("INVALID_PRODUCER_EPOCH", send(idempotent(7, 0, 1, "stale")));

        cluster.stopGateway(0);
        cluster.startGateway(0);
        raw = cluster.raw(0);
        assertEquals("INVALID_PRODUCER_EPOCH", send(idempotent(7, 0, 1, "stale")));
        assertEquals("2", send(idempotent(7, 1, 1, "c")));
        assertEquals(List.of("0=a", "1=b", "2=c"), Wire.readAll(raw, topic));
    }

    @Test
    void continuesAfterBatchesThatAnotherGatewayHasStoredUnderTheSameLeader() throws Exception
    {
        assertEquals("0", send(idempotent(7, 0, 0, "a")));
        try (LogProducer other =
            cluster.node(0).log(topic + "/0").openProducer("kafka/7", ProducerOptions.defaults().withEpoch(1)).get())
        {
            other.append(2, new byte[1]).get();
        }
        assertEquals("2", send(idempotent(7, 0, 2, "c")));
    }

    @Test
    void keepsTheOrderOfOverlappingRequestsToAPartitionThatIsNotOpenYet() throws Exception
    {
        for (int index = 0; index < 100; index++)
        {
            raw.send(Wire.produce(topic, batch("v" + index)), Wire.PRODUCE_VERSION);
        }
        for (int index = 0; index < 100; index++)
        {
            assertEquals(index, Wire.only(raw.receive(ProduceResponseData.class)).baseOffset());
        }
    }

    @Test
    void storesWhatAProducerWithoutAcksSentBeforeItClosed() throws Exception
    {
        for (int index = 0; index < 200; index++)
        {
            raw.send(Wire.produce(topic, batch("v".repeat(1000))).setAcks((short)0), Wire.PRODUCE_VERSION);
        }
        raw.close();
        KafkaCluster.await("all records", () -> cluster.node(0).log(topic + "/0").endSequence().get() == 201);
    }

    @Test
    void storesABatchThatExceedsOneEntry() throws Exception
    {
        final String[] values = IntStream.range(0, 10_000).mapToObj(index -> index + "v".repeat(90))
            .toArray(String[]::new);
        assertEquals("0", send(idempotent(7, 0, 0, values)));
        assertEquals("0", send(idempotent(7, 0, 0, values)));
        assertEquals(IntStream.range(0, values.length).mapToObj(index -> index + "=" + values[index]).toList(),
            Wire.readAll(raw, topic));
    }

    private static String[] values(final int count, final int length)
    {
        return IntStream.range(0, count).mapToObj(index -> (index + "v".repeat(length)).substring(0, length))
            .toArray(String[]::new);
    }

    private void storeBatches(final boolean isOn) throws Exception
    {
        storeBatches(cluster, isOn);
    }

    private void storeBatches(final KafkaCluster in, final boolean isOn) throws Exception
    {
        in.node(0).logs().alter(topic + "/0", options -> TopicLogs.withBatches(options, isOn)).get();
        in.awaitCatalog();
    }

    private void assertHas(final String[] values) throws IOException
    {
        assertIterableEquals(IntStream.range(0, values.length).mapToObj(index -> index + "=" + values[index]).toList(),
            Wire.readAll(raw, topic));
    }

    /** The fullest batches of librdkafka and franz-go, and of sarama, which limits only an estimate of the bytes. */
    @ParameterizedTest
    @CsvSource({"10000, 91, true", "10000, 91, false", "28400, 1, true", "28400, 1, false", "1000, 1040, false"})
    void storesADefaultBatchInOneEntry(final int count, final int length, final boolean storesBatches) throws Exception
    {
        storeBatches(storesBatches);
        assertStoredInOneEntry(values(count, length));
    }

    /** These take more than an entry as single records, and the last two also as they were sent. */
    @ParameterizedTest
    @CsvSource({"40000, 16, false", "50000, 11, true", "50000, 11, false"})
    void packsABatchThatKafkaAcceptsIntoOneEntry(final int count, final int length, final boolean storesBatches)
        throws Exception
    {
        final String[] values = randomValues(count, length);
        storeBatches(storesBatches);

        assertStoredInOneEntry(values);
        assertEquals("0", send(idempotent(7, 0, 0, values)));
        assertEquals("" + count, send(batch("next")));
    }

    /** The most records that Kafka's default limit holds without compression, and the most that the gateway takes. */
    @ParameterizedTest
    @CsvSource({"116000, 0, none, 5, true", "45000, 14, none, 5, false", "250000, 1, gzip, 5, true",
        "250000, 1, zstd, -1, false", "100000, 1, none, -1, true"})
    void storesABatchWhoseHeadersExceedAnEntry(
        final int count, final int length, final String codec, final long timestampMs, final boolean storesBatches)
        throws Exception
    {
        final String[] values = randomValues(count, length);
        final MemoryRecords batch = compressed(codec, timestampMs, values);
        storeBatches(storesBatches);

        assertStoredInOneEntry(batch.slice(0, batch.sizeInBytes()), values);
        cluster.stopGateway(0);
        cluster.startGateway(0);
        raw = cluster.raw(0);
        assertEquals("0", send(batch));
        assertEquals("" + count, send(batch("next")));
    }

    @Test
    void storesABatchThatCompressesOnlyAsAWhole() throws Exception
    {
        final String[] values = Collections.nCopies(8000, "").toArray(String[]::new);
        Arrays.fill(values, 0, 4, randomValues(1, 950_000)[0]);

        assertStoredInOneEntry(compressed("zstd", 5, values), values);
    }

    @Test
    void rejectsMoreRecordsThanTheStatedLimit() throws Exception
    {
        assertEquals("MESSAGE_TOO_LARGE", send(compressed("gzip", 5, values(250_001, 0))));
    }

    private static MemoryRecords compressed(final String codec, final long timestampMs, final String[] values)
    {
        final MemoryRecords batch = MemoryRecords.withIdempotentRecords(Compression.of(codec).build(), 7, (short)0, 0,
            Stream.of(values).map(value -> new SimpleRecord(timestampMs, value.getBytes(StandardCharsets.UTF_8)))
            .toArray(SimpleRecord[]::new));
        assertTrue(batch.sizeInBytes() <= 1_048_588, "Kafka would reject " + batch.sizeInBytes() + " bytes");
        return batch;
    }

    private static String[] randomValues(final int count, final int length)
    {
        final Random random = new Random(1);
        return Stream.generate(() -> random.ints(length, 1, 128)
            .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append).toString())
            .limit(count).toArray(String[]::new);
    }

    private void assertStoredInOneEntry(final String[] values) throws Exception
    {
        assertStoredInOneEntry(idempotent(7, 0, 0, values), values);
    }

    private void assertStoredInOneEntry(final MemoryRecords batch, final String[] values) throws Exception
    {
        final int count = values.length;
        assertEquals("0", send(batch));

        final Set<Long> entryTimes = new HashSet<>();
        try (Subscription all = cluster.node(0).log(topic + "/0")
            .subscribe(Start.beginning(), (sequence, timeNs, sessionId, buffer, offset, bytes) ->
                entryTimes.add(timeNs)))
        {
            KafkaCluster.await("all commands", () -> all.poll(count) == 0 && all.nextSequence() > count);
        }
        assertEquals(1, entryTimes.size());
        assertHas(values);
    }

    @Test
    void anotherGatewayKnowsTheOffsetsOfTheLastFiveFullBatches() throws Exception
    {
        final String[] values = values(10_000, 1);
        for (int index = 0; index < 5; index++)
        {
            send(idempotent(7, 0, index * 10_000, values));
            send(batch("between"));
        }
        cluster.stopGateway(0);
        cluster.startGateway(0);
        raw = cluster.raw(0);
        for (int index = 0; index < 5; index++)
        {
            assertEquals("" + index * 10_001, send(idempotent(7, 0, index * 10_000, values)));
        }
        assertEquals("50005", send(batch("next")));
    }

    @ParameterizedTest
    @CsvSource({"10000, true", "10000, false", "18000, true", "40000, false"})
    void aResendAddsTheRestOfALongBatchWhereverThatWasCut(final int count, final boolean storesBatches) throws Exception
    {
        final String[] values = values(count, 120);
        storeBatches(!storesBatches);
        assertEquals("0", send(idempotent(7, 0, 0, Arrays.copyOf(values, 3333))));
        storeBatches(storesBatches);

        assertEquals("0", send(idempotent(7, 0, 0, values)));
        assertHas(values);
    }

    @ParameterizedTest
    @CsvSource({"30, 100000, true", "30, 100000, false"})
    void rejectsABatchThatFitsNoEntry(final int count, final int length, final boolean storesBatches) throws Exception
    {
        storeBatches(storesBatches);
        assertEquals("0", send(idempotent(7, 0, 0, "a")));

        assertEquals("MESSAGE_TOO_LARGE", send(batch(values(count, length))));
        assertEquals("MESSAGE_TOO_LARGE", send(idempotent(7, 0, 1, values(count, length))));

        assertEquals("1", send(idempotent(7, 0, 1, "b")));
        assertEquals(List.of("0=a", "1=b"), Wire.readAll(raw, topic));
    }

    @Test
    void noTopicStoresABatchInParts() throws Exception
    {
        cluster.node(0).logs().alter(topic + "/0", options ->
            TopicLogs.withConfig(options.withoutProperty("topic.atomic"), "max.message.bytes", "9000000")).get();
        cluster.awaitCatalog();

        assertEquals("MESSAGE_TOO_LARGE", send(batch(values(30, 100_000))));
        assertEquals("0", send(batch("next")));
    }

    @Test
    void higherLimitsAdmitLargerBatches() throws Exception
    {
        final LocalCluster.Builder members = LocalCluster.builder(1).namedLogs()
            .option("limits.maxBatchLength", "8000k").option("transport.peerTermLength", "64m")
            .option("transport.requestTermLength", "64m");
        try (KafkaCluster larger = new KafkaCluster(members.start(), config -> config))
        {
            larger.createTopic(topic, 1);
            raw = larger.raw(0);
            storeBatches(larger, true);
            assertEquals("0", send(batch(values(130_000, 20))));
            assertEquals("130000", send(batch("next")));
        }
    }

    @Test
    void noProducerWithoutAcksHasABatchStoredInParts() throws Exception
    {
        raw.send(Wire.produce(topic, batch(values(30, 100_000))).setAcks((short)0), Wire.PRODUCE_VERSION);

        assertTrue(raw.isClosedByGateway());
        raw = cluster.raw(0);
        assertEquals("0", send(batch("next")));
    }

    @Test
    void theJavaProducerGetsAnErrorThatItDoesNotRetry() throws Exception
    {
        raw.call(new ApiVersionsRequestData().setClientSoftwareName("apache-kafka-java").setClientSoftwareVersion("3"),
            3, ApiVersionsResponseData.class);

        assertEquals("RECORD_LIST_TOO_LARGE", send(batch(values(30, 100_000))));
        assertEquals("0", send(batch("next")));
    }

    @Test
    void nullRecordsGetAnErrorOnAConnectionThatStaysOpen() throws Exception
    {
        assertEquals("INVALID_RECORD", send(null));
        assertEquals(Errors.INVALID_REQUIRED_ACKS.code(), Wire.only(raw.call(
            Wire.produce(topic, null).setAcks((short)2), Wire.PRODUCE_VERSION, ProduceResponseData.class)).errorCode());
        assertEquals("0", send(batch("still served")));
    }

    @Test
    void limitsTheSizeOfOneRecord() throws Exception
    {
        assertEquals("0", send(batch("v".repeat((1 << 20) - 100))));
        assertEquals("MESSAGE_TOO_LARGE", send(batch("small", "v".repeat(1 << 20))));
        assertEquals("1", send(batch("v".repeat((1 << 20) - 18))));
        assertEquals(2, Wire.readAll(raw, topic).size());
    }

    @Test
    void rejectsATransactionalBatchWithoutATransactionalId() throws Exception
    {
        assertEquals("TRANSACTIONAL_ID_AUTHORIZATION_FAILED",
            send(MemoryRecords.withTransactionalRecords(Compression.NONE, 7, (short)0, 0, Wire.records("a"))));
        assertEquals(List.of(), Wire.readAll(raw, topic));
    }

    @Test
    void aFetchWaitsForTheNextRecord() throws Exception
    {
        raw.send(Wire.fetch(topic, 0, 1000).setMaxWaitMs(30_000), Wire.FETCH_VERSION);
        Wire.produce(cluster.raw(0), topic, batch("a"));
        assertEquals(List.of("0=a"), Wire.textsOf(Wire.only(raw.receive(FetchResponseData.class))));

        final long startNs = System.nanoTime();
        final FetchRequestData more = Wire.fetch(topic, 0, 1000).setMinBytes(500).setMaxWaitMs(200);
        assertEquals(List.of("0=a"), Wire.textsOf(Wire.fetch(raw, more)));
        assertTrue(System.nanoTime() - startNs >= TimeUnit.MILLISECONDS.toNanos(200));
    }

    @Test
    void aPartialFetchReportsTheTrueEndAndAlwaysHasOneRecord() throws Exception
    {
        send(batch("a".repeat(100), "b", "c"));
        final FetchRequestData tiny = Wire.fetch(topic, 0, 1).setMaxWaitMs(30_000);
        final PartitionData data = Wire.only(raw.call(tiny, Wire.FETCH_VERSION, FetchResponseData.class));
        assertEquals(List.of("0=" + "a".repeat(100)), Wire.textsOf(data));
        assertEquals(3, data.highWatermark());

        assertEquals(Errors.NONE.code(), Wire.fetch(raw, topic, 3).errorCode());
        assertEquals(Errors.OFFSET_OUT_OF_RANGE.code(), Wire.fetch(raw, topic, 4).errorCode());
        assertEquals(Errors.OFFSET_OUT_OF_RANGE.code(), Wire.fetch(raw, topic, -1).errorCode());
    }

    @Test
    void stopsAtACommandThatIsNotARecord() throws Exception
    {
        send(batch("a"));
        cluster.node(0).log(topic + "/0").append(new byte[] {9}).get();
        send(batch("c"));

        assertEquals(List.of("0=a"), Wire.textsOf(Wire.fetch(raw, topic, 0)));
        assertEquals(Errors.CORRUPT_MESSAGE.code(), Wire.fetch(raw, topic, 1).errorCode());
        assertEquals(List.of("2=c"), Wire.textsOf(Wire.fetch(raw, topic, 2)));
    }

    @Test
    void reportsWhatRetentionHasDeleted() throws Exception
    {
        Topics.on(cluster.node(0).logs()).alter(topic, options -> options.withRetentionMaxBytes(16 << 20)).get();
        for (int index = 0; index < 48; index++)
        {
            assertEquals("" + index, send(batch("v".repeat(1_000_000))));
        }
        KafkaCluster.await("a truncation", () -> listOffset(ListOffsetsRequest.EARLIEST_TIMESTAMP, 5) > 0);
        KafkaCluster.await("the error",
            () -> Wire.fetch(raw, topic, 0).errorCode() == Errors.OFFSET_OUT_OF_RANGE.code());
        assertTrue(listOffset(0, 5) > 0);
    }

    @Test
    void closesAConnectionAtOnceAfterAnOversizedOrUnknownRequest() throws Exception
    {
        final List<byte[]> starts = List.of(
            ByteBuffer.allocate(6).putInt(Integer.MAX_VALUE).putShort(ApiKeys.PRODUCE.id).array(),
            ByteBuffer.allocate(6).putInt(3 << 20).putShort(ApiKeys.METADATA.id).array(),
            ByteBuffer.allocate(6).putInt(-1).array(),
            "GET / HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII),
            ByteBuffer.allocate(14).putInt(10).putShort((short)999).array(),
            ByteBuffer.allocate(14).putInt(10).putShort(ApiKeys.PRODUCE.id).putShort((short)2).array(),
            ByteBuffer.allocate(18).putInt(14).putShort(ApiKeys.METADATA.id).putShort((short)1).putInt(1)
            .putShort((short)-1).putInt(Integer.MAX_VALUE).array());
        for (final byte[] start : starts)
        {
            final RawKafka bad = cluster.raw(0);
            bad.write(start);
            assertTrue(bad.isClosedByGateway());
        }
        assertEquals("0", send(batch("still served")));
    }
}
