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

import io.synod.LogInfo;
import io.synod.NamedLogs;
import io.synod.kafka.cluster.Leaders;
import io.synod.kafka.cluster.Partition;
import io.synod.kafka.cluster.TopicCache;
import io.synod.kafka.cluster.TopicNames;
import io.synod.kafka.protocol.Apis;
import io.synod.kafka.protocol.Futures;
import io.synod.kafka.protocol.KafkaErrors;
import io.synod.kafka.protocol.Request;

/** Serves ListOffsets on any gateway: a partition's start, its end, or the first record at or after a given time. */
public final class ListOffsetsApi implements AutoCloseable
{
    /** Later versions add searches for the highest timestamp, and for tiered storage. */
    private static final int MAX_VERSION = 6;
    private static final long LEADER_SECONDS = 5;

    private final NamedLogs logs;
    private final TopicCache topics;
    private final Leaders leaders;
    private final TimeSearch search = new TimeSearch();

    public ListOffsetsApi(final NamedLogs logs, final TopicCache topics, final Leaders leaders)
    {
        this.logs = logs;
        this.topics = topics;
        this.leaders = leaders;
    }

    public void addTo(final Apis apis)
    {
        apis.add(ApiKeys.LIST_OFFSETS, 1, MAX_VERSION, ListOffsetsRequestData.class,
            request -> Futures.all(request.data().topics().stream().map(topic -> list(request, topic)).toList())
            .thenApply(new ListOffsetsResponseData()::setTopics));
    }

    private CompletableFuture<ListOffsetsTopicResponse> list(final Request<?> request, final ListOffsetsTopic topic)
    {
        return Futures.all(topic.partitions().stream().map(asked -> list(request, topic.name(), asked)).toList())
            .thenApply(new ListOffsetsTopicResponse().setName(topic.name())::setPartitions);
    }

    private CompletableFuture<ListOffsetsPartitionResponse> list(
        final Request<?> request, final String kafkaName, final ListOffsetsPartition asked)
    {
        final ListOffsetsPartitionResponse response =
            new ListOffsetsPartitionResponse().setPartitionIndex(asked.partitionIndex());
        return Futures.attempt(() ->
        {
            final String name = TopicNames.toSynod(kafkaName);
            if (!request.session().access().mayDescribe(name))
            {
                throw Errors.TOPIC_AUTHORIZATION_FAILED.exception();
            }
            return topics.partition(name, asked.partitionIndex());
        }).thenCompose(partition -> find(partition, asked.timestamp()).whenComplete((found, ex) ->
            topics.onFailure(partition, ex))).handle((found, ex) -> ex == null ?
            response.setOffset(found.offset()).setTimestamp(found.timestampMs()) :
            response.setErrorCode(errorOf(ex).code()));
    }

    /** Maps a timeout to {@code LEADER_NOT_AVAILABLE}, after which clients retry. */
    private static Errors errorOf(final Throwable failure)
    {
        final Errors error = KafkaErrors.of(failure);
        return error == Errors.REQUEST_TIMED_OUT ? Errors.LEADER_NOT_AVAILABLE : error;
    }

    /** Finds the offset for a timestamp. Always asks for the partition's end first, to detect a dropped partition. */
    private CompletableFuture<TimeSearch.Found> find(final Partition partition, final long timestampMs)
    {
        if (timestampMs < ListOffsetsRequest.EARLIEST_TIMESTAMP)
        {
            return CompletableFuture.failedFuture(Errors.UNSUPPORTED_VERSION.exception());
        }
        return Futures.attempt(partition.log()::endSequence).orTimeout(LEADER_SECONDS, TimeUnit.SECONDS)
            .thenCompose(end -> timestampMs >= 0 ? search.find(partition.log(), timestampMs, end) :
            (timestampMs == ListOffsetsRequest.LATEST_TIMESTAMP ? CompletableFuture.completedFuture(end) :
            firstSequenceOf(partition.info())).thenApply(sequence -> new TimeSearch.Found(sequence - 1, -1)));
    }

    private CompletableFuture<Long> firstSequenceOf(final LogInfo log)
    {
        return leaders.localReplica(log).map(replica -> CompletableFuture.completedFuture(replica.firstSequence()))
            .orElseGet(() -> logs.describe(log.name()).thenApply(described ->
            described.leader().orElseThrow(Errors.LEADER_NOT_AVAILABLE::exception).firstSequence()));
    }

    @Override
    public void close()
    {
        search.close();
    }
}
