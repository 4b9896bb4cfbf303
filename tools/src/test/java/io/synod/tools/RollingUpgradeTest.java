// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.Codec;
import io.synod.Listener;
import io.synod.OrderedLog;
import io.synod.Start;
import io.synod.member.peers.FeatureLevel;
import io.synod.node.NodeReport;
import io.synod.node.SynodClient;
import io.synod.node.SynodNode;
import io.synod.testkit.Steady;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

/** A cluster of the last release is upgraded member by member, while clients of both releases append and read. */
@Timeout(value = 15, threadMode = Timeout.ThreadMode.SEPARATE_THREAD, unit = TimeUnit.MINUTES)
@Tag("releases")
@Tag("slow")
@Tag("once")
final class RollingUpgradeTest
{
    private static final int MEMBERS = 3;
    private static final int LINES_PER_TURN = 200;
    private static final List<String> CLIENTS = List.of("oldClient", "newClient");
    /** A named log that its cap truncates. */
    private static final String SHORT = "short";
    private static final Pattern FIRST_SEQUENCE = Pattern.compile("\"firstSequence\":([0-9]+)");

    @TempDir
    private Path directory;

    private final String addresses = String.join(",", Processes.addresses(MEMBERS));
    private final Process[] members = new Process[MEMBERS];
    private final List<Process> clients = new ArrayList<>();
    private Processes processes;
    private String released;
    private String durability = "flushed";
    private int lines;

    @BeforeEach
    void build() throws IOException, InterruptedException
    {
        assumeFalse(Boolean.getBoolean("synod.short"), "left out in short form");
        released = ReleasedBuild.jarOf(ReleasedBuild.LAST_RELEASE, directory);
        processes = new Processes(directory);
    }

    @AfterEach
    void end()
    {
        if (processes != null)
        {
            processes.close();
        }
    }

    @Test
    void nothingIsLostOrRepeatedAndOldClientsKeepTheirFeatures() throws Exception
    {
        IntStream.range(0, MEMBERS).forEach(id -> members[id] = processes.startWith(released, "old" + id, node(id)));
        Processes.awaitResult(run -> run.exitCode() == 0, with("doctor"));
        runOld("log", "create", SHORT, "--retention-max-bytes", "16m");
        aNewClientUsesThePreviousForms();
        clients.add(processes.startWith(released, "oldClient", with("append", "--timeout", "2m")));
        clients.add(processes.start("newClient", null, with("append", "--timeout", "2m")));
        processes.startWith(released, "oldReader", with("tail", "--follow", "--name", "audit"));

        upgrade(0);
        appendUnder(0);
        appendUnder(1);
        upgrade(1);
        anOldMemberCatchesUpFromNewSnapshots(2);
        appendUnder(2);
        upgrade(2);
        Processes.awaitResult(run -> run.out().lines().filter(
            line -> line.contains("\"featureLevel\":" + FeatureLevel.CURRENT)).count() == MEMBERS,
            with("status", "--json"));
        appendUnder(0);

        for (int i = 0; i < CLIENTS.size(); i++)
        {
            clients.get(i).getOutputStream().close();
            assertEquals(0, processes.awaitExit(clients.get(i), CLIENTS.get(i)), processes.log(CLIENTS.get(i)));
        }
        assertHasAllLines(run("tail"));
        Processes.await("the old reader has all lines", () -> CLIENTS.stream()
            .allMatch(client -> processes.log("oldReader").contains(client + " " + (lines - 1) + "\n")));
        assertHasAllLines(processes.log("oldReader"));
        anOldClientUsesWhatNeedsUpgradedMembers();
    }

    @Test
    void theClientInAnUpgradedFollowerAppendsUnderEachLeader() throws Exception
    {
        // With a slow fsync, the leader would rightly keep acknowledging.
        durability = "written";
        IntStream.range(1, MEMBERS).forEach(id -> members[id] = processes.startWith(released, "old" + id, node(id)));
        try (SynodNode node = Steady.of(SynodNode.builder(0, addresses, directory.resolve("member0"))::option)
            .option("segmentLength", "4m").option("durability", durability).namedLogs().start())
        {
            Processes.awaitResult(run -> run.exitCode() == 0, with("doctor"));
            appendOn(node, 1);
            stop(2);
            startUpgraded(2);
            appendOn(node, 2);
            assertEquals(0, omittedAcks(2), "no follower decides early while a member is older");
            stop(1);
            startUpgraded(1);
            appendOn(node, 2);
            Processes.await("the follower acknowledges",
                () -> node.appendAsync(new byte[1]).join() > 0 && omittedAcks(2) > 0);
        }
    }

    /** Appends one command at a time for several keep-alive intervals, and checks that each is stored once. */
    private void appendOn(final SynodNode node, final int leader)
    {
        Processes.awaitResult(run -> run.exitCode() == 0, with("member", "transfer", Integer.toString(leader)));
        final long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(1);
        while (System.nanoTime() - endNs < 0)
        {
            assertEquals(++lines, node.appendAsync(new byte[1]).join());
        }
    }

    private long omittedAcks(final int id)
    {
        return assertDoesNotThrow(() -> NodeReport.read(directory.resolve("member" + id))).counters()
            .get("omittedAcks");
    }

