// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.run;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntPredicate;

import io.synod.clock.ClusterClock;
import io.synod.protocol.InvariantViolation;
import io.synod.protocol.MemberSet;
import io.synod.protocol.Slot;
import io.synod.quorum.Membership;
import io.synod.replica.Replica;
import io.synod.simulator.check.Violation;
import io.synod.simulator.cluster.FaultInjector;
import io.synod.simulator.cluster.SimCluster;
import io.synod.simulator.cluster.SimMember;
import io.synod.simulator.cluster.SimReport;
import io.synod.simulator.environment.SimNetwork;
import io.synod.simulator.plan.FaultPlan;
import io.synod.simulator.plan.SimOptions;
import io.synod.simulator.plan.SimRandom;

/**
 * One simulation run of a cluster, in two phases. In the safety phase anything may fail, but no invariant may break. In
 * the liveness phase a quorum of members, called the core, is healed while the other members stay broken. The core must
 * then elect a leader, converge, and answer every client.
 */
public final class SimRun
{
    private static final int LEADER_TIMEOUTS_TO_LEAD = 4;
    private static final int LEADER_TIMEOUTS_TO_CONVERGE = 60;
    private static final int MAX_TIMEOUTS_WITH_PROGRESS = 20;
    static final int LEADER_TIMEOUTS_TO_SETTLE = 4;
    static final int LEADER_TIMEOUTS_OF_STABILITY = 10;
    /**
     * Allows one election without a fault: a leader campaigns again if it finds that a peer has promised a higher
     * ballot.
     */
    static final int MAX_ELECTIONS_WHEN_STABLE = 1;
    /** The expected recovery speed. A candidate with a gap in its log needs many round trips to fill it. */
    private static final double SLOTS_RECOVERED_IN_A_TIMEOUT = 4;

    private final SimOptions options;
    private final SimCluster cluster;
    private final SimRandom random;
    /**
     * Whether the election took longer than expected. That can happen when candidates collide despite their random
     * backoffs, so it is reported but is not a failure. The run fails only after about twice the expected time.
     */
    private boolean isLeaderLate;

    /** Creates a run that injects no faults, and only waits and checks. The caller plans the cluster's faults. */
    SimRun(final SimCluster cluster)
    {
        options = cluster.options;
        this.cluster = cluster;
        random = new SimRandom(options.seed(), "simulation");
    }

    public static SimReport run(final long seed)
    {
        return run(SimOptions.draw(seed), number -> true, null);
    }

    /**
     * Runs with the given options, and injects only the planned faults whose numbers {@code isKept} selects. {@code
     * lines} receives the trace, and may be null.
     */
    public static SimReport run(final SimOptions options, final IntPredicate isKept, final Consumer<String> lines)
    {
        return run(options, isKept, lines, cluster -> {});
    }

    /** Like {@link #run(SimOptions, IntPredicate, Consumer)}, and lets {@code setUp} add to the new cluster. */
    public static SimReport run(
        final SimOptions options,
        final IntPredicate isKept,
        final Consumer<String> lines,
        final Consumer<SimCluster> setUp)
    {
        SimRun simulation = null;
        String failure = null;
        try
        {
            final SimCluster cluster = new SimCluster(options, null, lines);
            final FaultInjector injector = new FaultInjector(cluster);
            FaultPlan.draw(options, isKept)
                .forEach(fault -> cluster.events.after(fault.timeNs(), () -> injector.inject(fault)));
            simulation = new SimRun(cluster);
            setUp.accept(cluster);
            simulation.run();
        }
        catch (final RuntimeException | AssertionError | InvariantViolation | StackOverflowError |
            OutOfMemoryError found)
        {
            failure = describe(found);
        }
        if (simulation == null)
        {
            return SimReport.empty(options.seed(), failure);
        }
        final SimReport report = simulation.cluster.report(failure);
        return simulation.isLeaderLate ? report.withLateLeader() : report;
    }

    /** Runs a simulation, and returns its failure; null if it has none. */
    static String failureOf(final Runnable simulation)
    {
        try
        {
            simulation.run();
            return null;
        }
        catch (final RuntimeException | AssertionError | InvariantViolation found)
        {
            return describe(found);
        }
    }

    private static String describe(final Throwable found)
    {
        if (found instanceof Violation)
        {
            return found.getMessage();
        }
        if (found instanceof InvariantViolation)
        {
            return "Verify: " + found.getMessage();
        }
        return "Exception: " + found + (found.getStackTrace().length == 0 ? "" : " at " + found.getStackTrace()[0]);
    }

