// SPDX-License-Identifier: Apache-2.0
package io.synod.zookeeper;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import io.synod.tree.Acl;
import io.synod.tree.RecordReader;
import io.synod.tree.RecordWriter;
import io.synod.tree.Stat;
import io.synod.tree.TreeError;
import io.synod.tree.TreeView;
import io.synod.tree.Znode;

/**
 * A client that asks for anything, does not wait for its answers, and goes from member to member with its session and
 * its watches. It checks each answer with the tree as it was then.
 */
final class SimClient
{
    /** Those who have seen something, whoever they are: what is sent later is done later. */
    static final class Known
    {
        private long zxid;
    }

    private record Call(int xid, int type, String path, boolean isWatching, String data, long knownZxid)
    {
    }

    private static final long SILENCE_NS = TimeUnit.SECONDS.toNanos(1);
    /** Without an answer for so long, it tries another member. */
    private static final long PATIENCE_NS = TimeUnit.MILLISECONDS.toNanos(2_700);
    /** How long a client may go on reading with a session that has ended. */
    private static final long MAX_IGNORANCE_NS = TimeUnit.SECONDS.toNanos(4);
    private static final int TIMEOUT_MS = 4_000;
    static final long TIMEOUT_NS = TimeUnit.MILLISECONDS.toNanos(TIMEOUT_MS);
    private static final int MAX_CLIENTS = 100;
    private static final int MAX_CALLS = 6;
    private static final int SET_WATCHES_XID = -8;
    private static final int PING_XID = -2;
    private static final List<String> NAMES = List.of("/a", "/b", "/a/c", "/a/d", "/b/c", "/a/c/e");

    private final int number;
    private final SimTree tree;
    private final Random random;
    private final Known known;
    private final Supplier<SimMember> members;
    private final SimWatches watches;
    private final Deque<Call> calls = new ArrayDeque<>();
    private SimConnection connection;
    private boolean isConnected;
    private int lives;
    private int connections;
    private int changes;
    private int xid;
    private long session;
    private byte[] password = new byte[16];
    private long lastZxid;
    private long resumedFrom;
    private long sentNs;
    private long heardNs;
    private int answers;
    private int expired;
    private boolean isResting;

    /** @param members gives one that runs, by chance; null if none does. */
    SimClient(
        final int number, final SimTree tree, final Random random, final Known known, final Supplier<SimMember> members)
    {
        this.number = number;
        this.tree = tree;
        this.random = random;
        this.known = known;
        this.members = members;
        watches = new SimWatches(tree);
    }

    int answers()
    {
        return answers;
    }

    /** How many of its sessions have ended, though it lived. */
    int expired()
    {
        return expired;
    }

    /** Asks for nothing any more, but keeps its session. */
    void rest()
    {
        isResting = true;
    }

    boolean isAtRest()
    {
        return isConnected && calls.isEmpty();
    }

    void work()
    {
        if (connection == null)
        {
            connect();
        }
        else if (random.nextInt(3) > 0)
        {
            receive();
        }
        else if (isConnected && calls.size() < MAX_CALLS && !isResting)
        {
            ask();
        }
        if (isConnected && tree.nowNs() - sentNs > SILENCE_NS)
        {
            send(PING_XID, OpCode.PING, null, false, null, new RecordWriter());
        }
        if (connection != null && tree.nowNs() - heardNs > PATIENCE_NS)
        {
            leave();
        }
    }

    private void connect()
    {
        final SimMember member = members.get();
        if (member != null)
        {
            connection = member.connect();
            connections++;
            changes = 0;
            sentNs = tree.nowNs();
            heardNs = sentNs;
            connection.send(new RecordWriter().writeInt(0).writeLong(lastZxid).writeInt(TIMEOUT_MS).writeLong(session)
                .writeBytes(password).writeBoolean(false));
        }
    }

    /** The connection breaks. The gateway may not know for a while, and do what is on its way. */
    void leave()
    {
        if (connection != null)
        {
            connection.leave();
        }
        connection = null;
        isConnected = false;
        calls.clear();
        watches.leave();
    }

    /** Another program takes its place, and nobody closes the session. */
    void die()
    {
        leave();
        forget();
    }

    private void forget()
    {
        lives++;
        session = 0;
        password = new byte[16];
        lastZxid = 0;
        watches.clear();
    }

    // Requests.

    private void send(
        final int ownXid, final int type, final String path, final boolean isWatching, final String data,
        final RecordWriter body)
    {
        calls.add(new Call(ownXid, type, path, isWatching, data, known.zxid));
        connection.send(new RecordWriter().writeInt(ownXid).writeInt(type).writeRecord(body));
        sentNs = tree.nowNs();
    }

