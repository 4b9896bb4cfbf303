// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.format;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;

import org.agrona.DirectBuffer;

/**
 * Identifies one transaction of a Kafka producer. In a partition, the tag precedes each command that has records of the
 * transaction. A later <i>marker</i> with the same tag decides whether those records are committed. The first such
 * marker counts, so a reader that starts anywhere finds the outcome by reading ahead. Numbers are little-endian.
 *
 * <pre>
 * tagged command                          marker
 * int32  3, 'T', 'X', 'N'                 int32  3, 'E', 'N', 'D'
 * int64  producerId                       int64  producerId
 * int16  epoch                            int16  epoch
 * int64  number                           int64  number
 *        a record, a payload or a stub    int8   1 for a commit, 0 for an abort
 *                                         int32  the number of partitions in the transaction; 0 if unknown
 * </pre>
 *
 * The placeholders of a {@link StoredBatch} and the fragments of a {@link LargeRecord} have no tag.
 *
 * @param epoch  the producer's epoch when the transaction began.
 * @param number increases with each transaction of a transactional id.
 */
public record TransactionTag(long producerId, short epoch, long number)
{
    /** The bytes that a tag adds to a command. */
    public static final int LENGTH = 22;

    private static final int TAGGED = 0x4e585403;
    private static final int MARKER = 0x444e4503;
    private static final int MARKER_LENGTH = LENGTH + 1 + Integer.BYTES;
    private static final int PRODUCER_OFFSET = 4;
    private static final int EPOCH_OFFSET = 12;
    private static final int NUMBER_OFFSET = 14;
    private static final ByteOrder ORDER = ByteOrder.LITTLE_ENDIAN;

    /** Returns the command with this tag, or a placeholder as it is. */
    public byte[] wrap(final byte[] command)
    {
        return StoredBatch.isPlaceholder(command.length) ?
            command : header(LENGTH + command.length, TAGGED).put(command).array();
    }

    public byte[] marker(final boolean isCommit, final int partitions)
    {
        return header(MARKER_LENGTH, MARKER).put((byte)(isCommit ? 1 : 0)).putInt(partitions).array();
    }

    private ByteBuffer header(final int capacity, final int kind)
    {
        return ByteBuffer.allocate(capacity).order(ORDER).putInt(kind).putLong(producerId).putShort(epoch)
            .putLong(number);
    }

    /** Returns {@link #LENGTH} if a command is tagged, and otherwise 0. */
    public static int lengthIn(final DirectBuffer buffer, final int offset, final int length)
    {
        return length > LENGTH && buffer.getInt(offset, ORDER) == TAGGED ? LENGTH : 0;
    }

    public static boolean isTagged(final DirectBuffer buffer, final int offset, final int length)
    {
        return lengthIn(buffer, offset, length) > 0;
    }

    public static boolean isMarker(final DirectBuffer buffer, final int offset, final int length)
    {
        return length == MARKER_LENGTH && buffer.getInt(offset, ORDER) == MARKER &&
            (buffer.getByte(offset + LENGTH) & ~1) == 0;
    }

    /** Reads the tag of a tagged command or a marker. */
    public static TransactionTag read(final DirectBuffer buffer, final int offset)
    {
        return new TransactionTag(buffer.getLong(offset + PRODUCER_OFFSET, ORDER),
            buffer.getShort(offset + EPOCH_OFFSET, ORDER), buffer.getLong(offset + NUMBER_OFFSET, ORDER));
    }

    /** Whether a marker commits its transaction. */
    public static boolean isCommit(final DirectBuffer buffer, final int offset)
    {
        return buffer.getByte(offset + LENGTH) == 1;
    }

    /** The number of partitions in a marker's transaction; 0 if unknown. */
    public static int partitionsOf(final DirectBuffer buffer, final int offset)
    {
        return buffer.getInt(offset + LENGTH + 1, ORDER);
    }
}
