// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.groups;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.ListGroupsResponseData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

import io.synod.NamedLogs;
import io.synod.kafka.cluster.Brokers;
import io.synod.kafka.cluster.Leaders;
import io.synod.kafka.cluster.TopicCache;
import io.synod.kafka.protocol.Apis;
import io.synod.kafka.protocol.Disconnect;
import io.synod.kafka.protocol.Request;

/** Serves the requests for consumer groups and their offsets. */
public final class GroupApis implements AutoCloseable
{
    private static final long CLOSE_SECONDS = 2;

    private final int brokerId;
    private final FindCoordinatorApi finder;
    private final GatewayContext context;
    private final Coordinator coordinator;

    /** {@code offsetRetention} is null if offsets never expire. */
    public GroupApis(
        final NamedLogs logs, final Brokers brokers, final Leaders leaders, final TopicCache topics,
        final Duration offsetRetention)
    {
        brokerId = brokers.self().id();
        finder = new FindCoordinatorApi(brokers, leaders);
        context = new GatewayContext(logs, brokers, leaders, topics, offsetRetention);
        coordinator = new Coordinator(context, GroupLimits.DEFAULTS);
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
        apis.add(ApiKeys.LIST_GROUPS, 0, 5, ListGroupsRequestData.class, this::list);
        apis.add(ApiKeys.DESCRIBE_GROUPS, 0, 6, DescribeGroupsRequestData.class,
            request -> coordinator.serve(active -> active.descriptions.describe(request)));
        apis.add(ApiKeys.DELETE_GROUPS, 0, 2, DeleteGroupsRequestData.class,
            request -> coordinator.serve(active -> active.deletions.deleteGroups(request)));
        apis.add(ApiKeys.OFFSET_DELETE, 0, 0, OffsetDeleteRequestData.class,
            request -> coordinator.serve(active -> active.deletions.deleteOffsets(request)));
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
     * Serves ListGroups. Clients ask every broker and merge the results, so all brokers but the coordinator return an
     * empty list. If the coordinator is unknown, this returns an error, or clients would conclude that there are no
     * groups.
     */
    private CompletableFuture<ListGroupsResponseData> list(final Request<ListGroupsRequestData> request)
    {
        return finder.coordinator().thenCompose(broker ->
            broker.orElseThrow(Errors.COORDINATOR_NOT_AVAILABLE::exception).id() != brokerId ?
            CompletableFuture.completedFuture(new ListGroupsResponseData()) :
            coordinator.serve(active -> active.descriptions.list(request)).exceptionally(
            ex -> new ListGroupsResponseData().setErrorCode(Errors.COORDINATOR_NOT_AVAILABLE.code())));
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
