// SPDX-License-Identifier: Apache-2.0
package io.synod.zookeeper;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.logging.Logger;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.ReplicatedStateMachine;
import io.synod.fuzz.FuzzTarget;
import io.synod.fuzz.Messages;
import io.synod.support.BackgroundLog;
import io.synod.testkit.PartialLog;
import io.synod.tree.Acl;
import io.synod.tree.Identity;
import io.synod.tree.RecordReader;
import io.synod.tree.RecordWriter;
import io.synod.tree.TreeMachine;

import static org.junit.jupiter.api.Assertions.assertEquals;

/**
 * Fuzzes what two ZooKeeper clients send, from the frame decoder to the tree and back. A bad request must get an error
 * code or close its connection, without an exception, and must leave nothing behind in the gateway.
 */
class ZooKeeperRequestsFuzzTest extends FuzzTarget
{
    private static final Logger LOGGER = Logger.getLogger("io.synod");
    /** The tags 0 and 1 choose the client. With this one, the first client's message has to bring its own length. */
    private static final int UNFRAMED = 2;
    private static final int TAGS = 3;

    private record Command(DirectBuffer buffer, int offset, int length, long sequence, long timeNs, long sessionId)
        implements ReplicatedStateMachine.Command
    {
    }

    /** Applies each command to a tree, as a task of the gateway's event loop. */
    private static final class TreeLog extends PartialLog
    {
        private final Queue<Runnable> loop = new ArrayDeque<>();
        private final TreeMachine machine = new TreeMachine();
        private long sequence;

        @Override
        public CompletableFuture<Void> submitWithoutAnswer(final byte[] command)
        {
            final Command next = new Command(new UnsafeBuffer(command), 0, command.length, ++sequence, 1, 1);
            loop.add(() -> machine.onCommand(next, (buffer, offset, length) -> {}));
            return CompletableFuture.completedFuture(null);
        }
    }

    @Override
    protected List<byte[]> seeds()
    {
        final byte[] connect = new RecordWriter().writeInt(0).writeLong(0).writeInt(10_000).writeLong(0)
            .writeBytes(new byte[16]).writeBoolean(false).toBytes();
        final List<byte[]> seeds = new ArrayList<>();
        for (final RecordWriter request : requests())
        {
            seeds.add(Messages.join(List.of(
                Messages.tagged(UNFRAMED, new RecordWriter().writeBytes(connect).toBytes()),
                Messages.tagged(1, connect),
                Messages.tagged(0, create(request(OpCode.CREATE), "/a", 0).toBytes()),
                Messages.tagged(1, onA(OpCode.GET_DATA).writeBoolean(true).toBytes()),
                Messages.tagged(1, request.toBytes()),
                Messages.tagged(0, onA(OpCode.DELETE).writeInt(-1).toBytes()))));
        }
        return seeds;
    }

    private static List<RecordWriter> requests()
    {
        final List<Acl> guarded = List.of(new Acl(31, new Identity("ip", "127.0.0.0/8")),
            new Acl(1, new Identity("digest", "bob:hash")), new Acl(1, new Identity("ip", "::1/64")),
            new Acl(1, new Identity("x509", "CN=bob")));
        final RecordWriter multi = create(part(request(OpCode.MULTI), OpCode.CREATE), "/a/m", 2);
        ChangeRequests.writeEnd(part(multi, OpCode.CHECK).writeText("/a").writeInt(0));
        final RecordWriter reads = part(request(OpCode.MULTI_READ), OpCode.GET_DATA).writeText("/a").writeBoolean(true);
        ChangeRequests.writeEnd(reads);
        return List.of(multi, reads,
            create(request(OpCode.CREATE2), "/a/e", 3), create(request(OpCode.CREATE_CONTAINER), "/a/c", 4),
            create(request(OpCode.CREATE_TTL), "/a/t", 5).writeLong(1000),
            onA(OpCode.SET_DATA).writeBytes(new byte[2]).writeInt(0), onA(OpCode.SET_ACL).writeAcl(guarded).writeInt(0),
            onA(OpCode.EXISTS).writeBoolean(true), onA(OpCode.GET_CHILDREN).writeBoolean(true),
            onA(OpCode.GET_CHILDREN2).writeBoolean(false), onA(OpCode.GET_ACL), onA(OpCode.SYNC),
            onA(OpCode.GET_EPHEMERALS), onA(OpCode.GET_ALL_CHILDREN_NUMBER), onA(OpCode.ADD_WATCH).writeInt(1),
            onA(OpCode.CHECK_WATCHES).writeInt(3), onA(OpCode.REMOVE_WATCHES).writeInt(3),
            watches(OpCode.SET_WATCHES, 3), watches(OpCode.SET_WATCHES2, 5),
            request(OpCode.AUTH).writeInt(0).writeText("digest").writeText("bob:secret"),
            request(OpCode.PING), request(OpCode.WHO_AM_I), request(OpCode.RECONFIG), request(OpCode.CLOSE_SESSION));
    }

