// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.records;

import java.util.ArrayList;
import java.util.List;

/**
 * A sparse index of one partition's timestamps: the highest one in each of a bounded number of ranges of commands. It
 * may have gaps, and may forget anything. It keeps no running maximum, which a deleted record could spoil for good.
 * Thread-safe.
 */
final class TimeIndex
{
    /** The highest timestamp of a gap. */
    static final long UNKNOWN = Long.MAX_VALUE;

    private static final int MAX_RANGES = 1024;
    private static final int MIN_RANGE_BYTES = 256 << 10;

    /**
     * The commands from the sequence {@code from} to before {@code limit}. None has a record with a timestamp above
     * {@code highestMs}. A stored batch belongs to the range with its payload.
     *
     * @param bytes about how much a search must read to find a record in this range; 0 for a gap.
     */
    record Range(long from, long limit, long highestMs, long bytes)
    {
        boolean isGap()
        {
            return bytes == 0;
        }
    }

    private final int maxRanges;
    private final int minRangeBytes;
    /** In order, and without overlaps. */
    private final List<Range> ranges = new ArrayList<>();
    private long totalBytes;

    TimeIndex()
    {
        this(MAX_RANGES, MIN_RANGE_BYTES);
    }

    TimeIndex(final int maxRanges, final int minRangeBytes)
    {
        this.maxRanges = maxRanges;
        this.minRangeBytes = minRangeBytes;
    }

    /** The size up to which adjacent ranges are joined. It grows with the partition. */
    synchronized long rangeBytes()
    {
        return Math.max(minRangeBytes, totalBytes / maxRanges);
    }

    /** Adds a range, unless part of it is known already. */
    synchronized void add(final Range range)
    {
        int at = ranges.size();
        while (at > 0 && ranges.get(at - 1).from >= range.limit)
        {
            at--;
        }
        if (at > 0 && ranges.get(at - 1).limit > range.from)
        {
            return;
        }
        ranges.add(at, range);
        totalBytes += range.bytes;
        if (bytesWithNext(at) <= rangeBytes())
        {
            joinWithNext(at);
        }
        if (bytesWithNext(at - 1) <= rangeBytes())
        {
            joinWithNext(at - 1);
        }
        if (ranges.size() > maxRanges)
        {
            shrink(at);
        }
    }

    /** The size of a range together with the next one; the highest value unless they are adjacent. */
    private long bytesWithNext(final int at)
    {
        return at >= 0 && at + 1 < ranges.size() && ranges.get(at).limit == ranges.get(at + 1).from ?
            ranges.get(at).bytes + ranges.get(at + 1).bytes : Long.MAX_VALUE;
    }

    private void joinWithNext(final int at)
    {
        final Range first = ranges.get(at);
        final Range next = ranges.remove(at + 1);
        ranges.set(at,
            new Range(first.from, next.limit, Math.max(first.highestMs, next.highestMs), first.bytes + next.bytes));
    }

    /**
     * Joins the smallest adjacent ranges, or forgets a smaller one that lies between gaps. It keeps the newest range,
     * because the next ones will probably adjoin that.
     */
    private void shrink(final int newest)
    {
        int chosen = 0;
        long least = Long.MAX_VALUE;
        for (int at = 0; at < ranges.size(); at++)
        {
            final boolean mayForget =
                at != newest && bytesWithNext(at) == Long.MAX_VALUE && bytesWithNext(at - 1) == Long.MAX_VALUE;
            final long bytes = mayForget ? ranges.get(at).bytes : bytesWithNext(at);
            if (bytes < least)
            {
                chosen = at;
                least = bytes;
            }
        }
        if (bytesWithNext(chosen) == Long.MAX_VALUE)
        {
            totalBytes -= ranges.remove(chosen).bytes;
        }
        else
        {
            joinWithNext(chosen);
        }
    }

    /** Forgets the ranges that end before a sequence, so that the others can stay small. */
    synchronized void dropBefore(final long sequence)
    {
        while (!ranges.isEmpty() && ranges.get(0).limit <= sequence)
        {
            totalBytes -= ranges.remove(0).bytes;
        }
    }

    /** Returns the ranges and gaps that exactly cover the sequences from {@code from} to before {@code limit}. */
    synchronized List<Range> cover(final long from, final long limit)
    {
        final List<Range> cover = new ArrayList<>();
        long next = from;
        for (final Range range : ranges)
        {
            final long first = Math.max(next, range.from);
            final long end = Math.min(limit, range.limit);
            if (first < end)
            {
                if (next < first)
                {
                    cover.add(new Range(next, first, UNKNOWN, 0));
                }
                cover.add(new Range(first, end, range.highestMs, range.bytes));
                next = end;
            }
        }
        if (next < limit)
        {
            cover.add(new Range(next, limit, UNKNOWN, 0));
        }
        return cover;
    }
}
