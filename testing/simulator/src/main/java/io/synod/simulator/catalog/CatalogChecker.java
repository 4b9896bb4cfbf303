// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.catalog;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

import io.synod.catalog.Catalog;
import io.synod.catalog.Zones;
import io.synod.client.catalog.CatalogEntry;
import io.synod.protocol.MemberSet;
import io.synod.quorum.CurrentMembership;
import io.synod.simulator.check.Violation;
import io.synod.simulator.cluster.SimCluster;

/** Tracks the true state of every log in {@link WholeNodes}, and checks the rules in docs/internals/catalog.md. */
public final class CatalogChecker
{
    /** What has been decided in one log. */
    static final class DecidedState
    {
        SimCluster formation;
        CurrentMembership membership;
        long acknowledged;
        /** The smallest number of voters that the catalog has ever planned for the log. */
        int fewestWanted = Integer.MAX_VALUE;
        /** The first membership epoch after the log's last recovery from one surviving replica; 0 if it had none. */
        int firstEpoch;
    }

    private final Map<Integer, DecidedState> logs = new TreeMap<>();
    /** The newest state of the catalog that any node has had. */
    public final Map<Integer, CatalogEntry> entries = new TreeMap<>();
    /** The last entry of each log, including dropped ones. */
    final Map<Integer, CatalogEntry> everListed = new HashMap<>();
    public Zones zones = Zones.NONE;
    private final Set<Integer> dropped = new HashSet<>();
    private final Set<Integer> droppable = new HashSet<>();
    private final Map<Long, Long> digests = new HashMap<>();
    private long revision;

    private DecidedState stateOf(final int id)
    {
        return logs.computeIfAbsent(id, key -> new DecidedState());
    }

    /** Returns a log's latest membership; null until its initial members have bootstrapped the log. */
    public CurrentMembership membershipOf(final int id)
    {
        return stateOf(id).membership;
    }

    long acknowledged(final int id)
    {
        return stateOf(id).acknowledged;
    }

    boolean isDropped(final int id)
    {
        return dropped.contains(id);
    }

    void onFormed(final int id, final SimCluster formation, final CurrentMembership membership)
    {
        final DecidedState state = stateOf(id);
        // Simulated clients leave a formation as soon as it is replaced, so an acknowledgement cannot show that two
        // formations serve one log. Instead, the replaced one must not have decided a command, acknowledged or not.
        final boolean hasCommands = id == Catalog.ID ? revision > 0 :
            state.acknowledged > 0 || state.formation != null && state.formation.order.commandCount() > 0;
        Violation.check(!hasCommands || dropped.contains(id), "C1",
            "log {} was formed again, although it has commands and was not dropped", id);
        state.formation = formation;
        state.membership = membership;
    }

    /** Records a log's recovery from one surviving replica. Returns false if a later recovery has superseded it. */
    boolean onContinued(final int id, final SimCluster formation, final CurrentMembership membership)
    {
        final DecidedState state = stateOf(id);
        if (membership.epoch() < state.firstEpoch)
        {
            return false;
        }
        Violation.check(membership.epoch() > state.membership.epoch(), "C8",
            "log {} was continued at epoch {}, which must exceed the epoch of its old replicas",
            id, membership.epoch());
        state.firstEpoch = membership.epoch();
        state.formation = formation;
        state.membership = membership;
        state.acknowledged = Math.min(state.acknowledged, formation.order.commandCount());
        return true;
    }

    int firstEpoch(final int id)
    {
        return stateOf(id).firstEpoch;
    }

    void onSetAside(final int id, final int node, final boolean isDamaged, final int epoch, final boolean hasLeader)
    {
        final CatalogEntry entry = entries.get(id);
        if (isDamaged)
        {
            final boolean isMember = entry != null && MemberSet.contains(entry.actual().members(), node);
            Violation.check(!isMember || hasLeader, "C6",
                "log {} has no leader, but its damaged replica on node {} was set aside", id, node);
            Violation.check(!isMember || id == Catalog.ID || !entry.isSettled(),
                "C6", "the catalog lists log {} as settled, although its damaged replica on node {} was set aside", id,
                node);
        }
        else
        {
            Violation.check(entry == null ||
                (firstEpoch(id) > 0 && epoch < entry.actual().epoch()),
                "C9", "log {} has not been continued yet, but its replica on node {} was retired", id, node);
        }
    }

