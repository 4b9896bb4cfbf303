// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run;

import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

import io.synod.bench.load.Load;
import io.synod.bench.system.ClusterSetup.FailOver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * A whole cluster and its client at full speed, all without a garbage collector and with small heaps: who allocates for
 * each command fails here. The leader may allocate a little: the JDK makes an address for each datagram that comes from
 * another sender than the one before ({@code docs/internals/benchmarks.md}).
 */
@Tag("once")
@Tag("slow")
final class NoGarbageTest
{
    private static final int WARM_UP_SECONDS = 5;
    private static final int SECONDS = 4;
    private static final double MAX_BYTES_OF_LEADER = 16;
    private static final double MAX_BYTES_OF_OTHERS = 8;
    /** Timers and datagrams cost a few megabytes at any rate. A busy machine has too few commands to share that. */
    private static final double MIN_COMMANDS = 500_000;

    @TempDir
    private Path directory;

    @Test
    void commandsLeaveNothingBehindInTheHeaps()
    {
        final List<String> args = new ArrayList<>(List.of("--out", directory.toString()));
        for (final String option : List.of(
            "-XX:+UnlockExperimentalVMOptions", "-XX:+UseEpsilonGC", "-Xms256m", "-Xmx256m", "-XX:+AlwaysPreTouch"))
        {
            args.add("--jvm=" + option);
        }
        final Options options = CommandLine.populateCommand(new Options(), args.toArray(String[]::new));
        final Comparison comparison = new Comparison(
            options.bench, List.of("synod"), new PrintWriter(System.out, true, StandardCharsets.UTF_8));
        final Load load = new Load(Load.Kind.WINDOW, 100, 1024, 0, WARM_UP_SECONDS, SECONDS);

        comparison.run(List.of(new Case(load, false, options.bench.mtuLength(), FailOver.DEFAULT)), 1);

        assertEquals(1, comparison.results().size(), "the run has failed: a heap may be used up");
        final Result result = comparison.results().get(0);
        final double scale = Math.min(1, result.acks() / MIN_COMMANDS);
        final double leader = result.allocatedMostPerCommand() * scale;
        final double others = result.allocatedByOthersPerCommand() * scale;
        assertTrue(leader <= MAX_BYTES_OF_LEADER, () -> "one process allocated " + leader + " bytes a command");
        assertTrue(others <= MAX_BYTES_OF_OTHERS, () -> "the others allocated " + others + " bytes a command");
    }

    /** As a command line gives them. */
    private static final class Options
    {
        @CommandLine.Mixin
        private BenchOptions bench;
    }
}
