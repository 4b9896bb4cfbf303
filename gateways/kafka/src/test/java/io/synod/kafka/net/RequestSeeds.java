// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.net;

import java.nio.ByteBuffer;
import java.util.Map;
import java.util.TreeMap;

import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.protocol.types.BoundField;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.Struct;
import org.apache.kafka.common.protocol.types.TaggedFields;
import org.apache.kafka.common.protocol.types.Type;
import org.apache.kafka.common.requests.RequestHeader;

import io.synod.kafka.Wire;

/** Builds a request of any type and version from Kafka's schema. Each field has a value, and each array an element. */
final class RequestSeeds
{
    private static final int UNKNOWN_TAG = 99;

    private RequestSeeds()
    {
    }

    /** Returns the header and the body, without a length. */
    static byte[] of(final ApiKeys key, final short version)
    {
        final RequestHeader header = new RequestHeader(key, version, "fuzz", 100 * key.id + version);
        final Struct body = structOf(key.messageType.requestSchemas()[version]);
        final ByteBuffer out = ByteBuffer.allocate(header.size() + body.sizeOf())
            .put(MessageUtil.toByteBufferAccessor(header.data(), header.headerVersion()).buffer());
        body.writeTo(out);
        return out.array();
    }

    private static Struct structOf(final Schema schema)
    {
        final Struct struct = new Struct(schema);
        for (final BoundField field : schema.fields())
        {
            struct.set(field, valueOf(field.def.name, field.def.type));
        }
        return struct;
    }

    private static Object valueOf(final String name, final Type type)
    {
        if (type instanceof Schema schema)
        {
            return structOf(schema);
        }
        if (type instanceof TaggedFields)
        {
            return new TreeMap<>(Map.of(UNKNOWN_TAG, new RawTaggedField(UNKNOWN_TAG, new byte[1])));
        }
        if (type.isArray())
        {
            return new Object[]{valueOf(name, type.arrayElementType().orElseThrow())};
        }
        return switch (type.toString().replaceAll("COMPACT_|NULLABLE_", ""))
        {
            case "BOOLEAN" -> true;
            case "INT8" -> (byte)1;
            case "INT16" -> (short)1;
            case "INT32" -> 1;
            case "INT64" -> 1L;
            case "UUID" -> new Uuid(1, 2);
            case "STRING" -> name.replace('_', '-');
            case "BYTES" -> ByteBuffer.allocate(4);
            case "RECORDS" -> Wire.batch("value");
            default -> throw new AssertionError("add a value for the type " + type);
        };
    }
}
