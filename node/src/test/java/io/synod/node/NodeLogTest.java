// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.Appender;
import io.synod.StateMachineFault;
import io.synod.journal.Durability;
import io.synod.transport.aeron.MemberAddress;
import io.synod.transport.aeron.MemberAddresses;
import io.synod.transport.aeron.Probe;
import io.synod.transport.client.Alarm;
import io.synod.transport.client.AlarmKind;
import io.synod.transport.client.MemberChange;
import io.synod.transport.client.MemberOrder;
import io.synod.transport.keys.KeyFile;
import io.synod.transport.keys.Keys;
import io.synod.transport.keys.Party;

import static io.synod.testkit.JavaProcess.isDone;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** What nodes write to {@link System.Logger}, which is that of the JDK here. */
@Timeout(value = 1, threadMode = Timeout.ThreadMode.SEPARATE_THREAD, unit = TimeUnit.MINUTES)
@Tag("once")
@Tag("slow")
final class NodeLogTest
{
    private static final Logger LOGGER = Logger.getLogger("io.synod");

    private final Lines lines = new Lines();

    @TempDir
    private Path directory;

    /** Keeps level and text. */
    private static class Lines extends Handler
    {
        private final List<String> all = new CopyOnWriteArrayList<>();
        /** Kept apart, because they depend on the machine's temporary directory. */
        private final List<String> ofFileSystems = new CopyOnWriteArrayList<>();
        private final List<Throwable> thrown = new CopyOnWriteArrayList<>();

        @Override
        public void publish(final LogRecord line)
        {
            if (line.getThrown() != null)
            {
                thrown.add(line.getThrown());
            }
            final boolean isOfFileSystem = line.getMessage().contains(": unsupported file system: ");
            (isOfFileSystem ? ofFileSystems : all).add(line.getLevel() + " " + line.getMessage());
        }

        /** Waits for a line that begins so, and forgets all up to it. */
        void await(final String beginning)
        {
            TestCluster.await(beginning, () -> all.stream().anyMatch(line -> line.startsWith(beginning)));
            String line;
            do
            {
                line = all.remove(0);
            }
            while (!line.startsWith(beginning));
        }

        @Override
        public void flush()
        {
            // Nothing is kept back.
        }

        @Override
        public void close()
        {
            // Nothing is open.
        }
    }

    @BeforeEach
    void listens()
    {
        LOGGER.setUseParentHandlers(false);
        LOGGER.addHandler(lines);
    }

    @AfterEach
    void listensNoMore()
    {
        LOGGER.removeHandler(lines);
        LOGGER.setUseParentHandlers(true);
    }

    private static NodeSetup config(final int memberId, final String members, final Path directory)
    {
        return Setups.of(memberId, members, directory.resolve("member" + memberId))
            .with(NodeOptions.SEGMENT_LENGTH, 4 << 20)
            .with(NodeOptions.DURABILITY, Durability.WRITTEN);
    }

    @Test
    void tellsWhyTheCommandsOfAClientWait() throws InterruptedException
    {
        final String members = TestCluster.membersOn(TestCluster.freePorts(1));
        try (SynodClient client = SynodClient.builder(members).connect())
        {
            final CompletableFuture<Long> waiting = client.append(new byte[1]);
            TestCluster.await("the warning", () -> lines.all.stream().anyMatch(line ->
                line.matches("WARNING append has waited for \\d+ s, and is still waiting: no member is reachable.*")));
            assertFalse(waiting.isDone());
            client.abort();
        }
    }

    @Test
    void tellsOfTheStartOfLeadersAndOfTheEnd() throws Exception
    {
        final String members = TestCluster.membersOn(TestCluster.freePorts(2));
        final SynodNode first = Nodes.start(config(0, members, directory));
        try (first)
        {
            lines.await("INFO member 0: started, directory " + directory.resolve("member0"));
            lines.await("INFO member 0: waiting for members 1: the first startup needs all members");
            try (SynodNode second = Nodes.start(config(1, members, directory)))
            {
                // Each member logs on a thread of its own, so this line may follow the next one.
                TestCluster.await("the second start", () ->
                    lines.all.stream().anyMatch(line -> line.startsWith("INFO member 1: started")));
                assertTrue(second.awaitLeader(Duration.ofSeconds(30)));
                lines.await("INFO member 0: " + (second.leaderMemberId() == 0 ? "this member" : "member 1") +
                    " leads, ballot ");
            }
            lines.await("INFO member 0: lost its leader, no leader is known: ");
        }
        lines.await("INFO member 0: stopped cleanly");
        assertEquals(List.of(), lines.all);
    }

