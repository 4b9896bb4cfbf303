// SPDX-License-Identifier: Apache-2.0
package io.synod.micrometer;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

import io.micrometer.core.instrument.Timer;

/**
 * A timer that follows a histogram of the node. What was added there since the last time is recorded here, as often, in
 * the same buckets and with the same sum; the single times are lost.
 */
final class TimerCopy
{
    private static final double NANOS = 1_000_000_000;

    private final long[] limitsNs;
    /** Of what was recorded, or had happened before there was a timer: up to each limit, and all. */
    private final long[] counts;
    private double sumNs;

    /**
     * The limits of the buckets ascend, and a last bucket behind them has none. The counts are cumulative: up to each
     * limit, and then all.
     */
    TimerCopy(final long[] limitsNs, final long[] counts, final double sumSeconds)
    {
        this.limitsNs = limitsNs.clone();
        this.counts = counts.clone();
        sumNs = sumSeconds * NANOS;
    }

    /** The same buckets, for a timer. */
    static Duration[] buckets(final long... limitsNs)
    {
        final Duration[] buckets = new Duration[limitsNs.length];
        for (int i = 0; i < buckets.length; i++)
        {
            buckets[i] = Duration.ofNanos(limitsNs[i]);
        }
        return buckets;
    }

    /** Records what is new. */
    void follow(final Timer timer, final long[] newCounts, final double newSumSeconds)
    {
        final long[] added = new long[counts.length];
        double least = 0;
        double most = 0;
        for (int bucket = 0; bucket < added.length; bucket++)
        {
            added[bucket] = newCounts[bucket] - counts[bucket] -
                (bucket == 0 ? 0 : newCounts[bucket - 1] - counts[bucket - 1]);
            least += (double)added[bucket] * leastNs(bucket);
            most += (double)added[bucket] * mostNs(bucket);
        }
        // How far from its lower limit each time lies in its bucket, if all lie equally far: then their sum is right.
        final double open = newSumSeconds * NANOS - sumNs - least;
        final double share = most > least ? Math.min(1, Math.max(0, open / (most - least))) : 0;
        final long longest = added[limitsNs.length];
        final double beyond = longest == 0 ? 0 : Math.max(0, open - (most - least)) / longest;
        for (int bucket = 0; bucket < added.length; bucket++)
        {
            final long ns = leastNs(bucket) + (long)(share * (mostNs(bucket) - leastNs(bucket))) +
                (bucket == limitsNs.length ? (long)beyond : 0);
            for (long i = 0; i < added[bucket]; i++)
            {
                timer.record(ns, TimeUnit.NANOSECONDS);
            }
            sumNs += (double)added[bucket] * ns;
            counts[bucket] = newCounts[bucket];
        }
    }

    private long leastNs(final int bucket)
    {
        return bucket == 0 ? 0 : limitsNs[bucket - 1] + 1;
    }

    /** What is longer than the last limit is taken for that, and what the sum then lacks is added. */
    private long mostNs(final int bucket)
    {
        return bucket == limitsNs.length ? leastNs(bucket) : limitsNs[bucket];
    }
}
