// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.compare;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsTopic;
import org.apache.kafka.common.message.CreatePartitionsResponseData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopicConfig;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.DeleteGroupsResponseData;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsResponseData;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.DescribeGroupsResponseData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocol;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupRequestData.MemberIdentity;
import org.apache.kafka.common.message.LeaveGroupResponseData;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.ListGroupsResponseData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopic;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupRequestData.SyncGroupRequestAssignment;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;

import io.synod.kafka.KafkaCluster;
import io.synod.kafka.RawKafka;
import io.synod.kafka.Wire;
import io.synod.kafka.protocol.Apis;

/**
 * Sends seeded requests to a cluster, and notes each field of the responses. The requests depend only on the seed,
 * and on the ids that the cluster assigns.
 */
final class Script
{
    private static final List<String> TOPICS = List.of("a", "b.c", "_d");
    private static final List<String> GROUPS = List.of("g", "with space");
    /** A broker that has just created a topic, or its own log for groups, responds with these for a moment. */
    private static final Set<String> PASSING = Set.of("NOT_LEADER_OR_FOLLOWER", "LEADER_NOT_AVAILABLE",
        "COORDINATOR_NOT_AVAILABLE", "COORDINATOR_LOAD_IN_PROGRESS", "NOT_COORDINATOR");

    /** One response. */
    record Call(String request, String api, Map<String, String> fields)
    {
    }

    private record Membership(String memberId, int generation)
    {
    }

    private final List<Call> calls = new ArrayList<>();
    /** How many partitions each topic had when it was created. */
    private final Map<String, Integer> firstPartitions = new HashMap<>();
    private final Map<String, Integer> partitions = new HashMap<>();
    private final Map<String, Integer> sequences = new HashMap<>();
    private final Map<String, ProduceRequestData> lastIdempotent = new HashMap<>();
    private final Map<String, Membership> members = new HashMap<>();
    private final List<RawKafka> brokers;
    private final Apis served;
    private final Random random;
    private long producerId;
    /** The broker that gets the next request. */
    private RawKafka raw;

    /** {@code brokers} are in the order of their ids, and the first coordinates. {@code served} has the versions. */
    Script(final List<RawKafka> brokers, final Apis served, final long seed)
    {
        this.brokers = brokers;
        raw = brokers.get(0);
        this.served = served;
        random = new Random(seed);
    }

    List<Call> run(final int steps) throws Exception
    {
        producerId = call(new InitProducerIdRequestData().setTransactionalId(null), InitProducerIdResponseData.class, 0)
            .producerId();
        call(new FindCoordinatorRequestData().setKey("g"), FindCoordinatorResponseData.class, 0, 3);
        for (int step = 0; step < steps; step++)
        {
            final String topic = pick(TOPICS);
            final int kind = random.nextInt(100);
            if (kind < 14 || step < TOPICS.size())
            {
                administer(topic, step < TOPICS.size() ? 0 : random.nextInt(12));
            }
            else if (kind < 65)
            {
                final int partition = random.nextInt(8) == 0 ? random.nextInt(4) : 0;
                raw = brokerOf(topic, partition);
                useRecords(topic, partition);
                raw = brokers.get(0);
            }
            else
            {
                useGroup(pick(GROUPS), topic);
            }
        }
        return calls;
    }

    private RawKafka brokerOf(final String topic, final int partition) throws Exception
    {
        final int[] id = {0};
        KafkaCluster.await("a leader", () ->
        {
            id[0] = raw.call(Wire.metadata(topic).setAllowAutoTopicCreation(false), 12, MetadataResponseData.class)
                .topics().find(topic).partitions().stream().filter(each -> each.partitionIndex() == partition)
                .mapToInt(MetadataResponsePartition::leaderId).findFirst().orElse(0);
            return id[0] >= 0;
        });
        return brokers.get(id[0]);
    }

    private <T> T pick(final List<T> choices)
    {
        return choices.get(random.nextInt(choices.size()));
    }

