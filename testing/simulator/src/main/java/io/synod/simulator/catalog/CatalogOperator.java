// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.catalog;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

import io.synod.catalog.Catalog;
import io.synod.client.catalog.CatalogEntry;
import io.synod.protocol.MemberSet;
import io.synod.quorum.CurrentMembership;
import io.synod.simulator.cluster.SimDisk;
import io.synod.transport.client.MemberChange;
import io.synod.transport.client.MemberOrder;

/** Simulates an operator who adds, removes and replaces nodes, one at a time. Also injects disk failures. */
public final class CatalogOperator
{
    private static final long STEP_NS = 50_000_000L;
    /**
     * How long the operator takes to notice a lost disk. No node is removed during this time. A removal could leave a
     * log with two voters, one of which has lost its disk, and the log would then have no majority.
     */
    private static final long NOTICE_NS = 1_000_000_000L;

    /** The names of the logs that may have lost their majority. */
    final Set<String> doomed = new HashSet<>();
    public boolean isBusy;
    boolean hasLostDisks;

    private final WholeNodes whole;
    private long failedNs = -NOTICE_NS;

    CatalogOperator(final WholeNodes whole)
    {
        this.whole = whole;
    }

    public void act()
    {
        final CatalogNode node = whole.random.pick(whole.machines);
        if (isBusy || whole.checker.entries.isEmpty())
        {
            return;
        }
        if (!whole.membership().isMember(node.id))
        {
            admit(node);
            return;
        }
        final int choice = whole.random.between(0, 4);
        final boolean mayShrink = MemberSet.size(whole.membership().voters()) > (whole.settings.mayLoseLogs() ? 1 : 3);
        if (choice < 2 && mayShrink && whole.events.nowNs() - failedNs >= NOTICE_NS)
        {
            remove(node);
        }
        else if (choice == 2)
        {
            damage(node);
        }
        else if (choice > 2 && mayLoseDisk(node))
        {
            node.erase();
            onLoss(node);
            final Consumer<CatalogNode> next = choice == 4 && mayShrink ? this::remove : this::admit;
            next.accept(node);
        }
    }

    /** Restarts a node with an empty disk, even if that destroys logs. */
    public void replace(final CatalogNode node)
    {
        node.erase();
        onLoss(node);
        admit(node);
    }

    /** Sometimes injects a fault just as a replica starts. Random faults would seldom hit those few milliseconds. */
    void onOpened(final CatalogNode node)
    {
        if (drawTargetedFault(0.05))
        {
            whole.events.after(whole.random.exponential(STEP_NS),
                whole.random.chance(0.5) ? () -> damage(node) : () -> strike(node.id));
        }
    }

    /** Decides at random whether to inject a fault at a critical moment. Only runs allowed to lose logs do so. */
    private boolean drawTargetedFault(final double probability)
    {
        return !whole.isHealed && whole.settings.mayLoseLogs() && whole.random.chance(probability);
    }

    public void strike(final int nodeId)
    {
        final long durationNs = whole.random.exponential(2 * WholeNodes.SECOND_NS);
        final NodeFaults faults = whole.faults();
        switch (whole.isHealed ? -1 : whole.random.between(0, 8))
        {
            case 0, 1, 2 -> faults.crash(nodeId, durationNs);
            case 3, 4, 5 -> faults.stallCatalog(nodeId, durationNs);
            case 6, 7 -> faults.cut(nodeId, durationNs);
            case 8 -> faults.pause(nodeId, durationNs / 2);
            default ->
            {
                // The faults are over.
            }
        }
    }

    private void damage(final CatalogNode node)
    {
        if (!isBusy && !whole.isHealed && node.isRunning() && mayLoseDisk(node))
        {
            loseDirectories(node, node.ids().stream().filter(id -> whole.random.chance(0.5)).toList());
        }
    }

    private void loseDirectories(final CatalogNode node, final List<Integer> logIds)
    {
        if (whole.hasRepairs && whole.random.chance(0.7))
        {
            node.damage(logIds);
        }
        else
        {
            node.lose(logIds);
        }
        onLoss(node);
    }

    /** Takes down most replicas of one log. Some are lost or damaged, and others return when their nodes restart. */
    public void wreck()
    {
        final List<CatalogEntry> logs = whole.checker.entries.values().stream()
            .filter(entry -> entry.id() != Catalog.ID && entry.isSettled()).toList();
        if (logs.isEmpty() || whole.isHealed)
        {
            return;
        }
        final int id = whole.random.pick(logs).id();
        for (final CatalogNode node : whole.machines)
        {
            if (node.isRunning() && node.ids().contains(id) && whole.random.chance(0.6))
            {
                if (whole.random.chance(0.4))
                {
                    whole.faults().crash(node.id, whole.random.between(3, 8) * WholeNodes.SECOND_NS);
                }
                else
                {
                    loseDirectories(node, List.of(id));
                }
            }
        }
    }

    public void onLoss(final CatalogNode node)
    {
        hasLostDisks = true;
        failedNs = whole.events.nowNs();
        whole.checker.entries.values().stream()
            .filter(entry -> entry.id() != Catalog.ID && isAtRisk(entry, node.id, intact(entry.id())))
            .forEach(entry -> doomed.add(entry.name()));
    }

