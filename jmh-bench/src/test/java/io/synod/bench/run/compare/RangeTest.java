// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.compare;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

import io.synod.bench.load.RunFailure;
import io.synod.bench.run.BenchCommand;
import io.synod.bench.run.compare.Sample.Figure;
import io.synod.bench.run.harness.Conditions;
import io.synod.bench.run.harness.Turns;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Tag("manual")
final class RangeTest
{
    private static final List<String> RELEASES = List.of("Synod", "Synod 1.1.0");

    private final StringWriter screen = new StringWriter();

    @Test
    void membersMustDeliverAllMessagesInOneOrder()
    {
        BusRun.requireSameOrder(7, List.of("7 messages, a", "7 messages, a"));
        assertThrows(RunFailure.class, () -> BusRun.requireSameOrder(7, List.of("7 messages, a", "7 messages, b")));
        assertThrows(RunFailure.class, () -> BusRun.requireSameOrder(7, List.of("70 messages, a", "70 messages, a")));
    }

    @Test
    void wordsSelectRowsWhichRunWarmFirstAndFromTheHighestLoad()
    {
        assertEquals("[written-300-warm, written-30-warm, written-1-warm, written-single-warm, written-300-cold]",
            rows("written-target").toString());
        assertEquals("[fsync-30-warm, remote-listener-warm, fsync-30-cold]", rows("listener,30-fsync").toString());
        assertEquals(2, execute("compare", "--rows=written-31"));
        assertContains("--rows=written-31 selects no row", screen.toString());
    }

    @Test
    void eachRatioStandsBesideThatOfThePreviousRelease()
    {
        final RangeRow row = rows("fsync-300-warm").get(0);
        final RangeReport report = new RangeReport(RELEASES, List.of(row));
        Map.of("Synod", 300, "Synod 1.1.0", 100, "JGroups", 200, "Synod with credentials", 150)
            .forEach((system, rate) -> report.add(row, system, sample(1, rate)));

        assertEquals(List.of("Figure | Relative to | Synod | Synod 1.1.0 | Target |",
            "rate per second | JGroups | 1.50 | 0.50 | at least 1.00: holds |",
            "rate per second | SOFAJRaft | | | **not measured** |",
            "rate per second | no credentials | 0.50 | | at least 0.85: **missed by 41 %** |"),
            cells(report.targets()));
        assertEquals(List.of("JGroups | 1.50 | 0.50 | 0.67 | 2.00 |",
            "Relative to | Rate of Synod | Rate of Synod 1.1.0 | p50 of Synod | p50 of Synod 1.1.0 |",
            "Synod 1.1.0 | 3.00 | | 0.33 | |", "no credentials | 0.50 | | 2.00 | |"),
            cells(report.ratios()).stream().sorted().toList());
    }

    @Test
    void aDelayHasAnUpperBoundAndAnInterval()
    {
        final RangeRow row = rows("written-single").get(0);
        final RangeReport report = new RangeReport(RELEASES, List.of(row));
        for (int round = 1; round <= 3; round++)
        {
            report.add(row, "Synod", sample(round, 100 * round));
            report.add(row, "JGroups", sample(round, 300 * round));
        }
        assertContains("| p50, us | JGroups | 3.00 (3.00 to 3.00, 0% wide) | | at most 1.50: **missed by 100 %** |",
            report.targets());
    }

    @Test
    void aPageGetsItsTablesFromAReportAndEachCurveIsPlotted(@TempDir final Path out) throws Exception
    {
        final List<RangeRow> rows = rows("written-warm,fsync-1");
        final RangeReport report = new RangeReport(RELEASES, rows);
        rows.forEach(row -> report.add(row, "Synod", sample(1, 100 * row.inFlight())));
        rows.forEach(row -> report.add(row, "Stalled", sample(1, 0)));
        report.write(out, "Synod 1.1.0; 2 CPUs. More text.\n\n`synod bench compare --out runs/first`\n", new Turns());
        report.writePlots(out);
        try (Stream<Path> files = Files.list(out))
        {
            assertEquals(List.of("report.md", "results.jsonl", "written-warm.svg"),
                files.map(file -> file.getFileName().toString()).sorted().toList());
        }
        final String other = "<!-- table: Summary -->\nkept\n<!-- end -->\n";
        final String start = "<!-- table: Latency against load -->\n";
        final Path page = Files.writeString(out.resolve("page.md"), start + "old\n<!-- end -->\n" + other);

        assertEquals(0, execute("tables", "--page=" + page, out.resolve("report.md").toString()));
        assertEquals(start + "\n" + report.medians() +
            "\nSynod 1.1.0; 2 CPUs: `synod bench compare --out DIR`\n\n<!-- end -->\n" + other, Files.readString(page));
        assertEquals(2, execute("tables", "--page=" + page, out.resolve("results.jsonl").toString()));
    }

