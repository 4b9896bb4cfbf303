// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.groups;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.OffsetCommitResponseData.OffsetCommitResponsePartition;
import org.apache.kafka.common.message.OffsetCommitResponseData.OffsetCommitResponseTopic;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ListOffsetsRequest;

import io.synod.LogPosition;
import io.synod.kafka.protocol.Futures;
import io.synod.kafka.protocol.KafkaErrors;
import io.synod.kafka.protocol.Request;
import io.synod.store.Op;
import io.synod.topics.format.GroupKeys;
import io.synod.topics.format.GroupOffset;
import io.synod.topics.format.KafkaNote;
import io.synod.topics.format.LeaderEpochs;

/** Serves OffsetCommit. The offsets are stored where a native Synod consumer group of that name keeps its own. */
record OffsetCommits(GroupTable table, TopicStores stores, Term term)
{
    /** An upper bound for the encoded size of the store operations for one offset. */
    private static final int OFFSET_BYTES = 640;

    /** Offsets of one topic that fit into one {@link TopicStore#write}, and their parts of the response. */
    private static final class Chunk
    {
        final String topic;
        final TopicStore store;
        final List<Op> steps = new ArrayList<>();
        final List<OffsetCommitResponsePartition> responses = new ArrayList<>();
        long bytes;

        Chunk(final String topic, final TopicStore store)
        {
            this.topic = topic;
            this.store = store;
        }

        void finish(final Errors error)
        {
            responses.forEach(each -> each.setErrorCode(error.code()));
        }
    }

    CompletableFuture<OffsetCommitResponseData> commit(final Request<OffsetCommitRequestData> request)
    {
        final OffsetCommitRequestData data = request.data();
        final GroupAccess access = GroupAccess.check(request, data.groupId());
        final boolean isMember = data.generationIdOrMemberEpoch() >= 0;
        final OffsetCommitResponseData response = new OffsetCommitResponseData();
        final List<CompletableFuture<List<Chunk>>> prepared = new ArrayList<>();
        for (final OffsetCommitRequestTopic topic : data.topics())
        {
            final List<OffsetCommitResponsePartition> responses = topic.partitions().stream()
                .map(each -> new OffsetCommitResponsePartition().setPartitionIndex(each.partitionIndex())).toList();
            response.topics().add(new OffsetCommitResponseTopic().setName(topic.name()).setPartitions(responses));
            prepared.add(prepare(access, topic, isMember, responses).exceptionally(ex ->
            {
                responses.forEach(each -> each.setErrorCode(KafkaErrors.of(ex).code()));
                return List.of();
            }));
        }
        return Futures.all(prepared).thenCompose(lists ->
        {
            final List<Chunk> chunks = lists.stream().flatMap(List::stream).toList();
            return chunks.isEmpty() ? CompletableFuture.completedFuture(null) :
                Futures.attempt(() -> write(data, chunks)).exceptionally(ex ->
                {
                    chunks.forEach(chunk -> chunk.finish(KafkaErrors.of(ex)));
                    return null;
                });
        }).thenApply(done -> response);
    }

