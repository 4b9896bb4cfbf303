// SPDX-License-Identifier: Apache-2.0
package io.synod.role;

import io.synod.protocol.Ballot;
import io.synod.protocol.MemberSet;
import io.synod.protocol.Pulse;

/**
 * The failure detector that a node's named logs share. It exchanges one {@link Pulse} with each other node per
 * heartbeat interval, however many logs there are. The receiver treats a pulse as a repeat of each log's last heartbeat
 * ({@code docs/internals/idle-logs.md}). Used only by the thread that runs the replicas.
 */
public final class Pulses
{
    /** The node's callbacks. They must not call back into this class. */
    public interface Owner
    {
        /** Returns false under back pressure. */
        boolean sendPulse(int to, Pulse pulse);

        /** A node has gone silent. The replicas that have it as a peer must be woken. */
        void onLost(int peer);

        /** A node has returned, or may have lost its state. The replicas that have it as a peer must be woken. */
        void onRenewed(int peer);

        /** A node's pulses no longer repeat its heartbeat for one log. */
        void onRevoked(int peer, int logId);
    }

    private static final int LIMIT = Ballot.MAX_MEMBER_ID + 1;
    private static final long ID_LIMIT = 1L << 62;

    private final int memberId;
    private final Timing timing;
    private final Owner owner;
    private final Jitter ids;
    private final Grace grace;
    private final Pulse own = new Pulse();
    private final long[] ownLinkIds = new long[LIMIT];
    private final long[] peersLinkIds = new long[LIMIT];
    private final long[] revocations = new long[LIMIT];
    private final long[] heardNs = new long[LIMIT];
    private final long[] linkedNs = new long[LIMIT];
    private final int[] renewals = new int[LIMIT];
    /** The nodes whose pulses arrive. {@code linked} has those of them that also receive this node's pulses. */
    private long heard;
    private long linked;
    private long pauseDiscounted;
    private long due;
    private boolean isStarted;
    private long nowNs;
    private long nextNs;

    /** Creates the detector. The seed must differ each time the node starts. */
    public Pulses(final int memberId, final Timing timing, final long seed, final Owner owner)
    {
        this.memberId = memberId;
        this.timing = timing;
        this.owner = owner;
        ids = new Jitter(seed);
        grace = new Grace(timing.leaderTimeoutNs());
    }

    /** Sets the number of this node's logs, which limits the {@link Grace}. */
    public void logCount(final int logs)
    {
        grace.logCount(logs);
    }

    /** Handles a pulse. Its arrival time is taken to be the time of the last {@link #work} call. */
    public void onPulse(final int from, final Pulse pulse)
    {
        if (!isStarted)
        {
            return;
        }
        boolean isRenewed = !isHeard(from);
        if (isRenewed)
        {
            ownLinkIds[from] = newId();
            due = MemberSet.with(due, from);
        }
        heard = MemberSet.with(heard, from);
        heardNs[from] = nowNs;
        if (pulse.linkId() != Pulse.NO_LINK)
        {
            if (!isLinked(from) && renewals[from] > 0)
            {
                grace.onReturn(from, nowNs - linkedNs[from], nowNs);
            }
            isRenewed |= !isLinked(from);
            isRenewed |= checkRenewal(from, pulse);
            linked = MemberSet.with(linked, from);
            linkedNs[from] = nowNs;
            pauseDiscounted = MemberSet.without(pauseDiscounted, from);
        }
        if (isRenewed)
        {
            owner.onRenewed(from);
        }
    }

    /**
     * Passes the peer's new revocations (see {@link #revoke}) to the owner. If the heartbeats of all the peer's logs
     * may be stale, it passes none, and returns true.
     */
    private boolean checkRenewal(final int from, final Pulse pulse)
    {
        if (pulse.linkId() != peersLinkIds[from] || revocations[from] < pulse.firstRevocation())
        {
            peersLinkIds[from] = pulse.linkId();
            revocations[from] = pulse.revocations();
            renewals[from]++;
            return true;
        }
        while (revocations[from] < pulse.revocations())
        {
            owner.onRevoked(from, pulse.revokedLog(revocations[from]++));
        }
        return false;
    }

