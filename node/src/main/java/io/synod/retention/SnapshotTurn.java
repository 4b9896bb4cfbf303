// SPDX-License-Identifier: Apache-2.0
package io.synod.retention;

import io.synod.protocol.Heartbeat;
import io.synod.protocol.MemberSet;
import io.synod.protocol.Role;
import io.synod.replica.Replica;
import io.synod.replica.ReplicaView;

/**
 * Lets one voter at a time pause for the snapshot of a large state, and makes a leader hand over first. A paused member
 * reports that it is not ready to lead. That report takes a heartbeat to arrive, so each voter may begin only in the
 * first half of its own second. Nothing but latency depends on these rules.
 */
final class SnapshotTurn
{
    private static final long TURN_NS = 1_000_000_000L;
    /** Peers may stay unready, so they are ignored after this time. After twice this time, no rule applies. */
    static final long MAX_WAIT_NS = 120_000_000_000L;

    private final Replica replica;
    private final ReplicaView view;
    private final long sinceNs;
    private long handedOverTurn = -1;

    /** Begins to wait. */
    SnapshotTurn(final Replica replica)
    {
        this.replica = replica;
        view = replica.view();
        sinceNs = replica.timeNs();
    }

    /** Returns whether the snapshot may start now. Call this until it may. */
    boolean tryTake()
    {
        final long voters = view.currentMembership().voters();
        final long peers = MemberSet.without(voters, replica.memberId());
        int best = MemberSet.NOBODY;
        boolean areAllReady = true;
        for (int peer = MemberSet.first(peers); peer != MemberSet.NOBODY; peer = MemberSet.next(peers, peer))
        {
            if (view.priorityOf(peer) == Heartbeat.NOT_READY)
            {
                areAllReady &= !view.isHeard(peer);
            }
            else
            {
                best = best == MemberSet.NOBODY || view.priorityOf(peer) < view.priorityOf(best) ? peer : best;
            }
        }
        final long waitedNs = replica.timeNs() - sinceNs;
        if (peers == MemberSet.EMPTY || peers == voters || waitedNs >= 2 * MAX_WAIT_NS)
        {
            return true;
        }

        final long turn = replica.timeNs() / TURN_NS;
        final int rank = MemberSet.size(voters & MemberSet.of(replica.memberId()) - 1);
        final boolean isOwnTurn = turn % MemberSet.size(voters) == rank && replica.timeNs() % TURN_NS < TURN_NS / 2;
        if (best == MemberSet.NOBODY || !areAllReady && waitedNs < MAX_WAIT_NS || !isOwnTurn)
        {
            return false;
        }
        if (replica.role() == Role.LEADER && turn != handedOverTurn)
        {
            handedOverTurn = turn;
            replica.handOver(best);
        }
        return replica.role() == Role.FOLLOWER && view.isLeaderAlive();
    }
}
