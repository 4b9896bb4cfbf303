// SPDX-License-Identifier: Apache-2.0
package io.synod.catalog;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.synod.client.catalog.CatalogEntry;
import io.synod.client.catalog.LogMembership;
import io.synod.client.catalog.Placement;
import io.synod.client.catalog.Update;
import io.synod.protocol.MemberSet;
import io.synod.transport.client.MemberChange;
import io.synod.transport.client.MemberOrder;

/**
 * Moves the logs that this node leads to their wanted nodes, one membership change at a time. It then transfers each
 * log's leadership to the wanted leader. A change starts only from the membership that the catalog has recorded. This
 * ensures that the catalog lists every voter as a member, even if a leader acts on an outdated entry.
 */
final class Mover
{
    private static final long FIRST_RETRY_NS = 20_000_000L;
    private static final long FIRST_HAND_OVER_RETRY_NS = 1_000_000_000L;
    private static final int MAX_DOUBLINGS = 6;
    private static final long FORGET_NS = 600_000_000_000L;

    /** Changes and handovers wake their logs and cause fsyncs, so a node starts at most 200 per second. */
    private static final long PACE_NS = 5_000_000L;
    private static final int BURST = 16;

    /** The number of attempts at the same change or handover (the goal), and the time of the last one. */
    private record Attempt(long goal, int count, long timeNs)
    {
    }

    private final int nodeId;
    private final Replicas replicas;
    private final Map<Integer, Attempt> changes = new HashMap<>();
    private final Map<Integer, Attempt> handOvers = new HashMap<>();
    private long credit = BURST;
    private long creditedNs;

    Mover(final int nodeId, final Replicas replicas)
    {
        this.nodeId = nodeId;
        this.replicas = replicas;
    }

    void forgetOld(final long nowNs)
    {
        changes.values().removeIf(attempt -> nowNs - attempt.timeNs() >= FORGET_NS);
        handOvers.values().removeIf(attempt -> nowNs - attempt.timeNs() >= FORGET_NS);
    }

    /** Starts the next change of a log that this node leads. Returns whether the log must be checked again soon. */
    boolean move(
        final CatalogEntry entry,
        final Replicas.Local local,
        final Zones zones,
        final long steadyNodes,
        final List<Update> updates,
        final long nowNs)
    {
        if (local.membership().epoch() != entry.actual().epoch())
        {
            if (local.membership().epoch() > entry.actual().epoch())
            {
                updates.add(new Update.Report(entry.id(), local.membership()));
            }
            return true;
        }
        if (!entry.isSettled())
        {
            change(entry, local, nowNs);
            return true;
        }
        final int leader = successor(entry, zones, entry.actual().voters() & steadyNodes & local.heard());
        if (leader == nodeId)
        {
            return false;
        }
        if (mayTry(handOvers, entry.id(), leader, FIRST_HAND_OVER_RETRY_NS, nowNs))
        {
            order(entry, MemberChange.TRANSFER, MemberSet.of(leader));
        }
        return true;
    }

    /**
     * Changes a blocked move, so that it gives up a replica that cannot catch up on its full disk instead of a complete
     * one. The log would reject the planned removal, because it would leave that replica behind. The planner evens out
     * the load afterwards. {@code usable} are the nodes that may keep their replicas.
     */
    void leaveStranded(final CatalogEntry entry, final Zones zones, final long usable, final List<Update> updates)
    {
        final Attempt last = changes.get(entry.id());
        if (last == null || last.goal() != entry.revision() || last.count() <= MAX_DOUBLINGS)
        {
            return;
        }
        final Placement wanted = entry.wanted();
        final long stranded = replicas.stranded(entry.id());
        final int from = MemberSet.first(stranded & wanted.voters() & ~Planner.pinned(entry));
        if (from == MemberSet.NOBODY || entry.id() == Catalog.ID)
        {
            return;
        }
        final long staying = MemberSet.without(wanted.voters(), from);
        final long complete = entry.actual().voters() & ~wanted.voters() & ~stranded & ~entry.absent() & usable;
        final int to = MemberSet.first(zones.below(zones.countInZone(from, wanted.voters()), complete, staying));
        if (to != MemberSet.NOBODY)
        {
            final int leader = wanted.leader() == from ? to : wanted.leader();
            updates.add(new Update.Place(
                entry.id(), entry.revision(), new Placement(MemberSet.with(staying, to), MemberSet.EMPTY, leader)));
        }
    }

