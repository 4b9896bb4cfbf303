// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.compare;

import java.util.List;

import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;

import io.synod.bench.load.Load;

import static org.junit.jupiter.api.Assertions.assertEquals;

final class TableTest
{
    private static final Case ONE = Fixtures.custom(Load.closed(100, 1, 10), false);
    private static final Case MANY =
        Fixtures.custom(new Load(Load.Kind.WINDOW, 100, 64, 0, 1, 10, 0), true);

    @Test
    void mediansSpreadAndRatios()
    {
        final List<Result> results = Fixtures.inRounds(
            result("a", ONE, 10, 1000), result("a", ONE, 20, 1000), result("a", ONE, 60, 1000),
            result("b", ONE, 40, 1000), result("b", ONE, 40, 1000), result("b", ONE, 60, 1000),
            result("a", MANY, 1, 30_000), result("b", MANY, 1, 10_000));

        final String[] lines = table(List.of("a", "b"), List.of(ONE, MANY), results);

        assertEquals("| | a | b | of b |", lines[0]);
        assertEquals("| 100 B, one in flight: p50, us | 20.0 (10.0 to 60.0) | 40.0 (40.0 to 60.0) | " +
            "0.50 (0.09 to 2.80, 542% wide) |", lines[2]);
        assertEquals("| 100 B, 64 in flight, fsync: commands/s | 3,000 | 1,000 | 3.00 |", lines[5]);
        assertEquals("| 100 B, 64 in flight, fsync: CPU s a million | 100.00 | 300.00 | 0.33 |", lines[6]);
    }

    @Test
    void nobodyIsBetterThanWhoAcknowledgedNothing()
    {
        final List<Result> results = List.of(result("synod", MANY, 1, 20_000), result("aeron-cluster", MANY, 0, 0));

        final String[] lines = table(List.of("synod", "aeron-cluster"), List.of(MANY), results);

        assertEquals("| 100 B, 64 in flight, fsync: commands/s | 2,000 | 0 | |", lines[2]);
    }

    @Test
    void whoAcknowledgedNothingIsNotFast()
    {
        final List<Result> results = List.of(result("synod", ONE, 0, 0), result("aeron-cluster", ONE, 100, 1000));

        final String[] lines = table(List.of("synod", "aeron-cluster"), List.of(ONE), results);

        assertEquals("| 100 B, one in flight: p50, us | none | 100.0 | |", lines[2]);
    }

    private static Result result(final String contender, final Case row, final long micros, final long acks)
    {
        final Histogram latencies = new Histogram(3);
        latencies.recordValueWithCount(micros * 1000, acks);
        return Fixtures.result(contender, row, acks, latencies, Fixtures.WARM, List.of());
    }

    private static String[] table(final List<String> contenders, final List<Case> cases, final List<Result> results)
    {
        return new Summary(new Results(contenders, cases, results)).ranges().split("\n");
    }
}
