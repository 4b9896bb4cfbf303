// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.groups;

import java.security.SecureRandom;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

import org.apache.kafka.common.message.AddOffsetsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.DescribeTransactionsRequestData;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.ListGroupsResponseData;
import org.apache.kafka.common.message.ListTransactionsRequestData;
import org.apache.kafka.common.message.ListTransactionsResponseData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

import io.synod.NamedLogs;
import io.synod.kafka.cluster.Brokers;
import io.synod.kafka.cluster.Leaders;
import io.synod.kafka.cluster.TopicCache;
import io.synod.kafka.protocol.Apis;
import io.synod.kafka.protocol.Disconnect;
import io.synod.kafka.protocol.Request;
import io.synod.kafka.transactions.TransactionMetrics;

/** Serves the requests for consumer groups, their offsets, and transactions. */
public final class GroupApis implements AutoCloseable
{
    private static final long CLOSE_SECONDS = 2;

    private final SecureRandom random = new SecureRandom();
    private final int brokerId;
    private final FindCoordinatorApi finder;
    private final GatewayContext context;
    private final Coordinator coordinator;

    /** {@code offsetRetention} is null if offsets never expire. */
    public GroupApis(
        final NamedLogs logs, final Brokers brokers, final Leaders leaders, final TopicCache topics,
        final Duration offsetRetention, final int maxCommandLength)
    {
        brokerId = brokers.self().id();
        finder = new FindCoordinatorApi(brokers, leaders);
        context = new GatewayContext(logs, brokers, leaders, topics, offsetRetention);
        coordinator = new Coordinator(context, GroupLimits.DEFAULTS.withinCommands(maxCommandLength));
    }

    /**
     * Registers the handlers. Version 10 of the offset requests, which names topics by id, is omitted because only
     * Kafka's newer consumer protocol needs it.
     */
    public void addTo(final Apis apis)
    {
        apis.add(ApiKeys.FIND_COORDINATOR, 0, 6, FindCoordinatorRequestData.class, finder::find);
        apis.add(ApiKeys.JOIN_GROUP, 0, 9, JoinGroupRequestData.class,
            request -> coordinator.serve(active -> active.members.join(request)));
        apis.add(ApiKeys.SYNC_GROUP, 0, 5, SyncGroupRequestData.class,
            request -> coordinator.serve(active -> active.members.sync(request)));
        apis.add(ApiKeys.HEARTBEAT, 0, 4, HeartbeatRequestData.class,
            request -> coordinator.serve(active -> active.members.heartbeat(request)));
        apis.add(ApiKeys.LEAVE_GROUP, 0, 5, LeaveGroupRequestData.class,
            request -> coordinator.serve(active -> active.members.leave(request)));
        apis.add(ApiKeys.OFFSET_COMMIT, 2, 9, OffsetCommitRequestData.class,
            request -> coordinator.serve(active -> active.commits.commit(request)));
        apis.add(ApiKeys.OFFSET_FETCH, 1, 9, OffsetFetchRequestData.class, this::fetchOffsets);
        apis.add(ApiKeys.LIST_GROUPS, 0, 5, ListGroupsRequestData.class,
            request -> list(new ListGroupsResponseData(), active -> active.descriptions.list(request)));
        apis.add(ApiKeys.DESCRIBE_GROUPS, 0, 6, DescribeGroupsRequestData.class,
            request -> coordinator.serve(active -> active.descriptions.describe(request)));
        apis.add(ApiKeys.DELETE_GROUPS, 0, 2, DeleteGroupsRequestData.class,
            request -> coordinator.serve(active -> active.deletions.deleteGroups(request)));
        apis.add(ApiKeys.OFFSET_DELETE, 0, 0, OffsetDeleteRequestData.class,
            request -> coordinator.serve(active -> active.deletions.deleteOffsets(request)));
        addTransactionsTo(apis);
    }

