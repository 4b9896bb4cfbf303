// SPDX-License-Identifier: Apache-2.0
package io.synod.tree;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;

import org.agrona.concurrent.UnsafeBuffer;

import io.synod.ReplicatedStateMachine;
import io.synod.StateLimit;
import io.synod.annotation.Internal;
import io.synod.machines.oldformats.OldTreeCommands;
import io.synod.store.engine.LeaseClock;
import io.synod.tree.Applied.SessionState;
import io.synod.tree.TreeRequest.Origin;

/**
 * The state machine with ZooKeeper's tree of nodes and its sessions. Each member of the cluster runs one. Each applied
 * command or expiry is a numbered <em>step</em>, which is published to a {@link TreeFollower} in this process and to
 * each {@link TreeCopy} in other processes.
 */
public final class TreeMachine implements ReplicatedStateMachine
{
    /** Identifies this state machine among others on the same log. */
    public static final String NAME = "tree";

    private static final long SESSIONS_TIMER = 1;
    private static final long SWEEP_TIMER = 2;
    private static final long SWEEP_INTERVAL_NS = TimeUnit.SECONDS.toNanos(60);
    private static final int MAX_ENDED = 1 << 8;
    private static final int MAX_SHORT_LENGTH = 4 << 10;
    /** The size limit for a response to a {@link TreeCopy}, so that building one delays commands only briefly. */
    private static final int MAX_COPIED_BYTES = 1 << 18;
    /** The steps retained for copies of the tree may use at most {@code 1 / HEAP_DIVISOR} of the heap. */
    private static final int HEAP_DIVISOR = 64;
    /**
     * The start of 2020. A restore from a backup puts the seconds since then into the upper half of the zxid, where
     * they fit until 2088.
     */
    private static final long SECONDS_FROM = 1_577_836_800L;
    /** The least that a restore adds to the zxid. Assumed to exceed the number of transactions since the backup. */
    private static final long RESTORED_GAP = 1L << 32;

    private final Tree tree = new Tree();
    private final Sessions sessions = new Sessions();
    private final OpRunner runner = new OpRunner(tree);
    private final TreeLimit limit = new TreeLimit();
    private final RecentSteps recent;
    private final CopyAnswers copies;
    private final UnsafeBuffer answer = new UnsafeBuffer(new byte[2 * Long.BYTES + 2 * Integer.BYTES]);
    private Timers timers;
    private boolean isLimitTaken;
    private long step;
    /** The error code of the current command, for its response. */
    private int error;
    private int number;
    private boolean hasExpirable;
    /** The session with the replicated log (not a ZooKeeper session) in which the current command was sent. */
    private long logSession;
    private volatile TreeFollower follower;

    public TreeMachine()
    {
        this(Runtime.getRuntime().maxMemory() / HEAP_DIVISOR, MAX_COPIED_BYTES);
    }

    /**
     * Creates a tree with limits for serving copies. It retains at most {@code mostKept} bytes of steps, and sends at
     * most {@code mostSent} per response.
     */
    TreeMachine(final long mostKept, final int mostSent)
    {
        recent = new RecentSteps(mostKept);
        copies = new CopyAnswers(tree, recent, mostSent);
    }

    /**
     * Creates a tree that may take about {@code mostBytes} of heap on this member; by default it takes as much as the
     * member can spare. Above the lowest limit of all members, new nodes and data are refused with {@link
     * TreeError#QUOTA_EXCEEDED}.
     */
    public static TreeMachine withLimit(final long mostBytes)
    {
        final TreeMachine machine = new TreeMachine();
        machine.limit.share().set(mostBytes);
        return machine;
    }

    /** Sets the single listener that receives each step from now on; null for none. */
    @Internal
    public void follow(final TreeFollower newFollower)
    {
        follower = newFollower;
    }

    @Override
    public void onStart(final Timers newTimers)
    {
        timers = newTimers;
        if (!isLimitTaken)
        {
            timers.onLimitHidden();
        }
    }

    @Override
    public StateLimit limit()
    {
        // The replica thread may call this for each command, and must then only read.
        if (!isLimitTaken)
        {
            isLimitTaken = true;
        }
        return limit;
    }

