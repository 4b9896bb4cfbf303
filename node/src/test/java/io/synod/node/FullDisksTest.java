// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.Appender;
import io.synod.ReplicatedStateMachine;
import io.synod.journal.Durability;
import io.synod.retention.RetentionConfig;
import io.synod.transport.client.MemberChange;
import io.synod.transport.client.MemberOrder;
import io.synod.transport.client.SnapshotOutcome;

import static io.synod.node.MemberChangeResult.DONE;
import static io.synod.testkit.JavaProcess.isDone;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** Members on disks that are full: needs root, for file systems of their own. */
@Tag("once")
@Timeout(value = 2, threadMode = Timeout.ThreadMode.SEPARATE_THREAD, unit = TimeUnit.MINUTES)
@Tag("slow")
final class FullDisksTest
{
    private static final int MEMBERS = 3;
    private static final int COMMAND_LENGTH = 50_000;

    /** The next file of the journal is made while the last one fills up. */
    private static final int COMMANDS_OF_A_FILE = 60;

    private static final Duration DEADLINE = Duration.ofNanos(TestCluster.DEADLINE_NS);

    @TempDir
    private Path directory;

    private long keptBytes = RetentionConfig.ALL;

    private Path disk(final int memberId)
    {
        return directory.resolve("member" + memberId);
    }

    private NodeSetup setup(final NodeSetup config)
    {
        return config.with(NodeOptions.DURABILITY, Durability.FLUSHED)
            .with(Setups.retention(new RetentionConfig(keptBytes, RetentionConfig.ALL, 256 << 20)));
    }

    /** Runs a test with small disks for some members. */
    private void onDisks(final int count, final Part test) throws Exception
    {
        int mounted = 0;
        try
        {
            while (mounted < count)
            {
                Files.createDirectory(disk(mounted));
                assumeTrue(
                    isDone("mount", "-t", "tmpfs", "-o", "size=40m", "tmpfs", disk(mounted).toString()), "needs root");
                mounted++;
            }
            test.run();
        }
        finally
        {
            for (int i = 0; i < mounted; i++)
            {
                assertTrue(isDone("umount", "-l", disk(i).toString()));
            }
        }
    }

    /** Has always the same state, of some length. */
    private static final class Constant implements ReplicatedStateMachine
    {
        private final int length;

        private Constant(final int length)
        {
            this.length = length;
        }

        @Override
        public void onCommand(final Command command, final Reply reply)
        {
            // Nothing to remember.
        }

        @Override
        public boolean needsTrialRestore()
        {
            return false;
        }

        @Override
        public Snapshot snapshot()
        {
            return out -> out.write(new byte[length]);
        }

        @Override
        public void restore(final InputStream in) throws IOException
        {
            in.readAllBytes();
        }
    }

    private interface Part
    {
        void run() throws Exception;
    }

    @Test
    void allGoOnWhenTheyMayTruncateTheirLogs() throws Exception
    {
        onDisks(MEMBERS, this::fillAllAndSetRetention);
    }

    private void fillAllAndSetRetention() throws Exception
    {
        try (TestCluster cluster = new TestCluster(directory, MEMBERS, null, this::setup))
        {
            appendUntilFull(cluster.node(cluster.leader()));

            keptBytes = 8 << 20;
            for (int i = 0; i < MEMBERS; i++)
            {
                cluster.stop(i);
                cluster.start(i);
            }

            append(cluster.node(0), 1000);
            for (int i = 0; i < MEMBERS; i++)
            {
                assertNull(cluster.node(i).fault());
            }
        }
    }

    private static void appendUntilFull(final SynodNode node)
    {
        final UnsafeBuffer command = new UnsafeBuffer(new byte[COMMAND_LENGTH]);
        try (Appender appender = node.newAppender())
        {
            TestCluster.await("the disks are full", () ->
            {
                appender.offer(command, 0, COMMAND_LENGTH);
                appender.poll(TestCluster.NOBODY);
                return appender.obstacle() == Appender.JOURNAL_FULL;
            });
            appender.abort();
        }
    }

    /** More than what the disk holds. */
    private static void append(final SynodNode node, final int count) throws Exception
    {
        CompletableFuture<Long> last = null;
        for (int i = 0; i < count; i++)
        {
            last = node.append(ByteBuffer.allocate(COMMAND_LENGTH).array());
        }
        last.get(1, TimeUnit.MINUTES);
    }

