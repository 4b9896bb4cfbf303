// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.records;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsPartitionResponse;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsTopicResponse;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ListOffsetsRequest;

import io.synod.Consistency;
import io.synod.LogInfo;
import io.synod.NamedLogs;
import io.synod.kafka.cluster.History;
import io.synod.kafka.cluster.Leaders;
import io.synod.kafka.cluster.Partition;
import io.synod.kafka.cluster.TopicCache;
import io.synod.kafka.cluster.TopicNames;
import io.synod.kafka.protocol.Apis;
import io.synod.kafka.protocol.KafkaErrors;
import io.synod.kafka.protocol.Request;
import io.synod.kafka.records.TimeLookup.Found;
import io.synod.kafka.transactions.OpenTransactions;
import io.synod.spi.LocalReplica;
import io.synod.support.Futures;
import io.synod.topics.compaction.CompactedSearch;
import io.synod.topics.compaction.CompactedStatus;
import io.synod.topics.compaction.Compaction;

/** Serves ListOffsets on any gateway: a partition's start or end, or a record that is chosen by its timestamp. */
public final class ListOffsetsApi implements AutoCloseable
{
    private static final int MAX_VERSION = 10;
    private static final int FIRST_WITH_EPOCH = 4;
    private static final int LAST_WITH_TWO_SPECIALS = 6;
    private static final long LEADER_SECONDS = 5;

    private final NamedLogs logs;
    private final TopicCache topics;
    private final Leaders leaders;
    private final TimeSearch search;
    private final Scans scans;
    private final OpenTransactions transactions;

    public ListOffsetsApi(
        final NamedLogs logs, final TopicCache topics, final Leaders leaders, final TimeIndexes indexes,
        final OpenTransactions transactions, final Scans scans)
    {
        this.scans = scans;
        this.transactions = transactions;
        this.logs = logs;
        this.topics = topics;
        this.leaders = leaders;
        search = new TimeSearch(leaders, indexes);
    }

    public void addTo(final Apis apis)
    {
        apis.add(ApiKeys.LIST_OFFSETS, 1, MAX_VERSION, ListOffsetsRequestData.class,
            request -> Futures.all(request.data().topics().stream().map(topic -> list(request, topic)).toList())
            .thenApply(new ListOffsetsResponseData()::setTopics));
    }

    private CompletableFuture<ListOffsetsTopicResponse> list(
        final Request<ListOffsetsRequestData> request, final ListOffsetsTopic topic)
    {
        return Futures.all(topic.partitions().stream().map(asked -> list(request, topic.name(), asked)).toList())
            .thenApply(new ListOffsetsTopicResponse().setName(topic.name())::setPartitions);
    }

    private CompletableFuture<ListOffsetsPartitionResponse> list(
        final Request<ListOffsetsRequestData> request, final String kafkaName, final ListOffsetsPartition asked)
    {
        final ListOffsetsPartitionResponse response =
            new ListOffsetsPartitionResponse().setPartitionIndex(asked.partitionIndex());
        return Futures.attempt(() ->
        {
            checkVersion(asked.timestamp(), request.version());
            final String name = TopicNames.toSynod(kafkaName);
            if (!request.session().access().mayDescribe(name))
            {
                throw Errors.TOPIC_AUTHORIZATION_FAILED.exception();
            }
            return topics.partition(name, asked.partitionIndex());
        }).thenCompose(partition ->
        {
            final History history = topics.histories().of(partition.info()).check(asked.currentLeaderEpoch());
            final TimeSearch.Query query = new TimeSearch.Query(partition, history.epochs().current(),
                asked.timestamp(), request.session().closed()::isDone);
            return find(query, history.startOffset() + 1, request.data().isolationLevel() != 0)
                .whenComplete((found, ex) -> onResult(request, query, found, ex)).thenApply(found ->
                response.setOffset(found.offset()).setTimestamp(found.timestampMs()).setLeaderEpoch(
                found.offset() < 0 || request.version() < FIRST_WITH_EPOCH ? -1 :
                history.epochs().epochAt(found.offset())));
        }).exceptionally(ex -> response.setErrorCode(errorOf(ex).code()));
    }

