// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.groups;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopics;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseGroup;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponsePartition;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponsePartitions;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseTopic;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseTopics;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ListOffsetsRequest;

import io.synod.LogInfo;
import io.synod.LogPosition;
import io.synod.kafka.protocol.KafkaErrors;
import io.synod.kafka.protocol.Request;
import io.synod.kafka.term.Term;
import io.synod.kafka.transactions.PendingOffsets;
import io.synod.support.Futures;
import io.synod.topics.format.GroupKeys;
import io.synod.topics.format.GroupOffset;
import io.synod.topics.format.KafkaNote;
import io.synod.topics.format.LeaderEpochs;
import io.synod.topics.format.StoredGroups;
import io.synod.topics.format.TopicLogs;
import io.synod.topics.transactional.StoredTransaction.Offset;

/**
 * Serves OffsetFetch. Besides the commits of Kafka clients, it returns offsets that were stored by native consumers, by
 * an offset reset, or when partitions were added.
 */
record OffsetFetches(GroupTable table, TopicStores stores, Term term, PendingOffsets pendingOffsets)
{
    private static final int IN_BATCHES = 8;
    private static final long NO_OFFSET = -1;

    /**
     * Serves a request, after confirming that this gateway is still the coordinator. A deposed coordinator could return
     * offsets that its successor has overwritten.
     */
    CompletableFuture<OffsetFetchResponseData> fetch(final Request<OffsetFetchRequestData> request)
    {
        return term.confirm().thenCompose(confirmed -> fetchGroups(request));
    }

    /**
     * Reads the group's offsets in a topic. If the client asks for stable offsets, those that a transaction may change
     * get an error. That is decided before the read, because the transaction could end just after it.
     */
    private CompletableFuture<Map<Integer, OffsetFetchResponsePartitions>> read(
        final Set<Offset.Key> pending, final GroupAccess access, final String topic)
    {
        return read(access, topic).thenApply(found ->
        {
            pending.stream().filter(key -> key.topic().equals(topic)).forEach(key -> found.put(key.partition(),
                offset(key.partition(), NO_OFFSET, "").setErrorCode(Errors.UNSTABLE_OFFSET_COMMIT.code())));
            return found;
        });
    }

    private CompletableFuture<OffsetFetchResponseData> fetchGroups(final Request<OffsetFetchRequestData> request)
    {
        final OffsetFetchRequestData data = request.data();
        if (request.version() < IN_BATCHES)
        {
            return fetch(request, data.groupId(), data.topics() == null ? null : data.topics().stream().map(each ->
                new OffsetFetchRequestTopics().setName(each.name()).setPartitionIndexes(each.partitionIndexes()))
                .toList()).thenApply(OffsetFetches::unbatched);
        }
        // Drop duplicate groups (and, below, topics and partitions), so a small request cannot cause a huge response.
        final Map<String, OffsetFetchRequestGroup> groups = new LinkedHashMap<>();
        data.groups().forEach(each -> groups.putIfAbsent(each.groupId(), each));
        return Futures.all(groups.values().stream().map(each ->
            Futures.attempt(() -> fetch(request, each.groupId(), each.topics())).handle((topics, ex) ->
            new OffsetFetchResponseGroup().setGroupId(each.groupId()).setErrorCode(errorOf(ex).code())
            .setTopics(ex == null ? topics : List.of()))).toList()).thenApply(new OffsetFetchResponseData()::setGroups);
    }

    /** Replaces the error for an unavailable store with one that all clients retry. */
    static Errors errorOf(final Throwable failure)
    {
        final Errors error = KafkaErrors.of(failure);
        return error == Errors.COORDINATOR_NOT_AVAILABLE ? Errors.COORDINATOR_LOAD_IN_PROGRESS : error;
    }

    private static OffsetFetchResponseData unbatched(final List<OffsetFetchResponseTopics> topics)
    {
        return new OffsetFetchResponseData().setTopics(topics.stream().map(topic ->
            new OffsetFetchResponseTopic().setName(topic.name()).setPartitions(topic.partitions().stream().map(each ->
            new OffsetFetchResponsePartition().setPartitionIndex(each.partitionIndex()).setErrorCode(each.errorCode())
            .setCommittedOffset(each.committedOffset()).setMetadata(each.metadata())
            .setCommittedLeaderEpoch(each.committedLeaderEpoch())).toList())).toList());
    }

    /** Fetches one group's offsets. {@code topics} is null if the client asks for all of them. */
    private CompletableFuture<List<OffsetFetchResponseTopics>> fetch(
        final Request<OffsetFetchRequestData> request, final String groupId,
        final List<OffsetFetchRequestTopics> topics)
    {
        final GroupAccess access = GroupAccess.check(request, groupId);
        final Set<Offset.Key> pending =
            request.data().requireStable() ? pendingOffsets.ofGroup(groupId) : Set.of();
        if (topics == null)
        {
            return Futures.all(table.find(groupId).map(Group::topics).orElse(List.of()).stream()
                .filter(access::mayConsume).map(topic -> read(pending, access, topic).thenApply(
                found -> new OffsetFetchResponseTopics().setName(topic).setPartitions(List.copyOf(found.values()))))
                .toList()).thenApply(all -> all.stream().filter(each -> !each.partitions().isEmpty()).toList());
        }
        final Map<String, Set<Integer>> wanted = new LinkedHashMap<>();
        topics.forEach(each ->
            wanted.computeIfAbsent(each.name(), name -> new LinkedHashSet<>()).addAll(each.partitionIndexes()));
        return Futures.all(wanted.entrySet().stream().map(each -> fetch(pending, access, each.getKey(), each.getValue())
            .thenApply(new OffsetFetchResponseTopics().setName(each.getKey())::setPartitions)).toList());
    }