    private void ask()
    {
        final String path = NAMES.get(random.nextInt(NAMES.size()));
        // Some only read, and need nobody but their member for it.
        if (number % 4 == 3 || random.nextBoolean())
        {
            read(path);
        }
        else
        {
            change(path);
        }
    }

    private void read(final String path)
    {
        final boolean isWatching = random.nextBoolean();
        final RecordWriter body = new RecordWriter().writeText(path).writeBoolean(isWatching);
        switch (random.nextInt(8))
        {
            case 0, 1 -> send(++xid, OpCode.GET_DATA, path, isWatching, null, body);
            case 2, 3 -> send(++xid, OpCode.EXISTS, path, isWatching, null, body);
            case 4, 5 -> send(++xid, OpCode.GET_CHILDREN2, path, isWatching, null, body);
            case 6 -> always(path);
            default -> send(++xid, OpCode.REMOVE_WATCHES, path, false, null,
                new RecordWriter().writeText(path).writeInt(SimWatches.ANY));
        }
    }

    private void change(final String path)
    {
        switch (random.nextInt(8))
        {
            case 0 -> send(++xid, OpCode.SYNC, path, false, null, new RecordWriter().writeText(path));
            case 1, 2 -> send(++xid, OpCode.DELETE, path, false, null,
                new RecordWriter().writeText(path).writeInt(-1));
            case 3, 4 ->
            {
                final String data = mark();
                send(++xid, OpCode.SET_DATA, path, false, data,
                    new RecordWriter().writeText(path).writeBytes(bytes(data)).writeInt(-1));
            }
            case 5 -> several(path);
            case 6 -> create(path, random.nextInt(4));
            default ->
            {
                if (random.nextInt(10) == 0)
                {
                    send(++xid, OpCode.CLOSE_SESSION, null, false, null, new RecordWriter());
                }
            }
        }
    }

    private void always(final String path)
    {
        // Each path is watched in one way, whoever asks for it.
        final int mode = path.length() > 2 ? 0 : 1;
        send(++xid, OpCode.ADD_WATCH, path, mode == 1, null, new RecordWriter().writeText(path).writeInt(mode));
    }

    private void create(final String path, final int mode)
    {
        final String data = mark();
        send(++xid, OpCode.CREATE2, path, false, data, creation(path, data, mode));
    }

    private static RecordWriter creation(final String path, final String data, final int mode)
    {
        return new RecordWriter().writeText(path).writeBytes(bytes(data)).writeAcl(Acl.OPEN).writeInt(mode);
    }

    /** Two nodes that are there together or not at all. */
    private void several(final String path)
    {
        final String data = mark();
        final RecordWriter one = creation(path, data, random.nextInt(2));
        final RecordWriter two = creation("/two-", data, 3);
        final boolean isFirst = random.nextBoolean();
        final RecordWriter body = new RecordWriter();
        ChangeRequests.writeHead(body, OpCode.CREATE2, -1).writeRecord(isFirst ? one : two);
        ChangeRequests.writeHead(body, OpCode.CREATE2, -1).writeRecord(isFirst ? two : one);
        ChangeRequests.writeEnd(body);
        send(++xid, OpCode.MULTI, path, false, data, body);
    }

    private String mark()
    {
        return "#" + (lives * MAX_CLIENTS + number) + "." + connections + "." + changes++ + "#";
    }

