// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.testkit.Steady;
import io.synod.tools.Processes.Run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The commands that use a cluster, against one of three processes. */
@Tag("once")
@Tag("slow")
final class ClusterCommandsTest
{
    private static final int LINES = 500;

    @TempDir
    private Path directory;

    private final List<Process> members = new ArrayList<>();
    private List<String> addresses;
    private Processes processes;

    @BeforeEach
    void start() throws IOException
    {
        Files.createFile(options());
        processes = new Processes(directory);
        addresses = Processes.addresses(3);
        for (int id = 0; id < 3; id++)
        {
            members.add(processes.start(logOf(id), null, Steady.arguments("node", "--id", Integer.toString(id),
                "--members", all(), "--dir", dirOf(id), "--config", options().toString())));
        }
        Processes.await("no leader", () -> IntStream.range(0, 3).allMatch(id -> processes.log(logOf(id))
            .contains(" ballot ")));
    }

    @AfterEach
    void end()
    {
        processes.close();
    }

    private Path options()
    {
        return directory.resolve("options");
    }

    private String all()
    {
        return String.join(",", addresses);
    }

    private static String logOf(final int id)
    {
        return "member-" + id + ".log";
    }

    private String dirOf(final int id)
    {
        return directory.resolve("member-" + id).toString();
    }

    @Test
    void appendsReadsAndLooks() throws IOException, InterruptedException
    {
        appendsAndReads();
        looksAtHealthyMembers();
        refusesWhatIsTaken();
        goesOnWhenItsTerminalIsClosed();
        readsItsOptionsAnew();
        endsWithItsReader();
        tellsThatItsOutputIsLost();
        endsInOrderWhenAsked();
        membersSayWhatHappens();
        looksAtDeadMembers();
    }

    private void appendsAndReads() throws IOException
    {
        final Path lines = directory.resolve("lines");
        Files.write(lines, IntStream.rangeClosed(1, LINES).mapToObj(i -> "line " + i).toList());
        Files.write(lines, new byte[]{'t', '\t', (byte)0xFF, '\\', '\n'}, StandardOpenOption.APPEND);

        final Run append = Processes.synod("append", "--members", all(), "--file", lines.toString());
        assertEquals(0, append.exitCode(), append.err());
        assertEquals(LongStream.rangeClosed(1, LINES + 1).mapToObj(Long::toString).toList(),
            append.out().lines().toList());
        assertHolds(append.err(), "501 appended in ");
        assertHolds(append.err(), "; latency p50 ");
        assertHolds(append.err(), "0 unknown, 0 refused");

        Processes.awaitDecided(all(), LINES + 1);
        final Run tail = Processes.synod("tail", "--members", all());
        assertEquals(0, tail.exitCode(), tail.err());
        final List<String> printed = tail.out().lines().toList();
        assertEquals(LINES + 1, printed.size());
        assertTrue(printed.get(0).matches("1  20\\S+Z  line 1"), printed.get(0));
        assertTrue(printed.get(LINES).endsWith("Z  t\\x09\\xff\\\\"), printed.get(LINES));

        final Path none = Files.createFile(directory.resolve("none"));
        final Run nothing = Processes.synod("append", "--members", all(), "--file", none.toString());
        assertEquals(0, nothing.exitCode(), nothing.err());
        assertHolds(nothing.err(), "0 appended");

        final Run part = Processes.synod("tail", "--members", addresses.get(1), "--from", "499", "--limit", "2");
        assertEquals(List.of("line 499", "line 500"),
            part.out().lines().map(line -> line.substring(line.indexOf("Z  ") + 3)).toList());
        final Run json = Processes.synod("tail", "--members", all(), "--from", "500", "--json");
        assertTrue(json.out().lines().toList().get(0).matches(
            "\\{\"sequence\":500,\"timeNs\":\\d+,\"session\":\\d+,\"text\":\"line 500\"}"), json.out());
        assertHolds(json.out(), "\"base64\":\"dAn/XA==\"}");
    }

