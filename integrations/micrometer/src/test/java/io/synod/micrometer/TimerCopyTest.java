// SPDX-License-Identifier: Apache-2.0
package io.synod.micrometer;

import java.util.Arrays;
import java.util.concurrent.TimeUnit;

import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.distribution.CountAtBucket;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

class TimerCopyTest
{
    private static final long[] LIMITS_NS = {1_000_000, 10_000_000, 100_000_000};

    private final Timer timer = Timer.builder("times").serviceLevelObjectives(TimerCopy.buckets(LIMITS_NS))
        .register(new SimpleMeterRegistry());
    private final TimerCopy copy = new TimerCopy(LIMITS_NS, new long[] {5, 5, 5, 5}, 1);

    private double[] recorded()
    {
        return Arrays.stream(timer.takeSnapshot().histogramCounts()).mapToDouble(CountAtBucket::count).toArray();
    }

    @Test
    void whatWasBeforeDoesNotCount()
    {
        copy.follow(timer, new long[] {5, 5, 5, 5}, 1);

        assertEquals(0, timer.count());
    }

    @Test
    void bucketsAndSumAreThoseOfTheNode()
    {
        // 0.4 and 0.6 ms, 7 ms.
        copy.follow(timer, new long[] {7, 8, 8, 8}, 1.008);
        // 20 ms.
        copy.follow(timer, new long[] {7, 8, 9, 9}, 1.028);

        assertArrayEquals(new double[] {2, 3, 4}, recorded());
        assertEquals(4, timer.count());
        assertEquals(28, timer.totalTime(TimeUnit.MILLISECONDS), 0.001);
    }

    @Test
    void timesBehindTheLastLimitHaveTheirLength()
    {
        // 0.5 ms and 3 s.
        copy.follow(timer, new long[] {6, 6, 6, 7}, 4.0005);

        assertArrayEquals(new double[] {1, 1, 1}, recorded());
        assertEquals(3_000.5, timer.totalTime(TimeUnit.MILLISECONDS), 0.001);
    }
}
