// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.transactions;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.AddOffsetsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopic;
import org.apache.kafka.common.message.DescribeTransactionsRequestData;
import org.apache.kafka.common.message.DescribeTransactionsResponseData;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.ListTransactionsRequestData;
import org.apache.kafka.common.message.ListTransactionsResponseData;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopics;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestPartition;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.FetchResponse;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.synod.Codec;
import io.synod.Consistency;
import io.synod.LogOptions;
import io.synod.LogProducer;
import io.synod.OrderedLog;
import io.synod.ProducerOptions;
import io.synod.Start;
import io.synod.failure.Reason;
import io.synod.kafka.KafkaCluster;
import io.synod.kafka.RawKafka;
import io.synod.kafka.Wire;
import io.synod.kafka.protocol.Apis;
import io.synod.kafka.protocol.KafkaErrors;
import io.synod.spi.PartitionMarks;
import io.synod.store.Store;
import io.synod.topics.ConsumerOptions;
import io.synod.topics.Topic;
import io.synod.topics.TopicConsumer;
import io.synod.topics.Topics;
import io.synod.topics.compaction.CompactedStatus;
import io.synod.topics.compaction.Compaction;
import io.synod.topics.format.GroupKeys;
import io.synod.topics.format.RecordFormat;
import io.synod.topics.format.TransactionTag;
import io.synod.topics.transactional.TransactionKeys;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Single requests of transactional producers to one member, including those that no correct client sends. */
@Tag("slow")
@Tag("once")
class TransactionRequestsTest
{
    private static final int LONG_MS = 600_000;
    private static final Pattern ERROR_CODE = Pattern.compile("[eE]rrorCode=(-?[1-9][0-9]*)");
    private static final Set<Errors> NOT_READY = EnumSet.of(Errors.COORDINATOR_LOAD_IN_PROGRESS, Errors.NOT_COORDINATOR,
        Errors.COORDINATOR_NOT_AVAILABLE, Errors.CONCURRENT_TRANSACTIONS, Errors.NOT_LEADER_OR_FOLLOWER,
        Errors.LEADER_NOT_AVAILABLE, Errors.NOT_ENOUGH_REPLICAS);
    private static final AtomicInteger NAMES = new AtomicInteger();
    private static KafkaCluster cluster;

    /** The name of the topic, the group and the transactional id. */
    private final String name = "t" + NAMES.incrementAndGet();
    private RawKafka raw;
    private Topic topic;
    private long producerId = -1;
    private short epoch = -1;
    private int sequence;
    /** Lowers the version of each request. */
    private int version = Short.MAX_VALUE;

    @BeforeAll
    static void start() throws Exception
    {
        cluster = KafkaCluster.start(1);
    }

    @AfterAll
    static void stop()
    {
        cluster.close();
    }

    @BeforeEach
    void connect() throws Exception
    {
        topic = cluster.createTopic(name, 1);
        raw = cluster.raw(0);
    }

    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
    private <T extends ApiMessage> T call(final ApiMessage request) throws Exception
    {
        final Apis.Api api = cluster.apis().find(request.apiKey());
        final int chosen =
            api.key() == ApiKeys.PRODUCE || api.key() == ApiKeys.OFFSET_FETCH || api.key() == ApiKeys.LIST_OFFSETS ?
            api.maxVersion() : Math.min(version, api.maxVersion());
        final AtomicReference<ApiMessage> response = new AtomicReference<>();
        KafkaCluster.await(api.key().name, () ->
        {
            response.set(raw.call(request, chosen, ApiMessage.class));
            return !NOT_READY.contains(errorOf(response.get()));
        });
        return (T)response.get();
    }

    private static Errors errorOf(final ApiMessage response)
    {
        return ERROR_CODE.matcher(response.toString()).results()
            .map(code -> Errors.forCode(Short.parseShort(code.group(1))))
            .findFirst().orElse(Errors.NONE);
    }

