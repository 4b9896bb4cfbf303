// SPDX-License-Identifier: Apache-2.0
package io.synod.zookeeper;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import io.synod.protocol.ConfigException;
import io.synod.testkit.PartialLog;
import io.synod.tree.Acl;
import io.synod.tree.NodeChange;
import io.synod.tree.RecordReader;
import io.synod.tree.RecordWriter;
import io.synod.tree.TreeError;
import io.synod.tree.TreeMachine;
import io.synod.zookeeper.WireClient.Frame;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Clients that send too much, too little or nonsense, or do not read. All in one thread and in virtual time. */
class ConnectionTest
{
    private static final int LENGTH = 100_000;
    private static final int PERSISTENT_WATCH = 0;

    private final SimTree tree = new SimTree();
    private final TreeMachine machine = new TreeMachine();
    private final Queue<Runnable> loop = new ArrayDeque<>();
    /** Each puts a command into the log. */
    private final Queue<Runnable> pending = new ArrayDeque<>();
    private final List<SimConnection> connections = new ArrayList<>();
    private final Clients clients = new Clients(new WaitingLog(), loop::add,
        GatewayConfig.listen(null).withClock(() -> this.nowNs), new ClusterHealth(() -> true, () -> true));
    private boolean hasLeader = true;
    private long nowNs = 1;
    private int xid;

    private final class WaitingLog extends PartialLog
    {
        @Override
        public CompletableFuture<Void> submitWithoutAnswer(final byte[] command)
        {
            assertTrue(pending.size() < 4_096, "a real log blocks the thread here");
            final CompletableFuture<Void> future = new CompletableFuture<>();
            pending.add(() ->
            {
                tree.append(command, 1);
                tree.apply(tree.length() - 1, machine);
                future.complete(null);
            });
            return future;
        }
    }

    ConnectionTest()
    {
        machine.onStart(new SimMember.NoTimers());
        machine.follow(clients.treeChannel);
    }

    @AfterEach
    void close()
    {
        connections.forEach(SimConnection::close);
    }

    /** Until nothing more happens. */
    private void work()
    {
        for (boolean hasWorked = true; hasWorked; )
        {
            hasWorked = false;
            for (final SimConnection connection : connections)
            {
                while (connection.isReading() && connection.deliver())
                {
                    hasWorked = true;
                }
                connection.work();
            }
            while (!loop.isEmpty() || hasLeader && !pending.isEmpty())
            {
                (hasLeader && !pending.isEmpty() ? pending : loop).poll().run();
                hasWorked = true;
            }
        }
    }

    private void pass(final int seconds)
    {
        for (int i = 0; i < seconds; i++)
        {
            nowNs += TimeUnit.SECONDS.toNanos(1);
            clients.touch();
            work();
        }
    }

    private SimConnection connect()
    {
        final SimConnection connection = new SimConnection(clients);
        connections.add(connection);
        return connection;
    }

    /** As old clients send it, without the last byte. */
    private static RecordWriter handshake(final int timeoutMs)
    {
        return new RecordWriter().writeInt(0).writeLong(0).writeInt(timeoutMs).writeLong(0).writeBytes(new byte[16]);
    }

    private RecordReader answerTo(final SimConnection connection, final RecordWriter request)
    {
        connection.send(request);
        work();
        return connection.receive();
    }

    private SimConnection open()
    {
        final SimConnection connection = connect();
        answerTo(connection, handshake(10_000));
        return connection;
    }

    private RecordWriter request(final int type)
    {
        return new RecordWriter().writeInt(++xid).writeInt(type);
    }

    private RecordWriter create(final String path, final int length)
    {
        return request(OpCode.CREATE).writeText(path).writeBytes(new byte[length]).writeAcl(Acl.OPEN).writeInt(0);
    }

    private RecordWriter set(final String path, final int length)
    {
        return request(OpCode.SET_DATA).writeText(path).writeBytes(new byte[length]).writeInt(-1);
    }

