// SPDX-License-Identifier: Apache-2.0
package io.synod.zookeeper;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;

import io.synod.tree.Acl;

/** Maps each path to the connections that watch it. Each connection has a bit mask of its watch modes. */
final class WatchTable
{
    /** The watch ends with its first event. */
    static final int ONCE = 1;
    static final int PERSISTENT = 2;
    /** A persistent watch that also covers all descendants. */
    static final int RECURSIVE = 4;

    private final Map<String, Map<Connection, Integer>> byPath = new HashMap<>();
    private final Map<Connection, Set<String>> paths = new HashMap<>();
    private int recursive;

    void add(final String path, final Connection watcher, final int mode)
    {
        final Map<Connection, Integer> watchers = byPath.computeIfAbsent(path, key -> new LinkedHashMap<>());
        final int before = watchers.getOrDefault(watcher, 0);
        set(path, watchers, watcher, before | mode);
        paths.computeIfAbsent(watcher, key -> new HashSet<>()).add(path);
    }

    private void set(final String path, final Map<Connection, Integer> watchers, final Connection watcher,
        final int modes)
    {
        final Integer before = modes == 0 ? watchers.remove(watcher) : watchers.put(watcher, modes);
        recursive += (modes & RECURSIVE) / RECURSIVE - ((before == null ? 0 : before) & RECURSIVE) / RECURSIVE;
        if (watchers.isEmpty())
        {
            byPath.remove(path);
        }
    }

    boolean has(final String path, final Connection watcher, final int modes)
    {
        return (modesOf(path, watcher) & modes) != 0;
    }

    private int modesOf(final String path, final Connection watcher)
    {
        return byPath.getOrDefault(path, Map.of()).getOrDefault(watcher, 0);
    }

    void remove(final String path, final Connection watcher, final int modes)
    {
        final int left = modesOf(path, watcher) & ~modes;
        final Map<Connection, Integer> watchers = byPath.get(path);
        if (watchers != null)
        {
            set(path, watchers, watcher, left);
        }
        final Set<String> watched = paths.get(watcher);
        if (left == 0 && watched != null && watched.remove(path) && watched.isEmpty())
        {
            paths.remove(watcher);
        }
    }

    void removeAll(final Connection watcher)
    {
        for (final String path : List.copyOf(paths.getOrDefault(watcher, Set.of())))
        {
            remove(path, watcher, ONCE | PERSISTENT | RECURSIVE);
        }
    }

    /** Notifies the path's watchers that are not in {@code notified} yet, and adds them to that set. */
    void trigger(final int type, final String path, final long zxid, final List<Acl> acl,
        final Set<Connection> notified)
    {
        final Set<Connection> next = new HashSet<>(byPath.getOrDefault(path, Map.of()).keySet());
        for (final Connection watcher : next)
        {
            remove(path, watcher, ONCE);
        }
        for (int slash = path.lastIndexOf('/'); recursive > 0 && slash >= 0 && path.length() > 1;
            slash = slash == 0 ? -1 : path.lastIndexOf('/', slash - 1))
        {
            byPath.getOrDefault(slash == 0 ? "/" : path.substring(0, slash), Map.of()).forEach((watcher, modes) ->
            {
                if ((modes & RECURSIVE) != 0)
                {
                    next.add(watcher);
                }
            });
        }
        for (final Connection watcher : next)
        {
            if (notified.add(watcher))
            {
                watcher.onEvent(type, path, zxid, acl);
            }
        }
    }

    void forEachPath(final BiConsumer<String, Set<Connection>> visitor)
    {
        byPath.forEach((path, watchers) -> visitor.accept(path, watchers.keySet()));
    }

    void forEachWatcher(final BiConsumer<Connection, Set<String>> visitor)
    {
        paths.forEach(visitor);
    }

    int pathCount()
    {
        return byPath.size();
    }

    int watcherCount()
    {
        return paths.size();
    }

    int size()
    {
        return paths.values().stream().mapToInt(Set::size).sum();
    }
}
