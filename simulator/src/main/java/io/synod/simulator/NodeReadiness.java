// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

import io.synod.catalog.Catalog;
import io.synod.catalog.ReplicaCheck;
import io.synod.protocol.MemberSet;

/**
 * The readiness probe of a {@link CatalogNode}, from the node's start until it crashes. It combines the production
 * {@link ReplicaCheck} with a model of how the main log and the catalog catch up after a start.
 */
final class NodeReadiness
{
    private final WholeNodes whole;
    private final CatalogNode node;
    private final ReplicaCheck check;
    /**
     * For each log id, the slot that this node must reach to have caught up: the leader's last slot when this process
     * first saw a leader.
     */
    private final Map<Integer, Long> goals = new HashMap<>();
    private final Set<Integer> caughtUp = new HashSet<>();

    NodeReadiness(final WholeNodes whole, final CatalogNode node)
    {
        this.whole = whole;
        this.node = node;
        check = new ReplicaCheck(node.id, node);
    }

    /** Called when the catalog's replica is opened, after which it replays its log from the start. */
    void onCatalogOpened()
    {
        goals.remove(Catalog.ID);
        caughtUp.remove(Catalog.ID);
    }

    /** Returns why the node is not ready; empty if it is ready. */
    String look(final Catalog catalog, final long nowNs)
    {
        final boolean hasMainLog =
            MemberSet.contains(node.nodes().membership().voters(), node.id) && hasCaughtUp(WholeNodes.MAIN_LOG);
        final boolean isCurrent =
            hasMainLog && hasCaughtUp(Catalog.ID) && catalog.entry(Catalog.ID).actual().epoch() > 0;
        final String pending = check.check(catalog, isCurrent, hasLeader(Catalog.ID), nowNs).unreadiness();
        return hasMainLog ? pending : "the main log has not caught up";
    }

    private boolean hasLeader(final int logId)
    {
        final CatalogReplica replica = node.directories.get(logId);
        return replica != null && replica.isRunning() && whole.hasLeader(logId);
    }

    private boolean hasCaughtUp(final int logId)
    {
        if (hasLeader(logId))
        {
            final SimCluster log = whole.log(logId);
            final long goal =
                goals.computeIfAbsent(logId, key -> log.leader().orElseThrow().replica().view().acceptedThrough());
            final long reached = logId == Catalog.ID ? node.directories.get(logId).appliedThrough() :
                log.member(node.id).replica().decidedThrough();
            if (reached >= goal)
            {
                caughtUp.add(logId);
            }
        }
        return caughtUp.contains(logId);
    }
}
