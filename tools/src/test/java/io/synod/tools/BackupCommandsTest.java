// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.node.SynodNode;
import io.synod.testkit.JavaProcess;
import io.synod.testkit.Steady;
import io.synod.tools.Processes.Run;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** A cluster of processes that is backed up, and new ones that are made of the file. */
@Tag("long-tools")
@Tag("once")
@Timeout(value = 4, threadMode = Timeout.ThreadMode.SEPARATE_THREAD, unit = TimeUnit.MINUTES)
@Tag("slow")
final class BackupCommandsTest
{
    private static final int LINES = 3000;
    private static final int LINE_LENGTH = 1000;
    private static final int SIGTERM = 128 + 15;

    @TempDir
    private Path directory;

    private final List<SynodNode> nodes = new ArrayList<>();

    private Processes processes;
    private List<Process> members;
    private String addresses;

    @BeforeEach
    void prepare()
    {
        processes = new Processes(directory);
    }

    @AfterEach
    void end()
    {
        processes.close();
        CloseHelper.closeAll(nodes);
    }

    private void start(final String name, final int count, final String... more)
    {
        if (!Files.exists(directory.resolve(name)))
        {
            addresses = String.join(",", Processes.addresses(count));
        }
        members = new ArrayList<>();
        for (int id = 0; id < count; id++)
        {
            final List<String> args = new ArrayList<>(List.of("node", "--id", Integer.toString(id), "--members",
                addresses, "--dir", dirOf(name, id), "--set", "segmentLength=4m"));
            args.addAll(List.of(more));
            members.add(processes.start(name + id, null, Steady.arguments(args.toArray(new String[0]))));
        }
        Processes.await("no leader", () -> IntStream.range(0, count).allMatch(
            id -> processes.log(name + id).contains(" ballot ")));
    }

    private void stop() throws InterruptedException
    {
        members.forEach(Process::destroy);
        for (final Process member : members)
        {
            processes.awaitExit(member, "old0");
        }
    }

    private String dirOf(final String name, final int id)
    {
        return directory.resolve(name).resolve(Integer.toString(id)).toString();
    }

    private String file()
    {
        return directory.resolve("backup").toString();
    }

    private Path lines() throws IOException
    {
        final String rest = "x".repeat(LINE_LENGTH);
        return Files.write(directory.resolve("lines"),
            IntStream.rangeClosed(1, LINES).mapToObj(i -> i + " " + rest).toList());
    }

    /** Holds back the last line, so that the client is still appending however slow the backup is. */
    private static void type(final List<String> lines, final Process to, final CompletableFuture<Void> beforeLast)
    {
        try (PrintStream input = new PrintStream(to.getOutputStream(), true, StandardCharsets.UTF_8))
        {
            lines.subList(0, lines.size() - 1).forEach(input::println);
            beforeLast.orTimeout(5, TimeUnit.MINUTES).join();
            input.println(lines.get(lines.size() - 1));
        }
    }

    private Run restore(final String name, final int id, final String... more)
    {
        final List<String> args = new ArrayList<>(List.of("restore", file(), "--id", Integer.toString(id), "--dir",
            dirOf(name, id), "--members", addresses));
        args.addAll(List.of(more));
        args.addAll(args.contains("--set") ? List.of() : List.of("--set", "segmentLength=4m"));
        return Processes.synod(args.toArray(new String[0]));
    }

    private List<String> tail()
    {
        final Run tail = Processes.synod("tail", "--members", addresses);
        assertEquals(0, tail.exitCode(), tail.err());
        return tail.out().lines().toList();
    }

    @BeforeAll
    static void isLeftOutInShortForm()
    {
        Assumptions.assumeFalse(Boolean.getBoolean("synod.short"), "no other JVM changes this much");
    }

