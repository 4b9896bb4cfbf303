// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** {@code ./synod demo}, from the first process to the verdict. */
@Tag("slow")
final class DemoCommandTest
{
    private static final int LINES = 3000;
    private static final int MANY_LINES = 20_000;

    @TempDir
    private Path directory;

    @BeforeAll
    static void leaveOutInShortForm()
    {
        assumeFalse(Boolean.getBoolean("synod.short"), "left out in short form");
    }

    @Test
    void threeMembersAgreeThoughTheLeaderIsKilled() throws IOException, InterruptedException
    {
        final Path lines = directory.resolve("lines");
        Files.write(lines, IntStream.rangeClosed(1, LINES).mapToObj(i -> i % 10 == 5 ? "" : "line " + i).toList(),
            StandardCharsets.UTF_8);
        try (Processes processes = new Processes(directory))
        {
            final Path data = directory.resolve("data");
            final Process demo = processes.start(
                "demo.log", lines.toFile(), "demo", "--seconds", "4", "--dir", data.toString());
            final int exitCode = processes.awaitExit(demo, "demo.log");

            final String said = processes.log("demo.log");
            assertEquals(0, exitCode, said);
            assertHolds(said, "appending the 3,000 lines that are piped in, spread over 4 s");
            assertHolds(said, "kill -9 ");
            assertHolds(said, " fail-over in ");
            assertHolds(said, " has caught up, ");
            assertHolds(said, "3,000 offered, 3,000 acknowledged, 0 unknown");
            assertHolds(said, "OK: all 3 members hold the same 3,000 commands in the same order, and all 3,000 " +
                "acknowledged ones are in it exactly once");
            assertTrue(!said.contains("did not shut down cleanly"), said);
            assertThreeJournals(data);
        }
    }

    @Test
    @Tag("once")
    void theBankKeepsItsTotalThoughMembersAndClientsAreKilled() throws InterruptedException
    {
        assumeTrue(Boolean.getBoolean("synod.long"), "takes 20 s: only with -Dsynod.long=true");
        try (Processes processes = new Processes(directory))
        {
            final Process demo = processes.start(
                "demo.log", null, "demo", "--bank", "--seconds", "1", "--dir", directory.resolve("data").toString());
            // It waits for several JVMs to start, one after the other.
            assertTrue(demo.waitFor(280, TimeUnit.SECONDS), () -> processes.log("demo.log"));
            final String said = processes.log("demo.log");

            assertEquals(0, demo.exitValue(), said);
            assertHolds(said, "kill -9 member 1");
            assertHolds(said, "kill -9 client 1");
            assertHolds(said, "total: 100,000, exactly as at the start");
            assertHolds(said, "history: Strictly serializable");
        }
    }

    @Test
    void oneLineIsFollowedByOneOfItsOwn() throws IOException, InterruptedException
    {
        final String said = demoOf(List.of("hi"));
        assertHolds(said, "no input line is waiting: appending one generated command");
        assertHolds(said, " fail-over in ");
        assertHolds(said, "OK: all 3 members hold the same 2 commands");
    }

    @Test
    void moreLinesThanAreReadAheadAreAppendedToTheLast() throws IOException, InterruptedException
    {
        assumeTrue(Boolean.getBoolean("synod.long"), "takes 20 s: only with -Dsynod.long=true");
        final String said = demoOf(IntStream.rangeClosed(1, MANY_LINES).mapToObj(Integer::toString).toList());
        assertHolds(said, "appending the lines that are piped in, as they come, for 20 s");
        assertHolds(said, " fail-over in ");
        assertTrue(!said.contains("no input line is waiting") && !said.contains("further lines"), said);
        assertHolds(said, "OK: all 3 members hold the same 20,000 commands");
    }

    private String demoOf(final List<String> input) throws IOException, InterruptedException
    {
        final Path lines = Files.write(directory.resolve("lines"), input);
        try (Processes processes = new Processes(directory))
        {
            final Process demo = processes.start("demo.log", lines.toFile(), "demo", "--seconds", "20");
            final int exitCode = processes.awaitExit(demo, "demo.log");
            assertEquals(0, exitCode, processes.log("demo.log"));
            return processes.log("demo.log");
        }
    }

    /** The directory that was given is kept, and another tool can read what is in it. */
    private static void assertThreeJournals(final Path data)
    {
        for (final String member : List.of("member-0", "member-1", "member-2"))
        {
            final Processes.Run info =
                Processes.synod("journal", "info", data.resolve(member).resolve("journal").toString());
            assertEquals(0, info.exitCode(), info.err());
            assertHolds(info.out(), "sequences        1 to 3000");
            assertHolds(info.out(), "closed cleanly");
        }
    }

    private static void assertHolds(final String text, final String part)
    {
        assertTrue(text.contains(part), () -> "no '" + part + "' in:\n" + text);
    }
}
