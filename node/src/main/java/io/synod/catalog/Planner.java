// SPDX-License-Identifier: Apache-2.0
package io.synod.catalog;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

import io.synod.client.catalog.CatalogEntry;
import io.synod.client.catalog.LogMembership;
import io.synod.client.catalog.Placement;
import io.synod.client.catalog.Update;
import io.synod.protocol.MemberSet;

/**
 * Decides which nodes should have each log's replicas, and which should lead it. The catalog's leader creates a planner
 * for each round of decisions. A node's load is counted from the wanted placements, not the actual ones, so the planner
 * needs no state between rounds and no reports about idle logs.
 */
final class Planner
{
    private final LogMembership nodes;
    private final long draining;
    /** The nodes that should have replicas, though some may be down. */
    private final long eligible;
    /** The eligible nodes that are running and are voters of the catalog. */
    private final long available;
    /** The available nodes, and those that would be if they had not been silent for the last few seconds. */
    private final long awaited;
    /** The available nodes whose zone is known. Moves that only improve a placement go only to these nodes. */
    private final long located;
    /** The eligible nodes that are running, but may still be copying the catalog. */
    private final long running;
    private final Zones zones;
    private final List<CatalogEntry> entries;
    private final int[] replicas = new int[Long.SIZE];
    /**
     * The wanted leaders on each node, without logs of one replica. Those have no choice of leader, and counting them
     * would move other logs' leaders back and forth while they are created.
     */
    private final int[] leaders = new int[Long.SIZE];
    /** The wanted replicas on each node, for each family: the logs whose names differ only after the last '/'. */
    private final Map<String, int[]> families = new HashMap<>();

    /**
     * @param nodes     log 0's membership.
     * @param heard     the nodes that are running.
     * @param following the nodes whose replicas of the catalog are running.
     * @param expected  the nodes that are following, or may only be slow.
     */
    Planner(
        final Catalog catalog, final LogMembership nodes, final long heard, final long following, final long expected)
    {
        this.nodes = nodes;
        entries = catalog.entries();
        draining = catalog.draining();
        zones = catalog.zones();
        eligible = nodes.voters() & ~draining;
        available = eligible & following & entries.get(0).actual().voters();
        awaited = eligible & expected & entries.get(0).actual().voters();
        located = available & zones.known();
        running = eligible & heard;
        entries.subList(1, entries.size()).forEach(entry -> count(entry, entry.wanted(), 1));
    }

    /** Adds at most {@code limit} placements: first those that are needed, and then those that even out the load. */
    void plan(final List<Update> updates, final int limit)
    {
        final CatalogEntry catalogEntry = entries.get(0);
        final Placement everywhere = new Placement(eligible, nodes.members() & ~eligible, MemberSet.NOBODY);
        if (eligible != MemberSet.EMPTY && !everywhere.equals(catalogEntry.wanted()))
        {
            updates.add(new Update.Place(catalogEntry.id(), catalogEntry.revision(), everywhere));
        }
        final int before = updates.size();
        // New logs come first, because clients are waiting for them.
        for (int i = 1; i < entries.size() && updates.size() < limit; i++)
        {
            if (entries.get(i).isCreating())
            {
                place(entries.get(i), founders(entries.get(i)), updates);
            }
        }
        for (int i = 1; i < entries.size() && updates.size() < limit; i++)
        {
            if (!entries.get(i).isCreating())
            {
                place(entries.get(i), repaired(entries.get(i)), updates);
            }
        }
        final boolean isRepaired = updates.size() == before;
        for (int i = entries.size() - 1; isRepaired && i > 0 && updates.size() < limit; i--)
        {
            if (!entries.get(i).isCreating())
            {
                balance(entries.get(i), updates);
            }
        }
    }

