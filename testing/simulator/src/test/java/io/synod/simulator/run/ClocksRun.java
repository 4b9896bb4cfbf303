// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.run;

import java.util.List;
import java.util.concurrent.TimeUnit;

import io.synod.protocol.Entry;
import io.synod.protocol.MemberSet;
import io.synod.quorum.Membership;
import io.synod.quorum.Quorum;
import io.synod.replica.Replica;
import io.synod.retention.RetentionConfig;
import io.synod.simulator.check.Violation;
import io.synod.simulator.cluster.FaultInjector;
import io.synod.simulator.cluster.RetentionLimits;
import io.synod.simulator.cluster.SimCluster;
import io.synod.simulator.cluster.SimMember;
import io.synod.simulator.cluster.SimNode;
import io.synod.simulator.cluster.SimNodes;
import io.synod.simulator.cluster.SimReport;
import io.synod.simulator.cluster.WrongClocks;
import io.synod.simulator.environment.EventQueue;
import io.synod.simulator.environment.SimJournal;
import io.synod.simulator.plan.ClientOptions;
import io.synod.simulator.plan.DiskOptions;
import io.synod.simulator.plan.Fault;
import io.synod.simulator.plan.OptionVariants;
import io.synod.simulator.plan.Shapes;
import io.synod.simulator.plan.SimOptions;
import io.synod.simulator.plan.SimRandom;

/**
 * A run of {@link SimNodes} in which the wall clocks of a minority are wrong, and are given the leadership. The nodes
 * have the main log, a named log, and a named log whose only voter is node 0. {@link WrongClocks} checks the leaders'
 * time, and E1 that no command expires early. In addition:
 * <ul>
 * <li>T3: a bare majority elects leaders after a restart, even if its clocks disagree.
 * <li>T4: each node measures how wrong its clock is.
 * <li>T5: commands still expire on every node.
 * </ul>
 */
public final class ClocksRun
{
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long MONTH_NS = TimeUnit.DAYS.toNanos(30);
    private static final long ERA_NS = 20 * SECOND_NS;
    private static final int ERAS = 2;
    private static final long AGE_NS = 15 * SECOND_NS;
    private static final long FOREVER_NS = 1L << 50;
    /** Longer than a node waits for readings, and than it remembers them. */
    private static final long SETTLE_NS = 7 * SECOND_NS;
    /** The documented bound, with the short round trips of a run without storms. */
    private static final long BOUND_NS = SECOND_NS;
    /** The same with the longest round trip that a reading may have. */
    private static final long STORMY_BOUND_NS = 9 * SECOND_NS;

    private final SimRandom random;
    /** Without storms, no link fails and at most one node is down. Only then does the one-voter log have clients. */
    private final boolean isStormy;
    private final SimOptions options;
    private final SimNodes nodes;
    private final WrongClocks clocks;
    private final long allMembers;
    private final int count;
    private long wrong;

    private ClocksRun(final long seed)
    {
        random = new SimRandom(seed, "clocks");
        isStormy = random.chance(0.7);
        final int voters = random.pick(3, 3, 3, 4, 5);
        count = voters + (random.chance(0.2) ? 1 : 0);
        allMembers = MemberSet.ofFirst(count);
        options = options(SimOptions.draw(seed), voters);
        nodes = new SimNodes(options, new EventQueue());
        clocks = new WrongClocks(nodes, random, isStormy ? STORMY_BOUND_NS : BOUND_NS);
        nodes.clocks = clocks;
        if (random.chance(0.5))
        {
            chooseWrong();
        }
        final ClientOptions client = options.clients().oneAppender();
        nodes.addLog(0, options.forLog(0, client), null, null);
        nodes.addLog(1, options.forLog(1, client), null, null).clients.areRare = true;
        nodes.addLog(2, options(options, 1).forLog(2, isStormy ? client.none() : client), null, null);
        if (isStormy)
        {
            nodes.logs.get(2).clients.finish();
        }
        final RetentionLimits limits =
            new RetentionLimits(RetentionConfig.ALL, AGE_NS, RetentionConfig.ALL);
        nodes.logs.forEach(log -> log.members.forEach(member -> member.snapshots.alter(limits)));
        nodes.all.forEach(SimNode::start);
    }

    private SimOptions options(final SimOptions drawn, final int voters)
    {
        final long votes = MemberSet.ofFirst(voters);
        final DiskOptions disks = drawn.disks();
        return new SimOptions(drawn.seed(), new Membership(1, votes, allMembers & ~votes, Quorum.majority(voters)),
            drawn.timing(), drawn.limits(), (ERAS + 1) * (ERA_NS + SETTLE_NS), isStormy ? drawn.loss() : 0,
            isStormy ? drawn.copies() : 0, 0, drawn.delayNs(), isStormy ? drawn.heavyTail() : 0, drawn.diskNs(),
            OptionVariants.withoutFaults(drawn.clients()), 0, 0, 0, 0, 1.0005, 0,
            new DiskOptions(disks.segmentLength(), disks.durability(), 0, 0, 0, disks.snapshotInterval(),
            disks.heldLength()), false);
    }

    public static SimReport run(final long seed)
    {
        final ClocksRun run = new ClocksRun(seed);
        return run.nodes.report(seed, SimRun.failureOf(run::runPhases));
    }