    private void looksAtHealthyMembers()
    {
        final Run status = Processes.awaitResult(run -> run.exitCode() == 0 &&
            count(run, ".* leader .*") == 1 && count(run, ".* follower .*") == 2 &&
            count(run, ". -> . .* ms .*") == 6 && count(run, ".*  1 to 501 .*") == 3,
            "status", "--members", all(), "--timeout", "20s");
        assertHolds(status.out(), " leads, ballot ");
        assertHolds(status.out(), "last backup: none recorded");
        final Run json = Processes.awaitOutput(0, "\"reach\":\"ANSWERED\",\"role\":\"leader\"",
            "status", "--members", all(), "--timeout", "20s", "--json");
        assertHolds(json.out(), "\"firstSequence\":1,\"snapshotSlot\":0,");
        final Run names = Processes.synod("subscriptions", "--members", all());
        assertEquals(0, names.exitCode(), names.err());
        assertHolds(names.out(), "there are no named subscriptions");
        final Run remove = Processes.synod("subscriptions", "remove", "billing", "--members", all());
        assertEquals(1, remove.exitCode(), remove.err());
        assertHolds(remove.err(), "there is no subscription 'billing'");
        final Run own = Processes.synod("status", "--dir", dirOf(0));
        assertEquals(0, own.exitCode(), own.out());
        assertHolds(own.out(), "process          " + members.get(0).pid() + ", running");
        assertTrue(own.out().matches("(?s).*\nfreeBytes +[0-9.]+ .iB\n.*"), own.out());
        // Of a machine with other work a member may be behind for a moment.
        Processes.await("not healthy", () ->
        {
            final Run doctor = Processes.synod("doctor", "--members", all(), "--timeout", "20s", "--pause", "100ms");
            return doctor.exitCode() == 0 && doctor.out().startsWith("healthy: all 3 members answer") &&
                doctor.out().contains("round trip");
        });
        final Run top = Processes.awaitResult(
            run -> run.out().matches("(?s).* member [0-2] is the leader.*\\b501 +0 .*"),
            "top", "--members", all(), "--interval", "100ms", "--count", "1");
        assertEquals(0, top.exitCode(), top.err());
        assertHolds(top.out(), "\nlast backup: none");
        assertTrue(top.out().lines().allMatch(line -> line.length() <= 80), top.out());
    }

    private void refusesWhatIsTaken() throws IOException
    {
        final Run inUse = Processes.synod("node", "--id", "0", "--members", all(), "--dir", dirOf(0));
        assertEquals(2, inUse.exitCode());
        assertHolds(inUse.err(), "is in use by process " + members.get(0).pid());
        final Run port = Processes.synod("node", "--id", "0", "--members", all(), "--dir", dirOf(9));
        assertEquals(2, port.exitCode());
        assertHolds(port.err(), "synod node: address already in use: members: '" + addresses.get(0) + "'");
        assertHolds(port.err(), "choose another port");
        final Path lines = directory.resolve("long");
        Files.writeString(lines, "short\n" + "x".repeat((1 << 20) + 1) + "\nshort too\n", StandardCharsets.US_ASCII);
        final Run refused = Processes.synod("append", "--members", all(), "--file", lines.toString());
        assertEquals(1, refused.exitCode(), refused.err());
        assertEquals(List.of("502", "refused"), refused.out().lines().toList());
        assertHolds(refused.err(), "line 2 is refused: 1048577 bytes, a command has at most 1048576");
    }

    private void goesOnWhenItsTerminalIsClosed() throws IOException, InterruptedException
    {
        assertEquals(0, new ProcessBuilder("kill", "-HUP", Long.toString(members.get(0).pid())).start().waitFor());
        Processes.await("it says nothing", () -> processes.log(logOf(0)).contains("received SIGHUP"));
        Processes.await("it reads its options", () -> processes.log(logOf(0)).contains("none has changed"));
        assertTrue(members.get(0).isAlive());
    }

    private void readsItsOptionsAnew() throws IOException, InterruptedException
    {
        hangUpWith("logLevel=error", "logLevel=error is now in effect, instead of info");
        hangUpWith("logLevel=loud", "keeps its current options: logLevel=loud must be one of");
        hangUpWith("", "logLevel=info is now in effect, instead of error");
    }

    private void hangUpWith(final String option, final String line) throws IOException, InterruptedException
    {
        Files.writeString(options(), option);
        assertEquals(0, new ProcessBuilder("kill", "-HUP", Long.toString(members.get(0).pid())).start().waitFor());
        Processes.await("it does not say: " + line, () -> processes.log(logOf(0)).contains(line));
    }

    /** As in {@code synod tail --follow | head -1}. */
    private void endsWithItsReader() throws IOException, InterruptedException
    {
        final Process tail = processes.pipe("tail.log", "tail", "--follow", "--members", all());
        assertTrue(tail.getInputStream().read() >= 0, () -> processes.log("tail.log"));
        tail.getInputStream().close();
        final Path lines = Files.writeString(directory.resolve("one"), "x".repeat(100_000) + "\n");
        assertEquals(0, Processes.synod("append", "--members", all(), "--file", lines.toString()).exitCode());
        assertEquals(0, processes.awaitExit(tail, "tail.log"));
        assertEquals("", processes.log("tail.log"));
    }

