// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.compare;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

import io.synod.bench.run.harness.Build;
import io.synod.bench.run.harness.ClassPaths;
import io.synod.bench.run.harness.Harness;
import io.synod.protocol.ConfigException;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

@EnabledOnOs(OS.LINUX)
@Tag("manual")
final class BroadcastTest
{
    @Test
    void theCasesThatWarmUpMostComeFirstAndAllShareACluster()
    {
        final List<Case> cases = cases("0,1,5/2");

        assertEquals(
            List.of("replay by 1 subscriber", "100 B, 20,000/s, 5 subscribers in 2 processes",
                "100 B, 20,000/s, 1 subscriber", "100 B, 1,000/s, 5 subscribers in 2 processes",
                "100 B, 1,000/s, 1 subscriber", "100 B, 1,000/s, 0 subscribers"),
            cases.stream().map(each -> each.describe().replace("default options, ", "")).toList());
        assertEquals(1, LoadCommand.byCluster(cases).size());
        assertEquals(3, cases.get(1).audience().subscribersIn(0));
        assertEquals(2, cases.get(1).audience().subscribersIn(1));
    }

    @ParameterizedTest
    @ValueSource(strings = {"many", "-1", "3/0", "2/3", "0/1", "99999999999"})
    void invalidSubscribersAreRejected(final String text)
    {
        assertContains("--subscribers=" + text, assertThrows(ConfigException.class, () -> cases(text)).getMessage());
    }

    @Test
    void subscribersThatFallBehindHaveNoDelayAndMissTheTarget()
    {
        final List<Case> cases = cases("1,100");
        final Results results = new Results(List.of("synod", "synod-1.1.0", "floor", "nats"), cases, List.of(
            result("synod", cases.get(0), Deliveries.ofReplay(2_914_000)),
            result("synod", cases.get(1), delays(1000, 0)), result("synod", cases.get(2), delays(1000, 600)),
            result("synod", cases.get(3), delays(1000, 0)), result("synod", cases.get(4), delays(1200, 400)),
            result("synod-1.1.0", cases.get(4), delays(8000, 0)), result("nats", cases.get(1), delays(500, 0))));
        final BroadcastSummary summary = new BroadcastSummary(results.broadcasts());

        assertEquals("""
            | Median; 99th percentile | Synod | Synod 1.1.0 | JetStream |
            |---|---|---|---|
            | 1,000 per second, 1 subscriber | 1.00; 1.00 ms | | |
            | 1,000 per second, 100 subscribers | 1.20; 1.20 ms | 8.00; 8.00 ms | |
            | 20,000 per second, 1 subscriber | 1.00; 1.00 ms | | 0.500; 0.500 ms |
            | 20,000 per second, 100 subscribers | falls behind | | |
            | Replay by 1 subscriber, commands per second | 2,910,000 | | |
            """, summary.deliveries());
        assertContains("| 1,000 per second, 100 subscribers | 20 | 20 | |", summary.cpu());
        assertContains("| 1.20 | at most 1.50: holds |", Targets.table(results));
        assertContains("| falls behind | keeps up: **missed** |", Targets.table(results));
    }

    @Test
    void anOlderSynodRunsItsOwnJarsAndFlags(@TempDir final Path checkout) throws IOException
    {
        final ClassPaths paths = new ClassPaths(checkout);
        assertContains("is not a built checkout",
            assertThrows(ConfigException.class, () -> paths.builds(List.of("synod"), checkout)).getMessage());
        final Path jar = Files.createFile(
            Files.createDirectories(checkout.resolve("tools/target/lib")).resolve("synod-node-1.1.0-SNAPSHOT.jar"));
        final Path flags = Files.createFile(Files.createDirectory(checkout.resolve("config")).resolve("jvm.flags"));

        final List<Build> builds = paths.builds(List.of("synod", "aeron"), checkout);

        assertEquals(List.of("synod", "synod-1.1.0", "aeron"), builds.stream().map(Build::name).toList());
        assertEquals(jar + File.pathSeparator + Harness.classPath(), builds.get(1).classPath());
        assertEquals("-XX:Flags=" + flags, builds.get(1).flags(List.of()).get(0));
    }

    /**
     * A busy machine can make the subscribers fall behind, so only the replay is certain to have a figure. The replay
     * needs commands, so the warm-up must outlast a stall. A single member saves two JVMs.
     */
    @Test
    @Tag("once")
    @Tag("release")
    @Tag("slow")
    void subscribersReplayAndFollowARealCluster(@TempDir final Path out) throws IOException
    {
        final Results results = Fixtures.measure(out, "compare", "--sections=broadcast", "--without-synod",
            "--against=synod", "--subscribers=3/2", "--broadcast-rates=200", "--seconds=1", "--warm-up-limit=4",
            "--members=1", "--jvm=-XX:+UseSerialGC", "--jvm=-XX:TieredStopAtLevel=1");

        assertEquals(2, results.all().size());
        assertTrue(results.all().get(0).deliveries().replayRate() > 0);
        assertContains("| 200 per second, 3 subscribers in 2 processes | ", Files.readString(out.resolve("report.md")));
    }

    private static void assertContains(final String part, final String text)
    {
        assertTrue(text.contains(part), text);
    }

    private static List<Case> cases(final String subscribers)
    {
        return CommandLine.populateCommand(
            new CompareCommand(), "--sections=broadcast", "--seconds=10", "--subscribers=" + subscribers).cases();
    }

    private static Deliveries delays(final long micros, final long lagMillis)
    {
        final Histogram delaysNs = new Histogram(4);
        delaysNs.recordValue(micros * 1000);
        return new Deliveries(delaysNs, lagMillis * 1_000_000, Double.NaN);
    }

    private static Result result(final String contender, final Case row, final Deliveries deliveries)
    {
        final Result plain = Fixtures.result(contender, row, 1, new Histogram(3), Fixtures.WARM, List.of());
        return new Result(row, plain.spec(), 1, plain.clients(), plain.conditions(), plain.membersCpuNs(), List.of(),
            List.of(), deliveries);
    }
}
