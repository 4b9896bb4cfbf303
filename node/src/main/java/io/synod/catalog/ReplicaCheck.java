// SPDX-License-Identifier: Apache-2.0
package io.synod.catalog;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.synod.client.catalog.CatalogEntry;
import io.synod.protocol.MemberSet;
import io.synod.transport.client.LogNote;

/**
 * Compares a node's replicas with the catalog to decide whether the node is ready, so that a rolling restart may stop
 * the next node. A node is ready when it has a current catalog, and votes in every log that depends on it.
 * <p>
 * A log that has lost its majority is ignored after 30 seconds: waiting cannot help it, and it must not block the
 * restarts of a cluster whose other logs are healthy. One thread calls {@link #check}.
 */
public final class ReplicaCheck
{
    static final long TIMEOUT_NS = 30_000_000_000L;

    /**
     * The result of one check.
     *
     * @param notes       the logs without a majority, and those whose replica this node lacks.
     * @param unreadiness why the node is not ready, without names of logs; empty if it is ready.
     */
    public record Result(List<LogNote> notes, String unreadiness)
    {
    }

    private final int nodeId;
    private final Replicas replicas;
    /** The logs that had a directory at startup. */
    private final Set<Integer> stored;
    /**
     * The logs that readiness depends on: those that relied on this node at startup, and those in which it has voted
     * since. A replica that is newly placed here is left out until it votes, so that it does not make a serving node
     * unready.
     */
    private final Set<Integer> expected = new HashSet<>();
    private Set<Integer> lackingBefore = Set.of();
    private Map<Integer, Long> stuckSinceNs = Map.of();
    private boolean hasBeenReady;

    /** Call this when the stored replicas have been opened, and before the agent opens others. */
    public ReplicaCheck(final int nodeId, final Replicas replicas)
    {
        this.nodeId = nodeId;
        this.replicas = replicas;
        stored = Set.copyOf(replicas.ids());
    }

    /**
     * @param isCurrent whether log 0 and this copy of the catalog have caught up with their leaders since they opened.
     * @param hasLeader whether this node's replica of the catalog knows a leader.
     */
    public Result check(final Catalog catalog, final boolean isCurrent, final boolean hasLeader, final long nowNs)
    {
        final Replicas.Local nodes = replicas.nodes();
        final List<LogNote> notes = new ArrayList<>();
        final Map<Integer, Long> hopeless = new HashMap<>();
        final Set<Integer> lacking = new HashSet<>();
        final Set<Integer> required = new HashSet<>();
        int awaited = 0;
        for (final CatalogEntry entry : catalog.entries())
        {
            final int id = entry.id();
            final Replicas.Local local = replicas.replica(id);
            final boolean isRequired =
                isCurrent && isRequired(entry, local, nodes.membership().voters() & ~catalog.draining());
            final String problem = isRequired && !isOnlyBusy(id, local) ? problemOf(entry, local) : null;
            final long lost = entry.actual().voters() &
                (entry.absent() | (problem == null || isAdmitted(local) ? MemberSet.EMPTY : MemberSet.of(nodeId)));
            final boolean hasMajority = hasMajority(entry, nodes.heard() & ~lost);
            if (isRequired && required.add(id) && (!hasBeenReady || problem == null || id == Catalog.ID))
            {
                expected.add(id);
            }
            if (id != Catalog.ID && !hasMajority(entry, nodes.heard() & ~entry.absent()))
            {
                notes.add(noMajority(entry, nodes.heard()));
            }
            else if (problem != null && (expected.contains(id) || lackingBefore.contains(id)))
            {
                notes.add(new LogNote(LogNote.Kind.MISSING, entry.name(), problem, 0));
            }
            if (problem != null && lacking.add(id) && expected.contains(id))
            {
                final boolean isHopeless = !hasMajority || cannotOpen(entry, local);
                awaited += isHopeless && hasLasted(id, hopeless, nowNs) ? 0 : 1;
            }
        }
        final Result result = isCurrent ? conclude(notes, required, awaited) :
            withoutCatalog(notes, isCatalogHopeless(nodes, hasLeader) && hasLasted(Catalog.ID, hopeless, nowNs));
        lackingBefore = lacking;
        stuckSinceNs = hopeless;
        return result;
    }

    private Result conclude(final List<LogNote> notes, final Set<Integer> required, final int awaited)
    {
        expected.retainAll(required);
        hasBeenReady |= awaited == 0;
        return new Result(notes, awaited == 0 ? "" :
            "the member does not have its replicas of " + awaited + (awaited == 1 ? " named log" : " named logs") +
            " yet");
    }

