// SPDX-License-Identifier: Apache-2.0
package io.synod.role;

import io.synod.port.Outbox;
import io.synod.protocol.MemberSet;
import io.synod.protocol.Slot;

/**
 * Fetches the decided slots that this member lacks, in order, one range at a time. If a peer does not respond in time,
 * the next peer is asked. Slots normally arrive in the leader's <em>stream</em> of accepts. They are fetched if that
 * stream is late, or if it started after them and so left a <em>hole</em>.
 */
public final class CatchUp
{
    private static final long NEVER = Long.MIN_VALUE / 2;

    private final Outbox outbox;
    private final int fetchSlots;
    private final LinkTimes times;
    private final FetchTimer timer;
    private long requestLimit = Slot.NONE;
    /**
     * The end (exclusive) of the slots that the last fetch requested. Unlike {@link #requestLimit}, it is not reset
     * when an entry of the response is lost.
     */
    private long responseLimit = Slot.NONE;
    private long missedSlot = -1;
    private long behindSinceNs = NEVER;
    private long seenDecided = Slot.NONE;
    /** When the outstanding fetch was sent; {@code NEVER} once it has been answered. */
    private long askedNs = NEVER;

    public CatchUp(final Outbox outbox, final Limits limits, final LinkTimes times)
    {
        this.outbox = outbox;
        this.fetchSlots = limits.fetchSlots();
        this.times = times;
        this.timer = new FetchTimer(times);
    }

    /**
     * Sends a fetch if one is due. If there is no hole, it first waits for the leader's stream, which usually delivers
     * the slots. The wait restarts if the stream was delayed by a hole, or by the leader's response to a fetch.
     *
     * @param hasHole   whether the leader's stream will not deliver the next slot.
     * @param chainFrom the first of the consecutive slots that this member has accepted from the stream.
     * @param ahead     the peers that have more decided slots.
     * @param leader    the leader, as a set. It is asked only if the others lack the slots or do not respond.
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
            times.isMeasured(leaderId) && (hasHole || isAnswered && hasDelayedStream(leaderId, nowNs)))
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

    /** Whether the leader's accepts may have been queued behind its fetch response for a whole stream timeout. */
    private boolean hasDelayedStream(final int leader, final long nowNs)
    {
        return askedNs != NEVER && timer.peer() == leader && nowNs - askedNs >= streamTimeoutNs(leader, nowNs);
    }

    private long streamTimeoutNs(final int leader, final long nowNs)
    {
        return 2 * times.retransmitNs(leader) + times.deliveryNs(leader, nowNs);
    }

    /** Called when a fetched slot has been stored. The peer is still sending, so the fetch timeout restarts. */
    public void onFilled(final int from, final long decidedThrough, final long nowNs)
    {
        seenDecided = decidedThrough;
        timer.onStored(from, nowNs);
    }

    /** Called for each accept from the current leader or a former one. */
    public void onAccept(final int from, final long nowNs)
    {
        timer.onAccept(from, nowNs);
    }

    /**
     * Called when the leader's stream delivers an entry without a gap. The stream is then not late, even if {@code
     * decidedThrough} does not advance: the entry may be a recovered one that is not accepted yet, or may have been
     * fetched already.
     */
    public void onStreamed(final int leader, final long nowNs)
    {
        if (behindSinceNs != NEVER && times.isMeasured(leader) && !times.isDown(leader, nowNs))
        {
            behindSinceNs = nowNs;
        }
    }

    /** Called when the next slot has arrived but could not be stored. */
    public void onDropped()
    {
        timer.onDropped();
    }

    /**
     * Called when a slot other than the next one arrives. If that shows the next slot to be lost, it is fetched again
     * immediately, but only once per slot.
     */
    public void onOther(final int from, final long slot, final long decidedThrough, final long nowNs)
    {
        if (timer.onOther(from, slot - decidedThrough - 1, nowNs) && missedSlot != decidedThrough)
        {
            missedSlot = decidedThrough;
            requestLimit = Slot.NONE;
        }
    }

    /** Cancels the outstanding fetch when a campaign starts, because a candidate would drop the remaining entries. */
    public void abandon(final long decidedThrough, final long nowNs)
    {
        if (timer.cancelRest(outbox, decidedThrough + 1, responseLimit, MemberSet.NOBODY, nowNs))
        {
            requestLimit = Slot.NONE;
            responseLimit = Slot.NONE;
        }
    }

    private int ask(final long peers, final long fromSlot, final long chainFrom, final long nowNs)
    {
        final int peer = MemberSet.nextInTurn(peers, timer.peer());
        final long slotLimit =
            times.isMeasured(peer) ? slotLimit(peer, fromSlot, chainFrom) : fromSlot + fetchSlots;
        if (!outbox.sendFetch(peer, fromSlot, slotLimit))
        {
            return 0;
        }
        timer.cancelRest(outbox, fromSlot, responseLimit, peer, nowNs);
        timer.onAsked(peer, peers, fromSlot < requestLimit, nowNs);
        responseLimit = slotLimit;
        requestLimit = slotLimit;
        askedNs = nowNs;
        return 1;
    }

    /**
     * Returns the end (exclusive) of the slots to fetch. A distant peer is asked for more slots at once, but only for
     * slots that it has decided and that are before {@code chainFrom}.
     */
    private long slotLimit(final int peer, final long fromSlot, final long chainFrom)
    {
        final long limit =
            Math.min(fromSlot + (long)fetchSlots * times.fetchFactor(peer), times.decidedThrough(peer) + 1);
        return fromSlot < chainFrom ? Math.min(limit, chainFrom) : limit;
    }
}
