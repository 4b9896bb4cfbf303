// SPDX-License-Identifier: Apache-2.0
package io.synod.zookeeper;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.testkit.LongForm;
import io.synod.tree.Acl;
import io.synod.tree.RecordReader;
import io.synod.tree.RecordWriter;
import io.synod.tree.TreeError;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

/**
 * Members in processes of their own, of which the leader is killed while clients are at work: once in the build, 40
 * times with {@code -Dsynod.long=true}, or {@code -Dsynod.events=N}. Between kills, a member stands still until the log
 * has forgotten its gateway. No number is given twice, no event is lost, writes are linearizable, none is done without
 * those that its client has sent before, and nodes end with their sessions, neither before nor much later. A
 * lock of Curator stays with its holder.
 */
@Timeout(value = 30, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("long-gateways")
@Tag("once")
@Tag("slow")
class LostMemberTest
{
    private static final int FAULTS = Integer.getInteger("synod.events", LongForm.count(1, 40));
    private static final int MEMBERS = 3;
    private static final int CLIENTS = 4;
    private static final int EPHEMERAL = 1;
    private static final int TIMEOUT_MS = 4_000;
    private static final int STAT_BYTES = 68;
    /** Longer than sessions of the log live. */
    private static final long PAUSE_MS = 12_000;
    private static final long LIMIT_NS = TimeUnit.SECONDS.toNanos(60);

    @TempDir
    private Path directory;

    private final LoadClient.Common common = new LoadClient.Common();
    private final List<LoadClient> clients = new ArrayList<>();
    private List<ServerProcess> members;

    @BeforeEach
    void start()
    {
        assumeFalse(Boolean.getBoolean("synod.short"), "left out in short form");
        members = ServerProcess.cluster(MEMBERS, directory);
        members.forEach(ServerProcess::start);
    }

    @AfterEach
    void end()
    {
        clients.forEach(LoadClient::close);
        if (members != null)
        {
            members.forEach(ServerProcess::kill);
            members.forEach(member -> member.awaitEnd(10));
        }
    }

    private void await(final String what, final BooleanSupplier condition)
    {
        final SleepingMillisIdleStrategy idle = new SleepingMillisIdleStrategy(50);
        final long sinceNs = System.nanoTime();
        while (!condition.getAsBoolean())
        {
            assertEquals(List.of(), List.copyOf(common.mistakes));
            assertTrue(System.nanoTime() - sinceNs < LIMIT_NS && members.stream().noneMatch(ServerProcess::hasDied),
                () -> "not yet: " + what + members);
            idle.idle();
        }
    }

    private ServerProcess leader()
    {
        final List<ServerProcess> found = new ArrayList<>();
        await("a member leads", () ->
        {
            members.stream().filter(member -> !member.isEnded() && member.ask("srvr").contains("Mode: leader"))
                .forEach(found::add);
            return !found.isEmpty();
        });
        return found.get(0);
    }

    private static RecordWriter node(final String path, final int mode)
    {
        return new RecordWriter().writeText(path).writeBytes(new byte[0]).writeAcl(Acl.OPEN).writeInt(mode);
    }

    private static boolean exists(final WireClient client, final String path)
    {
        try
        {
            client.call(OpCode.SYNC, new RecordWriter().writeText(path));
            return client.call(OpCode.EXISTS, new RecordWriter().writeText(path).writeBoolean(false)).error() ==
                TreeError.OK;
        }
        catch (final IOException ex)
        {
            throw new IllegalStateException("a member that runs has closed a connection", ex);
        }
    }

    private void awaitWork()
    {
        final List<Long> before = clients.stream().map(LoadClient::done).toList();
        await("all clients are served", () ->
        {
            for (int i = 0; i < CLIENTS; i++)
            {
                if (clients.get(i).done() < before.get(i) + 10)
                {
                    return false;
                }
            }
            return true;
        });
    }

    /** A client leaves a node behind, the only child of a new one. */
    private static void leaveNode(final ServerProcess member, final String parent, final int timeoutMs)
        throws IOException
    {
        try (WireClient client = new WireClient(member.port(), timeoutMs, 0, new byte[16], 0))
        {
            assertEquals(TreeError.OK, client.call(OpCode.CREATE, node(parent, 0)).error());
            assertEquals(TreeError.OK, client.call(OpCode.CREATE, node(parent + "/node", EPHEMERAL)).error());
        }
    }

    /** The zxid with which the only child of a node has ended; greater than any as long as it is there. */
    private static long endOfChild(final WireClient client, final String parent) throws IOException
    {
        final RecordReader answer =
            client.call(OpCode.GET_CHILDREN2, new RecordWriter().writeText(parent).writeBoolean(false)).body();
        if (!answer.readList(RecordReader::readText).isEmpty())
        {
            return Long.MAX_VALUE;
        }
        // The last field of the node's figures is that of its children.
        IntStream.range(0, STAT_BYTES - Long.BYTES).forEach(skipped -> answer.readByte());
        return answer.readLong();
    }

    /**
     * A client dies with its member, and its node is there as long as the session. That is not much longer than its
     * timeout, by the time of the log, which stands while the machine stalls: it ends before a longer session does.
     */
    private void kill(final ServerProcess leader, final int fault) throws IOException
    {
        final String left = "/left-" + fault;
        final String longer = "/longer-" + fault;
        final long leftNs = System.nanoTime();
        leaveNode(leader, left, TIMEOUT_MS);
        leaveNode(leader, longer, 3 * TIMEOUT_MS);
        leader.kill();
        assertTrue(leader.awaitEnd(10));
        awaitWork();
        try (WireClient other = new WireClient(leader().port()))
        {
            await("the node of the lost client ends", () -> !exists(other, left + "/node"));
            final long livedMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - leftNs);
            assertTrue(livedMs >= TIMEOUT_MS, () -> "it lived for " + livedMs + " ms");
            assertTrue(endOfChild(other, left) < endOfChild(other, longer), "it has outlived a longer session");
        }
    }

    private static void stalled(final ServerProcess member)
    {
        member.pause();
        new SleepingMillisIdleStrategy(PAUSE_MS).idle();
        member.resume();
    }

    private static List<String> children(final WireClient client, final String path) throws IOException
    {
        return client.call(OpCode.GET_CHILDREN, new RecordWriter().writeText(path).writeBoolean(false)).body()
            .readList(RecordReader::readText);
    }

    /** Clients have lost connections while they created these. */
    private static void checkPipes(final List<String> names)
    {
        for (final String name : names)
        {
            final int at = name.lastIndexOf('-') + 1;
            final int number = Integer.parseInt(name.substring(at));
            assertTrue(number == 0 || names.contains(name.substring(0, at) + (number - 1)),
                () -> name + " is there without what was sent before it: " + names);
        }
    }

    @Test
    void whatClientsCountOnHoldsWhileLeadersAreKilled() throws Exception
    {
        final ServerProcess first = leader();
        try (WireClient client = new WireClient(first.port()))
        {
            assertEquals(TreeError.OK, client.call(OpCode.CREATE, node(LoadClient.QUEUE, 0)).error());
            assertEquals(TreeError.OK, client.call(OpCode.CREATE, node(LoadClient.CHANGING, 0)).error());
            assertEquals(TreeError.OK, client.call(OpCode.CREATE, node(LoadClient.PIPES, 0)).error());
        }
        final String addresses = members.stream().map(ServerProcess::address).collect(Collectors.joining(","));
        for (int i = 0; i < CLIENTS; i++)
        {
            clients.add(new LoadClient(addresses, common));
        }
        for (int fault = 0; fault < FAULTS; fault++)
        {
            awaitWork();
            final ServerProcess lost = leader();
            try (ContendedLock lock = new ContendedLock(lost, members))
            {
                lock.take();
                kill(lost, fault);
                lock.handOver();
            }
            if (fault < FAULTS - 1)
            {
                lost.start();
                await("it is back", () -> lost.ask("srvr").contains("Mode: "));
                if (fault % 2 == 0)
                {
                    awaitWork();
                    stalled(members.get(fault / 2 % MEMBERS));
                }
            }
        }
        for (final LoadClient client : clients)
        {
            client.rest();
        }
        try (WireClient client = new WireClient(leader().port()))
        {
            assertEquals(TreeError.OK, client.call(OpCode.SET_DATA, new RecordWriter().writeText(LoadClient.CHANGING)
                .writeBytes("end".getBytes(StandardCharsets.UTF_8)).writeInt(-1)).error());
            await("all have seen the last change", () -> clients.stream().allMatch(each -> "end".equals(each.seen())));
            clients.forEach(LoadClient::close);
            client.call(OpCode.SYNC, new RecordWriter().writeText("/"));
            assertEquals(List.of(), children(client, LoadClient.QUEUE), "nodes outlive their sessions");
            checkPipes(children(client, LoadClient.PIPES));
        }
        assertEquals(List.of(), List.copyOf(common.mistakes));
    }
}