    private Result withoutCatalog(final List<LogNote> notes, final boolean isExcused)
    {
        final boolean hasReplica = isAdmitted(replicas.replica(Catalog.ID));
        notes.add(new LogNote(hasReplica ? LogNote.Kind.BEHIND : LogNote.Kind.MISSING, Catalog.NAME,
            "the member has not learned yet which replicas it should have", 0));
        return new Result(notes, isExcused ? "" : "the member does not have a current catalog of named logs yet");
    }

    /**
     * Whether this node cannot get a current catalog by waiting, and so may be reported as ready after the timeout.
     * <p>
     * Returns false if this node is a voter and has lost its replica of the catalog. Without the catalog, the node
     * cannot know which other replicas it has lost.
     * <p>
     * Returns true if this node is a founder (initial voter) of a catalog that does not exist yet. The catalog is
     * created only once all members have restarted with the option {@code namedLogs}, so a founder must not block those
     * restarts.
     */
    private boolean isCatalogHopeless(final Replicas.Local nodes, final boolean hasLeader)
    {
        final Replicas.Local own = replicas.replica(Catalog.ID);
        return !hasLeader && own != null && !own.isBusy() && (own.isAdmitted() ||
            (!own.isJoining() && own.fault() == null) || !MemberSet.contains(nodes.membership().voters(), nodeId));
    }

    private boolean hasLasted(final int id, final Map<Integer, Long> hopeless, final long nowNs)
    {
        hopeless.put(id, stuckSinceNs.getOrDefault(id, nowNs));
        return nowNs - hopeless.get(id) >= TIMEOUT_NS;
    }

    /**
     * Whether a log relies on this node. A log that is merely moving here does not, because it still has all its voters
     * on other nodes.
     */
    private boolean isRequired(final CatalogEntry entry, final Replicas.Local local, final long eligible)
    {
        final long actual = entry.actual().voters();
        final long wanted = entry.wanted().voters();
        if (entry.id() == Catalog.ID)
        {
            return MemberSet.contains(eligible, nodeId);
        }
        if (MemberSet.contains(actual, nodeId))
        {
            return MemberSet.contains(wanted, nodeId) || !isAdmitted(local);
        }
        return !entry.isCreating() && MemberSet.contains(wanted, nodeId) &&
            MemberSet.size(actual) < MemberSet.size(wanted);
    }

    /** Whether a voting replica is busy only because it is storing new options. */
    private boolean isOnlyBusy(final int id, final Replicas.Local local)
    {
        return local != null && local.isBusy() && expected.contains(id) && !lackingBefore.contains(id);
    }

    private static boolean isAdmitted(final Replicas.Local local)
    {
        return local != null && local.isAdmitted();
    }

    /**
     * Returns why the replica does not vote, or null if it votes. Also returns null if it voted until its state machine
     * failed, because all of the log's replicas might have that same fault, and then no node would be ready.
     */
    private String problemOf(final CatalogEntry entry, final Replicas.Local local)
    {
        if (local == null || local.isBusy())
        {
            return local == null ? "it waits for its turn to copy the log" : "its replica is opening";
        }
        if (!local.isAdmitted())
        {
            return local.fault() == null ? "it waits to be admitted by the log's leader" : local.fault();
        }
        final long voters = local.membership().voters() & entry.actual().voters() & ~entry.absent();
        return MemberSet.contains(voters, nodeId) ? null : "it is copying the log";
    }

    /**
     * Whether a replica that existed at startup has failed and is not being replaced. One possible cause is an unknown
     * kind of state machine.
     */
    private boolean cannotOpen(final CatalogEntry entry, final Replicas.Local local)
    {
        return local != null && local.fault() != null && stored.contains(entry.id()) &&
            !MemberSet.contains(entry.absent(), nodeId);
    }

    private static boolean hasMajority(final CatalogEntry entry, final long usable)
    {
        final long voters = entry.actual().voters();
        return voters == MemberSet.EMPTY || 2 * MemberSet.size(voters & usable) > MemberSet.size(voters);
    }

    private static LogNote noMajority(final CatalogEntry entry, final long heard)
    {
        final long voters = entry.actual().voters();
        final long lost = voters & entry.absent();
        final long silent = voters & ~heard & ~lost;
        return new LogNote(LogNote.Kind.NO_MAJORITY, entry.name(), "replicas on " + MemberSet.toString(voters) +
            (silent == MemberSet.EMPTY ? "" : "; unreachable: " + MemberSet.toString(silent)) +
            (lost == MemberSet.EMPTY ? "" : "; lost or damaged: " + MemberSet.toString(lost)), 0);
    }
}