    private static RecordWriter request(final int type)
    {
        return new RecordWriter().writeInt(1).writeInt(type);
    }

    private static RecordWriter onA(final int type)
    {
        return request(type).writeText("/a");
    }

    private static RecordWriter part(final RecordWriter out, final int type)
    {
        return ChangeRequests.writeHead(out, type, -1);
    }

    private static RecordWriter create(final RecordWriter out, final String path, final int mode)
    {
        return out.writeText(path).writeBytes(new byte[1]).writeAcl(Acl.OPEN).writeInt(mode);
    }

    private static RecordWriter watches(final int type, final int lists)
    {
        final RecordWriter out = request(type).writeLong(1);
        for (int i = 0; i < lists; i++)
        {
            out.writeList(List.of("/a"), RecordWriter::writeText);
        }
        return out;
    }

    @Override
    protected boolean accepts(final byte[] input)
    {
        // Netty catches what a handler throws, and the handler logs it.
        final List<Throwable> logged = new ArrayList<>();
        LOGGER.setFilter(record -> record.getThrown() == null || !logged.add(record.getThrown()));
        try
        {
            final boolean isAccepted = serve(Messages.split(input));
            BackgroundLog.flush();
            if (!logged.isEmpty())
            {
                throw new AssertionError("the gateway threw an exception", logged.get(0));
            }
            return isAccepted;
        }
        finally
        {
            LOGGER.setFilter(null);
        }
    }

    private static boolean serve(final List<byte[]> messages)
    {
        final TreeLog log = new TreeLog();
        final Clients clients = new Clients(log, log.loop::add, GatewayConfig.listen(null),
            new ClusterHealth(() -> true, () -> true));
        log.machine.onStart(new SimMember.NoTimers());
        log.machine.follow(clients.treeChannel);
        final List<SimConnection> connections = List.of(new SimConnection(clients), new SimConnection(clients));
        boolean isAccepted = true;

        for (final byte[] tagged : messages)
        {
            final int tag = Messages.tagOf(tagged, TAGS);
            final byte[] message = Messages.untagged(tagged);
            final SimConnection connection = connections.get(tag % connections.size());
            // These connections have no answers to four-letter words, which have no arguments to parse.
            final boolean isWord = tag == UNFRAMED && (message.length < Integer.BYTES ||
                new String(message, 0, 1, StandardCharsets.ISO_8859_1).matches("[a-z]"));
            if (!isWord)
            {
                connection.sendBytes(tag == UNFRAMED ? message : new RecordWriter().writeBytes(message).toBytes());
                connection.deliver();
                settle(log, connections);
            }
            isAccepted &= isAnswered(connection);
        }

        connections.forEach(SimConnection::close);
        settle(log, connections);
        assertEquals(List.of(), clients.all());
        assertEquals(0, clients.treeChannel.waiting());
        assertEquals(0, clients.watches.size());
        return isAccepted;
    }

    private static void settle(final TreeLog log, final List<SimConnection> connections)
    {
        while (!log.loop.isEmpty())
        {
            log.loop.remove().run();
            connections.forEach(SimConnection::work);
        }
    }

    /** Whether there was a reply, and none that reports a malformed request. */
    private static boolean isAnswered(final SimConnection connection)
    {
        RecordReader reply = connection.receive();
        boolean isAnswered = reply != null;
        while (reply != null)
        {
            reply.readInt();
            reply.readLong();
            isAnswered &= reply.readInt() != RequestError.MARSHALLING_ERROR;
            reply = connection.receive();
        }
        return isAnswered;
    }
}
