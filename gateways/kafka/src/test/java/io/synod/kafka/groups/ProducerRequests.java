// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.groups;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import org.apache.kafka.common.message.AddOffsetsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopic;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestPartition;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestTopic;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

import io.synod.kafka.protocol.Access;
import io.synod.kafka.protocol.Request;
import io.synod.kafka.protocol.Session;

/** The requests of a transactional producer in one epoch. Their futures fail with the response's error. */
record ProducerRequests(String id, long producerId, short epoch, int timeoutMs)
{
    /** A request to the coordinator, on any connection. */
    @FunctionalInterface
    interface Call<T>
    {
        CompletableFuture<T> on(ActiveCoordinator active, Session session);
    }

    /** One partition of the input topic, as one group consumes it. */
    record Input(String group, int partition)
    {
    }

    /** A new instance, which has no producer id yet. */
    static ProducerRequests of(final String id, final int timeoutMs)
    {
        return new ProducerRequests(id, -1, (short)-1, timeoutMs);
    }

    static Session connect()
    {
        final Session session =
            new Session(new InetSocketAddress(InetAddress.getLoopbackAddress(), 1), Runnable::run, reason -> {});
        session.access(Access.ALL);
        session.software("simulated");
        return session;
    }

    static <T extends ApiMessage> Request<T> request(final T data, final int version, final Session session)
    {
        return new Request<>(data, (short)version, "test", session);
    }

    static void check(final short code)
    {
        Errors.forCode(code).maybeThrow();
    }

    Call<ProducerRequests> init()
    {
        final InitProducerIdRequestData data = new InitProducerIdRequestData().setTransactionalId(id)
            .setProducerId(producerId).setProducerEpoch(epoch).setTransactionTimeoutMs(timeoutMs);
        return (active, session) -> active.transactionRequests.init(request(data, 4, session))
            .thenApply(
                response -> new ProducerRequests(id, response.producerId(), response.producerEpoch(), timeoutMs));
    }

    Call<Void> add(final int partition)
    {
        final AddPartitionsToTxnRequestData data = new AddPartitionsToTxnRequestData()
            .setV3AndBelowTransactionalId(id).setV3AndBelowProducerId(producerId).setV3AndBelowProducerEpoch(epoch);
        data.v3AndBelowTopics()
            .add(new AddPartitionsToTxnTopic().setName(ModelTopic.NAME).setPartitions(List.of(partition)));
        return (active, session) -> active.transactionRequests.addPartitions(request(data, 3, session))
            .thenAccept(response -> check(response.resultsByTopicV3AndBelow().find(ModelTopic.NAME)
            .resultsByPartition().find(partition).partitionErrorCode()));
    }

    Call<Void> addGroup(final String group)
    {
        final AddOffsetsToTxnRequestData data = new AddOffsetsToTxnRequestData().setTransactionalId(id)
            .setProducerId(producerId).setProducerEpoch(epoch).setGroupId(group);
        return (active, session) -> active.transactionRequests.addGroup(request(data, 3, session))
            .thenAccept(response -> check(response.errorCode()));
    }

    /** A producer that names no member passes an empty id, and the generation -1. */
    Call<Void> sendOffset(final Input input, final long offset, final String memberId, final int generation)
    {
        final TxnOffsetCommitRequestPartition partition =
            new TxnOffsetCommitRequestPartition().setPartitionIndex(input.partition).setCommittedOffset(offset);
        final TxnOffsetCommitRequestData data = new TxnOffsetCommitRequestData().setTransactionalId(id)
            .setProducerId(producerId).setProducerEpoch(epoch).setGroupId(input.group).setMemberId(memberId)
            .setGenerationIdOrMemberEpoch(generation).setTopics(List.of(new TxnOffsetCommitRequestTopic()
            .setName(TransactionSeeds.INPUT.topic()).setPartitions(List.of(partition))));
        return (active, session) -> active.commits.commitInTransaction(request(data, 3, session))
            .thenAccept(response -> check(response.topics().get(0).partitions().get(0).errorCode()));
    }

    Call<Void> end(final boolean isCommit)
    {
        final EndTxnRequestData data = new EndTxnRequestData().setTransactionalId(id).setProducerId(producerId)
            .setProducerEpoch(epoch).setCommitted(isCommit);
        return (active, session) -> active.transactionRequests.end(request(data, 3, session))
            .thenAccept(response -> check(response.errorCode()));
    }

    /** A commit outside any transaction. */
    static Call<Void> commitOffset(final Input input, final long offset, final String memberId, final int generation)
    {
        final OffsetCommitRequestData data = Messages
            .commit(input.group, TransactionSeeds.INPUT.topic(), List.of(Messages.offset(input.partition, offset, "")))
            .setMemberId(memberId).setGenerationIdOrMemberEpoch(generation);
        return (active, session) -> active.commits.commit(request(data, 9, session))
            .thenAccept(response -> Messages.errorsOf(response).get(0).maybeThrow());
    }

    static Call<Void> deleteGroup(final String group)
    {
        final DeleteGroupsRequestData data = new DeleteGroupsRequestData().setGroupsNames(List.of(group));
        return (active, session) -> active.deletions.deleteGroups(request(data, 2, session))
            .thenAccept(response -> check(response.results().find(group).errorCode()));
    }

    /** Returns 0 if the group has no offset. */
    static Call<Long> fetchStable(final Input input)
    {
        final OffsetFetchRequestData data =
            Messages.fetch(input.group, TransactionSeeds.INPUT.topic(), List.of(input.partition))
                .setRequireStable(true);
        return (active, session) -> active.fetches.fetch(request(data, 7, session)).thenApply(response ->
        {
            check(response.topics().get(0).partitions().get(0).errorCode());
            return Math.max(0, Messages.offsetsOf(response).get(0));
        });
    }
}