    private RecordWriter get(final String path)
    {
        return request(OpCode.GET_DATA).writeText(path).writeBoolean(false);
    }

    private static Frame frameOf(final RecordReader in)
    {
        return new Frame(in.readInt(), in.readLong(), in.readInt(), in);
    }

    private int errorOf(final SimConnection connection, final RecordWriter request)
    {
        return frameOf(answerTo(connection, request)).error();
    }

    private static List<Frame> receiveAll(final SimConnection connection)
    {
        final List<Frame> frames = new ArrayList<>();
        for (RecordReader next = connection.receive(); next != null; next = connection.receive())
        {
            frames.add(frameOf(next));
        }
        return frames;
    }

    @Test
    void readsOfAClientThatDoesNotReadWaitAndSeeNoLaterChangeOfIt()
    {
        final SimConnection client = open();
        errorOf(client, create("/n", LENGTH));
        client.clog(true);
        final int first = xid + 1;
        final RecordWriter together = new RecordWriter();
        for (int i = 0; i < 200; i++)
        {
            together.writeBytes(get("/n").toBytes());
        }
        client.sendBytes(together.writeBytes(set("/n", 1).toBytes()).writeBytes(get("/n").toBytes()).toBytes());
        work();
        assertTrue(client.unsentBytes() < 2 * LENGTH, () -> client.unsentBytes() + " bytes");

        client.clog(false);
        work();
        final List<Frame> answers = receiveAll(client);
        assertEquals(202, answers.size());
        for (int i = 0; i < 200; i++)
        {
            assertEquals(first + i, answers.get(i).xid());
            assertEquals(LENGTH, answers.get(i).body().readBytesOrNull().length);
        }
        assertEquals(1, answers.get(201).body().readBytesOrNull().length);
    }

    @Test
    void readsBetweenChangesAreAnsweredAFewAtATime()
    {
        final SimConnection client = open();
        client.clog(true);
        client.send(create("/n", LENGTH));
        for (int i = 0; i < 200; i++)
        {
            client.send(get("/n"));
        }
        client.send(set("/n", 1));
        work();
        assertTrue(client.unsentBytes() < (Connection.MAX_WAITING_READS + 1) * LENGTH,
            () -> client.unsentBytes() + " bytes");

        client.clog(false);
        work();
        final List<Frame> answers = receiveAll(client);
        assertEquals(202, answers.size());
        answers.subList(1, 201).forEach(answer -> assertEquals(LENGTH, answer.body().readBytesOrNull().length));
    }

    private RecordWriter multiRead(final String path, final int parts)
    {
        final RecordWriter request = request(OpCode.MULTI_READ);
        for (int i = 0; i < parts; i++)
        {
            ChangeRequests.writeHead(request, OpCode.GET_DATA, -1).writeText(path).writeBoolean(false);
        }
        ChangeRequests.writeEnd(request);
        return request;
    }

    @Test
    void severalReadsAreRefusedIfTheirAnswerIsTooLong()
    {
        final SimConnection client = open();
        errorOf(client, create("/n", LENGTH));
        assertEquals(TreeError.BAD_ARGUMENTS, errorOf(client, multiRead("/n", 200)));
        assertEquals(TreeError.OK, errorOf(client, multiRead("/n", 20)));
    }

    /** It watches a new node for good, and reads no more. */
    private SimConnection deafWatcher(final String path)
    {
        final SimConnection watcher = open();
        assertEquals(TreeError.OK, errorOf(watcher, create(path, 0)));
        errorOf(watcher, request(OpCode.ADD_WATCH).writeText(path).writeInt(PERSISTENT_WATCH));
        watcher.clog(true);
        return watcher;
    }

    private void assertClosedInTime(final SimConnection connection)
    {
        pass(Connection.TIMEOUT_SECONDS - 1);
        assertTrue(connection.isOpen());
        pass(1);
        assertFalse(connection.isOpen());
    }

