// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

import org.agrona.CloseHelper;
import org.agrona.IoUtil;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.LogInfo;
import io.synod.LogOptions;
import io.synod.MachineContext;
import io.synod.MachineKind;
import io.synod.NamedLogs;
import io.synod.OrderedLog;
import io.synod.ReplicatedStateMachine;
import io.synod.SnapshotFiles;
import io.synod.node.NodeReport;
import io.synod.node.SynodNode;
import io.synod.processes.FreePorts;
import io.synod.testkit.Steady;
import io.synod.tools.Processes.Run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Clusters whose state machine uses {@link SnapshotFiles}, under the operator's commands. */
@Tag("once")
@Tag("slow")
@Timeout(300)
class StateOnDiskTest
{
    private static final int LENGTH = 200_000;

    private final Map<Integer, SynodNode> nodes = new HashMap<>();
    /** The newest real instance, by log name and member id. */
    private final Map<String, Shelf> shelves = new ConcurrentHashMap<>();
    private final AtomicInteger instances = new AtomicInteger();
    private final AtomicInteger trialFiles = new AtomicInteger();
    private String members;
    private int written;

    @TempDir
    Path directory;

    /** Stores each command in a file. Its snapshot reads the live directory, and so blocks commands. */
    private final class Shelf implements ReplicatedStateMachine
    {
        private final Path home = directory.resolve("shelf" + instances.incrementAndGet());
        private final boolean isSpare;
        /** Computed from the files, so it is right only if they are. */
        private final AtomicLong digest = new AtomicLong();

        Shelf(final String name, final boolean isSpare)
        {
            this.isSpare = isSpare;
            IoUtil.ensureDirectoryExists(home.toFile(), "shelf");
            if (!isSpare)
            {
                shelves.put(name, this);
            }
        }

        @Override
        public void onCommand(final Command command, final Reply reply)
        {
            final byte[] bytes = new byte[command.length()];
            command.buffer().getBytes(command.offset(), bytes);
            try
            {
                Files.write(home.resolve("" + command.sequence()), bytes, StandardOpenOption.CREATE_NEW);
            }
            catch (final IOException ex)
            {
                throw new UncheckedIOException(ex);
            }
            digest.addAndGet(Arrays.hashCode(bytes));
        }

        @Override
        public long digest()
        {
            return digest.get();
        }

        @Override
        public Snapshot snapshot()
        {
            return new Snapshot()
            {
                @Override
                public void writeTo(final OutputStream out) throws IOException
                {
                    try (OutputStream wrapped = new GZIPOutputStream(out))
                    {
                        SnapshotFiles.write(home, wrapped);
                    }
                }

                @Override
                public boolean isFrozen()
                {
                    return false;
                }
            };
        }

        @Override
        public void restore(final InputStream in) throws IOException
        {
            IoUtil.delete(home.toFile(), false);
            try (InputStream wrapped = new GZIPInputStream(in))
            {
                SnapshotFiles.read(wrapped, home);
                assertEquals(-1, wrapped.read());
            }
            long sum = 0;
            for (final File file : home.toFile().listFiles())
            {
                sum += Arrays.hashCode(Files.readAllBytes(file.toPath()));
                trialFiles.addAndGet(isSpare ? 1 : 0);
            }
            digest.set(sum);
        }
    }

    private final class Shelves implements MachineKind
    {
        @Override
        public String name()
        {
            return "shelf";
        }

        @Override
        public boolean allowsTrial()
        {
            return true;
        }

        @Override
        public ReplicatedStateMachine create(final MachineContext context)
        {
            return new Shelf(context.logName() + context.memberId(), context.isTrial());
        }
    }

    @AfterEach
    void stopAll()
    {
        CloseHelper.closeAll(nodes.values());
        nodes.clear();
    }

    private void start(final String cluster, final int id, final boolean hasNamedLogs)
    {
        final AtomicInteger created = new AtomicInteger();
        nodes.put(id, Steady.of(SynodNode.builder(id, members, directory.resolve(cluster + id))::option)
            .stateMachineFactory(() -> new Shelf("main" + id, created.getAndIncrement() == 0))
            .machineKind(new Shelves()).option("namedLogs", "" + hasNamedLogs).option("durability", "WRITTEN")
            .option("segmentLength", "4m").option("retention.snapshotInterval", "2m").start());
    }

    private static byte[] command(final int number)
    {
        final byte[] bytes = new byte[LENGTH];
        new SplittableRandom(number).nextBytes(bytes);

        return bytes;
    }

    private void write(final OrderedLog log, final int count) throws Exception
    {
        for (int i = 0; i < count; i++)
        {
            log.submit(command(written++)).get();
        }
    }

