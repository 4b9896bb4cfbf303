// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Subjects on the command line, and through a backup and a restore. */
@Tag("once")
@Tag("slow")
@Timeout(value = 15, threadMode = Timeout.ThreadMode.SEPARATE_THREAD, unit = TimeUnit.MINUTES)
class SubjectCommandsTest
{
    @TempDir
    private Path directory;

    private final String addresses = String.join(",", Processes.addresses(1));

    private String[] with(final String... arguments)
    {
        return Stream.concat(Stream.of(arguments), Stream.of("--members", addresses)).toArray(String[]::new);
    }

    private String path(final String name)
    {
        return directory.resolve(name).toString();
    }

    private String[] node(final int id, final String name)
    {
        return with("node", "--id", Integer.toString(id), "--dir", path(name), "--set", "segmentLength=4m");
    }

    private Processes.Run append(final String input, final String... options) throws IOException
    {
        Files.writeString(directory.resolve("lines"), input);
        return Processes.synod(with(
            Stream.concat(Stream.of("append", "--file", path("lines")), Stream.of(options)).toArray(String[]::new)));
    }

    private static void check(final Processes.Run run, final int exitCode, final String text)
    {
        assertEquals(exitCode, run.exitCode(), run.err());
        assertTrue((run.out() + run.err()).contains(text), run.out() + run.err());
    }

    /** The lines of a tail, without their times. */
    private static List<String> linesOf(final String tail)
    {
        return tail.lines().filter(line -> line.matches("\\d+ .*"))
            .map(line -> line.replaceFirst(" +\\S+ ", "")).toList();
    }

    private List<String> tail(final String pattern)
    {
        final Processes.Run tail = Processes.synod(with("tail", "--subject", pattern));
        assertEquals(0, tail.exitCode(), tail.err());
        return linesOf(tail.out());
    }

    @Test
    void subjectsAndConditionsSurviveABackupAndARestore() throws IOException, InterruptedException
    {
        try (Processes processes = new Processes(directory))
        {
            final Process member = processes.start("old.log", null, node(0, "old"));
            check(append("a\nb\n", "--subject", "item.1"), 0, "2 appended");
            check(append("lost", "--subject", "item.1", "--unless-subject-after", "1"), 1, "command 2 violates");
            check(append("c", "--subject", "item.2", "--unless-subject-after", "1"), 0, "1 appended");
            check(append("plain", "--unless-any-after", "3"), 0, "1 appended");
            check(append("x\ny", "--unless-any-after", "4"), 2, "several lines");
            check(append("x", "--subject", "a*"), 2, "a subject has 1 to 255 bytes");
            check(append("x", "--unless-subject-after", "4"), 2, "needs --subject");
            assertEquals(List.of("3 [subject item.2] c"), tail("item.2"));
            check(Processes.synod(with("tail", "--json", "--limit", "1")), 0, "\"subject\":\"item.1\"");
            check(Processes.synod(with("tail", "--subject", "a*b")), 2, "'*' only once");
            Processes.awaitResult(run -> run.exitCode() == 0, with("doctor"));
            check(Processes.synod(with("backup", path("backup"))), 0, "commands 1 to 4");
            assertEquals(5, Files.readAllBytes(directory.resolve("backup"))[8], "the format");
            member.destroy();
            processes.awaitExit(member, "old.log");
            check(Processes.synod("journal", "dump", path("old")), 0, "rejection");
            check(Processes.synod("recover", path("old"), path("recovered")), 0, "");
            assertEquals(4, Files.readAllBytes(directory.resolve("recovered"))[8], "the format");

            check(Processes.synod(with("restore", path("backup"), "--id", "0", "--dir", path("new"),
                "--set", "segmentLength=4m")), 0, "");
            processes.start("new.log", null, node(0, "new"));
            check(append("lost", "--subject", "item.1", "--unless-subject-after", "0"), 1, "command 2 violates");
            assertEquals(
                List.of("1 [subject item.1] a", "2 [subject item.1] b", "3 [subject item.2] c"), tail("item.*"));
        }
    }
}
