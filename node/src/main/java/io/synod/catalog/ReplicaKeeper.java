// SPDX-License-Identifier: Apache-2.0
package io.synod.catalog;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.synod.client.catalog.CatalogEntry;
import io.synod.client.catalog.LogNames;
import io.synod.client.catalog.Update;
import io.synod.protocol.MemberSet;

/** Opens and deletes this node's replicas as the catalog requires, and reports the missing ones. */
final class ReplicaKeeper
{
    /** The maximum number of replicas on this node that join and copy their logs at the same time. */
    static final int MAX_JOINING = 8;

    /**
     * A joining replica that is not admitted within this time stops counting towards {@link #MAX_JOINING}, because its
     * log may have no leader.
     */
    private static final long ADMISSION_NS = 3_000_000_000L;
    private static final long COPY_NS = 60_000_000_000L;
    private static final int MAX_CAUSE_LENGTH = 300;

    private final int nodeId;
    private final Replicas replicas;
    /** The replicas that are joining, with the time at which each began. */
    private final Map<Integer, Long> joining = new HashMap<>();

    ReplicaKeeper(final int nodeId, final Replicas replicas)
    {
        this.nodeId = nodeId;
        this.replicas = replicas;
    }

    /**
     * Stops counting replicas that have joined, failed or timed out, so that others can join. Call this once before
     * each series of {@link #keep} calls.
     */
    void release(final long nowNs)
    {
        joining.entrySet().removeIf(began ->
        {
            final Replicas.Local local = replicas.replica(began.getKey());
            return local == null || MemberSet.contains(local.membership().voters(), nodeId) || local.fault() != null ||
                nowNs - began.getValue() >= (local.isAdmitted() ? COPY_NS : ADMISSION_NS);
        });
    }

    /**
     * Opens, deletes or reports the replica of one log. The entry must be at least as new as the catalog was when this
     * process started.
     *
     * @param local null if the log has no directory here.
     * @return whether the log must be checked again soon.
     */
    boolean keep(final CatalogEntry entry, final Replicas.Local local, final List<Update> updates, final long nowNs)
    {
        if (entry.id() == Catalog.ID)
        {
            return confirm(entry, local, updates);
        }
        final boolean isWanted = MemberSet.contains(entry.wanted().members(), nodeId);
        if (entry.isCreating())
        {
            if (isWanted && local == null)
            {
                found(entry, updates);
            }
            else if (isWanted && local.fault() != null)
            {
                updates.add(new Update.Fail(entry.id(),
                    LogNames.printable("member " + nodeId + ": " + local.fault(), MAX_CAUSE_LENGTH)));
            }
            return isWanted;
        }
        if (local != null && (hasMovedAway(entry, local, isWanted) || isDisplaced(entry, local)))
        {
            replicas.delete(entry.id());
            return true;
        }
        if (local != null && local.isAdmitted())
        {
            return confirm(entry, local, updates);
        }
        if (isWanted)
        {
            join(entry, local, updates, nowNs);
        }
        return isWanted;
    }

    /**
     * Opens a replica as a founder (initial voter) of a new log. If this node's heap is full, makes the log's creation
     * fail instead, because the creation needs all founders.
     */
    private void found(final CatalogEntry entry, final List<Update> updates)
    {
        final String refusal = replicas.refusalOfReplica(true);
        if (refusal == null)
        {
            replicas.found(entry, entry.wanted().voters());
        }
        else
        {
            updates.add(new Update.Fail(entry.id(),
                LogNames.printable(Update.Fail.LIMIT + "member " + nodeId + ": " + refusal, MAX_CAUSE_LENGTH)));
        }
    }

    /**
     * Whether the log has moved off this node, so that the replica must be deleted. That applies even if the log is
     * about to move back here, because this node must rejoin with an empty replica. An entry that is older than the
     * replica's membership proves nothing: the replica may have become a voter since.
     */
    private boolean hasMovedAway(final CatalogEntry entry, final Replicas.Local local, final boolean isWanted)
    {
        return !MemberSet.contains(entry.actual().members(), nodeId) &&
            (local.isAdmitted() ? local.membership().epoch() <= entry.actual().epoch() : !isWanted);
    }

    /**
     * Whether the log has given this replica's place to another incarnation, which can only be a deleted one. The entry
     * still lists this node, so it does not show that the replica must join again.
     */
    private static boolean isDisplaced(final CatalogEntry entry, final Replicas.Local local)
    {
        return local.isRemoved() && local.membership().epoch() < entry.actual().epoch();
    }

    /**
     * Joins an existing log, or reports that the replica is missing or awaits admission. The node must not open the
     * replica as a founder, because that could create an empty log in place of the existing one.
     */
    private void join(
        final CatalogEntry entry, final Replicas.Local local, final List<Update> updates, final long nowNs)
    {
        final boolean isMember = MemberSet.contains(entry.actual().members(), nodeId);
        // If the replica was opened as a founder, but the log was created without it, reopen it as a joining replica. A
        // founder asks only the other founders for admission, and stops if they do not know it.
        final boolean isStranded = local != null && !local.isJoining() &&
            (local.fault() != null || entry.actual().epoch() > 1);
        if (isStranded || (local == null && joining.size() < MAX_JOINING && replicas.refusalOfReplica(false) == null))
        {
            joining.put(entry.id(), nowNs);
            replicas.join(entry);
            return;
        }
        final boolean isApplying = local != null && local.isJoining() && local.fault() == null;
        final boolean isUnreported = isApplying ? !MemberSet.contains(entry.applicants(), nodeId) :
            isMember && local == null && !MemberSet.contains(entry.absent(), nodeId);
        if (isUnreported)
        {
            updates.add(new Update.Apply(entry.id(), nodeId, true, isApplying));
        }
    }

    /** Reports that the replica is admitted, once the catalog has recorded the membership that includes it. */
    private boolean confirm(final CatalogEntry entry, final Replicas.Local local, final List<Update> updates)
    {
        final boolean isAbsent = MemberSet.contains(entry.absent(), nodeId);
        if (isAbsent && local != null && local.isAdmitted() && local.membership().epoch() <= entry.actual().epoch())
        {
            updates.add(new Update.Apply(entry.id(), nodeId, false, false));
        }
        return isAbsent;
    }
}
