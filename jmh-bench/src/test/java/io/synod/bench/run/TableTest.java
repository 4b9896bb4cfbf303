// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;

import io.synod.bench.load.Load;
import io.synod.bench.load.RunSpec;
import io.synod.bench.system.ClusterSetup;
import io.synod.bench.system.ClusterSetup.FailOver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

final class TableTest
{
    private static final Case ONE = new Case(Load.closed(100, 1, 10), false, 8192, FailOver.DEFAULT);
    private static final Case MANY =
        new Case(new Load(Load.Kind.WINDOW, 100, 64, 0, 1, 10), true, 8192, FailOver.DEFAULT);

    @Test
    void mediansSpreadAndRatios()
    {
        final List<Result> results = List.of(
            result("a", ONE, 10, 1000), result("a", ONE, 20, 1000), result("a", ONE, 60, 1000),
            result("b", ONE, 40, 1000),
            result("a", MANY, 1, 30_000), result("b", MANY, 1, 10_000));

        final String[] lines = new Table(List.of("a", "b")).of(List.of(ONE, MANY), results).split("\n");

        assertEquals("| | a | b | of b |", lines[0]);
        assertEquals("| 100 B, one in flight: p50, us | 20.0 (10.0 to 60.0) | 40.0 | **0.50** |", lines[2]);
        assertEquals("| 100 B, 64 in flight, fsync: commands/s | 3,000 | 1,000 | **3.00** |", lines[4]);
        assertEquals("| 100 B, 64 in flight, fsync: CPU s a million | 100.00 | 300.00 | **0.33** |", lines[5]);
    }

    @Test
    void saysWhatSynodMisses()
    {
        final List<Result> results = List.of(
            result("synod", ONE, 30, 1000), result("aeron-cluster", ONE, 100, 1000), result("aeron", ONE, 10, 1000),
            result("synod", MANY, 1, 20_000), result("aeron-cluster", MANY, 1, 10_000));

        final String[] lines =
            new Table(List.of("synod", "aeron", "aeron-cluster")).of(List.of(ONE, MANY), results).split("\n");

        assertEquals("| | synod | aeron | aeron-cluster | of aeron | of aeron-cluster | shall be |", lines[0]);
        assertTrue(lines[2].endsWith("| **0.30** | at most 0.33: holds |"), lines[2]);
        assertTrue(lines[4].endsWith("| **2.00** | at least 2.50: **missed by 20 %** |"), lines[4]);
        assertTrue(lines[5].endsWith("| **0.50** | |"), lines[5]);
    }

    @Test
    void nobodyIsBetterThanWhoAcknowledgedNothing()
    {
        final List<Result> results = List.of(result("synod", MANY, 1, 20_000), result("aeron-cluster", MANY, 0, 0));

        final String[] lines = new Table(List.of("synod", "aeron-cluster")).of(List.of(MANY), results).split("\n");

        assertEquals("| 100 B, 64 in flight, fsync: commands/s | 2,000 | 0 | | at least 2.50 |", lines[2]);
    }

    @Test
    void whoAcknowledgedNothingIsNotFast()
    {
        final List<Result> results = List.of(result("synod", ONE, 0, 0), result("aeron-cluster", ONE, 100, 1000));

        final String[] lines = new Table(List.of("synod", "aeron-cluster")).of(List.of(ONE), results).split("\n");

        assertEquals("| 100 B, one in flight: p50, us | none | 100.0 | | at most 0.33 |", lines[2]);
    }

    private static Result result(final String contender, final Case row, final long micros, final long acks)
    {
        final Histogram latencies = new Histogram(3);
        latencies.recordValueWithCount(micros * 1000, acks);
        final ClusterSetup setup = new ClusterSetup(
            3, 10_000, Path.of("nowhere"), row.isForced(), row.mtuLength(), row.failOver(), Map.of());
        return new Result(
            new RunSpec(contender, row.load(), setup), 1, 1, acks, 0, latencies, 0,
            new Conditions(new WarmUp(1, false), 0, 0, 0, 0), 0, 2_000_000_000L, 1_000_000_000L, List.of(), List.of());
    }
}
