// SPDX-License-Identifier: Apache-2.0
package io.synod.applier;

import java.util.function.Predicate;

import org.agrona.collections.LongLongConsumer;

import io.synod.machine.StateHashes;
import io.synod.protocol.Heartbeat;
import io.synod.protocol.MemberSet;
import io.synod.protocol.Role;
import io.synod.replica.Replica;
import io.synod.replica.ReplicaView;
import io.synod.transport.client.MachineMethod;

/**
 * Keeps leadership away from a member whose state machine is stuck or far behind. Such a member tells its peers that it
 * is not ready to lead. If it leads, it hands over to a peer that is ready. Peers stop being ready well before a leader
 * hands over, so a leader stays if a command blocks all members. Runs on the replica thread.
 */
final class MachineWatch
{
    /** A member is not ready to lead if a call, or its backlog of decided entries, takes this long. */
    private static final long NOT_READY_NS = 1_000_000_000L;
    private static final long HAND_OVER_NS = 3_000_000_000L;
    private static final long CHECK_INTERVAL_NS = 100_000_000L;
    /** At most this much of the time between two checks counts, because the whole process may have been paused. */
    private static final long MAX_STEP_NS = 500_000_000L;
    private static final long RETRY_NS = 1_000_000_000L;
    /** The tolerated backlog doubles with each handover, because the load may be too high for any leader. */
    private static final int MAX_BACKOFF = 5;
    private static final long FORGET_NS = 600_000_000_000L;

    private final ApplierMailbox mailbox;
    private final MachineHealth health;
    private final Replica replica;
    private final ReplicaView view;
    private final LeaderRotation rotation;
    /** Gets the connection and the nonce of a query that runs for long, so that its client does not resend it. */
    private final LongLongConsumer onSlowQuery;
    private long checkedNs = Long.MIN_VALUE / 2;
    private long progress = -1;
    /** How long the current call has made no progress. */
    private long callNs;
    /** A slot that was decided {@link #goalNs} ago, and that the state machine has yet to apply. */
    private long goalSlot;
    private long goalNs;
    /** How long the state machine took to reach the previous goal. */
    private long lastGoalNs;
    private MachineMethod stuckMethod = MachineMethod.NONE;
    /** Whether the state machine reads a large state, or has yet to catch up after that. */
    private boolean isPaused;
    private boolean wasHashing;
    private long hashStartNs;
    private int backoff;
    private long triedNs = Long.MIN_VALUE / 2;
    private int lastTried = MemberSet.NOBODY;

    MachineWatch(final ApplierMailbox mailbox, final Replica replica, final LongLongConsumer onSlowQuery)
    {
        this.onSlowQuery = onSlowQuery;
        this.mailbox = mailbox;
        this.replica = replica;
        health = mailbox.health();
        view = replica.view();
        rotation = new LeaderRotation(replica, this::successor, LeaderRotation.PERIOD_NS);
    }

    /** Whether the state machine keeps up with the log. */
    boolean isReady()
    {
        if (isPaused || rotation.isYielding())
        {
            return false;
        }
        return Math.max(callNs, Math.max(goalNs, lastGoalNs)) < NOT_READY_NS;
    }

    /**
     * The method that has not returned for seconds; {@link MachineMethod#NONE} if there is none. A paused follower is
     * in {@link MachineMethod#SNAPSHOT} at once, so that its clients send their queries elsewhere.
     */
    MachineMethod stuckMethod()
    {
        return stuckMethod == MachineMethod.NONE && isPaused && replica.role() != Role.LEADER ?
            MachineMethod.SNAPSHOT : stuckMethod;
    }

    /** Decides whether a large state may be hashed now, and notes whether one is being read. */
    void checkPause(final long nowNs, final boolean hasCaughtUp)
    {
        final StateHashes hashes = health.hashes;
        if (hashes != null)
        {
            final boolean isHashing = hashes.isHashing();
            hashStartNs = wasHashing ? hashStartNs : nowNs;
            if (isHashing)
            {
                hashes.onDuration(nowNs - hashStartNs);
            }
            wasHashing = isHashing;

            final boolean isFollowing = replica.role() == Role.FOLLOWER && view.isLeaderAlive();
            // A single follower has only its leader to compare with.
            final int members = MemberSet.size(health.members);
            hashes.mayPause(hasCaughtUp && (isFollowing || members == 1 || members == 2));
            isPaused = isHashing || isPaused && Math.max(goalNs, lastGoalNs) > 0 ||
                (mailbox.snapshots().isBlocked() || isTrying(MigrationTrial::isRunning)) &&
                mailbox.snapshots().services().isAnyLarge();
        }
    }

