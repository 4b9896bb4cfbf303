// SPDX-License-Identifier: Apache-2.0
package io.synod.serializability;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.function.Function;

import io.synod.serializability.Anomaly.Kind;
import io.synod.serializability.DependencyGraph.Edge;

import static io.synod.serializability.DependencyGraph.READ_WRITE;
import static io.synod.serializability.DependencyGraph.REAL_TIME;
import static io.synod.serializability.DependencyGraph.WRITE_READ;
import static io.synod.serializability.DependencyGraph.WRITE_WRITE;

/**
 * Searches a {@link DependencyGraph} for cycles, which prove that a history is not serializable. Reports one short
 * cycle for each kind of anomaly, unless that kind has been reported already.
 */
final class CycleSearch
{
    /** The search for one kind of anomaly stops after this many cycles, and reports the shortest. */
    private static final int CANDIDATES = 16;

    private final DependencyGraph graph;
    private final Findings findings;
    private final int extraTypes;
    private final Edge[] reachedBy;
    private final int[] reachedIn;
    private int searchCount;

    /** {@code extraTypes} is {@link DependencyGraph#REAL_TIME} to follow real-time edges too, or 0. */
    CycleSearch(final DependencyGraph graph, final Findings findings, final int extraTypes)
    {
        this.graph = graph;
        this.findings = findings;
        this.extraTypes = extraTypes;
        reachedBy = new Edge[graph.nodeCount()];
        reachedIn = new int[graph.nodeCount()];
    }

    void run()
    {
        final Subgraph all = new Subgraph(WRITE_WRITE | WRITE_READ | READ_WRITE);
        final List<Edge> suspects = graph.edges().stream().filter(all::isOnCycle).toList();
        if (suspects.isEmpty())
        {
            return;
        }
        final Subgraph writes = new Subgraph(WRITE_WRITE);
        final Subgraph flow = new Subgraph(WRITE_WRITE | WRITE_READ);
        search(Kind.G0, suspects, WRITE_WRITE, edge -> writes.isOnCycle(edge) ? writes.close(edge) : List.of());
        search(Kind.G1C, suspects, WRITE_READ, edge -> flow.isOnCycle(edge) ? flow.close(edge) : List.of());
        search(Kind.G_SINGLE, suspects, READ_WRITE, flow::close);
        search(Kind.G2, suspects, READ_WRITE, edge -> flow.close(edge).isEmpty() ? all.close(edge) : List.of());
    }

    /**
     * Reports the shortest cycle found that starts with an edge of the given type from {@code suspects}, the edges that
     * lie on some cycle. {@code closer} returns a cycle that starts with a given edge, or an empty list.
     */
    private void search(
        final Kind kind, final List<Edge> suspects, final int type, final Function<Edge, List<Edge>> closer)
    {
        List<Edge> shortest = List.of();
        int foundCount = 0;
        for (int i = 0; i < suspects.size() && foundCount < CANDIDATES && !findings.has(kind); i++)
        {
            if (Thread.currentThread().isInterrupted())
            {
                throw new CancellationException("interrupted while searching for " + kind);
            }
            final List<Edge> cycle = (suspects.get(i).type() & type) == 0 ? List.of() : closer.apply(suspects.get(i));
            if (!cycle.isEmpty() && (foundCount++ == 0 || cycle.size() < shortest.size()))
            {
                shortest = cycle;
            }
        }
        if (foundCount > 0)
        {
            report(kind, shortest);
        }
    }

    private void report(final Kind kind, final List<Edge> cycle)
    {
        final StringBuilder text = new StringBuilder("each of these transactions must precede the next");
        for (int i = 0; i < cycle.size(); i++)
        {
            final Edge edge = cycle.get(i);
            final String from = "T" + edge.from();
            final String to = "T" + cycle.get((i + 1) % cycle.size()).from();
            text.append("\n  ").append(from).append(" -> ").append(to).append(": ").append(switch (edge.type())
            {
                case WRITE_WRITE -> to + " wrote key " + edge.key() + " after " + from + " did";
                case WRITE_READ -> to + " read what " + from + " wrote to key " + edge.key();
                case REAL_TIME -> from + " committed before " + to + " started";
                default -> from + " read key " + edge.key() + " in a state before the write of " + to;
            });
        }
        findings.add(kind, cycle.stream().anyMatch(edge -> (edge.type() & REAL_TIME) != 0), text.toString(),
            cycle.stream().mapToInt(Edge::from).toArray());
    }

    /** The part of the graph that has only edges of certain types. */
    private final class Subgraph
    {
        private final int mask;
        private final int[] component;

        Subgraph(final int types)
        {
            mask = types | extraTypes;
            component = graph.components(mask);
        }

        boolean isOnCycle(final Edge edge)
        {
            return edge.isIn(mask) && component[edge.from()] == component[edge.to()];
        }

        /**
         * Returns a cycle that starts with {@code first}, or an empty list, by a breadth-first search for a path back
         * to that edge's source. The result omits edges that start at a {@link DependencyGraph#moment}, a node that
         * stands for a point in time rather than a transaction.
         */
        List<Edge> close(final Edge first)
        {
            final Deque<Integer> queue = new ArrayDeque<>(List.of(first.to()));
            reachedIn[first.to()] = ++searchCount;
            while (!queue.isEmpty() && reachedIn[first.from()] != searchCount)
            {
                for (Edge edge = graph.firstEdge(queue.remove()); edge != null; edge = edge.next())
                {
                    if (edge.isIn(mask) && reachedIn[edge.to()] != searchCount &&
                        component[edge.to()] >= component[first.from()])
                    {
                        reachedIn[edge.to()] = searchCount;
                        reachedBy[edge.to()] = edge;
                        if (graph.isTransaction(edge.to()))
                        {
                            queue.addLast(edge.to());
                        }
                        else
                        {
                            queue.addFirst(edge.to());
                        }
                    }
                }
            }
            return reachedIn[first.from()] == searchCount ? cycleFrom(first) : List.of();
        }

        private List<Edge> cycleFrom(final Edge first)
        {
            final List<Edge> cycle = new ArrayList<>();
            for (int node = first.from(); node != first.to(); node = reachedBy[node].from())
            {
                if (graph.isTransaction(reachedBy[node].from()))
                {
                    cycle.add(reachedBy[node]);
                }
            }
            cycle.add(first);
            Collections.reverse(cycle);
            return cycle;
        }
    }
}