    @Test
    void aClusterThatIsBackedUpWhileItWorksComesBackUpToAnyCommand() throws IOException, InterruptedException
    {
        start("old", 3);
        final Process append = processes.start("append", null, "append", "--members", addresses, "--rate", "500");
        final CompletableFuture<Void> copied = new CompletableFuture<>();
        final List<String> lines = Files.readAllLines(lines());
        new Thread(() -> type(lines, append, copied)).start();
        Processes.await("nothing was appended", () -> processes.log("append").lines().count() > 100);
        final int acknowledged = (int)processes.log("append").lines().count() - 1;
        final Run backup = Processes.synod("backup", "--members", addresses, file());
        copied.complete(null);
        assertEquals(0, backup.exitCode(), backup.err());
        assertEquals(0, processes.awaitExit(append, "append"), processes.log("append"));
        final int taken = Integer.parseInt(
            backup.out().replaceAll("(?s).*commands 1 to ([0-9,]+) of .*", "$1").replace(",", ""));
        assertTrue(taken >= acknowledged && taken < LINES, acknowledged + " before " + backup.out());
        Processes.awaitDecided(addresses, LINES);
        final List<String> commands = tail();
        stop();

        assertHolds(Processes.synod("recover", "--check", dirOf("old", 1)), 0, "has all commands up to 3,000.");
        assertHolds(Processes.synod("recover", dirOf("old", 2), directory.resolve("left").toString()), 0,
            "commands 1 to 3,000 of");
        assertHolds(Processes.synod("restore", "--check", directory.resolve("left").toString()), 0, "is sound");
        addresses = String.join(",", Processes.addresses(3));
        for (int id = 0; id < 3; id++)
        {
            assertHolds(restore("new", id), 0, "has all commands up to ");
        }
        start("new", 3);
        assertTrue(processes.log("new0").contains("; its journal holds slots up to "), processes.log("new0"));
        Processes.awaitDecided(addresses, taken);
        assertEquals(commands.subList(0, taken), tail());
        stop();

        // With one member, whose id none of the old ones had.
        addresses = "7=" + Processes.addresses(1).get(0).substring(2);
        assertHolds(restore("some", 7, "--through", "42", "--cluster-name", "other"), 0, "to 42, as member 7");
        processes.start("some.log", null, "node", "--id", "7", "--members", addresses, "--dir", dirOf("some", 7),
            "--cluster-name", "other");
        Processes.await("no leader", () -> processes.log("some.log").contains(" ballot "));
        final Run next = Processes.synod(
            "append", "--members", addresses, "--cluster-name", "other", "--file", lines().toString());
        assertEquals("43", next.out().lines().findFirst().orElse(next.err()));
    }

    @Test
    void mistakesAndDamageAreNamed() throws IOException
    {
        // No member is killed, so none needs a process.
        addresses = String.join(",", Processes.addresses(3));
        for (int id = 0; id < 3; id++)
        {
            nodes.add(
                Steady.of(SynodNode.builder(id, addresses, Path.of(dirOf("old", id)))::option)
                .option("segmentLength", "4m").start());
        }
        assertEquals(0, Processes.synod(
            "append", "--members", addresses, "--file", lines().toString()).exitCode());
        final String none = directory.resolve("none").resolve("file").toString();
        assertHolds(Processes.synod("backup", "--members", addresses, none), 1, "there is no ");
        assertHolds(Processes.synod("backup", "--members", addresses, directory.toString()), 2, "is a directory");
        assertHolds(Processes.synod("backup", "--members", addresses, "--from", "3", file()), 2, "--from=3 must be");
        assertHolds(Processes.synod("backup", "--members", addresses, "--from", "1", file()), 0, "commands 1 to 3,000");
        assertHolds(Processes.synod("backup", "--members", addresses, file()), 2, "already exists: choose another " +
            "file, or");
        assertHolds(Processes.synod("backup", "--members", addresses, "--replace", file()), 0, "commands 1 to 3,000");
        assertUnknownBackupsAreKept();

        assertHolds(restore("new", 3), 2, "memberId=3 must be one of");
        assertHolds(restore("old", 0), 2, "must be empty, but contains ");
        assertHolds(restore("new", 0, "--through", "3001"), 2, "must be from 1 to 3000");
        assertHolds(restore("new", 0, "--set", "segmentLength=4k", "--set", "limits.maxBatchLength=1k",
            "--set", "limits.maxCommandLength=512"), 2, "is too short for this backup");
        assertFalse(Files.exists(directory.resolve("new")));
        assertHolds(Processes.synod("restore", "--check", file()), 0, "is sound: commands 1 to 3,000");
        final byte[] bytes = Files.readAllBytes(Path.of(file()));
        bytes[bytes.length / 2] ^= 4;
        Files.write(Path.of(file()), bytes);
        assertHolds(Processes.synod("restore", "--check", file()), 1, "Use another backup.");
        assertHolds(restore("new", 0), 1, "Use another backup.");
        assertFalse(Files.exists(directory.resolve("new")));
    }

    @Test
    void anotherMemberGivesTheBackupIfOneStopsInTheMiddle() throws IOException, InterruptedException
    {
        // The leader is asked last, so it must not change between the status and the backup.
        start("old", 3);
        assertEquals(0, Processes.synod(
            "append", "--members", addresses, "--file", lines().toString()).exitCode());
        final String status = Processes.synod("status", "--members", addresses, "--json", "--timeout", "20s").out();
        final int first = status.lines().toList().get(0).contains("\"role\":\"leader\"") ? 1 : 0;
        // The copy takes six seconds, so the kill is in time even if this thread stalls.
        final Process backup = processes.start("log", null, "backup", "--members", addresses, "--rate", "500k", file());
        Processes.await("no part has come", () -> lengthOf(file() + ".new") > 0);
        members.get(first).destroyForcibly();

        assertEquals(0, processes.awaitExit(backup, "log"), processes.log("log"));
        assertTrue(processes.log("log").contains("member " + first + " has sent nothing for"), processes.log("log"));
        assertTrue(processes.log("log").contains("commands 1 to 3,000"), processes.log("log"));
        assertEquals(-1, lengthOf(file() + ".new"));

        members.get(2).destroyForcibly();
        Processes.awaitOutput(5, "there is no leader: recently acknowledged commands may be missing",
            "backup", "--members", addresses, "--replace", "--timeout", "1s", file());
        final byte[] complete = Files.readAllBytes(Path.of(file()));
        Processes.awaitOutput(5, ".incomplete: commands 1 to 3,000",
            "backup", "--members", addresses, "--replace", "--timeout", "2s", file());
        assertArrayEquals(complete, Files.readAllBytes(Path.of(file())));
    }

