// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.groups;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocol;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestPartition;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestTopic;
import org.apache.kafka.common.message.OffsetDeleteResponseData;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopic;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponsePartition;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupRequestData.SyncGroupRequestAssignment;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.utils.Utils;

import io.synod.kafka.protocol.Access;
import io.synod.kafka.protocol.Request;
import io.synod.kafka.protocol.Session;

/** Builds the requests of a group's clients, and reads the parts of responses that tests compare. */
final class Messages
{
    static final int SESSION_MS = 600_000;

    private Messages()
    {
    }

    static <T extends ApiMessage> Request<T> request(final T data, final int version, final Access access)
    {
        final Session session =
            new Session(new InetSocketAddress(InetAddress.getLoopbackAddress(), 1), Runnable::run, reason -> {});
        session.access(access);
        return new Request<>(data, (short)version, "test", session);
    }

    static byte[] subscription(final String... topics)
    {
        return Utils.toArray(
            ConsumerProtocol.serializeSubscription(new ConsumerPartitionAssignor.Subscription(List.of(topics))));
    }

    static byte[] assignment(final String topic, final List<Integer> partitions)
    {
        return Utils.toArray(ConsumerProtocol.serializeAssignment(new ConsumerPartitionAssignor.Assignment(
            partitions.stream().map(each -> new TopicPartition(topic, each)).toList())));
    }

    static JoinGroupRequestData join(final String group, final String memberId, final String... topics)
    {
        final JoinGroupRequestData request = new JoinGroupRequestData().setGroupId(group).setMemberId(memberId)
            .setSessionTimeoutMs(SESSION_MS).setRebalanceTimeoutMs(SESSION_MS).setProtocolType("consumer");
        request.protocols().add(new JoinGroupRequestProtocol().setName("range").setMetadata(subscription(topics)));
        return request;
    }

    static SyncGroupRequestData sync(
        final String group, final JoinGroupResponseData joined, final Map<String, byte[]> assignments)
    {
        return new SyncGroupRequestData().setGroupId(group).setMemberId(joined.memberId())
            .setGenerationId(joined.generationId()).setAssignments(assignments.entrySet().stream().map(each ->
            new SyncGroupRequestAssignment().setMemberId(each.getKey()).setAssignment(each.getValue())).toList());
    }

    static HeartbeatRequestData heartbeat(final String group, final JoinGroupResponseData joined)
    {
        return new HeartbeatRequestData().setGroupId(group).setMemberId(joined.memberId())
            .setGenerationId(joined.generationId());
    }

    /** A commit without membership. */
    static OffsetCommitRequestData commit(
        final String group, final String topic, final List<OffsetCommitRequestPartition> offsets)
    {
        return new OffsetCommitRequestData().setGroupId(group)
            .setTopics(List.of(new OffsetCommitRequestTopic().setName(topic).setPartitions(offsets)));
    }

    static OffsetCommitRequestData commit(
        final String group, final JoinGroupResponseData joined, final String topic, final int partition,
        final long offset)
    {
        return commit(group, topic, List.of(offset(partition, offset, ""))).setMemberId(joined.memberId())
            .setGenerationIdOrMemberEpoch(joined.generationId());
    }

    static OffsetCommitRequestPartition offset(final int partition, final long offset, final String metadata)
    {
        return new OffsetCommitRequestPartition().setPartitionIndex(partition).setCommittedOffset(offset)
            .setCommittedMetadata(metadata);
    }

    static List<Errors> errorsOf(final OffsetCommitResponseData response)
    {
        return response.topics().stream().flatMap(topic -> topic.partitions().stream())
            .map(each -> Errors.forCode(each.errorCode())).toList();
    }

    /** For the versions up to 7. */
    static OffsetFetchRequestData fetch(final String group, final String topic, final List<Integer> partitions)
    {
        return new OffsetFetchRequestData().setGroupId(group)
            .setTopics(List.of(new OffsetFetchRequestTopic().setName(topic).setPartitionIndexes(partitions)));
    }

    static List<Long> offsetsOf(final OffsetFetchResponseData response)
    {
        return response.topics().stream().flatMap(topic -> topic.partitions().stream())
            .map(OffsetFetchResponsePartition::committedOffset).toList();
    }

    static OffsetDeleteRequestData deleteOffsets(final String group, final String topic, final Integer... partitions)
    {
        final OffsetDeleteRequestData request = new OffsetDeleteRequestData().setGroupId(group);
        request.topics().add(new OffsetDeleteRequestTopic().setName(topic).setPartitions(Stream.of(partitions)
            .map(each -> new OffsetDeleteRequestPartition().setPartitionIndex(each)).toList()));
        return request;
    }

    static List<Errors> resultsOf(final OffsetDeleteResponseData response)
    {
        return response.topics().stream().flatMap(topic -> topic.partitions().stream())
            .map(each -> Errors.forCode(each.errorCode())).toList();
    }
}