    private int version(final ApiKeys key, final int min, final int max)
    {
        final Apis.Api api = served.find(key.id);
        return random.nextInt(Math.max(min, api.minVersion()), Math.min(max, api.maxVersion()) + 1);
    }

    private <T extends ApiMessage> T call(final ApiMessage request, final Class<T> type, final int minVersion)
        throws Exception
    {
        return call(request, type, minVersion, Short.MAX_VALUE);
    }

    private <T extends ApiMessage> T call(
        final ApiMessage request, final Class<T> type, final int minVersion, final int maxVersion) throws Exception
    {
        return callUntil(request, type, version(ApiKeys.forId(request.apiKey()), minVersion, maxVersion), all -> true);
    }

    private <T extends ApiMessage> T callUntil(
        final ApiMessage request, final Class<T> type, final int version, final Predicate<T> isSettled)
        throws Exception
    {
        final List<T> last = new ArrayList<>();
        KafkaCluster.await("a settled response to " + request, () ->
        {
            last.clear();
            last.add(raw.call(request, version, type));
            return Collections.disjoint(Fields.of(last.get(0)).values(), PASSING) && isSettled.test(last.get(0));
        });
        final String api = ApiKeys.forId(request.apiKey()).name;
        calls.add(new Call("v" + version + " " + request, api, Fields.of(last.get(0))));
        return last.get(0);
    }

    private void administer(final String topic, final int kind) throws Exception
    {
        final int count = random.nextInt(1, 4);
        if (kind < 6)
        {
            final CreatableTopic asked = new CreatableTopic().setName(kind == 1 ? "in valid" : topic)
                .setNumPartitions(kind == 2 ? 0 : count).setReplicationFactor((short)(kind == 3 ? 0 : 1));
            asked.configs().add(new CreatableTopicConfig().setName("retention.ms").setValue("-1"));
            // About a fifth of the batches are larger.
            asked.configs().add(new CreatableTopicConfig().setName("max.message.bytes").setValue("135"));
            final CreateTopicsRequestData request = new CreateTopicsRequestData().setValidateOnly(kind == 4);
            request.topics().add(asked);
            final short error = call(request, CreateTopicsResponseData.class, 0).topics().iterator().next().errorCode();
            if (error == 0 && !request.validateOnly())
            {
                firstPartitions.put(topic, count);
                partitions.put(topic, count);
            }
        }
        else if (kind < 8)
        {
            final CreatePartitionsRequestData request = new CreatePartitionsRequestData().setTimeoutMs(60_000);
            request.topics().add(new CreatePartitionsTopic().setName(topic).setCount(count).setAssignments(null));
            if (call(request, CreatePartitionsResponseData.class, 0).results().get(0).errorCode() == 0)
            {
                partitions.put(topic, count);
            }
        }
        else if (kind == 8)
        {
            call(new DeleteTopicsRequestData().setTopicNames(List.of("missing")).setTimeoutMs(60_000),
                DeleteTopicsResponseData.class, 0, 5);
        }
        else
        {
            call(new DescribeConfigsRequestData().setResources(List.of(new DescribeConfigsResource()
                .setResourceType((byte)2).setResourceName(topic)
                .setConfigurationKeys(List.of("retention.ms", "retention.bytes", "cleanup.policy")))),
                DescribeConfigsResponseData.class, 0);
        }
        callUntil(Wire.metadata(topic).setAllowAutoTopicCreation(false), MetadataResponseData.class,
            version(ApiKeys.METADATA, 4, Short.MAX_VALUE),
            response -> response.topics().find(topic).partitions().size() == partitions.getOrDefault(topic, 0));
    }