    @Override
    public boolean isShort(final Command command)
    {
        final int kind = command.length() == 0 ? 0 : command.buffer().getByte(command.offset());
        return kind != TreeRequest.CLOSE && kind != TreeRequest.SWEEP && command.length() <= MAX_SHORT_LENGTH;
    }

    @Override
    public void onCommand(final Command command, final Reply reply)
    {
        sessions.clock().advance(command.timeNs());
        final RecordReader in = new RecordReader(command.buffer(), command.offset(), command.length());
        Origin origin = null;
        error = TreeError.OK;
        number = 0;
        try
        {
            final int kind = in.readByte();
            origin = new Origin(in.readLong(), in.readLong());
            logSession = command.sessionId();
            apply(kind, in, origin, TimeUnit.NANOSECONDS.toMillis(command.timeNs()));
        }
        catch (final MalformedRecordException ex)
        {
            publish(origin, TreeError.UNIMPLEMENTED, List.of(), null);
        }
        limit.share().onApplied(tree.heapBytes(), command.timeNs());
        answer(reply);
    }

    /**
     * Writes the response. After a command that opened a session, the zxid is the session's id, and the step is its
     * {@link Session#attachment}.
     */
    private void answer(final Reply reply)
    {
        answer.putLong(0, step, ByteOrder.BIG_ENDIAN);
        answer.putLong(Long.BYTES, tree.zxid(), ByteOrder.BIG_ENDIAN);
        answer.putInt(2 * Long.BYTES, error, ByteOrder.BIG_ENDIAN);
        answer.putInt(2 * Long.BYTES + Integer.BYTES, number, ByteOrder.BIG_ENDIAN);
        reply.reply(answer, 0, answer.capacity());
    }

    private void apply(final int kind, final RecordReader in, final Origin origin, final long timeMs)
    {
        switch (kind)
        {
            case TreeRequest.HELLO -> publish(origin, TreeError.OK, List.of(), null);
            case TreeRequest.FOLLOW ->
            {
                recent.keep(sessions.clock().replicatedNs(), tree.freeze(step), tree.digest());
                publish(origin, TreeError.OK, List.of(), null);
            }
            case TreeRequest.OPEN -> open(origin, in.readBytesOrNull(), in.readInt());
            case TreeRequest.ATTACH -> attach(origin, in.readLong(), in.readBytesOrNull(), in.readInt(),
                OldTreeCommands.readKnownStep(in));
            case TreeRequest.TOUCH -> in.readList(RecordReader::readLong).forEach(this::touch);
            case TreeRequest.CLOSE -> close(origin, in.readLong(), in.readLong());
            case TreeRequest.CHANGE ->
                change(origin, TreeRequest.readChange(in), OldTreeCommands.readAllowsAnyDigest(in), timeMs);
            case TreeRequest.IMPORT -> importNodes(origin, TreeRequest.readImport(in));
            case TreeRequest.MEMBERS -> showMembers(origin, in.readText(), timeMs);
            case TreeRequest.SWEEP ->
            {
                sweep(tree.expirable(), timeMs);
                publish(origin, TreeError.OK, List.of(), null);
            }
            case TreeRequest.FORBIDDEN -> publish(origin, TreeError.NO_AUTH, List.of(), null);
            case TreeRequest.LIMIT ->
                limit.share().onReport(in.readInt(), in.readLong(), TimeUnit.MILLISECONDS.toNanos(timeMs));
            case TreeRequest.NO_SPACE ->
            {
                tree.next();
                publish(origin, TreeError.QUOTA_EXCEEDED, List.of(), null);
            }
            default -> throw new MalformedRecordException("a command of kind " + kind + " is not known");
        }
    }

    /** Publishes the member list. Ignores an unchanged list, because several members may send the same one. */
    private void showMembers(final Origin origin, final String list, final long timeMs)
    {
        if (!TreeRequest.isShown(list, tree.freeze(step)))
        {
            final String text = list + TreeRequest.VERSION + Long.toHexString(tree.next());
            runner.run(new TreeOp.SetData(
                TreeRequest.MEMBERS_PATH, text.getBytes(StandardCharsets.UTF_8), TreeOp.ANY_VERSION),
                new OpRunner.Caller(0, List.of(new Identity(Identity.SUPER, "")), timeMs, false));
        }
        publish(origin, TreeError.OK, List.of(), null);
    }

