// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.compare;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import io.synod.bench.load.RunFailure;
import io.synod.bench.run.BenchCommand;
import io.synod.bench.run.harness.Conditions;
import io.synod.bench.run.harness.JvmFlags;
import io.synod.bench.run.harness.Turns;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Tag("manual")
final class EmbeddedBusTest
{
    private final BusReport report = new BusReport();
    private final StringWriter screen = new StringWriter();

    @Test
    void membersMustDeliverAllMessagesInOneOrder()
    {
        BusRun.requireSameOrder(7, List.of("7 messages, a", "7 messages, a"));
        assertThrows(RunFailure.class, () -> BusRun.requireSameOrder(7, List.of("7 messages, a", "7 messages, b")));
        assertThrows(RunFailure.class, () -> BusRun.requireSameOrder(7, List.of("70 messages, a", "70 messages, a")));
    }

    @Test
    void eachRatioStandsBesideThatOfThePreviousRelease()
    {
        add(JvmFlags.DEFAULT, "embedded", 300);
        add(JvmFlags.DEFAULT, "embedded-1.1.0", 100);
        add(JvmFlags.DEFAULT, "jgroups", 200);
        add(JvmFlags.SYNOD, "embedded", 400);
        assertEquals(List.of("Relative to | Synod | Synod 1.1.0 |", "Synod 1.1.0 | 3.00 | |", "JGroups | 1.50 | 0.50 |",
            "itself with Synod's flags | 0.75 | |"),
            report.ratios().lines().filter(line -> !line.startsWith("|-")).map(line -> line.split("\\| ", 5)[4])
                .toList());
    }

    @Test
    void aPageGetsItsTablesFromAReport(@TempDir final Path out) throws Exception
    {
        add(JvmFlags.DEFAULT, "embedded", 300);
        add(JvmFlags.DEFAULT, "jgroups", 200);
        report.write(out, "Synod 1.1.0; 2 CPUs. More text.\n\n`synod bench compare --out runs/first`\n", new Turns());
        final String other = "<!-- table: Summary -->\nkept\n<!-- end -->\n";
        final Path page =
            Files.writeString(out.resolve("page.md"), "<!-- table: Embedded bus -->\nold\n<!-- end -->\n" + other);

        assertEquals(0, execute("tables", "--page=" + page, out.resolve("report.md").toString()));
        assertEquals("<!-- table: Embedded bus -->\n\n" + report.ratios() +
            "\nSynod 1.1.0; 2 CPUs: `synod bench compare --out DIR`\n\n<!-- end -->\n" + other, Files.readString(page));
        assertEquals(2, execute("tables", "--page=" + page, out.resolve("results.jsonl").toString()));
    }

    private void add(final JvmFlags flags, final String system, final double rate)
    {
        report.add(new BusReport.Key(BusCase.WRITTEN, BusReport.WARM, flags, system),
            new BusRun.Sample(1, 1024, rate, 1, 1, 1, new Conditions(Fixtures.WARM, 0, 0, 0, 0, 0)));
    }

    @Test
    void aSystemIsRefusedForLoadsThatItCannotRun()
    {
        assertEquals(2, execute("latency", "--against=embedded"));
        assertTrue(screen.toString().contains("use bench compare --sections embedded"), screen::toString);
        assertEquals(2, execute("compare", "--sections=embedded", "--without-synod", "--against=floor"));
        assertTrue(screen.toString().contains("no system runs any of these --sections"), screen::toString);
    }

    @Test
    @Tag("once")
    @Tag("slow")
    @EnabledOnOs(OS.LINUX)
    void threeEmbeddedMembersAreMeasuredWarmAndNew(@TempDir final Path out) throws Exception
    {
        assertEquals(0, execute("compare", "--quick", "--against=synod", "--rounds=1", "--starts=1", "--seconds=1",
            "--warm-up-limit=1", "--jvm=-XX:TieredStopAtLevel=1", "--out=" + out), screen::toString);
        final String text = Files.readString(out.resolve("embedded/report.md"));
        assertTrue(text.matches("(?s).*full load \\| warm \\| default flags \\| Synod \\| 1024 \\| [1-9].*"), text);
        assertTrue(text.contains("full load | first 1 s | default flags | Synod | 1024 |"), text);
        assertTrue(text.contains("-XX:TieredStopAtLevel=1 --add-opens"), text);
        assertEquals(2, Files.readAllLines(out.resolve("embedded/results.jsonl")).size());
    }

    private int execute(final String... args)
    {
        final PrintWriter writer = new PrintWriter(screen, true);
        return BenchCommand.commandLine().setOut(writer).setErr(writer).execute(args);
    }
}