    private void tellsThatItsOutputIsLost() throws InterruptedException
    {
        if (Files.exists(Path.of("/dev/full")))
        {
            assertLost("tail", "--members", all(), "--json");
            assertLost("append", "--members", all(), "--file", directory.resolve("one").toString());
            assertLost("status", "--members", all(), "--timeout", "20s");
            assertLost("journal", "dump", dirOf(0));
        }
    }

    private void assertLost(final String... command) throws InterruptedException
    {
        final String log = "full-" + command[0];
        assertEquals(1, processes.awaitExit(processes.startOnFullDisk(log, command), log), command[0]);
        assertHolds(processes.log(log), "synod: the output cannot be written: No space left on device");
    }

    private void endsInOrderWhenAsked() throws IOException, InterruptedException
    {
        final Path driver = directory.resolve("driver-of-append");
        final Process append = processes.pipe("append.log", "append", "--members", all(), "--rate", "1", "--set",
            "transport.driverDirectory=" + driver);
        append.getOutputStream().write("a\nb\n".repeat(1000).getBytes(StandardCharsets.US_ASCII));
        append.getOutputStream().flush();
        assertTrue(append.getInputStream().read() >= 0, () -> processes.log("append.log"));
        assertTrue(Files.exists(driver));
        append.destroy();
        processes.awaitExit(append, "append.log");
        assertHolds(processes.log("append.log"), " appended in ");
        assertHolds(processes.log("append.log"), "synod append: stopped; line ");
        assertFalse(Files.exists(driver));
    }

    /** A line each, with time, level and member; and the cause of the first election. */
    private void membersSayWhatHappens()
    {
        for (int id = 0; id < 3; id++)
        {
            final String log = processes.log(logOf(id));
            assertHolds(log, " leads, ballot ");
            assertHolds(log, "is active; its journal holds no entries yet");
            final String line = "20\\S{8}T\\S{12}Z (INFO|WARNING|ERROR) +member " + id + ": .*";
            assertEquals(List.of(), log.lines().filter(any -> !any.matches(line)).toList());
        }
    }

    private void looksAtDeadMembers() throws IOException, InterruptedException
    {
        members.get(2).destroyForcibly();
        processes.awaitExit(members.get(2), logOf(2));
        Processes.awaitOutput(1, "member 2 at " + addresses.get(2).substring(2) + " does not answer",
            "doctor", "--members", all(), "--timeout", "500ms", "--pause", "100ms");
        Processes.awaitOutput(1, "unreachable: no response from this address",
            "status", "--members", all(), "--timeout", "500ms");
        assertEquals(1, Processes.synod("status", "--dir", dirOf(2)).exitCode());

        members.get(0).destroy();
        assertEquals(0, processes.awaitExit(members.get(0), logOf(0)), processes.log(logOf(0)));
        assertHolds(processes.log(logOf(0)), "stopped cleanly");
        // A member whose directory was deleted cannot vouch for what it has written.
        Files.move(Path.of(dirOf(1)), Path.of(dirOf(1) + ".moved"));
        members.get(1).destroy();
        assertEquals(127, processes.awaitExit(members.get(1), logOf(1)), processes.log(logOf(1)));
        assertHolds(processes.log(logOf(1)), "synod node: the member did not stop cleanly: ");
        assertFalse(processes.log(logOf(1)).contains("stopped cleanly"), processes.log(logOf(1)));
        assertEquals(3, Processes.synod("status", "--members", all(), "--timeout", "200ms").exitCode());
        assertEquals(
            3, Processes.synod("doctor", "--members", all(), "--timeout", "200ms", "--pause", "1ms").exitCode());
        assertEquals(3, Processes.synod("tail", "--members", all(), "--timeout", "1s").exitCode());
        assertEquals(3, Processes.synod("tail", "--members", all(), "--timeout", "1s", "--follow").exitCode());
        assertEquals(0, Processes.synod(
            "append", "--members", all(), "--file", directory.resolve("none").toString()).exitCode());
        final Run append = Processes.synod(
            "append", "--members", all(), "--timeout", "1s", "--file", directory.resolve("lines").toString());
        assertEquals(3, append.exitCode());
        assertHolds(append.err(), "gave up after 1 s, nothing was appended: no process is listening at ");
    }

    private static long count(final Run run, final String line)
    {
        return run.out().lines().filter(each -> each.matches(line)).count();
    }

    private static void assertHolds(final String text, final String part)
    {
        assertTrue(text.contains(part), () -> "no '" + part + "' in:\n" + text);
    }
}