    /**
     * Chooses the founders (initial voters) of a new log. Creating the log needs all of them, so they are chosen again
     * if one goes down. If too few nodes are available, the log waits for those that may only be slow, because it would
     * otherwise not survive the next failure. After that, a majority of the wanted number of replicas is enough.
     */
    private long founders(final CatalogEntry entry)
    {
        final long present = entry.wanted().voters();
        if (present != MemberSet.EMPTY && (present & ~available) == MemberSet.EMPTY)
        {
            return present;
        }
        final long ready = fill(entry, MemberSet.EMPTY, available);
        final long founders = fill(entry, ready, awaited);
        if (founders != ready && present != MemberSet.EMPTY && (present & ~awaited) == MemberSet.EMPTY)
        {
            return present;
        }
        final int size = Math.min(entry.options().replicas(), MemberSet.size(eligible));
        return MemberSet.size(founders) > size / 2 ? founders : present;
    }

    /**
     * Returns the voters after missing replicas are replaced. A node that is down keeps its replicas until an operator
     * removes it.
     */
    private long repaired(final CatalogEntry entry)
    {
        final long kept = entry.wanted().voters() & nodes.members() & ~draining;
        final long currentVoters = entry.actual().voters() & nodes.members() & ~draining;
        final long filled = fill(entry, fill(entry, kept, currentVoters), available);
        return trimmed(entry, kept == entry.wanted().voters() ? filled : fill(entry, filled, running));
    }

    /** Removes the replicas that a log no longer needs, starting with those that cannot vote now. */
    private long trimmed(final CatalogEntry entry, final long chosen)
    {
        final long usable = available & entry.actual().voters() & ~entry.absent();
        long voters = chosen;
        while (MemberSet.size(voters) > entry.options().replicas())
        {
            final long leaving = (voters & ~usable) != MemberSet.EMPTY ? voters & ~usable : voters & ~pinned(entry);
            voters = MemberSet.without(voters, least(replicas, -1, zones.mostCrowded(leaving, voters), entry));
        }
        return voters;
    }

    private long fill(final CatalogEntry entry, final long chosen, final long candidates)
    {
        long voters = chosen;
        while ((candidates & ~voters) != MemberSet.EMPTY && MemberSet.size(voters) < entry.options().replicas())
        {
            final long spread = zones.leastCrowded(candidates & ~voters, voters);
            voters = MemberSet.with(voters, least(replicas, 1, pinnedOr(spread, entry), entry));
        }
        return voters;
    }

    private void balance(final CatalogEntry entry, final List<Update> updates)
    {
        final Placement wanted = entry.wanted();
        final boolean mayMove = entry.isSettled() && (wanted.voters() & ~available) == MemberSet.EMPTY;
        final long voters = mayMove ? moved(entry) : wanted.voters();
        if (voters != wanted.voters())
        {
            place(entry, voters, updates);
            return;
        }
        final long preferred = preferred(entry, voters);
        final int leader = least(leaders, 1, preferred & available, entry);
        if (leader != MemberSet.NOBODY &&
            (!MemberSet.contains(preferred, wanted.leader()) || leaders[wanted.leader()] - leaders[leader] > 1))
        {
            change(entry, new Placement(voters, MemberSet.EMPTY, leader), updates);
        }
    }

    /**
     * Returns the voters after the best move of one replica, or unchanged if no move helps. In order of preference, a
     * move spreads the log over more zones, puts a replica on the node that the option {@code leader} names, or evens
     * out the load. No move makes the spread over zones worse.
     */
    private long moved(final CatalogEntry entry)
    {
        final long voters = entry.wanted().voters();
        final long movable = voters & ~pinned(entry);
        final long others = located & ~voters;
        if (movable == MemberSet.EMPTY)
        {
            return voters;
        }
        final int crowded = least(replicas, -1, zones.mostCrowded(movable, voters), entry);
        final long emptier = zones.below(zones.countInZone(crowded, voters) - 1, others, voters);
        if (emptier != MemberSet.EMPTY)
        {
            return fill(entry, MemberSet.without(voters, crowded), emptier);
        }
        for (long left = movable; left != MemberSet.EMPTY;)
        {
            final int from = least(replicas, -1, left, entry);
            final long staying = MemberSet.without(voters, from);
            final long targets = zones.below(zones.countInZone(from, voters), others, staying);
            final int to = least(replicas, 1, pinnedOr(targets, entry), entry);
            if (to != MemberSet.NOBODY && (MemberSet.contains(pinned(entry), to) || evensOut(entry, from, to)))
            {
                return MemberSet.with(staying, to);
            }
            left = MemberSet.without(left, from);
        }
        return voters;
    }

