// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

/**
 * Tracks the unsynced zeros of <em>lazy</em> segments, which a journal creates under {@linkplain SyncLoad heavy load}.
 * Such zeros reserve disk space, but records replace them in the page cache, so each byte reaches the disk once. In
 * return, each fsync must allocate blocks. So when the load ends, the syncer thread syncs the remaining zeros.
 * <p>
 * A power failure leaves holes in place of unsynced blocks. A hole reads as zeros, which is all that {@link Recovery}
 * needs, but it reserves no space until {@link #fillHoles} has run.
 */
final class LazyZeros
{
    /** An empty file that exists while zeros may be unsynced. */
    static final String MARKER_NAME = "unsynced";

    /** The pause between two steps, which leaves most of the disk's time to the records. */
    static final long PAUSE_NS = 20_000_000L;

    final SyncLoad load;
    private final Storage storage;
    private final Segments segments;

    /** All unsynced zeros are in {@code [from, limit)}. */
    private long from;
    private long limit;
    private boolean isMarked;
    private long nextStepNs = Long.MIN_VALUE;

    LazyZeros(final Storage storage, final Segments segments, final boolean isForced)
    {
        this.storage = storage;
        this.segments = segments;
        this.load = new SyncLoad(segments.segmentLength());
        isMarked = storage.exists(MARKER_NAME);
        from = segments.sharedFrom();
        limit = isMarked && isForced ? segments.nextBasePosition() : 0;
    }

    /** Called after each fsync of records. */
    void onSynced(final long syncedLimit)
    {
        from = Math.max(from, syncedLimit);
    }

    /** Decides whether the next segment is lazy. */
    boolean tryBegin()
    {
        final long base = segments.nextBasePosition();
        final long newFrom = from < limit ? from : base;
        final long newLimit = base + segments.segmentLength();
        if (!load.isHeavy() || !storage.mayLeaveUnsynced(newLimit - newFrom) || !tryMark())
        {
            return false;
        }
        from = newFrom;
        limit = newLimit;
        return true;
    }

    private boolean tryMark()
    {
        if (!isMarked)
        {
            final Storage.NewFile marker = storage.create(MARKER_NAME, 0, Holes.SECTOR_LENGTH);
            if (!marker.fill(0))
            {
                return false;
            }
            marker.finish();
            storage.forceDirectory();
            isMarked = true;
        }
        return true;
    }

    /** Once the load has ended, syncs one step of zeros, or finally deletes the marker. Returns 0 if it did nothing. */
    int work(final long tailPosition, final long nowNs)
    {
        load.onTime(nowNs);
        if (isMarked && from >= limit)
        {
            storage.delete(MARKER_NAME);
            isMarked = false;
            return 1;
        }
        final boolean isDue = nowNs >= nextStepNs || from - tailPosition < SegmentAllocator.STEP_LENGTH / 2;
        if (!isMarked || load.isHeavy() || !isDue || !segments.contains(from))
        {
            return 0;
        }
        final Segment segment = segments.at(from);
        final long stepLimit = Math.min(segment.limit(), from + SegmentAllocator.STEP_LENGTH);
        segment.force(from, stepLimit);
        from = stepLimit;
        nextStepNs = nowNs + PAUSE_NS;
        return 1;
    }

    /**
     * Reserves space for all {@link Holes} of lazy segments, before startup stores into a mapping. Holes may also lie
     * before the tail: in padding, and in a body that consists of zeros.
     */
    static void fillHoles(final Storage storage, final SegmentView segments, final long durablePosition)
    {
        if (!storage.exists(MARKER_NAME))
        {
            return;
        }
        if (storage.exists(SegmentDescriptor.NEW_NAME))
        {
            // The holes may need its space.
            storage.delete(SegmentDescriptor.NEW_NAME);
        }
        for (Segment segment = segments.at(durablePosition); segment != null; segment = segments.after(segment))
        {
            final int offset = segment.offset(Math.max(durablePosition, segment.basePosition));
            Holes.fill(storage, segment, offset, segment.length);
        }
    }
}
