// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * The commands that ask Synod alone, each for a second or two: that they run to their end, not what they find. Not in
 * short form, which is for another JDK.
 */
@Tag("long-rest")
@Tag("slow")
final class SynodCommandsTest
{
    @TempDir
    private Path directory;

    @BeforeEach
    void onlyInTheWholeBuild()
    {
        Assumptions.assumeFalse(Boolean.getBoolean("synod.short"), "left out in short form");
    }

    private static void onlyInLongForm()
    {
        Assumptions.assumeTrue(Boolean.getBoolean("synod.long"), "two commands are enough for a build");
    }

    @Test
    void pausesAreListed() throws IOException
    {
        final String report = report("pauses", "--seconds", "2", "--warm-up", "1", "--rate", "2000");

        assertTrue(report.contains("Above 20 ms: "), report);
        assertTrue(report.contains("| at | ms |"), report);
    }

    @Test
    void subscribersReadBesideALoad() throws IOException
    {
        onlyInLongForm();
        final String report = report(
            "subscribers", "--seconds", "1", "--warm-up", "1", "--rate", "2000", "--subscriptions", "3");

        assertTrue(report.contains("3 subscriptions to one follower"), report);
    }

    @Test
    void listenersAreComparedWithPolls()
    {
        onlyInLongForm();
        final StringWriter said = new StringWriter();
        final int exitCode = BenchCommand.commandLine().setOut(new PrintWriter(said, true)).execute(
            "listener", "--members=1", "--backlog=1000", "--samples=5", "--rounds=1", "--idle-seconds=1");

        assertEquals(0, exitCode, said::toString);
        assertTrue(said.toString().contains("| client, named listener | "), said::toString);
    }

    @Test
    void manyLogsAreCreatedAndSurviveAKillAndARestart() throws IOException
    {
        onlyInLongForm();
        final StringWriter said = new StringWriter();
        final int exitCode = BenchCommand.commandLine().setOut(new PrintWriter(said, true)).execute(
            "logs", "--sections=create,idle,kill,restart", "--logs=20", "--seconds=1", "--warm-up=0",
            "--jvm=-XX:TieredStopAtLevel=1", "--out", directory.toString());

        assertEquals(0, exitCode, said::toString);
        final String table = Files.readString(directory.resolve("logs.txt"));
        for (final String row : List.of("create", "idle", "killed", "restart"))
        {
            assertTrue(table.contains(row), table);
        }
        assertFalse(Files.exists(directory.resolve("run-1")), "the journals are left");
    }

    @Test
    void aCompactedTopicIsMeasuredAndVerified() throws IOException
    {
        onlyInLongForm();
        assertEquals(0, BenchCommand.commandLine().setOut(new PrintWriter(new StringWriter())).execute(
            "compaction", "--scale=0.01", "--rate=8", "--warm-up=0", "--out", directory.toString()));

        final String report = Files.readString(directory.resolve("report.md"));
        assertTrue(report.contains("keys have their latest values"), report);
    }

    @Test
    void answersAndQueriesAreTimed() throws IOException
    {
        onlyInLongForm();
        final String report = report("answers", "--seconds", "1", "--warm-up", "0", "--state", "1");

        assertTrue(report.contains("| query-linearizable |"), report);
    }

    @Test
    void aMemberThatWasAwayCatchesUp() throws IOException
    {
        onlyInLongForm();
        final String report = report(
            "catchup", "--seconds", "1", "--warm-up", "1", "--rate", "2000", "--commands", "2000");

        assertTrue(report.contains("has caught up after"), report);
    }

    @Test
    void theDiskIsWatchedWhileSnapshotsAreTaken() throws IOException
    {
        final String report = report(
            "endurance", "--seconds", "1", "--times", "2", "--warm-up", "1", "--rate", "2000", "--state", "1");

        assertTrue(report.contains("| 2 |"), report);
        assertTrue(report.contains("had recovered "), report);
    }

    private String report(final String... words) throws IOException
    {
        final StringWriter said = new StringWriter();
        final CommandLine command = BenchCommand.commandLine()
            .setOut(new PrintWriter(said, true)).setErr(new PrintWriter(said, true));
        final List<String> args = new ArrayList<>(List.of(words));
        // Small heaps that nobody touches before, and quick compilation: five JVMs start sooner.
        args.addAll(List.of("--jvm=-Xmx256m", "--jvm=-XX:+UseSerialGC", "--jvm=-XX:TieredStopAtLevel=1",
            "--out", directory.toString()));

        assertEquals(0, command.execute(args.toArray(new String[0])), said::toString);
        assertFalse(Files.exists(directory.resolve("synod")), "the journals are left");
        return Files.readString(directory.resolve("report.md"));
    }
}
