// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator;

import io.synod.catalog.Catalog;
import io.synod.catalog.CatalogEntry;
import io.synod.catalog.Roll;
import io.synod.protocol.MemberSet;
import io.synod.quorum.Group;

/** Adds, removes and replaces the nodes of a {@link CatalogRun}, one at a time, and lets their disks fail. */
final class CatalogOperator
{
    private static final long STEP_NS = 100_000_000L;

    /**
     * Until a lost disk is noticed, a removal can leave two voters of which one is that disk. That is the same as
     * losing it right after the removal, which no log survives.
     */
    private static final long NOTICE_NS = 1_000_000_000L;

    private final CatalogRun run;
    private long failedNs = -NOTICE_NS;
    boolean isBusy;

    CatalogOperator(final CatalogRun run)
    {
        this.run = run;
    }

    void act()
    {
        final CatalogNode node = run.machines[run.random.between(0, CatalogRun.MAX_NODES - 1)];
        if (isBusy || run.checker.entries.isEmpty())
        {
            return;
        }
        if (!MemberSet.contains(run.nodes.members(), node.id))
        {
            admit(node);
            return;
        }
        final int choice = run.random.between(0, 4);
        if (choice < 2 && MemberSet.size(run.nodes.voters()) > 1 && run.events.nowNs() - failedNs >= NOTICE_NS)
        {
            isBusy = true;
            remove(node);
        }
        else if (choice >= 2 && isCatalogSafe())
        {
            fail(node, choice);
        }
    }

    /** Deletes some directories of a running node, unless the catalog might not survive that. */
    void damage(final CatalogNode node)
    {
        if (!isBusy && node.agent != null && !run.checker.entries.isEmpty() && isCatalogSafe())
        {
            fail(node, 2);
        }
    }

    private void fail(final CatalogNode node, final int choice)
    {
        node.crash();
        node.disk.keySet().removeIf(id -> choice != 2 || run.random.chance(0.5));
        run.hasLostDisks = true;
        failedNs = run.events.nowNs();
        run.users.forEach(user -> user.isDoomed |= isDoomed(user.name, node.id));
        if (choice == 2)
        {
            node.start();
        }
        else if (choice == 3)
        {
            admit(node);
        }
        else
        {
            isBusy = true;
            run.dead = MemberSet.with(run.dead, node.id);
            remove(node);
        }
    }

    private boolean isCatalogSafe()
    {
        final CatalogEntry entry = run.checker.entries.get(Catalog.ID);
        return entry.isSettled() && entry.actual().voters() == run.nodes.voters() &&
            MemberSet.size(intact(Catalog.ID)) == MemberSet.size(run.nodes.voters()) &&
            MemberSet.size(run.nodes.voters()) >= 3;
    }

    /** A log that loses a replica in the middle of a change may not survive either. */
    private boolean isDoomed(final String name, final int node)
    {
        return run.checker.entries.values().stream()
            .filter(entry -> entry.name().equals(name) && MemberSet.contains(entry.nodes(), node))
            .anyMatch(entry -> !entry.isSettled() ||
                MemberSet.size(intact(entry.id())) <= MemberSet.size(entry.actual().voters()) / 2);
    }

    /** The voters that have their directories, and have been admitted. */
    private long intact(final int id)
    {
        final Group group = run.checker.logs.get(id).group;
        long intact = MemberSet.EMPTY;
        for (final CatalogNode node : run.machines)
        {
            final CatalogReplica replica = node.disk.get(id);
            if (replica != null && group.isVoter(node.id) && group.digest(node.id) == replica.digest &&
                replica.local().roll().epoch() == group.epoch())
            {
                intact = MemberSet.with(intact, node.id);
            }
        }
        return intact;
    }

    private void admit(final CatalogNode node)
    {
        isBusy = true;
        final long member = MemberSet.of(node.id);
        run.dead &= ~member;
        run.nodes = new Roll(run.nodes.epoch() + 1, run.nodes.voters() & ~member, member);
        node.start();
        run.events.after(run.random.exponential(STEP_NS), () ->
        {
            run.nodes = new Roll(run.nodes.epoch() + 1, run.nodes.voters() | member, MemberSet.EMPTY);
            isBusy = false;
        });
    }

    /** Asks the first voter that knows the current list of nodes, which stands for the leader of log 0. */
    private void remove(final CatalogNode node)
    {
        for (final CatalogNode leader : run.machines)
        {
            if (leader.agent != null && run.nodes.equals(leader.nodes().roll()) &&
                leader.disk.containsKey(Catalog.ID) && leader.disk.get(Catalog.ID).replica != null)
            {
                if (!leader.agent.mayRemove(node.id))
                {
                    break;
                }
                run.checker.onRemoved(node.id);
                run.nodes = new Roll(run.nodes.epoch() + 1, MemberSet.without(run.nodes.voters(), node.id), 0);
                run.dead = MemberSet.with(run.dead, node.id);
                node.crash();
                node.disk.clear();
                isBusy = false;
                return;
            }
        }
        run.events.after(STEP_NS, () -> remove(node));
    }
}