    private boolean isTrying(final Predicate<MigrationTrial> test)
    {
        boolean isTrying = false;
        for (final MigrationTrial migration : health.migrations)
        {
            isTrying |= test.test(migration);
        }
        return isTrying;
    }

    /** {@code waitsForClient} is true if the applier is held up by a client that does not read its replies. */
    int work(final long nowNs, final boolean waitsForClient)
    {
        if (nowNs - checkedNs < CHECK_INTERVAL_NS)
        {
            return 0;
        }
        measure(Math.min(nowNs - checkedNs, MAX_STEP_NS), waitsForClient);
        checkedNs = nowNs;
        rotation.work(needsRotation());
        final long nonce = health.queryNonce;
        if (callNs > 0 && nonce != 0)
        {
            onSlowQuery.accept(health.queryConnectionId, nonce);
        }
        backoff = nowNs - triedNs >= FORGET_NS ? 0 : backoff;
        final boolean isStuck = callNs >= HAND_OVER_NS;
        stuckMethod = isStuck ? health.calls().method() : MachineMethod.NONE;
        if (!isStuck && goalNs < HAND_OVER_NS << backoff)
        {
            return 0;
        }
        final int successor = successor();
        health.hasReadyPeer = successor != MemberSet.NOBODY;
        // A successor would only repeat the last trial migration, and hand over in turn.
        if (replica.role() != Role.LEADER || successor == MemberSet.NOBODY || nowNs - triedNs < RETRY_NS ||
            isTrying(migration -> migration.isRunning() && migration.isHolding()))
        {
            return 0;
        }
        triedNs = nowNs;
        lastTried = successor;
        backoff = isStuck ? backoff : Math.min(backoff + 1, MAX_BACKOFF);
        replica.handOver(successor);
        return 1;
    }

    private boolean needsRotation()
    {
        return health.hashes != null && MemberSet.size(health.members) > 2 &&
            mailbox.snapshots().services().isAnyLarge();
    }

    private void measure(final long stepNs, final boolean waitsForClient)
    {
        final long progressNow = health.calls().progress();
        callNs = progressNow >= 0 && progressNow == progress ? callNs + stepNs : 0;
        progress = progressNow;
        if (mailbox.snapshots().appliedThrough() >= goalSlot || waitsForClient)
        {
            goalSlot = replica.decidedThrough();
            lastGoalNs = mailbox.snapshots().appliedThrough() >= goalSlot ? 0 : goalNs;
            goalNs = 0;
        }
        else
        {
            goalNs += stepNs;
        }
    }

    /** The ready voter with the best priority, but not the one that was tried last if there is a choice. */
    private int successor()
    {
        int best = MemberSet.NOBODY;
        final long peers = MemberSet.without(view.currentMembership().voters(), replica.memberId());
        for (int peer = MemberSet.first(peers); peer != MemberSet.NOBODY; peer = MemberSet.next(peers, peer))
        {
            if (view.priorityOf(peer) != Heartbeat.NOT_READY && (best == MemberSet.NOBODY || rank(peer) < rank(best)))
            {
                best = peer;
            }
        }
        return best;
    }

    private int rank(final int peer)
    {
        return peer == lastTried ? Integer.MAX_VALUE : view.priorityOf(peer);
    }

    /** See {@link Replica#restNs}. */
    long restNs()
    {
        if (health.calls().progress() >= 0 && health.queryNonce != 0)
        {
            return CHECK_INTERVAL_NS;
        }
        final long idleNs = needsRotation() ? rotation.restNs() : Replica.UNTIL_WOKEN;
        return isReady() && health.calls().progress() < 0 ? idleNs : MAX_STEP_NS / 2;
    }
}
