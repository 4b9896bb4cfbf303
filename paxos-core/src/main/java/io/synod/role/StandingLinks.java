// SPDX-License-Identifier: Apache-2.0
package io.synod.role;

import io.synod.annotation.Internal;
import io.synod.protocol.Ballot;
import io.synod.protocol.Heartbeat;
import io.synod.protocol.MemberSet;

/**
 * Lets one replica of a named log leave out the heartbeats that its peers hold already, and count their nodes'
 * {@link Pulses} as repeats of theirs ({@code docs/internals/idle-logs.md}). Any thread may create it; then it belongs
 * to the replicas' thread.
 */
@Internal
public final class StandingLinks
{
    private final Pulses pulses;
    private final CampaignLimit campaigns;
    private final int logId;
    private final StandingLink[] links = new StandingLink[Ballot.MAX_MEMBER_ID + 1];
    /** The peers that have a link. */
    private long known;
    private boolean isCampaigning;

    public StandingLinks(final Pulses pulses, final CampaignLimit campaigns, final int logId)
    {
        this.pulses = pulses;
        this.campaigns = campaigns;
        this.logId = logId;
    }

    /** Sets whether the replica campaigns now. */
    public void campaigning(final boolean isCandidate)
    {
        if (isCandidate != isCampaigning)
        {
            isCampaigning = isCandidate;
            campaigns.add(isCandidate ? 1 : -1);
        }
    }

    /** Whether the node runs so many campaigns that a lost leader must wait to be replaced. */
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

    /** A peer has revoked its heartbeats. The replica must do a step soon. */
    public void onRevoked(final int peer)
    {
        if (knows(peer))
        {
            links[peer].isRevoked = true;
        }
    }

    /** Makes all peers ask for a new heartbeat, because this replica has stopped or may no longer send them any. */
    public void revoke()
    {
        if (known != MemberSet.EMPTY)
        {
            pulses.revoke(logId);
        }
    }

    /**
     * Passes the pulses since the last call to the replica's links, and returns the peers whose heartbeats they have
     * repeated. A renewed peer has one leader timeout to answer, so that a doubt alone causes no election.
     */
    public long repeat(final Links replicaLinks)
    {
        long repeated = MemberSet.EMPTY;
        for (int peer = MemberSet.first(known); peer != MemberSet.NOBODY; peer = MemberSet.next(known, peer))
        {
            final StandingLink link = links[peer];
            if (link.isTrusted() && pulses.isLinked(peer) && link.repeatedNs != pulses.linkedNs(peer))
            {
                link.repeatedNs = pulses.linkedNs(peer);
                replicaLinks.onRepeat(peer, link.repeatedNs);
                repeated = MemberSet.with(repeated, peer);
            }
            if (link.isRevoked || link.renewals != pulses.renewals(peer))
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

    /** Whether a peer stays heard without any message of this log. */
    public boolean isStanding(final int peer)
    {
        return to(peer).isTrusted() && pulses.isLinked(peer);
    }

    /** The peers that wait for an echo, and have had no heartbeat for an interval. */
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

    /** Adds the serials to a heartbeat for a peer, and returns whether the peer needs it. */
    public boolean stamp(final int peer, final Heartbeat heartbeat)
    {
        final StandingLink link = to(peer);
        link.update(heartbeat);
        link.stamp(heartbeat);
        return pulses.isHeard(peer) && (!link.isEchoed() || link.isAsked());
    }

    public void onSent(final int peer, final long nowNs)
    {
        links[peer].onSent(nowNs);
    }
}
