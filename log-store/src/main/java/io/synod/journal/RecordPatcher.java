// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import java.nio.ByteBuffer;

import org.agrona.concurrent.UnsafeBuffer;

import io.synod.protocol.Entry;

import static io.synod.journal.RecordDescriptor.HEADER_LENGTH;
import static java.nio.ByteOrder.LITTLE_ENDIAN;

/**
 * Repairs damaged records in place. It writes only bytes that a surviving checksum proves to be the original ones. So a
 * repair changes no state of the protocol, needs no disk space, and needs no fsync: if a crash loses it, startup finds
 * the same damage. Writer thread only.
 */
record RecordPatcher(SegmentView segments, RecordVerifier verifier, Incarnation incarnation, int segmentLength)
{
    private static final int SEGMENT_CHECKSUM_OFFSET = 40;

    /**
     * Corrects a header in which one byte has changed, by trying all such changes. That takes about a millisecond. The
     * chance that the checksum accepts a header with other damage is 7 in a million.
     */
    boolean correctHeader(final long position)
    {
        final UnsafeBuffer header = copyOfHeader(position);
        final long difference = header == null ? -1 : RecordDescriptor.position(header, 0) ^ position;
        if (difference >>> (Long.numberOfTrailingZeros(difference) & -Byte.SIZE) >>> Byte.SIZE != 0)
        {
            return false;
        }
        for (int i = 0; i < HEADER_LENGTH; i++)
        {
            final byte found = header.getByte(i);
            for (int bits = 1; bits < 1 << Byte.SIZE; bits++)
            {
                header.putByte(i, (byte)(found ^ bits));
                if (writeIfIntact(header, position))
                {
                    return true;
                }
            }
            header.putByte(i, found);
        }
        return false;
    }

    /** Restores the header of a record with a body, if only the fields that a peer's copy determines are damaged. */
    boolean restoreHeader(final long position, final Entry copy)
    {
        final UnsafeBuffer header = copyOfHeader(position);
        if (header == null)
        {
            return false;
        }
        final long ballot = RecordDescriptor.ballot(header, 0);
        RecordEncoder.putEntry(header, copy);
        header.putInt(RecordDescriptor.LENGTH_OFFSET, HEADER_LENGTH + copy.length(), LITTLE_ENDIAN);
        header.putLong(RecordDescriptor.POSITION_OFFSET, position, LITTLE_ENDIAN);
        header.putLong(RecordDescriptor.BODY_POSITION_OFFSET, position, LITTLE_ENDIAN);
        if (writeIfIntact(header, position))
        {
            return true;
        }
        header.putLong(RecordDescriptor.BALLOT_OFFSET, ballot, LITTLE_ENDIAN);
        return writeIfIntact(header, position);
    }

    /** Overwrites the body of a record whose header is intact, unless the copy is of another value. */
    boolean restoreBody(final long position, final Entry copy)
    {
        final Entry own = new Entry();
        RecordReader.fill(segments.at(position), position, own);
        if (own.originBallot() != copy.originBallot() || own.checksum() != copy.checksum() ||
            own.length() != copy.length())
        {
            return false;
        }
        final byte[] body = new byte[copy.length()];
        copy.buffer().getBytes(copy.offset(), body);
        write(position + HEADER_LENGTH, body);
        return true;
    }

    /** Rewrites a segment's header. Returns false if neither its format field nor its checksum shows the format. */
    boolean restoreSegmentHeader(final long basePosition)
    {
        final UnsafeBuffer file = segments.at(basePosition).buffer;
        UnsafeBuffer best = null;
        for (int format = SegmentDescriptor.FORMAT_VERSION; format <= SegmentDescriptor.GROWING_FORMAT; format++)
        {
            final UnsafeBuffer header = SegmentDescriptor.header(format, basePosition, segmentLength, incarnation);
            if (header.getInt(SEGMENT_CHECKSUM_OFFSET) == file.getInt(SEGMENT_CHECKSUM_OFFSET) ||
                best == null && SmallFile.formatVersion(file) == format)
            {
                best = header;
            }
        }
        if (best != null)
        {
            write(basePosition, best.byteArray());
        }
        return best != null;
    }

    /** Writes a range again from the page cache, because the copy on disk is damaged. */
    void writeBack(final long position, final int length)
    {
        final Segment segment = segments.at(position);
        final byte[] bytes = new byte[length];
        segment.buffer.getBytes(segment.offset(position), bytes);
        write(position, bytes);
    }

    /** Returns null if no header can be at the position. */
    private UnsafeBuffer copyOfHeader(final long position)
    {
        final Segment segment = segments.at(position);
        if (segment == null || segment.limit() - position < HEADER_LENGTH)
        {
            return null;
        }
        final UnsafeBuffer header = new UnsafeBuffer(new byte[HEADER_LENGTH]);
        header.putBytes(0, segment.buffer, segment.offset(position), HEADER_LENGTH);
        return header;
    }

    private boolean writeIfIntact(final UnsafeBuffer header, final long position)
    {
        final boolean isIntact = verifier.isHeader(header, 0, position);
        if (isIntact)
        {
            write(position, header.byteArray());
        }
        return isIntact;
    }

    private void write(final long position, final byte[] bytes)
    {
        final Segment segment = segments.at(position);
        segment.write(position, ByteBuffer.wrap(bytes));
        segment.endWriting();
    }
}
