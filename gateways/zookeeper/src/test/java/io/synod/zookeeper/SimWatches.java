// SPDX-License-Identifier: Apache-2.0
package io.synod.zookeeper;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

import io.synod.tree.NodeChange;
import io.synod.tree.NodeChange.Kind;
import io.synod.tree.RecordWriter;
import io.synod.tree.TreeView;

/**
 * The watches of a client. It knows from the changes of the tree which events must come, and between which answers: all
 * of them, in their order, each before the client sees what it tells of, and no others.
 */
final class SimWatches
{
    /** Stands for all kinds of watches. */
    static final int ANY = 3;

    private record Event(int type, String path)
    {
    }

    /** What the client would ask for again, and what it has asked for at its present connection. */
    private static final class Paths
    {
        private final Set<String> data = new TreeSet<>();
        private final Set<String> missing = new TreeSet<>();
        private final Set<String> children = new TreeSet<>();
        private final Set<String> persistent = new TreeSet<>();
        private final Set<String> recursive = new TreeSet<>();

        private void replaceBy(final Paths other)
        {
            clear();
            data.addAll(other.data);
            missing.addAll(other.missing);
            children.addAll(other.children);
            persistent.addAll(other.persistent);
            recursive.addAll(other.recursive);
        }

        private void clear()
        {
            data.clear();
            missing.clear();
            children.clear();
            persistent.clear();
            recursive.clear();
        }

        @SuppressWarnings("ShortCircuitBoolean") // Each of them forgets the path.
        private boolean remove(final String path)
        {
            return data.remove(path) | missing.remove(path) | children.remove(path) | persistent.remove(path) |
                recursive.remove(path);
        }

        /** As clients do it: what watches once is gone with its event. */
        @SuppressWarnings("ShortCircuitBoolean") // Both forget the path.
        private boolean tell(final Event event)
        {
            boolean told = false;
            if (event.type != Watches.CHILDREN_CHANGED)
            {
                told = data.remove(event.path) | missing.remove(event.path);
            }
            if (event.type == Watches.CHILDREN_CHANGED || event.type == Watches.DELETED)
            {
                told |= children.remove(event.path);
            }
            return told || persistent.contains(event.path) ||
                event.type != Watches.CHILDREN_CHANGED && recursive.stream().anyMatch(above ->
                    (event.path + "/").startsWith(above.equals("/") ? above : above + "/"));
        }
    }

    private final SimTree tree;
    private final Paths own = new Paths();
    private final Paths asked = new Paths();
    /** Events that must come next. */
    private final Deque<Event> due = new ArrayDeque<>();
    private final List<Event> missed = new ArrayList<>();
    /** The events of all changes up to here are known. */
    private long through;
    private boolean isResumed;

    SimWatches(final SimTree tree)
    {
        this.tree = tree;
    }

    /** The client has a new session. */
    void clear()
    {
        own.clear();
        leave();
    }

    /** The connection is lost. */
    void leave()
    {
        asked.clear();
        due.clear();
        missed.clear();
        isResumed = false;
    }

    /** Asks a new connection for all that an earlier one was asked for. */
    RecordWriter resume(final long lastZxid)
    {
        final RecordWriter out = new RecordWriter().writeLong(lastZxid);
        for (final Set<String> paths : List.of(own.data, own.missing, own.children, own.persistent, own.recursive))
        {
            out.writeList(List.copyOf(paths), RecordWriter::writeText);
        }
        asked.replaceBy(own);
        return out;
    }

    /** What has changed behind one zxid has had its event at once. */
    void onResumed(final long lastZxid, final long zxid)
    {
        final TreeView view = tree.at(zxid);
        final List<NodeChange> changes = tree.changes(lastZxid, zxid);
        final List<Event> expected = new ArrayList<>();
        for (final String path : List.copyOf(asked.data))
        {
            if (changes.stream().anyMatch(change -> change.path().equals(path)))
            {
                expected.add(new Event(view.find(path) == null ? Watches.DELETED : Watches.DATA_CHANGED, path));
                asked.data.remove(path);
            }
        }
        for (final String path : List.copyOf(asked.missing))
        {
            if (view.find(path) != null)
            {
                expected.add(new Event(Watches.CREATED, path));
                asked.missing.remove(path);
            }
        }
        for (final String path : List.copyOf(asked.children))
        {
            if (changes.stream().anyMatch(change -> change.parentAcl() != null && change.parent().equals(path) ||
                change.kind() == Kind.DELETED && change.path().equals(path)))
            {
                expected.add(new Event(view.find(path) == null ? Watches.DELETED : Watches.CHILDREN_CHANGED, path));
                asked.children.remove(path);
            }
        }
        SimTree.check(expected.equals(missed),
            () -> "events of what was missed are " + missed + " instead of " + expected);
        through = zxid;
        isResumed = true;
    }

    void watch(final int type, final String path, final boolean isThere)
    {
        final Set<String> of = type == OpCode.GET_CHILDREN2 ? own.children : isThere ? own.data : own.missing;
        final Set<String> at = type == OpCode.GET_CHILDREN2 ? asked.children : asked.data;
        of.add(path);
        at.add(path);
    }

    void watchPersistently(final String path, final boolean isRecursive)
    {
        (isRecursive ? own.recursive : own.persistent).add(path);
        (isRecursive ? asked.recursive : asked.persistent).add(path);
    }

    /** Returns false if nobody watches it. */
    boolean remove(final String path)
    {
        own.remove(path);
        return asked.remove(path);
    }

    void onEvent(final int type, final String path, final long zxid)
    {
        final Event event = new Event(type, path);
        own.tell(event);
        if (!isResumed)
        {
            missed.add(event);
            return;
        }
        while (due.isEmpty() && tree.nextChange(through) != 0)
        {
            goOn(tree.nextChange(through));
        }
        final Event next = due.poll();
        SimTree.check(event.equals(next), () -> event + " instead of " + next);
        SimTree.check(zxid == through, () -> "an event of another change");
    }

    /** Whoever sees a state has had the events of all changes before it. */
    void onAnswer(final long zxid)
    {
        SimTree.check(zxid >= through, () -> "an answer is older than an event before it");
        goOn(zxid);
        SimTree.check(due.isEmpty(), () -> "an answer comes before the events " + due);
    }

    private void goOn(final long zxid)
    {
        for (final NodeChange change : tree.changes(through, zxid))
        {
            final int type = switch (change.kind())
            {
                case CREATED -> Watches.CREATED;
                case DELETED -> Watches.DELETED;
                default -> Watches.DATA_CHANGED;
            };
            tell(new Event(type, change.path()));
            if (change.parentAcl() != null)
            {
                tell(new Event(Watches.CHILDREN_CHANGED, Objects.requireNonNull(change.parent())));
            }
        }
        through = Math.max(through, zxid);
    }

    private void tell(final Event event)
    {
        if (asked.tell(event))
        {
            due.add(event);
        }
    }
}
