// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.run;

import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.ToLongFunction;

import io.synod.protocol.MemberSet;
import io.synod.quorum.Membership;
import io.synod.replica.Replica;
import io.synod.replica.ReplicaView;
import io.synod.simulator.check.Violation;
import io.synod.simulator.cluster.SimCluster;
import io.synod.simulator.cluster.SimMember;
import io.synod.simulator.cluster.SimNodes;
import io.synod.simulator.plan.SimOptions;

/**
 * Checks the rules for idle logs, whose replicas sleep: they take no steps, and rely on their nodes' heartbeats.
 * <ul>
 * <li>V10: a log gets a leader while a quorum is connected, even if no client uses it.
 * <li>V11: every replica notices a dead node at most half a leader timeout later than a busy replica would.
 * <li>V12: no election results when all nodes pause, or when a node tells its peers to stop relying on its replicas'
 * last heartbeats, so that they must ask for new ones.
 * <li>B5: a log without clients falls asleep, and then takes no steps and sends no messages.
 * <li>B6: a log sleeps only when its work is done, and each replica knows the present state of its peers.
 * </ul>
 */
record IdleChecks(SimOptions options, SimNodes nodes)
{
    private static final int TIMEOUTS_TO_LEAD = 10;
    /**
     * How many leader timeouts a log may take to fall asleep. A leader may wait for about 640 of them before it
     * transfers leadership to a member with a better priority.
     */
    private static final int TIMEOUTS_TO_SLEEP = 1500;
    private static final long LONGEST_ALARM_NS = 1_000_000_000L;

    /** The leader timeout on the slowest clock. */
    private long timeoutNs()
    {
        return slowest(options.timing().leaderTimeoutNs());
    }

    private long slowest(final long durationNs)
    {
        return (long)(durationNs * options.maxClockRate());
    }

    /** Checks that live clients keep their sessions, although their logs sleep between keep-alives. */
    void keepSessions()
    {
        nodes.events.runFor(SimRun.LEADER_TIMEOUTS_TO_SETTLE * timeoutNs());
        final long lost = sum(nodes.logs, log -> log.clients.sessionsLost());
        nodes.events.runFor(2 * slowest(options.clients().sessionTimeoutNs()));
        Violation.check(sum(nodes.logs, log -> log.clients.sessionsLost()) == lost, "V5",
            "a live client's session expired while its log was idle");
    }

    void awaitNotice(final int dead)
    {
        nodes.events.runFor(3 * timeoutNs() / 2 + 2 * slowest(options.timing().heartbeatIntervalNs()));
        for (final SimCluster log : nodes.logs)
        {
            final boolean isHeard =
                log.members.stream().anyMatch(member -> member.isAlive() && member.replica().view().isHeard(dead));
            check(!isHeard, "V11", "a dead node still counts as reachable", log);
        }
    }

    void awaitLeaders(final long connected)
    {
        nodes.logs.forEach(log -> awaitLeader(log, connected));
    }

    /** Waits until the connected members agree on a leader among themselves, if they are a quorum. */
    void awaitLeader(final SimCluster log, final long connected)
    {
        final Membership membership = log.chosen.membership();
        final long running = log.setOf(member -> member.isAlive() && log.isIn(connected, member));
        final boolean isAnyCutOff = log.setOf(SimMember::isAlive) != running;
        if (membership.countVoters(running) >= membership.quorum().both() &&
            // A leader whose quorum is only itself may keep leading while it is cut off.
            !(isAnyCutOff && membership.quorum().phase2() == 1))
        {
            check(await(TIMEOUTS_TO_LEAD, () -> isLed(log, running)), "V10", "no leader was elected in time", log);
        }
    }

    private static boolean isLed(final SimCluster log, final long running)
    {
        return log.membersOf(running).filter(SimMember::leads).anyMatch(leader -> log.membersOf(running).allMatch(
            member -> member.isLeaderAlive() && member.replica().leaderBallot() == leader.replica().leaderBallot()));
    }

    void keepLeaders(final Runnable disturbance)
    {
        final List<SimCluster> logs = nodes.logs.stream().filter(this::canSleep).toList();
        final long before = sum(logs, log -> log.trace.elections());
        disturbance.run();
        nodes.events.runFor(6 * timeoutNs());
        final long elections = sum(logs, log -> log.trace.elections()) - before;
        Violation.check(elections == 0, "V12", "{} elections took place, although no leader failed", elections);
    }

