// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

/**
 * Gives one thread access to a journal's segments. The view maps old segments privately, a few at a time, so that no
 * other thread can unmap them during a read. For the newest segments, the views of the writer and syncer threads use
 * the shared mappings in {@link Segments} instead. All mappings of a file show the same bytes.
 */
final class SegmentView implements AutoCloseable
{
    @FunctionalInterface
    interface Opener
    {
        Segment open(String name);
    }

    private static final long NONE = -1;

    private final Segments segments;
    private final Opener opener;
    private final int shift;

    /** The private mappings, with null in unused cells. */
    private final Segment[] privateMappings;

    /** When each private mapping was last used, as a value of {@link #useCount}. */
    private final long[] uses;

    private long useCount;

    /** Segments from this position on are accessed through the shared mappings. */
    private long sharedFrom = Long.MAX_VALUE;

    private long lastNumber = NONE;
    private Segment last;

    SegmentView(final Segments segments, final Opener opener, final int capacity)
    {
        this.segments = segments;
        this.opener = opener;
        this.shift = Integer.numberOfTrailingZeros(segments.segmentLength());
        this.privateMappings = new Segment[capacity];
        this.uses = new long[capacity];
    }

    /** Creates a view for the writer or the syncer. */
    static SegmentView sharing(final Segments segments, final Opener opener, final int capacity)
    {
        final SegmentView view = new SegmentView(segments, opener, capacity);
        view.shareFrom(segments.sharedFrom());
        return view;
    }

    /**
     * Returns the segment that contains a position, or null if there is none or it is truncated. The next call may
     * unmap the returned segment.
     */
    Segment at(final long position)
    {
        return position >> shift == lastNumber ? last : find(position);
    }

    /** Returns the segment after the given one, or null if there is none. The given segment's file may be short. */
    Segment after(final Segment segment)
    {
        return at(endOf(segment));
    }

    /** Returns where the next segment begins, which is beyond {@link Segment#limit} if the file is short. */
    long endOf(final Segment segment)
    {
        return segment.basePosition + (1L << shift);
    }

    /** Switches to private mappings for segments before this position. Only the writer and syncer threads call this. */
    void shareFrom(final long position)
    {
        sharedFrom = position;
        forgetLast();
    }

    /**
     * Called when the writer moves to another segment. The view keeps using the shared mappings of the last {@code
     * capacity} segments. A mapping that drops out of that range is released only at the next call, because the entry
     * that is being appended may be copied from it.
     */
    void onRollOver(final long basePosition)
    {
        segments.keepFrom(sharedFrom);
        shareFrom(Math.max(sharedFrom, basePosition - ((long)privateMappings.length << shift)));
    }

    /**
     * Unmaps truncated segments, whose disk space is not freed while they are mapped. The caller must no longer use any
     * entry in them.
     */
    private void releaseBefore(final long position)
    {
        for (int i = 0; i < privateMappings.length; i++)
        {
            if (privateMappings[i] != null && privateMappings[i].basePosition < position)
            {
                forgetLast();
                release(i);
            }
        }
    }

    void releaseTruncated()
    {
        releaseBefore(segments.neededFrom());
    }

    /** Like {@link #releaseBefore}, but also releases the shared mappings. Writer thread only. */
    void truncate(final long position)
    {
        releaseBefore(position);
        if (position > sharedFrom)
        {
            shareFrom(position);
            segments.keepFrom(position);
        }
    }

    /** Syncs a range of positions, across segments. */
    void force(final long from, final long limit)
    {
        long position = from;
        while (position < limit)
        {
            final Segment segment = at(position);
            segment.force(position, limit);
            position = endOf(segment);
        }
    }

    /** Rewrites and syncs a range of positions, whether or not the operating system considers its pages clean. */
    void forceAgain(final long from, final long limit)
    {
        long position = from;
        while (position < limit)
        {
            final Segment segment = at(position);
            segment.rewrite(position, limit);
            segment.force(position, limit);
            position = endOf(segment);
        }
    }

    /** Rewrites and syncs the segment headers from a position on, which {@link Durability#WRITTEN} leaves unsynced. */
    void forceHeadersAgain(final long from)
    {
        for (Segment segment = at(from); segment != null; segment = after(segment))
        {
            segment.rewrite(segment.basePosition, segment.firstRecord());
            segment.force(segment.basePosition, segment.firstRecord());
        }
    }

    @Override
    public void close()
    {
        forgetLast();
        for (int i = 0; i < privateMappings.length; i++)
        {
            release(i);
        }
    }

    private void forgetLast()
    {
        lastNumber = NONE;
        last = null;
    }

    private Segment find(final long position)
    {
        if (!segments.contains(position))
        {
            return null;
        }
        last = position >= sharedFrom ? segments.at(position) : ownAt(position >> shift << shift);
        lastNumber = last == null ? NONE : position >> shift;
        return last;
    }

    private Segment ownAt(final long basePosition)
    {
        int oldest = 0;
        for (int i = 0; i < privateMappings.length; i++)
        {
            if (privateMappings[i] != null && privateMappings[i].basePosition == basePosition)
            {
                uses[i] = ++useCount;
                return privateMappings[i];
            }
            if (uses[i] < uses[oldest])
            {
                oldest = i;
            }
        }
        forgetLast();
        release(oldest);
        if (!segments.map(basePosition))
        {
            return null;
        }
        try
        {
            privateMappings[oldest] = opener.open(SegmentDescriptor.nameOf(basePosition));
        }
        catch (final StorageFault ex)
        {
            if (basePosition >= segments.firstPosition())
            {
                throw ex;
            }
            // The segment was removed concurrently.
            return null;
        }
        finally
        {
            if (privateMappings[oldest] == null)
            {
                segments.unmapped(basePosition);
            }
        }
        uses[oldest] = ++useCount;
        return privateMappings[oldest];
    }

    private void release(final int i)
    {
        final Segment released = privateMappings[i];
        privateMappings[i] = null;
        uses[i] = 0;
        if (released != null)
        {
            released.close();
            segments.unmapped(released.basePosition);
        }
    }
}