    /** Notifies the other nodes that pulses no longer repeat the heartbeats that a log has sent so far. */
    public void revoke(final int logId)
    {
        own.revoke(logId);
    }

    /** Sends any due pulses to {@code nodes}, a {@link MemberSet}, and detects silent nodes. */
    public int work(final long nodes, final long now)
    {
        if (!isStarted)
        {
            isStarted = true;
            nextNs = now;
        }
        else if (now - nowNs >= timing.leaderTimeoutNs() / 2)
        {
            discountPause(now - nowNs);
            grace.onPause(now - nowNs, now);
        }
        nowNs = now;
        for (int peer = MemberSet.first(heard); peer != MemberSet.NOBODY; peer = MemberSet.next(heard, peer))
        {
            watch(peer);
        }
        if (nowNs - nextNs >= 0)
        {
            nextNs = nowNs + timing.heartbeatIntervalNs();
            due = nodes;
        }
        due &= MemberSet.without(nodes, memberId);
        return due == MemberSet.EMPTY ? 0 : send();
    }

    /** As in {@link Links#onPause}: one pause of this process does not count as a peer's silence. */
    private void discountPause(final long pauseNs)
    {
        final long peers = heard & ~pauseDiscounted;
        for (int peer = MemberSet.first(peers); peer != MemberSet.NOBODY; peer = MemberSet.next(peers, peer))
        {
            heardNs[peer] += pauseNs;
            linkedNs[peer] += pauseNs;
        }
        pauseDiscounted |= peers;
    }

    private void watch(final int peer)
    {
        final long timeoutNs = timing.leaderTimeoutNs() + grace.ns(peer, nowNs);
        if (nowNs - heardNs[peer] >= timeoutNs)
        {
            heard = MemberSet.without(heard, peer);
            ownLinkIds[peer] = Pulse.NO_LINK;
        }
        if (isLinked(peer) && nowNs - linkedNs[peer] >= timeoutNs)
        {
            linked = MemberSet.without(linked, peer);
            owner.onLost(peer);
        }
    }

    private int send()
    {
        int sent = 0;
        for (int peer = MemberSet.first(due); peer != MemberSet.NOBODY; peer = MemberSet.next(due, peer))
        {
            if (owner.sendPulse(peer, own.linkId(ownLinkIds[peer])))
            {
                due = MemberSet.without(due, peer);
                sent++;
            }
        }
        return sent;
    }

    /** Whether a node's pulses arrive. Only then does that node treat our pulses as repeats of our heartbeats. */
    public boolean isHeard(final int peer)
    {
        return MemberSet.contains(heard, peer);
    }

    /** Whether a node's pulses arrive, and count as repeats of its heartbeats. */
    public boolean isLinked(final int peer)
    {
        return MemberSet.contains(linked, peer);
    }

    /** The arrival time of the last pulse that repeated a node's heartbeats. */
    long linkedNs(final int peer)
    {
        return linkedNs[peer];
    }

    /** What the replicas add to the leader timeout for a node; 0 once the node is lost. */
    long graceNs(final int peer)
    {
        return isLinked(peer) ? grace.ns(peer, nowNs) : 0;
    }

    /** Gives the grace of a {@link MemberSet} of nodes to a replica that has no {@link StandingLinks}. */
    public void shareGrace(final Links replicaLinks, final long peers)
    {
        for (int peer = MemberSet.first(peers); peer != MemberSet.NOBODY; peer = MemberSet.next(peers, peer))
        {
            replicaLinks.grace(peer, graceNs(peer));
        }
    }

    /** How many times all of a node's heartbeats were invalidated. */
    int renewals(final int peer)
    {
        return renewals[peer];
    }

    /**
     * Returns a random positive number, for a link id or a first serial number. In practice it is far from all numbers
     * that this node has used, even before a restart.
     */
    long newId()
    {
        return 1 + ids.below(ID_LIMIT);
    }

    public Timing timing()
    {
        return timing;
    }
}
