// SPDX-License-Identifier: Apache-2.0
package io.synod.catalog;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

import io.synod.client.catalog.CatalogEntry;
import io.synod.client.catalog.Update;
import io.synod.protocol.MemberSet;

/**
 * Repairs this node's damaged replicas. It renames a damaged directory (<i>sets it aside</i>), so that the replica is
 * copied again from its peers as if it were lost. The renamed directory is deleted later.
 */
final class Repairer
{
    /** How long a log must have had all its replicas before a directory that was set aside is deleted. */
    static final long KEEP_NS = TimeUnit.DAYS.toNanos(1);

    private final int nodeId;
    private final Salvage salvage;
    /**
     * The logs whose replica was replaced. This happens at most once per log until the process restarts, so that a
     * failing disk does not cause endless copying.
     */
    private final Set<Integer> replaced = new HashSet<>();
    private final Map<Integer, Long> settledNs = new HashMap<>();

    Repairer(final int nodeId, final Salvage salvage)
    {
        this.nodeId = nodeId;
        this.salvage = salvage;
    }

    /** Advances the repair of a named log. Returns false if it has no damaged replica here. */
    boolean repair(final CatalogEntry entry, final List<Update> updates)
    {
        if (entry.isCreating() || !isDamaged(entry))
        {
            return false;
        }
        if (!MemberSet.contains(entry.nodes(), nodeId))
        {
            // Set the replica aside instead of deleting it. If the log was recovered from another replica, this one may
            // have commands that the other lacked.
            salvage.setAside(entry.id(), "is damaged, and the log has moved to other members");
        }
        else if (!MemberSet.contains(entry.absent() & ~entry.applicants(), nodeId))
        {
            updates.add(new Update.Apply(entry.id(), nodeId, true, false));
        }
        else if (MemberSet.contains(entry.wanted().members(), nodeId))
        {
            replace(entry);
        }
        return true;
    }

    boolean isDamaged(final CatalogEntry entry)
    {
        return salvage.isDamaged(entry.id());
    }

    /** Sets a damaged replica aside only if the log works without it. Otherwise it may be the best remaining copy. */
    boolean replace(final CatalogEntry entry)
    {
        final boolean isDue = !replaced.contains(entry.id()) && salvage.isServing(entry);
        if (isDue)
        {
            replaced.add(entry.id());
            salvage.setAside(entry.id(), "is damaged, and is being replaced from the other replicas");
        }
        return isDue;
    }

    /** Deletes the directories that were set aside and are no longer needed. Call this about once a second. */
    void discardLeftovers(final Catalog catalog, final long nowNs)
    {
        final Collection<Integer> leftovers = salvage.leftovers();
        settledNs.keySet().retainAll(leftovers);
        for (final int id : leftovers)
        {
            final CatalogEntry entry = catalog.entry(id);
            if (entry == null || !entry.isSettled() || !settledNs.containsKey(id))
            {
                settledNs.put(id, nowNs);
            }
            if (catalog.isDropped(id) || nowNs - settledNs.get(id) >= KEEP_NS)
            {
                salvage.discardLeftovers(id);
            }
        }
    }
}
