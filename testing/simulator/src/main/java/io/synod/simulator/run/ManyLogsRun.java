// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.run;

import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

import io.synod.logs.SleepingTask;
import io.synod.protocol.MemberSet;
import io.synod.simulator.cluster.FaultInjector;
import io.synod.simulator.cluster.SimCluster;
import io.synod.simulator.cluster.SimMember;
import io.synod.simulator.cluster.SimNode;
import io.synod.simulator.cluster.SimNodes;
import io.synod.simulator.cluster.SimReport;
import io.synod.simulator.environment.EventQueue;
import io.synod.simulator.plan.ClientOptions;
import io.synod.simulator.plan.DiskOptions;
import io.synod.simulator.plan.Fault;
import io.synod.simulator.plan.FaultPlan;
import io.synod.simulator.plan.SimOptions;
import io.synod.simulator.plan.SimRandom;

/**
 * A run of {@link SimNodes} that tests idle logs. Their replicas sleep, while their nodes exchange shared heartbeats
 * (pulses) on their behalf. The run creates three logs directly, without the catalog and with arbitrary quorums: a busy
 * log, one that is used now and then, and one that no client uses.
 * <p>
 * The first phase has all the faults of {@link SimRun}. Then the clients leave, and faults are injected one at a time
 * into the sleeping logs. {@link IdleChecks} has the additional checks.
 */
public final class ManyLogsRun
{
    private static final int ROUNDS = 3;
    private static final int MAX_NODES = 5;
    private static final int BURST = 70;
    private static final long FOREVER_NS = 1L << 50;
    private static final Set<Fault.Kind> SHARED_FAULTS = Set.of(
        Fault.Kind.PAUSE, Fault.Kind.CLOCK_STEP, Fault.Kind.CUT_ONE_WAY, Fault.Kind.CUT, Fault.Kind.CUT_LEADER,
        Fault.Kind.SHAPE, Fault.Kind.HEAL, Fault.Kind.HEAL_ALL, Fault.Kind.FLAP);

    private final SimOptions options;
    private final SimNodes nodes;
    private final SimRandom random;
    private final SimCluster main;
    private final IdleChecks checks;
    private final long allMembers;

    /** Null if the retention is not altered in this run. */
    private final RetentionSteps retention;

    private ManyLogsRun(final long seed, final boolean isAltering, final Consumer<String> lines)
    {
        options = isAltering ? truncating(options(seed)) : options(seed);
        random = new SimRandom(seed, "many logs");
        nodes = new SimNodes(options, new EventQueue());
        checks = new IdleChecks(options, nodes);
        allMembers = options.membership().members();
        final List<ClientOptions> clients =
            List.of(options.clients(), options.clients().oneAppender(), options.clients().none());
        // Keep only a share of the faults. Logs can then sleep between faults, and a later fault is less likely to hide
        // a bug.
        final double share = random.pick(100, 30, 10) / 100.0;
        for (final ClientOptions ofLog : clients)
        {
            final int logId = nodes.logs.size() + 1;
            final SimCluster log = nodes.addLog(logId, options.forLog(logId, ofLog), null, lines);
            planFaults(log, logId == 1, share);
        }
        nodes.logs.get(1).clients.areRare = true;
        nodes.logs.get(2).clients.finish();
        retention = isAltering ? new RetentionSteps(options, nodes) : null;
        // The main log only lists the nodes.
        main = new SimCluster(options.forLog(0, options.clients().none()), null, nodes, 0, null);
        main.clients.finish();
        nodes.all.forEach(SimNode::start);
    }

    /**
     * Returns options with truncation enabled, so that the simulated clients expect it. The clocks are right,
     * because wrong ones delay expiry; {@code ClocksRun} has those.
     */
    private static SimOptions truncating(final SimOptions drawn)
    {
        final DiskOptions disks = drawn.disks();
        return drawn.withTimeServer().withDisks(new DiskOptions(
            disks.segmentLength(), disks.durability(), 0, 0, 0, disks.snapshotInterval(), disks.heldLength()));
    }

    /**
     * Draws options with 2 to {@code MAX_NODES} members. Named logs have few replicas, and the cost of a run is
     * quadratic in their number.
     */
    private static SimOptions options(final long seed)
    {
        long next = seed;
        while (SimOptions.draw(next).memberCount() > MAX_NODES || SimOptions.draw(next).memberCount() == 1)
        {
            next += 1L << 52;
        }
        // Rot needs files of full length, which named logs do not have.
        return SimOptions.draw(next).withDisks(SimOptions.draw(next).disks().withoutRot());
    }

    public static SimReport run(final long seed)
    {
        return run(seed, false, null);
    }

    /**
     * Runs a seed. With {@code isAltering}, an operator changes the retention of the logs. {@code lines} receives the
     * trace, unless it is null.
     */
    static SimReport run(final long seed, final boolean isAltering, final Consumer<String> lines)
    {
        final ManyLogsRun run = new ManyLogsRun(seed, isAltering, lines);
        return run.nodes.report(seed, SimRun.failureOf(run::runPhases));
    }

