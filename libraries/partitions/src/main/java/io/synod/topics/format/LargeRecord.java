// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.format;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.OptionalLong;

import org.agrona.DirectBuffer;

/**
 * A record whose {@linkplain RecordFormat command} is too long for the log. Its writer first appends that command in
 * <i>fragments</i>, which readers skip. It then appends a <i>stub</i>, which refers to them and has the record's
 * position. So the record exists either whole or not at all. The large records of one batch share a <i>run</i> of
 * fragments, so that a deletion keeps them together. Numbers are little-endian.
 * <pre>
 * fragment                                      stub
 * int32  3, 'F', 'R', 'G'                       int32  3, 'S', 'T', 'B'
 * int64  firstSequence; 0 in the run's first    int64  firstSequence
 * int32  the position of its bytes in the run   int32  position
 *        the bytes, of one record               int32  length
 *                                               int64  the timestamp, or the lowest int64 for none
 * </pre>
 *
 * @param firstSequence the sequence of the run's first fragment.
 * @param position      where the record's command starts in the run.
 * @param length        the length of the record's command.
 */
public record LargeRecord(long firstSequence, int position, int length, OptionalLong timestampMs)
{
    public static final int MAX_LENGTH = 32 << 20;
    public static final int HEADER_LENGTH = 16;
    public static final int STUB_LENGTH = 28;
    /** The most bytes that a writer may put between the fragments of a record and its stub. */
    public static final int MAX_DISTANCE = 1 << 20;

    private static final int FRAGMENT = 0x47524603;
    private static final int STUB = 0x42545303;
    private static final int FIRST_SEQUENCE_OFFSET = 4;
    private static final int POSITION_OFFSET = 12;
    private static final long NO_TIMESTAMP = Long.MIN_VALUE;
    private static final ByteOrder ORDER = ByteOrder.LITTLE_ENDIAN;

    /** Returns the fragment with the bytes of this record's command from an index, up to {@code maxLength} in all. */
    public byte[] fragment(final byte[] command, final int from, final int maxLength)
    {
        final int count = Math.min(length - from, maxLength - HEADER_LENGTH);
        return header(HEADER_LENGTH + count, FRAGMENT, position + from).put(command, from, count).array();
    }

    /** Returns this record with the sequence that its run's first fragment has got. */
    public LargeRecord startingAt(final long sequence)
    {
        return new LargeRecord(sequence, position, length, timestampMs);
    }

    public byte[] stub()
    {
        return header(STUB_LENGTH, STUB, position).putInt(length).putLong(timestampMs.orElse(NO_TIMESTAMP)).array();
    }

    private ByteBuffer header(final int capacity, final int kind, final int inRun)
    {
        return ByteBuffer.allocate(capacity).order(ORDER).putInt(kind).putLong(firstSequence).putInt(inRun);
    }

    /** Returns null unless the command is a valid stub. */
    public static LargeRecord ofStub(final long sequence, final DirectBuffer buffer, final int offset, final int length)
    {
        if (length != STUB_LENGTH || buffer.getInt(offset, ORDER) != STUB)
        {
            return null;
        }
        final long first = buffer.getLong(offset + FIRST_SEQUENCE_OFFSET, ORDER);
        final int position = buffer.getInt(offset + POSITION_OFFSET, ORDER);
        final int total = buffer.getInt(offset + HEADER_LENGTH, ORDER);
        final long timestampMs = buffer.getLong(offset + HEADER_LENGTH + Integer.BYTES, ORDER);
        return first < 1 || first >= sequence || total < 1 || total > MAX_LENGTH ? null : new LargeRecord(
            first, position, total, timestampMs == NO_TIMESTAMP ? OptionalLong.empty() : OptionalLong.of(timestampMs));
    }

    public static boolean isFragment(final DirectBuffer buffer, final int offset, final int length)
    {
        return length > HEADER_LENGTH && buffer.getInt(offset, ORDER) == FRAGMENT;
    }

    /** The sequence at which the data of a command's record starts. Only for fragments and stubs is it lower. */
    public static long startOf(final long sequence, final DirectBuffer buffer, final int offset, final int length)
    {
        final int tag = TransactionTag.lengthIn(buffer, offset, length);
        final boolean isPart =
            isFragment(buffer, offset, length) || ofStub(sequence, buffer, offset + tag, length - tag) != null;
        final long first = isPart ? buffer.getLong(offset + tag + FIRST_SEQUENCE_OFFSET, ORDER) : 0;
        return first > 0 && first < sequence ? first : sequence;
    }

    /** Whether a command is this record's fragment with the bytes from the index {@code from}. */
    public boolean continuesWith(
        final int from, final long sequence, final DirectBuffer buffer, final int offset, final int commandLength)
    {
        return isFragment(buffer, offset, commandLength) &&
            startOf(sequence, buffer, offset, commandLength) == firstSequence &&
            buffer.getInt(offset + POSITION_OFFSET, ORDER) == position + from &&
            commandLength - HEADER_LENGTH <= length - from;
    }
}
