// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.groups;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;

import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.DeleteGroupsResponseData;
import org.apache.kafka.common.message.DeleteGroupsResponseData.DeletableGroupResult;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestPartition;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestTopic;
import org.apache.kafka.common.message.OffsetDeleteResponseData;
import org.apache.kafka.common.message.OffsetDeleteResponseData.OffsetDeleteResponsePartition;
import org.apache.kafka.common.message.OffsetDeleteResponseData.OffsetDeleteResponseTopic;
import org.apache.kafka.common.protocol.Errors;

import io.synod.kafka.protocol.KafkaErrors;
import io.synod.kafka.protocol.Request;
import io.synod.kafka.term.Term;
import io.synod.kafka.transactions.PendingOffsets;
import io.synod.store.Op;
import io.synod.support.Futures;

/** Serves DeleteGroups and OffsetDelete, and removes dropped topics from the groups that used them. */
record Deletions(GroupTable table, TopicStores stores, Term term, PendingOffsets pending)
{
    CompletableFuture<DeleteGroupsResponseData> deleteGroups(final Request<DeleteGroupsRequestData> request)
    {
        return term.confirm().thenCompose(confirmed -> Futures.all(request.data().groupsNames().stream().distinct()
            .map(id -> Futures.attempt(() -> deleteGroup(request, id)).handle((done, ex) ->
            new DeletableGroupResult().setGroupId(id).setErrorCode(KafkaErrors.of(ex).code()))).toList()))
            .thenApply(results ->
            {
                final DeleteGroupsResponseData response = new DeleteGroupsResponseData();
                response.results().addAll(results);
                return response;
            });
    }

    /** Deletes a group's offsets before the group, so that a retry still finds any remaining offsets. */
    private CompletableFuture<Void> deleteGroup(final Request<?> request, final String id)
    {
        final GroupAccess access = GroupAccess.check(request, id);
        final Group group = table.find(id).orElseThrow(Errors.GROUP_ID_NOT_FOUND::exception);
        if (!group.topics().stream().allMatch(access::mayConsume))
        {
            throw Errors.GROUP_AUTHORIZATION_FAILED.exception();
        }
        if (!group.roster.isEmpty())
        {
            throw Errors.NON_EMPTY_GROUP.exception();
        }
        table.lock(group);
        return Futures.attempt(() -> pending.supersede(key -> key.groupId().equals(id), () -> deleteAll(group)))
            .whenComplete((isDeleted, ex) -> table.unlock(group))
            .thenCompose(isDeleted ->
            isDeleted ? table.delete(group) : CompletableFuture.failedFuture(Errors.NON_EMPTY_GROUP.exception()));
    }

    /** Completes with false if native consumers use the group in one of its topics. */
    private CompletableFuture<Boolean> deleteAll(final Group group)
    {
        return Futures.all(group.topics().stream().map(topic -> stores.open(topic).thenCompose(found ->
            found.map(store -> store.write(group.keys, 0, List.of(Op.delete(group.keys.offsets()))))
            .orElseGet(() -> CompletableFuture.completedFuture(true)))).toList())
            .thenApply(results -> !results.contains(false));
    }

    CompletableFuture<OffsetDeleteResponseData> deleteOffsets(final Request<OffsetDeleteRequestData> request)
    {
        final String id = request.data().groupId();
        final GroupAccess access = GroupAccess.check(request, id);
        return term.confirm().thenCompose(confirmed ->
        {
            final Group group = existing(id);
            if (!group.roster.isEmpty() && !group.protocolType().equals(ConsumerPayloads.TYPE))
            {
                throw Errors.NON_EMPTY_GROUP.exception();
            }
            return Futures.all(request.data().topics().stream().map(each -> deleteOffsets(access, id, each)).toList());
        }).thenApply(topics ->
        {
            final OffsetDeleteResponseData response = new OffsetDeleteResponseData();
            response.topics().addAll(topics);
            return response;
        });
    }

    private Group existing(final String id)
    {
        return table.find(id).orElseThrow(Errors.GROUP_ID_NOT_FOUND::exception);
    }

    private CompletableFuture<OffsetDeleteResponseTopic> deleteOffsets(
        final GroupAccess access, final String id, final OffsetDeleteRequestTopic topic)
    {
        final List<Integer> partitions =
            topic.partitions().stream().map(OffsetDeleteRequestPartition::partitionIndex).distinct().toList();
        final OffsetDeleteResponseTopic response = new OffsetDeleteResponseTopic().setName(topic.name());
        if (!access.mayConsume(topic.name()))
        {
            partitions.forEach(each -> report(response, each, Errors.TOPIC_AUTHORIZATION_FAILED));
            return CompletableFuture.completedFuture(response);
        }
        return stores.open(topic.name(), partitions.stream().max(Integer::compare).orElse(0)).thenCompose(found ->
        {
            final int count = found.map(TopicStore::partitions).orElse(0);
            final List<Integer> known = partitions.stream().filter(each -> each >= 0 && each < count).toList();
            final Group group = existing(id);
            final CompletableFuture<Boolean> deleted = known.isEmpty() ||
                group.roster.stream().anyMatch(each -> each.profile().topics().contains(topic.name())) ?
                CompletableFuture.completedFuture(false) : pending.supersede(
                    key -> key.groupId().equals(id) && key.topic().equals(topic.name()) &&
                    known.contains(key.partition()),
                    () -> found.orElseThrow().write(
                        group.keys, TopicStore.MAX_STEP_BYTES, known.stream().map(group.keys::deleteOffset).toList()));
            return deleted.thenApply(isDeleted ->
            {
                partitions.forEach(each -> report(response, each, each < 0 || each >= count ?
                    Errors.UNKNOWN_TOPIC_OR_PARTITION : isDeleted ? Errors.NONE : Errors.GROUP_SUBSCRIBED_TO_TOPIC));
                return response;
            });
        });
    }

    private static void report(final OffsetDeleteResponseTopic topic, final int partition, final Errors error)
    {
        topic.partitions().add(
            new OffsetDeleteResponsePartition().setPartitionIndex(partition).setErrorCode(error.code()));
    }

    /**
     * Removes dropped topics from the groups, one lookup at a time. If such a topic is created again meanwhile, the
     * next commit adds it to the group again.
     */
    CompletableFuture<Void> forgetDroppedTopics()
    {
        final Set<String> topics = new TreeSet<>();
        table.all().forEach(group -> topics.addAll(group.topics()));
        CompletableFuture<Void> done = CompletableFuture.completedFuture(null);
        for (final String topic : topics)
        {
            done = done.thenCompose(before -> stores.partitionsOf(topic)).thenAccept(count ->
            {
                if (count == 0)
                {
                    table.all().stream().filter(group -> group.hasTopic(topic)).forEach(group ->
                    {
                        group.removeTopic(topic);
                        final Future<?> unused = table.onChanged(group);
                    });
                }
            });
        }
        return done;
    }
}