    /** Later versions belong to version 2 of the transaction protocol, or are only for brokers. */
    private void addTransactionsTo(final Apis apis)
    {
        apis.add(ApiKeys.INIT_PRODUCER_ID, 0, 5, InitProducerIdRequestData.class, this::initProducer);
        apis.add(ApiKeys.ADD_PARTITIONS_TO_TXN, 0, 3, AddPartitionsToTxnRequestData.class,
            request -> coordinator.serve(active -> active.transactionRequests.addPartitions(request)));
        apis.add(ApiKeys.ADD_OFFSETS_TO_TXN, 0, 4, AddOffsetsToTxnRequestData.class,
            request -> coordinator.serve(active -> active.transactionRequests.addGroup(request)));
        apis.add(ApiKeys.TXN_OFFSET_COMMIT, 0, 4, TxnOffsetCommitRequestData.class,
            request -> coordinator.serve(active -> active.commits.commitInTransaction(request)));
        apis.add(ApiKeys.END_TXN, 0, 4, EndTxnRequestData.class,
            request -> coordinator.serve(active -> active.transactionRequests.end(request)));
        apis.add(ApiKeys.DESCRIBE_TRANSACTIONS, 0, 0, DescribeTransactionsRequestData.class,
            request -> coordinator.serve(active -> active.transactionRequests.describe(request)));
        apis.add(ApiKeys.LIST_TRANSACTIONS, 0, 1, ListTransactionsRequestData.class, request ->
            list(new ListTransactionsResponseData(),
                active -> active.transactionRequests.list(request, context.timeMs())));
    }

    /**
     * Any gateway assigns a random id to a producer without transactions. Unlike a counter, it needs no stored state,
     * is not reused after a restore, and cannot be guessed by another client.
     */
    private CompletableFuture<InitProducerIdResponseData> initProducer(final Request<InitProducerIdRequestData> request)
    {
        if (request.data().transactionalId() == null)
        {
            return CompletableFuture.completedFuture(
                new InitProducerIdResponseData().setProducerId(random.nextLong() >>> 1).setProducerEpoch((short)0));
        }
        return coordinator.serve(active -> active.transactionRequests.init(request));
    }

    public TransactionMetrics transactionMetrics()
    {
        return coordinator.metrics;
    }

    /**
     * Serves OffsetFetch with the errors that all clients retry. Older Java clients throw on {@code
     * COORDINATOR_NOT_AVAILABLE}. librdkafka retries neither that nor {@code NOT_COORDINATOR}, and would never start
     * its partitions, but it does retry on a new connection.
     */
    private CompletableFuture<OffsetFetchResponseData> fetchOffsets(final Request<OffsetFetchRequestData> request)
    {
        return coordinator.serve(active -> active.fetches.fetch(request)).exceptionally(ex ->
        {
            final Errors error = OffsetFetches.errorOf(ex);
            if (error == Errors.NOT_COORDINATOR && !request.session().isJavaClient())
            {
                throw new Disconnect("it has asked for offsets, and this gateway is not the coordinator");
            }
            throw error.exception();
        });
    }

    /**
     * Serves a listing. Clients ask every broker and merge the results, so all brokers but the coordinator return an
     * empty list. If the coordinator is unknown, this returns an error, or clients would conclude that there is
     * nothing to list.
     */
    private <T> CompletableFuture<T> list(
        final T empty, final Function<ActiveCoordinator, CompletableFuture<T>> handler)
    {
        return finder.coordinator().thenCompose(broker ->
            broker.orElseThrow(Errors.COORDINATOR_NOT_AVAILABLE::exception).id() != brokerId ?
            CompletableFuture.completedFuture(empty) : coordinator.serve(handler).exceptionallyCompose(
            ex -> CompletableFuture.failedFuture(Errors.COORDINATOR_NOT_AVAILABLE.exception())));
    }

    @Override
    public void close()
    {
        context.executor().execute(() ->
        {
            coordinator.close();
            context.executor().shutdown();
        });
        try
        {
            final boolean unused = context.executor().awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS);
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
        }
    }
}
