// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.run;

import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

import io.synod.journal.Durability;
import io.synod.protocol.Ballot;
import io.synod.protocol.Role;
import io.synod.quorum.Membership;
import io.synod.role.Limits;
import io.synod.role.Timing;
import io.synod.simulator.check.Violation;
import io.synod.simulator.cluster.SimCluster;
import io.synod.simulator.cluster.SimMember;
import io.synod.simulator.cluster.SimReport;
import io.synod.simulator.environment.SimPipes;
import io.synod.simulator.plan.ClientOptions;
import io.synod.simulator.plan.DiskOptions;
import io.synod.simulator.plan.SimOptions;
import io.synod.simulator.plan.SimRandom;

/**
 * A run with the default timing on slow, distant links ({@link SimPipes}), and with more load than they can carry. The
 * links never fail. One member is restarted, and at the end an operator transfers leadership. In addition to the usual
 * safety checks, the run checks these rules:
 * <ul>
 * <li>V7: a leader on working links stays leader under any load, unless it hands over to a preferred member.
 * <li>V8: leadership returns to the member with the best priority, unless an operator has transferred it.
 * <li>V9: a member catches up in little more time than the links need to carry the data.
 * <li>V13: a prepare does not wait behind the response to a fetch.
 * <li>V14: new leaders do not keep deposing each other.
 * <li>B4: members and clients send little more than the bytes of the commands.
 * </ul>
 */
public final class WideAreaRun
{
    private static final long MS = 1_000_000L;
    private static final long SECOND = 1000 * MS;
    private static final Timing TIMING = Timing.defaults();
    /**
     * The overhead of a slot: the headers of an accept and of a probe (a resent accept without its body), and the
     * responses from four peers.
     */
    private static final int BYTES_PER_SLOT = 512;
    private static final int MAX_ELECTIONS = 8;
    private static final double MAX_MEMBER_RATIO = 1.2;
    private static final double MAX_CLIENT_RATIO = 1.5;
    /** Twice the time per byte of the slowest link. */
    private static final long CATCH_UP_NS_PER_BYTE = 8000;

    private final SimOptions options;
    private final SimCluster cluster;
    private final SimPipes pipes;
    private final SimRandom random;
    private final long allMembers;
    private long ballot;

    private WideAreaRun(final long seed, final Consumer<String> lines)
    {
        options = options(seed);
        cluster = new SimCluster(options, null, lines);
        pipes = cluster.network.usePipes(id -> cluster.member(id).replica().role() == Role.CANDIDATE);
        random = new SimRandom(seed, "wide area");
        allMembers = options.membership().members();
    }

    public static SimReport run(final long seed)
    {
        return run(seed, null);
    }

    /** Runs a seed. {@code lines} receives the trace, unless it is null. */
    static SimReport run(final long seed, final Consumer<String> lines)
    {
        final WideAreaRun run = new WideAreaRun(seed, lines);
        return run.cluster.report(SimRun.failureOf(run::runPhases));
    }

    static SimOptions options(final long seed)
    {
        final SimRandom random = new SimRandom(seed, "options");
        final int maxCommandLength = random.pick(100, 2000, 8000, 30_000, 100_000);
        final int maxBatchLength = Math.max(8192, maxCommandLength + 1024);
        final Limits limits = new Limits(
            random.pick(16, 64), 16L * maxBatchLength, maxBatchLength, maxCommandLength, 16, 16, 4, 32);
        final ClientOptions clients =
            new ClientOptions(random.between(1, 3), 20 * MS, random.pick(1, 8, 8), 0, 60 * SECOND, 64, 1024, 64, 0, 0);
        final DiskOptions disks =
            new DiskOptions(1 << 19, Durability.FLUSHED, 0, 0, Long.MAX_VALUE, 1L << 40, Long.MAX_VALUE);
        return new SimOptions(seed, Membership.ofVoters(random.pick(3, 3, 3, 5)), TIMING, limits, 0, 0, 0, 0, MS, 0,
            MS / 2, clients, 0, 0, 0, 0, 1, 0, disks, false);
    }

    private void runPhases()
    {
        // Until two nodes have checked each other, they drop their frames, which are then sent twice.
        cluster.clients.all.forEach(client -> client.pause(SECOND));
        awaitLeader();
        keepLeader(5 * SECOND);
        checkBytes();
        restartOne();
        checkBytes();
        cluster.clients.checkEnd();

        keepLeaderUntil("V8", 60 * SECOND, () -> options.priorityOf(Ballot.memberId(ballot)) == 0);
        keepLeader(SECOND);
        transfer();
    }

    /**
     * Transfers leadership, and checks that the successor keeps it. Two lost packets can make the successor's campaign
     * time out; such a failed transfer is no violation.
     */
    private void transfer()
    {
        final SimMember leader = cluster.member(Ballot.memberId(ballot));
        final SimMember chosen = cluster.member((leader.memberId + 1) % options.memberCount());
        leader.input(() -> leader.replica().transferLeadership(chosen.memberId));
        boolean hasLed = false;
        final long endNs = cluster.events.nowNs() + 15 * SECOND;
        while (cluster.events.nowNs() < endNs)
        {
            pass(TIMING.heartbeatIntervalNs());
            hasLed |= chosen.leads();
            final boolean isUnrivaled = Ballot.memberId(greatestPromise()) == chosen.memberId;
            if (!hasLed && isUnrivaled && chosen.replica().role() == Role.FOLLOWER)
            {
                return;
            }
        }
        Violation.check(chosen.leads(), "V8", "member {} lost the leadership that an operator had transferred to it",
            chosen.memberId);
    }