    private void runPhases()
    {
        nodes.events.runFor(SETTLE_NS);
        for (int era = 0; era < ERAS; era++)
        {
            if (era > 0)
            {
                // Other clocks go wrong only after the readings of the corrected ones have been forgotten.
                nodes.all.forEach(node -> clocks.set(node.memberId, 0));
                wrong = MemberSet.EMPTY;
                injectFaults(SETTLE_NS + STORMY_BOUND_NS / 2);
            }
            if (wrong == MemberSet.EMPTY)
            {
                chooseWrong();
            }
            injectFaults(ERA_NS);
        }
        nodes.network.calm(allMembers);
        if (isStormy)
        {
            restartBareMajority();
        }
        nodes.all.forEach(SimNode::mend);
        nodes.events.runFor(SETTLE_NS);
        checkSkews();
        nodes.logs.forEach(log -> log.clients.finish());
        nodes.logs.forEach(log -> new SimRun(log).converge(allMembers, nodes.events.nowNs()));
        nodes.logs.forEach(log -> log.clients.checkEnd());
        nodes.logs.forEach(log -> log.clients.leave());
        nodes.events.runFor(3 * AGE_NS);
        nodes.logs.forEach(log -> log.members.forEach(ClocksRun::checkExpired));
    }

    /** Chooses fewer than half of the voters, and all learners. */
    private void chooseWrong()
    {
        final int voters = MemberSet.size(options.membership().voters());
        wrong = options.membership().learners();
        for (int i = 0; i < (voters - 1) / 2; i++)
        {
            wrong = MemberSet.with(wrong, random.chance(0.4) ? 0 : random.between(0, voters - 1));
        }
        final long wrongByNs = anyError();
        nodes.all.stream().filter(this::isWrong).forEach(node -> clocks.set(node.memberId, wrongByNs));
    }

    private boolean isWrong(final SimNode node)
    {
        return MemberSet.contains(wrong, node.memberId);
    }

    private long anyError()
    {
        final long ns = random.pick(List.of(MONTH_NS, MONTH_NS, 60 * SECOND_NS, (isStormy ? 30 : 2) * SECOND_NS));
        return random.chance(0.6) ? ns : -ns;
    }

    private void injectFaults(final long durationNs)
    {
        final long endNs = nodes.events.nowNs() + durationNs;
        while (nodes.events.nowNs() < endNs)
        {
            final List<SimNode> suspects = nodes.all.stream().filter(this::isWrong).toList();
            final SimNode node = random.pick(suspects.isEmpty() || random.chance(0.4) ? nodes.all : suspects);
            inject(node);
            nodes.events.runFor(random.exponential(SECOND_NS));
        }
    }

    private void inject(final SimNode node)
    {
        switch (random.between(0, isStormy ? 9 : 3))
        {
            case 0 -> clocks.set(node.memberId, isWrong(node) && random.chance(0.8) ? anyError() : 0);
            case 1, 2 -> nodes.logs.forEach(log -> new FaultInjector(log)
                .inject(new Fault(0, nodes.events.nowNs(), Fault.Kind.HAND_OVER, 0, node.memberId, 0)));
            case 3 ->
            {
                if (isStormy || nodes.all.stream().allMatch(SimNode::isAlive))
                {
                    node.crash(random.exponential(2 * SECOND_NS));
                }
            }
            case 4 -> nodes.all.forEach(each -> each.crash(random.between(0L, 2 * SETTLE_NS)));
            case 5 -> node.pause(random.exponential(3 * SECOND_NS));
            case 6 -> nodes.network.shape(Shapes.ISOLATE, node.memberId);
            case 7 -> nodes.network.set(node.memberId, random.between(0, count - 1), false);
            default -> nodes.network.healAll();
        }
    }

    private void restartBareMajority()
    {
        final Membership membership = options.membership();
        long running = wrong & membership.voters();
        while (MemberSet.size(running) < membership.quorum().both())
        {
            running = MemberSet.with(running, random.between(0, MemberSet.size(membership.voters()) - 1));
        }
        for (final SimNode node : nodes.all)
        {
            node.mend();
            node.crash(MemberSet.contains(running, node.memberId) ? 0 : FOREVER_NS);
        }
        nodes.events.runFor(SETTLE_NS);
        for (final SimCluster log : nodes.logs.subList(0, 2))
        {
            // A member that copies older commands waits ten leader timeouts for an absent peer, twice at most.
            final long limitNs = nodes.events.nowNs() + ERA_NS + 20 * options.timing().leaderTimeoutNs();
            while (log.leader().isEmpty())
            {
                Violation.check(nodes.events.nowNs() < limitNs, "T3",
                    "log {} has a majority, but elected no leader in time; " + log.describe(running), log.logId);
                nodes.events.runFor(SECOND_NS / 10);
            }
        }
    }

    private void checkSkews()
    {
        for (final SimNode node : nodes.all)
        {
            final long skewNs = node.running.storage.clock().skewNs();
            Violation.check(Math.abs(skewNs - clocks.wrongByNs(node.memberId)) <= BOUND_NS, "T4",
                "node {} estimates its clock's error as {} ns, but it is {} ns", node.memberId, skewNs,
                clocks.wrongByNs(node.memberId));
        }
    }

    private static void checkExpired(final SimMember member)
    {
        final Replica replica = member.replica();
        final SimJournal journal = member.disk.journal();
        final Entry entry = new Entry();
        final long unneeded = replica.snapshots().unneededThrough(replica.decidedThrough());
        for (long slot = journal.firstSlotKept(); slot <= unneeded; slot++)
        {
            Violation.check(!journal.readHeader(slot, entry) || entry.commandCount() == 0, "T5",
                "member {} of log {} still has slot {}, whose commands have expired", member.memberId, member.logId,
                slot);
        }
    }
}
