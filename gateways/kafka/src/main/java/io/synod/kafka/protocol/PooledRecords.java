// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.protocol;

import io.netty.buffer.ByteBuf;
import org.apache.kafka.common.record.internal.BaseRecords;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordsSend;

/**
 * Record batches in a pooled direct buffer, which a connection sends without copying it. The connection releases the
 * buffer once it has got the response.
 */
public record PooledRecords(ByteBuf bytes) implements BaseRecords
{
    /** Returns a view that is valid until the buffer is released. */
    public MemoryRecords view()
    {
        return MemoryRecords.readableRecords(bytes.nioBuffer());
    }

    @Override
    public int sizeInBytes()
    {
        return bytes.readableBytes();
    }

    @Override
    public RecordsSend<? extends BaseRecords> toSend()
    {
        return view().toSend();
    }
}
