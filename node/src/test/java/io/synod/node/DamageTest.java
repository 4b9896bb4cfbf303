// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.stream.IntStream;

import org.agrona.CloseHelper;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.Codec;
import io.synod.LogOptions;
import io.synod.OrderedLog;
import io.synod.ReplicatedStateMachine;
import io.synod.Start;
import io.synod.Subscription;
import io.synod.SynodException;
import io.synod.diagnosis.Diagnosis;
import io.synod.diagnosis.Probes;
import io.synod.diagnosis.Symptom;
import io.synod.failure.Reason;
import io.synod.support.Causes;
import io.synod.testkit.Steady;
import io.synod.transport.client.SnapshotOutcome;

import static io.synod.node.TestCluster.await;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Bytes change in the files of running members. */
@Tag("once")
@Tag("slow")
class DamageTest
{
    private static final Duration PATIENCE = Duration.ofNanos(TestCluster.DEADLINE_NS);
    private static final IdleStrategy POLLING = new SleepingMillisIdleStrategy(50);
    private static final List<String> TEXTS = List.of("first-text", "pay-100-EUR", "third-text");
    private static final String TEXT = TEXTS.get(1);

    /** The distance from a command that is alone in its entry back to the start of its record. */
    private static final int TO_RECORD = 112 + 20;

    private final List<SynodNode> nodes = new ArrayList<>();
    private final CountDownLatch mayApply = new CountDownLatch(1);
    private final List<String> applied = new CopyOnWriteArrayList<>();
    private String members;
    private SynodClient client;
    private ClusterAdmin admin;

    @TempDir
    private Path directory;

    private void start(final int count, final BiFunction<Integer, NodeBuilder, NodeBuilder> options)
    {
        members = members == null ? TestCluster.membersOn(TestCluster.freePorts(count)) : members;
        // An election could store a command twice, and a test would then damage the copy that nobody reads.
        IntStream.range(0, count).forEach(id -> nodes.add(options.apply(id,
            Steady.of(SynodNode.builder(id, members, home(id))::option)
            .option("durability", "WRITTEN").option("segmentLength", "4m")).start()));
        client = SynodClient.builder(members).connect();
        admin = nodes.get(0).clientConfig().connectAdmin();
    }

    @AfterEach
    void stop()
    {
        mayApply.countDown();
        CloseHelper.closeAll(admin, client);
        CloseHelper.closeAll(nodes);
        nodes.clear();
    }

    private Path home(final int id)
    {
        return directory.resolve("member" + id);
    }