    private void useRecords(final String topic, final int partition) throws Exception
    {
        final int kind = random.nextInt(10);
        if (kind < 5)
        {
            produce(topic, partition, kind);
        }
        else if (kind < 8)
        {
            fetch(topic, partition);
        }
        else
        {
            final ListOffsetsPartition asked = new ListOffsetsPartition().setPartitionIndex(partition)
                .setTimestamp(pick(List.of(-1L, -2L, -3L, -4L, -5L, random.nextLong(1200), random.nextLong(1200))));
            call(new ListOffsetsRequestData().setReplicaId(-1).setTopics(
                List.of(new ListOffsetsTopic().setName(topic).setPartitions(List.of(asked)))),
                ListOffsetsResponseData.class, 0);
        }
    }

    private byte[] bytesOrNull()
    {
        final byte[] bytes = new byte[random.nextInt(6)];
        random.nextBytes(bytes);
        return random.nextInt(4) == 0 ? null : bytes;
    }

    /** The kinds are: plain (0), idempotent (1 and 2), a resend (3), and a gap in the sequence numbers (4). */
    private void produce(final String topic, final int partition, final int kind) throws Exception
    {
        final String name = topic + "/" + partition;
        final SimpleRecord[] records = Stream.generate(() -> new SimpleRecord(random.nextInt(1000), bytesOrNull(),
            bytesOrNull(), Stream.generate(() -> new RecordHeader("h", bytesOrNull())).limit(random.nextInt(3))
            .toArray(Header[]::new))).limit(random.nextInt(1, 4)).toArray(SimpleRecord[]::new);
        final Compression compression = Compression.of(pick(List.of(CompressionType.values()))).build();
        final int sequence = sequences.getOrDefault(name, 0);
        final int gap = kind == 4 && sequence > 0 ? 1 : 0;
        final ProduceRequestData fresh = Wire.produce(topic, kind == 0 ?
            MemoryRecords.withRecords(compression, records) :
            MemoryRecords.withIdempotentRecords(compression, producerId, (short)0, sequence + gap, records));
        fresh.topicData().iterator().next().partitionData().get(0).setIndex(partition);
        final ProduceRequestData request = kind == 3 ? lastIdempotent.getOrDefault(name, fresh) : fresh;
        final PartitionProduceResponse response = Wire.only(call(request, ProduceResponseData.class, 0));
        if (response.errorCode() == 0 && kind != 0 && request.equals(fresh))
        {
            sequences.put(name, sequence + records.length);
            lastIdempotent.put(name, fresh);
        }
    }

    private void fetch(final String topic, final int partition) throws Exception
    {
        final long offset = random.nextInt(3) == 0 ? 0 : random.nextInt(30);
        final FetchRequestData request = Wire.fetch(topic, offset, 1 << 20).setMinBytes(1 << 20).setMaxWaitMs(10);
        request.topics().get(0).partitions().get(0).setPartition(partition);
        callUntil(request, FetchResponseData.class, version(ApiKeys.FETCH, 0, Short.MAX_VALUE), response ->
        {
            final PartitionData data = Wire.only(response);
            final long end = data.highWatermark();
            return data.errorCode() != 0 || end == offset ||
                Fields.of(data).containsKey("records[" + (end - 1) + "]");
        });
        // Kafka returns whole batches, and its clients skip the records before their offset.
        LongStream.range(0, offset).forEach(earlier ->
            calls.get(calls.size() - 1).fields().remove("responses[0].partitions[0].records[" + earlier + "]"));
    }

    private void useGroup(final String group, final String topic) throws Exception
    {
        final Membership real = members.getOrDefault(group, new Membership("", -1));
        final Membership claimed = pick(List.of(real, real, real, new Membership("stranger", real.generation),
            new Membership(real.memberId, real.generation + 5)));
        switch (random.nextInt(12))
        {
            case 0, 1 -> join(group, topic);
            case 2 -> call(new HeartbeatRequestData().setGroupId(group).setMemberId(claimed.memberId)
                .setGenerationId(claimed.generation), HeartbeatResponseData.class, 0);
            case 3 -> leave(group, claimed);
            case 4, 5, 6 -> commit(group, topic, claimed);
            case 7, 8 -> fetchOffsets(group, topic);
            case 9 -> call(
                new DescribeGroupsRequestData().setGroups(List.of(group)), DescribeGroupsResponseData.class, 0);
            case 10 -> call(new ListGroupsRequestData(), ListGroupsResponseData.class, 0);
            default -> call(
                new DeleteGroupsRequestData().setGroupsNames(List.of(group)), DeleteGroupsResponseData.class, 0);
        }
    }