    @Test
    void aConnectionThatEndsGetsNoEventsAndIsNotWaitedForLong()
    {
        final SimConnection watcher = deafWatcher("/n");
        watcher.send(request(OpCode.CLOSE_SESSION));
        work();
        final long before = watcher.unsentBytes();
        assertEquals(TreeError.OK, errorOf(open(), set("/n", 1)));
        assertEquals(before, watcher.unsentBytes());
        assertClosedInTime(watcher);
    }

    @Test
    void aClientThatLeavesTooManyEventsUnreadLosesItsConnection()
    {
        final int length = 500_000;
        final String path = "/" + "n".repeat(length);
        final SimConnection watcher = deafWatcher(path);
        for (int i = 0; i < Connection.MAX_UNSENT_BYTES / length + 10; i++)
        {
            clients.watches.onChange(new NodeChange(NodeChange.Kind.DATA_CHANGED, path, i, Acl.OPEN, null));
        }
        assertTrue(watcher.unsentBytes() < Connection.MAX_UNSENT_BYTES + 2 * length);
        assertClosedInTime(watcher);
    }

    @Test
    void aConnectionWithoutAWholeHandshakeIsClosed()
    {
        final SimConnection served = open();
        final SimConnection silent = connect();
        final SimConnection halting = connect();
        halting.sendBytes(new RecordWriter().writeInt(44).writeInt(0).toBytes());
        assertClosedInTime(silent);
        assertFalse(halting.isOpen());
        assertTrue(served.isOpen());
    }

    /** Clients that have each sent so many changes while there is no leader. */
    private List<SimConnection> flood(final int count, final int changes, final int length)
    {
        final List<SimConnection> writers = new ArrayList<>();
        for (int i = 0; i < count; i++)
        {
            writers.add(open());
        }
        hasLeader = false;
        for (final SimConnection writer : writers)
        {
            for (int i = 0; i < changes; i++)
            {
                writer.send(set("/", length));
            }
        }
        work();
        return writers;
    }

    @Test
    void changesOfAllClientsWaitForRoomWhileOthersAreServed()
    {
        final SimConnection reader = open();
        final List<SimConnection> writers = flood(5, 1_000, 0);
        assertEquals(TreeError.OK, errorOf(reader, request(OpCode.PING)));
        assertEquals(TreeError.OK, errorOf(reader, get("/")));
        final SimConnection late = connect();
        assertNull(answerTo(late, handshake(10_000)));
        assertEquals(TreeChannel.MAX_PENDING, pending.size());

        hasLeader = true;
        work();
        for (final SimConnection writer : writers)
        {
            assertEquals(1_000, receiveAll(writer).stream().filter(answer -> answer.error() == TreeError.OK).count());
        }
        assertEquals(0, late.receive().readInt());
    }

    @Test
    void clientsThatWaitForRoomAreSentAwayWhenTheMembersStaySilent()
    {
        final List<SimConnection> writers = flood(5, 1_000, 0);
        pass(6);
        assertTrue(writers.stream().noneMatch(SimConnection::isOpen));
    }

    @Test
    void longChangesOfAClientStayInItsSocket()
    {
        final SimConnection writer = flood(1, 10, 1_000_000).get(0);
        assertEquals(5, pending.size());
        assertFalse(writer.isReading());
        hasLeader = true;
        work();
        assertEquals(10, receiveAll(writer).size());
    }

    @Test
    void longChangesOfAllClientsAreLimitedTogether()
    {
        flood(10, 2, 1_000_000);
        assertEquals(TreeChannel.MAX_PENDING_BYTES / 1_000_000 + 1, pending.size());
    }

    @Test
    void aClientCannotHaveIdentitiesWithoutEnd()
    {
        final SimConnection client = open();
        final String name = "n".repeat(40_000);
        assertEquals(TreeError.OK,
            errorOf(client, request(OpCode.AUTH).writeInt(0).writeText("digest").writeText(name + "1:secret")));
        assertEquals(RequestError.AUTH_FAILED,
            errorOf(client, request(OpCode.AUTH).writeInt(0).writeText("digest").writeText(name + "2:secret")));
    }

