// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;

import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.Appender;
import io.synod.LogOptions;
import io.synod.StateMachineFault;
import io.synod.Subscription;
import io.synod.client.ClientTimes;
import io.synod.client.Members;
import io.synod.client.aeron.AeronTransport;
import io.synod.client.aeron.LoopThread;
import io.synod.client.loop.ClientLoop;
import io.synod.client.loop.LogEndpoint;
import io.synod.client.loop.LoopEnvironment;
import io.synod.client.loop.RemoteAppender;
import io.synod.client.loop.RemoteClient;
import io.synod.logs.LogPlan;
import io.synod.logs.NamedReplica;
import io.synod.process.NodeProcess;
import io.synod.protocol.MemberSet;
import io.synod.transport.client.ClientIdentity;

import static io.synod.node.TestCluster.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Hosts named logs on three real nodes, without a catalog. */
@Tag("slow")
@Tag("once")
final class ReplicaManagerTest
{
    private static final long ALL = 0b111;
    private static final long POISON = 13;
    private static final long INTERRUPT = 14;

    private final String members = TestCluster.membersOn(TestCluster.freePorts(3));
    private final NodeProcess[] nodes = new NodeProcess[3];
    @TempDir
    private Path directory;

    @BeforeEach
    void startAll()
    {
        IntStream.range(0, nodes.length).forEach(this::start);
    }

    private NodeSetup config(final int id)
    {
        return TestCluster.steady(Setups.of(id, members, directory.resolve("member" + id)))
            .with(NodeOptions.SEGMENT_LENGTH, 4 << 20);
    }

    private void start(final int id)
    {
        final NodeSetup setup = config(id).with(NodeOptions.NAMED_LOGS, true);
        nodes[id] = NodeProcess.start(OptionViews.process(setup), null, null);
        nodes[id].replicaManager().start(log -> log.plan().options().machine().isEmpty() ? null : (command, reply) ->
        {
            if (command.buffer().getLong(command.offset()) == POISON)
            {
                throw new AssertionError("poison");
            }
            if (command.buffer().getLong(command.offset()) == INTERRUPT)
            {
                Thread.currentThread().interrupt();
            }
        });
    }

    @AfterEach
    void stopAll()
    {
        CloseHelper.closeAll(nodes);
        Arrays.fill(nodes, null);
    }

    private void create(final int id, final long founders, final LogOptions options)
    {
        for (int node = MemberSet.first(founders); node != MemberSet.NOBODY; node = MemberSet.next(founders, node))
        {
            nodes[node].replicaManager().open(new LogPlan(id, "log-" + id, founders, false, options)).join();
        }
    }

    private Appender newAppender(final int id)
    {
        final NodeSetup config = config(0);
        final AeronTransport aeron = new AeronTransport(config.transport(), "127.0.0.1");
        final ClientLoop loop = new ClientLoop(LoopEnvironment.system(() -> null), aeron, config.members(),
            new ClientIdentity(config.clientIdentity().clusterId(), id), ClientTimes.defaults(),
            hosted -> new LoopThread(hosted, aeron::sockets));
        final RemoteClient.Opener opener = task -> new RemoteClient(loop.connect(task, null), Members.NOBODY, 1024);
        return new RemoteAppender(
            new LogEndpoint(loop, null, opener, 1024), RemoteAppender.Kind.APPENDER, closed -> loop.close());
    }

    private void append(final int id, final long from, final int count)
    {
        try (Appender appender = newAppender(id))
        {
            TestCluster.append(appender, from, count, TestCluster.NOBODY);
        }
    }

    private List<Long> read(final int node, final int id, final int count)
    {
        final NamedReplica log = nodes[node].replicaManager().log(id);
        await("log " + id + " takes part", log::takesPart);
        final List<Long> read = new ArrayList<>();
        try (Subscription subscription = log.subscribe(
            1, (sequence, timeNs, sessionId, buffer, offset, length) -> read.add(buffer.getLong(offset))))
        {
            await(count + " commands of log " + id, () -> subscription.poll(100) >= 0 && read.size() >= count);
        }
        return read;
    }

    @Test
    void logsKeepTheirOwnCommandsThroughARestartUntilTheyAreDeleted()
    {
        create(2, ALL, LogOptions.defaults());
        create(3, 0b110, LogOptions.defaults());
        create(4, 0b001, LogOptions.defaults());
        append(2, 20, 2);
        append(3, 30, 2);
        append(4, 40, 2);
        append(0, 50, 1);

        nodes[0].replicaManager().delete(4).join();
        stopAll();
        startAll();
        append(2, 22, 1);

        assertEquals(List.of(20L, 21L, 22L), read(0, 2, 3));
        assertEquals(List.of(30L, 31L), read(2, 3, 2));
        assertNull(nodes[0].replicaManager().log(3));
        assertNull(nodes[0].replicaManager().log(4));
        assertFalse(Files.exists(directory.resolve("member0/logs/4")));
    }

    @Test
    void aStateMachineThatThrowsStopsOnlyItsLog()
    {
        create(2, ALL, LogOptions.defaults().withMachine("any"));
        create(3, 0b001, LogOptions.defaults().withMachine("any"));
        append(2, 1, 1);
        final NodeSetup config = config(0);
        final NamedReplica failing = nodes[0].replicaManager().log(3);
        final CountDownLatch closed = new CountDownLatch(1);
        failing.onClose(closed::countDown);

        // An interrupt must not end the thread that all state machines share.
        append(3, INTERRUPT, 1);
        try (Appender appender = newAppender(3))
        {
            // The replica may stop before it has acknowledged the command.
            final UnsafeBuffer poison = new UnsafeBuffer(new byte[Long.BYTES]);
            poison.putLong(0, POISON);
            await("the command is sent",
                () -> appender.poll(TestCluster.NOBODY) >= 0 && appender.offer(poison, 0, Long.BYTES) > 0);
            await("the replica stops", () -> appender.poll(TestCluster.NOBODY) >= 0 && closed.getCount() == 0);
        }
        append(2, 2, 1);
        append(0, 1, 1);

        assertInstanceOf(StateMachineFault.class, failing.fault());
        assertNull(nodes[0].fault());
        assertEquals(List.of(1L, 2L), read(0, 2, 2));
        assertTrue(Files.exists(config.dataDirectory().resolve("logs/3/journal")));
    }

    @Test
    void aDamagedLogDoesNotKeepTheNodeFromStarting() throws IOException
    {
        create(2, ALL, LogOptions.defaults());
        create(3, ALL, LogOptions.defaults());
        create(4, ALL, LogOptions.defaults());
        append(2, 1, 1);
        stopAll();
        Files.writeString(directory.resolve("member1/logs/3/plan"), "damaged");
        Files.writeString(directory.resolve("member1/logs/4/members"), "damaged");
        startAll();

        assertEquals(List.of(1L), read(1, 2, 1));
        assertNull(nodes[1].replicaManager().log(3));
        await("the damage is found", () -> nodes[1].replicaManager().log(4).fault() != null);
        assertNull(nodes[1].fault());
        assertTrue(Files.exists(directory.resolve("member1/logs/3/journal")));
    }
}
