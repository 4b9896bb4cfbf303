// SPDX-License-Identifier: Apache-2.0
package io.synod.replica;

import io.synod.protocol.MemberSet;

/**
 * Whom a leader hands over to because its journal is full: a peer that has room, the whole log, and the links to lead.
 * If that fails, it is another one's turn after a pause. If nobody is better off, the leader stays, and answers reads.
 */
final class Successor extends ReplicaPart
{
    /** How often the pause doubles at most. It starts short, because the first try may only have been too slow. */
    private static final int MAX_BACKOFF = 6;
    private static final int LAST_CHOICE = 1 << 20;

    private final long timeoutNs;
    private int tries;
    private int lastTried = MemberSet.NOBODY;
    private long triedNs;

    Successor(final ReplicaPart replica)
    {
        super(replica);
        timeoutNs = config.timing().handOverTimeoutNs();
    }

    /** Called when this member begins to lead. */
    void start()
    {
        tries = 0;
    }

    /** Slow peers still stored what this member had proposed: that says nothing against the one that was asked. */
    void onTriedTooEarly()
    {
        tries = Math.min(tries, 1);
    }

    /** Whether a hand-over can still be hoped to succeed: until the first one has failed, clients need not be told. */
    boolean isFirstTry()
    {
        return tries <= 1;
    }

    /** The peer to hand over to now; {@link MemberSet#NOBODY} if this member should go on. */
    int find(final PeerStreams streams, final long decidedThrough, final long nowNs)
    {
        if (!room.isFull())
        {
            tries = 0;
            return MemberSet.NOBODY;
        }
        if (tries > 0 && nowNs - triedNs < timeoutNs << Math.min(tries, MAX_BACKOFF))
        {
            return MemberSet.NOBODY;
        }
        final int best = best(elector.successors(nowNs), streams, decidedThrough);
        if (best != MemberSet.NOBODY)
        {
            tries++;
            lastTried = best;
            triedNs = nowNs;
        }
        return best;
    }

    private int best(final long able, final PeerStreams streams, final long decidedThrough)
    {
        int best = MemberSet.NOBODY;
        for (int peer = MemberSet.first(able); peer != MemberSet.NOBODY; peer = MemberSet.next(able, peer))
        {
            final boolean isUpToDate = streams.heldThrough(peer) >= decidedThrough;
            if (isUpToDate && (best == MemberSet.NOBODY || rank(peer) < rank(best)))
            {
                best = peer;
            }
        }
        return best;
    }

    private int rank(final int peer)
    {
        final int priority = group.priority(peer, Math.max(0, links.priority(peer)));
        return priority + (tries > 0 && peer == lastTried ? LAST_CHOICE : 0);
    }
}