    private void publish(
        final Origin origin, final int newError, final List<OpResult> results, final SessionState session)
    {
        step++;
        error = newError;
        final List<NodeChange> changes = runner.takeChanges();
        final List<byte[]> changedKeys = tree.takeChangedKeys();
        final TreeFollower current = follower;
        final boolean isKept = recent.areKept(sessions.clock().replicatedNs());
        if (current == null && !isKept)
        {
            return;
        }
        final Applied applied = new Applied(tree.freeze(step), origin, newError, results, changes, session);
        if (isKept)
        {
            recent.add(applied, changedKeys, tree.digest());
        }
        if (current != null)
        {
            current.onApplied(applied);
        }
    }

    /** Serves copies of the tree in other processes. */
    @Override
    public void onQuery(final Query query, final Reply reply)
    {
        copies.answer(query, reply);
    }

    private void open(final Origin origin, final byte[] password, final int timeoutMs)
    {
        final boolean isFirst = sessions.isEmpty();
        final long id = tree.next();
        final Session session = new Session(id, password, timeoutMs, step + 1, logSession, 0, false);
        sessions.touch(session);
        if (isFirst)
        {
            timers.schedule(SESSIONS_TIMER, sessions.clock().replicatedNs() + LeaseClock.STEP_NS);
        }
        publish(origin, TreeError.OK, List.of(), new SessionState(id, timeoutMs, session.attachment()));
    }

    private void attach(
        final Origin origin, final long id, final byte[] password, final int timeoutMs, final long knownStep)
    {
        final Session session = sessions.get(id);
        if (session == null || session.isLost() || !Arrays.equals(session.password(), password))
        {
            publish(origin, TreeError.SESSION_EXPIRED, List.of(), null);
            return;
        }
        if (session.attachment() > knownStep)
        {
            publish(origin, TreeError.SESSION_MOVED, List.of(), null);
            return;
        }
        sessions.touch(session.with(step + 1, logSession, timeoutMs));
        publish(origin, TreeError.OK, List.of(), new SessionState(id, timeoutMs, step + 1));
    }

    private void touch(final long id)
    {
        final Session session = sessions.get(id);
        if (session != null && !session.isLost())
        {
            sessions.touch(session);
        }
    }

    /**
     * Returns an error code if the connection no longer owns the ZooKeeper session, or if the command comes from a new
     * {@link #logSession}, in which case a preceding change may have been lost.
     */
    private int refusalOf(final long id, final long attachment)
    {
        final Session session = sessions.get(id);
        return session == null || session.isLost() ? TreeError.SESSION_EXPIRED :
            session.attachment() != attachment || session.logSession() != logSession ? TreeError.SESSION_MOVED :
                TreeError.OK;
    }

    private void close(final Origin origin, final long id, final long attachment)
    {
        final int refusal = refusalOf(id, attachment);
        if (refusal == TreeError.OK)
        {
            end(id);
        }
        publish(origin, refusal, List.of(), refusal == TreeError.OK ? SessionState.ended(id) : null);
    }

    /** Ends a session, and deletes its ephemeral nodes in one transaction. */
    private void end(final long id)
    {
        sessions.remove(id);
        tree.next();
        for (final String path : tree.ownedBy(id))
        {
            runner.remove(path, tree.get(path));
        }
    }

    private void change(
        final Origin origin, final TreeRequest.Change change, final boolean allowsAnyDigest, final long timeMs)
    {
        tree.next();
        final int refusal = refusalOf(change.session(), change.attachment());
        if (refusal != TreeError.OK)
        {
            publish(origin, refusal, List.of(), null);
            return;
        }
        final OpRunner.Caller caller =
            new OpRunner.Caller(change.session(), change.identities(), timeMs, allowsAnyDigest);
        final List<OpResult> results = runner.runAll(change.ops(), caller);
        if (change.ops().stream().anyMatch(TreeMachine::createsExpirable))
        {
            scheduleSweep();
        }
        publish(origin, change.isMulti() || results.isEmpty() ? TreeError.OK : results.get(0).error(), results, null);
    }

