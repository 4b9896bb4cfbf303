// SPDX-License-Identifier: Apache-2.0
package io.synod.machine;

import io.synod.protocol.Ballot;
import io.synod.protocol.MemberSet;

/**
 * Compares this member's state with its peers' states, by the digests after commands and by {@link StateSample}s. It
 * finds each peer that differs, and whether a majority outvotes this member, which must then stop. A difference stands
 * until one of the two members restarts or restores a snapshot. Single-threaded.
 */
public final class DivergenceDetector
{
    /** In place of a sequence or a slot: there is none. */
    public static final long NONE = -1;

    private final DigestHistory own;
    private final PeerState[] peers = new PeerState[Ballot.MAX_MEMBER_ID + 1];
    /** The peers that have reported anything. */
    private long known = MemberSet.EMPTY;
    private int majority = Integer.MAX_VALUE;
    private long firstCompared = Long.MAX_VALUE;
    private long outvotedAt = NONE;
    private long outvoters = MemberSet.EMPTY;
    private Divergence divergence;

    public DivergenceDetector(final DigestHistory own)
    {
        this.own = own;
    }

    /** Sets the members, including this one, and forgets former members. */
    public void members(final long members)
    {
        majority = MemberSet.size(members) / 2 + 1;
        known &= members;
    }

    /** Sets the first command whose digest is compared. Until then, only samples are compared. */
    public void compareFrom(final long sequence)
    {
        firstCompared = sequence;
    }

    /** Stores a peer's digests for {@code count} consecutive commands, of which the last is {@code lastSequence}. */
    public void onDigests(final int from, final long lastSequence, final long[] digests, final int count)
    {
        final PeerState peer = MemberSet.contains(known, from) ? peers[from] : renew(from, 0);
        for (int i = 0; i < count; i++)
        {
            final long sequence = lastSequence - count + 1 + i;
            if (sequence > peer.lastSequence - peer.capacity)
            {
                peer.add(sequence, digests[i]);
            }
            if (sequence < peer.firstMismatch && own.has(sequence) && own.digest(sequence) != digests[i])
            {
                peer.firstMismatch = sequence;
            }
        }
    }

    /** Stores one part of a peer's sample. A new {@code stateId} means that the peer has replaced its state. */
    public void onSample(
        final int from, final long stateId, final long slot, final long sequence, final long key, final long digest)
    {
        final boolean isSame = MemberSet.contains(known, from) && peers[from].stateId == stateId;
        (isSame ? peers[from] : renew(from, stateId)).samples.at(slot, sequence).put(key, digest);
    }

    private PeerState renew(final int id, final long stateId)
    {
        known = MemberSet.with(known, id);
        peers[id] = new PeerState(own.isSmall());
        peers[id].stateId = stateId;
        return peers[id];
    }

    /** Called when a snapshot has replaced this member's state. */
    public void onRestored()
    {
        for (int id = MemberSet.first(known); id != MemberSet.NOBODY; id = MemberSet.next(known, id))
        {
            peers[id].forgetComparison();
        }
    }

    /** Discards the samples that the peers have sent so far, and the agreements, because this state has changed. */
    public void forgetSamples()
    {
        for (int id = MemberSet.first(known); id != MemberSet.NOBODY; id = MemberSet.next(known, id))
        {
            peers[id].samples.clear();
            peers[id].forgetAgreement();
        }
    }

    /** Compares the digests of the commands that both this member and a peer have applied since the last call. */
    public void compareCommands()
    {
        for (int id = MemberSet.first(known); id != MemberSet.NOBODY; id = MemberSet.next(known, id))
        {
            final PeerState peer = peers[id];
            final long through = Math.min(peer.lastSequence, own.lastSequence());
            final long from =
                Math.max(firstCompared, Math.max(peer.comparedThrough, peer.lastSequence - peer.capacity) + 1);
            for (long sequence = from; sequence <= through; sequence++)
            {
                if (peer.has(sequence) && own.has(sequence))
                {
                    compare(peer, sequence);
                }
                peer.comparedThrough = sequence;
            }
        }
    }

    private void compare(final PeerState peer, final long sequence)
    {
        if (peer.digest(sequence) != own.digest(sequence))
        {
            peer.onDifference(sequence, NONE);
            onVotes(votesForCommand(sequence, peer.digest(sequence)), sequence);
            return;
        }
        peer.agreedSequence = Math.max(peer.agreedSequence, sequence);
    }

    private long votesForCommand(final long sequence, final long digest)
    {
        long votes = MemberSet.EMPTY;
        for (int id = MemberSet.first(known); id != MemberSet.NOBODY; id = MemberSet.next(known, id))
        {
            votes = peers[id].has(sequence) && peers[id].digest(sequence) == digest ? MemberSet.with(votes, id) : votes;
        }
        return votes;
    }

