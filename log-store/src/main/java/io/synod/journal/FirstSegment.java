// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

/**
 * Creates and preallocates a journal's first segment. The segment is used before it has all its disk blocks, so that a
 * new member starts quickly. Startup zero-fills the part that the first commands need, and the syncer thread fills the
 * rest. The writer (the thread that appends records) stays below {@link Segments#filledLimit}.
 *
 * <pre>
 *   [ header | records | zeros with disk blocks | zeros that may lack blocks ]
 *                      ^ tail                   ^ filledLimit                ^ segment length
 * </pre>
 * The second segment is created only after the first is filled. So after a crash, disk blocks can be missing only if
 * the journal has just one segment. The next startup fills that segment again from the tail.
 * <p>
 * In a {@linkplain Storage#isSmall small} journal (one of many in a process), the file ends at the filled limit
 * instead, and the writer extends it ({@link GrowingSegment}). A small journal that closes a segment early continues in
 * a new short file, called the <em>successor</em>.
 */
final class FirstSegment
{
    /** How far to fill ahead of the writer. This exceeds the longest batch in the default configuration. */
    private static final int MAX_AHEAD_LENGTH = 4 << 20;

    private static final int STEPS_AHEAD = 4;

    private final Storage storage;
    private final Segments segments;
    private final boolean isForced;
    private final int aheadLength;

    FirstSegment(final Storage storage, final Segments segments, final Durability durability)
    {
        this.storage = storage;
        this.segments = segments;
        this.isForced = durability == Durability.FLUSHED;
        this.aheadLength = Math.min(MAX_AHEAD_LENGTH, segments.segmentLength() >> 1);
    }

    /** Creates the file in a new directory. Its length, header and name are durable when this returns. */
    void createFirst(final Incarnation incarnation)
    {
        final int length = segments.segmentLength();
        final String name = SegmentDescriptor.nameOf(segments.nextBasePosition());
        final int fileLength = storage.isSmall() ? GrowingSegment.firstLength(length) : length;
        requireSpace(storage.hasSpaceFor(fileLength) && create(incarnation, fileLength), name);
        segments.found(name);
        onFound(fileLength, true);
    }

    /**
     * Creates a successor: the short file in which the writer continues after it closes its segment early. Returns
     * false if the disk is full.
     */
    boolean makeSuccessor(final Incarnation incarnation)
    {
        final long position = segments.nextBasePosition();
        final int fileLength = GrowingSegment.firstLength(segments.segmentLength());
        if (!create(incarnation, fileLength))
        {
            return false;
        }
        final GrowingSegment successor = new GrowingSegment(storage, segments, position, fileLength);
        // Publish the successor before adding its file, so that the writer cannot mistake it for a full-length segment.
        segments.offer(successor);
        segments.add(new Segment(successor.name, storage.openGrowing(successor.name, segments.segmentLength())));
        return true;
    }

    private boolean create(final Incarnation incarnation, final int fileLength)
    {
        final long position = segments.nextBasePosition();
        final int format = storage.isSmall() ? SegmentDescriptor.GROWING_FORMAT : SegmentDescriptor.FORMAT_VERSION;
        final Storage.NewFile made =
            storage.create(SegmentDescriptor.NEW_NAME, fileLength, SegmentAllocator.PIECE_LENGTH);
        if (!made.begin(SegmentDescriptor.header(format, position, segments.segmentLength(), incarnation)) ||
            storage.isSmall() && !made.fill(fileLength))
        {
            return false;
        }
        made.finish();
        SegmentDescriptor.forceNewHeader(storage);
        if (!storage.rename(SegmentDescriptor.NEW_NAME, SegmentDescriptor.nameOf(position)))
        {
            return false;
        }
        storage.forceDirectory();
        return true;
    }

    /**
     * Prepares the last file for filling, once startup has found the tail. There may be a successor after the tail's
     * segment, if the member stopped before the writer's move to it was durable. In that case, this method deletes all
     * files after the tail's segment, because the writer continues in that segment, and only the last file can grow.
     */
    void onRecovered(final SegmentView scanned, final long tailPosition)
    {
        final long end = (tailPosition & -segments.segmentLength()) + segments.segmentLength();
        boolean isSuccessorUnused = false;
        for (Segment later = scanned.at(end); later != null; later = scanned.after(later))
        {
            isSuccessorUnused |= SegmentDescriptor.beganShort(later.buffer);
        }
        while (isSuccessorUnused && segments.contains(end))
        {
            scanned.close();
            storage.delete(SegmentDescriptor.nameOf(lastBasePosition()));
            storage.forceDirectory();
            segments.forgetLast();
        }
        final Segment last = scanned.at(lastBasePosition());
        onFound(last.length, segments.count() == 1 || SegmentDescriptor.beganShort(last.buffer));
    }