    private CompletableFuture<List<Chunk>> prepare(
        final GroupAccess access, final OffsetCommitRequestTopic topic, final boolean isMember,
        final List<OffsetCommitResponsePartition> responses)
    {
        if (!access.mayConsume(topic.name()))
        {
            return CompletableFuture.failedFuture(Errors.TOPIC_AUTHORIZATION_FAILED.exception());
        }
        final GroupKeys keys = new GroupKeys(access.group());
        final int highest =
            topic.partitions().stream().mapToInt(OffsetCommitRequestPartition::partitionIndex).max().orElse(0);
        return stores.open(topic.name(), highest).thenApply(found ->
        {
            final TopicStore store = found.orElseThrow(Errors.UNKNOWN_TOPIC_OR_PARTITION::exception);
            final List<Chunk> chunks = new ArrayList<>();
            for (int index = 0; index < responses.size(); index++)
            {
                final OffsetCommitRequestPartition offset = topic.partitions().get(index);
                final LeaderEpochs epochs = term.cuts().epochsOf(store.name, offset.partitionIndex());
                // A cut removes the members that could be stale. Sarama's members repeat the epoch that they fetched.
                final Errors error = validate(offset, store.partitions(), isMember ? LeaderEpochs.NONE : epochs);
                responses.get(index).setErrorCode(error.code());
                if (error == Errors.NONE)
                {
                    final long bytes = OFFSET_BYTES + Profile.bytesOf(offset.committedMetadata());
                    if (chunks.isEmpty() || chunks.get(chunks.size() - 1).bytes + bytes > TopicStore.MAX_STEP_BYTES)
                    {
                        chunks.add(new Chunk(topic.name(), store));
                    }
                    final Chunk chunk = chunks.get(chunks.size() - 1);
                    chunk.bytes += bytes;
                    chunk.steps.addAll(stepsOf(keys, offset, epochs.current()));
                    chunk.responses.add(responses.get(index));
                }
            }
            return chunks;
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
     * The operations that store an offset, or delete it if it is negative. The exception is -2, with which KafkaJS
     * resets a group to the beginning. The stored offset has no log id, because a Kafka client does not know which log
     * it has read.
     */
    private static List<Op> stepsOf(final GroupKeys keys, final OffsetCommitRequestPartition offset, final int epoch)
    {
        final int partition = offset.partitionIndex();
        final boolean isUnresolved = offset.committedOffset() == ListOffsetsRequest.EARLIEST_TIMESTAMP;
        if (offset.committedOffset() < 0 && !isUnresolved)
        {
            return List.of(keys.deleteOffset(partition));
        }
        final long sequence = isUnresolved ? GroupKeys.BEGINNING : offset.committedOffset() + 1;
        // A client would wait forever for metadata with an epoch that was committed for another cluster.
        final int clientEpoch =
            offset.committedLeaderEpoch() > epoch ? -1 : Math.max(-1, offset.committedLeaderEpoch());
        final KafkaNote note = new KafkaNote(epoch, clientEpoch, isUnresolved);
        final Op put = keys.putOffset(partition, GroupOffset.of(LogPosition.UNKNOWN_LOG, sequence));
        final Op text = keys.putMetadata(partition, sequence, metadataOf(offset));
        return note.equals(KafkaNote.NONE) ? List.of(put, text) : List.of(put, text, keys.putNote(partition, note));
    }

    /**
     * Checks that the sender may commit, and queues its offsets. Both happen in the same executor task, so the commit
     * takes effect before any read or commit by the members of a later generation.
     */
    private CompletableFuture<Void> write(final OffsetCommitRequestData data, final List<Chunk> chunks)
    {
        final int generation = data.generationIdOrMemberEpoch();
        final Group group = generation < 0 ? table.findOrCreate(data.groupId()) :
            table.find(data.groupId()).orElseThrow(Errors.ILLEGAL_GENERATION::exception);
        term.cuts().checkMember(table, group, data.memberId());
        group.checkCommit(data.memberId(), data.groupInstanceId(), generation, term.nowNs());
        final boolean wasIdle = group.storedIdleNs() > 0;
        group.onUsed();
        if (wasIdle)
        {
            return table.onChanged(group).thenCompose(stored -> write(data, chunks));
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
            return table.onChanged(group).thenCompose(stored -> write(data, chunks));
        }
        // A write is rejected if native consumers use the group. UNKNOWN_MEMBER_ID then makes the member join again,
        // and the gateway logs the conflict when it rejects that join.
        return CompletableFuture.allOf(chunks.stream().map(chunk ->
            chunk.store.write(group.keys, chunk.bytes, chunk.steps)
            .handle((isWritten, ex) -> ex != null || isWritten ? KafkaErrors.of(ex) : Errors.UNKNOWN_MEMBER_ID)
            .thenAccept(chunk::finish)).toArray(CompletableFuture[]::new));
    }
}
