// SPDX-License-Identifier: Apache-2.0
package io.synod.role;

import java.util.Arrays;

import io.synod.protocol.Ballot;
import io.synod.protocol.Heartbeat;
import io.synod.protocol.MemberSet;
import io.synod.protocol.Slot;
import io.synod.quorum.CurrentMembership;

/**
 * The failure detector: tracks which peers this member <em>hears</em> (those from which a message arrived within the
 * leader timeout), and the contents of their last heartbeats. A link is <em>good</em> if both members hear each other.
 * Only good links count toward quorum connectivity.
 */
public final class Links
{
    private static final int LIMIT = Ballot.MAX_MEMBER_ID + 1;
    private static final long NEVER = Long.MIN_VALUE / 2;

    private final int memberId;
    private final CurrentMembership membership;
    private final long leaderTimeoutNs;
    private final long[] heardNs = new long[LIMIT];
    private final long[] graceNs = new long[LIMIT];
    private final long[] heardBy = new long[LIMIT];
    private final long[] promisedBallots = new long[LIMIT];
    private final long[] leaderBallots = new long[LIMIT];
    private final long[] chainBallots = new long[LIMIT];
    private final long[] acceptedThroughs = new long[LIMIT];
    private final long[] decidedThroughs = new long[LIMIT];
    private final long[] firstSlotsKept = new long[LIMIT];
    private final long[] digests = new long[LIMIT];
    private final long[] readRounds = new long[LIMIT];
    private final long[] answeredRounds = new long[LIMIT];
    private final long[] decisionDelayNs = new long[LIMIT];
    private final int[] priorities = new int[LIMIT];
    private long truncatedBefore;
    private long leaderAlive;
    private long pauseDiscounted;
    private long quorumConnected;
    private long withoutSpace;

    public Links(final int memberId, final CurrentMembership membership, final long leaderTimeoutNs)
    {
        this.memberId = memberId;
        this.membership = membership;
        this.leaderTimeoutNs = leaderTimeoutNs;
        Arrays.fill(heardNs, NEVER);
        Arrays.fill(priorities, Heartbeat.NOT_READY);
    }

    public void onHeartbeat(final int from, final Heartbeat heartbeat, final long nowNs)
    {
        heardNs[from] = nowNs;
        digests[from] = membership.digest(from);
        pauseDiscounted = MemberSet.without(pauseDiscounted, from);
        heardBy[from] = heartbeat.heard();
        promisedBallots[from] = heartbeat.promisedBallot();
        leaderBallots[from] = heartbeat.leaderBallot();
        chainBallots[from] = heartbeat.chainBallot();
        acceptedThroughs[from] = heartbeat.acceptedThrough();
        decidedThroughs[from] = heartbeat.decidedThrough();
        if (firstSlotsKept[from] != Slot.NONE && heartbeat.firstSlotKept() > firstSlotsKept[from])
        {
            truncatedBefore = Math.max(truncatedBefore, heartbeat.firstSlotKept());
        }
        firstSlotsKept[from] = heartbeat.firstSlotKept();
        readRounds[from] = heartbeat.readRound();
        answeredRounds[from] = heartbeat.answeredRound();
        decisionDelayNs[from] = heartbeat.decisionDelayNs();
        priorities[from] = heartbeat.priority();
        leaderAlive = heartbeat.leaderAlive() ?
            MemberSet.with(leaderAlive, from) : MemberSet.without(leaderAlive, from);
        quorumConnected = heartbeat.quorumConnected() ?
            MemberSet.with(quorumConnected, from) : MemberSet.without(quorumConnected, from);
        withoutSpace = heartbeat.lacksSpace() ? MemberSet.with(withoutSpace, from) :
            MemberSet.without(withoutSpace, from);
    }

    /**
     * Called when data other than a heartbeat arrives from a peer. Its heartbeats may be queued behind such data. This
     * keeps a live peer alive, but does not revive a silent one, whose last heartbeat may be out of date.
     */
    public void onTraffic(final int from, final long nowNs)
    {
        if (isHeard(from, nowNs))
        {
            heardNs[from] = Math.max(heardNs[from], nowNs);
            pauseDiscounted = MemberSet.without(pauseDiscounted, from);
        }
    }

    /**
     * Called when a node-wide pulse (see {@link Pulses}) repeats a peer's last heartbeat. It shows that the peer is
     * alive, but does not confirm a leader for reads.
     */
    void onRepeat(final int from, final long pulseNs)
    {
        heardNs[from] = Math.max(pulseNs, heardNs[from]);
    }