    @Test
    void tellsWhoHasGivenOrders() throws Exception
    {
        final Keys keys = Keys.create();
        final Path ofCluster = directory.resolve("cluster.keys");
        final Path ofAdmin = directory.resolve("admin.keys");
        KeyFile.write(ofCluster, keys);
        KeyFile.write(ofAdmin, keys.forClient(Party.client("ann", Party.Right.parse("administer"))));
        final String members = TestCluster.membersOn(TestCluster.freePorts(1));
        final ClientConfig client = SynodClient.builder(members).config();
        try (SynodNode node = SynodNode.builder(0, members, directory.resolve("member0"))
            .option("keys", ofCluster.toString()).option("segmentLength", "4m").start();
            ClusterAdmin admin =
                client.withTransport(client.transport().withKeys(ofAdmin.toString())).connectAdmin())
        {
            assertTrue(node.awaitLeader(Duration.ofSeconds(30)));

            admin.takeSnapshot(0, Duration.ofSeconds(30));
            lines.await("INFO member 0: audit: snapshot, asked for by ann administer");
            admin.change(MemberChange.PROMOTE, 0, Duration.ofSeconds(30));
            lines.await("INFO member 0: audit: change of members: ");
        }
    }

    @Test
    void tellsOnceOfClientsThatAreRefused()
    {
        final String members = TestCluster.membersOn(TestCluster.freePorts(1));
        try (SynodNode node = Nodes.start(config(0, members, directory).with(NodeOptions.MAX_CONNECTIONS, 1));
            SynodClient client = SynodClient.builder(members).connect();
            SynodClient second = SynodClient.builder(members).connect();
            SynodClient stranger = SynodClient.builder(members).clusterName("other").connect())
        {
            // One after the other, because an appender connects even if it is not polled.
            final Appender served = client.newAppender();
            TestCluster.await("served", () -> served.poll(TestCluster.NOBODY) >= 0 && served.isConnected());
            final Appender refused = second.newAppender();
            TestCluster.await("refused", () ->
                refused.poll(TestCluster.NOBODY) >= 0 && refused.obstacle() == Appender.CONNECTION_LIMIT);
            lines.await("WARNING member 0: rejects clients, ");
            final Appender foreign = stranger.newAppender();
            TestCluster.await("foreign frames", () ->
            {
                foreign.poll(TestCluster.NOBODY);
                return lines.all.stream().anyMatch(line -> line.startsWith("WARNING member 0: rejects frames, "));
            });
            assertEquals(0, node.leaderMemberId());
        }
        assertEquals(1, lines.all.stream().filter(line -> line.startsWith("WARNING member 0") &&
            !line.contains(AlarmKind.DISK_STALLED.found())).count(), lines.all::toString);
    }

    @Test
    void tellsWhoseDatagramsAreRefused()
    {
        final String members = TestCluster.membersOn(TestCluster.freePorts(1));
        final Path file = directory.resolve("cluster.keys");
        KeyFile.write(file, Keys.create());
        final NodeSetup open = config(0, members, directory);
        try (SynodNode node = Nodes.start(open.with(NodeOptions.KEYS, file.toString())))
        {
            final MemberAddress address = MemberAddresses.parse(members).address(0);
            // Clients with the right keys send such probes to a member that is slow.
            assertEquals(Probe.Reach.SILENT, Probe.ask(address, Probe.NOBODY, 500).reach());
            assertEquals(List.of(), lines.all.stream().filter(line -> line.contains("rejects datagrams")).toList());

            assertEquals(Probe.Reach.SILENT, Probe.ask(address, Keys.create(), Probe.NOBODY, 200).reach());
            TestCluster.await("told", () -> lines.all.stream().anyMatch(line -> line.matches(
                "WARNING member 0: rejects datagrams, \\d so far, the last one from 127.0.0.1:\\d+: .*")));
            assertNull(node.fault());
        }
    }

    @Test
    void tellsOfWhatIsInTheErrorLog()
    {
        try (TestCluster cluster = new TestCluster(directory, 1, null))
        {
            cluster.node(0).onLeaderChange((memberId, ballot) ->
            {
                throw new IllegalStateException("thrown by a listener");
            });
            lines.await("WARNING member 0: error: java.lang.IllegalStateException: thrown by a listener");
        }
    }

    @Test
    void tellsOfAFaultOnce() throws Exception
    {
        try (TestCluster cluster = new TestCluster(directory, 1, i -> (command, reply) ->
            {
                throw new IllegalArgumentException("cannot read this command");
            }))
        {
            assertNotNull(cluster.node(0).append(new byte[1]));
            lines.await("SEVERE member 0: stopped after a fault");
            assertInstanceOf(StateMachineFault.class, lines.thrown.get(0));
        }
        assertEquals(List.of(), lines.all);
        assertEquals(1, lines.thrown.size());
    }

    @Test
    void aRemovalIsNoError() throws Exception
    {
        try (TestCluster cluster = new TestCluster(directory, 2, null);
            ClusterAdmin admin = SynodClient.builder(cluster.members()).connectAdmin())
        {
            final int removed = 1 - cluster.leader();
            admin.change(new MemberOrder(MemberChange.REMOVE, removed), Duration.ofNanos(TestCluster.DEADLINE_NS));
            lines.await("INFO member " + removed + ": stopped: members: member " + removed + " was removed");
            assertEquals(List.of(), lines.thrown);
            assertEquals(List.of(), lines.all.stream().filter(line -> line.contains("error:")).toList());
        }
    }

