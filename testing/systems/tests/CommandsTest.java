// SPDX-License-Identifier: Apache-2.0
package bank;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import io.synod.node.ClusterAdmin;
import io.synod.node.NodeReport;
import io.synod.node.SynodClient;
import io.synod.processes.FreePorts;
import io.synod.protocol.Ballot;
import io.synod.testkit.JavaProcess;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Runs the commands through the system's launcher. */
@Timeout(300)
class CommandsTest
{
    private static final Path LAUNCHER = Path.of("synod", OS.WINDOWS.isCurrentOs() ? "synod.cmd" : "synod");
    private static final int LINES = 1000;

    @TempDir
    Path directory;

    private final List<JavaProcess> processes = new ArrayList<>();
    private String members;

    @AfterEach
    void killAll() throws Exception
    {
        for (final JavaProcess process : processes)
        {
            if (process.isAlive())
            {
                System.out.println(process);
                kill(process);
            }
        }
    }

    @Test
    void aKilledLeaderRestartsAndFetchesASnapshotOfTheTruncatedLog() throws Exception
    {
        members = FreePorts.members(3);
        // Under Wine, one server process handles the system calls of all members, which then pause for long.
        final String[] small =
            {"--set", "segmentLength=2m", "--set", "retention.bytes=1m", "--set", "timing.leaderTimeout=3s"};
        final JavaProcess[] nodes = {node(0, small), node(1, small), node(2, small)};
        append("first\r\n");
        final int leader = leader();
        final List<String> first = segments(leader);

        kill(nodes[leader]);
        append(("x".repeat(10_000) + "\n").repeat(LINES));
        for (final int other : new int[]{(leader + 1) % 3, (leader + 2) % 3})
        {
            Await.until("the log is truncated", () -> !segments(other).contains(first.get(0)));
        }
        nodes[leader] = node(leader, small);
        append("gr\u00fc\u00df dich\r\n");
        final String last = run(0, "", "tail", "--members", members, "--json",
            "--from", Integer.toString(LINES + 2), "--timeout", "60s");

        assertTrue(last.contains("\"gr\u00fc\u00df dich\""), last);
        Await.until("the old leader has a peer's snapshot and the rest of the log",
            () -> report(leader).counter("snapshotSequence") > 1 &&
                report(leader).counter("decidedSequence") > LINES + 1);
        assertTrue(run(0, "", "status", "--members", members, "--timeout", "60s").contains("follower"));
        Stream.of(nodes).forEach(JavaProcess::stop);
        for (int id = 0; id < nodes.length; id++)
        {
            assertEquals(0, nodes[id].awaitExitCode(60), nodes[id]::toString);
            assertEquals(List.of(), report(id).errors());
        }
    }

    @Test
    void aMemberThatDoesNotSyncLocksItsDirectoryAndSurvivesAKill() throws Exception
    {
        members = FreePorts.members(1);
        final JavaProcess killed = node(0, "--set", "durability=WRITTEN");
        append("hello\n");
        final long pid = report(0).pid();
        final String refusal = run(2, "", "node", "--id", "0", "--members", members, "--dir", dataOf(0).toString(),
            "--set", "listen=" + FreePorts.members(1).substring("0=".length()));
        assertTrue(refusal.contains("process " + pid), refusal);

        kill(killed);
        final JavaProcess restarted = node(0, "--set", "durability=WRITTEN");

        assertTrue(run(0, "", "tail", "--members", members, "--timeout", "60s").contains("hello"));
        final String[] leftOvers = new File(System.getProperty("java.io.tmpdir"))
            .list((parent, name) -> name.matches("synod-.*-" + pid + "-.*"));
        assertEquals(List.of(), List.of(leftOvers));
        restarted.stop();
        assertEquals(0, restarted.awaitExitCode(60), restarted::toString);
    }

    @Test
    void theDemoSurvivesItsKill() throws Exception
    {
        final String output = run(0, "", "demo", "--seconds", "3", "--rate", "100");

        assertFalse(output.contains("did not shut down cleanly"), output);
    }

    private Path dataOf(final int id)
    {
        return directory.resolve("member " + id);
    }

    private NodeReport report(final int id) throws Exception
    {
        return NodeReport.read(dataOf(id));
    }

    private int leader() throws Exception
    {
        try (ClusterAdmin admin = SynodClient.builder(members).connectAdmin())
        {
            return Ballot.memberId(admin.leader(Duration.ofMinutes(1)).orElseThrow().leaderBallot);
        }
    }

    private List<String> segments(final int id)
    {
        return Stream.of(dataOf(id).resolve("journal").toFile().list())
            .filter(name -> name.startsWith("0")).sorted().toList();
    }

    private JavaProcess node(final int id, final String... options)
    {
        final ProcessBuilder node = synod("node", "--id", Integer.toString(id), "--members", members,
            "--dir", dataOf(id).toString(), "--until-stdin-closes");
        node.command().addAll(List.of(options));
        return start(node);
    }

    /** Kills the JVM first, which on Windows is a child of the launcher. It would stop cleanly without its input. */
    private static void kill(final JavaProcess process) throws Exception
    {
        for (final ProcessHandle child : process.process().descendants().toList())
        {
            child.destroyForcibly();
            child.onExit().get();
        }
        process.kill();
        assertTrue(process.awaitEnd(60));
    }

    private void append(final String lines) throws Exception
    {
        run(0, lines, "append", "--members", members, "--timeout", "60s");
    }

    private String run(final int exitCode, final String input, final String... arguments) throws Exception
    {
        final Path file = Files.writeString(directory.resolve(processes.size() + ".in"), input);
        final JavaProcess process = start(synod(arguments).redirectInput(file.toFile()));
        assertEquals(exitCode, process.awaitExitCode(120), processes::toString);
        return process.output();
    }

    private JavaProcess start(final ProcessBuilder builder)
    {
        final JavaProcess process =
            new JavaProcess(builder.command().get(1), directory.resolve(processes.size() + ".log"));
        processes.add(process);
        process.start(builder);
        return process;
    }

    private static ProcessBuilder synod(final String... arguments)
    {
        final ProcessBuilder builder = new ProcessBuilder(LAUNCHER.toString());
        builder.command().addAll(List.of(arguments));
        return builder;
    }
}