    private long greatestPromise()
    {
        return cluster.members.stream().mapToLong(member -> member.replica().view().promisedBallot())
            .max().orElseThrow();
    }

    /** Restarts one member. The load continues while the member is down, and while it begins to catch up. */
    private void restartOne()
    {
        final SimMember member = cluster.member(random.between(0, options.memberCount() - 1));
        member.crash(3 * SECOND);
        cluster.events.after(
            3 * SECOND, () -> pipes.ledger(member.memberId).onRestart(member.replica().decidedThrough()));
        if (member.memberId == Ballot.memberId(ballot))
        {
            awaitLeader();
        }
        keepLeader(4 * SECOND);
        cluster.clients.finish();
        final long missingBytes = cluster.clients.offeredBytes + BYTES_PER_SLOT * cluster.order.slotCount();
        keepLeaderUntil("V9", 5 * SECOND + missingBytes * CATCH_UP_NS_PER_BYTE, () ->
            cluster.clients.isSatisfied() &&
            cluster.members.stream().mapToLong(each -> each.replica().decidedThrough()).distinct().count() == 1);
    }

    /** Waits until all members follow one leader. On distant links, several candidates may campaign at once. */
    private void awaitLeader()
    {
        final long limitNs = cluster.events.nowNs() + 20 * SECOND;
        final long maxElections = cluster.trace.elections() + MAX_ELECTIONS;
        do
        {
            Violation.check(cluster.trace.elections() <= maxElections, "V14",
                "too many elections took place: leaders keep deposing each other");
            Violation.check(cluster.events.nowNs() < limitNs, "V1", "no leader was elected in time; " +
                cluster.describe(allMembers));
            pass(TIMING.heartbeatIntervalNs());
            ballot = cluster.leader().map(member -> member.replica().leaderBallot()).orElse(Ballot.NONE);
        }
        while (ballot == Ballot.NONE || !cluster.members.stream().filter(SimMember::isAlive).allMatch(this::follows));
    }

    private boolean follows(final SimMember member)
    {
        return member.replica().leaderBallot() == ballot && member.replica().view().promisedBallot() <= ballot &&
            member.isLeaderAlive();
    }

    private void keepLeader(final long durationNs)
    {
        final long endNs = cluster.events.nowNs() + durationNs;
        keepLeaderUntil("V7", Long.MAX_VALUE / 2, () -> cluster.events.nowNs() >= endNs);
    }

    private void keepLeaderUntil(final String rule, final long maxNs, final BooleanSupplier isDone)
    {
        final long limitNs = cluster.events.nowNs() + maxNs;
        while (!isDone.getAsBoolean())
        {
            if (cluster.events.nowNs() >= limitNs)
            {
                throw new Violation(rule, "the cluster did not reach the expected state in time; " +
                    cluster.describe(allMembers));
            }
            pass(TIMING.heartbeatIntervalNs());
            final long promised = greatestPromise();
            final int leader = Ballot.memberId(ballot);
            if (promised > ballot && options.priorityOf(Ballot.memberId(promised)) < options.priorityOf(leader))
            {
                awaitLeader();
            }
            else if (promised > ballot || !cluster.member(leader).leads())
            {
                throw new Violation("V7", "a leader was deposed, although its links work; " +
                    cluster.describe(allMembers));
            }
        }
    }

    /** Checks the traffic bound B4, which is derived in {@code docs/internals/protocol-timers.md}. */
    private void checkBytes()
    {
        final long offered = cluster.clients.offeredBytes;
        final long slack = 2L * options.limits().maxBatchLength();
        final long slots = cluster.order.slotCount() + options.limits().windowSlots();
        long requestBytes = 0;
        for (final SimMember member : cluster.members)
        {
            final long sent = pipes.ledger(member.memberId).unexplainedBytes(cluster.chosen, pipes.topBallot());
            Violation.check(sent <= MAX_MEMBER_RATIO * offered + BYTES_PER_SLOT * slots + slack,
                "B4", "a member was sent {} bytes, too many for {} bytes of commands", sent, offered);
            final long repeated = pipes.ledger(member.memberId).repeatedBytes();
            Violation.check(repeated <= (MAX_MEMBER_RATIO - 1) * offered + slack,
                "B4", "a member was sent {} bytes twice, too many for {} bytes of commands", repeated, offered);
            requestBytes += member.clientSide.requestBytes;
        }
        // Allow for resent commands. Clients resend their unacknowledged commands to each new leader. They may also
        // resend too early, until they have measured the round-trip time.
        final long windows = (long)options.clients().appenders() * options.clients().window() *
            options.limits().maxCommandLength() * (1 + cluster.trace.elections());
        final boolean areLong = options.limits().maxCommandLength() >= 30_000;
        Violation.check(!areLong || requestBytes <= MAX_CLIENT_RATIO * offered + windows,
            "B4", "clients sent {} bytes, too many for {} bytes of commands", requestBytes, offered);
    }

    private void pass(final long durationNs)
    {
        cluster.events.runFor(durationNs);
        cluster.members.stream().filter(member -> member.replica().view().hasHole())
            .forEach(member -> pipes.ledger(member.memberId).onHole());
    }
}
