// SPDX-License-Identifier: Apache-2.0
package io.synod.protocol;

import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

import io.synod.annotation.Internal;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

/**
 * The layout of a {@link EntryKind#SUBSCRIPTION} body, little-endian. Such an entry saves a named subscription's
 * position: the sequence of the next command that it will read.
 * <pre>
 *    0               8       12      16
 *   +---------------+-------+-------+- - - - - - - - - - - - -+
 *   | nextSequence  | length| zero  | name ...     | 0 to 7 zeros
 *   +---------------+-------+-------+- - - - - - - - - - - - -+
 * </pre>
 */
@Internal
public final class SubscriptionDescriptor
{
    public static final int HEADER_LENGTH = 16;

    public static final int MAX_NAME_LENGTH = 64;

    /** The {@code nextSequence} that removes the subscription. */
    public static final long REMOVED = 0;

    private static final int LENGTH_OFFSET = 8;
    private static final int ZERO_OFFSET = 12;

    private SubscriptionDescriptor()
    {
    }

    public static int alignedLength(final int nameLength)
    {
        return BitUtil.align(HEADER_LENGTH + nameLength, 8);
    }

    public static long nextSequence(final DirectBuffer buffer, final int offset)
    {
        return buffer.getLong(offset, LITTLE_ENDIAN);
    }

    public static int nameLength(final DirectBuffer buffer, final int offset)
    {
        return buffer.getInt(offset + LENGTH_OFFSET, LITTLE_ENDIAN);
    }

    /** Writes a body. The next sequence may be {@link #REMOVED}; the name has 1 to {@link #MAX_NAME_LENGTH} bytes. */
    public static void put(
        final MutableDirectBuffer buffer,
        final int offset,
        final long nextSequence,
        final DirectBuffer name,
        final int nameOffset,
        final int nameLength)
    {
        buffer.setMemory(offset, alignedLength(nameLength), (byte)0);
        buffer.putLong(offset, nextSequence, LITTLE_ENDIAN);
        buffer.putInt(offset + LENGTH_OFFSET, nameLength, LITTLE_ENDIAN);
        buffer.putBytes(offset + HEADER_LENGTH, name, nameOffset, nameLength);
    }

    /** Validates a received body, so that later readers need no checks. */
    static boolean isWellFormed(final DirectBuffer buffer, final int offset, final int length)
    {
        if (length < HEADER_LENGTH || nextSequence(buffer, offset) < REMOVED ||
            buffer.getInt(offset + ZERO_OFFSET, LITTLE_ENDIAN) != 0)
        {
            return false;
        }
        final int nameLength = nameLength(buffer, offset);
        return nameLength > 0 && nameLength <= MAX_NAME_LENGTH && length == alignedLength(nameLength);
    }
}
