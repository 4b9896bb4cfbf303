// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;

import org.agrona.CloseHelper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.Appender;
import io.synod.Start;
import io.synod.Subscription;
import io.synod.backup.BackupSummary;
import io.synod.backup.BackupWriter;
import io.synod.backup.Restore;
import io.synod.download.BackupClient;
import io.synod.protocol.ConfigException;
import io.synod.retention.RetentionConfig;
import io.synod.transport.client.MemberChange;

import static io.synod.node.MemberChangeResult.DONE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Clusters that are backed up while they work, and new ones that are made of that. */
@Timeout(value = 4, threadMode = Timeout.ThreadMode.SEPARATE_THREAD, unit = TimeUnit.MINUTES)
@Tag("once")
@Tag("slow")
final class BackupTest
{
    private static final int SEGMENT_LENGTH = 4 << 20;
    private static final int COMMAND_LENGTH = 1000;
    private static final long FAST = 1L << 40;

    private static final Duration DEADLINE = Duration.ofNanos(TestCluster.DEADLINE_NS);

    @TempDir
    private Path directory;

    /** Number of commands appended; each holds its own number, which is its sequence too. */
    private long appended;

    private CompletableFuture<Long> append(final SynodNode node) throws InterruptedException
    {
        appended++;
        return node.append(ByteBuffer.allocate(COMMAND_LENGTH).putLong(0, appended).array());
    }

    private void append(final SynodNode node, final int count) throws Exception
    {
        CompletableFuture<Long> last = null;
        for (int i = 0; i < count; i++)
        {
            last = append(node);
        }
        assertEquals(appended, last.get(1, TimeUnit.MINUTES));
    }

    /** A follower loses its vote, and gets it back. The log has two more memberships then. */
    private static void changeMembers(final TestCluster cluster) throws InterruptedException
    {
        final int follower = (cluster.leader() + 1) % 3;
        try (ClusterAdmin admin = SynodClient.builder(cluster.members()).connectAdmin())
        {
            assertEquals(DONE, admin.change(MemberChange.DEMOTE, follower, DEADLINE));
            assertEquals(DONE, admin.change(MemberChange.PROMOTE, follower, DEADLINE));
        }
    }

    private static NodeSetup setup(final NodeSetup config)
    {
        return config.with(Setups.retention(new RetentionConfig(0, RetentionConfig.ALL, SEGMENT_LENGTH)));
    }

    private Path file()
    {
        return directory.resolve("backup");
    }

    private BackupSummary backUp(
        final String members, final int member, final long bytesPerSecond, final BooleanSupplier meanwhile)
        throws IOException
    {
        final ClientConfig config = SynodClient.builder(members).config();
        try (BackupWriter writer = BackupWriter.create(file(), false);
            BackupClient client = new BackupClient(config.newDedicatedLoop(), bytesPerSecond))
        {
            final String refusal = client.copy(member, 1, writer, meanwhile);
            assertNull(refusal);
            return writer.finish();
        }
    }

    private static double backupTime(final SynodNode node)
    {
        return MemberPagesTest.sampleOf(node.metrics(), "synod_backup_timestamp_seconds");
    }

    private Path restore(final String name, final int member, final long through) throws IOException
    {
        final Path restored = directory.resolve(name).resolve("member" + member);
        Restore.restore(file(), restored, Setups.of(member, "0=a:1,1=b:1,2=c:1", restored)
            .with(NodeOptions.SEGMENT_LENGTH, SEGMENT_LENGTH).journalConfig(), through);
        return restored;
    }

    @Test
    void clusterThatIsCutWhileItIsBackedUpComesBackWithItsStateMachineAndNewMembers() throws Exception
    {
        final BackupSummary backup;
        try (TestCluster cluster = new TestCluster(directory, 3, member -> new Sum(), BackupTest::setup))
        {
            changeMembers(cluster);
            append(cluster.node(0), 40_000);
            changeMembers(cluster);
            final int follower = (cluster.leader() + 1) % 3;
            TestCluster.assertDecided(40_000, cluster.node(follower));
            assertEquals(-1, backupTime(cluster.node(follower)));
            Files.writeString(cluster.node(follower).setup().dataDirectory().resolve("skipped"), "1\n900000\n");
            final long startSeconds = System.currentTimeMillis() / 1000;
            backup = backUp(cluster.members(), follower, 4 << 20, () ->
            {
                try
                {
                    return append(cluster.node(0)).isCompletedExceptionally();
                }
                catch (final InterruptedException ex)
                {
                    return true;
                }
            });
            append(cluster.node(0), 1);
            assertTrue(backup.lastSequence() >= 40_000 && backup.lastSequence() < appended);
            assertTrue(backup.firstSequence() > 1, "the log was cut");
            assertEquals(List.of("900000"), backup.head().skipped().lines());
            TestCluster.await("the metrics have the backup", () -> backupTime(cluster.node(follower)) >= startSeconds);
            assertTrue(backupTime(cluster.node(follower)) <= System.currentTimeMillis() / 1000.0);
            assertNull(cluster.node(follower).fault());
        }

        for (int member = 0; member < 3; member++)
        {
            restore("new", member, Restore.ALL);
        }
        final Sum[] machines = {new Sum(), new Sum(), new Sum()};
        final Path newDirectory = directory.resolve("new");
        appended = backup.lastSequence();
        try (TestCluster cluster = new TestCluster(newDirectory, 3, member -> machines[member], BackupTest::setup))
        {
            awaitSums(machines);
            append(cluster.node(1), 1000);
            changeMembers(cluster);
            awaitSums(machines);
            for (int member = 0; member < 3; member++)
            {
                assertTrue(machines[member].restored.get() > 0);
                cluster.stop(member);
                machines[member] = new Sum();
                cluster.start(member);
                append(cluster.node(member), 1000);
            }
            awaitSums(machines);
            for (int member = 0; member < 3; member++)
            {
                assertNull(cluster.node(member).fault());
            }
        }
    }

