// SPDX-License-Identifier: Apache-2.0
package io.synod.role;

import io.synod.annotation.Internal;
import io.synod.port.Outbox;
import io.synod.protocol.MemberSet;
import io.synod.protocol.Slot;

/**
 * Fetches decided slots that this member lacks, some at a time and in order. A peer that does not answer in time is
 * followed by the next one.
 */
@Internal
public final class CatchUp
{
    private static final long NEVER = Long.MIN_VALUE / 2;

    private final Outbox outbox;
    private final int fetchSlots;
    private final LinkTimes times;
    private final FetchTimer timer;
    private long requestLimit = Slot.NONE;
    /** Where the last fetch ends, also after a missed slot has reset {@link #requestLimit}. */
    private long responseLimit = Slot.NONE;
    private long missedSlot = -1;
    private long behindSinceNs = NEVER;
    private long seenDecided = Slot.NONE;
    /** When the open fetch was sent; {@code NEVER} once it has been answered. */
    private long askedNs = NEVER;

    public CatchUp(final Outbox outbox, final Limits limits, final LinkTimes times)
    {
        this.outbox = outbox;
        this.fetchSlots = limits.fetchSlots();
        this.times = times;
        this.timer = new FetchTimer(times);
    }

    /**
     * Sends a fetch, if one is due. Without a hole that is only after a while, since the leader's stream usually brings
     * the slots. The stream is not late while a hole or the leader's own response to a fetch has held it up.
     *
     * @param hasHole   whether the leader's stream will not bring the next slot.
     * @param chainFrom the first slot of this member's chain.
     * @param ahead     peers that hold more decided slots.
     * @param leader    the leader followed: it is asked only if the others lack the slots or do not answer.
     */
    public int work(
        final long decidedThrough,
        final boolean hasHole,
        final long chainFrom,
        final long ahead,
        final long leader,
        final long nowNs)
    {
        if (ahead == MemberSet.EMPTY)
        {
            behindSinceNs = NEVER;
            return 0;
        }
        final int leaderId = MemberSet.first(leader);
        final boolean isAnswered = decidedThrough + 1 >= requestLimit;
        if (behindSinceNs == NEVER || decidedThrough > seenDecided && !hasHole ||
            times.isMeasured(leaderId) && (hasHole || isAnswered && hasHeldUpStream(leaderId, nowNs)))
        {
            behindSinceNs = nowNs;
        }
        seenDecided = decidedThrough;
        askedNs = isAnswered ? NEVER : askedNs;
        final boolean isStreamLate = nowNs - behindSinceNs >= streamTimeoutNs(leaderId, nowNs);
        if (!(hasHole || isStreamLate) || !isAnswered && !timer.isLost(nowNs))
        {
            return 0;
        }
        final long others = isAnswered ? ahead & ~leader : ahead;
        return ask(others != MemberSet.EMPTY ? others : ahead, decidedThrough + 1, chainFrom, nowNs);
    }

    /** Whether the leader's accepts may have been queued behind its response for as long as the stream may be late. */
    private boolean hasHeldUpStream(final int leader, final long nowNs)
    {
        return askedNs != NEVER && timer.peer() == leader && nowNs - askedNs >= streamTimeoutNs(leader, nowNs);
    }

    private long streamTimeoutNs(final int leader, final long nowNs)
    {
        return 2 * times.retransmitNs(leader) + times.deliveryNs(leader, nowNs);
    }

    /**
     * The next slot, now the last decided one, has come from a peer: it is still sending, so the next fetch can wait.
     */
    public void onFilled(final int from, final long decidedThrough, final long nowNs)
    {
        seenDecided = decidedThrough;
        timer.onStored(from, nowNs);
    }

    /** An accept has come from a leader, or from a former one. */
    public void onAccept(final int from, final long nowNs)
    {
        timer.onAccept(from, nowNs);
    }

    /**
     * The leader's stream has brought an entry that leaves no gap. So it is not late, even if that decides nothing
     * here: the entry may be staged, or one that a fetch has overtaken.
     */
    public void onStreamed(final int leader, final long nowNs)
    {
        if (behindSinceNs != NEVER && times.isMeasured(leader) && !times.isDown(leader, nowNs))
        {
            behindSinceNs = nowNs;
        }
    }

    /** The next slot has come, but this member could not store it. */
    public void onDropped()
    {
        timer.onDropped();
    }

    /**
     * Another slot than the next one has come. If it is a later one, the next one was lost: it is fetched again at
     * once, but only once for each slot.
     */
    public void onOther(final int from, final long slot, final long decidedThrough, final long nowNs)
    {
        if (timer.onOther(from, slot - decidedThrough - 1, nowNs) && missedSlot != decidedThrough)
        {
            missedSlot = decidedThrough;
            requestLimit = Slot.NONE;
        }
    }

    /** This member campaigns now, and would drop the rest of the response. */
    public void abandon(final long decidedThrough, final long nowNs)
    {
        if (timer.cutShort(outbox, decidedThrough + 1, responseLimit, MemberSet.NOBODY, nowNs))
        {
            requestLimit = Slot.NONE;
            responseLimit = Slot.NONE;
        }
    }

    private int ask(final long peers, final long fromSlot, final long chainFrom, final long nowNs)
    {
        final int peer = MemberSet.nextInTurn(peers, timer.peer());
        final long slotLimit = times.isMeasured(peer) ? slotLimit(peer, fromSlot, chainFrom) : fromSlot + fetchSlots;
        if (!outbox.sendFetch(peer, fromSlot, slotLimit))
        {
            return 0;
        }
        timer.cutShort(outbox, fromSlot, responseLimit, peer, nowNs);
        timer.onAsked(peer, peers, fromSlot < requestLimit, nowNs);
        responseLimit = slotLimit;
        requestLimit = slotLimit;
        askedNs = nowNs;
        return 1;
    }

    /** More slots from a distant peer, but none that it has not decided, and none that the chain already holds. */
    private long slotLimit(final int peer, final long fromSlot, final long chainFrom)
    {
        final long limit =
            Math.min(fromSlot + (long)fetchSlots * times.fetchFactor(peer), times.decidedThrough(peer) + 1);
        return fromSlot < chainFrom ? Math.min(limit, chainFrom) : limit;
    }
}
