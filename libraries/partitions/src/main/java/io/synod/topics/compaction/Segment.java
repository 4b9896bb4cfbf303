// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.compaction;

import java.util.Arrays;
import java.util.List;

import io.synod.messaging.codec.FieldReader;
import io.synod.support.FieldWriter;

/**
 * Describes a file of {@link Blocks}, whose entries ascend by sequence. A <i>raw</i> segment has commands as the
 * {@link Spool} wrote them. A <i>resolved</i> one has only single committed records, and fragments.
 *
 * @param number         names the file.
 * @param firstTombstone the lowest sequence of a tombstone in a resolved segment, or {@link #NONE}.
 * @param fragmentsFrom  the lowest sequence of a fragment that a stub in this segment needs, or {@link #NONE}.
 * @param index          for some blocks, the last sequence before the block, and then its position.
 * @param tail           the entries that follow the file's. Only the active segment has any.
 */
@SuppressWarnings("ArrayRecordComponent")
record Segment(
    long number, boolean isRaw, long fileLength, long firstSequence, long lastSequence, long firstTimeNs,
    long lastTimeNs, long firstTombstone, long fragmentsFrom, long[] index, byte[] tail)
{
    static final long NONE = Long.MAX_VALUE;
    static final byte[] NO_BYTES = new byte[0];

    long length()
    {
        return fileLength + tail.length;
    }

    /** The position of a block before which all entries have lower sequences. */
    long positionOf(final long sequence)
    {
        long position = 0;
        for (int at = 0; at < index.length && index[at] < sequence; at += 2)
        {
            position = index[at + 1];
        }
        return position;
    }

    /** Returns the index of the first segment that ends at or after a sequence, or else the list's size. */
    static int find(final List<Segment> segments, final long sequence)
    {
        int low = 0;
        int high = segments.size();
        while (low < high)
        {
            final int middle = (low + high) >>> 1;
            if (segments.get(middle).lastSequence < sequence)
            {
                low = middle + 1;
            }
            else
            {
                high = middle;
            }
        }
        return low;
    }

    static long lengthOf(final List<Segment> segments)
    {
        return segments.stream().mapToLong(Segment::length).sum();
    }

    void write(final FieldWriter out)
    {
        out.writeLong(number).writeBoolean(isRaw).writeLong(fileLength).writeLong(firstSequence).writeLong(lastSequence)
            .writeLong(firstTimeNs).writeLong(lastTimeNs).writeLong(firstTombstone).writeLong(fragmentsFrom)
            .writeInt(index.length);
        Arrays.stream(index).forEach(out::writeLong);
    }

    static Segment read(final FieldReader in)
    {
        final Segment segment = new Segment(in.readLong(), in.readBoolean(), in.readLong(), in.readLong(),
            in.readLong(), in.readLong(), in.readLong(), in.readLong(), in.readLong(),
            in.readAll(FieldReader::readLong).stream().mapToLong(Long::longValue).toArray(), NO_BYTES);
        FieldReader.require(segment.index.length % 2 == 0, "the index of a file is incomplete");
        FieldReader.require(Arrays.stream(segment.index).allMatch(value -> value > 0), "a file has an invalid index");
        FieldReader.require(segment.firstTombstone == NONE ||
            segment.firstTombstone >= segment.firstSequence && segment.firstTombstone <= segment.lastSequence,
            "a tombstone lies outside its file");
        return segment;
    }
}
