// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.records;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderPartition;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderTopic;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData.EpochEndOffset;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData.OffsetForLeaderTopicResult;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

import io.synod.kafka.cluster.TopicCache;
import io.synod.kafka.cluster.TopicNames;
import io.synod.kafka.protocol.Apis;
import io.synod.kafka.protocol.Request;
import io.synod.support.Futures;
import io.synod.topics.format.LeaderEpochs;

/** Serves OffsetForLeaderEpoch, with which a consumer finds out from which offset its records have been replaced. */
public final class EpochEndsApi
{
    private static final long LEADER_SECONDS = 5;

    private final TopicCache topics;

    public EpochEndsApi(final TopicCache topics)
    {
        this.topics = topics;
    }

    public void addTo(final Apis apis)
    {
        apis.add(ApiKeys.OFFSET_FOR_LEADER_EPOCH, 2, 4, OffsetForLeaderEpochRequestData.class, request ->
            Futures.all(request.data().topics().stream().map(topic -> find(request, topic)).toList()).thenApply(found ->
            {
                final OffsetForLeaderEpochResponseData response = new OffsetForLeaderEpochResponseData();
                response.topics().addAll(found);
                return response;
            }));
    }

    private CompletableFuture<OffsetForLeaderTopicResult> find(
        final Request<?> request, final OffsetForLeaderTopic topic)
    {
        return Futures.all(topic.partitions().stream().map(asked ->
            Futures.attempt(() -> find(request, topic.topic(), asked))
            .exceptionally(ex -> new EpochEndOffset().setErrorCode(ListOffsetsApi.errorOf(ex).code()))
            .thenApply(end -> end.setPartition(asked.partition()))).toList())
            .thenApply(new OffsetForLeaderTopicResult().setTopic(topic.topic())::setPartitions);
    }

    private CompletableFuture<EpochEndOffset> find(
        final Request<?> request, final String kafkaName, final OffsetForLeaderPartition asked)
    {
        final String name = TopicNames.toSynod(kafkaName);
        if (!request.session().access().mayDescribe(name))
        {
            throw Errors.TOPIC_AUTHORIZATION_FAILED.exception();
        }
        return topics.partition(name, asked.partition()).thenCompose(partition ->
        {
            final LeaderEpochs epochs =
                topics.histories().of(partition.info()).check(asked.currentLeaderEpoch()).epochs();
            final EpochEndOffset found = new EpochEndOffset();
            if (asked.leaderEpoch() < 0)
            {
                return CompletableFuture.completedFuture(found);
            }
            return Futures.attempt(partition.log()::endSequence).orTimeout(LEADER_SECONDS, TimeUnit.SECONDS)
                .whenComplete((end, ex) -> topics.onFailure(partition, ex))
                .thenApply(end -> asked.leaderEpoch() > epochs.current() ? found :
                found.setLeaderEpoch(epochs.floor(asked.leaderEpoch()))
                .setEndOffset(Math.min(end - 1, epochs.endOf(asked.leaderEpoch()))));
        });
    }
}
