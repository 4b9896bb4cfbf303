// SPDX-License-Identifier: Apache-2.0
package io.synod.catalog;

import java.util.List;

import io.synod.protocol.MemberSet;

/**
 * One round of the catalog leader's decisions about where logs go and who leads them. It counts what is wanted, not
 * what has been carried out, so it needs no memory and no reports about idle logs.
 */
final class Planner
{
    private final Roll nodes;
    private final long draining;
    /** The nodes that should have replicas, though some may be down. */
    private final long eligible;
    /** Those of them that are running and follow the catalog. */
    private final long available;
    /** Those of them that are running, but may still be copying the catalog. */
    private final long running;
    private final List<CatalogEntry> entries;
    private final int[] replicas = new int[Long.SIZE];
    private final int[] leaders = new int[Long.SIZE];

    /**
     * @param entries   all entries, starting with the catalog's own.
     * @param nodes     log 0's membership.
     * @param heard     the nodes that are running.
     * @param following the nodes whose replicas of the catalog are running.
     */
    Planner(
        final List<CatalogEntry> entries, final Roll nodes, final long draining, final long heard, final long following)
    {
        this.entries = entries;
        this.nodes = nodes;
        this.draining = draining;
        eligible = nodes.voters() & ~draining;
        available = eligible & following & entries.get(0).actual().voters();
        running = eligible & heard;
        entries.subList(1, entries.size()).forEach(entry -> count(entry.wanted(), 1));
    }

    /** Adds at most {@code limit} placements: first those that are needed, and then those that even out the load. */
    void plan(final List<Update> updates, final int limit)
    {
        final CatalogEntry own = entries.get(0);
        final Placement everywhere = new Placement(eligible, nodes.members() & ~eligible, MemberSet.NOBODY);
        if (eligible != MemberSet.EMPTY && !everywhere.equals(own.wanted()))
        {
            updates.add(new Update.Place(own.id(), own.revision(), everywhere));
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

    /** Forming a log takes all its founders, so others are chosen if one goes down. A majority is enough to begin. */
    private long founders(final CatalogEntry entry)
    {
        final long present = entry.wanted().voters();
        if (present != MemberSet.EMPTY && (present & ~available) == MemberSet.EMPTY)
        {
            return present;
        }
        final long founders = fill(entry, MemberSet.EMPTY, available);
        final int size = Math.min(entry.options().replicas(), MemberSet.size(eligible));
        return MemberSet.size(founders) > size / 2 ? founders : present;
    }

    /** A node that is down keeps its replicas until an operator removes it. */
    private long repaired(final CatalogEntry entry)
    {
        final long kept = entry.wanted().voters() & nodes.members() & ~draining;
        final long holders = entry.actual().voters() & nodes.members() & ~draining;
        final long filled = fill(entry, fill(entry, kept, holders), available);
        return kept == entry.wanted().voters() ? filled : fill(entry, filled, running);
    }

    private long fill(final CatalogEntry entry, final long chosen, final long candidates)
    {
        long voters = chosen;
        while ((candidates & ~voters) != MemberSet.EMPTY && MemberSet.size(voters) < entry.options().replicas())
        {
            voters = MemberSet.with(voters, least(replicas, 1, candidates & ~voters, entry));
        }
        return voters;
    }

    private void balance(final CatalogEntry entry, final List<Update> updates)
    {
        final Placement wanted = entry.wanted();
        final int to = least(replicas, 1, available & ~wanted.voters(), entry);
        final int from = least(replicas, -1, wanted.voters(), entry);
        if (entry.isSettled() && (wanted.voters() & ~available) == MemberSet.EMPTY && to != MemberSet.NOBODY &&
            replicas[from] - replicas[to] > 1)
        {
            place(entry, MemberSet.with(MemberSet.without(wanted.voters(), from), to), updates);
            return;
        }
        final int leader = least(leaders, 1, wanted.voters() & available, entry);
        if (leader != MemberSet.NOBODY && leaders[wanted.leader()] - leaders[leader] > 1)
        {
            change(entry, new Placement(wanted.voters(), MemberSet.EMPTY, leader), updates);
        }
    }

    private void place(final CatalogEntry entry, final long voters, final List<Update> updates)
    {
        final Placement wanted = entry.wanted();
        if (voters != MemberSet.EMPTY && voters != wanted.voters())
        {
            final int leader =
                MemberSet.contains(voters, wanted.leader()) ? wanted.leader() : least(leaders, 1, voters, entry);
            change(entry, new Placement(voters, MemberSet.EMPTY, leader), updates);
        }
    }

    private void change(final CatalogEntry entry, final Placement placement, final List<Update> updates)
    {
        count(entry.wanted(), -1);
        count(placement, 1);
        updates.add(new Update.Place(entry.id(), entry.revision(), placement));
    }

    private void count(final Placement placement, final int step)
    {
        final long voters = placement.voters();
        for (int node = MemberSet.first(voters); node != MemberSet.NOBODY; node = MemberSet.next(voters, node))
        {
            replicas[node] += step;
            leaders[node] += node == placement.leader() ? step : 0;
        }
    }

    /**
     * Returns the candidate whose count, times a sign, is least. Ties break differently for each log, so that a node
     * shares its logs with all other nodes.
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