    private void awaitSums(final Sum... machines)
    {
        final long expected = Sum.through(appended);
        for (final Sum machine : machines)
        {
            TestCluster.await("the sum of " + appended, () -> machine.sum.get() == expected);
        }
    }

    @Test
    void logWithoutStateMachineEndsWithTheCommandThatWasAskedFor() throws Exception
    {
        try (TestCluster cluster = new TestCluster(directory, 3, null))
        {
            append(cluster.node(0), 3000);
            assertEquals(3000, backUp(cluster.members(), cluster.leader(), FAST, () -> false).lastSequence());
        }
        for (int member = 0; member < 3; member++)
        {
            restore("new", member, 1234);
        }
        appended = 1234;
        try (TestCluster cluster = new TestCluster(directory.resolve("new"), 3, null))
        {
            append(cluster.node(2), 100);
            for (int member = 0; member < 3; member++)
            {
                final List<Long> read = TestCluster.read(cluster.node(member), 1334);
                assertEquals(LongStream.rangeClosed(1, 1334).map(Long::reverseBytes).boxed().toList(), read);
            }
        }
    }

    @Test
    void membersThatWereRestoredDifferentlyDoNotTakePart() throws Exception
    {
        try (TestCluster cluster = new TestCluster(directory, 1, null))
        {
            append(cluster.node(0), 10);
            backUp(cluster.members(), 0, FAST, () -> false);
        }
        final String members = TestCluster.membersOn(TestCluster.freePorts(3));
        final SynodNode[] nodes = new SynodNode[3];
        try
        {
            for (int member = 0; member < 3; member++)
            {
                final Path restored = restore("new", member, member == 0 ? 10 : 8);
                nodes[member] = Nodes.start(
                    Setups.of(member, members, restored).with(NodeOptions.SEGMENT_LENGTH, SEGMENT_LENGTH));
            }
            TestCluster.await("a refusal", () -> nodes[0].fault() != null || nodes[1].fault() != null);
            for (final SynodNode node : nodes)
            {
                assertTrue(!node.awaitTakingPart(Duration.ofMillis(node.fault() == null ? 200 : 1)));
            }
            final Throwable refused = nodes[0].fault() == null ? nodes[1].fault() : nodes[0].fault();
            assertInstanceOf(ConfigException.class, refused);
            assertTrue(refused.getMessage().contains("from the same file"), refused.getMessage());
        }
        finally
        {
            CloseHelper.closeAll(nodes);
        }
    }

    @Test
    void clientsOfTheOldClusterDoNotTakeTheNewLogForTheOldOne() throws Exception
    {
        final String members = TestCluster.membersOn(TestCluster.freePorts(1));
        final Path old = directory.resolve("old");
        try (SynodClient client = SynodClient.builder(members).connect();
            Appender appender = client.newAppender();
            Subscription subscription =
                client.subscribe(Start.beginning(), (sequence, timeNs, session, buffer, offset, length) ->
            {
            }))
        {
            try (SynodNode node = Nodes.start(Setups.of(0, members, old)))
            {
                TestCluster.append(appender, 1, 20, TestCluster.NOBODY);
                assertEquals(20, backUp(members, 0, FAST, () -> false).lastSequence());
                TestCluster.append(appender, 21, 10, TestCluster.NOBODY);
                TestCluster.await("all was read", () ->
                {
                    subscription.poll(100);
                    return subscription.nextSequence() == 31;
                });
                assertNull(node.fault());
            }

            TestCluster.await("nobody leads", () -> appender.poll(TestCluster.NOBODY) == 0 && !appender.isConnected());
            final Path restored = restore("new", 0, Restore.ALL);
            try (SynodNode node = Nodes.start(
                Setups.of(0, members, restored).with(NodeOptions.SEGMENT_LENGTH, SEGMENT_LENGTH)))
            {
                final List<Long> sequences = new ArrayList<>();
                TestCluster.append(appender, 31, 5, (requestId, sequence, durability) -> sequences.add(sequence));
                assertEquals(List.of(21L, 22L, 23L, 24L, 25L), sequences);
                assertNull(node.fault());
                final IllegalStateException ended = assertThrows(IllegalStateException.class,
                    () -> TestCluster.await("an end", () -> subscription.poll(100) > 0));
                assertTrue(ended.getMessage().contains("Subscribe again"), ended.getMessage());
            }
        }
    }

    @Test
    void memberDoesNotStartInADirectoryThatIsNotWhole() throws IOException
    {
        final Path half = Files.createDirectory(directory.resolve("half"));
        Files.createFile(half.resolve("restoring"));
        final String members = TestCluster.membersOn(TestCluster.freePorts(1));

        final ConfigException refused =
            assertThrows(ConfigException.class, () -> Nodes.start(Setups.of(0, members, half)));

        assertTrue(refused.getMessage().contains("synod restore"), refused.getMessage());
    }
}