    private static byte[] bytes(final String text)
    {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    // Answers.

    private void receive()
    {
        final RecordReader in = connection.receive();
        if (in == null)
        {
            if (!connection.isOpen())
            {
                leave();
            }
            return;
        }
        heardNs = tree.nowNs();
        if (isConnected)
        {
            onFrame(in);
        }
        else
        {
            onSession(in);
        }
    }

    private void onSession(final RecordReader in)
    {
        in.readInt();
        in.readInt();
        final long opened = in.readLong();
        if (opened == 0)
        {
            expired++;
            leave();
            forget();
            return;
        }
        SimTree.check(session == 0 || session == opened, () -> "another session");
        session = opened;
        password = in.readBytesOrNull();
        isConnected = true;
        resumedFrom = lastZxid;
        send(SET_WATCHES_XID, OpCode.SET_WATCHES2, null, false, null, watches.resume(lastZxid));
    }

    private void onFrame(final RecordReader in)
    {
        final int ownXid = in.readInt();
        final long zxid = in.readLong();
        final int error = in.readInt();
        if (ownXid == OpCode.NOTIFICATION_XID)
        {
            final int type = in.readInt();
            in.readInt();
            watches.onEvent(type, in.readText(), zxid);
            return;
        }
        final Call call = calls.poll();
        SimTree.check(call != null && call.xid == ownXid, () -> "an answer to " + ownXid + " instead of " + call);
        SimTree.check(zxid >= lastZxid, () -> "the past is shown");
        SimTree.check(tree.endedForNs(session) < MAX_IGNORANCE_NS, () -> "the end of a session is not told");
        answers++;
        lastZxid = zxid;
        if (ownXid == SET_WATCHES_XID)
        {
            watches.onResumed(resumedFrom, zxid);
        }
        else
        {
            watches.onAnswer(zxid);
        }
        check(call, error, zxid, in);
        known.zxid = Math.max(known.zxid, zxid);
        if (call.type == OpCode.CLOSE_SESSION)
        {
            SimTree.check(error == TreeError.OK && !tree.hasSession(session), () -> "a session outlives its end");
            die();
        }
    }

    private void check(final Call call, final int error, final long zxid, final RecordReader in)
    {
        final TreeView view = tree.at(zxid);
        final Znode node = call.path == null ? null : view.find(call.path);
        switch (call.type)
        {
            case OpCode.GET_DATA, OpCode.EXISTS, OpCode.GET_CHILDREN2 ->
            {
                SimTree.check(error == (node == null ? TreeError.NO_NODE : TreeError.OK),
                    () -> "error " + error + call);
                if (call.isWatching && (node != null || call.type == OpCode.EXISTS))
                {
                    watches.watch(call.type, call.path, node != null);
                }
                if (node != null)
                {
                    checkRead(call, view, node, in);
                }
            }
            case OpCode.ADD_WATCH -> watches.watchPersistently(call.path, call.isWatching);
            case OpCode.REMOVE_WATCHES -> SimTree.check(
                error == (watches.remove(call.path) ? TreeError.OK : RequestError.NO_WATCHER), () -> "error " + call);
            case OpCode.SYNC -> SimTree.check(zxid >= call.knownZxid, () -> "sync has not waited");
            case OpCode.DELETE, OpCode.SET_DATA, OpCode.CREATE2, OpCode.MULTI ->
            {
                SimTree.check(zxid > call.knownZxid, () -> "a change was done before it was sent");
                checkChange(call, error, view, node, in);
            }
            default -> SimTree.check(error == TreeError.OK, () -> "error " + error + call);
        }
    }

    private static void checkRead(final Call call, final TreeView view, final Znode node, final RecordReader in)
    {
        if (call.type == OpCode.GET_DATA)
        {
            SimTree.check(Arrays.equals(node.data(), in.readBytesOrNull()), () -> "other data" + call);
        }
        if (call.type == OpCode.GET_CHILDREN2)
        {
            SimTree.check(view.children(call.path).equals(in.readList(RecordReader::readText)),
                () -> "other children" + call);
        }
        SimTree.check(node.stat().visible().equals(readStat(in)) && in.isAtEnd(), () -> "other figures" + call);
    }

    private static Stat readStat(final RecordReader in)
    {
        return new Stat(in.readLong(), in.readLong(), in.readLong(), in.readLong(), in.readInt(), in.readInt(),
            in.readInt(), in.readLong(), in.readInt(), in.readInt(), in.readLong());
    }

    private static void checkChange(
        final Call call, final int error, final TreeView view, final Znode node, final RecordReader in)
    {
        final boolean isDone =
            error == TreeError.OK && (call.type != OpCode.MULTI || ChangeRequests.readHead(in) != OpCode.ERROR);
        if (call.type == OpCode.DELETE)
        {
            SimTree.check(isDone ? node == null : error == TreeError.NO_NODE && node == null ||
                error == TreeError.NOT_EMPTY && node.children() > 0, () -> "error " + error + call);
        }
        else if (isDone)
        {
            final String path = call.type == OpCode.SET_DATA ? call.path : in.readText();
            final Znode changed = view.find(path);
            SimTree.check(changed != null && changed.mzxid() == view.zxid() &&
                Arrays.equals(bytes(call.data), changed.data()), () -> "it was not done" + call);
            SimTree.check(changed.stat().visible().equals(readStat(in)), () -> "other figures" + call);
        }
        else if (node != null)
        {
            SimTree.check(node.mzxid() != view.zxid(), () -> "it was done all the same" + call);
        }
    }
}
