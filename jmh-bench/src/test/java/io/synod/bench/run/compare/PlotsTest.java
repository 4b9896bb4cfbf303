// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.compare;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.bench.load.Load;

import static org.junit.jupiter.api.Assertions.assertEquals;

final class PlotsTest
{
    private static final List<String> SYSTEMS = List.of("synod", "aeron", "aeron-cluster");

    @TempDir
    private Path out;

    @Test
    void axesSayPercentilesAndMilliseconds()
    {
        assertEquals(List.of("p50", "p90", "p99", "p99.9", "p99.99"),
            IntStream.range(0, 5).mapToObj(Plots::percentile).toList());
        assertEquals(" ", Plots.percentile(1.5), "between two places stands nothing");
        assertEquals(List.of("0.1 ms", "1 ms", "10 ms"), Stream.of(100.0, 1000.0, 10_000.0).map(Plots::time).toList());
    }

    @Test
    void eachLoadHasAPictureAndLengthsShareOne() throws Exception
    {
        write(window(32), window(1024));
        assertEquals(Set.of("latency-1.svg", "latency-2.svg", "throughput.svg"), files());
    }

    @Test
    void oneLengthAloneIsNoComparison() throws Exception
    {
        write(new Load(Load.Kind.OPEN, 100, 1024, 20_000, 1, 10, 0));
        assertEquals(Set.of("latency-1.svg"), files());
    }

    private Set<String> files() throws IOException
    {
        try (Stream<Path> files = Files.list(out))
        {
            return files.map(file -> file.getFileName().toString()).collect(Collectors.toSet());
        }
    }

    private static Load window(final int payload)
    {
        return new Load(Load.Kind.WINDOW, payload, 1024, 0, 1, 10, 0);
    }

    private void write(final Load... loads) throws Exception
    {
        final List<Case> cases = Stream.of(loads).map(load -> Fixtures.custom(load, false)).toList();
        final List<Result> results = new ArrayList<>();
        for (final Case row : cases)
        {
            SYSTEMS.forEach(name -> results.add(result(name, row, SYSTEMS.indexOf(name) + 1)));
        }
        Plots.write(out, new Results(SYSTEMS, cases, results));
    }

    /** Each is so many times slower than the first. */
    private static Result result(final String contender, final Case row, final int times)
    {
        final Histogram latencies = new Histogram(3);
        for (long micros = 70; micros < 20_000; micros += micros / 7)
        {
            latencies.recordValueWithCount(times * micros * 1000, 2_000_000_000L / (micros * micros));
        }
        return Fixtures.result(contender, row, 5_000_000L / times, latencies, Fixtures.WARM, List.of());
    }
}