    @Test
    void aSystemIsRefusedForLoadsThatItCannotRun()
    {
        assertEquals(2, execute("latency", "--against=embedded"));
        assertContains("use bench compare --sections range", screen.toString());
        assertEquals(2, execute("compare", "--rows=written,remote-30", "--without-synod", "--against=floor"));
        assertContains("no system runs any of these --sections", screen.toString());
    }

    @Test
    @Tag("once")
    @Tag("slow")
    @EnabledOnOs(OS.LINUX)
    void embeddedMembersAreMeasuredWarmAndCold(@TempDir final Path out) throws Exception
    {
        final String text = measure(out, "--rows=written-300,written-single", "--credentials=cold");

        assertHasFigure("300 in flight, warm | Synod", text);
        assertHasFigure("on a follower, warm | Synod", text);
        // A slow machine may deliver nothing in the first second.
        assertContains("300 in flight, cold | Synod |", text);
        assertContains("300 in flight, cold | Synod with credentials |", text);
        assertContains("bench.keys", text);
        assertContains("-XX:TieredStopAtLevel=1 --add-opens", text);
        assertEquals(4, Files.readAllLines(out.resolve("range/results.jsonl")).size());
    }

    @Test
    @Tag("once")
    @Tag("release")
    @Tag("slow")
    @EnabledOnOs(OS.LINUX)
    void aRemoteClientAppendsAndListens(@TempDir final Path out) throws Exception
    {
        final String text = measure(out, "--rows=remote-30,listener,idle", "--credentials=none");

        for (final String cell : List.of("30 in flight, warm | Synod", Figure.APPENDS.title + " |",
            Figure.IDLE_CPU.title + " |", Figure.SHARED_MEMORY.title + " |"))
        {
            assertHasFigure(cell, text);
        }
        assertContains("30 in flight, cold | Synod |", text);
    }

    private String measure(final Path out, final String rows, final String credentials) throws Exception
    {
        assertEquals(0, execute("compare", rows, credentials, "--against=synod", "--rounds=1", "--starts=1",
            "--seconds=1", "--cold-seconds=1", "--warm-up-limit=1", "--jvm=-XX:TieredStopAtLevel=1", "--out=" + out),
            screen::toString);
        return Files.readString(out.resolve("range/report.md"));
    }

    private static void assertHasFigure(final String cell, final String text)
    {
        assertTrue(text.matches("(?s).*\\Q" + cell + " | \\E[0.]*[1-9].*"), () -> cell + " in " + text);
    }

    private static void assertContains(final String part, final String text)
    {
        assertTrue(text.contains(part), text);
    }

    private static List<RangeRow> rows(final String selectors)
    {
        return CommandLine.populateCommand(new RangeOptions(), "--rows=" + selectors).rows();
    }

    /** The lines of a table, without their first cell. */
    private static List<String> cells(final String table)
    {
        return table.lines().filter(line -> !line.startsWith("|-")).map(line -> line.split("\\| ", 3)[2]).toList();
    }

    private static Sample sample(final int round, final double rate)
    {
        return new Sample(
            round, Map.of(Figure.RATE, rate, Figure.P50, 1e6 / rate), new Conditions(Fixtures.WARM, 0, 0, 0, 0, 0));
    }

    private int execute(final String... args)
    {
        final PrintWriter writer = new PrintWriter(screen, true);
        return BenchCommand.commandLine().setOut(writer).setErr(writer).execute(args);
    }
}
