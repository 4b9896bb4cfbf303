// SPDX-License-Identifier: Apache-2.0
package io.synod.zookeeper;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.ReplicatedStateMachine;
import io.synod.tree.Applied;
import io.synod.tree.NodeChange;
import io.synod.tree.RecordReader;
import io.synod.tree.TreeError;
import io.synod.tree.TreeFollower;
import io.synod.tree.TreeMachine;
import io.synod.tree.TreeView;

/**
 * The log of a simulated cluster, with replicated time, and beside it the tree as all members come to have it. It
 * checks each step, and knows each state that clients may see.
 */
final class SimTree implements TreeFollower, ReplicatedStateMachine.Timers
{
    /** What stands in the log: a command, a timer, or the mark behind a backup. */
    @SuppressWarnings("ArrayRecordComponent") // Nobody compares them.
    private record Entry(byte[] command, long sequence, long timeNs, long sessionId, long timerId)
        implements ReplicatedStateMachine.Command
    {
        @Override
        public DirectBuffer buffer()
        {
            return new UnsafeBuffer(command);
        }

        @Override
        public int offset()
        {
            return 0;
        }

        @Override
        public int length()
        {
            return command.length;
        }

        private void applyTo(final TreeMachine machine)
        {
            if (command != null)
            {
                machine.onCommand(this, (buffer, offset, length) ->
                {
                    // Gateways learn it from the steps.
                });
            }
            else if (timerId == RESTORED)
            {
                machine.onRestored(timeNs);
            }
            else
            {
                machine.onTimer(timerId, timeNs);
            }
        }
    }

    /** A state of the machine, and how much of the log it has. */
    @SuppressWarnings("ArrayRecordComponent") // Nobody compares them.
    record Saved(byte[] bytes, int entries, Map<Long, Long> timers, Set<Long> sessions, long nodes)
    {
    }

    private static final long RESTORED = -1;
    /** That are there from the beginning. */
    private static final long FIRST_NODES = 4;
    /** What a jump of a clock may take from a session. */
    private static final long JUMP_NS = TimeUnit.MILLISECONDS.toNanos(250);
    /** Client, connection and place among its changes, in the data of a node. */
    private static final Pattern MARK = Pattern.compile("#(\\d+)\\.(\\d+)\\.(\\d+)#");
    /** The length and tag of a password that the members must never see. */
    private static final String SECRET = "\0\0\0\20Syn\1";
    private static final int ATTACH = 3;
    private static final String NUMBERED = ".*[0-9]{10}";

    private final List<Entry> entries = new ArrayList<>();
    private final Map<Long, Long> timers = new TreeMap<>();
    private final NavigableMap<Long, TreeView> views = new TreeMap<>();
    private final NavigableMap<Long, List<NodeChange>> changes = new TreeMap<>();
    private final Set<Long> sessions = new HashSet<>();
    /** When each was opened, or moved. */
    private final Map<Long, Long> attachedNs = new HashMap<>();
    private final Map<Long, Long> attachments = new HashMap<>();
    /** When they have ended. */
    private final Map<Long, Long> endedNs = new HashMap<>();
    private final Map<String, Long> numbered = new HashMap<>();
    /** Of each client, the connection and place of its last change that was done. */
    private final Map<String, long[]> done = new HashMap<>();
    private TreeMachine machine = newMachine();
    private long nowNs;
    private int jumps;
    /** Of the log: the leader's wall clock. */
    private long timeNs = TimeUnit.DAYS.toNanos(20_000);
    private long leaderlessUntilNs;
    private long sequence;
    private long logSessions;
    private byte[] command;
    /** As events tell. */
    private long nodes = FIRST_NODES;

    private TreeMachine newMachine()
    {
        final TreeMachine next = new TreeMachine();
        next.onStart(this);
        next.follow(this);
        return next;
    }

