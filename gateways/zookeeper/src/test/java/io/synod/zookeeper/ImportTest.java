// SPDX-License-Identifier: Apache-2.0
package io.synod.zookeeper;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.RandomAccessFile;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;

import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.server.SyncRequestProcessor;
import org.apache.zookeeper.server.ZooKeeperServer;
import org.apache.zookeeper.server.persistence.FileTxnLog;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xerial.snappy.SnappyOutputStream;
import picocli.CommandLine;

import io.synod.diagnosis.StatusFormat;
import io.synod.machines.MachineLog;
import io.synod.node.SynodNode;
import io.synod.processes.FreePorts;
import io.synod.tools.cli.Mistakes;
import io.synod.tree.TreeError;
import io.synod.tree.TreeMachine;
import io.synod.tree.TreeRequest;
import io.synod.zookeeper.command.ZooKeeperCommand;
import io.synod.zookeeper.snapshot.ZooKeeperData;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Synod takes over the files of a real ZooKeeper, which took snapshots while clients were at work. With
 * {@code -Dsynod.long=true} there are 300,000 changes.
 */
@Tag("long-gateways")
@Tag("once")
@Tag("slow")
class ImportTest
{
    private static final int CHANGES = Boolean.getBoolean("synod.long") ? 300_000 : 2_000;
    private static final int TIMEOUT_MS = 30_000;
    private static final int ALLOCATED = 1 << 16;
    private static final int HALF_DONE = 100;

    @TempDir
    private static Path directory;

    private static Path snapshots;
    private static Path logs;
    private static TreeDump original;
    private static String whileItRan;

    private static ZooKeeper connect(final int port) throws IOException
    {
        final ZooKeeper client = new ZooKeeper("127.0.0.1:" + port, TIMEOUT_MS, event ->
        {
            // Requests wait for the connection.
        });
        client.addAuthInfo("digest", "ann:secret".getBytes(StandardCharsets.US_ASCII));
        return client;
    }