    /**
     * Waits until the replicas on the running nodes have stopped taking steps. Then checks that each replica has
     * finished its work, and knows the state of its peers.
     */
    void awaitSleep(final long running)
    {
        final long limitNs = nodes.events.nowNs() + TIMEOUTS_TO_SLEEP * timeoutNs() / (hasPriorities() ? 1 : 25);
        final long quietNs = Math.max(timeoutNs(), slowest(LONGEST_ALARM_NS)) + timeoutNs();
        final long[] steps = new long[nodes.logs.size()];
        long stepNs = nodes.events.nowNs();
        while (nodes.events.nowNs() - stepNs < quietNs)
        {
            nodes.events.runFor(timeoutNs() / 2);
            for (int i = 0; i < steps.length; i++)
            {
                final SimCluster log = nodes.logs.get(i);
                if (canSleep(log) && steps[i] != stepsOf(log))
                {
                    check(nodes.events.nowNs() < limitNs, "B5",
                        "the replicas did not go to sleep in time, although there are no clients", log);
                    steps[i] = stepsOf(log);
                    stepNs = nodes.events.nowNs();
                }
            }
        }
        nodes.logs.stream().filter(this::canSleep)
            .forEach(log -> log.membersOf(running).forEach(member -> checkDone(log, member, running)));
    }

    void keepSleeping(final long durationNs)
    {
        final List<SimCluster> logs = nodes.logs.stream().filter(this::canSleep).toList();
        final long before = sum(logs, IdleChecks::stepsOf);
        nodes.events.runFor(durationNs);
        Violation.check(sum(logs, IdleChecks::stepsOf) == before, "E4",
            "a sleeping log woke up, although no command was due to expire");
    }

    private boolean hasPriorities()
    {
        return options.priorityOf(1) != 0;
    }

    /**
     * Whether a log can sleep. It cannot if one of its members is stopped on a running node, because the peers keep
     * contacting that member. Nor can it while a removed member keeps contacting its former peers.
     */
    private boolean canSleep(final SimCluster log)
    {
        final long members = log.chosen.membership().members();
        return !log.operator.isAsking() && log.members.stream().allMatch(member ->
            !nodes.all.get(member.memberId).isAlive() ||
            (member.isAlive() ? log.isIn(members, member) :
                member.isDeadForGood() && !MemberSet.contains(members, member.memberId)));
    }

    private static long stepsOf(final SimCluster log)
    {
        return log.members.stream().mapToLong(SimMember::steps).sum();
    }

    private void checkDone(final SimCluster log, final SimMember member, final long running)
    {
        final Replica replica = member.replica();
        final ReplicaView view = replica.view();
        check(view.markedThrough() == replica.decidedThrough(), "B6",
            "a sleeping member has not marked its decided slots in the journal", log);
        check(member.clientSide.connectionCount() == 0, "B6",
            "a sleeping member still has connections of departed clients", log);
        check(!member.leads() || view.isLeaderAlive(), "B6", "a leader sleeps although it has no quorum", log);
        check(!member.leads() || replica.sessions().openSessions() == 0, "B6",
            "a sleeping leader still has sessions of departed clients", log);
        check(!member.leads() || view.proposedThrough() == replica.decidedThrough(), "B6",
            "a leader sleeps with undecided slots", log);
        log.membersOf(MemberSet.without(running, member.memberId)).forEach(peer ->
        {
            final int id = peer.memberId;
            check(view.isHeard(id) && view.leaderBallotOf(id) == peer.replica().leaderBallot() &&
                view.acceptedThroughOf(id) == peer.replica().view().acceptedThrough() &&
                view.decidedThroughOf(id) == peer.replica().decidedThrough(), "B6",
                "a member sleeps with an outdated heartbeat of a peer", log);
            check(replica.decidedThrough() == peer.replica().decidedThrough(), "B6",
                "sleeping members differ in their last decided slot", log);
        });
    }

    private boolean await(final int timeouts, final BooleanSupplier isDone)
    {
        final long limitNs = nodes.events.nowNs() + timeouts * timeoutNs();
        while (!isDone.getAsBoolean() && nodes.events.nowNs() < limitNs)
        {
            nodes.events.runFor(options.timing().heartbeatIntervalNs());
        }
        return isDone.getAsBoolean();
    }

    private static long sum(final List<SimCluster> logs, final ToLongFunction<SimCluster> count)
    {
        return logs.stream().mapToLong(count).sum();
    }

    private void check(final boolean holds, final String rule, final String what, final SimCluster log)
    {
        if (!holds)
        {
            throw new Violation(rule, what + " in log " + (nodes.logs.indexOf(log) + 1) + "; " +
                log.describe(options.membership().members()));
        }
    }
}
