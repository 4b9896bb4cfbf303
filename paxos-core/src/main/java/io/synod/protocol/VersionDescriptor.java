// SPDX-License-Identifier: Apache-2.0
package io.synod.protocol;

import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.annotation.Internal;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

/**
 * The layout of a {@link EntryKind#VERSION} body, little-endian.
 *
 * <pre>
 *   0               8       12      16
 *  +---------------+-------+-------+- - - - - - - - - - - - -+
 *  | key           |version| length| schema ...  | 0 to 7 zeros
 *  +---------------+-------+-------+- - - - - - - - - - - - -+
 * </pre>
 * The key names one of the log's state machines, and is 0 for the unnamed one. The core ignores the whole body.
 */
@Internal
public final class VersionDescriptor
{
    public static final int HEADER_LENGTH = 16;
    public static final int MAX_VERSION = 0xffff;

    private static final int VERSION_OFFSET = 8;
    private static final int LENGTH_OFFSET = 12;

    private VersionDescriptor()
    {
    }

    /** Returns a new body. */
    public static DirectBuffer encode(final long key, final int version, final byte[] schema)
    {
        final UnsafeBuffer body = new UnsafeBuffer(new byte[alignedLength(schema.length)]);
        body.putLong(0, key, LITTLE_ENDIAN);
        body.putInt(VERSION_OFFSET, version, LITTLE_ENDIAN);
        body.putInt(LENGTH_OFFSET, schema.length, LITTLE_ENDIAN);
        body.putBytes(HEADER_LENGTH, schema);
        return body;
    }

    /** The length of a body with a schema of this length. */
    public static int alignedLength(final int schemaLength)
    {
        return BitUtil.align(HEADER_LENGTH + schemaLength, 8);
    }

    public static long key(final DirectBuffer buffer, final int offset)
    {
        return buffer.getLong(offset, LITTLE_ENDIAN);
    }

    public static int version(final DirectBuffer buffer, final int offset)
    {
        return buffer.getInt(offset + VERSION_OFFSET, LITTLE_ENDIAN);
    }

    /** Returns a copy of the schema. */
    public static byte[] schema(final DirectBuffer buffer, final int offset)
    {
        final byte[] schema = new byte[buffer.getInt(offset + LENGTH_OFFSET, LITTLE_ENDIAN)];
        buffer.getBytes(offset + HEADER_LENGTH, schema);
        return schema;
    }

    /** Validates a received body, so that later readers need no checks. */
    public static boolean isWellFormed(final DirectBuffer buffer, final int offset, final int length)
    {
        if (length < HEADER_LENGTH)
        {
            return false;
        }
        final int version = version(buffer, offset);
        final int schemaLength = buffer.getInt(offset + LENGTH_OFFSET, LITTLE_ENDIAN);
        return version >= 1 && version <= MAX_VERSION &&
            schemaLength >= 0 && schemaLength <= length - HEADER_LENGTH && alignedLength(schemaLength) == length;
    }
}