    /**
     * Returns the node that should lead now, which is either this node or one of {@code candidates}. The wanted leader
     * is the first choice. Failing that, another node is chosen only if it has a better priority than this node.
     */
    private int successor(final CatalogEntry entry, final Zones zones, final long candidates)
    {
        final int wanted = entry.wanted().leader();
        final long all = MemberSet.with(candidates, nodeId);
        if (MemberSet.contains(all, wanted))
        {
            return wanted;
        }
        final long preferred = zones.preferred(all);
        return MemberSet.contains(preferred, nodeId) ? nodeId : MemberSet.first(preferred);
    }

    /**
     * Requests every membership change that leads towards the wanted placement. Only the first one that the log accepts
     * takes effect, because it starts a new epoch and the others name the old one.
     */
    private void change(final CatalogEntry entry, final Replicas.Local local, final long nowNs)
    {
        final Placement wanted = entry.wanted();
        final LogMembership actual = entry.actual();
        final long admitted = entry.applicants() & wanted.members();
        final long promoted = wanted.voters() & actual.learners() & ~entry.absent();
        // Remove a voter only when all wanted voters already vote, and none has lost its replica.
        final boolean isComplete =
            wanted.voters() != MemberSet.EMPTY && (wanted.voters() & ~(actual.voters() & ~entry.absent())) == 0;
        final long leaving = isComplete ? actual.voters() & ~wanted.voters() : MemberSet.EMPTY;
        final long removed = (leaving | actual.learners()) & ~wanted.members();
        if ((admitted | promoted | leaving | removed) == MemberSet.EMPTY ||
            !mayTry(changes, entry.id(), entry.revision(), FIRST_RETRY_NS, nowNs))
        {
            return;
        }
        order(entry, MemberChange.ADMIT_LEARNER, admitted);
        order(entry, MemberChange.PROMOTE, promoted);
        if (MemberSet.contains(leaving, nodeId))
        {
            final long successors = wanted.voters() & local.heard();
            order(entry, MemberChange.TRANSFER, MemberSet.contains(successors, wanted.leader()) ?
                MemberSet.of(wanted.leader()) : Long.lowestOneBit(successors));
            return;
        }
        order(entry, MemberChange.REMOVE, removed);
        order(entry, MemberChange.DEMOTE, leaving & wanted.learners());
    }

    private void order(final CatalogEntry entry, final MemberChange change, final long nodes)
    {
        for (int node = MemberSet.first(nodes); node != MemberSet.NOBODY; node = MemberSet.next(nodes, node))
        {
            replicas.change(entry.id(), entry.actual().epoch(), new MemberOrder(change, node));
        }
    }

    /** Whether to try now. The wait doubles after each attempt at one goal, and all logs share a rate limit. */
    private boolean mayTry(
        final Map<Integer, Attempt> attempts, final int id, final long goal, final long firstWaitNs, final long nowNs)
    {
        final Attempt last = attempts.get(id);
        final int count = last == null || last.goal() != goal ? 0 : last.count();
        if (count > 0 && nowNs - last.timeNs() < firstWaitNs << (count - 1))
        {
            return false;
        }
        final long earned = Math.abs(nowNs - creditedNs) / PACE_NS;
        if (earned > 0)
        {
            credit = Math.min(BURST, credit + earned);
            creditedNs = nowNs;
        }
        if (credit == 0)
        {
            return false;
        }
        credit--;
        attempts.put(id, new Attempt(goal, Math.min(count, MAX_DOUBLINGS) + 1, nowNs));
        return true;
    }
}
