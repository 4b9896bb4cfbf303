// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.run;

import java.util.function.BooleanSupplier;

import org.agrona.concurrent.UnsafeBuffer;

import io.synod.journal.RecordDescriptor;
import io.synod.protocol.MemberSet;
import io.synod.protocol.Role;
import io.synod.simulator.check.OrderChecker;
import io.synod.simulator.check.Violation;
import io.synod.simulator.cluster.SimLink;
import io.synod.simulator.cluster.SimMember;
import io.synod.simulator.cluster.SimReport;
import io.synod.simulator.plan.ClientOptions;

import static io.synod.simulator.run.DirectedRun.FOREVER_NS;
import static io.synod.simulator.run.DirectedRun.MS;
import static io.synod.simulator.run.DirectedRun.NO_CLIENTS;
import static io.synod.simulator.run.DirectedRun.SECOND;

/** Schedules that thousands of random seeds may miss. */
public final class RareRuns
{
    private RareRuns()
    {
    }

    private static DirectedRun cluster(final long seed, final int voters)
    {
        return new DirectedRun(seed, voters, DirectedRun.limits(8), DirectedRun.keeping(4096), NO_CLIENTS);
    }

    /** A decided entry has two copies: one on a member that is down, and a damaged one. No leader may void it. */
    public static final class DamagedVote
    {
        private DamagedVote()
        {
        }

        public static SimReport run(final long seed)
        {
            return cluster(seed, 3).play(run ->
            {
                final SimMember leader = run.awaitLeader();
                final SimMember voter = run.next(leader);
                run.pass(SECOND);
                run.connect(run.next(voter), false);
                final long slot = leader.replica().decidedThrough() + 1;
                leader.input(() -> leader.replica().savePosition(new UnsafeBuffer(new byte[]{'a'}), 0, 1, 1));
                run.await("the entry is decided", () -> leader.replica().decidedThrough() == slot);
                // A later record proves that the entry was durable.
                run.decide(1);
                leader.crash(FOREVER_NS);
                final long position = voter.disk.journal().mapped.positionOf(slot);
                voter.crash(MS);
                voter.disk.storage.flip(
                    voter.disk.storage.namesEnding(".segment").get(0),
                    (int)position + RecordDescriptor.HEADER_LENGTH, 1);
                run.connect(run.next(voter), true);
                run.pass(5 * SECOND);
                leader.start();
                run.awaitLeader();
            });
        }
    }

    /**
     * A member loses the header of an undecided entry, and only a former leader has another value for that slot. That
     * value is void. Its time is below that of the slot before it, so no leader may recover it.
     */
    public static final class LostHeaderOverVoidValue
    {
        private LostHeaderOverVoidValue()
        {
        }

        public static SimReport run(final long seed)
        {
            return cluster(seed, 3).play(run ->
            {
                final SimMember former = run.awaitLeader();
                run.pass(SECOND);
                run.connect(former, false);
                final long voidThrough = run.propose(former, 4);
                run.await("the leader steps down", () -> !former.leads());
                final SimMember damaged = run.awaitLeader();
                run.connect(damaged, false);
                final long slot = run.propose(damaged, 2) - 1;
                Violation.check(slot > 0 && slot <= voidThrough, "V2", "slot {} has no void value", slot);
                run.await("the next leader steps down", () -> !damaged.leads());
                // A member does not verify the records that it has just appended.
                run.pass(SECOND);
                final long position = damaged.disk.journal().mapped.positionOf(slot);
                final String segment = damaged.disk.storage.namesEnding(".segment").get(0);
                // One changed byte would be corrected.
                for (int i = 0; i < RecordDescriptor.HEADER_LENGTH; i++)
                {
                    damaged.disk.storage.flip(segment, (int)position + i, 0xFF);
                }
                // The other two stay apart, so that they cannot elect a leader without the damaged member.
                run.connect(damaged, true);
                run.campaign(damaged);
                run.awaitLeader();
            });
        }
    }

    /** Of two voters, one removes the other, and loses power before its disk knows that this was decided. */
    public static final class RemovalBeforePowerLoss
    {
        private RemovalBeforePowerLoss()
        {
        }

