// SPDX-License-Identifier: Apache-2.0
package io.synod.micrometer;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

import io.micrometer.core.instrument.Timer;

/**
 * Copies a histogram of the node into a Micrometer timer. Each update records the new samples with the same count,
 * buckets and sum. The individual durations are not preserved.
 */
final class TimerCopy
{
    private static final double NANOS = 1_000_000_000;

    private final long[] limitsNs;
    /** The cumulative bucket counts that were already recorded, or that predate the timer. */
    private final long[] counts;
    private double sumNs;

    /**
     * The limits ascend, and are followed by one unbounded bucket. The counts are cumulative: one for each limit, and
     * then the total.
     */
    TimerCopy(final long[] limitsNs, final long[] counts, final double sumSeconds)
    {
        this.limitsNs = limitsNs.clone();
        this.counts = counts.clone();
        sumNs = sumSeconds * NANOS;
    }

    /** Converts the bucket limits for a timer. */
    static Duration[] buckets(final long... limitsNs)
    {
        final Duration[] buckets = new Duration[limitsNs.length];
        for (int i = 0; i < buckets.length; i++)
        {
            buckets[i] = Duration.ofNanos(limitsNs[i]);
        }
        return buckets;
    }

    /** Records the samples that were added since the last call. */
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
        // Place all samples at the same relative position in their buckets, chosen so that their sum is correct.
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

    /** The upper bound of a bucket. The unbounded one uses its lower bound, and the rest of the sum is added later. */
    private long mostNs(final int bucket)
    {
        return bucket == limitsNs.length ? leastNs(bucket) : limitsNs[bucket];
    }
}
