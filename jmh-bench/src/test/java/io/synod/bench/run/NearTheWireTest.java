// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run;

import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

import io.synod.bench.load.Load;
import io.synod.bench.system.ClusterSetup.FailOver;

import static org.junit.jupiter.api.Assertions.assertEquals;

/**
 * Short runs beside the bare Aeron round: fails when Synod has lost a third of its rate, or its median takes a third
 * longer, in each of three. Only ratios count, so that a slower machine does not matter. Only in the long form.
 * {@code docs/reference/performance.md} has the figures of long runs.
 */
@Tag("slow")
final class NearTheWireTest
{
    /** Of bare Aeron's, in such short runs in a slow hour; in others Synod is ahead. */
    private static final double USUAL_RATE = 1.0;
    private static final double USUAL_P50 = 1.5;

    /** In a slow hour compilers are busy for ten seconds, and longer with Synod than with bare Aeron. */
    private static final int WARM_UP_SECONDS = 14;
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

    /** As {@code bench} has it. */
    private static final int MTU_LENGTH = 8192;

    private static final Case ONE = row(Load.closed(100, WARM_UP_SECONDS, SECONDS));
    private static final Case MANY = row(new Load(Load.Kind.WINDOW, SHORT, 1024, 0, WARM_UP_SECONDS, SECONDS));

    private static final List<String> BOTH = List.of("synod", "aeron");

    @TempDir
    private Path directory;

    private static Case row(final Load load)
    {
        return new Case(load, false, MTU_LENGTH, FailOver.DEFAULT);
    }

    @Test
    void synodIsNotMuchFurtherFromTheWireThanItWas()
    {
        Assumptions.assumeTrue(Boolean.getBoolean("synod.long"), "it takes one and a half minutes");
        List<Case> left = List.of(ONE, MANY);
        String found = "";
        for (int i = 0; i < TRIES && !left.isEmpty(); i++)
        {
            // Only what was worse is tried again.
            final Comparison comparison = compare(left, directory.resolve("try-" + i));
            left = left.stream().filter(each -> !whatIsWorse(each, comparison).isEmpty()).toList();
            found = left.stream().map(each -> whatIsWorse(each, comparison)).collect(Collectors.joining("; "));
        }
        assertEquals("", found);
    }

    private static Comparison compare(final List<Case> cases, final Path out)
    {
        final Options options = CommandLine.populateCommand(
            new Options(), "--against", "aeron", "--out", out.toString());
        options.bench.check();
        final Comparison comparison = new Comparison(
            options.bench, BOTH, new PrintWriter(System.out, true, StandardCharsets.UTF_8));
        comparison.run(cases, 1);
        return comparison;
    }

    private static String whatIsWorse(final Case row, final Comparison comparison)
    {
        if (row.equals(MANY))
        {
            final double rate = ratio(Metric.RATE, row, comparison);
            return rate >= USUAL_RATE * LOST ? "" :
                "commands/s are " + rate + " of bare Aeron's, were " + USUAL_RATE;
        }
        final double p50 = ratio(Metric.P50, row, comparison);
        return p50 <= USUAL_P50 * WORSE ? "" : "p50 is " + p50 + " of bare Aeron's, was " + USUAL_P50;
    }

    private static double ratio(final Metric metric, final Case row, final Comparison comparison)
    {
        return metric.median(Table.of(row, "synod", comparison.results())) /
            metric.median(Table.of(row, "aeron", comparison.results()));
    }

    /** As a command line gives them. */
    private static final class Options
    {
        @CommandLine.Mixin
        private BenchOptions bench;
    }
}
