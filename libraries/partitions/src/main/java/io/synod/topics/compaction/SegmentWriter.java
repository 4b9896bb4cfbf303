// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.compaction;

import java.io.IOException;
import java.nio.ByteOrder;
import java.util.Arrays;

import org.agrona.DirectBuffer;
import org.agrona.collections.LongArrayList;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.topics.format.LargeRecord;

/**
 * Builds a {@link Segment}. It collects entries in the heap, until {@link #flush} writes them as a block. Numbers are
 * little-endian.
 * <pre>
 * int64  sequence
 * int64  timeNs
 * int32  the length of the bytes
 * int16  kind: a constant of this class, or the number of records if the bytes are a batch's payload
 * int8   1 if the entry belongs to a transaction, whose first sequence then follows as an int64
 *        the bytes, without a transaction's tag
 * </pre>
 */
final class SegmentWriter
{
    /** A record, or a command that is not readable. */
    static final int SINGLE = 0;
    static final int FRAGMENT = -1;
    static final int STUB = -2;
    static final long NO_TRANSACTION = 0;

    static final int TIME_OFFSET = 8;
    static final int LENGTH_OFFSET = 16;
    static final int KIND_OFFSET = 20;
    static final int TAGGED_OFFSET = 22;
    static final int HEADER_LENGTH = 23;
    static final ByteOrder ORDER = ByteOrder.LITTLE_ENDIAN;

    /** The index has one of this many blocks. */
    private static final int INDEX_SPACING = 16;

    private final long number;
    private final boolean isRaw;
    private final int blockLength;
    private final Blocks blocks;
    private final UnsafeBuffer block = new UnsafeBuffer(Segment.NO_BYTES);
    private final LongArrayList index = new LongArrayList();
    private int pending;
    private int blockCount;
    private long fileLength;
    private long firstSequence;
    private long lastSequence;
    private long firstTimeNs;
    private long lastTimeNs;
    private long writtenThrough;
    private long syncedLength;
    private long firstTombstone = Segment.NONE;
    private long fragmentsFrom = Segment.NONE;

    SegmentWriter(final SegmentFiles files, final boolean isRaw, final int blockLength)
    {
        number = files.newNumber();
        this.isRaw = isRaw;
        this.blockLength = blockLength;
        blocks = new Blocks(files, number);
    }

    void add(final long sequence, final long timeNs, final int kind, final long transaction, final DirectBuffer bytes)
    {
        Verify.that(sequence > lastSequence, "the entries of a segment ascend", sequence, lastSequence);
        final int at = Blocks.HEADER_LENGTH + pending;
        final int headerLength = HEADER_LENGTH + (transaction == NO_TRANSACTION ? 0 : Long.BYTES);
        final int limit = at + headerLength + bytes.capacity();
        if (limit > block.capacity())
        {
            block.wrap(Arrays.copyOf(block.byteArray(), Math.max(limit, 2 * at)));
        }
        block.putLong(at, sequence, ORDER);
        block.putLong(at + TIME_OFFSET, timeNs, ORDER);
        block.putInt(at + LENGTH_OFFSET, bytes.capacity(), ORDER);
        block.putShort(at + KIND_OFFSET, (short)kind, ORDER);
        block.putByte(at + TAGGED_OFFSET, (byte)(transaction == NO_TRANSACTION ? 0 : 1));
        if (transaction != NO_TRANSACTION)
        {
            block.putLong(at + HEADER_LENGTH, transaction, ORDER);
        }
        bytes.getBytes(0, block.byteArray(), at + headerLength, bytes.capacity());
        pending = limit - Blocks.HEADER_LENGTH;
        if (firstSequence == 0)
        {
            firstSequence = sequence - Math.max(0, kind - 1);
            firstTimeNs = timeNs;
        }
        lastSequence = sequence;
        lastTimeNs = timeNs;
        if (kind == STUB)
        {
            fragmentsFrom = Math.min(fragmentsFrom, LargeRecord.startOf(sequence, bytes, 0, bytes.capacity()));
        }
    }

    /** Notes that the last entry is a tombstone. */
    void onTombstone()
    {
        firstTombstone = Math.min(firstTombstone, lastSequence);
    }

    boolean isBlockFull()
    {
        return pending >= blockLength;
    }

    /** Writes the collected entries. If it throws, they are kept, and a later call overwrites what it has written. */
    void flush() throws IOException
    {
        if (pending == 0)
        {
            return;
        }
        // The applier's thread writes raw segments, and has no time to compress them.
        final int length = blocks.write(fileLength, block.byteArray(), pending, lastSequence, !isRaw);
        if (blockCount > 0 && blockCount % INDEX_SPACING == 0)
        {
            index.addLong(writtenThrough);
            index.addLong(fileLength);
        }
        blockCount++;
        fileLength += length;
        writtenThrough = lastSequence;
        pending = 0;
    }

    /** Returns true once for each {@link SegmentFiles#SYNC_LENGTH} that has been written. */
    boolean takeSyncDue()
    {
        final boolean isDue = fileLength - syncedLength >= SegmentFiles.SYNC_LENGTH;
        syncedLength = isDue ? fileLength : syncedLength;
        return isDue;
    }

    /** Frees the buffer after {@link #flush}. */
    void rest()
    {
        block.wrap(Segment.NO_BYTES);
    }

    long number()
    {
        return number;
    }

    long fileLength()
    {
        return fileLength;
    }

    /** Describes the entries so far, of which there must be one. After {@link #flush}, the result has no tail. */
    Segment segment()
    {
        return new Segment(number, isRaw, fileLength, firstSequence, lastSequence, firstTimeNs, lastTimeNs,
            firstTombstone, fragmentsFrom, index.toLongArray(), pending == 0 ? Segment.NO_BYTES :
            Arrays.copyOfRange(block.byteArray(), Blocks.HEADER_LENGTH, Blocks.HEADER_LENGTH + pending));
    }
}