    /** Compares the samples of this member with those that peers have taken at the same slots. */
    public void compareSamples()
    {
        for (long number = own.samples().first(); number < own.samples().limit(); number++)
        {
            final StateSample mine = own.samples().get(number);
            for (int id = MemberSet.first(known); id != MemberSet.NOBODY; id = MemberSet.next(known, id))
            {
                final StateSample theirs = peers[id].samples.find(mine.slot());
                if (theirs != null)
                {
                    compare(peers[id], mine, theirs);
                }
            }
        }
    }

    private void compare(final PeerState peer, final StateSample mine, final StateSample theirs)
    {
        if (mine.agreesWith(theirs))
        {
            peer.agreedSequence = Math.max(peer.agreedSequence, mine.sequence());
            peer.agreedSlot = Math.max(peer.agreedSlot, mine.slot());
            peer.firstMismatch = peer.firstMismatch <= mine.sequence() ? Long.MAX_VALUE : peer.firstMismatch;
            return;
        }
        peer.onDifference(mine.sequence(), mine.slot());
        findNeutral(peer, mine, theirs);
        for (int part = 0; part < theirs.count(); part++)
        {
            if (mine.indexOf(theirs.key(part)) >= 0 && !mine.has(theirs.key(part), theirs.digest(part)))
            {
                onVotes(votesForSample(mine.slot(), theirs.key(part), theirs.digest(part)), mine.sequence());
            }
        }
    }

    private void findNeutral(final PeerState peer, final StateSample mine, final StateSample theirs)
    {
        for (int id = MemberSet.first(known); id != MemberSet.NOBODY; id = MemberSet.next(known, id))
        {
            final StateSample third = peers[id].samples.find(mine.slot());
            if (third != null)
            {
                peer.neutral = third.agreesWith(mine) && third.agreesWith(theirs) ?
                    MemberSet.with(peer.neutral, id) : MemberSet.without(peer.neutral, id);
            }
        }
    }

    private long votesForSample(final long slot, final long key, final long digest)
    {
        long votes = MemberSet.EMPTY;
        for (int id = MemberSet.first(known); id != MemberSet.NOBODY; id = MemberSet.next(known, id))
        {
            final StateSample sample = peers[id].samples.find(slot);
            votes = sample != null && sample.has(key, digest) ? MemberSet.with(votes, id) : votes;
        }
        return votes;
    }

    /** Called with the set of peers that agree with each other, but not with this member. */
    private void onVotes(final long votes, final long sequence)
    {
        if (MemberSet.size(votes) < majority)
        {
            return;
        }
        outvotedAt = outvotedAt == NONE ? sequence : Math.min(outvotedAt, sequence);
        outvoters |= votes;
    }

    /** If a majority has another state, the first command after which one of them differs; otherwise {@link #NONE}. */
    public long outvotedAt()
    {
        // One peer's digests are enough to locate the cause. The others may not have sent theirs.
        for (int id = MemberSet.first(outvoters); id != MemberSet.NOBODY; id = MemberSet.next(outvoters, id))
        {
            outvotedAt = peers[id].differs() ? Math.min(outvotedAt, peers[id].cause()) : outvotedAt;
        }
        return outvotedAt;
    }

    /** The number of peers that do not differ, and whose sample equals this member's at this slot or a later one. */
    public int agreeingFrom(final long slot)
    {
        int count = 0;
        for (int id = MemberSet.first(known); id != MemberSet.NOBODY; id = MemberSet.next(known, id))
        {
            count += !peers[id].differs() && peers[id].agreedSlot >= slot ? 1 : 0;
        }
        return count;
    }

    /** The known differences; null if there are none. Allocates only if they have changed. */
    public Divergence divergence()
    {
        long differing = MemberSet.EMPTY;
        long cause = Long.MAX_VALUE;
        boolean isBacked = false;
        for (int id = MemberSet.first(known); id != MemberSet.NOBODY; id = MemberSet.next(known, id))
        {
            if (peers[id].differs())
            {
                peers[id].isOutnumbered |= 1 + agreeingAfter(peers[id]) >= majority;
                isBacked = (isBacked || differing == MemberSet.EMPTY) && peers[id].isOutnumbered;
                differing = MemberSet.with(differing, id);
                cause = Math.min(cause, peers[id].cause());
            }
        }
        if (differing == MemberSet.EMPTY)
        {
            divergence = null;
        }
        else if (divergence == null || divergence.peers() != differing || divergence.sequence() != cause ||
            divergence.isBacked() != isBacked)
        {
            divergence = new Divergence(differing, cause, isBacked);
        }
        return divergence;
    }

    private int agreeingAfter(final PeerState differing)
    {
        int count = 0;
        for (int id = MemberSet.first(known); id != MemberSet.NOBODY; id = MemberSet.next(known, id))
        {
            count += peers[id].agreesAfter(differing) && !MemberSet.contains(differing.neutral, id) ? 1 : 0;
        }
        return count;
    }
}
