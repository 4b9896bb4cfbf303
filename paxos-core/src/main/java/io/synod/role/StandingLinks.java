// SPDX-License-Identifier: Apache-2.0
package io.synod.role;

import io.synod.protocol.Ballot;
import io.synod.protocol.Heartbeat;
import io.synod.protocol.MemberSet;

/**
 * Lets a named log's replica omit heartbeats that its peers already have, and treat {@link Pulses} from their nodes as
 * repeats of their last heartbeats ({@code docs/internals/idle-logs.md}). Such a heartbeat is called <em>standing</em>.
 * Any thread may create this object; afterwards only the thread that runs the replicas may use it.
 */
public final class StandingLinks
{
    private static final int RESENDS_PER_GRACE = 4;

    private final Pulses pulses;
    private final CampaignLimit campaigns;
    private final int logId;
    private final StandingLink[] links = new StandingLink[Ballot.MAX_MEMBER_ID + 1];
    /** The peers for which a {@link StandingLink} exists. */
    private long known;
    private boolean isCampaigning;

    public StandingLinks(final Pulses pulses, final CampaignLimit campaigns, final int logId)
    {
        this.pulses = pulses;
        this.campaigns = campaigns;
        this.logId = logId;
    }

    public void campaigning(final boolean isCandidate)
    {
        if (isCandidate != isCampaigning)
        {
            isCampaigning = isCandidate;
            campaigns.add(isCandidate ? 1 : -1);
        }
    }

    public boolean isCampaignLimitReached()
    {
        return campaigns.isReached();
    }

    private StandingLink to(final int peer)
    {
        if (links[peer] == null)
        {
            links[peer] = new StandingLink(pulses.newId(), pulses.renewals(peer));
            known = MemberSet.with(known, peer);
        }
        return links[peer];
    }

    /** Whether the replica has ever had this peer. */
    public boolean knows(final int peer)
    {
        return MemberSet.contains(known, peer);
    }

    public void onHeartbeat(final int from, final Heartbeat heartbeat)
    {
        to(from).onHeartbeat(heartbeat);
    }

    /** Called when a peer's pulses no longer repeat its last heartbeat. The caller must then run the replica soon. */
    public void onRevoked(final int peer)
    {
        if (knows(peer))
        {
            links[peer].isRevoked = true;
        }
    }

    /**
     * Makes all peers request a new heartbeat, instead of trusting the last one. Called when this replica stops, or
     * when some of its peers may get no more heartbeats.
     */
    public void revoke()
    {
        if (known != MemberSet.EMPTY)
        {
            pulses.revoke(logId);
        }
    }

    /**
     * Passes the pulses received since the last call to the replica's links, and returns the peers whose heartbeats
     * they repeated. A peer whose heartbeat is invalidated has one leader timeout to send another, so that invalidation
     * alone causes no election. A peer that was already lost gets no such time: its node may have returned without
     * the replica.
     */
    public long repeat(final Links replicaLinks)
    {
        long repeated = MemberSet.EMPTY;
        for (int peer = MemberSet.first(known); peer != MemberSet.NOBODY; peer = MemberSet.next(known, peer))
        {
            final StandingLink link = links[peer];
            replicaLinks.grace(peer, pulses.graceNs(peer));
            final boolean isInvalid = link.isRevoked || link.renewals != pulses.renewals(peer);
            if (isInvalid && link.wasLost)
            {
                link.doubt();
            }
            link.wasLost = !pulses.isLinked(peer);
            if (link.isTrusted() && pulses.isLinked(peer) && link.repeatedNs != pulses.linkedNs(peer))
            {
                link.repeatedNs = pulses.linkedNs(peer);
                replicaLinks.onRepeat(peer, link.repeatedNs);
                repeated = MemberSet.with(repeated, peer);
            }
            if (isInvalid)
            {
                link.isRevoked = false;
                link.renewals = pulses.renewals(peer);
                link.doubt();
            }
        }
        return repeated;
    }

    /** The peers whose last heartbeats are repeated as long as their nodes are alive. */
    public long trusted()
    {
        long trusted = MemberSet.EMPTY;
        for (int peer = MemberSet.first(known); peer != MemberSet.NOBODY; peer = MemberSet.next(known, peer))
        {
            trusted |= links[peer].isTrusted() ? MemberSet.of(peer) : MemberSet.EMPTY;
        }
        return trusted;
    }

    /** Whether pulses alone keep a peer alive, without any message for this log. */
    public boolean isStanding(final int peer)
    {
        return to(peer).isTrusted() && pulses.isLinked(peer);
    }

    /**
     * The peers that are waiting for an echo of their serial number (see {@link StandingLink}), and have not been sent
     * a heartbeat for an interval.
     */
    public long overdue(final long nowNs)
    {
        long overdue = MemberSet.EMPTY;
        for (int peer = MemberSet.first(known); peer != MemberSet.NOBODY; peer = MemberSet.next(known, peer))
        {
            if (links[peer].isAsked() && nowNs - links[peer].sentNs >= pulses.timing().heartbeatIntervalNs())
            {
                overdue = MemberSet.with(overdue, peer);
            }
        }
        return overdue;
    }

    /** Adds the serial numbers (see {@link StandingLink}) to a heartbeat, and returns whether the peer needs it. */
    public boolean stamp(final int peer, final Heartbeat heartbeat)
    {
        final StandingLink link = to(peer);
        link.update(heartbeat);
        link.stamp(heartbeat);
        return pulses.isHeard(peer) && (!link.isEchoed() || link.isAsked());
    }

    /**
     * Whether the heartbeat that was just stamped must wait. During an overload, a missing echo is probably only late,
     * and the resends of hundreds of logs would delay it further.
     */
    public boolean delaysResend(final int peer, final long nowNs)
    {
        return links[peer].isResend() && nowNs - links[peer].sentNs < pulses.graceNs(peer) / RESENDS_PER_GRACE;
    }

    public void onSent(final int peer, final long nowNs)
    {
        links[peer].onSent(nowNs);
    }
}
