// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.run;

import io.synod.simulator.cluster.SimMember;
import io.synod.simulator.cluster.SimReport;
import io.synod.simulator.plan.DiskOptions;
import io.synod.simulator.plan.OptionVariants;

import static io.synod.simulator.run.DirectedRun.FOREVER_NS;
import static io.synod.simulator.run.DirectedRun.MS;
import static io.synod.simulator.run.DirectedRun.NO_CLIENTS;
import static io.synod.simulator.run.DirectedRun.SECOND;

/** {@linkplain DirectedRun Directed runs} in which members take snapshots, and truncate their logs. */
public final class SnapshotRuns
{
    private static final int SEGMENT_LENGTH = 4096;

    private SnapshotRuns()
    {
    }

    static DirectedRun cluster(final long seed)
    {
        return new DirectedRun(seed, 3, DirectedRun.limits(64), DirectedRun.truncating(SEGMENT_LENGTH), NO_CLIENTS);
    }

    /** Decides slots until the peers of a member that is cut off have truncated the next one that it needs. */
    private static void leaveBehind(final DirectedRun run, final SimMember member)
    {
        final long neededSlot = member.replica().view().acceptedThrough() + 1;
        while (run.cluster.members.stream().anyMatch(peer -> peer != member && firstSlot(peer) <= neededSlot))
        {
            run.decide(10);
        }
    }

    /** Drops decided slots at once, without waiting for a snapshot. The member must not restart afterwards. */
    private static void truncate(final SimMember member, final long slot)
    {
        member.input(() -> member.disk.journal().dropThrough(slot));
    }

    static long firstSlot(final SimMember member)
    {
        return member.disk.journal().firstSlotKept();
    }

    /** A member crashes when its journal ends with a peer's snapshot, and must restart with the right chain. */
    public static final class CrashAfterInstall
    {
        private CrashAfterInstall()
        {
        }

        public static SimReport run(final long seed)
        {
            return cluster(seed).play(run ->
            {
                final SimMember member = run.next(run.awaitLeader());
                run.connect(member, false);
                leaveBehind(run, member);
                // With no entry left to send, the leader cannot move the member's chain.
                final long slot = run.awaitLeader().replica().decidedThrough();
                run.pass(SECOND);
                run.cluster.members.stream().filter(peer -> peer != member).forEach(peer -> truncate(peer, slot));
                run.connect(member, true);
                run.await("the snapshot is installed", () -> member.snapshots.installs() > 0);
                run.connect(member, false);
                run.await("its record is durable", member.disk::isAllDurable);
                member.crash(MS);
                run.await("the member has restarted", member::isAlive);
            });
        }
    }

    /** A member's campaigns fill its disk with promises. Only a peer's snapshot can then free a file. */
    public static final class PromisesFillDisk
    {
        private static final int CAMPAIGNS = 80;

        private PromisesFillDisk()
        {
        }

        public static SimReport run(final long seed)
        {
            return cluster(seed).play(run ->
            {
                final SimMember leader = run.awaitLeader();
                final SimMember member = run.next(leader);
                run.pass(100 * MS);
                // Otherwise the member would get the leader's vote, and decide the slot.
                leader.disk.slow(20 * MS);
                final long slot = run.propose(leader, 1);
                run.await("the oldest file has an undecided slot", () ->
                    member.replica().view().acceptedThrough() == slot);
                run.connect(member, false);
                member.disk.fill(FOREVER_NS);
                leaveBehind(run, member);
                for (int i = 0; i < CAMPAIGNS; i++)
                {
                    run.campaign(member);
                    run.pass(SECOND / 2);
                }
                run.connect(member, true);
                final long decided = run.awaitLeader().replica().decidedThrough();
                run.await("the member has caught up", () -> member.replica().decidedThrough() >= decided);
            });
        }
    }

