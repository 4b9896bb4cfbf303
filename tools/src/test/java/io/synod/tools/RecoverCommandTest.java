// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

import org.agrona.CloseHelper;
import org.agrona.IoUtil;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.Codec;
import io.synod.LogInfo;
import io.synod.LogOptions;
import io.synod.NamedLogs;
import io.synod.messaging.AtomicAppender;
import io.synod.messaging.AtomicBatch;
import io.synod.messaging.Messaging;
import io.synod.node.SynodClient;
import io.synod.node.SynodNode;
import io.synod.testkit.Steady;
import io.synod.tools.Processes.Run;
import io.synod.topics.ConsumerOptions;
import io.synod.topics.Topic;
import io.synod.topics.TopicConsumer;
import io.synod.topics.Topics;
import io.synod.transactions.PartitionedStore;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Loses two of three members, and builds a new cluster from a survivor whose replicas lag differently. */
@Tag("once")
@Tag("slow")
final class RecoverCommandTest
{
    private final List<AutoCloseable> open = new ArrayList<>();
    private final Map<String, Integer> ids = new HashMap<>();
    @TempDir
    private Path directory;

    @AfterEach
    void close()
    {
        Collections.reverse(open);
        CloseHelper.closeAll(open);
        open.clear();
    }

    private <T extends AutoCloseable> T keep(final T resource)
    {
        open.add(resource);
        return resource;
    }

    private static String synod(final int exitCode, final String words, final String... expected)
    {
        final Run run = Processes.synod(words.split(" "));
        final String output = run.out() + run.err();
        assertEquals(exitCode, run.exitCode(), output);
        Stream.of(expected).forEach(part -> assertTrue(output.contains(part), output));
        return output;
    }

    private SynodNode start(final String name, final int id, final String members)
    {
        return keep(Steady.of(SynodNode.builder(id, members, directory.resolve(name + id))::option).namedLogs()
            .option("segmentLength", "4m").start());
    }

    @Test
    void topicsGroupsStoresAndAppendersWorkAgainAndTheReportSaysWhatHappened() throws Exception
    {
        final Path survivor = directory.resolve("old0");
        final Path early = directory.resolve("early");
        runOldCluster(survivor, early);
        final Map<Path, Integer> before = contentsOf(survivor);

        assertFalse(synod(0, "recover " + survivor + " " + directory.resolve("whole"), "t/0: commands up to 2",
            "bank/partition-1: ", "the main log and 7 named logs").contains("dropped"));
        synod(2, "recover " + survivor + " " + directory.resolve("whole"), "already exists");
        synod(2, "recover --replace " + survivor + " " + early, "FILE is missing");
        synod(0, "recover --main-only " + survivor + " " + directory.resolve("main"), "leaves out all named logs");
        assertTrue(Files.isRegularFile(directory.resolve("main")));
        assertEquals(before, contentsOf(survivor));

        final Path lagging = directory.resolve("lagging");
        copy(survivor, lagging);
        Files.delete(lagging.resolve("logs/write-ahead"));
        for (final String name : List.of("t/0", "bank/partition-1", "appender"))
        {
            IoUtil.delete(replicaOf(lagging, name).toFile(), false);
            copy(replicaOf(early, name), replicaOf(lagging, name));
        }
        Files.delete(replicaOf(lagging, "plain").resolve("journal/identity"));
        synod(5, "recover --check " + lagging + " " + survivor + " " + early, "t/0: commands up to 2",
            "log 'plain' may have had a more recent copy", "no transaction, message or offset had to be resolved");

        final Path left = directory.resolve("left");
        final String[] report = {"log 'plain' is missing", "partial: transaction ", "Partition 1 has lost its writes",
            "gap: 1 message from log appender to log out was applied", "Its offset was moved back from 3 to 2."};
        synod(5, "recover " + lagging + " " + left, report);
        final String members = String.join(",", Processes.addresses(3));
        for (int id = 0; id < 3; id++)
        {
            synod(0, "restore " + left + " --allow-incomplete --set segmentLength=4m --members " + members + " --id " +
                id + " --dir " + directory.resolve("new" + id), report);
            start("new", id, members);
        }
        checkNewCluster(keep(SynodClient.builder(members).connect()).logs());
    }