    private void run()
    {
        cluster.events.runUntil(options.safetyNs());
        final long core = healCore();
        final long healedNs = cluster.events.nowNs();
        awaitLeader(core, healedNs);
        converge(core, healedNs);
        checkStability(core);
        freeSpace(core);
        cluster.clients.checkEnd();
        // The final phases fill disks and pause members, so skip them in runs that omit those kinds of fault.
        if (options.otherFaults() > 0)
        {
            final FinalPhases phases = new FinalPhases(cluster, core, random);
            phases.fillLeadersDisks();
            awaitLeader(core, cluster.events.nowNs());
            phases.pauseAll();
            phases.killLeaderDuringPauses();
            awaitLeader(core, cluster.events.nowNs() + options.timing().leaderTimeoutNs());
        }
    }

    /** Heals a random set of members that can elect a leader and decide. The others die, or keep their faults. */
    private long healCore()
    {
        final Membership membership = options.membership();
        final int voters = membership.quorum().memberCount();
        final long rotten = options.disks().rotten();
        final int size = random.between(membership.quorum().both(), voters - MemberSet.size(rotten));
        long core = cluster.operator.isAtWork() ? membership.members() : membership.learners();
        while (membership.countVoters(core & ~rotten) < size)
        {
            core |= MemberSet.of(random.between(0, voters - 1));
        }
        final long full = fullDisksOutside(core);
        cluster.network.calm(core | full);
        for (final SimMember member : cluster.members)
        {
            if (MemberSet.contains(core, member.memberId))
            {
                member.mend();
            }
            else if (MemberSet.contains(full, member.memberId))
            {
                member.mendExceptFullDisk();
            }
            else if (random.chance(0.5))
            {
                member.dieForGood();
            }
            else
            {
                member.setRetention();
            }
        }
        cluster.clients.finish();
        return core;
    }

    /** The members outside the core that get good links but keep their full disks. One of them may be the leader. */
    private long fullDisksOutside(final long core)
    {
        final long full = cluster.setOf(member -> member.disk.isFull() && !member.isDeadForGood());
        return full & ~core & ~options.disks().rotten();
    }

    private void freeSpace(final long core)
    {
        final long full = fullDisksOutside(core);
        if (full != MemberSet.EMPTY)
        {
            cluster.members.forEach(member -> member.disk.freeSpace());
            converge(core | full, cluster.events.nowNs());
        }
    }

    void awaitLeader(final long core, final long healedNs)
    {
        final double slack = options.maxClockRate() * options.maxClockRate();
        final double recovery = longestRecovery() / SLOTS_RECOVERED_IN_A_TIMEOUT;
        final long timeoutNs = (long)(slack * options.timing().leaderTimeoutNs());
        long lateNs = healedNs + (long)((LEADER_TIMEOUTS_TO_LEAD + recovery) * timeoutNs);
        while (!hasLeader())
        {
            if (isWaitingForClocks(healedNs))
            {
                lateNs += options.timing().heartbeatIntervalNs();
            }
            if (cluster.events.nowNs() >= lateNs + LEADER_TIMEOUTS_TO_LEAD * timeoutNs)
            {
                throw new Violation("V1", "no leader was elected in time; " + cluster.describe(core));
            }
            cluster.events.runFor(options.timing().heartbeatIntervalNs());
        }
        isLeaderLate |= cluster.events.nowNs() > lateNs;
    }

    /** Whether a node may still hold back its campaign, because its clock differs and it awaits the other clocks. */
    private boolean isWaitingForClocks(final long healedNs)
    {
        return cluster.events.nowNs() - healedNs <= ClusterClock.PATIENCE_NS * options.maxClockRate() &&
            cluster.members.stream()
            .anyMatch(member -> member.isAlive() && member.node.running.storage.clock().checkedTimeNs() == 0);
    }

    /**
     * The most slots that a new leader may have to recover. Includes candidates outside the core, which may already be
     * campaigning.
     */
    private long longestRecovery()
    {
        final List<Replica> alive =
            cluster.members.stream().filter(SimMember::isAlive).map(SimMember::replica).toList();
        final long last = alive.stream().mapToLong(replica -> replica.view().acceptedThrough()).max().orElse(0);
        return Math.max(0, last - alive.stream().mapToLong(Replica::decidedThrough).min().orElse(last));
    }

