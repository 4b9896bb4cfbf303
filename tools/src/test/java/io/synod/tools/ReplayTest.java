// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

import io.synod.LogOptions;
import io.synod.SnapshotFiles;
import io.synod.node.SynodNode;
import io.synod.protocol.ConfigException;
import io.synod.simulator.workload.VersionedHash;
import io.synod.testing.LocalCluster;
import io.synod.testing.Replay;
import io.synod.transport.client.SnapshotOutcome;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Replays the backup and the data directory of a real member with compatible and incompatible code. */
@Tag("slow")
final class ReplayTest
{
    private static final int COMMANDS = 6;
    private static final Duration PATIENCE = Duration.ofSeconds(90);

    @TempDir
    private static Path directory;
    private static LocalCluster cluster;
    private static Path backup;

    /** Has a file in each snapshot, which is large enough to be attached. */
    private static class WithFile extends VersionedHash
    {
        private static final int LENGTH = 100_000;

        WithFile(final int version)
        {
            super(version);
        }

        @Override
        public Snapshot snapshot()
        {
            final Snapshot snapshot = super.snapshot();
            return out ->
            {
                snapshot.writeTo(out);
                final Path files = Files.createTempDirectory(directory, "written");
                Files.write(files.resolve("table"), new byte[LENGTH]);
                SnapshotFiles.write(files, out);
            };
        }

        @Override
        public void restore(final InputStream in) throws IOException
        {
            super.restore(in);
            final Path files = Files.createTempDirectory(directory, "read");
            SnapshotFiles.read(in, files);
            assertEquals(LENGTH, Files.size(files.resolve("table")));
        }
    }

    /** The main log has a snapshot after its first two commands. The named log has none. */
    @BeforeAll
    static void writeLogs() throws Exception
    {
        cluster = LocalCluster.builder(1).stateMachine(() -> new WithFile(1))
            .machineKind(new MachineVersionsTest.HashKind(1)).start();
        final SynodNode node = cluster.node(0);
        node.logs().create("named", LogOptions.defaults().withReplicas(1).withMachine("hash")).get();
        for (int sequence = 1; sequence <= COMMANDS; sequence++)
        {
            node.submit(new byte[1]).get();
            node.logs().log("named").submit(new byte[1]).get();
            if (sequence == 2)
            {
                assertEquals(SnapshotOutcome.WRITTEN, node.admin().takeSnapshot(0, PATIENCE).orElseThrow().outcome());
            }
        }
        backup = directory.resolve("backup");
        final String output = MachineVersionsTest.synod("backup", backup.toString(), "--members", cluster.members());
        assertEquals('0', output.charAt(0), output);
        cluster.stop(0);
    }

    @AfterAll
    static void closeCluster()
    {
        CloseHelper.close(cluster);
    }

    private static void assertFails(final String expected, final Executable replay)
    {
        final String message = assertThrows(AssertionError.class, replay).getMessage();
        assertTrue(message.contains(expected), message);
    }

    private static void assertNamedLogFails(final String expected, final Supplier<VersionedHash> newCode)
    {
        assertFails(
            expected, () -> Replay.of(cluster.directory(0), "named").compare(() -> new VersionedHash(1), newCode));
    }

    @Test
    void compatibleCodePassesOnBackupsAndDataDirectories()
    {
        for (final Path path : List.of(backup, cluster.directory(0)))
        {
            assertEquals(COMMANDS - 2, Replay.of(path).compare(() -> new WithFile(1), () -> new WithFile(2)));
            final Replay named = Replay.of(path, "named");
            assertEquals(COMMANDS, named.compare(() -> new VersionedHash(1), () -> new VersionedHash(2)));
            assertEquals(Optional.of("hash"), named.context().options().machine());
            assertThrows(ConfigException.class, () -> Replay.of(path, "other"));
        }
        assertThrows(ConfigException.class, () -> Replay.of(directory));
    }

    @Test
    void theFirstCommandWithAnotherResultIsNamed()
    {
        assertNamedLogFails("differs from the old code at command 4; their results differ", () -> new VersionedHash(2)
        {
            @Override
            public void onCommand(final Command command, final Reply reply)
            {
                super.onCommand(command, command.sequence() < 4 ? reply : (buffer, offset, length) -> {});
            }
        });
    }

    @Test
    void aTimerOrAMigrationThatDiffersIsNamed()
    {
        assertNamedLogFails("at timer 1 before the first replayed command; their digests", () -> new VersionedHash(2)
        {
            @Override
            public void onTimer(final long timerId, final long timeNs)
            {
                super.onTimer(timerId + 1, timeNs);
            }
        });
        assertNamedLogFails("at the activation of version 1 before the first replayed command; their timers",
            () -> new VersionedHash(2)
            {
                @Override
                public void onUpgrade(final int version)
                {
                    // The old code has a migration here.
                }
            });
    }

    @Test
    void codeThatThrowsOrIsTooOldIsNamed()
    {
        assertNamedLogFails("the new code throws at command 1: java.lang.ArithmeticException", () ->
            new VersionedHash(2)
            {
                @Override
                public void onCommand(final Command command, final Reply reply)
                {
                    throw new ArithmeticException();
                }
            });
        assertNamedLogFails("needs version 1", () -> new VersionedHash(0));
    }

    @Test
    void aRecordingChecksOnlyItsOwnLogAndOnlyIfItIsComplete() throws IOException
    {
        final Path results = directory.resolve("results");
        final Replay main = Replay.of(cluster.directory(0));
        main.record(() -> new WithFile(1), results);

        assertEquals(COMMANDS - 2, main.check(() -> new WithFile(2), results));
        assertFails("at the restore of the snapshot; their digests differ", () -> main.check(() -> new WithFile(2)
        {
            @Override
            public long digest()
            {
                return 5;
            }
        }, results));
        assertFails("record again if the log has changed",
            () -> Replay.of(cluster.directory(0), "named").check(() -> new VersionedHash(1), results));
        final List<String> lines = Files.readAllLines(results);
        Files.write(results, lines.subList(0, lines.size() - 1));
        assertFails("the recording is incomplete", () -> main.check(() -> new WithFile(1), results));
    }
}
