// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.groups;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;

import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.OffsetCommitResponseData.OffsetCommitResponsePartition;
import org.apache.kafka.common.message.OffsetCommitResponseData.OffsetCommitResponseTopic;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestTopic;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData.TxnOffsetCommitResponsePartition;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData.TxnOffsetCommitResponseTopic;
import org.apache.kafka.common.protocol.Errors;

import io.synod.kafka.protocol.Disconnect;
import io.synod.kafka.protocol.KafkaErrors;
import io.synod.kafka.protocol.Request;
import io.synod.kafka.term.Term;
import io.synod.kafka.transactions.Sender;
import io.synod.kafka.transactions.TransactionCoordinator;
import io.synod.support.Causes;
import io.synod.support.Futures;
import io.synod.topics.format.LeaderEpochs;
import io.synod.topics.transactional.StoredTransaction.Offset;

/** Serves OffsetCommit, and TxnOffsetCommit, whose offsets take effect when their transaction commits. */
record OffsetCommits(
    GroupTable table, TopicStores stores, Term term, TransactionCoordinator transactions, GroupHolds holds)
{
    /** The valid offsets of one topic, and their parts of the response. */
    private record Chunk(
        String topic, TopicStore store, List<Offset> offsets, List<OffsetCommitResponsePartition> responses)
    {
        void finish(final Errors error)
        {
            responses.forEach(each -> each.setErrorCode(error.code()));
        }
    }

    CompletableFuture<OffsetCommitResponseData> commit(final Request<OffsetCommitRequestData> request)
    {
        return commit(GroupAccess.check(request, request.data().groupId()), request.data(), null);
    }

    CompletableFuture<TxnOffsetCommitResponseData> commitInTransaction(
        final Request<TxnOffsetCommitRequestData> request)
    {
        final TxnOffsetCommitRequestData data = request.data();
        final Sender sender =
            Sender.of(request, data.transactionalId(), data.producerId(), data.producerEpoch(), Integer.MAX_VALUE);
        final OffsetCommitRequestData plain = new OffsetCommitRequestData().setGroupId(data.groupId())
            .setGenerationIdOrMemberEpoch(data.generationIdOrMemberEpoch()).setMemberId(data.memberId())
            .setGroupInstanceId(data.groupInstanceId())
            .setTopics(data.topics().stream().map(OffsetCommits::toPlain).toList());
        return commit(GroupAccess.check(request, data.groupId()), plain, sender)
            .thenApply(response -> response.topics().stream().map(OffsetCommits::toTransactional).toList())
            .thenApply(new TxnOffsetCommitResponseData()::setTopics);
    }

    private static OffsetCommitRequestTopic toPlain(final TxnOffsetCommitRequestTopic topic)
    {
        return new OffsetCommitRequestTopic().setName(topic.name()).setPartitions(topic.partitions().stream()
            .map(each -> new OffsetCommitRequestPartition().setPartitionIndex(each.partitionIndex())
                .setCommittedOffset(each.committedOffset()).setCommittedLeaderEpoch(each.committedLeaderEpoch())
                .setCommittedMetadata(each.committedMetadata()))
            .toList());
    }

    /** An unknown producer counts as fenced. In this response alone, the Java client has no exception for it. */
    private static TxnOffsetCommitResponseTopic toTransactional(final OffsetCommitResponseTopic topic)
    {
        return new TxnOffsetCommitResponseTopic().setName(topic.name()).setPartitions(topic.partitions().stream()
            .map(each -> new TxnOffsetCommitResponsePartition().setPartitionIndex(each.partitionIndex())
                .setErrorCode(each.errorCode() == Errors.INVALID_PRODUCER_ID_MAPPING.code() ?
                    Errors.INVALID_PRODUCER_EPOCH.code() : each.errorCode()))
            .toList());
    }

    /** {@code sender} is null unless the offsets are for a transaction. */
    private CompletableFuture<OffsetCommitResponseData> commit(
        final GroupAccess access, final OffsetCommitRequestData data, final Sender sender)
    {
        final OffsetCommitResponseData response = new OffsetCommitResponseData();
        final List<CompletableFuture<List<Chunk>>> prepared = new ArrayList<>();
        for (final OffsetCommitRequestTopic topic : data.topics())
        {
            final List<OffsetCommitResponsePartition> responses = topic.partitions().stream()
                .map(each -> new OffsetCommitResponsePartition().setPartitionIndex(each.partitionIndex())).toList();
            response.topics().add(new OffsetCommitResponseTopic().setName(topic.name()).setPartitions(responses));
            prepared.add(prepare(access, data, topic, responses).exceptionally(ex ->
            {
                responses.forEach(each -> each.setErrorCode(KafkaErrors.of(ex).code()));
                return List.of();
            }));
        }
        return Futures.all(prepared).thenCompose(lists ->
        {
            final List<Chunk> chunks = lists.stream().flatMap(List::stream).toList();
            return chunks.isEmpty() ? CompletableFuture.completedFuture(null) :
                Futures.attempt(() -> write(data, chunks, sender)).exceptionally(ex ->
                {
                    if (Causes.unwrapAll(ex) instanceof Disconnect disconnect)
                    {
                        throw disconnect;
                    }
                    chunks.forEach(chunk -> chunk.finish(KafkaErrors.of(ex)));
                    return null;
                });
        }).thenApply(done -> response);
    }

    /** Returns the topic's chunk, if any of its offsets is valid. */
    private CompletableFuture<List<Chunk>> prepare(
        final GroupAccess access, final OffsetCommitRequestData data, final OffsetCommitRequestTopic topic,
        final List<OffsetCommitResponsePartition> responses)
    {
        if (!access.mayConsume(topic.name()))
        {
            return CompletableFuture.failedFuture(Errors.TOPIC_AUTHORIZATION_FAILED.exception());
        }
        final boolean isMember = data.generationIdOrMemberEpoch() >= 0;
        final int highest =
            topic.partitions().stream().mapToInt(OffsetCommitRequestPartition::partitionIndex).max().orElse(0);
        return stores.open(topic.name(), highest).thenApply(found ->
        {
            final TopicStore store = found.orElseThrow(Errors.UNKNOWN_TOPIC_OR_PARTITION::exception);
            final Chunk chunk = new Chunk(topic.name(), store, new ArrayList<>(), new ArrayList<>());
            for (int index = 0; index < responses.size(); index++)
            {
                final OffsetCommitRequestPartition offset = topic.partitions().get(index);
                final LeaderEpochs epochs = new Cuts(term.context).epochsOf(store.name, offset.partitionIndex());
                // A cut removes the members that could be stale. Sarama's members repeat the epoch that they fetched.
                final Errors error = validate(offset, store.partitions(), isMember ? LeaderEpochs.NONE : epochs);
                responses.get(index).setErrorCode(error.code());
                if (error == Errors.NONE)
                {
                    chunk.offsets.add(new Offset(new Offset.Key(data.groupId(), topic.name(), offset.partitionIndex()),
                        offset.committedOffset(), offset.committedLeaderEpoch(), epochs.current(), metadataOf(offset)));
                    chunk.responses.add(responses.get(index));
                }
            }
            return chunk.offsets.isEmpty() ? List.of() : List.of(chunk);
        });
    }

    private static Errors validate(
        final OffsetCommitRequestPartition offset, final int partitions, final LeaderEpochs epochs)
    {
        if (offset.partitionIndex() < 0 || offset.partitionIndex() >= partitions)
        {
            return Errors.UNKNOWN_TOPIC_OR_PARTITION;
        }
        if (metadataOf(offset).length() > GroupLimits.MAX_METADATA_LENGTH)
        {
            return Errors.OFFSET_METADATA_TOO_LARGE;
        }
        if (offset.committedLeaderEpoch() >= 0 &&
            offset.committedOffset() > epochs.endOf(offset.committedLeaderEpoch()))
        {
            // The client has read records that a restore has removed. Every client knows this error for a stale commit.
            return Errors.UNKNOWN_MEMBER_ID;
        }
        return offset.committedOffset() == Long.MAX_VALUE ? Errors.OFFSET_OUT_OF_RANGE : Errors.NONE;
    }

    private static String metadataOf(final OffsetCommitRequestPartition offset)
    {
        return Objects.requireNonNullElse(offset.committedMetadata(), "");
    }

    /**
     * Checks that the sender may commit, and queues its offsets. Both happen in the same executor task, so the commit
     * takes effect, or is pending, before any read or commit by the members of a later generation.
     */
    private CompletableFuture<Void> write(
        final OffsetCommitRequestData data, final List<Chunk> chunks, final Sender sender)
    {
        final Group group = groupOf(data, sender != null);
        final boolean wasIdle = group.storedIdleNs() > 0;
        group.onUsed();
        if (wasIdle)
        {
            return table.onChanged(group).thenCompose(stored -> write(data, chunks, sender));
        }

        // Store each topic in the group's topic list before writing offsets to it. Deleting the group could otherwise
        // miss those offsets.
        final List<String> added = chunks.stream().map(each -> each.topic).distinct().toList();
        if (!added.stream().allMatch(topic -> table.hasStoredTopic(group, topic)))
        {
            if (added.stream().filter(topic -> !group.hasTopic(topic)).mapToLong(Profile::bytesOf).sum() >
                Math.max(0, table.spaceOf(group).bytes()))
            {
                table.forgetIfNew(group);
                throw Errors.INVALID_COMMIT_OFFSET_SIZE.exception();
            }
            added.forEach(group::addTopic);
            return table.onChanged(group).thenCompose(stored -> write(data, chunks, sender));
        }
        if (sender != null)
        {
            final List<Offset> all = chunks.stream().flatMap(chunk -> chunk.offsets.stream()).toList();
            return CompletableFuture.allOf(transactions.addOffsets(sender, all),
                writeEach(chunks, chunk -> holds.hold(group.keys, chunk.topic, chunk.store)));
        }
        return writeEach(chunks, chunk -> transactions.pendingOffsets().supersede(
            chunk.offsets.stream().map(Offset::key).collect(Collectors.toSet())::contains,
            () -> OffsetWrites.write(chunk.store, group.keys, chunk.offsets)));
    }

    /** Returns the group, and throws Kafka's exception unless the sender may commit. */
    private Group groupOf(final OffsetCommitRequestData data, final boolean isTransactional)
    {
        final int generation = data.generationIdOrMemberEpoch();
        final Group group = generation < 0 ? table.findOrCreate(data.groupId()) :
            table.find(data.groupId()).orElseThrow(Errors.ILLEGAL_GENERATION::exception);
        new Cuts(term.context).checkMember(table, group, data.memberId());
        if (!isTransactional)
        {
            group.checkCommit(data.memberId(), data.groupInstanceId(), generation, term.nowNs());
        }
        else if (generation >= 0 || !data.memberId().isEmpty() || data.groupInstanceId() != null)
        {
            // Older producers do not name a member, and rely on their transactional id to fence earlier instances.
            group.checkMember(data.memberId(), data.groupInstanceId(), generation);
        }
        return group;
    }

    /**
     * A write is rejected if native consumers use the group. {@code UNKNOWN_MEMBER_ID} then makes the member join
     * again, and the gateway logs the conflict when it rejects that join.
     */
    private static CompletableFuture<Void> writeEach(
        final List<Chunk> chunks, final Function<Chunk, CompletableFuture<Boolean>> write)
    {
        return CompletableFuture.allOf(
            chunks.stream().map(chunk -> Futures.attempt(() -> write.apply(chunk))
            .handle((isWritten, ex) -> ex != null || isWritten ? KafkaErrors.of(ex) : Errors.UNKNOWN_MEMBER_ID)
            .thenAccept(chunk::finish)).toArray(CompletableFuture[]::new));
    }
}