    private CompletableFuture<List<OffsetFetchResponsePartitions>> fetch(
        final Set<Offset.Key> pending, final GroupAccess access, final String topic, final Set<Integer> partitions)
    {
        if (!access.mayConsume(topic))
        {
            return CompletableFuture.completedFuture(partitions.stream().map(each ->
                offset(each, NO_OFFSET, "").setErrorCode(Errors.TOPIC_AUTHORIZATION_FAILED.code())).toList());
        }
        return read(pending, access, topic).thenApply(found ->
            partitions.stream().map(each -> found.getOrDefault(each, offset(each, NO_OFFSET, ""))).toList());
    }

    private static OffsetFetchResponsePartitions offset(final int partition, final long offset, final String metadata)
    {
        return new OffsetFetchResponsePartitions().setPartitionIndex(partition).setCommittedOffset(offset)
            .setMetadata(metadata);
    }

    /** Reads all offsets of the group in a topic, by partition. */
    private CompletableFuture<Map<Integer, OffsetFetchResponsePartitions>> read(
        final GroupAccess access, final String topic)
    {
        return stores.open(topic).thenCompose(found -> found.isEmpty() ?
            CompletableFuture.completedFuture(List.<OffsetFetchResponsePartitions>of()) :
            found.get().read(new GroupKeys(access.group())).thenCompose(stored -> translate(found.get().name, stored)))
            .thenApply(offsets ->
            {
                final Map<Integer, OffsetFetchResponsePartitions> byPartition = new TreeMap<>();
                offsets.forEach(each -> byPartition.put(each.partitionIndex(), each));
                return byPartition;
            });
    }

    /**
     * Converts stored offsets to Kafka's. The catalog is read only if an offset has a log id. Offsets committed by
     * Kafka clients have none.
     */
    private CompletableFuture<List<OffsetFetchResponsePartitions>> translate(
        final String topic, final StoredGroups stored)
    {
        final TopicLogs names = new TopicLogs(topic);
        final List<StoredGroups.Entry> entries = stored.offsets();
        final CompletableFuture<List<LogInfo>> listed =
            entries.stream().allMatch(each -> each.offset().logId() == LogPosition.UNKNOWN_LOG) ?
            CompletableFuture.completedFuture(List.of()) : term.call(() -> term.context.logs().list(names.prefix()));
        return listed.thenCompose(logs ->
        {
            final Map<String, Integer> ids = logs.stream().collect(Collectors.toMap(LogInfo::name, LogInfo::id));
            final Predicate<StoredGroups.Entry> isAtStart = entry -> !stored.kafkaNote(entry).isUnresolved() &&
                isAtStart(entry.offset(), ids.getOrDefault(names.partition(entry.partition()), entry.offset().logId()));
            final CompletableFuture<Map<String, Long>> starts = entries.stream().anyMatch(isAtStart) ?
                term.call(() -> term.context.firstSequences(names.prefix())) :
                CompletableFuture.completedFuture(Map.of());
            return starts.thenApply(first -> entries.stream().map(entry -> isAtStart.test(entry) ?
                offset(entry.partition(), startOf(names.partition(entry.partition()), first) - 1,
                stored.metadata(entry)) :
                translate(topic, stored, entry)).toList());
        }).exceptionallyCompose(ex -> CompletableFuture.failedFuture(Errors.COORDINATOR_NOT_AVAILABLE.exception()));
    }

    /** Converts one offset. If its partition has been cut below it since it was stored, it moves back to the cut. */
    private OffsetFetchResponsePartitions translate(
        final String topic, final StoredGroups stored, final StoredGroups.Entry entry)
    {
        final KafkaNote note = stored.kafkaNote(entry);
        final long offset = note.isUnresolved() ? ListOffsetsRequest.EARLIEST_TIMESTAMP : entry.offset().sequence() - 1;
        final LeaderEpochs epochs = new Cuts(term.context).epochsOf(topic, entry.partition());
        final long end = epochs.endOf(stored.epochOf(entry, epochs));
        // Some clients would commit an old epoch again with their later offsets.
        final int clientEpoch = note.clientEpoch() < epochs.current() ? -1 : note.clientEpoch();
        return offset > end ? offset(entry.partition(), end, "") :
            offset(entry.partition(), offset, stored.metadata(entry)).setCommittedLeaderEpoch(clientEpoch);
    }

    /**
     * Whether the group resumes at the oldest retained record. It does after a reset to the beginning, or if the
     * partition's log was replaced after the offset was stored. The client must then be given the offset of the oldest
     * record, because without a valid offset it would by default skip to the end.
     */
    private static boolean isAtStart(final GroupOffset offset, final int logId)
    {
        return offset.sequence() == GroupKeys.BEGINNING || offset.isForeignTo(logId);
    }

    private static long startOf(final String log, final Map<String, Long> firstSequences)
    {
        return Optional.ofNullable(firstSequences.get(log)).orElseThrow(Errors.LEADER_NOT_AVAILABLE::exception);
    }
}