    static void check(final boolean holds, final Supplier<String> what)
    {
        if (!holds)
        {
            throw new AssertionError(what.get());
        }
    }

    // The log.

    long newLogSession()
    {
        return ++logSessions;
    }

    void append(final byte[] newCommand, final long logSession)
    {
        command = newCommand;
        check(!new String(command, StandardCharsets.ISO_8859_1).contains(SECRET), () -> "a password is in the log");
        add(new Entry(newCommand, ++sequence, timeNs, logSession, 0));
    }

    private void add(final Entry entry)
    {
        entries.add(entry);
        entry.applyTo(machine);
    }

    /** Time passes, and timers end. */
    void pass(final long ns)
    {
        nowNs += ns;
        timeNs += ns;
        if (!hasLeader())
        {
            return;
        }
        for (final long timer : List.copyOf(timers.keySet()))
        {
            if (timers.get(timer) <= timeNs)
            {
                timers.remove(timer);
                command = null;
                add(new Entry(null, sequence, timeNs, 0, timer));
            }
        }
    }

    /** By all clocks that nobody sets. */
    long nowNs()
    {
        return nowNs;
    }

    /** By which sessions may end. */
    private long mostNs()
    {
        return nowNs + jumps * JUMP_NS;
    }

    /** Somebody sets the leader's clock, or there is another leader, whose clock is ahead. */
    void jump(final long ns)
    {
        jumps++;
        timeNs += ns;
    }

    /** The members elect a leader, and take nothing meanwhile. */
    void loseLeader(final long ns)
    {
        leaderlessUntilNs = nowNs + ns;
    }

    boolean hasLeader()
    {
        return nowNs >= leaderlessUntilNs;
    }

    @Override
    public void schedule(final long timerId, final long deadlineNs)
    {
        timers.put(timerId, deadlineNs);
    }

    @Override
    public void cancel(final long timerId)
    {
        timers.remove(timerId);
    }

    int length()
    {
        return entries.size();
    }

    /** Replicated time behind so many entries. */
    long timeBehind(final int count)
    {
        return count == 0 ? 0 : entries.get(count - 1).timeNs;
    }

    void apply(final int index, final TreeMachine to)
    {
        entries.get(index).applyTo(to);
    }