    private void onResult(
        final Request<?> request, final TimeSearch.Query query, final Found found, final Throwable failure)
    {
        final LogInfo log = query.partition().info();
        topics.onFailure(query.partition(), failure);
        if (failure == null && found.timestampMs() >= 0 && Compaction.isOn(log.options()))
        {
            scans.of(request).onFoundByTime(log.id(), found.offset() + 1);
        }
    }

    /** The versions 7, 8 and 9 each add one special timestamp: -3, -4 and -5. */
    private static void checkVersion(final long timestampMs, final short version)
    {
        if (timestampMs < Math.max(ListOffsetsRequest.LATEST_TIERED_TIMESTAMP,
            ListOffsetsRequest.EARLIEST_TIMESTAMP - Math.max(0, version - LAST_WITH_TWO_SPECIALS)))
        {
            throw Errors.UNSUPPORTED_VERSION.exception();
        }
    }

    /** Maps a timeout to {@code LEADER_NOT_AVAILABLE}, after which clients retry. */
    static Errors errorOf(final Throwable failure)
    {
        final Errors error = KafkaErrors.of(failure);
        return error == Errors.REQUEST_TIMED_OUT ? Errors.LEADER_NOT_AVAILABLE : error;
    }

    /** Finds the offset for a timestamp. Always asks for the partition's end first, to detect a dropped partition. */
    private CompletableFuture<Found> find(
        final TimeSearch.Query query, final long startSequence, final boolean isReadCommitted)
    {
        return Futures.attempt(query.partition().log()::endSequence).orTimeout(LEADER_SECONDS, TimeUnit.SECONDS)
            .thenCompose(end -> isReadCommitted && query.timestampMs() != ListOffsetsRequest.EARLIEST_TIMESTAMP ?
            transactions.stableEnd(query.partition(), end) : CompletableFuture.completedFuture(end))
            .thenCompose(end -> find(query, startSequence, Math.max(startSequence, end)));
    }

    private CompletableFuture<Found> find(
        final TimeSearch.Query query, final long startSequence, final long endSequence)
    {
        final long timestampMs = query.timestampMs();
        if (timestampMs == ListOffsetsRequest.LATEST_TIMESTAMP)
        {
            return CompletableFuture.completedFuture(new Found(endSequence - 1, -1));
        }
        if (timestampMs == ListOffsetsRequest.LATEST_TIERED_TIMESTAMP)
        {
            return CompletableFuture.completedFuture(TimeLookup.NOTHING);
        }
        return firstSequenceOf(query.partition()).thenApply(first -> Math.max(first, startSequence))
            .thenCompose(first -> findRetained(query, first, endSequence));
    }

    private CompletableFuture<Found> findRetained(
        final TimeSearch.Query query, final long firstKept, final long endSequence)
    {
        final LogInfo log = query.partition().info();
        final CompletableFuture<Long> start = Compaction.isOn(log.options()) ?
            CompletableFuture.completedFuture(firstKept) : topics.starts().of(log, query.epoch(), firstKept);
        return query.timestampMs() >= 0 || query.timestampMs() == ListOffsetsRequest.MAX_TIMESTAMP ?
            start.thenCompose(sequence -> search.find(query, firstKept, sequence, endSequence)) :
            start.thenApply(sequence -> new Found(sequence - 1, -1));
    }

    private CompletableFuture<Long> firstSequenceOf(final Partition partition)
    {
        final LogInfo log = partition.info();
        if (Compaction.isOn(log.options()))
        {
            return CompactedSearch.status(partition.log(), Consistency.LINEARIZABLE)
                .orTimeout(LEADER_SECONDS, TimeUnit.SECONDS).thenApply(CompactedStatus::firstSequence);
        }
        return leaders.localReplica(log).map(LocalReplica::firstSequence).map(CompletableFuture::completedFuture)
            .orElseGet(() -> logs.describe(log.name()).thenApply(described ->
            described.leader().orElseThrow(Errors.LEADER_NOT_AVAILABLE::exception).firstSequence()));
    }

    @Override
    public void close()
    {
        search.close();
    }
}