    @BeforeAll
    static void fillZooKeeper() throws Exception
    {
        SyncRequestProcessor.setSnapCount(CHANGES / 8);
        FileTxnLog.setPreallocSize(ALLOCATED);
        // The server takes its two directories the other way round.
        snapshots = directory.resolve("log").resolve("version-2");
        logs = directory.resolve("snapshots").resolve("version-2");
        try (RealServer server = RealServer.start(directory))
        {
            final ZooKeeper first = connect(server.port());
            final ZooKeeper second = connect(server.port());
            final RandomWork work = new RandomWork();
            work.run(CHANGES / 2, first, second);
            second.close();
            // The server skips snapshots while it writes one, and each half must have its own.
            RealServer.awaitSnapshot();
            work.run(CHANGES / 2, first);
            first.create("/zookeeper/quota/p0", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            first.create("/zookeeper/quota/p0/zookeeper_limits", "count=9,bytes=-1".getBytes(
                StandardCharsets.US_ASCII), ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            original = TreeDump.of(first);
            whileItRan = assertThrows(IOException.class, () -> read(snapshots, logs)).getMessage();
        }
        finally
        {
            SyncRequestProcessor.setSnapCount(ZooKeeperServer.getSnapCount());
        }
        // It does not close its last log while this process lives.
        snapshots = copy("stopped", snapshots);
        logs = copy("stopped-logs", logs);
        assertTrue(files(snapshots, "snapshot").size() > 2, "it took snapshots");
    }

    private static List<Path> files(final Path from, final String kind) throws IOException
    {
        try (Stream<Path> all = Files.list(from))
        {
            return all.filter(path -> path.getFileName().toString().startsWith(kind))
                .sorted(Comparator.comparingLong(path ->
                    Long.parseLong(path.getFileName().toString().substring(kind.length() + 1), 16))).toList();
        }
    }

    private static Path copy(final String name, final Path... sources) throws IOException
    {
        final Path copy = Files.createDirectories(directory.resolve(name));
        for (final Path from : sources)
        {
            try (Stream<Path> all = Files.list(from))
            {
                for (final Path file : all.toList())
                {
                    Files.copy(file, copy.resolve(file.getFileName()));
                }
            }
        }
        return copy;
    }

    private static ZooKeeperData read(final Path from, final Path logsFrom, final String... notes) throws IOException
    {
        final List<String> told = new ArrayList<>();
        final ZooKeeperData data = ZooKeeperData.read(from, logsFrom, told::add);
        assertEquals(notes.length, told.size(), told::toString);
        for (int i = 0; i < notes.length; i++)
        {
            assertTrue(told.get(i).contains(notes[i]), told::toString);
        }
        return data;
    }

    /** Runs the command, and returns its exit code and what it has printed. */
    private static String run(final SynodServer server, final String... arguments)
    {
        return runAt(server.members(), arguments);
    }

    private static String runAt(final String members, final String... arguments)
    {
        final StringWriter out = new StringWriter();
        final PrintWriter printer = new PrintWriter(out, true);
        final List<String> all = new ArrayList<>(List.of("import", "--members", members));
        all.addAll(List.of(arguments));
        final int exitCode = new CommandLine(new ZooKeeperCommand()).setOut(printer).setErr(printer)
            .setExecutionExceptionHandler(new Mistakes()).execute(all.toArray(String[]::new));
        return exitCode + "\n" + out;
    }

    private static void awaitAnswer(final SynodServer server, final String toIsro)
    {
        final IdleStrategy idle = new SleepingMillisIdleStrategy(5);
        while (!toIsro.equals(ServerProcess.askPatiently(server.port(), "isro")))
        {
            idle.idle();
        }
    }

    @Test
    void eachNodeIsTheSameAndNumbersGoOn() throws Exception
    {
        final ZooKeeperData data = read(snapshots, logs);
        final Map<String, String> expected = original.withoutSessions(data.endZxid());
        try (SynodServer server = SynodServer.start(directory.resolve("synod")))
        {
            // An import that was broken off.
            server.submit(TreeRequest.importNodes(new TreeRequest.Origin(0, 0), new TreeRequest.Import(
                data.name(), data.endZxid(), 0, false, data.nodes().subList(0, HALF_DONE))));
            awaitAnswer(server, "null");
            assertThrows(IOException.class, () -> new WireClient(server.port()).close(), "half a tree is not served");
            final String said = run(server, snapshots.toString(), "--log-directory", logs.toString());
            assertTrue(said.startsWith("0\n"), said);
            assertTrue(said.contains("resuming after the " + HALF_DONE + " of "), said);
            assertTrue(said.contains("sessions (1) with ephemeral nodes: " +
                StatusFormat.number(original.ephemeral()) + ", /p"), said);
            assertTrue(said.contains("quotas: 1, /p0"), said);
            awaitAnswer(server, "rw");
            final ZooKeeper client = connect(server.port());
            final Map<String, String> found = TreeDump.of(client).withoutSessions(0);
            expected.forEach((path, node) -> assertEquals(node, found.get(path), path));
            assertEquals(expected.keySet(), found.keySet());

            final String next =
                client.create("/p0/n-", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL);
            assertEquals(original.nextNumber("/p0"), Integer.parseInt(next.substring("/p0/n-".length())));
            client.close();
            final String again = run(server, snapshots.toString(), "--log-directory", logs.toString());
            assertTrue(again.startsWith("2\n") && again.contains("delete them"), again);
        }
    }

    @Test
    void aNodeThatIsTooLongIsFoundBeforeAnythingIsImported() throws Exception
    {
        final Path source = directory.resolve("long");
        try (RealServer server = RealServer.start(source))
        {
            final ZooKeeper client = connect(server.port());
            client.create("/a", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            client.create("/a/long", new byte[200_000], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            client.close();
        }
        final Path files = copy("long-copy", source.resolve("log/version-2"), source.resolve("snapshots/version-2"));
        final String members = FreePorts.members(1);
        try (SynodNode node = SynodNode.builder(0, members, directory.resolve("short")).maxCommandLength(64 << 10)
            .stateMachine(ZooKeeperGateway.host(new TreeMachine())).start())
        {
            final String said = runAt(members, files.toString());
            assertTrue(said.startsWith("1\n") && said.contains("/a/long is too long"), said);
            assertTrue(said.contains("Nothing was imported"), said);
            final byte[] other = TreeRequest.importNodes(new TreeRequest.Origin(0, 0),
                new TreeRequest.Import("other data", 0, 0, true, List.of()));
            assertEquals(TreeError.OK,
                TreeRequest.Position.read(MachineLog.of(node, TreeMachine.NAME).submit(other).get()).error());
        }
    }

    /** What packs a stream. */
    private interface Packer
    {
        OutputStream pack(OutputStream out) throws IOException;
    }

    private static Path last(final List<Path> files)
    {
        return files.get(files.size() - 1);
    }

    private static void pack(final Path copy, final String extension, final Packer packer) throws IOException
    {
        final Path newest = last(files(copy, "snapshot"));
        try (OutputStream out = packer.pack(Files.newOutputStream(Path.of(newest + extension))))
        {
            Files.copy(newest, out);
        }
        Files.delete(newest);
    }

    @Test
    void packedSnapshotsAreRead() throws IOException
    {
        final String expected = read(snapshots, logs).name();
        final Path packed = copy("gz", snapshots, logs);
        pack(packed, ".gz", GZIPOutputStream::new);
        assertEquals(expected, read(packed, packed).name());
        final Path snappy = copy("snappy", snapshots, logs);
        pack(snappy, ".snappy", SnappyOutputStream::new);
        assertEquals(expected, read(snappy, snappy).name());
    }

    private static void invert(final Path file, final long at) throws IOException
    {
        try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "rw"))
        {
            bytes.seek(at);
            final int old = bytes.read();
            bytes.seek(at);
            bytes.write(~old);
        }
    }

    @Test
    void withoutItsNewestSnapshotTheTreeIsTheSame() throws IOException
    {
        final Path copy = copy("older", snapshots, logs);
        final Path newest = last(files(copy, "snapshot"));
        invert(newest, Files.size(newest) / 2);
        final String expected = read(snapshots, logs).name();
        assertEquals(expected, read(copy, copy, newest + " is not used").name());
        try (RandomAccessFile file = new RandomAccessFile(newest.toFile(), "rw"))
        {
            file.setLength(file.length() / 2);
        }
        assertEquals(expected, read(copy, copy, "it is truncated").name());
    }

    /** What is done to the files. */
    private interface Damage
    {
        void to(Path copy) throws IOException;
    }

    private static void assertRefused(final String name, final String reason, final Damage damage) throws IOException
    {
        final Path copy = copy(name, snapshots, logs);
        damage.to(copy);
        final String message = assertThrows(
            IOException.class, () -> ZooKeeperData.read(copy, copy, note -> assertNotEquals("", note)), name)
            .getMessage();
        assertTrue(message.contains(reason), message);
    }

    private static void deleteAll(final Path copy, final String kind) throws IOException
    {
        for (final Path file : files(copy, kind))
        {
            Files.delete(file);
        }
    }

    @Test
    void whatIsMissingOrDamagedIsNamed() throws IOException
    {
        assertTrue(whileItRan.contains(" uses ") && whileItRan.contains("Stop ZooKeeper"), whileItRan);
        assertRefused("empty", "there is no snapshot", copy -> deleteAll(copy, "snapshot"));
        assertRefused("no-logs", "--log-directory", copy -> deleteAll(copy, "log"));
        assertRefused("gap", "are missing", copy ->
        {
            // The one before the newest two is needed once these have no snapshot.
            final List<Path> old = files(copy, "snapshot");
            Files.delete(old.get(old.size() - 1));
            Files.delete(old.get(old.size() - 2));
            final List<Path> found = files(copy, "log");
            Files.delete(found.get(found.size() - 2));
        });
        assertRefused("end", "are missing", copy ->
        {
            try (RandomAccessFile file = new RandomAccessFile(last(files(copy, "snapshot")).toFile(), "rw"))
            {
                // Of the last transaction that the snapshot may have, before its checksum.
                file.seek(file.length() - 21);
                file.writeLong(1 << 30);
            }
        });
        assertRefused("checksum", "with a checksum mismatch", copy -> invert(last(files(copy, "log")), 60));
        assertRefused("cut", "ends in the middle", copy ->
        {
            try (RandomAccessFile file = new RandomAccessFile(last(files(copy, "log")).toFile(), "rw"))
            {
                file.setLength(70);
            }
        });
        assertRefused("hole", "has a gap", copy ->
        {
            try (RandomAccessFile file = new RandomAccessFile(last(files(copy, "log")).toFile(), "rw"))
            {
                file.seek(16);
                file.write(new byte[12]);
            }
        });
        assertRefused("foreign", "not a ZooKeeper transaction log", copy ->
            Files.writeString(last(files(copy, "log")), "something quite different"));
        assertRefused("all-foreign", "no snapshot in", copy ->
        {
            for (final Path file : files(copy, "snapshot"))
            {
                Files.writeString(file, "something quite different");
            }
        });
    }
}