    /** The previous client schema has no fields for the kinds of a backup, or for a start beyond the end of the log. */
    private void aNewClientUsesThePreviousForms()
    {
        run("backup", directory.resolve("early").toString());
        try (SynodClient client = SynodClient.builder(addresses).connect())
        {
            client.subscribe("later", Start.sequence(987), (sequence, timeNs, session, buffer, offset, length) -> {})
                .close();
        }
        assertTrue(run("subscriptions").matches("(?s).*later +987 .*"), () -> run("subscriptions"));
    }

    /** The clients append while the member stops and starts. */
    private void upgrade(final int id) throws InterruptedException
    {
        feedClients();
        stop(id);
        feedClients();
        startUpgraded(id);
    }

    private void startUpgraded(final int id)
    {
        members[id] = processes.start("new" + id, null, node(id));
        Processes.awaitResult(run -> run.exitCode() == 0, with("doctor"));
    }

    private void stop(final int id) throws InterruptedException
    {
        members[id].destroy();
        processes.awaitExit(members[id], "old" + id);
    }

    private void appendUnder(final int leader)
    {
        Processes.awaitResult(run -> run.exitCode() == 0, with("member", "transfer", Integer.toString(leader)));
        feedClients();
        Processes.awaitDecided(addresses, (long)CLIENTS.size() * lines);
    }

    private void feedClients()
    {
        for (int i = 0; i < CLIENTS.size(); i++)
        {
            final String client = CLIENTS.get(i);
            final PrintStream input = new PrintStream(clients.get(i).getOutputStream(), false, StandardCharsets.UTF_8);
            IntStream.range(lines, lines + LINES_PER_TURN).forEach(line -> input.println(client + " " + line));
            input.flush();
        }
        lines += LINES_PER_TURN;
    }

    /** While the member is down, the others truncate a log that has a session and a filtered name of this release. */
    private void anOldMemberCatchesUpFromNewSnapshots(final int id) throws Exception
    {
        stop(id);
        try (SynodClient client = SynodClient.builder(addresses).connect())
        {
            final OrderedLog log = client.log(SHORT);
            log.append(new byte[1]).get();
            try (Listener billing = log.filter("order.*").listen("billing", Start.now(), Codec.bytes(), message -> {}))
            {
                assertTrue(billing.awaitCaughtUp(Duration.ofMinutes(1)));
            }
            Processes.await("the log is truncated", () ->
            {
                IntStream.range(0, 50).forEach(i -> log.appendAsync(new byte[100_000]).join());
                return truncatedReplicas() == MEMBERS - 1;
            });
        }
        members[id] = processes.startWith(released, "old" + id, node(id));
        Processes.await("the old member installs a snapshot", () -> truncatedReplicas() == MEMBERS);
        Processes.awaitResult(run -> run.exitCode() == 0, with("doctor"));
    }

    private long truncatedReplicas()
    {
        return FIRST_SEQUENCE.matcher(Processes.synod(with("log", "describe", SHORT, "--json")).out()).results()
            .filter(first -> Long.parseLong(first.group(1)) > 1).count();
    }

    /** For each of these, a client first asks the members for their release. */
    private void anOldClientUsesWhatNeedsUpgradedMembers() throws IOException, InterruptedException
    {
        final String file = Files.writeString(directory.resolve("line"), "pears\n").toString();
        runOld("log", "create", "capped", "--retention-max-bytes", "1g");
        runOld("log", "alter", SHORT, "--retention-max-bytes", "1g");
        runOld("topic", "create", "visits", "--partitions", "1", "--batches=true");
        runOld("append", "--file", file, "--subject", "stock.17", "--unless-subject-after", "0");
        assertTrue(runOld("tail", "--subject", "stock.*").contains("[subject stock.17] pears"));
        final Process conflict = processes.startWith(released, "conflict",
            with("append", "--file", file, "--subject", "stock.17", "--unless-subject-after", "0"));
        assertNotEquals(0, processes.awaitExit(conflict, "conflict"));
        assertTrue(processes.log("conflict").matches("(?is).*(conflict|condition).*"), () -> processes.log("conflict"));
        runOld("backup", directory.resolve("backup").toString());
    }

    private void assertHasAllLines(final String tail)
    {
        for (final String client : CLIENTS)
        {
            assertEquals(IntStream.range(0, lines).mapToObj(i -> client + " " + i).toList(), tail.lines()
                .filter(line -> line.contains(client)).map(line -> line.substring(line.indexOf(client))).toList());
        }
    }

    private String run(final String... command)
    {
        final Processes.Run run = Processes.synod(with(command));
        assertEquals(0, run.exitCode(), run::toString);
        return run.out();
    }

    private String runOld(final String... command) throws IOException, InterruptedException
    {
        final String log = Files.createTempFile(directory, command[0], null).getFileName().toString();
        assertEquals(0, processes.awaitExit(processes.startWith(released, log, with(command)), log),
            () -> processes.log(log));
        return processes.log(log);
    }

    private String[] node(final int id)
    {
        return Steady.arguments(with("node", "--id", Integer.toString(id), "--set", "segmentLength=4m",
            "--set", "durability=" + durability, "--set", "namedLogs=true",
            "--dir", directory.resolve("member" + id).toString()));
    }

    private String[] with(final String... command)
    {
        return Stream.concat(Stream.of(command), Stream.of("--members", addresses)).toArray(String[]::new);
    }
}