    private void awaitComplete(final String... names)
    {
        final long expected = IntStream.range(0, written).mapToLong(number -> Arrays.hashCode(command(number))).sum();
        for (final String name : names)
        {
            Processes.await(name + " has all files",
                () -> shelves.containsKey(name) && shelves.get(name).digest() == expected);
        }
    }

    private static void synod(final int exitCode, final String words, final String expected)
    {
        final Run run = Processes.synod(words.split(" "));
        assertTrue(run.exitCode() == exitCode && (run.out() + run.err()).contains(expected), words + ": " + run);
    }

    private void takeSnapshots(final String more)
    {
        Processes.awaitOutput(0, "", ("snapshot take --timeout 100s --members " + members + more).split(" "));
    }

    private long firstSequence(final int id) throws IOException
    {
        return NodeReport.read(directory.resolve("old" + id)).counter("firstSequence");
    }

    private List<Path> pool(final int id) throws IOException
    {
        try (Stream<Path> files = Files.list(directory.resolve("old" + id).resolve("snapshots")))
        {
            return files.filter(file -> file.toString().endsWith(".file")).toList();
        }
    }

    private static void flip(final Path file, final int offset) throws IOException
    {
        final byte[] bytes = Files.readAllBytes(file);
        bytes[offset] ^= 1;
        Files.write(file, bytes);
    }

    @Test
    void aMemberFetchesOnlyMissingAndDamagedFilesAndBackupsHaveThemAll() throws Exception
    {
        members = FreePorts.members(3);
        IntStream.range(0, 3).forEach(id -> start("old", id, false));
        write(nodes.get(0), 8);
        awaitComplete("main0", "main1", "main2");
        takeSnapshots("");
        assertTrue(trialFiles.get() >= 3, "each member has tried a restore with files");

        nodes.remove(2).close();
        final Path kept = pool(2).get(0);
        final Path link = Files.createLink(directory.resolve("link"), kept);
        while (Math.min(firstSequence(0), firstSequence(1)) <= 9)
        {
            write(nodes.get(0), 5);
        }
        start("old", 2, false);
        awaitComplete("main2");
        assertTrue(Files.isSameFile(link, kept), "a file that the member had was not sent");

        nodes.remove(2).close();
        synod(0, "snapshot verify " + directory.resolve("old2"), "attached files: ");
        flip(kept, 5);
        synod(1, "snapshot verify " + directory.resolve("old2"), kept.getFileName() + " has a checksum mismatch");
        start("old", 2, false);
        awaitComplete("main2");
        assertFalse(Files.isSameFile(link, kept));

        final Path backup = directory.resolve("backup");
        synod(0, "backup --timeout 100s --rate 1g --members " + members + " " + backup, "");
        stopAll();
        restore("restored", backup);
        synod(0, "recover " + directory.resolve("old2") + " " + directory.resolve("left"), "");
        restore("recovered", directory.resolve("left"));
        for (final Path file : pool(2))
        {
            flip(file, 5);
        }
        synod(1, "recover --check " + directory.resolve("old2"), "has a checksum mismatch");

        flip(backup, LENGTH);
        assertNotEquals(0, Processes.synod("restore", "--check", backup.toString()).exitCode());
    }

    private void restore(final String cluster, final Path backup)
    {
        members = FreePorts.members(1);
        synod(0, "restore " + backup + " --id 0 --set segmentLength=4m --members " + members + " --dir " +
            directory.resolve(cluster + 0), "");
        start(cluster, 0, false);
        awaitComplete("main0");
        stopAll();
    }

    @Test
    void aNamedLogGetsAnotherReplicaAndIsRestoredIntoTheRunningCluster() throws Exception
    {
        members = FreePorts.members(2);
        IntStream.range(0, 2).forEach(id -> start("old", id, true));
        final NamedLogs logs = nodes.get(0).logs();
        final LogInfo log = logs.create("a", LogOptions.defaults().withMachine("shelf").withReplicas(1)).get();
        write(logs.log("a"), 22);
        do
        {
            write(logs.log("a"), 1);
            takeSnapshots(" --log a");
        }
        while (logs.describe("a").get().replicas().get(0).firstSequence() <= 1);
        assertTrue(trialFiles.get() > 0);

        logs.alter("a", options -> options.withReplicas(2)).get();
        awaitComplete("a0", "a1");
        Processes.awaitReplicas(logs);
        takeSnapshots(" --log a");

        final Path backup = directory.resolve("backup");
        synod(0, "backup --timeout 100s --rate 1g --members " + members + " " + backup, "");
        logs.drop("a").get();
        Processes.await("the files are deleted", () -> Files.notExists(directory.resolve("old0/logs/" + log.id())));
        synod(0, "log restore " + backup + " a --as b --timeout 100s --members " + members, "");
        awaitComplete("b0", "b1");
    }
}
