// SPDX-License-Identifier: Apache-2.0
package io.synod.rules;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.junit.jupiter.api.Assertions.assertEquals;

final class TestReportsTest
{
    private static String report(final String name, final String seconds, final String body)
    {
        return "<?xml version=\"1.0\"?>\n<testsuite version=\"3.0.2\" name=\"" + name + "\" time=\"" + seconds +
            "\" tests=\"1\">\n<testcase name=\"one\" time=\"99.0\">\n" + body + "\n</testcase></testsuite>";
    }

    private static String skipped(final String reason)
    {
        return "<skipped type=\"org.opentest4j.TestAbortedException\"><![CDATA[org.opentest4j.TestAbortedException: " +
            "Assumption failed: " + reason + "\n\tat io.synod.Some.one\n]]></skipped>";
    }

    @Test
    void namesOnlyTheClassesThatAreSlow()
    {
        assertEquals(
            List.of("B took 8.1 s, over the quick tier's 8 s: make it faster, or add @Tag(\"slow\")"),
            TestReports.slowClasses(List.of(report("A", "7.9", ""), report("B", "8.1", ""))));
    }

    @Test
    void namesSkipsForAMissingProgramButNotDeliberateOnes()
    {
        assertEquals(
            List.of("B was skipped: it needs etcd", "C was skipped: it needs root"),
            TestReports.unmetNeeds(List.of(
                report("A", "1", skipped("only in long form") + "\n<system-out>Assumption failed: needs tea"),
                report("B", "1", skipped("needs etcd") + skipped("needs etcd")),
                report("C", "1", "<skipped message=\"Assumption failed: needs root\"/>"))));
    }

    @Test
    void namesTheRequestedClassesThatRanNothing()
    {
        final List<String> reports = List.of(
            report("io.synod.RanTest", "1", ""),
            report("io.synod.PartlyTest", "1", "").replace("tests=\"1\"", "tests=\"2\" skipped=\"1\""),
            report("io.synod.SkippedTest", "1", "").replace("tests=\"1\"", "tests=\"1\" skipped=\"1\""));

        assertEquals(List.of("SkippedTest", "GoneTest", "*Mutant*"),
            TestReports.notRun(reports, "RanTest#one,PartlyTest,SkippedTest,GoneTest,*Test,*Mutant*,!Other").stream()
                .map(finding -> finding.substring(0, finding.indexOf(' '))).toList());
        assertEquals(List.of(), TestReports.notRun(reports, ""));
    }

    @Test
    void ignoresReportsOfEarlierBuilds(@TempDir final Path root) throws IOException
    {
        final Instant start = Instant.parse("2020-01-01T00:00:00Z");
        final Path reports = Files.createDirectories(root.resolve("gateways/etcd/target/surefire-reports"));
        Files.writeString(reports.resolve("TEST-New.xml"), "new");
        Files.writeString(reports.resolve("New.txt"), "summary");
        Files.setLastModifiedTime(
            Files.writeString(reports.resolve("TEST-Old.xml"), "old"), FileTime.from(start.minusSeconds(1)));

        assertEquals(List.of("new"), TestReports.read(root, start));
    }
}
