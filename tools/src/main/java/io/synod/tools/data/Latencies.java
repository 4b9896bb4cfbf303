// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.data;

import java.util.Locale;
import java.util.concurrent.TimeUnit;

import org.HdrHistogram.Histogram;

/** Records latencies, and prints their percentiles. Not thread-safe. */
public final class Latencies
{
    private static final long LONGEST_NS = TimeUnit.HOURS.toNanos(1);
    private static final int DIGITS = 3;

    private final Histogram histogram = new Histogram(LONGEST_NS, DIGITS);

    /** Adds a latency. More than an hour counts as an hour. */
    public void add(final long nanos)
    {
        histogram.recordValue(Math.max(0, Math.min(nanos, LONGEST_NS)));
    }

    public void reset()
    {
        histogram.reset();
    }

    public long count()
    {
        return histogram.getTotalCount();
    }

    /** The 50th and 99th percentile, for a line printed each second. */
    public String brief()
    {
        return count() == 0 ? "p50 -  p99 -" : "p50 " + at(50) + "  p99 " + at(99);
    }

    public String full()
    {
        return count() == 0 ? "none" : "p50 " + at(50) + ", p90 " + at(90) + ", p99 " + at(99) + ", p99.9 " + at(99.9) +
            ", max " + text(histogram.getMaxValue());
    }

    private String at(final double percentile)
    {
        return text(histogram.getValueAtPercentile(percentile));
    }

    public static String text(final long nanos)
    {
        if (nanos < 1_000_000)
        {
            return String.format(Locale.ROOT, "%.0f us", nanos / 1e3);
        }
        return nanos < 1_000_000_000 ?
            String.format(Locale.ROOT, nanos < 10_000_000 ? "%.2f ms" : "%.0f ms", nanos / 1e6) :
            String.format(Locale.ROOT, "%.2f s", nanos / 1e9);
    }
}
