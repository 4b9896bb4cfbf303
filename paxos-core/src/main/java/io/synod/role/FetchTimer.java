// SPDX-License-Identifier: Apache-2.0
package io.synod.role;

import io.synod.protocol.MemberSet;

/** Decides when a fetch of entries is considered lost. */
public final class FetchTimer
{
    private final LinkTimes times;
    private int peer = MemberSet.NOBODY;
    private long progressNs = Long.MIN_VALUE / 2;
    /** Fetches that were lost since the last entry arrived, and how often that has doubled the timeout. */
    private int losses;
    private int expiries;
    private boolean isDropped;

    public FetchTimer(final LinkTimes times)
    {
        this.times = times;
    }

    /** A fetch was sent to one of a {@link MemberSet} of peers. The timeout doubles when each has had its turn. */
    public void onAsked(final int to, final long peers, final boolean isRepeated, final long nowNs)
    {
        losses = isRepeated && times.isMeasured(to) ? losses + 1 : 0;
        expiries = losses / MemberSet.size(peers);
        peer = to;
        progressNs = nowNs;
        isDropped = false;
    }

    /** The next entry has arrived and is stored. */
    public void onStored(final long nowNs)
    {
        progressNs = nowNs;
        losses = 0;
        expiries = 0;
    }

    /** The next entry has arrived but was not stored: there is no point in waiting for its delivery. */
    public void onDropped()
    {
        isDropped = times.isMeasured(peer);
    }

    /**
     * Whether the arrival of a later entry shows that the next one is lost. With a peer that may be sending a long
     * range it does not, unless this member has dropped the entry: the later one may belong to an earlier fetch.
     */
    public boolean isOvertakingLoss()
    {
        return isDropped || !times.isMeasured(peer);
    }

    public boolean isLost(final long nowNs)
    {
        final long timeoutNs = times.retransmitNs(peer);
        final long patientNs = times.backedOffNs(peer, timeoutNs + times.deliveryNs(peer, nowNs), expiries, nowNs);
        return nowNs - progressNs >= (isDropped ? timeoutNs : patientNs);
    }

    /** The peer that was asked last; {@link MemberSet#NOBODY} before the first fetch. */
    public int peer()
    {
        return peer;
    }
}
