// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.agrona.CloseHelper;
import org.agrona.IoUtil;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.LogInfo;
import io.synod.LogOptions;
import io.synod.member.membership.ChecksummedText;
import io.synod.node.SynodClient;
import io.synod.node.SynodNode;
import io.synod.protocol.ConfigException;
import io.synod.testkit.Steady;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Journals of member 2 go back to earlier copies, on three members in this process. */
@Tag("once")
@Tag("slow")
final class OutdatedJournalTest
{
    private static final List<String> LOGS = List.of("own", "peer", "nobody");

    private final String members = String.join(",", Processes.addresses(3));
    private final SynodNode[] nodes = new SynodNode[3];
    @TempDir
    private Path directory;
    private SynodClient client;

    @AfterEach
    void end()
    {
        CloseHelper.close(client);
        CloseHelper.closeAll(nodes);
    }

    @Test
    void anOutdatedJournalNeverVotesAndADivergedOneStops() throws IOException
    {
        IntStream.range(0, 3).forEach(this::start);
        client = SynodClient.builder(members).connect();
        LOGS.forEach(name -> get(client.logs().create(name, LogOptions.defaults().withLeader(0))));
        LOGS.forEach(this::awaitLive);
        final List<String> paths =
            LOGS.stream().map(name -> "logs/" + get(client.logs().find(name)).orElseThrow().id()).toList();
        nodes[2].close();
        copy(directoryOf(2), directory.resolve("copy"));
        start(2);
        nodes[1].close();
        LOGS.forEach(name -> assertEquals(1, append(name)));
        get(client.appendAsync(new byte[1]));
        nodes[0].close();
        nodes[2].close();

        // Only member 0 has what member 2 forgets here. Member 2's own file gives the first log away.
        revert(paths.get(0));
        revertUnnoticed(paths.get(2));
        start(1);
        start(2);
        Processes.awaitOutput(1, "the file 'node' shows", "doctor", "--members", members);
        assertEquals(1, append("nobody"));

        nodes[2].close();
        revertUnnoticed(paths.get(1));
        start(0);
        Processes.awaitOutput(1, "decided other commands", "doctor", "--members", members);
        // If member 0 has the values of the later ballot, it yields only to a majority.
        start(2);
        Processes.awaitOutput(1, "decided other commands than the cluster", "doctor", "--members", members);
        paths.subList(0, 2).forEach(path ->
            Processes.await(path + " is set aside", () -> Files.exists(directoryOf(2).resolve(path + ".old"))));
        LOGS.subList(0, 2).forEach(this::awaitLive);
        LOGS.forEach(name -> assertEquals(2, append(name)));
        assertFalse(Files.exists(directoryOf(0).resolve(paths.get(2) + ".old")), "the only copy stays in place");
        Stream.of(nodes).forEach(node -> assertNull(node.fault()));

        nodes[2].close();
        revertUnnoticed("journal");
        start(2);
        Processes.await("member 2 stops", () -> nodes[2].fault() != null);
        assertTrue(nodes[2].fault().getMessage().contains("shows that it had"), nodes[2].fault().getMessage());
        Processes.awaitOutput(1, "member 2", "doctor", "--members", members);
        nodes[2].close();
        assertThrows(ConfigException.class, () -> start(2));
    }

    private void revert(final String path) throws IOException
    {
        IoUtil.delete(directoryOf(2).resolve(path).toFile(), false);
        copy(directory.resolve("copy").resolve(path), directoryOf(2).resolve(path));
    }

    /** Also removes what the file {@code node} knows of the journal, as if that file were just as old. */
    private void revertUnnoticed(final String path) throws IOException
    {
        revert(path);
        final String id = path.equals("journal") ? "0" : Integer.toHexString(Integer.parseInt(path.substring(5)));
        final StringBuilder text = new StringBuilder();
        Files.readAllLines(directoryOf(2).resolve("node")).stream()
            .filter(line -> !line.startsWith("crc ") && !line.startsWith("journal 0 0 0 " + id + " "))
            .forEach(line -> text.append(line.startsWith("level ") ? "level 0 0" : line).append('\n'));
        ChecksummedText.store(directoryOf(2), "node", text);
    }

    private static void copy(final Path from, final Path to) throws IOException
    {
        try (Stream<Path> files = Files.walk(from))
        {
            for (final Path file : files.toList())
            {
                Files.copy(file, to.resolve(from.relativize(file)));
            }
        }
    }

    private Path directoryOf(final int id)
    {
        return directory.resolve("member-" + id);
    }

    private void start(final int id)
    {
        nodes[id] = Steady.of(SynodNode.builder(id, members, directoryOf(id))::option).namedLogs()
            .option("segmentLength", "4m").start();
    }

    private void awaitLive(final String name)
    {
        Processes.await(name + " is live", () -> get(client.logs().find(name))
            .filter(log -> log.state() == LogInfo.State.LIVE && log.replicas().size() == 3).isPresent());
    }

    private long append(final String name)
    {
        return get(client.log(name).appendAsync(new byte[1]));
    }

    private static <T> T get(final CompletableFuture<T> future)
    {
        return future.orTimeout(100, TimeUnit.SECONDS).join();
    }
}