    Saved save()
    {
        final ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (ReplicatedStateMachine.Snapshot snapshot = machine.snapshot())
        {
            snapshot.writeTo(out);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
        return new Saved(out.toByteArray(), entries.size(), new TreeMap<>(timers), Set.copyOf(sessions),
            nodes);
    }

    static void load(final Saved saved, final TreeMachine to)
    {
        try
        {
            to.restore(new ByteArrayInputStream(saved.bytes));
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    /** The cluster was lost, and begins again from a backup. */
    void restore(final Saved backup)
    {
        jump(TimeUnit.SECONDS.toNanos(5));
        machine.follow(null);
        entries.subList(backup.entries, entries.size()).clear();
        timers.clear();
        timers.putAll(backup.timers);
        sessions.clear();
        sessions.addAll(backup.sessions);
        nodes = backup.nodes;
        machine = newMachine();
        load(backup, machine);
        numbered.clear();
        done.clear();
        add(new Entry(null, sequence, timeNs, 0, RESTORED));
    }

    // The tree.

    @Override
    public void onReplaced()
    {
        // It is told of by those who do it.
    }

    @Override
    public void onApplied(final Applied step)
    {
        final TreeView view = step.view();
        views.put(view.zxid(), view);
        if (!step.changes().isEmpty())
        {
            changes.computeIfAbsent(view.zxid(), zxid -> new ArrayList<>()).addAll(step.changes());
        }
        final Applied.SessionState session = step.session();
        if (session != null && session.attachment() != 0)
        {
            sessions.add(session.id());
            attachedNs.put(session.id(), mostNs());
            checkAttach(attachments.put(session.id(), session.attachment()));
        }
        else if (session != null)
        {
            sessions.remove(session.id());
            check(command != null || mostNs() - attachedNs.get(session.id()) >= SimClient.TIMEOUT_NS,
                () -> "a session ends too early");
            endedNs.put(session.id(), nowNs);
            check(view.ownedBy(session.id()).isEmpty(), () -> "nodes outlive their session");
        }
        step.changes().forEach(change -> checkChange(change, view));
        check(view.nodeCount() == nodes, () -> "events tell of " + nodes + " nodes, and there are " + view.nodeCount());
        if (command != null && step.error() != TreeError.SESSION_MOVED && step.error() != TreeError.SESSION_EXPIRED)
        {
            checkOrder();
        }
    }

    /** A request to resume a session does not override a connection that is newer than the step it names. */
    private void checkAttach(final Long replaced)
    {
        final RecordReader in = RecordReader.of(command);
        if (in.readByte() == ATTACH)
        {
            in.readLong();
            in.readLong();
            in.readLong();
            in.readBytesOrNull();
            in.readInt();
            check(in.isAtEnd() || replaced <= in.readLong(), () -> "a late handshake takes a session away");
        }
    }

    private void checkChange(final NodeChange change, final TreeView view)
    {
        final String path = change.path();
        nodes += change.kind() == NodeChange.Kind.CREATED ? 1 : change.kind() == NodeChange.Kind.DELETED ? -1 : 0;
        check(change.kind() != NodeChange.Kind.DELETED || view.children(path).isEmpty() || view.find(path) != null,
            () -> path + " is gone, and has children");
        if (change.kind() == NodeChange.Kind.CREATED && view.find(path) != null)
        {
            final long owner = view.find(path).stat().owner();
            check(owner <= 0 || sessions.contains(owner), () -> path + " belongs to no session");
            if (path.matches(NUMBERED))
            {
                // Numbers begin again with a new parent.
                final long parent = view.find(change.parent()).stat().czxid();
                final Long before = numbered.put(path, parent);
                check(before == null || before != parent, () -> path + " was given twice");
            }
        }
    }

    /** What a client has sent over one connection is done in its order, without gaps, and once. */
    private void checkOrder()
    {
        final Matcher mark = MARK.matcher(new String(command, StandardCharsets.ISO_8859_1));
        if (mark.find())
        {
            final long connection = Long.parseLong(mark.group(2));
            final long place = Long.parseLong(mark.group(3));
            final long[] last = done.put(mark.group(1), new long[]{connection, place});
            check(last == null || connection > last[0] || connection == last[0] && place == last[1] + 1,
                () -> "a change is done " + mark.group() + " behind " + (last == null ? "" : last[0] + "." + last[1]));
            check(last != null && connection == last[0] || place == 0,
                () -> "the first changes are missing: " + mark.group());
        }
    }

    boolean hasSession(final long id)
    {
        return sessions.contains(id);
    }

    /** How long ago a session has ended; 0 if it has not. */
    long endedForNs(final long id)
    {
        return nowNs - endedNs.getOrDefault(id, nowNs);
    }

    int sessionCount()
    {
        return sessions.size();
    }

    /** What clients may see with a zxid. */
    TreeView at(final long zxid)
    {
        final TreeView view = views.get(zxid);
        check(view != null, () -> "a state that never was: " + Long.toHexString(zxid));
        return view;
    }

    TreeView last()
    {
        return views.lastEntry().getValue();
    }

    /** All changes behind one zxid, through another one. */
    List<NodeChange> changes(final long behind, final long through)
    {
        final List<NodeChange> all = new ArrayList<>();
        changes.subMap(behind, false, through, true).values().forEach(all::addAll);
        return all;
    }

    /** The first transaction behind a zxid that has changed something; 0 if there is none. */
    long nextChange(final long behind)
    {
        final Long next = changes.higherKey(behind);
        return next == null ? 0 : next;
    }
}