    /** The newest slots fill the disk of a member that lacks older ones. Its peers still have all entries. */
    public static final class HoleOnFullDisk
    {
        private HoleOnFullDisk()
        {
        }

        public static SimReport run(final long seed)
        {
            // Members retain nothing, but no snapshot is ever due.
            final DiskOptions disks =
                OptionVariants.withSize(DirectedRun.keeping(SEGMENT_LENGTH), SEGMENT_LENGTH, Long.MAX_VALUE);
            return new DirectedRun(seed, 3, DirectedRun.limits(16), disks, NO_CLIENTS).play(run ->
            {
                final SimMember member = run.next(run.awaitLeader());
                run.connect(member, false);
                member.disk.fill(FOREVER_NS);
                run.decide(150);
                run.connect(member, true);
                run.pass(100 * MS);
                run.decide(1);
                final long decided = run.awaitLeader().replica().decidedThrough();
                run.await("the member has caught up", () -> member.replica().decidedThrough() >= decided);
            });
        }
    }

    /** The leader dies, and a member that lacks truncated slots campaigns again and again. Its peer must lead. */
    public static final class HopelessCandidate
    {
        private static final int CAMPAIGNS = 8;

        private HopelessCandidate()
        {
        }

        public static SimReport run(final long seed)
        {
            return new DirectedRun(seed, 3, DirectedRun.limits(16), DirectedRun.keeping(SEGMENT_LENGTH), NO_CLIENTS)
                .play(HopelessCandidate::play);
        }

        private static void play(final DirectedRun run)
        {
            final SimMember first = run.awaitLeader();
            final SimMember candidate = run.next(first);
            final SimMember peer = run.next(candidate);
            run.connect(candidate, false);
            run.decide(10);
            run.pass(SECOND);
            // The peer has no snapshot to send, which is like one that takes long to transfer.
            truncate(peer, peer.replica().decidedThrough());
            first.dieForGood();
            run.connect(candidate, true);
            final long pauseNs = run.cluster.options.timing().leaderTimeoutNs() * 9 / 10;
            for (int i = 0; i < CAMPAIGNS && !peer.leads(); i++)
            {
                run.campaign(candidate);
                run.pass(pauseNs);
            }
            run.await("the peer leads", 0, peer::leads);
        }
    }

    /** A follower truncates the values that its promise has reported, before the new leader proposes them again. */
    public static final class TruncationAfterPromise
    {
        private static final int SLOTS = 5;

        private TruncationAfterPromise()
        {
        }

        public static SimReport run(final long seed)
        {
            // With a window of one slot, the follower never reports the three gaps that trigger a retransmission.
            return new DirectedRun(seed, 3, DirectedRun.limits(1), DirectedRun.keeping(SEGMENT_LENGTH), NO_CLIENTS)
                .play(TruncationAfterPromise::play);
        }

        private static void play(final DirectedRun run)
        {
            final SimMember first = run.awaitLeader();
            final SimMember second = run.next(first);
            final SimMember follower = run.next(second);
            for (int i = 0; i < SLOTS; i++)
            {
                // A member that lags would fetch the slot, and record it as decided.
                run.await("all members have decided", () -> isDecidedByAll(run, first));
                run.decide(1);
            }
            run.await("all members have decided", () -> isDecidedByAll(run, first));
            final long slot = first.replica().decidedThrough();

            // No decided mark is due yet, so the second leader must recover all slots.
            first.dieForGood();
            run.pass(20 * MS);
            second.crash(MS);
            run.pass(20 * MS);
            run.campaign(second);
            run.await("the second leader is elected", second::leads);
            truncate(follower, slot);
            run.await("the slots are decided again", () -> second.replica().decidedThrough() > slot);
        }

        private static boolean isDecidedByAll(final DirectedRun run, final SimMember leader)
        {
            return run.cluster.members.stream()
                .allMatch(member -> member.replica().decidedThrough() == leader.replica().decidedThrough());
        }
    }
}
