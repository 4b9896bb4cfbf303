// SPDX-License-Identifier: Apache-2.0
package io.synod.retention;

/**
 * Estimates how fast a log's disk usage grows, over several minutes. Periodic truncation makes usage a sawtooth, so
 * this class compares the peak usage in the first and second half of that period. The two peaks are equal if truncation
 * keeps up.
 */
public final class DiskGrowth
{
    /** The result while there are not enough measurements. */
    public static final long UNKNOWN = -1;

    /** The number of measurements used: 10 minutes at one every 5 s. */
    static final int WINDOW = 120;

    /** Number of measurements before there is a result: 2 minutes. */
    static final int KNOWN_FROM = 24;

    private static final double NS_PER_SECOND = 1e9;

    private final long[] timesNs = new long[WINDOW];
    private final long[] appended = new long[WINDOW];
    private final long[] used = new long[WINDOW];
    private long count;

    /** Adds a measurement: the total bytes ever appended, and the current size of the log and its snapshots. */
    public void add(final long nowNs, final long appendedBytes, final long usedBytes)
    {
        final int i = (int)(count % WINDOW);
        timesNs[i] = nowNs;
        appended[i] = appendedBytes;
        used[i] = usedBytes;
        count++;
    }

    private long appendedPerSecond()
    {
        final long first = first();
        return perSecond(at(appended, count - 1) - at(appended, first), first);
    }

    private long usedPerSecond()
    {
        if (count < KNOWN_FROM)
        {
            return UNKNOWN;
        }
        final long first = first();
        final long middle = first + (count - first) / 2;
        return perSecond(peak(middle, count) - peak(first, middle), middle - 1);
    }

    /**
     * How fast the disk fills up, in bytes per second; {@link #UNKNOWN} at first. It is 0 if the log will be truncated
     * before the disk is full. {@code retention} is null if the log is never truncated. {@code logLength} is the log's
     * current size.
     */
    public long filledPerSecond(final RetentionConfig retention, final long logLength, final long freeBytes)
    {
        final long usedPerSecond = usedPerSecond();
        if (retention == null || usedPerSecond <= 0)
        {
            return usedPerSecond;
        }
        final long greatestLength = retention.greatestLength(appendedPerSecond());
        return logLength <= greatestLength && greatestLength - logLength < freeBytes ? 0 : usedPerSecond;
    }

    /** The size in bytes that the log reaches before it is truncated; 0 if the retention is null (no truncation). */
    public long greatestLength(final RetentionConfig retention)
    {
        return retention == null ? 0 : retention.greatestLength(count == 0 ? 0 : appendedPerSecond());
    }

    private long first()
    {
        return Math.max(0, count - WINDOW);
    }

    private long peak(final long from, final long limit)
    {
        long peak = 0;
        for (long i = from; i < limit; i++)
        {
            peak = Math.max(peak, at(used, i));
        }
        return peak;
    }

    private long perSecond(final long bytes, final long since)
    {
        final long elapsedNs = Math.max(1, at(timesNs, count - 1) - at(timesNs, since));
        return Math.max(0, (long)(bytes * NS_PER_SECOND / elapsedNs));
    }

    private static long at(final long[] values, final long i)
    {
        return values[(int)(i % WINDOW)];
    }
}