    void onAcknowledged(final int id, final long sequence, final long acknowledgedBefore)
    {
        final DecidedState state = stateOf(id);
        Violation.check(dropped.contains(id) || sequence > acknowledgedBefore,
            "C1", "log {} acknowledged sequence {}, which must exceed the earlier acknowledged sequence {}", id,
            sequence, acknowledgedBefore);
        Violation.check(!dropped.contains(id) || droppable.contains(id),
            "C1", "a client uses log {}, although its creation has started over", id);
        state.acknowledged = Math.max(state.acknowledged, sequence);
    }

    void onDropping(final String name)
    {
        entries.values().stream().filter(entry -> entry.name().equals(name))
            .forEach(entry -> droppable.add(entry.id()));
    }

    void onApplied(final Catalog catalog, final long digest)
    {
        Violation.check(digests.computeIfAbsent(catalog.revision(), key -> digest) == digest,
            "C1", "two replicas of the catalog differ at revision {}", catalog.revision());
        if (catalog.revision() <= revision)
        {
            return;
        }
        revision = catalog.revision();
        zones = catalog.zones();
        for (final int id : entries.keySet())
        {
            if (catalog.entry(id) == null)
            {
                Violation.check(stateOf(id).acknowledged == 0 || droppable.contains(id),
                    "C1", "log {} has commands and was dropped, although no client requested that", id);
                dropped.add(id);
            }
        }
        for (final CatalogEntry entry : catalog.entries())
        {
            final CatalogEntry before = entries.get(entry.id());
            Violation.check(before == null || before.actual().epoch() <= entry.actual().epoch(), "C3",
                "the catalog's membership of log {} went back to epoch {}", entry.id(), entry.actual().epoch());
            Violation.check(before == null || before.actual().epoch() == entry.actual().epoch() ||
                entry.actual().epoch() >= firstEpoch(entry.id()), "C8",
                "the catalog recorded for log {} the epoch {}, which is from before the log was continued", entry.id(),
                entry.actual().epoch());
        }
        entries.clear();
        for (final CatalogEntry entry : catalog.entries())
        {
            entries.put(entry.id(), entry);
            everListed.put(entry.id(), entry);
            final int wanted = MemberSet.size(entry.wanted().voters());
            stateOf(entry.id()).fewestWanted = Math.min(stateOf(entry.id()).fewestWanted, wanted == 0 ? 64 : wanted);
        }
    }

    void onMembership(final int id, final SimCluster formation, final CurrentMembership membership)
    {
        final DecidedState state = logs.get(id);
        if (!formation.equals(state.formation) || membership.epoch() <= state.membership.epoch())
        {
            return;
        }
        final CurrentMembership before = state.membership;
        state.membership = new CurrentMembership(membership.description(), membership.fromSlot());
        final CatalogEntry entry = entries.get(id);
        Violation.check(entry == null || (membership.voters() & ~entry.actual().members()) == MemberSet.EMPTY,
            "C3", "log {} has a voter at epoch {} that the catalog does not list", id, membership.epoch());
        final int gone = MemberSet.first(before.voters() & ~membership.voters());
        final boolean isReplaced = gone != MemberSet.NOBODY && membership.get().isMember(gone) &&
            membership.digest(gone) != before.digest(gone);
        Violation.check(id == WholeNodes.MAIN_LOG || gone == MemberSet.NOBODY || isReplaced ||
            MemberSet.size(membership.voters()) >= state.fewestWanted,
            "C4", "log {} removed voter {} at epoch {}, before its replacement became a voter", id, gone,
            membership.epoch());
    }

    void onOrder(final int id, final int epoch)
    {
        final CatalogEntry entry = entries.get(id);
        Violation.check(entry == null || epoch <= entry.actual().epoch(), "C3",
            "an agent changed the membership of log {} at epoch {}, which the catalog has not recorded yet", id, epoch);
    }

    void onDeleted(final int id, final int node, final long digest)
    {
        final CurrentMembership membership = stateOf(id).membership;
        Violation.check(dropped.contains(id) || membership == null || !membership.isVoter(node) ||
            membership.digest(node) != digest,
            "C2", "the directory of log {} was deleted on node {}, which is still a voter", id, node);
    }

    public void onRemoved(final int node)
    {
        for (final CatalogEntry entry : entries.values())
        {
            final CurrentMembership membership = stateOf(entry.id()).membership;
            Violation.check(membership == null || !membership.isVoter(node),
                "C2", "log {} still has node {} as a voter, but that node was removed", entry.id(), node);
        }
    }
}