    /** Sets the {@link Grace} that is added to a peer's timeout. */
    void grace(final int peer, final long ns)
    {
        graceNs[peer] = ns;
    }

    /** The longest {@link Grace} of a {@link MemberSet}. It is 0 unless a node with many logs is overloaded. */
    public long graceNs(final long peers)
    {
        long longestNs = 0;
        for (int peer = MemberSet.first(peers); peer != MemberSet.NOBODY; peer = MemberSet.next(peers, peer))
        {
            longestNs = Math.max(longestNs, graceNs[peer]);
        }
        return longestNs;
    }

    /**
     * Keeps a pause of this member from counting as silence of its peers. Only one pause is excused per peer until that
     * peer is heard again. Otherwise a member that pauses often would never detect a failure. The peers in {@code
     * pulsing} are skipped, because {@link Pulses} monitors them.
     */
    public void onPause(final long sinceNs, final long nowNs, final long pulsing)
    {
        final long peers = heard(sinceNs) & membership.peersOf(memberId) & ~pulsing & ~pauseDiscounted;
        for (int peer = MemberSet.first(peers); peer != MemberSet.NOBODY; peer = MemberSet.next(peers, peer))
        {
            heardNs[peer] += nowNs - sinceNs;
        }
        pauseDiscounted |= peers;
    }

    /** The {@link MemberSet} of members heard within the leader timeout, this member included. */
    public long heard(final long nowNs)
    {
        final long peers = membership.peersOf(memberId);
        long heard = MemberSet.of(memberId);
        for (int peer = MemberSet.first(peers); peer != MemberSet.NOBODY; peer = MemberSet.next(peers, peer))
        {
            if (isHeard(peer, nowNs))
            {
                heard = MemberSet.with(heard, peer);
            }
        }
        return heard;
    }

    /** The {@link MemberSet} of members that this member has good links to, itself included. */
    public long good(final long nowNs)
    {
        final long heard = heard(nowNs);
        long good = MemberSet.EMPTY;
        for (int id = MemberSet.first(heard); id != MemberSet.NOBODY; id = MemberSet.next(heard, id))
        {
            if (id == memberId || MemberSet.contains(heardBy[id], memberId))
            {
                good = MemberSet.with(good, id);
            }
        }
        return good;
    }

    public boolean isGood(final int peer, final long nowNs)
    {
        return isHeard(peer, nowNs) && MemberSet.contains(heardBy[peer], memberId);
    }

    /** The priority in a peer's last heartbeat, or {@link Heartbeat#NOT_READY}. */
    public int priority(final int peer)
    {
        return priorities[peer];
    }

    public long goodVoters(final long nowNs)
    {
        return good(nowNs) & membership.voters();
    }

    /** The other voters among {@link #good} that have journal space for commands. */
    public long withSpace(final long nowNs)
    {
        return MemberSet.without(goodVoters(nowNs), memberId) & ~withoutSpace;
    }

    /** The peers whose last heartbeats reported no journal space for commands. */
    public long withoutSpace()
    {
        return withoutSpace;
    }

    public boolean isHeard(final int peer, final long nowNs)
    {
        // A heartbeat from an earlier incarnation (data directory) of the peer does not count for the current one.
        return nowNs - heardNs[peer] < leaderTimeoutNs + graceNs[peer] && digests[peer] == membership.digest(peer);
    }

    /** The {@link MemberSet} of peers whose links would let them lead, according to their last heartbeats. */
    public long quorumConnected()
    {
        return quorumConnected;
    }

    /** The time since a peer was last heard; very long if it has not been heard since startup. */
    public long silenceNs(final int peer, final long nowNs)
    {
        return nowNs - heardNs[peer];
    }

    public boolean reportsQuorumConnected(final int peer)
    {
        return MemberSet.contains(quorumConnected, peer);
    }

    public boolean reportsLeaderAlive(final int peer)
    {
        return MemberSet.contains(leaderAlive, peer);
    }

    public long leaderBallot(final int peer)
    {
        return leaderBallots[peer];
    }

    public long acceptedThrough(final int peer)
    {
        return acceptedThroughs[peer];
    }

    /** The last slot that a peer has accepted at a ballot; {@link Slot#NONE} if its chain is at another one. */
    public long acceptedThroughAt(final int peer, final long ballot)
    {
        return chainBallots[peer] == ballot ? acceptedThroughs[peer] : Slot.NONE;
    }