    @Test
    void aPacketThatIsTooLongClosesTheConnection()
    {
        final int rest = set("/", 0).length();
        assertEquals(TreeError.OK, errorOf(open(), set("/", FrameDecoder.MAX_LENGTH - rest)));
        for (final int length : new int[]{FrameDecoder.MAX_LENGTH + 1, Integer.MAX_VALUE, -1})
        {
            for (final SimConnection client : List.of(open(), connect()))
            {
                client.sendBytes(new RecordWriter().writeInt(length).toBytes());
                work();
                assertFalse(client.isOpen(), () -> length + " bytes");
            }
        }
    }

    private static RecordWriter firstBytes(final RecordWriter whole, final int length)
    {
        final RecordWriter part = new RecordWriter();
        for (final byte next : Arrays.copyOf(whole.array(), length))
        {
            part.writeByte(next);
        }
        return part;
    }

    @Test
    void aRequestThatEndsTooEarlyIsRefusedAndChangesNothing()
    {
        for (final RecordWriter whole : List.of(create("/n", 1), get("/")))
        {
            for (int length = 0; length < whole.length(); length++)
            {
                final SimConnection client = open();
                final RecordReader answer = answerTo(client, firstBytes(whole, length));
                final boolean hasHead = length >= 2 * Integer.BYTES;
                assertEquals(hasHead, client.isOpen());
                assertTrue(hasHead ? frameOf(answer).error() == RequestError.MARSHALLING_ERROR : answer == null);
            }
        }
        assertEquals(TreeError.NO_NODE, errorOf(open(), get("/n")));
    }

    @Test
    void aHandshakeThatEndsTooEarlyOpensNoSession()
    {
        for (int length = 0; length < handshake(0).length(); length++)
        {
            final SimConnection client = connect();
            assertNull(answerTo(client, firstBytes(handshake(10_000), length)));
            assertFalse(client.isOpen());
        }
        assertEquals(0, tree.sessionCount());
    }

    @Test
    void aRequestMayComeByteByByte()
    {
        final SimConnection client = open();
        for (final byte next : new RecordWriter().writeBytes(create("/n", 1).toBytes()).toBytes())
        {
            assertNull(client.receive());
            client.sendBytes(new byte[]{next});
            work();
        }
        assertEquals("/n", frameOf(client.receive()).body().readText());
    }

    /** Reads the answer to a handshake, but for its last byte. */
    private static int timeoutOf(final RecordReader answer)
    {
        answer.readInt();
        final int timeoutMs = answer.readInt();
        assertTrue(answer.readLong() != 0);
        assertEquals(16, answer.readBytesOrNull().length);
        return timeoutMs;
    }

    @Test
    void onlyClientsThatKnowTheFieldAreToldThatTheyMayWrite()
    {
        final RecordReader toOld = answerTo(connect(), handshake(10_000));
        timeoutOf(toOld);
        assertTrue(toOld.isAtEnd());

        final RecordReader toNew = answerTo(connect(), handshake(10_000).writeBoolean(true));
        timeoutOf(toNew);
        assertFalse(toNew.readBoolean());
        assertTrue(toNew.isAtEnd());
    }

    @Test
    void timeoutsAreKeptWithinTheirLimits()
    {
        assertEquals(List.of(4_000, 4_000, 4_001, 40_000, 40_000),
            List.of(-1, 3_999, 4_001, 40_000, 90_000).stream()
                .map(wantedMs -> timeoutOf(answerTo(connect(), handshake(wantedMs)))).toList());
        for (final Duration wrong : List.of(Duration.ofMillis(3_999), Duration.ofDays(25)))
        {
            assertThrows(ConfigException.class, () -> GatewayConfig.listen(null).withMaxSessionTimeout(wrong));
        }
    }
}