    @Test
    void tellsOfAFullDiskAndThatThereIsRoomAgain() throws Exception
    {
        final Path disk = Files.createDirectory(directory.resolve("disk"));
        assumeTrue(isDone("mount", "-t", "tmpfs", "-o", "size=24m", "tmpfs", disk.toString()), "needs root");
        final String members = TestCluster.membersOn(TestCluster.freePorts(1));
        try
        {
            try (SynodNode node = Nodes.start(config(0, members, disk)); Appender appender = node.newAppender())
            {
                TestCluster.await("names the file system", () -> !lines.ofFileSystems.isEmpty());
                assertEquals(1, lines.ofFileSystems.size());
                assertTrue(lines.ofFileSystems.get(0).matches("WARNING member 0: .* is on tmpfs, .*"));
                final UnsafeBuffer command = new UnsafeBuffer(new byte[16 << 10]);
                TestCluster.await("full", () ->
                {
                    appender.offer(command, 0, command.capacity());
                    appender.poll(TestCluster.NOBODY);
                    return appender.obstacle() == Appender.JOURNAL_FULL;
                });
                lines.await("WARNING member 0: rejects commands: its disk is full");
                try (ClusterAdmin admin = SynodClient.builder(members).connectAdmin())
                {
                    assertTrue(alarmsOf(admin).contains(AlarmKind.DISK_FULL));
                    TestCluster.await("says why it is full", () -> alarmsOf(admin).contains(AlarmKind.LOW_ROOM));

                    final String cause = causeOfFullDisk(admin);
                    assertTrue(isDone("mount", "-o", "remount,size=24580k", disk.toString()));
                    TestCluster.await("updates the free space", () -> !cause.equals(causeOfFullDisk(admin)));
                }

                assertTrue(isDone("mount", "-o", "remount,size=200m", disk.toString()));
                TestCluster.await("goes on", () ->
                {
                    appender.poll(TestCluster.NOBODY);
                    return appender.inFlight() == 0;
                });
                lines.await("INFO member 0: accepts commands again");
            }
        }
        finally
        {
            // Lazily: the counters of the node stay mapped after its end.
            assertTrue(isDone("umount", "-l", disk.toString()));
        }
    }

    @Test
    void tellsThatItsDirectoryIsGone() throws Exception
    {
        final String members = TestCluster.membersOn(TestCluster.freePorts(1));
        try (SynodNode node = Nodes.start(config(0, members, directory));
            ClusterAdmin admin = SynodClient.builder(members).connectAdmin())
        {
            assertTrue(node.awaitLeader(Duration.ofSeconds(30)));
            assertEquals(List.of(), alarmsOf(admin));
            final Path moved = directory.resolve("moved");
            Files.move(directory.resolve("member0"), moved);
            lines.await("WARNING member 0: has lost its data directory: ");
            assertEquals(List.of(AlarmKind.DIRECTORY_GONE), alarmsOf(admin));
            Files.move(moved, directory.resolve("member0"));
        }
    }

    /** Without the alarm for a stalled disk, which a busy machine can raise at any time. */
    private static List<AlarmKind> alarmsOf(final ClusterAdmin admin)
    {
        return Statuses.of(admin).get(0).alarms.stream().map(Alarm::kind)
            .filter(kind -> kind != AlarmKind.DISK_STALLED).toList();
    }

    private static String causeOfFullDisk(final ClusterAdmin admin)
    {
        return Statuses.of(admin).get(0).alarms.stream().filter(alarm -> alarm.kind() == AlarmKind.DISK_FULL)
            .findFirst().orElseThrow().cause();
    }

    @Test
    void aLoggerThatBlocksHoldsUpNobody() throws Exception
    {
        final CountDownLatch blocked = new CountDownLatch(1);
        final CountDownLatch never = new CountDownLatch(1);
        final Lines blocking = new Lines()
        {
            @Override
            public void publish(final LogRecord line)
            {
                blocked.countDown();
                TestCluster.await(never);
            }
        };
        LOGGER.addHandler(blocking);
        final CountDownLatch toldOfLeader = new CountDownLatch(1);
        final CountDownLatch toldOfEnd = new CountDownLatch(1);
        try (TestCluster cluster = new TestCluster(directory, 1, null))
        {
            blocked.await();
            cluster.node(0).onLeaderChange(
                (memberId, ballot) -> (memberId == 0 ? toldOfLeader : toldOfEnd).countDown());
            assertEquals(1, cluster.node(0).append(new byte[1]).get());
            // A listener hears nothing of a leader that has gone before the observer looks.
            toldOfLeader.await();
        }
        finally
        {
            LOGGER.removeHandler(blocking);
        }
        toldOfEnd.await();
        never.countDown();
    }
}