    private static void append(final OrderedLog log)
    {
        TEXTS.forEach(text -> log.appendAsync(text.getBytes(StandardCharsets.UTF_8))
            .orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS).join());
    }

    private void appendToMainLog()
    {
        append(client);
        await("all have decided", () -> nodes.stream().allMatch(node -> node.decidedSequence() == TEXTS.size()));
    }

    private static List<String> read(final OrderedLog log, final int fromSequence)
    {
        final List<String> read = new ArrayList<>();
        try (Subscription subscription =
            log.subscribe(Start.sequence(fromSequence), Codec.utf8().handler(one -> read.add(one.value()))))
        {
            await("all is read", () -> subscription.poll(100) >= 0 && fromSequence + read.size() > TEXTS.size());
        }
        return read;
    }

    private static Path segmentOf(final Path replica)
    {
        return replica.resolve("journal/0000000000000000.segment");
    }

    private static int find(final Path file, final String text)
    {
        try
        {
            return Files.exists(file) ? Files.readString(file, StandardCharsets.ISO_8859_1).indexOf(text) : -1;
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    private static void flip(final Path file, final long offset, final int length) throws IOException
    {
        try (RandomAccessFile out = new RandomAccessFile(file.toFile(), "rw"))
        {
            final byte[] bytes = new byte[length];
            out.seek(offset);
            out.readFully(bytes);
            IntStream.range(0, length).forEach(i -> bytes[i] ^= 8);
            out.seek(offset);
            out.write(bytes);
        }
    }

    /** Changes the amount in {@link #TEXT}, and returns the offset of the changed byte. */
    private static int damage(final Path replica) throws IOException
    {
        await("the command is stored", () -> find(segmentOf(replica), TEXTS.get(2)) >= 0);
        final int offset = find(segmentOf(replica), TEXT) + "pay-".length();
        flip(segmentOf(replica), offset, 1);
        return offset;
    }

    private void awaitFinding(final String pattern) throws InterruptedException
    {
        final long deadlineNs = System.nanoTime() + TestCluster.DEADLINE_NS;
        List<String> found = List.of();
        while (found.stream().noneMatch(text -> text.matches(pattern)))
        {
            assertTrue(System.nanoTime() - deadlineNs < 0, "expected " + pattern + " in " + found);
            POLLING.idle();
            final List<ClusterAdmin.Answer> now = admin.status(PATIENCE);
            found = Diagnosis.of(now, now, Probes.ask(admin.config().clusterName(), null, now, 100_000_000))
                .stream().map(Symptom::found).toList();
        }
    }

    private void assertMetric(final int id, final String line)
    {
        await(line, () -> nodes.get(id).metrics().lines().anyMatch(found -> found.matches(line)));
    }

    @Test
    void aLocalSubscriberWaitsForTheRepairOnTheLeaderAndOnFollowers() throws Exception
    {
        start(3, (id, node) -> node);
        appendToMainLog();
        for (int id = 0; id < nodes.size(); id++)
        {
            damage(home(id));

            assertEquals(TEXTS, read(nodes.get(id), 1));
            assertTrue(find(segmentOf(home(id)), TEXT) > 0, "the record is repaired in place");
            awaitFinding("member " + id + " .*damaged data.*0000.segment was damaged on disk and has been repaired.*");
            assertMetric(id, "synod_damage_found_total 1");
            assertMetric(id, "synod_unrepaired_damage 0");
        }
    }

    @Test
    void aRemoteSubscriberContinuesOnTheMemberWithAnIntactCopy() throws Exception
    {
        start(3, (id, node) -> node);
        appendToMainLog();
        for (int intact = 0; intact < nodes.size(); intact++)
        {
            damage(home((intact + 1) % 3));
            damage(home((intact + 2) % 3));

            assertEquals(TEXTS, read(client, 1));
            nodes.forEach(node -> assertEquals(TEXTS, read(node, 1)));
        }
    }

    @Test
    void aLostHeaderIsReplacedForReadersAndReportedAsBeyondRepair() throws Exception
    {
        start(3, (id, node) -> node);
        appendToMainLog();
        flip(segmentOf(home(1)), find(segmentOf(home(1)), TEXT) - TO_RECORD, TO_RECORD);

        assertEquals(TEXTS, read(nodes.get(1), 1));
        awaitFinding("member 1 .*damaged beyond repair.*replace the member");
        append(client);
        TestCluster.assertDecided(2L * TEXTS.size(), nodes.get(1));
    }

    @Test
    void withOneReplicaReadersFailAtTheDamageAndCanStartAfterIt() throws Exception
    {
        start(1, (id, node) -> node);
        appendToMainLog();
        final int offset = damage(home(0));

        for (final OrderedLog log : List.of(nodes.get(0), client))
        {
            final SynodException failure = assertThrows(SynodException.class, () -> read(log, 1));
            assertEquals(Reason.DAMAGED, failure.reason());
            assertTrue(failure.getMessage().startsWith("command 2 is damaged"), failure.getMessage());
            assertEquals(TEXTS.subList(2, 3), read(log, 3));
        }
        awaitFinding("member 0 .*1 entry is damaged on disk, and no other member has a copy.*");
        assertMetric(0, "synod_unrepaired_damage 1");

        flip(segmentOf(home(0)), offset, 1);
        assertMetric(0, "synod_unrepaired_damage 0");
        assertEquals(TEXTS, read(client, 1));
    }

    @Test
    void aLostHeaderWithoutACopyDoesNotStopTheExpiry() throws Exception
    {
        start(1, (id, node) -> node.option("retention.age", "5s"));
        append(client);
        final long appendedNs = System.nanoTime();
        await("the records are too old to be trusted", () -> System.nanoTime() - appendedNs > 500_000_000L);
        flip(segmentOf(home(0)), find(segmentOf(home(0)), TEXTS.get(0)) - TO_RECORD, TO_RECORD);
        append(client);

        await("the expiry", () -> firstSequence() > 2L * TEXTS.size());
    }

    private long firstSequence()
    {
        return assertDoesNotThrow(() -> admin.status(PATIENCE)).get(0).status().log.firstSequence();
    }

    private ReplicatedStateMachine slowMachine()
    {
        return (command, reply) ->
        {
            TestCluster.await(mayApply);
            applied.add(command.buffer().getStringWithoutLengthUtf8(command.offset(), command.length()));
        };
    }

    @Test
    void aStateMachineWaitsForTheRepair() throws Exception
    {
        start(3, (id, node) -> node.stateMachine(id == 2 ? slowMachine() : (command, reply) -> {}));
        appendToMainLog();
        damage(home(2));
        mayApply.countDown();

        await("all is applied", () -> applied.size() == TEXTS.size());
        assertEquals(TEXTS, applied);
        assertNull(nodes.get(2).fault());
    }

    @Test
    void aStateMachineStopsAtAnEntryOfWhichThereIsNoCopy() throws Exception
    {
        start(1, (id, node) -> node.stateMachine(slowMachine()));
        appendToMainLog();
        damage(home(0));
        mayApply.countDown();

        await("the member stops", () -> nodes.get(0).fault() != null);
        assertEquals(Reason.DAMAGED, Causes.reasonOf(nodes.get(0).fault()));
        assertEquals(TEXTS.subList(0, 1), applied);
    }

    @Test
    void theScanRepairsANamedLogThatNobodyReads() throws Exception
    {
        start(3, (id, node) -> node.namedLogs().option("scan.interval", "300ms"));
        final int logId =
            client.logs().create("orders", LogOptions.defaults()).get(PATIENCE.toSeconds(), TimeUnit.SECONDS).id();
        append(client.log("orders"));
        final Path replica = home(1).resolve("logs/" + logId);
        damage(replica);

        awaitFinding("log orders: damaged data, seen by member 1: .*has been repaired \\(1 found.*");
        assertTrue(find(segmentOf(replica), TEXT) > 0);
        assertMetric(1, "synod_named_damage_timestamp_seconds [1-9].*");
        assertMetric(0, "synod_scan_timestamp_seconds .*");
        assertMetric(0, "synod_named_damage_timestamp_seconds 0");
    }

    @Test
    void theScanHasADamagedSnapshotReplaced() throws Exception
    {
        start(1, (id, node) -> node.stateMachine(new Sum()).option("scan.interval", "300ms"));
        for (int i = 0; i < 2; i++)
        {
            append(client);
            assertEquals(SnapshotOutcome.WRITTEN, admin.takeSnapshot(0, PATIENCE).orElseThrow().outcome());
        }
        final File older = List.of(home(0).resolve("snapshots").toFile()
            .listFiles((parent, name) -> name.endsWith(".snapshot"))).stream().sorted().findFirst().orElseThrow();
        append(client);
        flip(older.toPath(), older.length() / 2, 1);

        awaitFinding("member 0 .*" + older.getName() + " was damaged on disk and has been repaired.*");
        assertMetric(0, "synod_snapshot_sequence 9");
        await("the damaged file is deleted", () -> !older.exists());
    }

    /** Cuts the snapshots of a stopped replica short, and returns them. */
    private static List<File> cutSnapshots(final Path replica) throws IOException
    {
        final List<File> files =
            List.of(replica.resolve("snapshots").toFile().listFiles((parent, name) -> name.endsWith(".snapshot")));
        for (final File file : files)
        {
            try (RandomAccessFile out = new RandomAccessFile(file, "rw"))
            {
                out.setLength(out.length() / 2);
            }
        }
        return files;
    }

    @Test
    void snapshotsThatAreDamagedAtStartupAreReportedAndReplaced() throws Exception
    {
        start(1, (id, node) -> node.stateMachine(new Sum()).namedLogs());
        final int logId =
            client.logs().create("orders", LogOptions.defaults().withReplicas(1)).get(1, TimeUnit.MINUTES).id();
        for (int i = 0; i < 2; i++)
        {
            append(client);
            assertEquals(SnapshotOutcome.WRITTEN, admin.takeSnapshot(0, PATIENCE).orElseThrow().outcome());
        }
        append(client.log("orders"));
        stop();
        final List<File> damaged = cutSnapshots(home(0));
        final Path named = home(0).resolve("logs/" + logId + "/snapshots").resolve(damaged.get(0).getName());
        Files.copy(damaged.get(0).toPath(), named);

        try (LoggedLines logged = new LoggedLines())
        {
            start(1, (id, node) -> node.stateMachine(new Sum()).namedLogs());
            awaitFinding("member 0 .*damaged data.*snapshot was damaged on disk and has been repaired \\(2 found.*");
            awaitFinding("log orders: damaged data, seen by member 0: .*snapshot.*");
            assertMetric(0, "synod_damage_found_total 2");
            await("the errors", () -> logged.count("has changed on disk since it was written") > 0);
        }
        await("the damaged files are deleted", () -> damaged.stream().noneMatch(File::exists));
    }

    @Test
    void anEntryThatIsDamagedAtStartupIsReported() throws Exception
    {
        start(3, (id, node) -> node);
        appendToMainLog();
        stop();
        damage(home(1));
        start(3, (id, node) -> node);

        awaitFinding("member 1 .*damaged data.*journal was damaged on disk and has been repaired.*");
        assertMetric(1, "synod_damage_found_total 1");
        assertEquals(TEXTS, read(nodes.get(1), 1));
    }

    @Test
    void theScanKeepsToItsRate()
    {
        final long startNs = System.nanoTime();
        start(1, (id, node) -> node.option("scan.interval", "100ms").option("scan.bytesPerSecond", "1m"));
        client.appendAsync(new byte[1 << 20]).join();

        assertMetric(0, "synod_bytes_scanned_total [3-9][0-9]{6}");
        assertFalse(System.nanoTime() - startNs < TimeUnit.MILLISECONDS.toNanos(1800));
    }
}