    /**
     * Whether a move evens out the load without crowding the log's family, such as a topic's partitions, onto one node.
     * A node that has more replicas than another has more of some family, so a move remains.
     */
    private boolean evensOut(final CatalogEntry entry, final int from, final int to)
    {
        final int[] family = familyOf(entry);
        return replicas[from] - replicas[to] > 1 && (family == null || family[from] > family[to]);
    }

    /** Returns null if the log's name has no '/'. */
    private int[] familyOf(final CatalogEntry entry)
    {
        final int end = entry.name().lastIndexOf('/');
        return end < 0 ? null : families.computeIfAbsent(entry.name().substring(0, end), name -> new int[Long.SIZE]);
    }

    private void place(final CatalogEntry entry, final long voters, final List<Update> updates)
    {
        final Placement wanted = entry.wanted();
        if (voters != MemberSet.EMPTY && voters != wanted.voters())
        {
            final long preferred = preferred(entry, voters);
            final int leader =
                MemberSet.contains(preferred, wanted.leader()) ? wanted.leader() : least(leaders, 1, preferred, entry);
            change(entry, new Placement(voters, MemberSet.EMPTY, leader), updates);
        }
    }

    /** Returns the voters that may be a log's wanted leader. */
    private long preferred(final CatalogEntry entry, final long voters)
    {
        return zones.preferred(pinnedOr(voters, entry));
    }

    /** Returns the node that the log's options name as its leader, as a set. */
    static long pinned(final CatalogEntry entry)
    {
        final OptionalInt leader = entry.options().leader();
        return leader.isPresent() ? MemberSet.of(leader.getAsInt()) : MemberSet.EMPTY;
    }

    private static long pinnedOr(final long candidates, final CatalogEntry entry)
    {
        return (candidates & pinned(entry)) != MemberSet.EMPTY ? pinned(entry) : candidates;
    }

    private void change(final CatalogEntry entry, final Placement placement, final List<Update> updates)
    {
        count(entry, entry.wanted(), -1);
        count(entry, placement, 1);
        updates.add(new Update.Place(entry.id(), entry.revision(), placement));
    }

    private void count(final CatalogEntry entry, final Placement placement, final int step)
    {
        final int[] family = familyOf(entry);
        final long voters = placement.voters();
        for (int node = MemberSet.first(voters); node != MemberSet.NOBODY; node = MemberSet.next(voters, node))
        {
            replicas[node] += step;
            leaders[node] += node == placement.leader() && MemberSet.size(voters) > 1 ? step : 0;
            if (family != null)
            {
                family[node] += step;
            }
        }
    }

    /**
     * Returns the candidate with the lowest count if {@code sign} is 1, or the highest if it is -1. Ties are broken
     * differently for each log, so that the same nodes are not always placed together.
     */
    private static int least(final int[] counts, final int sign, final long candidates, final CatalogEntry entry)
    {
        int best = MemberSet.NOBODY;
        long bestRank = Long.MAX_VALUE;
        for (int node = MemberSet.first(candidates); node != MemberSet.NOBODY; node = MemberSet.next(candidates, node))
        {
            final long hash = (entry.id() * 64L + node) * 0x9E3779B97F4A7C15L;
            final long rank = ((long)sign * counts[node] << 32) + ((hash ^ hash >>> 29) * 0xBF58476D1CE4E5B9L >>> 32);
            if (rank < bestRank)
            {
                best = node;
                bestRank = rank;
            }
        }
        return best;
    }
}
