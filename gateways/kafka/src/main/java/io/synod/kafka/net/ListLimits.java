// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.net;

import java.nio.ByteBuffer;
import java.util.Set;

import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.types.BoundField;
import org.apache.kafka.common.protocol.types.CompactArrayOf;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.Type;
import org.apache.kafka.common.utils.internals.ByteUtils;

/**
 * Rejects a request whose parsing would block the I/O thread. Kafka's library reads some lists into hash tables, which
 * take quadratic time for equal or consecutive keys (KAFKA-21448). This check takes linear time.
 */
final class ListLimits
{
    /** The served requests that have such lists. */
    private static final Set<ApiKeys> CHECKED = Set.of(
        ApiKeys.PRODUCE, ApiKeys.CREATE_TOPICS, ApiKeys.CREATE_PARTITIONS, ApiKeys.ALTER_CONFIGS,
        ApiKeys.INCREMENTAL_ALTER_CONFIGS, ApiKeys.JOIN_GROUP, ApiKeys.OFFSET_DELETE, ApiKeys.ADD_PARTITIONS_TO_TXN,
        ApiKeys.OFFSET_FOR_LEADER_EPOCH, ApiKeys.DESCRIBE_LOG_DIRS, ApiKeys.DESCRIBE_PRODUCERS);

    /** The longest hashed list. Several of them share this limit, by the squares of their lengths. */
    private static final long MAX_HASHED = 10_000;
    private static final long MAX_ELEMENTS = 250_000;

    private final ByteBuffer in;
    private long elements;
    private long squares;

    private ListLimits(final ByteBuffer in)
    {
        this.in = in;
    }

    /** Throws a runtime exception if a request's body is malformed or exceeds the limits. Does not consume it. */
    static void check(final ApiKeys key, final short version, final ByteBuffer body)
    {
        // Each element takes at least one byte.
        if (body.remaining() > MAX_HASHED && CHECKED.contains(key))
        {
            new ListLimits(body.duplicate()).skip(key.messageType.requestSchemas()[version], "");
        }
    }

    private void skip(final Type type, final String name)
    {
        if (type instanceof Schema schema)
        {
            for (final BoundField field : schema.fields())
            {
                skip(field.def.type, field.def.name);
            }
        }
        else if (type.isArray())
        {
            final int length = type instanceof CompactArrayOf ? ByteUtils.readUnsignedVarint(in) - 1 : in.getInt();
            final Type element = type.arrayElementType().orElseThrow();
            count(Math.max(0, length), element instanceof Schema && !name.startsWith("partition"), name);
            for (int i = 0; i < length; i++)
            {
                skip(element, name);
            }
        }
        else
        {
            type.read(in);
        }
    }

    private void count(final long length, final boolean isHashed, final String name)
    {
        elements += length;
        squares += isHashed ? length * length : 0;
        if (elements > MAX_ELEMENTS || squares > MAX_HASHED * MAX_HASHED)
        {
            throw new InvalidRequestException(
                "its request has too many elements in '" + name + "': divide it into several requests");
        }
    }
}
