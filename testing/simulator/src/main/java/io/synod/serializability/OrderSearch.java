// SPDX-License-Identifier: Apache-2.0
package io.synod.serializability;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.CancellationException;
import java.util.stream.IntStream;

import io.synod.serializability.RecordedTransaction.Outcome;

/**
 * Searches for a serial order of the transactions. This is needed for registers, whose reads do not reveal the order of
 * all writes. The search places one transaction at a time. A transaction may come next if all its predecessors in the
 * graph are placed, and it overwrites no version that another transaction has yet to read. These conditions depend only
 * on the set of placed transactions, so no set is tried twice (Biswas and Enea, "On the Complexity of Checking
 * Transactional Consistency", 2019). The problem is NP-complete, so the search may give up.
 */
final class OrderSearch
{
    enum Result
    {
        FOUND, NONE, GAVE_UP
    }

    private static final int NO_NODE = -1;
    private static final int MAX_BLOCKED = 8;

    /**
     * A transaction's last write to a register. {@code readers} counts the transactions that read this write. {@code
     * hasRead} is whether the writer read the register before writing it.
     */
    private record Write(int register, int readers, boolean hasRead)
    {
    }

    /** Identifies a set of nodes by 128 bits, so that two sets are never confused in practice. */
    private record Fingerprint(long high, long low)
    {
        Fingerprint toggle(final int node)
        {
            final SplittableRandom bits = new SplittableRandom(node);
            return new Fingerprint(high ^ bits.nextLong(), low ^ bits.nextLong());
        }
    }

    private final DependencyGraph graph;
    private final int mask;
    private final List<List<Write>> writes = new ArrayList<>();
    private final List<List<Integer>> reads = new ArrayList<>();
    /** For each register, the number of transactions that have yet to read its current version. */
    private final int[] pendingReaders;
    private final int[] predecessors;
    private final NavigableSet<Integer> ready;
    private final Deque<Integer> order = new ArrayDeque<>();
    private final Set<Fingerprint> deadEnds = new HashSet<>();
    private Fingerprint placed = new Fingerprint(0, 0);
    private long steps;
    private int longest = -1;
    private int[] blocked = {};

    OrderSearch(
        final List<RecordedTransaction> history,
        final DependencyGraph graph,
        final Collection<RegisterHistory> registers,
        final int mask)
    {
        this.graph = graph;
        this.mask = mask;
        for (int node = 0; node < graph.nodeCount(); node++)
        {
            writes.add(new ArrayList<>(0));
            reads.add(new ArrayList<>(0));
        }
        pendingReaders = new int[registers.size()];
        int index = 0;
        for (final RegisterHistory register : registers)
        {
            add(index++, register);
        }
        predecessors = new int[graph.nodeCount()];
        graph.edges().stream().filter(edge -> edge.isIn(mask)).forEach(edge -> predecessors[edge.to()]++);
        // Most systems commit in about the order in which transactions end, so that order is tried first.
        ready = new TreeSet<>(Comparator.<Integer>comparingLong(node -> graph.isTransaction(node) ?
            timeOf(history.get(node)) : Long.MIN_VALUE).thenComparing(Comparator.naturalOrder()));
        IntStream.range(0, graph.nodeCount()).filter(node -> predecessors[node] == 0).forEach(ready::add);
    }

    private static long timeOf(final RecordedTransaction transaction)
    {
        return transaction.outcome() == Outcome.COMMITTED ? transaction.endedAt() : transaction.startedAt();
    }

    private void add(final int index, final RegisterHistory register)
    {
        final List<Version> installed = register.installed();
        final Set<Integer> allReaders = new HashSet<>(register.initial.readers);
        pendingReaders[index] = allReaders.size();
        installed.forEach(version -> allReaders.addAll(version.readers));
        allReaders.forEach(reader -> reads.get(reader).add(index));
        installed.forEach(version -> writes.get(version.writer).add(
            new Write(index, Set.copyOf(version.readers).size(), allReaders.contains(version.writer))));
    }

    Result run(final long maxSteps)
    {
        int tried = NO_NODE;
        while (order.size() < graph.nodeCount())
        {
            if (Thread.currentThread().isInterrupted())
            {
                throw new CancellationException("the search for a serial order was interrupted");
            }
            if (steps > maxSteps)
            {
                return Result.GAVE_UP;
            }
            final int next = tried != NO_NODE && isHarmless(tried) ? NO_NODE : nextAfter(tried);
            if (next != NO_NODE)
            {
                place(next);
                tried = NO_NODE;
                continue;
            }
            deadEnds.add(placed);
            if (order.size() > longest)
            {
                longest = order.size();
                blocked = ready.stream().filter(graph::isTransaction).limit(MAX_BLOCKED).mapToInt(id -> id).toArray();
            }
            if (order.isEmpty())
            {
                return Result.NONE;
            }
            tried = takeBack();
        }
        return Result.FOUND;
    }

    /** Returns some of the transactions that were blocked at the end of the longest partial order found. */
    int[] blocked()
    {
        return blocked.clone();
    }

    /**
     * Whether none of the node's writes is ever read. Such a node blocks no other node. So if placing it next leads to
     * a dead end, every other choice does too.
     */
    private boolean isHarmless(final int node)
    {
        return writes.get(node).stream().allMatch(write -> write.readers == 0);
    }

    private int nextAfter(final int tried)
    {
        for (final int node : tried == NO_NODE ? ready : ready.tailSet(tried, false))
        {
            steps++;
            if (writes.get(node).stream().allMatch(write -> pendingReaders[write.register] == (write.hasRead ? 1 : 0)))
            {
                if (!deadEnds.contains(placed.toggle(node)))
                {
                    return node;
                }
                if (isHarmless(node))
                {
                    break;
                }
            }
        }
        return NO_NODE;
    }

    private void place(final int node)
    {
        order.push(node);
        ready.remove(node);
        count(node, -1);
        for (DependencyGraph.Edge edge = graph.firstEdge(node); edge != null; edge = edge.next())
        {
            if (edge.isIn(mask) && --predecessors[edge.to()] == 0)
            {
                ready.add(edge.to());
            }
        }
    }

    private int takeBack()
    {
        final int node = order.pop();
        for (DependencyGraph.Edge edge = graph.firstEdge(node); edge != null; edge = edge.next())
        {
            if (edge.isIn(mask) && predecessors[edge.to()]++ == 0)
            {
                ready.remove(edge.to());
            }
        }
        count(node, 1);
        ready.add(node);
        return node;
    }

    private void count(final int node, final int sign)
    {
        placed = placed.toggle(node);
        reads.get(node).forEach(register -> pendingReaders[register] += sign);
        writes.get(node).forEach(write -> pendingReaders[write.register] -= sign * write.readers);
    }
}
