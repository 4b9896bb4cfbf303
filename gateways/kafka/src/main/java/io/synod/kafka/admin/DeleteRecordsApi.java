// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.admin;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import org.apache.kafka.common.message.DeleteRecordsRequestData;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsPartition;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsTopic;
import org.apache.kafka.common.message.DeleteRecordsResponseData;
import org.apache.kafka.common.message.DeleteRecordsResponseData.DeleteRecordsPartitionResult;
import org.apache.kafka.common.message.DeleteRecordsResponseData.DeleteRecordsTopicResult;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

import io.synod.NamedLogs;
import io.synod.failure.Reason;
import io.synod.kafka.cluster.TopicCache;
import io.synod.kafka.protocol.Apis;
import io.synod.kafka.protocol.KafkaErrors;
import io.synod.kafka.protocol.Request;
import io.synod.support.Futures;
import io.synod.topics.Topics;
import io.synod.topics.format.TopicLogs;

/** Serves DeleteRecords on any gateway. */
public final class DeleteRecordsApi
{
    private static final long TO_THE_END = -1;

    private final NamedLogs logs;
    private final TopicCache cache;

    public DeleteRecordsApi(final NamedLogs logs, final TopicCache cache)
    {
        this.logs = logs;
        this.cache = cache;
    }

    public void addTo(final Apis apis)
    {
        apis.add(ApiKeys.DELETE_RECORDS, 0, 2, DeleteRecordsRequestData.class, request ->
            Futures.all(request.data().topics().stream().map(topic -> delete(request, topic)).toList())
            // Fetches read the deletions from this member's copy of the catalog.
            .thenCompose(results -> cache.syncFully().handle((synced, ex) ->
            {
                final DeleteRecordsResponseData response = new DeleteRecordsResponseData();
                response.topics().addAll(results);
                return response;
            })));
    }

    private CompletableFuture<DeleteRecordsTopicResult> delete(
        final Request<DeleteRecordsRequestData> request, final DeleteRecordsTopic topic)
    {
        return Futures.all(topic.partitions().stream().map(asked ->
            Futures.attempt(() -> delete(TopicsApi.administered(request, topic.name()), asked))
            .orTimeout(Outcome.DEFAULT_TIMEOUT_MS, TimeUnit.MILLISECONDS).handle((first, ex) ->
            new DeleteRecordsPartitionResult().setPartitionIndex(asked.partitionIndex())
            .setLowWatermark(ex == null ? first - 1 : -1).setErrorCode(errorOf(ex).code()))).toList())
            .thenApply(partitions ->
            {
                final DeleteRecordsTopicResult result = new DeleteRecordsTopicResult().setName(topic.name());
                result.partitions().addAll(partitions);
                return result;
            });
    }

    private CompletableFuture<Long> delete(final String topic, final DeleteRecordsPartition asked)
    {
        return cache.partition(topic, asked.partitionIndex()).thenCompose(partition ->
        {
            final String policy = TopicLogs.configsOf(partition.info().options())
                .getOrDefault(TopicConfig.CLEANUP_POLICY.key, TopicConfig.CLEANUP_POLICY.defaultValue);
            if (!policy.contains("delete"))
            {
                throw Errors.POLICY_VIOLATION.exception();
            }
            if (asked.offset() < TO_THE_END || asked.offset() >= Long.MAX_VALUE - 1)
            {
                throw Errors.OFFSET_OUT_OF_RANGE.exception();
            }
            return Topics.on(logs).deleteBefore(
                topic, asked.partitionIndex(), asked.offset() == TO_THE_END ? Long.MAX_VALUE : asked.offset() + 1);
        });
    }

    private static Errors errorOf(final Throwable failure)
    {
        return failure != null && KafkaErrors.reasonOf(failure) == Reason.INVALID_POSITION ?
            Errors.OFFSET_OUT_OF_RANGE : KafkaErrors.of(failure);
    }
}