    /** The {@link MemberSet} of members that a peer hears, according to its last heartbeat. */
    public long heardBy(final int peer)
    {
        return heardBy[peer];
    }

    public long decidedThrough(final int peer)
    {
        return decidedThroughs[peer];
    }

    /** The {@linkplain ReadRounds read round} in a leader's last heartbeat; 0 if that was for another ballot. */
    public long readRound(final int leader, final long ballot)
    {
        return leaderBallots[leader] == ballot ? readRounds[leader] : 0;
    }

    /**
     * Returns the voters that have answered this read round or a later one at the leader's ballot, without having
     * promised a higher ballot.
     */
    public long confirming(final long ballot, final long round)
    {
        final long peers = MemberSet.without(membership.voters(), memberId);
        long confirming = MemberSet.EMPTY;
        for (int peer = MemberSet.first(peers); peer != MemberSet.NOBODY; peer = MemberSet.next(peers, peer))
        {
            if (answeredRounds[peer] >= round && leaderBallots[peer] == ballot && promisedBallots[peer] <= ballot)
            {
                confirming = MemberSet.with(confirming, peer);
            }
        }
        return confirming;
    }

    /** How long a peer would delay decisions once elected, to let a {@link ReadLease} expire; 0 if unknown. */
    public long decisionDelayNs(final int peer)
    {
        return digests[peer] == membership.digest(peer) ? decisionDelayNs[peer] : 0;
    }

    /** The greatest ballot that a peer has promised; {@link Ballot#NONE} if there is none. */
    public long greatestBallot()
    {
        long greatest = Ballot.NONE;
        for (final long ballot : promisedBallots)
        {
            greatest = Math.max(greatest, ballot);
        }
        return greatest;
    }

    /**
     * Whether any of these peers has a more up-to-date log, comparing first the ballot of its accepted slots and then
     * the last of those slots, as Raft compares term and index.
     */
    public boolean anyBetterLog(final long members, final long chainBallot, final long acceptedThrough)
    {
        final long others = MemberSet.without(members, memberId);
        for (int peer = MemberSet.first(others); peer != MemberSet.NOBODY; peer = MemberSet.next(others, peer))
        {
            if (chainBallots[peer] > chainBallot ||
                chainBallots[peer] == chainBallot && acceptedThroughs[peer] > acceptedThrough)
            {
                return true;
            }
        }
        return false;
    }

    /** The lowest slot that any of these peers is known to retain; {@link Long#MAX_VALUE} if none reports that. */
    public long firstSlotKeptBy(final long peers)
    {
        long first = Long.MAX_VALUE;
        for (int peer = MemberSet.first(peers); peer != MemberSet.NOBODY; peer = MemberSet.next(peers, peer))
        {
            first = firstSlotsKept[peer] == Slot.NONE ? first : Math.min(first, firstSlotsKept[peer]);
        }
        return first;
    }

    /** The highest slot before which a peer was seen to truncate its log; {@link Slot#NONE} if none was. */
    public long truncatedBefore()
    {
        return truncatedBefore;
    }

    /** Those of these peers that have reported their first slot, and had decided entries when they were last heard. */
    public long withKnownLog(final long peers)
    {
        long known = MemberSet.EMPTY;
        for (int peer = MemberSet.first(peers); peer != MemberSet.NOBODY; peer = MemberSet.next(peers, peer))
        {
            final boolean isKnown = firstSlotsKept[peer] != Slot.NONE && decidedThroughs[peer] != Slot.NONE;
            known = isKnown ? MemberSet.with(known, peer) : known;
        }
        return known;
    }

    /** Returns these peers without those that are known to have truncated a slot. */
    public long retaining(final long peers, final long slot)
    {
        long retaining = peers;
        for (int peer = MemberSet.first(peers); peer != MemberSet.NOBODY; peer = MemberSet.next(peers, peer))
        {
            retaining = firstSlotsKept[peer] > slot ? MemberSet.without(retaining, peer) : retaining;
        }
        return retaining;
    }

    /** The peers that have more decided slots than this member, and have good links to it. */
    public long ahead(final long decidedThrough, final long nowNs)
    {
        final long goodPeers = MemberSet.without(good(nowNs), memberId);
        long ahead = MemberSet.EMPTY;
        for (int peer = MemberSet.first(goodPeers); peer != MemberSet.NOBODY; peer = MemberSet.next(goodPeers, peer))
        {
            if (decidedThroughs[peer] > decidedThrough)
            {
                ahead = MemberSet.with(ahead, peer);
            }
        }
        return ahead;
    }
}
