// SPDX-License-Identifier: Apache-2.0
package io.synod.catalog;

import java.util.Arrays;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

import io.synod.client.catalog.Site;
import io.synod.client.catalog.Update;
import io.synod.protocol.MemberSet;

/**
 * The zones and priorities that the nodes have reported. A node without a zone is assumed to fail independently, so it
 * is treated as a separate zone. Sets of nodes are {@link MemberSet}s. Immutable.
 */
public final class Zones
{
    /** No node has reported. */
    public static final Zones NONE = new Zones(new Site[Long.SIZE]);

    private final Site[] sites;
    /** For each node, the nodes of its zone. */
    private final long[] neighbors = new long[Long.SIZE];

    private Zones(final Site[] sites)
    {
        this.sites = sites;
        for (int node = 0; node < sites.length; node++)
        {
            for (int other = 0; other < sites.length; other++)
            {
                final boolean isNeighbor =
                    node == other || (!zoneOf(node).isEmpty() && zoneOf(node).equals(zoneOf(other)));
                neighbors[node] |= isNeighbor ? MemberSet.of(other) : MemberSet.EMPTY;
            }
        }
    }

    public Zones with(final int node, final Site site)
    {
        final Site[] copy = sites.clone();
        copy[node] = site;
        return new Zones(copy);
    }

    /** Forgets nodes that were removed, because a new node may reuse one of their ids. */
    Zones without(final long nodes)
    {
        final Site[] copy = sites.clone();
        ids(nodes).forEach(node -> copy[node] = null);
        return new Zones(copy);
    }

    /** Returns null if the node has not reported. */
    public Site siteOf(final int node)
    {
        return sites[node];
    }

    /** Returns an empty string if the node has no zone, or has not reported. */
    public String zoneOf(final int node)
    {
        return sites[node] == null ? "" : sites[node].zone();
    }

    /** Returns 0 if the node has not reported. */
    public int priorityOf(final int node)
    {
        return sites[node] == null ? 0 : sites[node].priority();
    }

    /** Returns whether no node has a zone. */
    public boolean isEmpty()
    {
        return Arrays.stream(sites).allMatch(site -> site == null || site.zone().isEmpty());
    }

    /** Returns a zone whose loss leaves a log with these voters without a majority; null if there is none. */
    public String fatalZone(final long voters)
    {
        final int tolerated = (MemberSet.size(voters) - 1) / 2;
        return ids(voters).filter(node -> !zoneOf(node).isEmpty() && countInZone(node, voters) > tolerated)
            .mapToObj(this::zoneOf).findFirst().orElse(null);
    }

    /** Returns whether a log can be placed on some of these nodes so that it survives the loss of any one zone. */
    public boolean allowsSurvival(final long nodes, final int replicas)
    {
        long voters = MemberSet.EMPTY;
        while (voters != nodes && MemberSet.size(voters) < replicas)
        {
            voters |= Long.lowestOneBit(leastCrowded(nodes & ~voters, voters));
        }
        return fatalZone(voters) == null;
    }

    /** Returns how many of the voters are in a node's zone. */
    int countInZone(final int node, final long voters)
    {
        return MemberSet.size(neighbors[node] & voters);
    }

    /** Returns the candidates whose zones have the fewest of the voters. */
    long leastCrowded(final long candidates, final long voters)
    {
        return lowest(candidates, node -> countInZone(node, voters));
    }

    /** Returns the candidates whose zones have the most of the voters. */
    long mostCrowded(final long candidates, final long voters)
    {
        return lowest(candidates, node -> -countInZone(node, voters));
    }

    /** Returns the candidates that have the best priority. */
    long preferred(final long candidates)
    {
        return lowest(candidates, this::priorityOf);
    }

    /** Returns the candidates whose zones have fewer than {@code limit} of the voters. */
    long below(final int limit, final long candidates, final long voters)
    {
        return setOf(ids(candidates).filter(node -> countInZone(node, voters) < limit));
    }

    /** Returns the nodes that have reported their zone, or all nodes if no node has a zone. */
    long known()
    {
        return isEmpty() ? -1 : setOf(ids(-1).filter(node -> sites[node] != null));
    }

    List<Update.Locate> reports()
    {
        return ids(-1).filter(node -> sites[node] != null).mapToObj(node -> new Update.Locate(node, sites[node]))
            .toList();
    }

    private static long lowest(final long candidates, final IntUnaryOperator rank)
    {
        long best = MemberSet.EMPTY;
        int bestRank = Integer.MAX_VALUE;
        for (int node = MemberSet.first(candidates); node != MemberSet.NOBODY; node = MemberSet.next(candidates, node))
        {
            final int own = rank.applyAsInt(node);
            if (own <= bestRank)
            {
                best = MemberSet.with(own < bestRank ? MemberSet.EMPTY : best, node);
                bestRank = own;
            }
        }
        return best;
    }

    private static IntStream ids(final long nodes)
    {
        return IntStream.iterate(
            MemberSet.first(nodes), node -> node != MemberSet.NOBODY, node -> MemberSet.next(nodes, node));
    }

    private static long setOf(final IntStream nodes)
    {
        return nodes.mapToLong(MemberSet::of).reduce(MemberSet.EMPTY, (left, right) -> left | right);
    }
}
