// SPDX-License-Identifier: Apache-2.0
package io.synod.zookeeper;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

import io.synod.tree.Acl;
import io.synod.tree.NodeChange;
import io.synod.tree.TreeView;
import io.synod.tree.Znode;

/** All watches of a gateway: data watches, which include existence, and child watches. */
final class Watches
{
    static final int CREATED = 1;
    static final int DELETED = 2;
    static final int DATA_CHANGED = 3;
    static final int CHILDREN_CHANGED = 4;

    /** The watch types that a client can check or remove. */
    private static final int OF_CHILDREN = 1;
    private static final int OF_DATA = 2;
    private static final int ANY = 3;
    private static final int PERSISTENT = 4;
    private static final int RECURSIVE = 5;
    private static final int ALL_MODES = WatchTable.ONCE | WatchTable.PERSISTENT | WatchTable.RECURSIVE;

    /** The data watches, including the recursive ones. */
    final WatchTable data = new WatchTable();
    private final WatchTable children = new WatchTable();

    void watchData(final String path, final Connection watcher)
    {
        data.add(path, watcher, WatchTable.ONCE);
    }

    void watchChildren(final String path, final Connection watcher)
    {
        children.add(path, watcher, WatchTable.ONCE);
    }

    void watchPersistently(final String path, final Connection watcher)
    {
        data.add(path, watcher, WatchTable.PERSISTENT);
        children.add(path, watcher, WatchTable.PERSISTENT);
    }

    /**
     * Adds a recursive watch. It fires when the node or a descendant is created, changed or deleted, but never with
     * {@code CHILDREN_CHANGED}.
     */
    void watchRecursively(final String path, final Connection watcher)
    {
        data.add(path, watcher, WatchTable.RECURSIVE);
    }

    void onChange(final NodeChange change)
    {
        if (isEmpty())
        {
            return;
        }
        final Set<Connection> notified = new HashSet<>();
        switch (change.kind())
        {
            case CREATED -> data.trigger(CREATED, change.path(), change.zxid(), change.acl(), notified);
            case DATA_CHANGED -> data.trigger(DATA_CHANGED, change.path(), change.zxid(), change.acl(), notified);
            case DELETED ->
            {
                data.trigger(DELETED, change.path(), change.zxid(), change.acl(), notified);
                children.trigger(DELETED, change.path(), change.zxid(), change.acl(), notified);
            }
            default -> throw new IllegalStateException("a change " + change.kind() + " is not known");
        }
        if (change.parentAcl() != null)
        {
            children.trigger(CHILDREN_CHANGED, change.parent(), change.zxid(), change.parentAcl(), new HashSet<>());
        }
    }

    void remove(final String path, final int kind, final Connection watcher)
    {
        check(path, kind, watcher);
        if (kind != OF_CHILDREN)
        {
            data.remove(path, watcher, modesOf(kind));
        }
        if (kind != OF_DATA)
        {
            children.remove(path, watcher, modesOf(kind));
        }
    }

    /** Throws a {@link RequestError} if the watcher has no watch of this type. */
    void check(final String path, final int kind, final Connection watcher)
    {
        final int modes = modesOf(kind);
        final boolean has = kind != OF_CHILDREN && data.has(path, watcher, modes) ||
            kind != OF_DATA && children.has(path, watcher, modes);
        if (!has)
        {
            throw new RequestError(RequestError.NO_WATCHER);
        }
    }

    private static int modesOf(final int kind)
    {
        return switch (kind)
        {
            case OF_CHILDREN, OF_DATA -> WatchTable.ONCE;
            case ANY -> ALL_MODES;
            case PERSISTENT -> WatchTable.PERSISTENT;
            case RECURSIVE -> WatchTable.RECURSIVE;
            default -> throw new RequestError(RequestError.MARSHALLING_ERROR);
        };
    }

    void removeAll(final Connection watcher)
    {
        data.removeAll(watcher);
        children.removeAll(watcher);
    }

    /** Restores the watches of a reconnected client, and sends it the events that it has missed. */
    void resume(final Connection watcher, final MissedWatches missed, final TreeView view)
    {
        for (final String path : missed.data())
        {
            final Znode node = view.find(path);
            if (node != null && node.mzxid() <= missed.zxid())
            {
                watchData(path, watcher);
            }
            else
            {
                notifyMissed(watcher, node == null ? DELETED : DATA_CHANGED, path, node);
            }
        }
        for (final String path : missed.missing())
        {
            final Znode node = view.find(path);
            if (node == null)
            {
                watchData(path, watcher);
            }
            else
            {
                notifyMissed(watcher, CREATED, path, node);
            }
        }
        for (final String path : missed.children())
        {
            final Znode node = view.find(path);
            if (node != null && node.pzxid() <= missed.zxid())
            {
                watchChildren(path, watcher);
            }
            else
            {
                notifyMissed(watcher, node == null ? DELETED : CHILDREN_CHANGED, path, node);
            }
        }
        missed.persistent().forEach(path -> watchPersistently(path, watcher));
        missed.recursive().forEach(path -> watchRecursively(path, watcher));
    }

    private static void notifyMissed(final Connection watcher, final int type, final String path, final Znode node)
    {
        watcher.onEvent(type, path, -1, node == null ? List.<Acl>of() : node.acl());
    }

    boolean isEmpty()
    {
        return data.pathCount() + children.pathCount() == 0;
    }

    int size()
    {
        return data.size() + children.size();
    }
}
