// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.synod.LogOptions;
import io.synod.kafka.protocol.MemoryBudget;
import io.synod.spi.Seal;
import io.synod.testing.LocalCluster;
import io.synod.testkit.Steady;
import io.synod.topics.Topics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Producers that overload three members, or compete for one partition. */
@Tag("slow")
@Tag("once")
class BusyGatewayTest
{
    private static final int MAX_SESSIONS = 16;

    private static KafkaCluster cluster;
    private static int topics;

    private String topic;
    private int leader;

    @BeforeAll
    static void start() throws Exception
    {
        cluster = new KafkaCluster(
            Steady.of(LocalCluster.builder(3)::option)
            .namedLogs().option("limits.maxSessions", "" + MAX_SESSIONS).start(),
            UnaryOperator.identity());
    }

    @BeforeEach
    void createTopic() throws Exception
    {
        topic = "t" + topics++;
        create();
    }

    private void create() throws Exception
    {
        // One replica has no elections, which the raw clients would not survive.
        Topics.on(cluster.node(0).logs()).create(topic, 1, LogOptions.defaults().withReplicas(1)).get();
        leader = cluster.node(0).logs().find(topic + "/0").get().orElseThrow().replicas().get(0);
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

    private static long offsetOf(final RawKafka raw) throws IOException
    {
        final PartitionProduceResponse response = Wire.only(raw.receive(ProduceResponseData.class));
        assertEquals(Errors.NONE, Errors.forCode(response.errorCode()), response.errorMessage());
        return response.baseOffset();
    }

    private String send(final RawKafka raw, final MemoryRecords batch) throws IOException
    {
        final PartitionProduceResponse response = Wire.produce(raw, topic, batch);
        return response.errorCode() == 0 ? "" + response.baseOffset() : Errors.forCode(response.errorCode()).name();
    }

    private long endOffset() throws Exception
    {
        return cluster.node(leader).log(topic + "/0").endSequence().get() - 1;
    }

    @ParameterizedTest
    @ValueSource(shorts = {0, 1, -1})
    void batchesWaitInOrderWhileTheMemoryIsUsedUp(final short acks) throws Exception
    {
        final int count = 40;
        final RawKafka raw = cluster.raw(leader);
        assertEquals("0", send(raw, Wire.batch("v0")));
        final MemoryBudget memory = cluster.recordMemory(leader);
        memory.take(Integer.MAX_VALUE);
        for (int index = 1; index < count; index++)
        {
            raw.send(Wire.produce(topic, Wire.batch("v" + index)).setAcks(acks), Wire.PRODUCE_VERSION);
        }
        KafkaCluster.await("a waiting batch", () -> memory.waiting() > 0);
        assertEquals(List.of("0=v0"), Wire.readAll(cluster.raw(leader), topic));
        memory.release(Integer.MAX_VALUE);

        for (int index = 1; acks != 0 && index < count; index++)
        {
            assertEquals(index, offsetOf(raw));
        }
        KafkaCluster.await("all records", () -> endOffset() == count && memory.load() == 0);
        assertEquals(IntStream.range(0, count).mapToObj(index -> index + "=v" + index).toList(),
            Wire.readAll(cluster.raw(leader), topic));
    }

    @Test
    void batchesWithoutAcksAreStoredAlthoughTheConnectionIsReset() throws Exception
    {
        final int count = 40;
        final RawKafka raw = cluster.raw(leader);
        assertEquals("0", send(raw, Wire.batch("v0")));
        final MemoryBudget memory = cluster.recordMemory(leader);
        memory.take(Integer.MAX_VALUE);
        // One segment carries all batches, so the reset discards none on the client's side.
        raw.sendAtOnce(IntStream.range(1, count).mapToObj(index -> Wire.produce(topic, Wire.batch("v" + index))
            .setAcks((short)0)).toList(), Wire.PRODUCE_VERSION);
        KafkaCluster.await("a waiting batch", () -> memory.waiting() > 0);
        raw.reset();
        // The gateway has seen the reset by the time it responds on a new connection.
        assertEquals(List.of("0=v0"), Wire.readAll(cluster.raw(leader), topic));

        memory.release(Integer.MAX_VALUE);
        KafkaCluster.await("all records", () -> endOffset() == count);
    }

    /** A sealed partition takes no more records, like one whose disks are full. */
    private void seal() throws Exception
    {
        assertEquals("0", send(cluster.raw(leader), Wire.batch("first")));
        final int logId = cluster.node(leader).log(topic + "/0").logId();
        cluster.node(0).logs().alter(topic + "/0", options -> Seal.on(options, logId)).get();
        final RawKafka raw = cluster.raw(leader);
        KafkaCluster.await("the seal", () -> Wire.only(raw.call(Wire.produce(topic, Wire.batch("v")).setTimeoutMs(500),
            Wire.PRODUCE_VERSION, ProduceResponseData.class)).errorCode() != 0);
    }

    /** Takes this share of the memory for records, as other producers of a full partition would. */
    private long occupy(final double share)
    {
        long taken = 0;
        for (; cluster.recordMemory(leader).load() < share; taken += 1024)
        {
            cluster.recordMemory(leader).take(1024);
        }
        return taken;
    }

    private void unseal(final long taken) throws Exception
    {
        cluster.recordMemory(leader).release(taken);
        cluster.node(0).logs().alter(topic + "/0", Seal::off).get();
    }

    @Test
    void aProducerOfAFullPartitionLeavesMemoryForOthersAndLosesNothing() throws Exception
    {
        seal();
        final long taken = occupy(0.8);
        final RawKafka raw = cluster.raw(leader);
        final MemoryRecords batch = MemoryRecords.withRecords(
            Compression.zstd().build(), Wire.records("v".repeat(1_000_000)));
        try
        {
            raw.sendAtOnce(Collections.nCopies(16, Wire.produce(topic, batch)), Wire.PRODUCE_VERSION);
            // Each response needs memory too, and shows that the gateway has had time for the other connection.
            final RawKafka other = cluster.raw(leader);
            for (int round = 0; round < 10; round++)
            {
                other.call(Wire.produce(topic, Wire.batch("v")).setTimeoutMs(50), Wire.PRODUCE_VERSION,
                    ProduceResponseData.class);
                assertEquals(0.8, cluster.recordMemory(leader).load(), 0.09);
            }
        }
        finally
        {
            unseal(taken);
        }
        for (int index = 0; index < 16; index++)
        {
            assertTrue(offsetOf(raw) > index);
        }
    }

    @Test
    void aFullPartitionGivesUpItsBatchesWhenTheMemoryRunsOut() throws Exception
    {
        seal();
        final long taken = occupy(0.95);
        final RawKafka raw = cluster.raw(leader);
        try
        {
            assertEquals("KAFKA_STORAGE_ERROR", send(raw, Wire.idempotent(7, 0, 0, "a")));
            // A resend is refused too while the gateway is still failing other batches. Clients retry that error.
            KafkaCluster.await("one batch waits", () -> Errors.REQUEST_TIMED_OUT.code() == Wire.only(raw.call(
                Wire.produce(topic, Wire.idempotent(7, 0, 0, "a")).setTimeoutMs(1000), Wire.PRODUCE_VERSION,
                ProduceResponseData.class)).errorCode());
            assertEquals("KAFKA_STORAGE_ERROR", send(raw, Wire.idempotent(7, 0, 1, "b")));
        }
        finally
        {
            unseal(taken);
        }
        KafkaCluster.await("space", () -> !send(raw, Wire.idempotent(7, 0, 0, "a")).equals("KAFKA_STORAGE_ERROR"));
        raw.sendAtOnce(List.of(Wire.produce(topic, Wire.idempotent(7, 0, 1, "b")),
            Wire.produce(topic, Wire.idempotent(7, 0, 2, "c"))), Wire.PRODUCE_VERSION);
        assertEquals(offsetOf(raw) + 1, offsetOf(raw));
    }

    @Test
    void acceptsARequestWithAFullBatchForEachOfManyPartitions() throws Exception
    {
        final int count = 20;
        final MemoryRecords batch = Wire.batch("v".repeat(1_000_000));
        final ProduceRequestData request = Wire.produce(topic, batch);
        request.topicData().iterator().next().setPartitionData(
            IntStream.range(0, count).mapToObj(index -> new PartitionProduceData().setRecords(batch)).toList());

        assertEquals(LongStream.range(0, count).boxed().toList(),
            cluster.raw(leader).call(request, Wire.PRODUCE_VERSION, ProduceResponseData.class).responses().iterator()
            .next().partitionResponses().stream().map(PartitionProduceResponse::baseOffset).toList());
    }

    @Test
    void batchesOfSeveralEntriesAreContiguousAndGetTheirOffsets() throws Exception
    {
        final int size = 10_000;
        final List<RawKafka> producers = new ArrayList<>();
        for (int id = 0; id < 4; id++)
        {
            producers.add(cluster.raw(leader));
            assertEquals("" + id, send(producers.get(id), Wire.idempotent(id, 0, 0, "first")));
        }
        for (int batch = 0; batch < 3 * producers.size(); batch++)
        {
            final int id = batch % producers.size();
            final String[] values = Collections.nCopies(size, "b" + batch).toArray(String[]::new);
            producers.get(id).send(Wire.produce(topic,
                Wire.idempotent(id, 0, 1 + batch / producers.size() * size, values)), Wire.PRODUCE_VERSION);
        }
        final List<Long> offsets = new ArrayList<>();
        for (int batch = 0; batch < 3 * producers.size(); batch++)
        {
            offsets.add(offsetOf(producers.get(batch % producers.size())));
        }

        final List<String> stored = Wire.readAll(producers.get(0), topic);
        for (int batch = 0; batch < offsets.size(); batch++)
        {
            for (long offset = offsets.get(batch); offset < offsets.get(batch) + size; offset++)
            {
                assertEquals(offset + "=b" + batch, stored.get((int)offset));
            }
        }
    }

    @Test
    void aResentBatchWhoseOffsetIsForgottenGetsNoOffsetOfAnotherRecord() throws Exception
    {
        final RawKafka raw = cluster.raw(leader);
        for (int sequence = 0; sequence < 20; sequence++)
        {
            send(raw, Wire.idempotent(7, 0, 2 * sequence, "a", "b"));
            send(raw, Wire.batch("between"));
        }
        assertTrue(Long.parseLong(send(raw, Wire.idempotent(7, 0, 0, "a", "b"))) < Integer.MIN_VALUE);
        raw.call(new ApiVersionsRequestData().setClientSoftwareName("apache-kafka-java").setClientSoftwareVersion("4"),
            3, ApiVersionsResponseData.class);
        assertEquals("-1", send(raw, Wire.idempotent(7, 0, 0, "a", "b")));
        assertEquals(60, endOffset());
    }

    @Test
    void aPartitionServesMoreProducersAtOnceThanItHasSessions() throws Exception
    {
        final RawKafka[] producers = new RawKafka[3 * MAX_SESSIONS];
        for (int id = 0; id < producers.length; id++)
        {
            producers[id] = cluster.raw(leader);
        }
        for (int sequence = 0; sequence < 2; sequence++)
        {
            for (int id = 0; id < producers.length; id++)
            {
                producers[id].send(Wire.produce(topic, Wire.idempotent(id, 0, sequence, "v")), Wire.PRODUCE_VERSION);
            }
            for (final RawKafka producer : producers)
            {
                assertTrue(offsetOf(producer) >= (long)sequence * producers.length);
            }
        }
        assertEquals(2L * producers.length, endOffset());
    }

    /** The first batch was on its way to another gateway when the client learned of the partition's leader. */
    @Test
    void aNewProducersLaterBatchDoesNotDisplaceItsFirst() throws Exception
    {
        final RawKafka raw = cluster.raw(leader);

        assertEquals("NOT_ENOUGH_REPLICAS", send(raw, Wire.idempotent(7, 0, 1, "b")));
        assertEquals("0", send(raw, Wire.idempotent(7, 0, 0, "a")));
        assertEquals("1", send(raw, Wire.idempotent(7, 0, 1, "b")));
    }

    @Test
    void anUnknownProducerStartsAtAnySequenceNumberThatItResends() throws Exception
    {
        final RawKafka first = cluster.raw(leader);
        assertEquals("NOT_ENOUGH_REPLICAS", send(first, Wire.idempotent(7, 3, 500, "a", "b")));
        assertEquals("0", send(first, Wire.idempotent(7, 3, 500, "a", "b")));
        cluster.stopGateway(leader);
        cluster.startGateway(leader);
        final RawKafka raw = cluster.raw(leader);

        assertEquals("0", send(raw, Wire.idempotent(7, 3, 500, "a", "b")));
        assertEquals("OUT_OF_ORDER_SEQUENCE_NUMBER", send(raw, Wire.idempotent(7, 3, 499, "overtaken")));
        assertEquals("2", send(raw, Wire.idempotent(7, 3, 502, "c")));
        assertEquals("3", send(raw, Wire.idempotent(7, 4, 0, "d")));
        assertEquals(List.of("0=a", "1=b", "2=c", "3=d"), Wire.readAll(raw, topic));
    }

    @Test
    void aBatchDoesNotOvertakeOneThatMustBeResent() throws Exception
    {
        topic = "late";
        final List<RawKafka> connections = List.of(cluster.raw(0), cluster.raw(1), cluster.raw(2));
        for (final RawKafka each : connections)
        {
            assertEquals("UNKNOWN_TOPIC_OR_PARTITION", send(each, Wire.idempotent(7, 0, 10, "a")));
        }
        create();
        final RawKafka raw = connections.get(leader);

        assertEquals("NOT_ENOUGH_REPLICAS", send(raw, Wire.idempotent(7, 0, 11, "b")));
        assertEquals("0", send(raw, Wire.idempotent(7, 0, 10, "a")));
        assertEquals("1", send(raw, Wire.idempotent(7, 0, 11, "b")));
        assertEquals("OUT_OF_ORDER_SEQUENCE_NUMBER", send(raw, Wire.idempotent(7, 0, 13, "gap")));
    }

    @Test
    void aBatchThatWasResentElsewhereDoesNotBlockLaterOnesForever() throws Exception
    {
        topic = "elsewhere";
        final List<RawKafka> connections = List.of(cluster.raw(0), cluster.raw(1), cluster.raw(2));
        for (final RawKafka each : connections)
        {
            assertEquals("UNKNOWN_TOPIC_OR_PARTITION", send(each, Wire.idempotent(7, 0, 0, "a")));
        }
        create();
        final RawKafka raw = connections.get(leader);

        assertEquals("NOT_ENOUGH_REPLICAS", send(raw, Wire.idempotent(7, 0, 3, "d")));
        assertEquals("0", send(raw, Wire.idempotent(7, 0, 3, "d")));
    }
}
