// SPDX-License-Identifier: Apache-2.0
package io.synod.role;

import io.synod.port.Outbox;
import io.synod.protocol.MemberSet;
import io.synod.protocol.Slot;

/**
 * Fetches decided slots that this member lacks, some at a time and in order. A peer that does not answer in time is
 * followed by the next one.
 */
public final class CatchUp
{
    private static final long NEVER = Long.MIN_VALUE / 2;

    private final Outbox outbox;
    private final int fetchSlots;
    private final long patienceNs;
    private int lastPeer = MemberSet.NOBODY;
    private long requestLimit = Slot.NONE;
    private long missedSlot = -1;
    private long requestedNs = NEVER;
    private long behindSinceNs = NEVER;
    private long seenDecided = Slot.NONE;

    public CatchUp(final Outbox outbox, final Limits limits, final Timing timing)
    {
        this.outbox = outbox;
        this.fetchSlots = limits.fetchSlots();
        this.patienceNs = timing.retransmitIntervalNs();
    }

    /**
     * Sends a fetch, if one is due. Without a hole that is only after a while, since the leader's stream usually brings
     * the slots.
     *
     * @param hasHole whether the leader's stream will not bring the next slot.
     * @param ahead   peers that hold more decided slots.
     * @param leader  the leader followed: it is asked only if the others lack the slots or do not answer.
     */
    public int work(
        final long decidedThrough, final boolean hasHole, final long ahead, final long leader, final long nowNs)
    {
        if (ahead == MemberSet.EMPTY)
        {
            behindSinceNs = NEVER;
            return 0;
        }
        if (behindSinceNs == NEVER || decidedThrough > seenDecided && !hasHole)
        {
            behindSinceNs = nowNs;
        }
        seenDecided = decidedThrough;
        final boolean isStreamLate = nowNs - behindSinceNs >= 2 * patienceNs;
        final boolean isAnswered = decidedThrough + 1 >= requestLimit;
        final boolean isLost = nowNs - requestedNs >= patienceNs;
        if (!(hasHole || isStreamLate) || !isAnswered && !isLost)
        {
            return 0;
        }
        final long others = isAnswered ? ahead & ~leader : ahead;
        return ask(others != MemberSet.EMPTY ? others : ahead, decidedThrough + 1, nowNs);
    }

    /**
     * The next slot, now the last decided one, has come from a peer: it is still sending, so the next fetch can wait.
     */
    public void onFilled(final long decidedThrough, final long nowNs)
    {
        seenDecided = decidedThrough;
        requestedNs = nowNs;
    }

    /**
     * Another slot than the next one has come. If it is a later one, the next one was lost: it is fetched again at
     * once, but only once for each slot.
     */
    public void onOther(final long slot, final long decidedThrough)
    {
        if (slot > decidedThrough && missedSlot != decidedThrough)
        {
            missedSlot = decidedThrough;
            requestLimit = Slot.NONE;
        }
    }

    private int ask(final long peers, final long fromSlot, final long nowNs)
    {
        final int peer = MemberSet.nextInTurn(peers, lastPeer);
        if (!outbox.sendFetch(peer, fromSlot, fromSlot + fetchSlots))
        {
            return 0;
        }
        lastPeer = peer;
        requestLimit = fromSlot + fetchSlots;
        requestedNs = nowNs;
        return 1;
    }
}
