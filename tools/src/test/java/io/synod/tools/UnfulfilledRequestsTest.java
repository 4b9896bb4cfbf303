// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.node.SynodNode;
import io.synod.processes.FreePorts;
import io.synod.tools.Processes.Run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A command that does not do what was asked says so, and stores nothing after a line that was refused. */
@Tag("slow")
@Tag("once")
final class UnfulfilledRequestsTest
{
    private static final String MEMBERS = FreePorts.members(1);
    private static final String WITH_LONG_LINE = "first\n" + "x".repeat(70_000) + "\n" + "later\n".repeat(50);

    @TempDir
    private static Path directory;
    private static SynodNode node;

    @BeforeAll
    static void start() throws InterruptedException
    {
        node = SynodNode.builder(0, MEMBERS, directory.resolve("data")).option("namedLogs", "true")
            .maxCommandLength(64 << 10).start();
        assertTrue(node.awaitLeader(Duration.ofMinutes(2)));
        expect(0, "", "topic create lines --partitions 1 --timeout 2m");
    }

    @AfterAll
    static void stop()
    {
        node.close();
    }

    @Test
    void appendStopsAtARefusedLine() throws IOException
    {
        expect(0, "", "log create plain");
        final Run run =
            expect(1, "line 3 and those after it were not appended", "append --log plain --file " + input());
        assertEquals(List.of("1", "refused"), run.out().lines().toList());
        assertEquals(List.of("2"), expect(0, "", "append --log plain --file " + input("next")).out().lines().toList());
    }

    @Test
    void produceStopsAtARefusedLine() throws IOException
    {
        final Run run = expect(1, "no line after line 2 was sent", "topic produce lines --file " + input());
        assertEquals(List.of("0  1", "refused"), run.out().lines().toList());
        assertEquals("0  2", expect(0, "", "topic produce lines --file " + input("next")).out().strip());
    }

    @Test
    void produceStoresNoLineOfUtf16() throws IOException
    {
        final Path file = Files.writeString(directory.resolve("utf16"), "\uFEFFone\ntwo\n", StandardCharsets.UTF_16LE);
        assertEquals("", expect(1, "iconv -f UTF-16", "topic produce lines --file " + file).out());
    }

    @Test
    void aConditionNeedsExactlyOneLine() throws IOException
    {
        final String append = "append --subject stock --unless-subject-after 0 --file ";
        expect(2, "the input is empty", append + input(""));
        expect(2, "the input has several lines", append + input("one\rtwo\r"));
        expect(0, "left out 1 empty line", append + input("one\n\n"));
    }

    @Test
    void aListOrAForeignWildcardInAFilterIsPointedOut()
    {
        for (final String pattern : List.of("stock.17,stock.18", "stock.>"))
        {
            expect(0, "--subject '" + pattern + "' is taken literally", "tail --subject " + pattern);
        }
        assertEquals("", expect(0, "", "tail --subject stock.*").err());
    }

    @Test
    void aHeaderHasOneValue() throws IOException
    {
        expect(2, "--header a is given with two values",
            "topic produce lines --header a=1 --header a=2 --file " + input(""));
    }

    @Test
    void anIgnoredOptionCausesAWarning()
    {
        expect(0, "warning: --members is ignored with --dir", "status --dir " + directory.resolve("data"));
        expect(1, "warning: --json is ignored with 'remove'", "subscriptions remove nobody --json");
        expect(0, "synod subscriptions: warning: --set etcd.listen is ignored by this command",
            "subscriptions --set etcd.listen=127.0.0.1:1");
    }

    @Test
    void verifyingADirectorySaysThatItOmitsTheNamedLogs()
    {
        for (final String command : List.of("journal", "snapshot"))
        {
            final Run run = Processes.synod(command, "verify", directory.resolve("data").toString());
            assertTrue(run.err().contains("only the main log was verified"), run::toString);
        }
    }

    private static Path input() throws IOException
    {
        return input(WITH_LONG_LINE);
    }

    private static Path input(final String text) throws IOException
    {
        return Files.writeString(directory.resolve("input"), text);
    }

    private static Run expect(final int exitCode, final String message, final String command)
    {
        final Run run = Processes.synod((command + " --members " + MEMBERS).split(" "));
        assertTrue(run.exitCode() == exitCode && run.err().contains(message), () -> command + ": " + run);
        return run;
    }
}
