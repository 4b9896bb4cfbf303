// SPDX-License-Identifier: Apache-2.0
package io.synod.micrometer;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;

import io.micrometer.core.instrument.Timer;

/**
 * Copies a histogram of the node into a Micrometer timer. The histogram does not keep individual durations. So each
 * update records synthetic durations that have the same count, buckets and sum as the histogram's new samples.
 */
final class TimerCopy
{
    private static final double NANOS = 1_000_000_000;

    private final long[] limitsNs;
    /** The cumulative bucket counts that were already recorded, or that predate the timer. */
    private final long[] counts;
    private double sumNs;

    /**
     * Starts from the histogram's current state. {@code limitsNs} are the buckets' upper limits in ascending order; one
     * more bucket, without a limit, follows them. {@code counts} has a cumulative count for each bucket.
     */
    TimerCopy(final long[] limitsNs, final long[] counts, final double sumSeconds)
    {
        this.limitsNs = limitsNs.clone();
        this.counts = counts.clone();
        sumNs = sumSeconds * NANOS;
    }

    static Duration[] buckets(final long... limitsNs)
    {
        return LongStream.of(limitsNs).mapToObj(Duration::ofNanos).toArray(Duration[]::new);
    }

    /** Records the samples that were added since the last call. */
    void follow(final Timer timer, final long[] newCounts, final double newSumSeconds)
    {
        final long[] added = new long[counts.length];
        double minSumNs = 0;
        double maxSumNs = 0;
        for (int bucket = 0; bucket < added.length; bucket++)
        {
            added[bucket] = newCounts[bucket] - counts[bucket] -
                (bucket == 0 ? 0 : newCounts[bucket - 1] - counts[bucket - 1]);
            minSumNs += (double)added[bucket] * minNs(bucket);
            maxSumNs += (double)added[bucket] * maxNs(bucket);
        }
        // Place all samples at the same relative position in their buckets, chosen so that their sum is correct.
        final double unassignedNs = newSumSeconds * NANOS - sumNs - minSumNs;
        final double rangeNs = maxSumNs - minSumNs;
        final double fraction = rangeNs > 0 ? Math.min(1, Math.max(0, unassignedNs / rangeNs)) : 0;
        final long unboundedCount = added[limitsNs.length];
        final double excessNs = unboundedCount == 0 ? 0 : Math.max(0, unassignedNs - rangeNs) / unboundedCount;
        for (int bucket = 0; bucket < added.length; bucket++)
        {
            final long ns = minNs(bucket) + (long)(fraction * (maxNs(bucket) - minNs(bucket))) +
                (bucket == limitsNs.length ? (long)excessNs : 0);
            for (long i = 0; i < added[bucket]; i++)
            {
                timer.record(ns, TimeUnit.NANOSECONDS);
            }
            sumNs += (double)added[bucket] * ns;
            counts[bucket] = newCounts[bucket];
        }
    }

    private long minNs(final int bucket)
    {
        return bucket == 0 ? 0 : limitsNs[bucket - 1] + 1;
    }

    /**
     * Returns a bucket's upper bound. For the last bucket, which has none, returns the lower bound: {@link #follow}
     * lengthens that bucket's samples only if the other buckets cannot make up the histogram's sum.
     */
    private long maxNs(final int bucket)
    {
        return bucket == limitsNs.length ? minNs(bucket) : limitsNs[bucket];
    }
}