    private InitProducerIdResponseData init(
        final int timeoutMs, final long knownId, final int knownEpoch) throws Exception
    {
        return call(new InitProducerIdRequestData().setTransactionalId(name).setTransactionTimeoutMs(timeoutMs)
            .setProducerId(knownId).setProducerEpoch((short)knownEpoch));
    }

    private void init(final int timeoutMs) throws Exception
    {
        final InitProducerIdResponseData response = init(timeoutMs, -1, -1);
        assertEquals(Errors.NONE, errorOf(response));
        producerId = response.producerId();
        epoch = response.producerEpoch();
        sequence = 0;
    }

    private Errors add(final Integer... partitions) throws Exception
    {
        final AddPartitionsToTxnRequestData request =
            new AddPartitionsToTxnRequestData().setV3AndBelowTransactionalId(name)
            .setV3AndBelowProducerId(producerId).setV3AndBelowProducerEpoch(epoch);
        request.v3AndBelowTopics().add(new AddPartitionsToTxnTopic().setName(name).setPartitions(List.of(partitions)));
        return errorOf(call(request));
    }

    private Errors send(final String... values) throws Exception
    {
        final Errors error = errorOf(call(Wire.produce(name, MemoryRecords.withTransactionalRecords(
            Compression.NONE, producerId, epoch, sequence, Wire.records(values))).setTransactionalId(name)));
        sequence += error == Errors.NONE ? values.length : 0;
        return error;
    }

    private void begin(final String value) throws Exception
    {
        assertEquals(List.of(Errors.NONE, Errors.NONE), List.of(add(0), send(value)));
    }

    private Errors addOffset(final long offset) throws Exception
    {
        assertEquals(
            Errors.NONE, errorOf(call(new AddOffsetsToTxnRequestData().setTransactionalId(name).setGroupId(name)
            .setProducerId(producerId).setProducerEpoch(epoch))));
        return errorOf(call(offsetRequest(offset)));
    }

    private TxnOffsetCommitRequestData offsetRequest(final long offset)
    {
        return new TxnOffsetCommitRequestData().setTransactionalId(name).setGroupId(name).setProducerId(producerId)
            .setProducerEpoch(epoch).setTopics(List.of(new TxnOffsetCommitRequestTopic().setName(name)
            .setPartitions(List.of(new TxnOffsetCommitRequestPartition().setCommittedOffset(offset)))));
    }

    private String offset(final boolean isStable) throws Exception
    {
        final OffsetFetchResponseData response = call(new OffsetFetchRequestData().setRequireStable(isStable).setGroups(
            List.of(new OffsetFetchRequestGroup().setGroupId(name).setTopics(
            List.of(new OffsetFetchRequestTopics().setName(name).setPartitionIndexes(List.of(0)))))));
        return errorOf(response) != Errors.NONE ? errorOf(response).name() :
            Long.toString(response.groups().get(0).topics().get(0).partitions().get(0).committedOffset());
    }

    private EndTxnRequestData endRequest(final boolean isCommit)
    {
        return new EndTxnRequestData().setTransactionalId(name).setProducerId(producerId).setProducerEpoch(epoch)
            .setCommitted(isCommit);
    }

    private Errors end(final boolean isCommit) throws Exception
    {
        return errorOf(call(endRequest(isCommit)));
    }

    private String state() throws Exception
    {
        final DescribeTransactionsResponseData response =
            call(new DescribeTransactionsRequestData().setTransactionalIds(List.of(name)));
        return response.transactionStates().get(0).transactionState();
    }

    private void awaitState(final String state) throws Exception
    {
        KafkaCluster.await(state, () -> state().equals(state));
    }