    /**
     * Fills the {@link Holes} of files that have grown, from a durable position on. It omits the part of the last file
     * after the tail, for which the journal can wait.
     */
    void fillHoles(final SegmentView scanned, final long durablePosition, final long tailPosition)
    {
        for (Segment segment = scanned.at(durablePosition); segment != null; segment = scanned.after(segment))
        {
            if (SegmentDescriptor.beganShort(segment.buffer))
            {
                final long from = Math.max(durablePosition, segment.basePosition);
                final boolean isLast = segment.basePosition == lastBasePosition();
                Holes.fill(storage, segment, segment.offset(from),
                    isLast ? (int)(tailPosition - segment.basePosition) : segment.length);
            }
        }
    }

    private void onFound(final int lastFileLength, final boolean mayLackBlocks)
    {
        if (lastFileLength < segments.segmentLength())
        {
            new GrowingSegment(storage, segments, lastBasePosition(), lastFileLength).begin();
        }
        else if (mayLackBlocks)
        {
            segments.filledLimit(lastBasePosition());
        }
    }

    private long lastBasePosition()
    {
        return segments.nextBasePosition() - segments.segmentLength();
    }

    /**
     * Zero-fills the segment from a position on, and returns whether there was anything to fill. Startup calls this
     * before it stores into the mapping, because on a full disk a store into a page without a block kills the process.
     */
    boolean fillFrom(final long position)
    {
        if (isFilled() || !segments.contains(position))
        {
            return false;
        }
        final String name = SegmentDescriptor.nameOf(lastBasePosition());
        final int offset = (int)(position - lastBasePosition());
        final boolean isShort = segments.growing() != null;
        final int length = isShort ? (int)(segments.filledLimit() - position) : segments.segmentLength() - offset;
        requireSpace(Holes.zero(storage, name, offset, length), name);
        if (!isShort)
        {
            segments.filledLimit(Segments.ALL_FILLED);
        }
        return true;
    }

    /**
     * Zero-fills the space for the first commands, before the writer starts. The file must contain only zeros after the
     * tail.
     */
    void fillForStart(final long tailPosition)
    {
        if (!segments.contains(tailPosition))
        {
            segments.filledLimit(Segments.ALL_FILLED);
        }
        if (!isFilled() && segments.growing() == null)
        {
            segments.filledLimit(tailPosition);
            // A small journal starts even without space, so that a full disk does not keep its node from recovering.
            requireSpace(fill(tailPosition) || storage.isSmall(), segments.at(tailPosition).name);
        }
    }

    boolean isFilled()
    {
        return segments.filledLimit() == Segments.ALL_FILLED;
    }

    /** Fills the next part on the syncer thread. Returns false if the disk is full. */
    boolean fill(final long tailPosition)
    {
        final long from = segments.filledLimit();
        final Segment segment = segments.at(from);
        final long wanted = Math.max(from + aheadLength / STEPS_AHEAD, tailPosition + aheadLength);
        final GrowingSegment growing = segments.growing();
        final long limit = Math.min(growing == null ? segment.limit() : growing.wantedLimit(), wanted);
        final int length = (int)(limit - from);
        if (!storage.fill(segment.name, segment.offset(from), length, SegmentAllocator.PIECE_LENGTH))
        {
            return false;
        }
        // Sync a file that reaches its full length, even if records are not synced. The length must be durable before
        // the next segment exists, or startup would reject this file as truncated.
        if (isForced || limit == segment.limit() && (growing != null || storage.isSmall()))
        {
            segment.force(from, limit);
        }
        segments.filledLimit(limit == segment.limit() ? Segments.ALL_FILLED : limit);
        if (growing != null)
        {
            growing.onFilled(limit);
        }
        return true;
    }

    private void requireSpace(final boolean hasRoom, final String name)
    {
        if (!hasRoom)
        {
            throw new StorageFault(name, "there is not enough disk space for a segment of " + segments.segmentLength() +
                " bytes (" + storage.refusal() + "): free some space and restart.");
        }
    }
}
