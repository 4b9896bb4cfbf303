// SPDX-License-Identifier: Apache-2.0
package io.synod.member;

import io.synod.protocol.Heartbeat;
import io.synod.protocol.MemberSet;
import io.synod.replica.ReplicaView;

/** Chooses the next leader of a log: the peer with the best priority, and among those the one with the longest log. */
record Successor(ReplicaView view, int logId)
{
    /** Returns {@link MemberSet#NOBODY} if none of these peers is heard. */
    int among(final long peers)
    {
        int best = MemberSet.NOBODY;
        for (int peer = MemberSet.first(peers); peer != MemberSet.NOBODY; peer = MemberSet.next(peers, peer))
        {
            if (view.isHeard(peer) && (best == MemberSet.NOBODY || isBetter(peer, best)))
            {
                best = peer;
            }
        }
        return best;
    }

    /**
     * Whether {@code peer} is a better next leader than {@code other}. The log id breaks ties, so that a stopping node
     * spreads its logs over its peers.
     */
    private boolean isBetter(final int peer, final int other)
    {
        if (rank(peer) != rank(other))
        {
            return rank(peer) < rank(other);
        }
        final long lead = view.acceptedThroughOf(peer) - view.acceptedThroughOf(other);
        final long hash = logId * 0x9E3779B97F4A7C15L;
        return lead == 0 ? Long.rotateLeft(hash, 7 * peer) > Long.rotateLeft(hash, 7 * other) : lead > 0;
    }

    private int rank(final int peer)
    {
        return view.priorityOf(peer) == Heartbeat.NOT_READY ? Integer.MAX_VALUE : view.priorityOf(peer);
    }
}
