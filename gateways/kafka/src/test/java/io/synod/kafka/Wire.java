// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderPartition;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderTopic;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.FetchResponse;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** Builds requests for partition 0 of a topic, and reads their responses. */
public final class Wire
{
    public static final int PRODUCE_VERSION = 9;
    public static final int FETCH_VERSION = 12;

    private static final int FETCH_ATTEMPTS = 60;

    private Wire()
    {
    }

    public static SimpleRecord[] records(final String... values)
    {
        return Arrays.stream(values).map(value -> new SimpleRecord(1000, value.getBytes(UTF_8)))
            .toArray(SimpleRecord[]::new);
    }

    public static MemoryRecords batch(final String... values)
    {
        return MemoryRecords.withRecords(Compression.NONE, records(values));
    }

    public static MemoryRecords idempotent(
        final long producerId, final int epoch, final int sequence, final String... values)
    {
        return MemoryRecords.withIdempotentRecords(
            Compression.NONE, producerId, (short)epoch, sequence, records(values));
    }

    public static ProduceRequestData produce(final String topic, final MemoryRecords batch)
    {
        final ProduceRequestData request = new ProduceRequestData().setAcks((short)-1).setTimeoutMs(60_000);
        request.topicData().add(new TopicProduceData().setName(topic)
            .setPartitionData(List.of(new PartitionProduceData().setRecords(batch))));
        return request;
    }

    public static PartitionProduceResponse produce(final RawKafka raw, final String topic, final MemoryRecords batch)
        throws IOException
    {
        return only(raw.call(produce(topic, batch), PRODUCE_VERSION, ProduceResponseData.class));
    }

    public static PartitionProduceResponse only(final ProduceResponseData response)
    {
        return response.responses().iterator().next().partitionResponses().get(0);
    }

    public static FetchRequestData fetch(final String topic, final long offset, final int maxBytes)
    {
        return new FetchRequestData().setMinBytes(1).setTopics(List.of(new FetchTopic().setTopic(topic)
            .setPartitions(List.of(new FetchPartition().setFetchOffset(offset).setPartitionMaxBytes(maxBytes)))));
    }

    public static PartitionData fetch(final RawKafka raw, final String topic, final long offset) throws IOException
    {
        return fetch(raw, fetch(topic, offset, 1 << 20));
    }

    /** Repeats the request if the gateway has responded before it knew the end or had the records, as clients do. */
    public static PartitionData fetch(final RawKafka raw, final FetchRequestData request) throws IOException
    {
        final long offset = request.topics().get(0).partitions().get(0).fetchOffset();
        for (int attempt = 1; ; attempt++)
        {
            final PartitionData data = only(raw.call(request, FETCH_VERSION, FetchResponseData.class));
            final boolean isEarly = data.errorCode() == Errors.NOT_LEADER_OR_FOLLOWER.code() ||
                (data.errorCode() == 0 && data.highWatermark() > offset && FetchResponse.recordsSize(data) == 0);
            if (!isEarly || attempt == FETCH_ATTEMPTS)
            {
                return data;
            }
        }
    }

    public static PartitionData only(final FetchResponseData response)
    {
        return response.responses().get(0).partitions().get(0);
    }

    /** Each record as {@code offset=value}. */
    public static List<String> textsOf(final PartitionData data)
    {
        final List<String> texts = new ArrayList<>();
        FetchResponse.recordsOrFail(data).records()
            .forEach(record -> texts.add(record.offset() + "=" + UTF_8.decode(record.value())));
        return texts;
    }

    /** Fetches the whole partition. */
    public static List<String> readAll(final RawKafka raw, final String topic) throws IOException
    {
        final List<String> texts = new ArrayList<>();
        while (true)
        {
            final PartitionData data = fetch(raw, topic, texts.size());
            assertEquals(Errors.NONE, Errors.forCode(data.errorCode()));
            texts.addAll(textsOf(data));
            if (texts.size() == data.highWatermark())
            {
                return texts;
            }
        }
    }

    public static OffsetForLeaderEpochRequestData epochEnd(final String topic, final int epoch)
    {
        final OffsetForLeaderEpochRequestData request = new OffsetForLeaderEpochRequestData();
        request.topics().add(new OffsetForLeaderTopic().setTopic(topic)
            .setPartitions(List.of(new OffsetForLeaderPartition().setLeaderEpoch(epoch))));
        return request;
    }

    public static MetadataRequestData metadata(final String topic)
    {
        return new MetadataRequestData().setTopics(List.of(new MetadataRequestTopic().setName(topic)));
    }

    /** The broker that a gateway names for partition 0; -1 if there is none. */
    public static int leaderOf(final RawKafka raw, final String topic) throws IOException
    {
        return raw.call(metadata(topic), 12, MetadataResponseData.class).topics().find(topic).partitions().stream()
            .mapToInt(MetadataResponsePartition::leaderId).findFirst().orElse(-1);
    }
}