    /** Appends a plain record, and returns the committed values up to it. */
    private List<String> committed() throws Exception
    {
        topic.producer(Codec.utf8()).send("key", "end").get();
        final List<String> values = new ArrayList<>();
        try (TopicConsumer consumer = topic.consumer(
            ConsumerOptions.noGroup().withStart(Start.oldest()), Codec.utf8(), record -> values.add(record.value())))
        {
            KafkaCluster.await(
                "the end", () -> consumer.poll(100, Duration.ofMillis(100)) > 0 && values.contains("end"));
        }
        return values.subList(0, values.size() - 1);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5})
    void everyVersionCommitsRecordsAndOffsetsAndReportsFencing(final int highest) throws Exception
    {
        version = highest;
        init(LONG_MS);
        begin("a");
        assertEquals(Errors.NONE, addOffset(5));
        assertEquals(List.of("-1", "UNSTABLE_OFFSET_COMMIT"), List.of(offset(false), offset(true)));
        assertEquals(Errors.NONE, end(true));
        KafkaCluster.await("the offset", () -> offset(true).equals("5"));
        assertEquals(List.of("a"), committed());

        init(LONG_MS, -1, -1);
        final Errors fenced = highest < 2 ? Errors.INVALID_PRODUCER_EPOCH : Errors.PRODUCER_FENCED;
        assertEquals(List.of(fenced, fenced, Errors.INVALID_PRODUCER_EPOCH, Errors.INVALID_PRODUCER_EPOCH),
            List.of(add(0), end(true), send("b"), errorOf(call(offsetRequest(6)))));
    }

    @Test
    void aBatchThatFitsNoEntryIsAbortedOrCommittedWhole() throws Exception
    {
        final String[] values = Collections.nCopies(30, "v".repeat(100_000)).toArray(String[]::new);
        init(LONG_MS);
        assertEquals(Collections.nCopies(6, Errors.NONE),
            List.of(add(0), send(values), end(false), add(0), send(values), end(true)));
        assertEquals(values.length, committed().size());
    }

    @Test
    void aBatchOutsideItsTransactionIsRejected() throws Exception
    {
        init(LONG_MS);
        assertEquals(Errors.INVALID_TXN_STATE, send("early"));
        begin("a");
        assertEquals(Errors.NONE, end(false));
        assertEquals(Errors.INVALID_TXN_STATE, send("late"));
        assertEquals(Errors.INVALID_TXN_STATE, errorOf(call(offsetRequest(1))));
        begin("b");
        sequence--;
        assertEquals(Errors.NONE, send("b"));
        assertEquals(Errors.NONE, end(true));
        assertEquals(List.of("b"), committed());
    }

    @Test
    void theLogRejectsAWriterThatHasNotLearnedOfTheEnd() throws Exception
    {
        init(LONG_MS);
        assertEquals(Errors.NONE, add(0));
        final TransactionTag tag;
        try (Store store = Store.on(cluster.node(0).logs().log(TransactionKeys.LOG_NAME)))
        {
            tag = Permit.read(store, name, 0).get().tag();
        }
        final ProducerOptions options = ProducerOptions.defaults().withEpoch(Fences.writerEpoch(tag));
        try (LogProducer stalled = topic.partitionLog(0).openProducer(Fences.nameOf(tag, 0), options).get())
        {
            assertEquals(Errors.NONE, end(false));
            awaitState("CompleteAbort");
            for (final Future<?> late : List.of(
                stalled.append(1, tag.wrap(new byte[1])),
                    topic.partitionLog(0).openProducer(Fences.nameOf(tag, 0), options)))
            {
                assertEquals(
                    Reason.PRODUCER_FENCED, KafkaErrors.reasonOf(assertThrows(ExecutionException.class, late::get)));
            }
        }
    }

    /** The partition does not know the producer, as after ten idle minutes, and first learns of it from a fence. */
    @Test
    void aProducerContinuesItsSequenceAfterAnAbortWithoutRecords() throws Exception
    {
        init(LONG_MS);
        sequence = 7;
        assertEquals(List.of(Errors.NONE, Errors.NONE), List.of(add(0), end(false)));
        begin("a");
        sequence--;
        assertEquals(List.of(Errors.NONE, Errors.NONE), List.of(send("a"), end(true)));
        assertEquals(List.of("a"), committed());
    }

    /** A restore can come between the two requests of {@code sendOffsetsToTransaction}. */
    @Test
    void theOffsetsOfAnUnknownProducerAreFenced() throws Exception
    {
        init(LONG_MS);
        assertEquals(Errors.INVALID_PRODUCER_EPOCH, errorOf(call(offsetRequest(1).setProducerId(producerId + 1))));
        assertEquals(Errors.INVALID_PRODUCER_EPOCH, errorOf(call(offsetRequest(1).setTransactionalId("forgotten"))));
    }

    @Test
    void aNativeConsumerWaitsForTheOffsetsOfAnOpenTransaction() throws Exception
    {
        topic.producer(Codec.utf8()).send("key", "processed").get();
        topic.producer(Codec.utf8()).send("key", "next").get();
        init(LONG_MS);
        assertEquals(Errors.NONE, addOffset(1));
        final OrderedLog groups = cluster.node(0).logs().log(name + "/groups");
        final List<String> values = new ArrayList<>();
        try (TopicConsumer consumer =
            topic.consumer(ConsumerOptions.group(name), Codec.utf8(), record -> values.add(record.value())))
        {
            // Each attempt to join takes three commands.
            final long afterTwoAttempts = groups.endSequence().get() + 6;
            KafkaCluster.await("the attempts to join",
                () -> consumer.poll(9, Duration.ofMillis(50)) > 0 || groups.endSequence().get() >= afterTwoAttempts);
            assertEquals(Errors.NONE, end(true));
            KafkaCluster.await("a record", () -> consumer.poll(9, Duration.ofMillis(50)) > 0 || !values.isEmpty());
        }
        assertEquals(List.of("next"), values);
    }

    @Test
    void aResetReleasesAGroupThatNoGatewayWill() throws Exception
    {
        try (Store groups = Store.on(cluster.node(0).logs().log(name + "/groups")))
        {
            groups.put(new GroupKeys(name).hold(), new byte[0]).get();
            topic.group(name).reset(Start.oldest());
            assertTrue(groups.get(new GroupKeys(name).hold()).get().isEmpty());
        }
    }

    @Test
    void theStoreWithTheDecisionsCannotBeDropped() throws Exception
    {
        init(LONG_MS);
        final Future<?> drop = cluster.node(0).logs().drop(TransactionKeys.LOG_NAME);
        assertTrue(assertThrows(ExecutionException.class, drop::get).getMessage().contains("'synod recover'"));
    }

    @Test
    void aSearchByTimeInACompactedTopicDoesNotWaitForATransaction() throws Exception
    {
        final String table = name + "-table";
        final OrderedLog log = Topics.on(cluster.node(0).logs()).create(table, 1, Compaction.on(LogOptions.defaults()))
            .get().partitionLog(0);
        log.append(new TransactionTag(7, (short)0, 1).wrap(
            new RecordFormat(new byte[1], List.of(), OptionalLong.of(1000), new byte[1]).encode())).get();
        log.append(new RecordFormat(new byte[2], List.of(), OptionalLong.of(2000), new byte[1]).encode()).get();

        assertEquals(List.of(0L, 1L, -1L), List.of(offsetAt(table, 500), offsetAt(table, 1500), offsetAt(table, 2500)));
    }

    private long offsetAt(final String topicName, final long timestampMs) throws Exception
    {
        final ListOffsetsTopic asked = new ListOffsetsTopic().setName(topicName)
            .setPartitions(List.of(new ListOffsetsPartition().setTimestamp(timestampMs)));
        final ListOffsetsResponseData response = call(new ListOffsetsRequestData().setTopics(List.of(asked)));
        return response.topics().get(0).partitions().get(0).offset();
    }

    @Test
    void anEndCanBeRepeatedButNotReversed() throws Exception
    {
        init(LONG_MS);
        assertEquals(Errors.INVALID_TXN_STATE, end(true));
        begin("a");
        assertEquals(
            List.of(Errors.NONE, Errors.NONE, Errors.INVALID_TXN_STATE), List.of(end(true), end(true), end(false)));
        awaitState("CompleteCommit");
        assertEquals(List.of(Errors.NONE, Errors.INVALID_TXN_STATE), List.of(end(true), end(false)));
    }

    @Test
    void aCommitThatWasDelayedOnAnOldConnectionDoesNotEndTheNextTransaction() throws Exception
    {
        init(LONG_MS);
        begin("a");
        final RawKafka abandoned = raw;
        raw = cluster.raw(0);
        assertEquals(Errors.NONE, end(true));
        begin("b");

        abandoned.send(endRequest(true), 4);
        assertTrue(abandoned.isClosedByGateway());
        assertEquals(Errors.NONE, end(false));
        assertEquals(List.of("a"), committed());
    }

    @Test
    void onlyAnInstanceThatWasNotReplacedGetsANewEpoch() throws Exception
    {
        init(LONG_MS);
        assertEquals(0, epoch);
        begin("a");
        assertEquals(List.of(1, 1), List.of(
            (int)init(LONG_MS, producerId, 0).producerEpoch(), (int)init(LONG_MS, producerId, 0).producerEpoch()));
        assertEquals(2, init(LONG_MS, -1, -1).producerEpoch());
        assertEquals(Errors.PRODUCER_FENCED, errorOf(init(LONG_MS, producerId, 1)));
        assertEquals(List.of(), committed());
    }

    @Test
    void aTimeoutAbortsTheTransaction() throws Exception
    {
        assertEquals(
            Errors.INVALID_TRANSACTION_TIMEOUT, errorOf(init(TransactionCoordinator.MAX_TIMEOUT_MS + 1, -1, -1)));
        init(1);
        assertEquals(Errors.NONE, add(0));
        awaitState("CompleteAbort");
        assertEquals(List.of(Errors.INVALID_PRODUCER_EPOCH, Errors.PRODUCER_FENCED), List.of(send("a"), end(true)));
        assertEquals(1, init(LONG_MS, producerId, epoch).producerEpoch());
    }

    @Test
    void theStableEndStaysBeforeAnOpenTransaction() throws Exception
    {
        topic.producer(Codec.utf8()).send("key", "plain").get();
        init(LONG_MS);
        begin("a");
        final ListOffsetsRequestData latest = new ListOffsetsRequestData().setIsolationLevel((byte)1).setTopics(List.of(
            new ListOffsetsTopic().setName(name).setPartitions(List.of(new ListOffsetsPartition().setTimestamp(-1)))));
        final Callable<Long> stableEnd =
            () -> this.<ListOffsetsResponseData>call(latest).topics().get(0).partitions().get(0).offset();
        assertEquals(1, stableEnd.call());
        KafkaCluster.await("a fetch that has reached the transaction", () ->
        {
            final PartitionData data = Wire.only(raw.call(
                Wire.fetch(name, 1, 1000).setIsolationLevel((byte)1), Wire.FETCH_VERSION, FetchResponseData.class));
            assertEquals(0, FetchResponse.recordsSize(data));
            return data.lastStableOffset() == 1 && data.highWatermark() == 2;
        });

        assertEquals(Errors.NONE, end(true));
        KafkaCluster.await("the marker", () -> stableEnd.call() == 3);
    }

    @Test
    void aCutAbortsTheOpenTransactionAndThoseThatHaveLostTheirMarker() throws Exception
    {
        init(LONG_MS);
        begin("open");
        topic.partitionLog(0).append(new TransactionTag(7, (short)0, 1).wrap(
            new RecordFormat(null, List.of(), OptionalLong.empty(), new byte[1]).encode())).get();
        cluster.node(0).logs().alter(name + "/0", options -> new PartitionMarks(name + "/0", options).withCut(2)).get();

        assertEquals(List.of(), committed());
        assertEquals(Errors.PRODUCER_FENCED, end(true));
    }

    @Test
    void aLostTransactionIsAbortedAlthoughOnlyTheCompactedFilesHaveIt() throws Exception
    {
        topic = Topics.on(cluster.node(0).logs())
            .create(name + "-table", 1, Compaction.on(LogOptions.defaults().withSnapshotInterval(1 << 20))).get();
        final OrderedLog log = topic.partitionLog(0);
        log.append(new TransactionTag(7, (short)0, 1).wrap(
            new RecordFormat(new byte[1], List.of(), OptionalLong.empty(), new byte[1]).encode())).get();
        KafkaCluster.await("the truncation", () -> log.append(new byte[500_000]).get() > 0 &&
            cluster.node(0).localMember().replica(log.logId())
            .filter(replica -> replica.firstSequence() > 1).isPresent());
        cluster.node(0).logs().alter(log.logName(), TransactionKeys::withTransactions).get();

        KafkaCluster.await("the marker", () -> CompactedStatus.decode(
            log.query(CompactedStatus.query(), Consistency.LINEARIZABLE).get()).openTransactions().isEmpty());
    }

    @Test
    void aTransactionEndsAlthoughItsTopicIsDropped() throws Exception
    {
        init(LONG_MS);
        assertEquals(Errors.UNKNOWN_TOPIC_OR_PARTITION, add(1));
        begin("a");
        assertEquals(Errors.NONE, addOffset(1));
        Topics.on(cluster.node(0).logs()).drop(name).get();

        assertEquals(Errors.NONE, end(true));
        awaitState("CompleteCommit");
    }

    @Test
    void aProducerContinuesInATopicThatIsCreatedAgain() throws Exception
    {
        init(LONG_MS);
        begin("a");
        assertEquals(Errors.NONE, end(true));
        awaitState("CompleteCommit");
        Topics.on(cluster.node(0).logs()).drop(name).get();
        topic = cluster.createTopic(name, 1);
        KafkaCluster.await("the new partition", () -> add(0) == Errors.NONE);
        assertEquals(List.of(Errors.NONE, Errors.NONE), List.of(send("b"), end(true)));
        assertEquals(List.of("b"), committed());
    }

    @Test
    void aPartitionListsTheProducersOfItsOpenTransactions() throws Exception
    {
        final TopicPartition partition = new TopicPartition(name, 0);
        final Admin admin = cluster.admin();
        final Callable<List<List<Long>>> described = () -> admin.describeProducers(List.of(partition)).all().get()
            .get(partition).activeProducers().stream()
            .map(each -> List.of(each.producerId(), each.currentTransactionStartOffset().orElseThrow())).toList();
        topic.producer(Codec.utf8()).send("key", "plain").get();
        assertEquals(List.of(), described.call());
        init(LONG_MS);
        begin("a");
        assertEquals(List.of(List.of(producerId, 1L)), described.call());
        assertEquals(Errors.NONE, end(true));
        KafkaCluster.await("the end", () -> described.call().isEmpty());
    }

    @Test
    void aRejectedRequestWithNullRecordsGetsItsError() throws Exception
    {
        assertEquals(Errors.INVALID_REQUEST, errorOf(call(Wire.produce(name, null).setTransactionalId(""))));
    }

    @Test
    void listingsAreFiltered() throws Exception
    {
        init(LONG_MS);
        begin("a");
        for (final String state : List.of("Ongoing", "Empty", "Odd"))
        {
            final ListTransactionsResponseData response =
                call(new ListTransactionsRequestData().setProducerIdFilters(List.of(producerId))
                    .setStateFilters(List.of(state)));
            assertEquals(state.equals("Ongoing") ? List.of(name) : List.of(),
                response.transactionStates().stream().map(each -> each.transactionalId()).toList());
            assertEquals(state.equals("Odd") ? List.of(state) : List.of(), response.unknownStateFilters());
        }
    }
}