    /** The state machine's thread has read both files of the log, and gets no command that would move it on. */
    @Test
    void theRoomOfAFileIsFreeThoughAStateMachineHasReadIt() throws Exception
    {
        onDisks(1, this::fillUpBehindTwoFiles);
    }

    private void fillUpBehindTwoFiles() throws Exception
    {
        try (TestCluster cluster = new TestCluster(directory, 1, id -> new Constant(1), this::setup))
        {
            final SynodNode node = cluster.node(0);
            append(node, COMMANDS_OF_A_FILE);
            TestCluster.await("the second file of the journal is made", () -> journalFiles() == 2);
            fillUpBut(1 << 20);

            append(node, 3 * COMMANDS_OF_A_FILE);

            assertNull(node.fault());
        }
    }

    /** Two snapshots behind the same file of the log, as people order them, and no room for a third one. */
    @Test
    void aSnapshotTakesThePlaceOfAnOlderOne() throws Exception
    {
        onDisks(1, this::fillUpBesideTwoSnapshots);
    }

    private void fillUpBesideTwoSnapshots() throws Exception
    {
        try (TestCluster cluster = new TestCluster(directory, 1, id -> new Constant(6 << 20), this::setup);
            ClusterAdmin operator = SynodClient.builder(cluster.members()).connectAdmin())
        {
            final SynodNode node = cluster.node(0);
            for (int i = 0; i < 2; i++)
            {
                append(node, 1);
                assertEquals(SnapshotOutcome.WRITTEN, operator.takeSnapshot(0, DEADLINE).orElseThrow().outcome());
            }
            append(node, COMMANDS_OF_A_FILE);
            TestCluster.await("the second file of the journal is made", () -> journalFiles() == 2);
            fillUpBut(1 << 20);

            append(node, 3 * COMMANDS_OF_A_FILE);

            assertNull(node.fault());
        }
    }

    @Test
    void aChangeOfTheMembersIsWrittenDownWhenThereIsRoom() throws Exception
    {
        onDisks(1, this::changeMembersOnAFullDisk);
    }

    private void changeMembersOnAFullDisk() throws Exception
    {
        try (TestCluster cluster = new TestCluster(directory, 1, null, this::setup);
            ClusterAdmin operator = SynodClient.builder(cluster.members()).connectAdmin())
        {
            final SynodNode node = cluster.node(0);
            append(node, COMMANDS_OF_A_FILE);
            TestCluster.await("the second file of the journal is made", () -> journalFiles() == 2);
            final Path others = fillUp(disk(0).resolve("others"));

            assertEquals(DONE, operator.change(new MemberOrder(MemberChange.PRIORITY, 0, 2), DEADLINE));
            append(node, 1);

            TestCluster.await("the member says what it could not write", () -> hasError("membership"));
            assertFalse(Files.exists(disk(0).resolve("membership")));
            assertNull(node.fault());
            Files.delete(others);
            TestCluster.await("the file is written", () -> Files.exists(disk(0).resolve("membership")));
            TestCluster.assertDecided(COMMANDS_OF_A_FILE + 1, node);
        }
    }

    private long journalFiles()
    {
        final String[] files = disk(0).resolve("journal").toFile().list((parent, name) -> name.endsWith(".segment"));
        return files == null ? 0 : files.length;
    }

    private boolean hasError(final String word)
    {
        try
        {
            return NodeReport.read(disk(0)).errors().stream().anyMatch(error -> error.text().contains(word));
        }
        catch (final IOException notYet)
        {
            return false;
        }
    }

    private void fillUpBut(final int freeBytes) throws IOException
    {
        try (FileChannel others = FileChannel.open(fillUp(disk(0).resolve("others")), StandardOpenOption.WRITE))
        {
            others.truncate(others.size() - freeBytes);
        }
    }

    private static Path fillUp(final Path file) throws IOException
    {
        try (OutputStream out = Files.newOutputStream(file))
        {
            while (true)
            {
                out.write(new byte[4096]);
            }
        }
        catch (final IOException full)
        {
            return file;
        }
    }
}
