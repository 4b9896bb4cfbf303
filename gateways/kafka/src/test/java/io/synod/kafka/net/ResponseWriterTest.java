// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.net;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.UnpooledByteBufAllocator;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.FetchableTopicResponse;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.message.ResponseHeaderData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.record.internal.BaseRecords;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.RequestUtils;
import org.junit.jupiter.api.Test;

import io.synod.kafka.Wire;
import io.synod.kafka.protocol.PooledRecords;

import static org.junit.jupiter.api.Assertions.assertEquals;

class ResponseWriterTest
{
    private final UnpooledByteBufAllocator allocator = new UnpooledByteBufAllocator(true);

    /** The bits of {@code converted} choose the partitions whose records are converted. */
    private static FetchResponseData response(final int converted, final Function<MemoryRecords, BaseRecords> convert)
    {
        final List<PartitionData> partitions = new ArrayList<>();
        for (int index = 0; index < 3; index++)
        {
            final MemoryRecords records = Wire.batch("v".repeat(100 * index));
            partitions.add(new PartitionData().setPartitionIndex(index)
                .setRecords(((converted >> index) & 1) == 0 ? records : convert.apply(records)));
        }
        return new FetchResponseData()
            .setResponses(List.of(new FetchableTopicResponse().setTopic("t").setPartitions(partitions)));
    }

    @Test
    void writesWhatKafkaWritesAndFreesAllMemory()
    {
        for (short version = 4; version <= Wire.FETCH_VERSION; version++)
        {
            final ByteBuffer expected = RequestUtils.serialize(new ResponseHeaderData().setCorrelationId(7),
                ApiKeys.FETCH.responseHeaderVersion(version), response(0, null), version);
            for (int pooled = 0; pooled < 8; pooled++)
            {
                final FetchResponseData body = response(
                    pooled, records -> new PooledRecords(allocator.directBuffer().writeBytes(records.buffer())));
                final ByteBuf written = ResponseWriter.write(allocator, 7, body, version);
                ResponseWriter.release(body);

                assertEquals(expected.remaining(), written.readInt());
                assertEquals(expected, written.nioBuffer());
                written.release();
                assertEquals(0, allocator.metric().usedDirectMemory());
            }
        }
    }
}
