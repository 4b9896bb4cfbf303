// SPDX-License-Identifier: Apache-2.0
package io.synod.commands.demo;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.testkit.JavaProcess;
import io.synod.tools.SynodCommand;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** {@code ./synod demo}, from the first process to the verdict. */
@Tag("long-tools")
@Tag("slow")
final class DemoCommandTest
{
    private static final int LINES = 3000;
    private static final int MANY_LINES = 20_000;
    /** The bank waits for several JVMs to start, one after the other. */
    private static final long TIMEOUT_S = 280;

    @TempDir
    private Path directory;

    @BeforeAll
    static void leaveOutInShortForm()
    {
        assumeFalse(Boolean.getBoolean("synod.short"), "left out in short form");
    }

    @Test
    void threeMembersAgreeThoughTheLeaderIsKilled() throws IOException
    {
        final Path lines = directory.resolve("lines");
        Files.write(lines, IntStream.rangeClosed(1, LINES).mapToObj(i -> i % 10 == 5 ? "" : "line " + i).toList(),
            StandardCharsets.UTF_8);
        final Path data = directory.resolve("data");

        final String said = synod(0, lines, "demo", "--seconds", "4", "--dir", data.toString());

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

    @Test
    void refusesOptionsThatAreOutOfRange() throws IOException
    {
        assertHolds(synod(2, null, "demo", "--members", "4"), "--members=4 must be 3 or 5");
        assertHolds(synod(2, null, "demo", "--seconds", "0"), "--seconds=0 must be in [1, 86400]");
    }

    @Test
    void bothCommandsOfThisModuleExplainTheirExitCodes() throws IOException
    {
        assertHolds(synod(0, null, "demo", "--help"), "Exit codes: 0 ");
        assertHolds(synod(0, null, "help", "simulate"), "Exit codes: 0 ");
    }

    @Test
    @Tag("once")
    void theBankKeepsItsTotalThoughMembersAndClientsAreKilled() throws IOException
    {
        assumeTrue(Boolean.getBoolean("synod.long"), "takes 20 s: only with -Dsynod.long=true");
        final String said =
            synod(0, null, "demo", "--bank", "--seconds", "1", "--dir", directory.resolve("data").toString());

        assertHolds(said, "kill -9 member 1");
        assertHolds(said, "kill -9 client 1");
        assertHolds(said, "total: 100,000, exactly as at the start");
        assertHolds(said, "history: Strictly serializable");
    }

    @Test
    void oneLineIsFollowedByOneOfItsOwn() throws IOException
    {
        final String said = demoOf(List.of("hi"));
        assertHolds(said, "no input line is waiting: appending one generated command");
        assertHolds(said, " fail-over in ");
        assertHolds(said, "OK: all 3 members hold the same 2 commands");
    }

    @Test
    void moreLinesThanAreReadAheadAreAppendedToTheLast() throws IOException
    {
        assumeTrue(Boolean.getBoolean("synod.long"), "takes 20 s: only with -Dsynod.long=true");
        final String said = demoOf(IntStream.rangeClosed(1, MANY_LINES).mapToObj(Integer::toString).toList());
        assertHolds(said, "appending the lines that are piped in, as they come, for 20 s");
        assertHolds(said, " fail-over in ");
        assertTrue(!said.contains("no input line is waiting") && !said.contains("further lines"), said);
        assertHolds(said, "OK: all 3 members hold the same 20,000 commands");
    }

    private String demoOf(final List<String> input) throws IOException
    {
        return synod(0, Files.write(directory.resolve("lines"), input), "demo", "--seconds", "20");
    }

    /** Runs a command in a child process, and returns its output. {@code input} may be null. */
    private String synod(final int exitCode, final Path input, final String... args) throws IOException
    {
        final JavaProcess command = new JavaProcess("synod", Files.createTempFile(directory, "synod", ".log"));
        final ProcessBuilder builder = JavaProcess.small(List.of("-Xmx512m"), SynodCommand.class, args);
        command.start(input == null ? builder : builder.redirectInput(input.toFile()));
        assertEquals(exitCode, command.awaitExitCode(TIMEOUT_S), command::output);
        return command.output();
    }

    /** The directory that was given is kept, and another tool can read what is in it. */
    private void assertThreeJournals(final Path data) throws IOException
    {
        for (final String member : List.of("member-0", "member-1", "member-2"))
        {
            final String info = synod(0, null, "journal", "info", data.resolve(member).resolve("journal").toString());
            assertHolds(info, "sequences        1 to 3000");
            assertHolds(info, "closed cleanly");
        }
    }

    private static void assertHolds(final String text, final String part)
    {
        assertTrue(text.contains(part), () -> "no '" + part + "' in:\n" + text);
    }
}