    /** Schedules a log's faults. Faults of whole nodes or their links are taken only from the first log's plan. */
    private void planFaults(final SimCluster log, final boolean isFirst, final double share)
    {
        final FaultInjector injector = new FaultInjector(log);
        for (final Fault fault : FaultPlan.draw(log.options, number -> random.chance(share)))
        {
            if (isFirst && fault.kind() == Fault.Kind.CRASH)
            {
                nodes.events.after(fault.timeNs(), () -> nodes.all.get(fault.member()).crash(fault.amount()));
            }
            else if (isFirst && fault.kind() == Fault.Kind.CRASH_ALL)
            {
                nodes.events.after(fault.timeNs(), () -> nodes.all.forEach(node -> node.crash(fault.amount())));
            }
            else if (isFirst ? fault.kind() != Fault.Kind.CLOCK_STEP || !options.hasTimeServer() :
                !SHARED_FAULTS.contains(fault.kind()))
            {
                nodes.events.after(fault.timeNs(), () -> injector.inject(fault));
            }
        }
        for (int i = log.options.hasReads() ? 20 * options.memberCount() : 0; i > 0; i--)
        {
            final int memberId = i % options.memberCount();
            nodes.events.after(random.between(0L, options.safetyNs()), () -> log.member(memberId).read());
        }
    }

    private void runPhases()
    {
        nodes.events.runFor(options.safetyNs());
        nodes.network.calm(allMembers);
        nodes.all.forEach(SimNode::mend);
        for (final SimCluster log : nodes.logs)
        {
            log.members.forEach(SimMember::mend);
            log.clients.finish();
        }
        final long healedNs = nodes.events.nowNs();
        nodes.logs.forEach(log -> new SimRun(log).awaitLeader(allMembers, healedNs));
        nodes.logs.forEach(log -> new SimRun(log).converge(allMembers, healedNs));
        nodes.logs.forEach(log -> log.clients.checkEnd());
        checks.keepSessions();
        nodes.logs.forEach(log -> log.clients.leave());
        if (retention != null)
        {
            retention.emptyIdleLogs(checks, allMembers);
        }
        checks.awaitSleep(allMembers);
        for (int i = 0; i < ROUNDS; i++)
        {
            final SimCluster log = random.pick(nodes.logs);
            if (log.leader().isEmpty())
            {
                // A log that cannot sleep may be in the middle of a handover.
                checks.awaitLeader(log, allMembers);
            }
            final SimMember leader = log.leader().orElseThrow();
            injectFault(log, random.chance(0.7) ? leader : log.member(random.between(0, options.memberCount() - 1)));
            checks.awaitLeaders(allMembers);
            if (random.chance(0.3))
            {
                // Propose a new membership with the same members. The leader then restarts replication, and must fall
                // asleep again although no further entry follows.
                log.operator.renew();
            }
            checks.awaitSleep(allMembers);
        }
        if (retention == null && random.chance(0.3))
        {
            new Starvation(options, nodes, random).run(checks, main);
        }
    }

    private void injectFault(final SimCluster log, final SimMember member)
    {
        final SimNode node = nodes.all.get(member.memberId);
        final long others = MemberSet.without(allMembers, member.memberId);
        switch (random.between(0, 5))
        {
            case 0, 1 ->
            {
                node.crash(FOREVER_NS);
                checks.awaitNotice(member.memberId);
                checks.awaitLeaders(others);
                checks.awaitSleep(others);
                node.mend();
            }
            case 2 -> cutOff(member.memberId, others);
            case 3 ->
            {
                final SleepingTask task = member.isAlive() ? member.task() : null;
                member.crash(FOREVER_NS);
                if (task != null)
                {
                    // The replica's own revocation, which its next step would make, must precede the others.
                    task.onStopped();
                }
                revokeMany(member.memberId, random.pick(0, BURST));
                checks.awaitLeader(log, others);
                member.mend();
            }
            case 4 -> checks.keepLeaders(() -> revokeMany(member.memberId, random.pick(1, BURST)));
            default ->
            {
                // All nodes pause together. This must cause no election: no node may blame its peers for its own pause.
                checks.keepLeaders(() -> nodes.all.forEach(each -> each.pause(3 * options.timing().leaderTimeoutNs())));
            }
        }
    }

    private void cutOff(final int memberId, final long others)
    {
        final int directions = random.between(1, 3);
        for (int peer = 0; peer < options.memberCount(); peer++)
        {
            nodes.network.set(peer, memberId, (directions & 1) == 0);
            nodes.network.set(memberId, peer, (directions & 2) == 0);
        }
        checks.awaitLeaders(others);
        nodes.network.healAll();
    }

    /**
     * Revokes heartbeats {@code count} times on a node, as when many logs are dropped at once. While a log sleeps, each
     * pulse of the node counts as a repeat of that log's last heartbeat, until the heartbeat is revoked. If there are
     * more revocations than one pulse can list, the peers must distrust the heartbeats of all logs.
     */
    private void revokeMany(final int memberId, final int count)
    {
        nodes.logs.stream().map(log -> log.member(memberId)).filter(SimMember::isAlive).findFirst().ifPresent(member ->
        {
            for (int i = 0; i < count; i++)
            {
                member.task().standing().revoke();
            }
        });
    }
}