    /** The offset in an added partition gets a path of its own, so that only it may differ. */
    private void fetchOffsets(final String group, final String topic) throws Exception
    {
        call(new OffsetFetchRequestData().setGroupId(group).setTopics(
            List.of(new OffsetFetchRequestTopic().setName(topic).setPartitionIndexes(List.of(0, 1)))),
            OffsetFetchResponseData.class, 0, 7);
        if (firstPartitions.getOrDefault(topic, 0) == 1 && partitions.get(topic) > 1)
        {
            final Map<String, String> fields = calls.get(calls.size() - 1).fields();
            fields.put("addedPartition.committedOffset", fields.remove("topics[0].partitions[1].committedOffset"));
        }
    }

    /** Each group has at most one member, so that no response depends on a timer. */
    private void join(final String group, final String topic) throws Exception
    {
        final JoinGroupRequestData request = new JoinGroupRequestData().setGroupId(group).setProtocolType("consumer")
            .setMemberId(members.containsKey(group) ? members.get(group).memberId : "")
            .setSessionTimeoutMs(300_000).setRebalanceTimeoutMs(300_000);
        request.protocols().add(new JoinGroupRequestProtocol().setName("range").setMetadata(Utils.toArray(
            ConsumerProtocol.serializeSubscription(new ConsumerPartitionAssignor.Subscription(List.of(topic))))));
        JoinGroupResponseData joined = call(request, JoinGroupResponseData.class, 1);
        if (joined.errorCode() == Errors.MEMBER_ID_REQUIRED.code())
        {
            joined = call(request.setMemberId(joined.memberId()), JoinGroupResponseData.class, 4);
        }
        members.put(group, new Membership(joined.memberId(), joined.generationId()));
        call(new SyncGroupRequestData().setGroupId(group).setMemberId(joined.memberId())
            .setGenerationId(joined.generationId()).setAssignments(List.of(
            new SyncGroupRequestAssignment().setMemberId(joined.memberId()).setAssignment(new byte[] {1, 2}))),
            SyncGroupResponseData.class, 0, 4);
    }

    private void leave(final String group, final Membership claimed) throws Exception
    {
        final LeaveGroupRequestData request = new LeaveGroupRequestData().setGroupId(group);
        final String memberId = claimed.memberId.isEmpty() ? "stranger" : claimed.memberId;
        if (random.nextBoolean())
        {
            call(request.setMemberId(memberId), LeaveGroupResponseData.class, 0, 2);
        }
        else
        {
            call(request.setMembers(List.of(new MemberIdentity().setMemberId(memberId))),
                LeaveGroupResponseData.class, 3);
        }
        members.computeIfPresent(group, (name, member) -> member.memberId.equals(memberId) ? null : member);
    }

    private void commit(final String group, final String topic, final Membership claimed) throws Exception
    {
        final OffsetCommitRequestPartition offset = new OffsetCommitRequestPartition()
            .setPartitionIndex(random.nextInt(2)).setCommittedOffset(random.nextInt(20))
            .setCommittedMetadata(pick(List.of("", "note")));
        call(new OffsetCommitRequestData().setGroupId(group).setMemberId(claimed.memberId)
            .setGenerationIdOrMemberEpoch(claimed.generation)
            .setTopics(List.of(new OffsetCommitRequestTopic().setName(topic).setPartitions(List.of(offset)))),
            OffsetCommitResponseData.class, 0);
    }
}
