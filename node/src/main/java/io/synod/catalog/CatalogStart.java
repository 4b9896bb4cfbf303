// SPDX-License-Identifier: Apache-2.0
package io.synod.catalog;

import io.synod.client.catalog.CatalogEntry;
import io.synod.client.catalog.LogMembership;
import io.synod.protocol.MemberSet;

/**
 * Opens this node's replica of the catalog, either as a founder (initial voter) or to join an existing catalog. The
 * founders are the voters of log 0, the main log. All founders must take part in creating the catalog, so no second one
 * can be created while any founder has the first. Every other node joins.
 */
final class CatalogStart
{
    /**
     * The minimum time before a replica that is not yet admitted is reopened. It is reopened in order to join instead
     * of founding, or because the set of founders has changed.
     */
    private static final long REOPEN_INTERVAL_NS = 2_000_000_000L;

    private final int nodeId;
    private final Replicas replicas;
    private final Repairer repairer;
    private final CatalogEntry entry = new Catalog().entry(Catalog.ID);
    private boolean isKnownToExist;
    private boolean hasOpened;
    private long openedNs;

    CatalogStart(final int nodeId, final Replicas replicas, final Repairer repairer)
    {
        this.nodeId = nodeId;
        this.replicas = replicas;
        this.repairer = repairer;
    }

    /** Called when the catalog has responded, which proves that it exists. */
    void onExists()
    {
        isKnownToExist = true;
    }

    /** {@code local} is the catalog's replica, or null if there is none. */
    void work(final LogMembership nodes, final Replicas.Local local, final long nowNs)
    {
        if (!MemberSet.contains(nodes.members(), nodeId) || (local != null && local.isBusy()))
        {
            return;
        }
        if (repairer.isDamaged(entry))
        {
            isKnownToExist |= repairer.replace(entry);
            return;
        }
        if (local != null && local.isAdmitted())
        {
            isKnownToExist = true;
            if (local.isRemoved())
            {
                // The catalog's leader removed this node, based on an outdated list of nodes.
                replicas.delete(Catalog.ID);
            }
            return;
        }
        // Join after a failure, because a founder's replica fails when it meets a catalog created without it.
        final boolean hasFailed = local != null && local.fault() != null;
        final boolean isJoining = isKnownToExist || hasFailed || !MemberSet.contains(nodes.voters(), nodeId) ||
            replicas.ids().stream().anyMatch(id -> id != Catalog.ID);
        final boolean isAsPlanned = local != null && !hasFailed && local.isJoining() == isJoining &&
            (isJoining || local.founders() == nodes.voters());
        if (isAsPlanned || (hasOpened && nowNs - openedNs < REOPEN_INTERVAL_NS))
        {
            return;
        }
        hasOpened = true;
        openedNs = nowNs;
        if (isJoining)
        {
            replicas.join(entry);
        }
        else
        {
            replicas.found(entry, nodes.voters());
        }
    }
}
