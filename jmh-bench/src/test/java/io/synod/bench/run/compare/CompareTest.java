// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.compare;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

import io.synod.bench.pause.CpuTime;
import io.synod.bench.run.BenchCommand;
import io.synod.bench.run.harness.Conditions;
import io.synod.bench.run.harness.WarmUp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

@EnabledOnOs(OS.LINUX)
@Tag("manual")
final class CompareTest
{
    private static final List<String> SYSTEMS = List.of("synod", "aeron-cluster", "aeron");

    @Test
    void theDefaultOptionsComeFirstAndShareOneCluster()
    {
        final List<Case> first = LoadCommand.byCluster(cases()).get(0);

        assertEquals(
            List.of("default options, 100 B, best window", "default options, 1024 B, best window",
                "default options, 100 B, one in flight"),
            first.stream().filter(each -> !each.isBroadcast()).map(Case::describe).toList());
        assertEquals(12, first.stream().filter(Case::isBroadcast).count());
        assertTrue(first.stream().allMatch(each -> each.isForced() && each.mtuLength() == 1408));
    }

    @Test
    void onlyCasesThatAreLabeledAsTunedGetTunedFlags()
    {
        for (final Case each : cases())
        {
            final List<String> flags = new BenchOptions().jvmOptions(each.profile());
            final boolean isTuned = each.describe().startsWith("tuned");
            assertEquals(isTuned, !flags.equals(List.of("-XX:+PerfDisableSharedMem")), each::describe);
            assertEquals(isTuned ? 8192 : 1408, each.mtuLength(), each::describe);
        }
    }

    @Test
    void everySystemGetsTheSameFlags()
    {
        System.setProperty("synod.bench.flags", "jvm.flags");
        try
        {
            assertEquals(List.of("jvm.flags", "jvm.flags"), flagFiles("--against=aeron"));
            assertEquals(List.of("null", "null"), flagFiles("--against=aeron", "--flags=default"));
        }
        finally
        {
            System.clearProperty("synod.bench.flags");
        }
    }

    private static List<String> flagFiles(final String... args)
    {
        return CommandLine.populateCommand(new CompareCommand(), args).builds().stream()
            .map(build -> String.valueOf(build.flagsFile())).toList();
    }

    @Test
    void aSteadyDriftDoesNotChooseTheWindow()
    {
        final int[] trials = { 0 };
        assertEquals(20, BestWindow.of(List.of(10, 20, 30), window -> 100 * trials[0]++ + (window == 20 ? 1 : 0)));
        assertEquals(10, BestWindow.of(List.of(10), window -> trials[0]++));
        assertEquals(6, trials[0]);
    }

    @Test
    void anExplicitWarmUpAndMtuApplyToEveryCaseOnAClusterOfItsOwn()
    {
        final List<Case> cases = cases("--warm-up", "2", "--mtu", "4096");

        assertEquals(cases.size(), LoadCommand.byCluster(cases).size());
        assertTrue(cases.stream().allMatch(each -> each.load().warmUpSeconds() <= 6 && each.mtuLength() == 4096));
    }

    @Test
    void tablesGiveMediansAndRatiosOfWhatWasMeasured()
    {
        final List<Case> cases = cases();
        final Case plain = cases.get(0);
        final Case sealed = cases.stream().filter(each -> each.profile().hasCredentials()).findFirst().orElseThrow();
        final List<Result> results = Fixtures.inRounds(
            result("synod", plain, 300_400), result("synod", plain, 100_000), result("synod", plain, 900_000),
            result("aeron-cluster", plain, 75_100), result("aeron", plain, 300_400), result("synod", sealed, 150_200));
        final Summary summary = new Summary(new Results(SYSTEMS, cases, results));

        assertContains("| 100-byte commands per second | default options | 300,000 | 75,100 | 300,000 |\n" +
            "| 1 KiB commands per second | default options | | | |\n", summary.medians(false));
        assertContains("| default options, with overrides |", summary.medians(true));
        assertContains("| synod | 2.00 + 1.00 | 0.50 + 0.25 | 1.00 + 0.00 | 4.0 |", summary.costs());
        final String targets = Targets.table(summary.results());
        assertContains("| rate relative to aeron-cluster | 4.00 | at least 3.00: holds |", targets);
        assertContains("| rate relative to aeron | 1.00 | at least 1.50: **missed by 33 %** |", targets);
        assertContains("| rate relative to no credentials | 0.50 |", targets);
        assertFalse(targets.contains("1024 B"), targets);
    }