        public static SimReport run(final long seed)
        {
            return cluster(seed, 2).play(run ->
            {
                final SimMember leader = run.awaitLeader();
                final SimMember removed = run.next(leader);
                run.pass(2 * SECOND);
                run.cluster.network.set(removed.memberId, leader.memberId, false);
                run.cluster.operator.propose(leader, MemberSet.of(leader.memberId), MemberSet.EMPTY, 1);
                run.pass(20 * MS);
                leader.disk.slow(FOREVER_NS);
                run.cluster.network.healAll();
                run.pass(SECOND);
                leader.node.crash(MS, true);
                leader.mend();
                run.awaitLeader();
            });
        }
    }

    /** A member misses a membership change, and then learns it only from a peer's snapshot. */
    public static final class ChangeInSnapshot
    {
        private ChangeInSnapshot()
        {
        }

        public static SimReport run(final long seed)
        {
            return SnapshotRuns.cluster(seed).play(run ->
            {
                final SimMember member = run.next(run.awaitLeader());
                run.connect(member, false);
                run.cluster.operator.renew();
                final long slot = run.awaitLeader().replica().view().acceptedThrough();
                while (run.cluster.members.stream()
                    .anyMatch(peer -> peer != member && SnapshotRuns.firstSlot(peer) <= slot))
                {
                    run.decide(10);
                }
                run.connect(member, true);
                run.await("the member knows the membership", () -> member.replica().view().membership().epoch() == 2);
            });
        }
    }

    /** A request is delayed on its link until its receiver leads again, and the client is far ahead of it. */
    public static final class StaleRequest
    {
        private StaleRequest()
        {
        }

        public static SimReport run(final long seed)
        {
            final ClientOptions one = new ClientOptions(1, 20 * MS, 8, 0, 60 * SECOND, 64, 1024, 64, 0, 0);
            return new DirectedRun(seed, 3, DirectedRun.limits(8), DirectedRun.keeping(1 << 16), one).play(run ->
            {
                final OrderChecker order = run.cluster.order;
                run.await("commands are decided", () -> order.commandCount() > 10);
                final SimMember first = run.cluster.leader().orElseThrow();
                final SimLink link = run.cluster.clients.appenders.get(0).linksTo(first.memberId).get(0);
                final long ahead = order.commandCount() + 100;
                link.calm();
                run.campaign(run.next(first));
                awaitWhileCut(run, link, () -> order.commandCount() > ahead);
                final SimMember second = run.cluster.leader().orElseThrow();
                second.input(() -> second.replica().transferLeadership(first.memberId));
                awaitWhileCut(run, link, first::leads);
                link.heal();
                run.await("the client is served again", () -> order.commandCount() > ahead + 50);
            });
        }

        /** Cutting a link again and again keeps it from breaking, so that its frames still arrive. */
        private static void awaitWhileCut(final DirectedRun run, final SimLink link, final BooleanSupplier isReached)
        {
            run.await("the leaders have changed", () ->
            {
                link.cut();
                return isReached.getAsBoolean();
            });
        }
    }

    /**
     * A new leader is deposed by a rival whose next message is slow. If it campaigned at once, it would depose that
     * rival in turn, and so on.
     */
    public static final class SlowRival
    {
        private SlowRival()
        {
        }

        public static SimReport run(final long seed)
        {
            final DirectedRun directed =
                new DirectedRun(seed, 3, DirectedRun.limits(16), DirectedRun.keeping(1 << 16), DirectedRun.NO_CLIENTS);
            return directed.play(run ->
            {
                final long timeoutNs = run.cluster.options.timing().leaderTimeoutNs();
                final SimMember leader = run.awaitLeader();
                final SimMember rival = run.next(leader);
                run.cluster.network.setBothWays(leader.memberId, rival.memberId, false);
                run.campaign(rival);
                run.await("the rival leads", () -> rival.replica().role() == Role.LEADER);
                rival.pause(timeoutNs);
                run.propose(leader, 1);
                run.await("the leader is deposed", () -> leader.replica().role() != Role.LEADER);
                final long elections = run.cluster.trace.elections();
                run.pass(timeoutNs * 9 / 10);
                Violation.check(run.cluster.trace.elections() == elections, "V14", "leaders depose each other");
            });
        }
    }
}
