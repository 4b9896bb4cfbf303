// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

/**
 * Access of one thread to the segments. Old ones are mapped for this thread alone, a few at a time, so that no other
 * thread can unmap them while they are read. The writer and the syncer share the mappings of the last ones
 * ({@link Segments}). All mappings of a file show the same bytes.
 */
final class SegmentView implements AutoCloseable
{
    /** Maps a file. */
    @FunctionalInterface
    interface Opener
    {
        Segment open(String name);
    }

    private static final long NONE = -1;

    private final Segments segments;
    private final Opener opener;
    private final int shift;

    /** The private mappings; null for each that is not used. */
    private final Segment[] own;

    /** When each of them was last used, as a value of {@link #useCount}. */
    private final long[] uses;

    private long useCount;

    /** Position from which on the shared mappings are used. */
    private long sharedFrom = Long.MAX_VALUE;

    private long lastNumber = NONE;
    private Segment last;

    /** Creates a view without shared mappings. */
    SegmentView(final Segments segments, final Opener opener, final int capacity)
    {
        this.segments = segments;
        this.opener = opener;
        this.shift = Integer.numberOfTrailingZeros(segments.segmentLength());
        this.own = new Segment[capacity];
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
     * The segment that contains a position; null if there is none, or if it is truncated. The next call may unmap it.
     */
    Segment at(final long position)
    {
        return position >> shift == lastNumber ? last : find(position);
    }

    /** The segment after one, whose file may be short; null if there is none. */
    Segment after(final Segment segment)
    {
        return at(endOf(segment));
    }

    /** Where the next segment begins: beyond {@link Segment#limit} if the file is short. */
    long endOf(final Segment segment)
    {
        return segment.basePosition + (1L << shift);
    }

    /** The files that this view maps. */
    Segments files()
    {
        return segments;
    }

    boolean isGrownByWriter()
    {
        return segments.isGrownByWriter();
    }

    /** Tries to raise {@link #filledLimit} to a position now. For the writer. */
    boolean grow(final long neededLimit)
    {
        return segments.growing() != null && segments.growing().grow(neededLimit);
    }

    /** The limit up to which the writer may append, exclusive. */
    long filledLimit()
    {
        return segments.filledLimit();
    }

    /**
     * From now on uses the shared mappings from this position on, and no others of them. For the writer and the syncer.
     */
    void shareFrom(final long position)
    {
        sharedFrom = position;
        forgetLast();
    }

    /**
     * To be called when the writer goes on to another segment. It goes on using the shared mappings of as many older
     * segments as it may have private mappings. Those that it stops using now are released only at the next call,
     * because one of them may contain the entry that is being appended.
     */
    void moveOn(final long basePosition)
    {
        segments.keepFrom(sharedFrom);
        shareFrom(Math.max(sharedFrom, basePosition - ((long)own.length << shift)));
    }

    /**
     * Gives up the mappings of truncated segments: their files take room on the disk as long as they are mapped. Nobody
     * may use an entry in them any more.
     */
    private void releaseBefore(final long position)
    {
        for (int i = 0; i < own.length; i++)
        {
            if (own[i] != null && own[i].basePosition < position)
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

    /** As {@link #releaseBefore}, with the shared mappings. For the writer. */
    void truncate(final long position)
    {
        releaseBefore(position);
        if (position > sharedFrom)
        {
            shareFrom(position);
            segments.keepFrom(position);
        }
    }

    /** Forces a range of positions, across segments. */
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

    /** Forces a range of positions, whether or not the system takes it for written. */
    void forceAnew(final long from, final long limit)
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

    /**
     * Forces the headers of all segments from a position on: at {@link Durability#WRITTEN} they are not forced before.
     */
    void forceHeadersAnew(final long from)
    {
        for (Segment segment = at(from); segment != null; segment = after(segment))
        {
            segment.rewrite(segment.basePosition, segment.firstRecord());
            segment.force(segment.basePosition, segment.firstRecord());
        }
    }

    /** Unmaps the private mappings. */
    @Override
    public void close()
    {
        forgetLast();
        for (int i = 0; i < own.length; i++)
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
        for (int i = 0; i < own.length; i++)
        {
            if (own[i] != null && own[i].basePosition == basePosition)
            {
                uses[i] = ++useCount;
                return own[i];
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
            own[oldest] = opener.open(SegmentDescriptor.nameOf(basePosition));
        }
        catch (final StorageFault ex)
        {
            if (basePosition >= segments.firstPosition())
            {
                throw ex;
            }
            // It was removed at this moment.
            return null;
        }
        finally
        {
            if (own[oldest] == null)
            {
                segments.unmapped(basePosition);
            }
        }
        uses[oldest] = ++useCount;
        return own[oldest];
    }

    private void release(final int i)
    {
        final Segment released = own[i];
        own[i] = null;
        uses[i] = 0;
        if (released != null)
        {
            released.close();
            segments.unmapped(released.basePosition);
        }
    }
}