    @Test
    @Tag("once")
    @Tag("slow")
    void theFloorIsMeasuredOnlyWithOneCommandInFlight(@TempDir final Path out) throws Exception
    {
        final StringWriter screen = new StringWriter();

        final int exitCode = BenchCommand.commandLine().setOut(new PrintWriter(screen, true)).execute(
            "compare", "--sections", "default,failover", "--without-synod", "--against", "floor", "--rounds", "1",
            "--seconds", "1", "--warm-up-limit", "1", "--out", out.toString());

        assertEquals(0, exitCode, screen::toString);
        assertEquals(1, Files.readAllLines(out.resolve("results.jsonl")).size(), screen::toString);
        assertTrue(Pattern.compile("Median latency, one in flight \\| default options \\| [0-9.]+ ms")
            .matcher(screen.toString()).find(), screen::toString);
        assertFalse(screen.toString().contains("never acknowledged"), screen::toString);
    }

    @Test
    @Tag("once")
    @Tag("release")
    @Tag("slow")
    void systemsThatSpinTakeTurnsOnOneClusterEachAndRestMeanwhile(@TempDir final Path out) throws Exception
    {
        final CommandLine bench = BenchCommand.commandLine();
        assertEquals(0, bench.execute("latency", "--against=aeron", "--rounds=3", "--seconds=1", "--warm-up=1",
            "--jvm=-XX:+UseSerialGC", "--jvm=-XX:TieredStopAtLevel=1", "--out=" + out));

        final Results results = bench.getSubcommands().get("latency").<LoadCommand>getCommand().results;
        assertEquals(List.of("synod", "aeron", "aeron", "synod", "synod", "aeron"),
            results.all().stream().map(each -> each.spec().contender()).toList());
        assertEquals(2, results.all().stream().map(Result::spec).distinct().count());
        final String report = Files.readString(out.resolve("report.md"));
        assertEquals(2, Pattern.compile("used [12]?\\d% of a core between").matcher(report).results().count(), report);
    }

    @Test
    void aNoisyMeasurementNamesItsCauses()
    {
        assertEquals("warm-up 12 s", new Conditions(Fixtures.WARM, 0, 0.01, 0.02, 0.03, 0.1).describe());
        assertEquals(
            "warm-up 60 s (limit reached); NOISY: the host stole 8% of the CPU time, other programs used 20% of " +
            "the CPU time, the JIT used 50% of a CPU, the rate varied by 40%",
            new Conditions(new WarmUp(60, true), 0, 0.08, 0.2, 0.5, 0.4).describe());
    }

    @Test
    @Tag("once")
    @Tag("release")
    @Tag("slow")
    void synodRunsAllDefaultCasesAndTheReportStatesItsFlags(@TempDir final Path out) throws Exception
    {
        final StringWriter screen = new StringWriter();

        final int exitCode = BenchCommand.commandLine().setOut(new PrintWriter(screen, true)).execute(
            "compare", "--sections", "failover,default", "--without-synod", "--against", "synod", "--rounds", "1",
            "--windows", "2,1024", "--seconds", "1", "--warm-up-limit", "1", "--out", out.toString());

        assertEquals(0, exitCode, screen::toString);
        assertEquals(4, Files.readAllLines(out.resolve("results.jsonl")).size(), screen::toString);
        assertContains("CPU us per command, user+system: leader ", screen.toString());
        final String report = Files.readString(out.resolve("report.md"));
        assertContains("durability=FLUSHED, idleMode=BACKOFF, transport.loopbackMtuLength=1408", report);
        assertContains("-XX:+PerfDisableSharedMem", report);
        assertContains("(limit reached)", report);
        assertContains("| default options, 100 B, best window | 1,024 |", report);
        assertFalse(report.contains("bounds.checks"), report);
        assertTrue(Files.exists(out.resolve("throughput.svg")));
    }

    private static void assertContains(final String part, final String text)
    {
        assertTrue(text.contains(part), text);
    }

    private static List<Case> cases(final String... args)
    {
        return CommandLine.populateCommand(new CompareCommand(), args).cases();
    }

    private static Result result(final String contender, final Case row, final long perSecond)
    {
        final long acks = perSecond * row.load().seconds();
        final List<ProcessUse> uses = List.of(
            new ProcessUse(ProcessUse.Role.LEADER, new CpuTime(2000 * acks, 1000 * acks), 4 * acks),
            new ProcessUse(ProcessUse.Role.FOLLOWER, new CpuTime(400 * acks, 250 * acks), 0),
            new ProcessUse(ProcessUse.Role.FOLLOWER, new CpuTime(600 * acks, 250 * acks), 0),
            new ProcessUse(ProcessUse.Role.CLIENT, new CpuTime(1000 * acks, 0), 9 * acks));
        return Fixtures.result(contender, row, acks, new Histogram(3), Fixtures.WARM, uses);
    }
}
