// SPDX-License-Identifier: Apache-2.0
package io.synod.bench;

import java.lang.management.ManagementFactory;

import com.sun.management.ThreadMXBean;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The suite is not run by the build, so this keeps the benchmark in step with the feed and the subscriber. */
final class SubscriberBenchmarkTest
{
    private static final int ENTRIES = 10_000;

    @ParameterizedTest
    @ValueSource(ints = {1, 64})
    void eachInvocationDeliversOneEntryWithoutAllocating(final int commands)
    {
        final ThreadMXBean threads = (ThreadMXBean)ManagementFactory.getThreadMXBean();
        final SubscriberBenchmark benchmark = new SubscriberBenchmark();
        benchmark.commands = commands;
        benchmark.subscribe();
        assertEquals(100L * commands * ENTRIES, deliver(benchmark));

        final long before = threads.getCurrentThreadAllocatedBytes();
        deliver(benchmark);
        final long allocated = threads.getCurrentThreadAllocatedBytes() - before;

        // The smallest object has 16 bytes. The JVM itself allocates a little when it compiles a method.
        assertTrue(allocated < 8L * ENTRIES, () -> allocated + " bytes for " + ENTRIES + " entries");
    }

    private static long deliver(final SubscriberBenchmark benchmark)
    {
        long bytes = 0;
        for (int i = 0; i < ENTRIES; i++)
        {
            bytes = benchmark.deliver();
        }
        return bytes;
    }
}
