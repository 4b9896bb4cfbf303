// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.compaction;

import java.io.Closeable;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.util.List;

import org.agrona.concurrent.UnsafeBuffer;

import io.synod.topics.format.LargeRecord;
import io.synod.topics.format.StoredBatch;

import static io.synod.topics.compaction.SegmentWriter.ORDER;

/** Reads the entries of consecutive segments in a range of sequences. Its fields describe the current entry. */
final class SegmentReader implements Closeable
{
    /** Valid until the next call of {@link #next}. */
    final UnsafeBuffer bytes = new UnsafeBuffer(Segment.NO_BYTES);
    long sequence;
    long timeNs;
    int kind;
    long transaction;

    private final SegmentFiles files;
    private final List<Segment> segments;
    private final long fromSequence;
    private final long throughSequence;
    private final UnsafeBuffer block = new UnsafeBuffer(Segment.NO_BYTES);
    private byte[] buffer = Segment.NO_BYTES;
    private int offset;
    private int nextIndex;
    private Segment segment;
    private Blocks blocks;
    private RandomAccessFile file;
    private long blockPosition;
    private long position;

    SegmentReader(
        final SegmentFiles files, final List<Segment> segments, final long fromSequence, final long throughSequence)
    {
        this.files = files;
        this.segments = segments;
        this.fromSequence = fromSequence;
        this.throughSequence = throughSequence;
        nextIndex = Segment.find(segments, fromSequence);
    }

    boolean next() throws IOException
    {
        while (offset < block.capacity() || nextBlock())
        {
            require(block.capacity() - offset >= SegmentWriter.HEADER_LENGTH);
            final long previous = sequence;
            sequence = block.getLong(offset, ORDER);
            timeNs = block.getLong(offset + SegmentWriter.TIME_OFFSET, ORDER);
            kind = block.getShort(offset + SegmentWriter.KIND_OFFSET, ORDER);
            final int length = block.getInt(offset + SegmentWriter.LENGTH_OFFSET, ORDER);
            final boolean isTagged = block.getByte(offset + SegmentWriter.TAGGED_OFFSET) != 0;
            offset += SegmentWriter.HEADER_LENGTH;
            require(length >= 0 && length <= block.capacity() - offset - (isTagged ? Long.BYTES : 0));
            require(sequence >= segment.firstSequence() && sequence <= segment.lastSequence() &&
                sequence - Math.max(0, kind - 1) > Math.max(previous, segment.firstSequence() - 1));
            transaction = isTagged ? block.getLong(offset, ORDER) : SegmentWriter.NO_TRANSACTION;
            offset += (isTagged ? Long.BYTES : 0) + length;
            if (sequence >= fromSequence)
            {
                bytes.wrap(block.byteArray(), offset - length, length);
                require(hasBytesOfItsKind());
                return sequence <= throughSequence;
            }
        }
        return false;
    }

    private boolean hasBytesOfItsKind()
    {
        return switch (kind)
        {
            case SegmentWriter.SINGLE -> true;
            case SegmentWriter.FRAGMENT -> LargeRecord.isFragment(bytes, 0, bytes.capacity());
            case SegmentWriter.STUB -> LargeRecord.ofStub(sequence, bytes, 0, bytes.capacity()) != null;
            default -> kind > 0 && StoredBatch.isPayload(bytes, 0, bytes.capacity()) &&
                kind <= StoredBatch.count(bytes, 0);
        };
    }

    /** A block's checksum does not show that its writer was correct: a file may come from a peer or a backup. */
    private void require(final boolean isValid) throws IOException
    {
        if (!isValid)
        {
            throw blocks.damageAt(blockPosition);
        }
    }

    private boolean nextBlock() throws IOException
    {
        while (segment != null && position < segment.length() || nextSegment())
        {
            offset = 0;
            blockPosition = position;
            if (position == segment.fileLength())
            {
                block.wrap(segment.tail());
                position = segment.length();
                return true;
            }
            file = file == null ? blocks.open() : file;
            blocks.readHeader(file, blockPosition, segment.fileLength());
            position += blocks.length();
            if (blocks.lastSequence() >= fromSequence)
            {
                buffer = blocks.readBody(file, blockPosition, buffer);
                block.wrap(buffer, 0, blocks.plainLength());
                return true;
            }
        }
        return false;
    }

    private boolean nextSegment() throws IOException
    {
        close();
        if (nextIndex == segments.size() || segments.get(nextIndex).firstSequence() > throughSequence)
        {
            return false;
        }
        segment = segments.get(nextIndex++);
        blocks = new Blocks(files, segment.number());
        position = segment.positionOf(fromSequence);
        return true;
    }

    @Override
    public void close() throws IOException
    {
        final RandomAccessFile open = file;
        file = null;
        if (open != null)
        {
            open.close();
        }
    }
}
