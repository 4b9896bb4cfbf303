// SPDX-License-Identifier: Apache-2.0
package io.synod.protocol;

import org.agrona.BitUtil;
import org.agrona.DirectBuffer;

import io.synod.annotation.Internal;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

/**
 * The layout of a producer's state, little-endian. A producer is a named client whose command numbers continue from one
 * session to the next, so that duplicates are detected across sessions. The layout is the same in the entry that opens
 * the producer's session, in snapshots, and in the response to the client.
 * <pre>
 *    0       8          16           24           32         40     41      42     43      48
 *   +-------+----------+------------+------------+----------+------+-------+------+-------+- - - - - - - - - - - - -+
 *   | epoch | instance | epochStart | lastNumber | expiryNs | name | owner | runs | zeros | runs, name, owner, zeros
 *   +-------+----------+------------+------------+----------+------+-------+------+-------+- - - - - - - - - - - - -+
 * </pre>
 * The three bytes from offset 40 are the lengths of the name and the owner, both ASCII, and the number of runs. A run
 * maps consecutive command numbers of the producer to consecutive sequences in the log. It is encoded as {@code
 * firstNumber(8) firstSequence(8)}, and ends before the next run or with {@code lastNumber}.
 */
@Internal
public final class ProducerDescriptor
{
    public static final int EPOCH_OFFSET = 0;
    public static final int INSTANCE_OFFSET = 8;
    public static final int EPOCH_START_OFFSET = 16;
    public static final int LAST_NUMBER_OFFSET = 24;
    public static final int EXPIRY_OFFSET = 32;
    public static final int NAME_LENGTH_OFFSET = 40;
    public static final int OWNER_LENGTH_OFFSET = 41;
    public static final int RUN_COUNT_OFFSET = 42;
    public static final int HEADER_LENGTH = 48;
    public static final int RUN_LENGTH = 16;

    public static final int MAX_NAME_LENGTH = 128;
    public static final int MAX_RUNS = 16;
    public static final long MAX_EXPIRY_NS = 366 * 24 * 3600 * 1_000_000_000L;

    /** The highest epoch or first command number that a client may choose. Later increments cannot overflow. */
    public static final long MAX_START = 1L << 61;

    /** The highest valid epoch or command number. */
    public static final long MAX_NUMBER = 1L << 62;

    private ProducerDescriptor()
    {
    }

    public static int length(final int nameLength, final int ownerLength, final int runCount)
    {
        return BitUtil.align(HEADER_LENGTH + runCount * RUN_LENGTH + nameLength + ownerLength, 8);
    }

    /** The length of the state that starts at an offset. Only its header is read. */
    public static int length(final DirectBuffer buffer, final int offset)
    {
        return length(count(buffer, offset + NAME_LENGTH_OFFSET), count(buffer, offset + OWNER_LENGTH_OFFSET),
            count(buffer, offset + RUN_COUNT_OFFSET));
    }

    /** Reads one of the header's one-byte fields. */
    public static int count(final DirectBuffer buffer, final int index)
    {
        return Byte.toUnsignedInt(buffer.getByte(index));
    }

    /** Whether bytes from a message or a file are exactly one valid state, so that later readers need no checks. */
    public static boolean isWellFormed(final DirectBuffer buffer, final int offset, final int length)
    {
        if (length < HEADER_LENGTH || length != length(buffer, offset))
        {
            return false;
        }
        final long lastNumber = buffer.getLong(offset + LAST_NUMBER_OFFSET, LITTLE_ENDIAN);
        final int runCount = count(buffer, offset + RUN_COUNT_OFFSET);
        return isWithin(buffer.getLong(offset + EPOCH_OFFSET, LITTLE_ENDIAN), 1, MAX_NUMBER) &&
            isWithin(lastNumber, 0, MAX_NUMBER) &&
            isWithin(buffer.getLong(offset + EPOCH_START_OFFSET, LITTLE_ENDIAN), 0, lastNumber) &&
            isWithin(buffer.getLong(offset + EXPIRY_OFFSET, LITTLE_ENDIAN), 1, MAX_EXPIRY_NS) &&
            runCount <= MAX_RUNS && areRuns(buffer, offset + HEADER_LENGTH, runCount, lastNumber) &&
            isName(buffer, offset + HEADER_LENGTH + runCount * RUN_LENGTH, count(buffer, offset + NAME_LENGTH_OFFSET));
    }

    /** Whether bytes are a producer's name: printable ASCII without spaces. */
    public static boolean isName(final DirectBuffer buffer, final int offset, final int length)
    {
        boolean isName = isWithin(length, 1, MAX_NAME_LENGTH);
        for (int i = 0; isName && i < length; i++)
        {
            isName = isWithin(buffer.getByte(offset + i), '!', '~');
        }
        return isName;
    }

    private static boolean areRuns(final DirectBuffer buffer, final int offset, final int count, final long lastNumber)
    {
        long before = 0;
        for (int at = offset; at < offset + count * RUN_LENGTH; at += RUN_LENGTH)
        {
            final long firstNumber = buffer.getLong(at, LITTLE_ENDIAN);
            if (!isWithin(firstNumber, before + 1, lastNumber) ||
                !isWithin(buffer.getLong(at + Long.BYTES, LITTLE_ENDIAN), 1, MAX_NUMBER))
            {
                return false;
            }
            before = firstNumber;
        }
        return true;
    }

    private static boolean isWithin(final long value, final long least, final long greatest)
    {
        return value >= least && value <= greatest;
    }
}
