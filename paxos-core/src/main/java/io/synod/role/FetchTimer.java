// SPDX-License-Identifier: Apache-2.0
package io.synod.role;

import io.synod.port.Outbox;
import io.synod.protocol.MemberSet;

/**
 * Decides when a fetch (a request to a peer for a range of entries) is considered lost. The entries should arrive in
 * order, and the <em>next entry</em> is the first one that is still missing.
 */
public final class FetchTimer
{
    /**
     * The longest wait, in timeouts, for a response that is queued behind the peer's accepts. A limit is needed because
     * accepts may keep arriving forever.
     */
    private static final int MAX_TIMEOUTS_WHILE_QUEUED = 8;

    /** The round trips to allow: one for the request and its response, and two for the transport to repair a loss. */
    private static final int ROUND_TRIPS_TO_RESPOND = 3;

    private final LinkTimes times;
    private int peer = MemberSet.NOBODY;
    private long progressNs = Long.MIN_VALUE / 2;
    private long acceptNs = Long.MIN_VALUE / 2;
    /** The number of fetches lost since the last entry arrived. The timeout has doubled {@code expiries} times. */
    private int losses;
    private int expiries;
    private boolean isDropped;
    /** Whether the peer has sent a wanted entry since it was asked. */
    private boolean isResponding;

    public FetchTimer(final LinkTimes times)
    {
        this.times = times;
    }

    /** Called when a fetch is sent to one of {@code peers}. The timeout doubles once all of them have been tried. */
    public void onAsked(final int to, final long peers, final boolean isRepeated, final long nowNs)
    {
        losses = isRepeated && times.isMeasured(to) ? losses + 1 : 0;
        expiries = losses / MemberSet.size(peers);
        peer = to;
        progressNs = nowNs;
        isDropped = false;
        isResponding = false;
    }

    public void onStored(final int from, final long nowNs)
    {
        isResponding |= from == peer && times.isMeasured(peer);
        progressNs = nowNs;
        losses = 0;
        expiries = 0;
    }

    /**
     * Called when an entry arrives that is {@code slotsAhead} slots after the next entry. Returns whether this shows
     * that the next entry was lost. An entry that may belong to an earlier fetch does not show that, because the
     * current response is then still queued behind it.
     */
    public boolean onOther(final int from, final long slotsAhead, final long nowNs)
    {
        if (isDropped || !times.isMeasured(peer))
        {
            return slotsAhead > 0;
        }
        if (from != peer)
        {
            return false;
        }
        progressNs = nowNs;
        return slotsAhead == 1 || slotsAhead > 0 && isResponding;
    }

    /** Called when an accept arrives. The fetch response may be queued behind more accepts. */
    public void onAccept(final int from, final long nowNs)
    {
        if (from == peer && times.isMeasured(peer))
        {
            acceptNs = nowNs;
        }
    }

    /** Called when the next entry has arrived but was not stored. The timeout then allows no time for delivery. */
    public void onDropped()
    {
        isDropped = times.isMeasured(peer);
    }

    public boolean isLost(final long nowNs)
    {
        final long timeoutNs = times.retransmitNs(peer);
        if (isDropped)
        {
            return nowNs - progressNs >= timeoutNs;
        }
        final long deliveryNs = times.deliveryNs(peer, nowNs);
        final long allowedNs = Math.max(timeoutNs + deliveryNs, ROUND_TRIPS_TO_RESPOND * times.roundTripNs(peer));
        final boolean isQueued = deliveryNs > 0 && nowNs - acceptNs < allowedNs &&
            nowNs - progressNs < MAX_TIMEOUTS_WHILE_QUEUED * allowedNs;
        // Exclude the transport's time to repair a loss from the backoff. Backoff is meant for slow links, and an
        // election may be waiting for this fetch.
        final long repairNs = deliveryNs > 0 ? times.repairNs() : 0;
        return !isQueued &&
            nowNs - progressNs >= repairNs + times.backedOffNs(peer, allowedNs - repairNs, expiries, nowNs);
    }

    /**
     * Cancels the rest of the last fetch, unless it went to {@code next}, the peer that gets the following fetch. The
     * old response may merely be late, and without the cancellation its entries would arrive twice. To cancel, this
     * sends a one-slot fetch, which replaces the earlier one at the peer. Returns whether that fetch was sent.
     */
    public boolean cancelRest(
        final Outbox outbox, final long fromSlot, final long slotLimit, final int next, final long nowNs)
    {
        return next != peer && fromSlot + 1 < slotLimit && times.isMeasured(peer) && !times.isDown(peer, nowNs) &&
            outbox.sendFetch(peer, fromSlot, fromSlot + 1);
    }

    /** The number of fetches lost since the last entry arrived. Only peers with a round trip estimate count. */
    public int losses()
    {
        return losses;
    }

    /** The peer that was asked last; {@link MemberSet#NOBODY} before the first fetch. */
    public int peer()
    {
        return peer;
    }
}