    /** Member 2 stops first, so that member 0 has everything that is acknowledged. */
    private void runOldCluster(final Path survivor, final Path early) throws Exception
    {
        final String members = String.join(",", Processes.addresses(3));
        final List<SynodNode> nodes = Stream.of(0, 1, 2).map(id -> start("old", id, members)).toList();
        final NamedLogs logs = keep(SynodClient.builder(members).connect()).logs();
        Topics.on(logs).create("t", 1).get();
        PartitionedStore.create(logs, "bank", LogOptions.defaults(), "m").get();
        logs.create("appender", Messaging.options("atomic-appender").withSnapshotInterval(64)).get();
        logs.create("out", AtomicAppender.open(logs, "appender").get().targetOptions(LogOptions.defaults())).get();
        logs.create("plain", LogOptions.defaults()).get();
        logs.create("dropped", LogOptions.defaults()).get();
        Processes.await("all logs have three replicas", () -> logs.list("").join().stream()
            .allMatch(log -> log.state() == LogInfo.State.LIVE && log.replicas().size() == 3));
        logs.list("").get().forEach(log -> ids.put(log.name(), log.id()));
        nodes.get(2).close();
        logs.drop("dropped").get();
        work(logs, 1);
        Processes.await("the appender's replay must begin with a snapshot", () -> hasSnapshot(survivor, "appender"));
        nodes.get(0).close();
        copy(survivor, early);
        start("old", 0, members);
        work(logs, 2);
        synod(2, "recover --check " + survivor, "stop that member first");
        close();
    }

    /** Each part is read back, so that it has reached all its logs. */
    private static void work(final NamedLogs logs, final int round) throws Exception
    {
        final Topic topic = Topics.on(logs).open("t").get();
        topic.producer(Codec.utf8()).send(null, "record " + round).get();
        final List<String> read = new ArrayList<>();
        try (TopicConsumer consumer =
            topic.consumer(ConsumerOptions.group("g"), Codec.utf8(), record -> read.add(record.value())))
        {
            consumer.poll(1, Duration.ofSeconds(100));
        }
        assertEquals(List.of("record " + round), read);
        final PartitionedStore bank = PartitionedStore.open(logs, "bank").get().withTimeout(Duration.ofSeconds(100));
        bank.transact(tx ->
        {
            List.of("a", "z").forEach(key -> tx.put(key, Integer.toString(round)));
            return null;
        });
        assertEquals(round + "/" + round, balances(bank));
        final AtomicAppender appender = AtomicAppender.open(logs, "appender").get();
        assertTrue(appender.append(
            new AtomicBatch().moveOffset("n", appender.offset("n").get(), round).add("out", new byte[1])).get());
    }

    private static String balances(final PartitionedStore bank)
    {
        return bank.transact(tx -> tx.get("a").orElseThrow().text() + "/" + tx.get("z").orElseThrow().text());
    }

    private static void checkNewCluster(final NamedLogs logs) throws Exception
    {
        assertEquals(List.of("appender", "bank/partition-0", "bank/partition-1", "out", "t/0", "t/groups"),
            logs.list("").get().stream().map(LogInfo::name).toList());
        assertEquals("2/1", balances(PartitionedStore.open(logs, "bank").get()));
        final long end = logs.log("out").endSequence().get();
        work(logs, 3);
        assertEquals(3, logs.log("t/0").endSequence().get());
        assertTrue(logs.log("out").endSequence().get() > end, "the new command was taken for a duplicate");
    }

    private Path replicaOf(final Path member, final String name)
    {
        return member.resolve("logs/" + ids.get(name));
    }

    private boolean hasSnapshot(final Path member, final String name)
    {
        final String[] files = replicaOf(member, name).resolve("snapshots").toFile().list();
        return files != null && Stream.of(files).anyMatch(file -> file.endsWith(".snapshot"));
    }

    private static List<Path> walk(final Path root) throws IOException
    {
        try (Stream<Path> paths = Files.walk(root))
        {
            return paths.toList();
        }
    }

    private static void copy(final Path from, final Path to) throws IOException
    {
        for (final Path path : walk(from))
        {
            Files.copy(path, to.resolve(from.relativize(path)));
        }
    }

    private static Map<Path, Integer> contentsOf(final Path root) throws IOException
    {
        final Map<Path, Integer> contents = new TreeMap<>();
        for (final Path path : walk(root))
        {
            contents.put(path, Files.isRegularFile(path) ? Arrays.hashCode(Files.readAllBytes(path)) : 0);
        }
        return contents;
    }
}
