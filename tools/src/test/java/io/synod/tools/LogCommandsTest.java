// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.LogInfo;
import io.synod.LogOptions;
import io.synod.node.SynodClient;
import io.synod.testkit.Steady;
import io.synod.tools.Processes.Run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Named logs on members in processes of their own, which are killed while logs are created, dropped and moved. */
@Tag("long-tools")
@Tag("once")
@Tag("slow")
final class LogCommandsTest
{
    private static final int LOGS = Boolean.getBoolean("synod.long") ? 200 : 16;

    private final List<String> addresses = Processes.addresses(4);
    private final Process[] members = new Process[4];
    @TempDir
    private Path directory;
    private Processes processes;
    private SynodClient client;

    @AfterEach
    void end()
    {
        CloseHelper.closeAll(client, processes);
    }

    private String membersUpTo(final int id)
    {
        return String.join(",", addresses.subList(0, Math.max(3, id + 1)));
    }

    private Path home(final int id)
    {
        return directory.resolve("member-" + id);
    }

    private void start(final int id)
    {
        members[id] = processes.start("member-" + id + ".log", null, Steady.arguments(
            "node", "--id", Integer.toString(id), "--members", membersUpTo(id), "--dir", home(id).toString(),
            "--set", "namedLogs=true", "--set", "join=" + (id == 3), "--set", "segmentLength=4m"));
    }

    private void killAndRestart(final int id)
    {
        members[id].destroyForcibly().onExit().join();
        start(id);
    }

    /** Runs a command, checks its exit code, and returns what it has printed. */
    private String synod(final int exitCode, final String words)
    {
        final Run run = Processes.synod((words + " --members " + membersUpTo(2) + " --timeout 100s").split(" "));
        assertEquals(exitCode, run.exitCode(), run.out() + run.err());
        assertFalse(run.err().contains("\tat "), run.err());
        return run.out() + run.err();
    }

    private static void assertHolds(final String text, final String part)
    {
        assertTrue(text.contains(part), text);
    }

    private static <T> T get(final CompletableFuture<T> future)
    {
        return future.orTimeout(100, TimeUnit.SECONDS).join();
    }

    @Test
    void logsSurviveKillsInTheMiddleOfEveryOperation() throws IOException
    {
        processes = new Processes(directory);
        IntStream.range(0, 3).forEach(this::start);
        client = SynodClient.builder(membersUpTo(2)).connect();
        usesOneLog();
        truncatesOnlyTheLogWithALimit();
        final List<String> names = IntStream.range(0, LOGS).mapToObj(i -> "many/" + i).toList();
        killDuring(0, names, name -> client.logs().create(name, LogOptions.defaults()));
        names.forEach(name -> assertEquals(1, append(name)));
        final List<String> kept = names.subList(0, LOGS / 2);
        killDuring(1, names.subList(LOGS / 2, LOGS), client.logs()::drop);
        assertEquals(Set.copyOf(kept),
            get(client.logs().list("many/")).stream().map(LogInfo::name).collect(Collectors.toSet()));
        awaitDirectories(0, 1, 2);

        start(3);
        Processes.await("member 3 is added",
            () -> Processes.synod("member", "add", "3", "--members", membersUpTo(2)).exitCode() == 0);
        final CompletableFuture<String> removal = CompletableFuture.supplyAsync(() -> synod(0, "member remove 2"));
        Processes.await("a move begins", () -> directoriesOf(3).size() > 2);
        killAndRestart(3);
        assertHolds(get(removal), "member 2 is removed");
        awaitDirectories(0, 1, 3);
        kept.forEach(name -> assertEquals(2, append(name)));
        assertEquals(2, synod(0, "tail --log orders").lines().count());
    }

    private void usesOneLog() throws IOException
    {
        assertHolds(synod(0, "log list"), "there are no named logs");
        assertHolds(synod(0, "log create orders --replicas 1"), "log orders has id ");
        assertHolds(synod(1, "log create orders"), "exists already");
        synod(0, "log create orders --if-absent");
        assertHolds(synod(2, "log create ../x"), "not a valid log name");
        assertHolds(synod(2, "tail --log <b>"), "not a valid log name");
        assertHolds(synod(2, "log create x --replicas 0"), "must be from 1 to 9");
        assertHolds(synod(1, "log create x --machine bank"), "kind 'bank'");
        assertHolds(synod(1, "tail --log y"), "there is no log 'y'");
        assertHolds(synod(1, "log drop x"), "there is no log 'x'");
        synod(0, "log create kv --machine store");
        assertHolds(synod(0, "log list k --json"), "\"machine\":\"store\"");
        assertHolds(synod(0, "log drop kv"), "dropped kv");

        final Path lines = Files.write(directory.resolve("lines"), List.of("pear", "plum"));
        synod(0, "append --log orders --file " + lines);
        assertHolds(synod(0, "tail --log orders --name audit --move"), "plum");
        assertEquals("", synod(0, "tail"));
        assertHolds(synod(0, "subscriptions --log orders"), "audit");
        assertHolds(synod(0, "subscriptions"), "there are no named subscriptions");
        assertHolds(synod(0, "snapshot take --log orders"), "snapshot up to sequence 2 written");
        final Path holder = home(get(client.logs().find("orders")).orElseThrow().replicas().get(0));
        assertHolds(Processes.synod("snapshot", "verify", holder.toString(), "--log", "orders").out(), "sequence 2");
    }

    private void truncatesOnlyTheLogWithALimit() throws IOException
    {
        synod(0, "log create short --replicas 1 --retention-bytes 64k --snapshot-interval 64k");
        final Path lines = Files.write(directory.resolve("long"), Collections.nCopies(64, "x".repeat(32 << 10)));
        Processes.await("the log is truncated", () ->
        {
            synod(0, "append --log short --quiet --file " + lines);
            return synod(0, "tail --log short --from first --limit 1").contains("truncated");
        });
        assertHolds(synod(1, "tail --log short"), "use --from ");
        assertHolds(synod(0, "tail --log orders"), "pear");
        synod(0, "log drop short");
    }

    /** Kills a member when the first of many operations is done, and waits for the rest. */
    private void killDuring(
        final int member, final List<String> names, final Function<String, CompletableFuture<?>> operation)
    {
        final CompletableFuture<?>[] all = names.stream().map(operation).toArray(CompletableFuture<?>[]::new);
        get(CompletableFuture.anyOf(all));
        killAndRestart(member);
        get(CompletableFuture.allOf(all));
    }

    private long append(final String name)
    {
        return get(client.log(name).appendAsync(name.getBytes(StandardCharsets.UTF_8)));
    }

    /** Waits until each log has all its replicas, and the members have exactly the directories of these. */
    private void awaitDirectories(final int... ids)
    {
        Processes.await("the directories match the catalog", () ->
        {
            final List<LogInfo> logs = get(client.logs().list(""));
            return logs.stream().allMatch(
                log -> log.state() == LogInfo.State.LIVE && log.replicas().size() == log.options().replicas()) &&
                Arrays.stream(ids).allMatch(id -> directoriesOf(id).equals(Stream.concat(Stream.of("1"), logs.stream()
                    .filter(log -> log.replicas().contains(id)).map(log -> Integer.toString(log.id())))
                    .collect(Collectors.toSet())));
        });
    }

    private Set<String> directoriesOf(final int id)
    {
        final String[] names = home(id).resolve("logs").toFile().list((parent, name) -> name.matches("[0-9].*"));
        return names == null ? Set.of() : Set.of(names);
    }
}
