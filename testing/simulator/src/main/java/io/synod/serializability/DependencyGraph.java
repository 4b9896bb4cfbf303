// SPDX-License-Identifier: Apache-2.0
package io.synod.serializability;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A graph in which an edge means that its source must precede its target in any serial order. The nodes are the
 * transactions' indexes, followed by one node for each moment at which a transaction ended. A search follows only the
 * edges whose type bits are all in its mask.
 */
final class DependencyGraph
{
    /** The target wrote a later version than the source. */
    static final int WRITE_WRITE = 1;
    /** The target read the source's write. */
    static final int WRITE_READ = 2;
    /** The source read a version of a key, and the target wrote a later version: an anti-dependency. */
    static final int READ_WRITE = 4;
    /**
     * Alone, this bit means that the source ended before the target started. Combined with another bit, it means that
     * the dependency was inferred from timestamps.
     */
    static final int REAL_TIME = 8;

    private static final int UNSET = -1;

    /** The edges that leave one node form a linked list. */
    record Edge(int from, int to, int type, long key, Edge next)
    {
        boolean isIn(final int mask)
        {
            return (type & ~mask) == 0;
        }
    }

    private final int transactionCount;
    private final Edge[] firstEdges;
    private final List<Edge> edges = new ArrayList<>();

    DependencyGraph(final int transactionCount)
    {
        this.transactionCount = transactionCount;
        firstEdges = new Edge[2 * transactionCount];
    }

    int nodeCount()
    {
        return firstEdges.length;
    }

    int moment(final int index)
    {
        return transactionCount + index;
    }

    boolean isTransaction(final int node)
    {
        return node < transactionCount;
    }

    /** Ignores an edge from a transaction to itself. */
    void add(final int from, final int to, final int type, final long key)
    {
        if (from != to)
        {
            firstEdges[from] = new Edge(from, to, type, key, firstEdges[from]);
            edges.add(firstEdges[from]);
        }
    }

    Edge firstEdge(final int node)
    {
        return firstEdges[node];
    }

    List<Edge> edges()
    {
        return edges;
    }

    /**
     * Numbers the strongly connected components, by Tarjan's algorithm without recursion. No edge leads from a
     * component to one with a higher number. The search starts with the latest transactions, so that components with
     * similar numbers tend to be close in time.
     */
    int[] components(final int mask)
    {
        final int[] component = new int[nodeCount()];
        Arrays.fill(component, UNSET);
        final int[] order = new int[nodeCount()];
        final int[] low = new int[nodeCount()];
        final Edge[] pending = firstEdges.clone();
        final int[] path = new int[nodeCount()];
        final int[] open = new int[nodeCount()];
        int visitCount = 0;
        int openCount = 0;
        int componentCount = 0;
        for (int root = transactionCount - 1; root >= 0; root--)
        {
            int depth = order[root] == 0 ? 0 : -1;
            path[0] = root;
            while (depth >= 0)
            {
                final int node = path[depth];
                if (order[node] == 0)
                {
                    order[node] = ++visitCount;
                    low[node] = visitCount;
                    open[openCount++] = node;
                }
                final Edge edge = pending[node];
                if (edge == null)
                {
                    while (low[node] == order[node] && component[node] == UNSET)
                    {
                        component[open[--openCount]] = componentCount;
                    }
                    componentCount++;
                    depth--;
                }
                else if (edge.isIn(mask) && order[edge.to] == 0)
                {
                    // The edge stays pending, so that low[node] is updated from low[child] once the child is done.
                    path[++depth] = edge.to;
                }
                else
                {
                    if (edge.isIn(mask) && component[edge.to] == UNSET)
                    {
                        low[node] = Math.min(low[node], low[edge.to]);
                    }
                    pending[node] = edge.next;
                }
            }
        }
        return component;
    }
}
