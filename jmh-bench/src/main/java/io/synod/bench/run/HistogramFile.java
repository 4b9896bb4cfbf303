// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

import org.HdrHistogram.Histogram;
import org.HdrHistogram.HistogramLogWriter;

/**
 * Writes the latencies of all runs as an HdrHistogram log, in nanoseconds. The tag {@code synod.latency-1.round-2} is
 * Synod's second run of the case that is plotted in {@code latency-1.svg}.
 */
final class HistogramFile
{
    private HistogramFile()
    {
    }

    static void write(
        final Path file, final List<Case> cases, final List<String> contenders, final List<Result> results)
        throws IOException
    {
        try (PrintStream out = new PrintStream(Files.newOutputStream(file), false, StandardCharsets.UTF_8))
        {
            final HistogramLogWriter writer = new HistogramLogWriter(out);
            writer.outputLegend();
            for (final Case row : cases)
            {
                final String name = ".latency-" + (cases.indexOf(row) + 1) + ".round-";
                for (final String contender : contenders)
                {
                    Table.of(row, contender, results).forEach(result -> write(writer, contender + name, result));
                }
            }
        }
    }

    private static void write(final HistogramLogWriter writer, final String name, final Result result)
    {
        final Histogram latencies = result.latencies();
        latencies.setTag(name + result.round());
        latencies.setStartTimeStamp(0);
        latencies.setEndTimeStamp(TimeUnit.SECONDS.toMillis(result.spec().load().seconds()));
        writer.outputIntervalHistogram(latencies);
    }
}
