// SPDX-License-Identifier: Apache-2.0
package io.synod.serializability;

import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

import io.synod.serializability.Anomaly.Kind;
import io.synod.serializability.RecordedTransaction.Outcome;

/** Builds the dependency graph of a history, and reports the anomalies that need no search for cycles. */
final class Inference
{
    private final Findings findings;
    private final List<RecordedTransaction> history;
    private final NavigableMap<Long, KeyHistory> keys = new TreeMap<>();
    private final BitSet committed = new BitSet();
    private final DependencyGraph graph;

    Inference(final Findings findings)
    {
        this.findings = findings;
        history = findings.history();
        graph = new DependencyGraph(history.size());
        IntStream.range(0, history.size()).forEach(this::addWrites);
        withKnownCommit().forEach(this::addReads);
        for (final KeyHistory key : keys.values())
        {
            key.addReads(graph);
            key.addOrder(graph);
        }
    }

    DependencyGraph graph()
    {
        return graph;
    }

    List<RegisterHistory> registers()
    {
        return keys.values().stream().filter(RegisterHistory.class::isInstance).map(RegisterHistory.class::cast)
            .toList();
    }

    /**
     * Adds edges for the real-time order: a transaction precedes those that start after it ends. The edges lead through
     * a chain of nodes that stand for the end times, so only three edges are needed per transaction.
     */
    void addRealTime()
    {
        final List<Integer> byEnd =
            withKnownCommit().boxed().sorted(Comparator.comparingLong(id -> history.get(id).endedAt())).toList();
        int endedCount = 0;
        for (int id = committed.nextSetBit(0); id >= 0; id = committed.nextSetBit(id + 1))
        {
            while (endedCount < byEnd.size() &&
                history.get(byEnd.get(endedCount)).endedAt() < history.get(id).startedAt())
            {
                graph.add(byEnd.get(endedCount), graph.moment(endedCount), DependencyGraph.REAL_TIME, 0);
                if (endedCount > 0)
                {
                    graph.add(graph.moment(endedCount - 1), graph.moment(endedCount), DependencyGraph.REAL_TIME, 0);
                }
                endedCount++;
            }
            if (endedCount > 0)
            {
                graph.add(graph.moment(endedCount - 1), id, DependencyGraph.REAL_TIME, 0);
            }
        }
        keys.values().forEach(key -> key.addRealTimeOrder(graph));
    }

    private IntStream withKnownCommit()
    {
        return IntStream.range(0, history.size()).filter(id -> history.get(id).outcome() == Outcome.COMMITTED);
    }

    private void addWrites(final int id)
    {
        for (final Access access : history.get(id).accesses())
        {
            if (access instanceof Access.Append append)
            {
                keys.computeIfAbsent(append.key(), key -> new ListHistory(key, findings, committed));
                keyOf(append.key(), ListHistory.class).onWrite(id, append.element());
            }
            else if (access instanceof Access.Write write)
            {
                keys.computeIfAbsent(write.key(), key -> new RegisterHistory(key, findings, committed));
                keyOf(write.key(), RegisterHistory.class).onWrite(id, write.value());
            }
        }
    }

    private KeyHistory keyOf(final long key, final Class<? extends KeyHistory> type)
    {
        final KeyHistory found = keys.get(key);
        if (!type.isInstance(found))
        {
            throw new IllegalArgumentException(
                "key " + key + " is both appended to and overwritten: use separate keys for lists and registers");
        }
        return found;
    }

    private void addReads(final int id)
    {
        committed.set(id);
        final Map<Long, Version> own = new HashMap<>();
        for (final Access access : history.get(id).accesses())
        {
            if (access instanceof Access.Append append)
            {
                own.put(append.key(), keys.get(append.key()).versions.get(append.element()));
            }
            else if (access instanceof Access.Write write)
            {
                own.put(write.key(), keys.get(write.key()).versions.get(write.value()));
            }
            else if (access instanceof Access.Read read)
            {
                addRead(id, read.key(), read.result(), own);
            }
            else
            {
                addRange(id, (Access.ReadRange)access, own);
            }
        }
    }

    /** Treats a range read as a read of every key in the range that any transaction writes. This exposes phantoms. */
    private void addRange(final int id, final Access.ReadRange range, final Map<Long, Version> own)
    {
        for (final long key : keys.subMap(range.from(), range.limit()).keySet())
        {
            addRead(id, key, range.result().getOrDefault(key, List.of()), own);
        }
        range.result().forEach((key, list) ->
        {
            if (key < range.from() || key >= range.limit())
            {
                findings.add(Kind.GARBAGE, "T" + id + " read key " + key + ", which is outside its range", id);
            }
            else if (!keys.containsKey(key))
            {
                addRead(id, key, list, own);
            }
        });
    }

    private void addRead(final int id, final long key, final List<Long> result, final Map<Long, Version> own)
    {
        final KeyHistory written = keys.get(key);
        if (written != null)
        {
            written.onRead(id, result, own.get(key));
        }
        else if (!result.isEmpty())
        {
            findings.add(Kind.GARBAGE, "T" + id + " read key " + key + ", which no transaction wrote", id);
        }
    }
}