    private static long lengthOf(final String name)
    {
        return Path.of(name).toFile().exists() ? Path.of(name).toFile().length() : -1;
    }

    @Test
    void aFullDiskIsNamedAndNothingIsLeft() throws IOException, InterruptedException
    {
        Assumptions.assumeTrue(Boolean.getBoolean("synod.long"), "PipedBackupTest has a broken disk in each build");
        start("old", 3);
        final Path mount = Files.createDirectory(directory.resolve("mount"));
        assertEquals(0, Processes.synod(
            "append", "--members", addresses, "--file", lines().toString()).exitCode());
        assertHolds(Processes.synod("backup", "--members", addresses, file()), 0, "commands 1 to 3,000");
        assertOnlyAWholeBackupComesOutWithCode0();
        assumeTrue(JavaProcess.isDone("mount", "-t", "tmpfs", "-o", "size=1m", "tmpfs", mount.toString()),
            "a small file system cannot be mounted by this user");
        try
        {
            assertHolds(Processes.synod("backup", "--members", addresses, mount.resolve("full").toString()), 1,
                "No space left on device");
            assertEquals(0, mount.toFile().list().length);
            final Run restored = Processes.synod("restore", file(), "--id", "0", "--dir", mount.toString(),
                "--members", addresses, "--set", "segmentLength=4m");
            assertTrue(restored.exitCode() != 0 && !restored.err().contains("\tat "), restored.err());
            assertHolds(Processes.synod("node", "--id", "0", "--dir", mount.toString(), "--members",
                String.join(",", Processes.addresses(1))), 2, "is incomplete: 'synod restore' was interrupted");
        }
        finally
        {
            assertTrue(JavaProcess.isDone("umount", "-l", mount.toString()));
        }
    }

    private void assertOnlyAWholeBackupComesOutWithCode0() throws IOException, InterruptedException
    {
        final Path out = directory.resolve("out");
        final Process whole = processes.pipe("whole", "backup", "--members", addresses, "-");
        Files.copy(whole.getInputStream(), out);
        assertEquals(0, processes.awaitExit(whole, "whole"), processes.log("whole"));
        assertTrue(processes.log("whole").contains("standard output: commands 1 to 3,000"), processes.log("whole"));
        assertHolds(Processes.synod("restore", "--check", out.toString()), 0, "is sound: commands 1 to 3,000");

        final Process unread = processes.pipe("unread", "backup", "--members", addresses, "-");
        assertEquals('S', unread.getInputStream().read());
        unread.getInputStream().close();
        assertEquals(1, processes.awaitExit(unread, "unread"));
        assertTrue(processes.log("unread").contains("standard output was not written: "), processes.log("unread"));

        final Process full = processes.startOnFullDisk("full", "backup", "--members", addresses, "-");
        assertEquals(1, processes.awaitExit(full, "full"));
        assertTrue(processes.log("full").contains("No space left on device"), processes.log("full"));

        final Process interrupted =
            processes.pipe("interrupted", "backup", "--members", addresses, "--rate", "64k", "-");
        final int first = interrupted.getInputStream().read();
        // Process.destroy would close the pipe.
        interrupted.toHandle().destroy();
        Files.write(out, new byte[]{(byte)first});
        Files.write(out, interrupted.getInputStream().readAllBytes(), StandardOpenOption.APPEND);
        assertEquals(SIGTERM, processes.awaitExit(interrupted, "interrupted"));
        assertHolds(Processes.synod("restore", "--check", out.toString()), 1, "the file is truncated");
    }

    private void assertUnknownBackupsAreKept() throws IOException
    {
        final Path kept = Files.createDirectory(directory.resolve("kept"));
        final Path old = Files.createFile(kept.resolve("synod-2026-01-31T09-30-00Z.synod"));
        assertHolds(Processes.synod("backup", "--members", addresses, "--keep", "1", kept.toString()), 0,
            "commands 1 to 3,000");
        assertTrue(Files.exists(old), "its name does not show which cluster it is from");
        assertEquals(2, kept.toFile().list().length);
        assertHolds(Processes.synod("backup", "--members", addresses, "--keep", "1", file()), 2, "must be a directory");
        assertHolds(Processes.synod("backup", "--members", addresses, "--keep", "0", kept.toString()), 2, "--keep=0");
    }

    private static void assertHolds(final Run run, final int exitCode, final String part)
    {
        assertEquals(exitCode, run.exitCode(), run.out() + run.err());
        assertTrue((run.out() + run.err()).contains(part), () -> "no '" + part + "' in:\n" + run.out() + run.err());
        assertFalse(run.err().contains("\tat "), run.err());
    }
}