    /**
     * Whether the node's disk may be lost now. The main log and the catalog must always survive. Other logs must
     * survive too, unless this run is allowed to lose logs.
     */
    public boolean mayLoseDisk(final CatalogNode node)
    {
        final CatalogEntry catalog = whole.checker.entries.get(Catalog.ID);
        final long voters = whole.membership().voters();
        return catalog != null && catalog.isSettled() && catalog.actual().voters() == voters &&
            MemberSet.size(voters) >= 3 && intact(Catalog.ID) == voters && intact(WholeNodes.MAIN_LOG) == voters &&
            (whole.settings.mayLoseLogs() || whole.checker.entries.values().stream()
            .noneMatch(entry -> isAtRisk(entry, node.id, MemberSet.without(intact(entry.id()), node.id))));
    }

    /** Whether a node's loss may destroy a log: too few voters stay intact, or its membership is changing. */
    private static boolean isAtRisk(final CatalogEntry entry, final int node, final long intact)
    {
        return MemberSet.contains(entry.nodes(), node) &&
            (!entry.isSettled() || MemberSet.size(intact) <= MemberSet.size(entry.actual().voters()) / 2);
    }

    boolean hasMajority(final int id)
    {
        return MemberSet.size(intact(id)) > MemberSet.size(whole.checker.entries.get(id).actual().voters()) / 2;
    }

    /** The voters that still have their directories, and have durably stored the current membership. */
    private long intact(final int id)
    {
        final CurrentMembership membership = whole.checker.membershipOf(id);
        long intact = MemberSet.EMPTY;
        for (final CatalogNode node : whole.machines)
        {
            final SimDisk disk = node.node.disks.find(id);
            if (disk != null && disk.member != null && !disk.isLost && membership != null &&
                membership.isVoter(node.id) && membership.digest(node.id) == disk.digest() &&
                disk.member.storedEpoch() == membership.epoch())
            {
                intact = MemberSet.with(intact, node.id);
            }
        }
        return intact;
    }

    private void admit(final CatalogNode node)
    {
        isBusy = true;
        if (drawTargetedFault(0.3))
        {
            leader().ifPresent(this::stall);
        }
        node.install(MemberSet.EMPTY);
        promote(node);
    }

    private void promote(final CatalogNode node)
    {
        final long digest = node.node.disks.find(WholeNodes.MAIN_LOG).digest();
        final boolean isAdmitted = whole.log(WholeNodes.MAIN_LOG).chosen.names(node.id, digest);
        if (isAdmitted && whole.membership().isVoter(node.id))
        {
            isBusy = false;
            if (drawTargetedFault(0.5))
            {
                removeSoon(whole.random.chance(0.6) ? node : leader().orElse(node));
            }
            return;
        }
        final MemberChange change = isAdmitted ? MemberChange.PROMOTE : MemberChange.ADMIT_LEARNER;
        leader().ifPresent(leader -> order(leader, change, node.id));
        whole.events.after(STEP_NS, () -> promote(node));
    }

    /** Stalls the node's agent, so that it misses the next changes to the list of nodes. */
    private void stall(final CatalogNode node)
    {
        node.stall(true, whole.random.between(WholeNodes.SECOND_NS / 2, 2 * WholeNodes.SECOND_NS));
    }

    /** Removes a node while the catalog is still admitting the most recently added node. */
    private void removeSoon(final CatalogNode node)
    {
        isBusy = true;
        final long noticeNs = Math.max(0, failedNs + NOTICE_NS - whole.events.nowNs());
        whole.events.after(noticeNs + whole.random.exponential(4 * STEP_NS), () -> remove(node));
    }

    /**
     * Removes a node, and shuts it down once all remaining voters have stored the new membership. Often a new node then
     * joins at once under the same id.
     */
    public void remove(final CatalogNode node)
    {
        isBusy = true;
        final long voters = whole.membership().voters();
        if (!whole.membership().isMember(node.id) && intact(WholeNodes.MAIN_LOG) == voters)
        {
            node.erase();
            isBusy = false;
            if (drawTargetedFault(0.5))
            {
                admit(node);
            }
            return;
        }
        leader().filter(leader -> whole.membership().isMember(node.id) && leader.mayRemove(node.id)).ifPresent(leader ->
        {
            whole.checker.onRemoved(node.id);
            if (drawTargetedFault(0.4))
            {
                // Stall the agent of the leader, or of a former leader that may have been asked for this removal.
                final CatalogNode asked = whole.random.pick(whole.machines);
                final boolean isWaiting = asked.isRunning() && !asked.mayRemove(node.id);
                stall(isWaiting ? asked : leader);
            }
            final boolean isSelf = leader.id == node.id;
            order(leader, isSelf ? MemberChange.TRANSFER : MemberChange.REMOVE,
                isSelf ? MemberSet.first(MemberSet.without(voters, node.id)) : node.id);
        });
        whole.events.after(STEP_NS, () -> remove(node));
    }

    private Optional<CatalogNode> leader()
    {
        return whole.log(WholeNodes.MAIN_LOG).leader()
            .filter(member -> member.storedEpoch() == whole.membership().epoch())
            .map(member -> whole.machines.get(member.memberId));
    }

    private void order(final CatalogNode leader, final MemberChange change, final int nodeId)
    {
        leader.node.running.core.main().member().control()
            .change(whole.membership().epoch(), new MemberOrder(change, nodeId));
    }
}
