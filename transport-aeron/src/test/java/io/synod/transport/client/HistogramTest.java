// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** How long the slow ones take. */
final class HistogramTest
{
    private final long[] counts = new long[Histogram.buckets()];

    private double quantile(final double quantile)
    {
        return Histogram.quantile(counts, quantile);
    }

    @Test
    void aQuantileLiesWithinItsBucket()
    {
        final Histogram times = new Histogram();
        times.add(70_000, 90);
        times.add(20_000_000, 10);
        times.copyTo(counts);

        // From 50 to 100 us, and from 10 to 25 ms.
        assertEquals(50e-6 + 50e-6 * 50 / 90, quantile(0.5), 1e-9);
        assertEquals(10e-3 + 15e-3 * 9 / 10, quantile(0.99), 1e-9);
    }

    @Test
    void ofNothingThereIsNoneAndBehindTheLastLimitItIsThat()
    {
        assertEquals(-1, quantile(0.99));

        counts[counts.length - 1] = 1;

        assertEquals(10, quantile(0.5));
    }
}
