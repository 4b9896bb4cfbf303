// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.compare;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.DoublePredicate;

import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Short runs beside the bare Aeron round: fails when Synod has lost a third of its rate, or its median takes a third
 * longer, in each of three. Only ratios count, so that a slower machine does not matter. Only in the long form.
 * {@code docs/internals/benchmarks.md} explains what bounds the latency.
 */
@Tag("long-timing")
@Tag("slow")
final class NearTheWireTest
{
    /** Of bare Aeron's, in such short runs in a slow hour; in others Synod is ahead. */
    private static final double USUAL_RATE = 1.0;
    /** With full inlining, once the JIT compilers are idle. */
    private static final double USUAL_P50 = 1.9;

    private static final int SECONDS = 4;
    /** Who has become slower is so each time. An hour in which the host gives little may pass. */
    private static final int TRIES = 3;
    private static final double LOST = 2.0 / 3;
    private static final double WORSE = 4.0 / 3;

    /**
     * Of many in flight. Synod keeps what it gets and bare Aeron does not, and what new memory costs is the host's:
     * with 100 bytes the ratio was from 0.4 to 1.2 on one day, with 32 from 1.0 to 1.2.
     */
    private static final int SHORT = 32;

    @TempDir
    private Path directory;

    @Test
    void synodIsNotMuchFurtherFromTheWireThanItWas()
    {
        Assumptions.assumeTrue(Boolean.getBoolean("synod.long"), "it takes several minutes");
        assertInOneTry(Metric.P50, p50 -> p50 <= USUAL_P50 * WORSE, "latency", 100);
        assertInOneTry(Metric.RATE, rate -> rate >= USUAL_RATE * LOST, "throughput", SHORT);
    }

    private void assertInOneTry(final Metric metric, final DoublePredicate isGood, final String command, final int size)
    {
        final List<Double> ratios = new ArrayList<>();
        do
        {
            assertTrue(ratios.size() < TRIES, () -> metric + " relative to bare Aeron: " + ratios);
            final Results results = Fixtures.measure(directory.resolve(command + ratios.size()), command,
                "--against=aeron", "--payload=" + size, "--seconds=" + SECONDS, "--jvm=-Xms256m",
                "--jvm=-XX:+AlwaysPreTouch", "--jvm=-XX:+UseParallelGC", "--jvm=-XX:FreqInlineSize=400");
            final Case row = results.cases().get(0);
            ratios.add(results.median(metric, row, "synod") / results.median(metric, row, "aeron"));
        }
        while (!isGood.test(ratios.get(ratios.size() - 1)));
    }
}