    /**
     * Waits for convergence. Progress restarts the timeout, because filling a large gap can take long. That has a
     * limit, because endless elections also make progress.
     */
    void converge(final long core, final long healedNs)
    {
        final long timeoutNs = LEADER_TIMEOUTS_TO_CONVERGE * options.timing().leaderTimeoutNs();
        final long latestNs = healedNs + MAX_TIMEOUTS_WITH_PROGRESS * timeoutNs;
        long limitNs = healedNs + timeoutNs;
        long progress = progressOf(core);
        while (!isConverged(core))
        {
            if (cluster.events.nowNs() >= limitNs)
            {
                throw new Violation("V2", "the healed members and their clients did not converge in time; " +
                    cluster.describe(core));
            }
            cluster.events.runFor(options.timing().leaderTimeoutNs());
            final long before = progress;
            // Progress can decrease when a member leaves or is replaced.
            progress = progressOf(core);
            if (progress > before)
            {
                limitNs = Math.min(latestNs, cluster.events.nowNs() + timeoutNs);
            }
        }
    }

    /** With stable links, checks that a leader in the core stays leader, and that one without a quorum steps down. */
    private void checkStability(final long core)
    {
        final long timeoutNs = options.timing().leaderTimeoutNs();
        // Let the cluster settle first: a link may still flap, or a member with a higher promise may turn up.
        cluster.events.runFor(LEADER_TIMEOUTS_TO_SETTLE * timeoutNs);
        final boolean isLedByCore = cluster.membersOf(core).anyMatch(SimMember::leads);
        // A leader does not track session timeouts until it has decided an entry in its own ballot.
        final boolean knowsSessions =
            cluster.membersOf(core).anyMatch(member -> member.leads() && member.replica().view().hasDecidedOwn());
        final long decidedBefore = cluster.membersOf(core)
            .mapToLong(member -> member.replica().decidedThrough()).max().orElse(0);
        final long before = cluster.trace.elections();
        final long lostBefore = cluster.clients.sessionsLost();
        cluster.events.runFor(LEADER_TIMEOUTS_OF_STABILITY * timeoutNs);
        final long elections = cluster.trace.elections() - before;
        if (isLedByCore && elections > MAX_ELECTIONS_WHEN_STABLE)
        {
            throw new Violation("V4", elections + " elections took place, although nothing failed; " +
                cluster.describe(core));
        }
        if (cluster.clients.sessionsLost() > lostBefore)
        {
            throw new Violation("V5", "a session expired, although its client was alive and connected; " +
                cluster.describe(core));
        }
        cluster.clients.checkForgotten(cluster.membersOf(core).map(member -> member.clientSide).toList());
        if (knowsSessions && elections == 0)
        {
            // Skip lagging members: one that was admitted late may still be replaying sessions that are already closed.
            cluster.membersOf(core).filter(member -> member.replica().decidedThrough() >= decidedBefore)
                .forEach(member -> cluster.clients.checkSessions(member.replica().sessions().openSessions()));
        }
        for (final SimMember member : cluster.members)
        {
            if (member.leads() && !reachesQuorum(member.memberId))
            {
                throw new Violation("V6", "a member still leads, although it has no quorum: " + member.describe());
            }
        }
    }

    private boolean reachesQuorum(final int leader)
    {
        final SimNetwork network = cluster.network;
        return cluster.members.stream()
            .map(member -> member.memberId)
            .filter(peer -> cluster.chosen.membership().isVoter(peer))
            .filter(peer -> network.isUp(leader, peer) && network.isUp(peer, leader))
            .count() >= cluster.chosen.membership().quorum().phase2();
    }

    private long progressOf(final long core)
    {
        return cluster.clients.commandsRead() + cluster.membersOf(core).filter(member -> member.replica() != null)
            .mapToLong(member -> member.replica().decidedThrough() + member.replica().view().stagedThrough())
            .sum();
    }

    /** Whether any member leads a quorum. The leader may be outside the core, if its links work. */
    private boolean hasLeader()
    {
        return cluster.members.stream().anyMatch(member -> member.leads() && member.isLeaderAlive());
    }

    private boolean isConverged(final long core)
    {
        return cluster.clients.isSatisfied() && hasLeader() && cluster.membersOf(core)
            .mapToLong(member -> member.replica() == null ? Slot.NONE : member.replica().decidedThrough())
            .distinct()
            .count() == 1;
    }
}
