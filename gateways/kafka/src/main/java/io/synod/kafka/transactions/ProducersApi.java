// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.transactions;

import java.util.concurrent.CompletableFuture;

import org.apache.kafka.common.message.DescribeProducersRequestData;
import org.apache.kafka.common.message.DescribeProducersRequestData.TopicRequest;
import org.apache.kafka.common.message.DescribeProducersResponseData;
import org.apache.kafka.common.message.DescribeProducersResponseData.PartitionResponse;
import org.apache.kafka.common.message.DescribeProducersResponseData.ProducerState;
import org.apache.kafka.common.message.DescribeProducersResponseData.TopicResponse;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

import io.synod.kafka.cluster.Partition;
import io.synod.kafka.cluster.TopicCache;
import io.synod.kafka.cluster.TopicNames;
import io.synod.kafka.protocol.Apis;
import io.synod.kafka.protocol.KafkaErrors;
import io.synod.kafka.protocol.Request;
import io.synod.support.Futures;
import io.synod.topics.transactional.StoredTransaction;

/** Serves DescribeProducers. It lists only producers with an open transaction, which is what Flink looks for. */
public record ProducersApi(TopicCache topics, OpenTransactions transactions)
{
    public void addTo(final Apis apis)
    {
        apis.add(ApiKeys.DESCRIBE_PRODUCERS, 0, 0, DescribeProducersRequestData.class, request ->
            Futures.all(request.data().topics().stream().map(topic -> describe(request, topic)).toList())
            .thenApply(new DescribeProducersResponseData()::setTopics));
    }

    private CompletableFuture<TopicResponse> describe(final Request<?> request, final TopicRequest topic)
    {
        return Futures.all(topic.partitionIndexes().stream().distinct().map(index ->
            Futures.attempt(() -> describe(request, topic.name(), index)).exceptionally(ProducersApi::failed)
            .thenApply(response -> response.setPartitionIndex(index))).toList())
            .thenApply(new TopicResponse().setName(topic.name())::setPartitions);
    }

    private CompletableFuture<PartitionResponse> describe(
        final Request<?> request, final String kafkaName, final int index)
    {
        final String name = TopicNames.toSynod(kafkaName);
        if (!request.session().access().mayDescribe(name))
        {
            throw Errors.TOPIC_AUTHORIZATION_FAILED.exception();
        }
        return topics.partition(name, index).thenCompose(partition -> transactions.in(partition).thenApply(open ->
            new PartitionResponse().setActiveProducers(open.stream().map(each -> stateOf(each, partition)).toList())));
    }

    private static ProducerState stateOf(final StoredTransaction open, final Partition partition)
    {
        return new ProducerState().setProducerId(open.tag().producerId()).setProducerEpoch(open.tag().epoch())
            .setLastSequence(-1).setLastTimestamp(open.sinceMs()).setCoordinatorEpoch(-1)
            .setCurrentTxnStartOffset(open.part(partition.info().id()).orElseThrow().firstSequence() - 1);
    }

    /** Kafka's admin client retries only {@code NOT_LEADER_OR_FOLLOWER}. */
    private static PartitionResponse failed(final Throwable failure)
    {
        final Errors error = KafkaErrors.of(failure);
        final boolean isTransient = error == Errors.LEADER_NOT_AVAILABLE || error == Errors.REQUEST_TIMED_OUT;
        return new PartitionResponse().setErrorCode((isTransient ? Errors.NOT_LEADER_OR_FOLLOWER : error).code())
            .setErrorMessage(KafkaErrors.messageOf(failure));
    }
}
