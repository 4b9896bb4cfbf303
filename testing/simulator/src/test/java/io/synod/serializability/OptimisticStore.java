// SPDX-License-Identifier: Apache-2.0
package io.synod.serializability;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** A multi-version store in memory that validates at commit, correctly or with a chosen flaw. */
final class OptimisticStore
{
    enum Flaw
    {
        NONE, STALE_SNAPSHOTS, ABSENT_KEYS_OF_RANGES_UNCHECKED, READS_UNCHECKED, NOTHING_CHECKED, ABORT_KEEPS_WRITES,
        COMMIT_DROPS_A_WRITE
    }

    private final Flaw flaw;
    private final Map<Long, NavigableMap<Long, List<Long>>> versions = new HashMap<>();
    private long revision;

    private OptimisticStore(final Flaw flaw)
    {
        this.flaw = flaw;
    }

    static List<Interleaving.Session> sessions(final Flaw flaw, final int count)
    {
        final OptimisticStore store = new OptimisticStore(flaw);
        return Stream.<Interleaving.Session>generate(() -> store.new Session()).limit(count).toList();
    }

    private NavigableMap<Long, List<Long>> versionsOf(final long key)
    {
        return versions.computeIfAbsent(key, absent -> new TreeMap<>(Map.of(0L, List.of())));
    }

    private final class Session implements Interleaving.Session
    {
        private final Set<Long> checked = new TreeSet<>();
        private final NavigableMap<Long, List<Long>> writes = new TreeMap<>();
        private long snapshot = -1;

        @Override
        public List<Long> get(final long key)
        {
            if (flaw != Flaw.READS_UNCHECKED)
            {
                checked.add(key);
            }
            return peek(key);
        }

        @Override
        public void put(final long key, final List<Long> list)
        {
            peek(key);
            checked.add(key);
            writes.put(key, new ArrayList<>(list));
        }

        @Override
        public Map<Long, List<Long>> range(final long from, final long limit)
        {
            final Map<Long, List<Long>> found = new TreeMap<>();
            for (long key = from; key < limit; key++)
            {
                if (!peek(key).isEmpty())
                {
                    found.put(key, get(key));
                }
                else if (flaw != Flaw.ABSENT_KEYS_OF_RANGES_UNCHECKED)
                {
                    get(key);
                }
            }
            return found;
        }

        private List<Long> peek(final long key)
        {
            if (snapshot < 0)
            {
                snapshot = flaw == Flaw.STALE_SNAPSHOTS ? Math.max(0, revision - 2) : revision;
            }
            return writes.getOrDefault(key, versionsOf(key).floorEntry(snapshot).getValue());
        }

        @Override
        public void commit() throws SQLException
        {
            if (flaw != Flaw.NOTHING_CHECKED && !writes.isEmpty() &&
                checked.stream().anyMatch(key -> versionsOf(key).lastKey() > snapshot))
            {
                throw new SQLException("conflict", "40001");
            }
            if (flaw == Flaw.COMMIT_DROPS_A_WRITE && writes.size() > 2)
            {
                writes.pollLastEntry();
            }
            end(writes);
        }

        @Override
        public void rollback()
        {
            end(flaw == Flaw.ABORT_KEEPS_WRITES ? writes : Map.of());
        }

        private void end(final Map<Long, List<Long>> applied)
        {
            revision++;
            applied.forEach((key, list) -> versionsOf(key).put(revision, list));
            writes.clear();
            checked.clear();
            snapshot = -1;
        }
    }
}
