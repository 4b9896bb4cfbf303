// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.net;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ResponseHeaderData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.ObjectSerializationCache;
import org.apache.kafka.common.record.internal.BaseRecords;

import io.synod.kafka.protocol.PooledRecords;

/** Serializes a response into direct memory, from which the socket takes it. It does not copy {@link PooledRecords}. */
final class ResponseWriter extends ByteBufferAccessor
{
    /** Everything but the pooled records. */
    private final ByteBuf fields;
    private final List<ByteBuf> parts = new ArrayList<>();
    /** Where the fields begin that are not among the parts yet. */
    private int partStart;

    private ResponseWriter(final ByteBuf fields, final ByteBuffer view)
    {
        super(view);
        this.fields = fields;
    }

    /** Returns the response with its length and header. The caller must still {@link #release} the body. */
    static ByteBuf write(
        final ByteBufAllocator allocator, final int correlationId, final ApiMessage body, final short version)
    {
        final ResponseHeaderData header = new ResponseHeaderData().setCorrelationId(correlationId);
        final short headerVersion = ApiKeys.forId(body.apiKey()).responseHeaderVersion(version);
        final ObjectSerializationCache cache = new ObjectSerializationCache();
        final int length = header.size(cache, headerVersion) + body.size(cache, version);
        int fieldsLength = Integer.BYTES + length;
        for (final PooledRecords records : pooledIn(body))
        {
            fieldsLength -= records.sizeInBytes();
        }
        final ByteBuf fields = allocator.directBuffer(fieldsLength, fieldsLength);
        try
        {
            final ResponseWriter out = new ResponseWriter(fields, fields.nioBuffer(0, fieldsLength).slice());
            out.writeInt(length);
            header.write(out, cache, headerVersion);
            body.write(out, cache, version);
            return out.finish(allocator);
        }
        finally
        {
            fields.release();
        }
    }

    /** Releases the pooled records of a response, whether or not it has been written. */
    static void release(final ApiMessage body)
    {
        pooledIn(body).forEach(records -> records.bytes().release());
    }

    private static List<PooledRecords> pooledIn(final ApiMessage body)
    {
        final List<PooledRecords> pooled = new ArrayList<>();
        if (body instanceof FetchResponseData fetch)
        {
            fetch.responses().forEach(topic -> topic.partitions().forEach(partition ->
            {
                if (partition.records() instanceof PooledRecords records)
                {
                    pooled.add(records);
                }
            }));
        }
        return pooled;
    }

    @Override
    public void writeRecords(final BaseRecords records)
    {
        if (records instanceof PooledRecords pooled)
        {
            endPart();
            parts.add(pooled.bytes());
        }
        else
        {
            super.writeRecords(records);
        }
    }

    private void endPart()
    {
        parts.add(fields.slice(partStart, buffer().position() - partStart));
        partStart = buffer().position();
    }

    private ByteBuf finish(final ByteBufAllocator allocator)
    {
        endPart();
        parts.forEach(ByteBuf::retain);
        return parts.size() == 1 ? parts.get(0) :
            allocator.compositeDirectBuffer(parts.size()).addComponents(true, parts);
    }
}