    private void scheduleSweep()
    {
        if (!hasExpirable)
        {
            hasExpirable = true;
            timers.schedule(SWEEP_TIMER, sessions.clock().replicatedNs() + SWEEP_INTERVAL_NS);
        }
    }

    private void importNodes(final Origin origin, final TreeRequest.Import part)
    {
        tree.next();
        final TreeImport.Result result = TreeImport.add(part, tree);
        number = result.number();
        runner.addChanges(result.changes());
        if (result.error() == TreeError.OK && part.nodes().stream().anyMatch(node -> node.stat().owner() < 0))
        {
            scheduleSweep();
        }
        publish(origin, result.error(), List.of(), null);
    }

    private static boolean createsExpirable(final TreeOp op)
    {
        return op instanceof TreeOp.Create create && create.lifetime().ordinal() >= TreeOp.Lifetime.CONTAINER.ordinal();
    }

    @Override
    public void onTimer(final long timerId, final long timeNs)
    {
        sessions.clock().advance(timeNs);
        expire(timerId, timeNs);
        recent.dropOld(timeNs);
        limit.share().onApplied(tree.heapBytes(), timeNs);
    }

    private void expire(final long timerId, final long timeNs)
    {
        if (timerId == SWEEP_TIMER)
        {
            final List<String> paths = tree.expirable();
            hasExpirable = !paths.isEmpty();
            sweep(paths, TimeUnit.NANOSECONDS.toMillis(timeNs));
            if (hasExpirable)
            {
                timers.schedule(SWEEP_TIMER, timeNs + SWEEP_INTERVAL_NS);
            }
            return;
        }
        int ended = 0;
        for (Session next = sessions.ended(); next != null && ended < MAX_ENDED; next = sessions.ended())
        {
            end(next.id());
            publish(null, TreeError.OK, List.of(), SessionState.ended(next.id()));
            ended++;
        }
        if (!sessions.isEmpty())
        {
            timers.schedule(SESSIONS_TIMER, ended < MAX_ENDED ? timeNs + LeaseClock.STEP_NS : timeNs + 1);
        }
    }

    /** Deletes the given container and TTL nodes if they have expired. */
    private void sweep(final List<String> paths, final long timeMs)
    {
        for (final String path : paths)
        {
            final Znode node = tree.get(path);
            if (node.isExpired(timeMs))
            {
                tree.next();
                runner.remove(path, node);
                publish(null, TreeError.OK, List.of(), null);
            }
        }
    }

    /** Invalidates all sessions and advances the zxid, because clients may have seen changes that the backup lacks. */
    @Override
    public void onRestored(final long timeNs)
    {
        final long ofTime = TimeUnit.NANOSECONDS.toSeconds(timeNs) - SECONDS_FROM << Integer.SIZE;
        tree.advanceZxid(Math.max(ofTime, tree.zxid() + RESTORED_GAP));
        sessions.loseAll();
        step++;
        notifyReplaced();
    }

    private void notifyReplaced()
    {
        recent.forget(tree.freeze(step), tree.digest());
        final TreeFollower current = follower;
        if (current != null)
        {
            current.onReplaced();
        }
    }

    @Override
    public long digest()
    {
        return tree.digest() + sessions.digest() + step * 31;
    }

    @Override
    public boolean needsTrialRestore()
    {
        return false;
    }

    @Override
    public Snapshot snapshot()
    {
        return TreeSnapshot.take(tree.freeze(step), sessions, hasExpirable);
    }

    @Override
    public void restore(final InputStream in) throws IOException
    {
        final TreeSnapshot.Head head = TreeSnapshot.read(in, tree, sessions);
        step = head.step();
        hasExpirable = head.hasExpirable();
        limit.share().onUsed(tree.heapBytes());
        notifyReplaced();
    }

    /** Returns a view of the current tree, for tests. */
    TreeView view()
    {
        return tree.freeze(step);
    }
}
