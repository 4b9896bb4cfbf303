// SPDX-License-Identifier: Apache-2.0
package io.synod.machine;

import java.util.Arrays;

import io.synod.protocol.Ballot;

/**
 * Detects that the members' state machines have diverged, by comparing their state digests. It finds the first command
 * after which the digests differ, and the member that differs from a majority. That member must stop. Single-threaded.
 */
public final class DivergenceDetector
{
    /** The sequence that is returned if no difference is known. */
    public static final long NONE = 0;

    private static final int REMEMBERED = 1 << 12;
    private static final int SMALL_REMEMBERED = 1 << 8;

    /** The digests of a peer after its latest commands. */
    private static final class PeerDigests
    {
        private final int capacity;
        private long[] sequences;
        private long[] digests;
        private long lastSequence;
        private long comparedThrough;

        private PeerDigests(final boolean isSmall)
        {
            capacity = isSmall ? SMALL_REMEMBERED : REMEMBERED;
            sequences = new long[isSmall ? 0 : capacity];
            digests = new long[sequences.length];
        }

        private void add(final long sequence, final long digest)
        {
            if (digests.length < capacity)
            {
                sequences = DigestHistory.fitted(sequences, capacity, sequence);
                digests = DigestHistory.fitted(digests, capacity, sequence);
            }
            sequences[(int)sequence & capacity - 1] = sequence;
            digests[(int)sequence & capacity - 1] = digest;
            lastSequence = Math.max(lastSequence, sequence);
        }

        private boolean has(final long sequence)
        {
            final int index = (int)sequence & capacity - 1;
            return index < sequences.length && sequences[index] == sequence;
        }

        private long digest(final long sequence)
        {
            return digests[(int)sequence & capacity - 1];
        }
    }

    private final DigestHistory own;
    private int memberCount;
    private final PeerDigests[] digestsOfPeer = new PeerDigests[Ballot.MAX_MEMBER_ID + 1];
    /** Sequence of the first command after which this member and another are known to differ. */
    private long suspectSequence = NONE;
    private int divergedMember = -1;

    public DivergenceDetector(final DigestHistory own, final int memberCount)
    {
        this.own = own;
        this.memberCount = memberCount;
    }

    /** Called when the membership changes. */
    public void memberCount(final int count)
    {
        memberCount = count;
    }

    /** Stores a peer's digests for {@code count} consecutive commands, of which the last is {@code lastSequence}. */
    public void onDigests(final int from, final long lastSequence, final long[] digests, final int count)
    {
        if (digestsOfPeer[from] == null)
        {
            digestsOfPeer[from] = new PeerDigests(own.isSmall());
        }
        for (int i = 0; i < count; i++)
        {
            digestsOfPeer[from].add(lastSequence - count + 1 + i, digests[i]);
        }
    }

    /**
     * Compares this member's digests with those received from its peers. Returns the sequence of the first command
     * after which this member is known to differ from a majority, or {@link #NONE}.
     */
    public long judge()
    {
        if (suspectSequence <= own.restoredThrough())
        {
            // A snapshot has replaced the suspect state.
            suspectSequence = NONE;
        }
        for (final PeerDigests reported : digestsOfPeer)
        {
            if (reported != null)
            {
                compare(reported);
            }
        }
        if (suspectSequence == NONE)
        {
            return NONE;
        }
        final long diverged = own.has(suspectSequence) ? findDiverged(suspectSequence) : NONE;
        if (diverged != NONE || divergedMember >= 0)
        {
            return diverged;
        }
        // No majority was found for the suspect command. This member may have missed some digests, for example during
        // startup, and members send each digest only once. So try a later command: diverged states differ there too.
        final long later = lastReportedByMajority();
        return later > suspectSequence && own.has(later) ? findDiverged(later) : NONE;
    }

    /** The last command for which a majority may have sent digests. */
    private long lastReportedByMajority()
    {
        final long[] last =
            Arrays.stream(digestsOfPeer).mapToLong(peer -> peer == null ? 0 : peer.lastSequence).sorted().toArray();
        return Math.min(last[last.length - (memberCount / 2 + 1)], own.lastSequence());
    }

    private void compare(final PeerDigests reported)
    {
        final long from = Math.max(reported.comparedThrough, reported.lastSequence - reported.capacity) + 1;
        final long through = Math.min(reported.lastSequence, own.lastSequence());
        for (long sequence = from; sequence <= through; sequence++)
        {
            final boolean isDifferent = reported.has(sequence) && own.has(sequence) &&
                reported.digest(sequence) != own.digest(sequence);
            if (isDifferent && (suspectSequence == NONE || sequence < suspectSequence))
            {
                suspectSequence = sequence;
            }
        }
        reported.comparedThrough = Math.max(reported.comparedThrough, through);
    }

    private long findDiverged(final long sequence)
    {
        final long mine = own.digest(sequence);
        for (int peer = 0; peer < digestsOfPeer.length; peer++)
        {
            final PeerDigests reported = digestsOfPeer[peer];
            if (reported != null && reported.has(sequence) && reported.digest(sequence) != mine)
            {
                if (votes(sequence, reported.digest(sequence)) > memberCount / 2)
                {
                    return sequence;
                }
                if (votes(sequence, mine) > memberCount / 2)
                {
                    divergedMember = peer;
                }
            }
        }
        return NONE;
    }

    /** A peer that differs from a majority to which this member belongs; -1 if there is none. */
    public int divergedMember()
    {
        return divergedMember;
    }

    /** Sequence of the first command after which members are known to differ, or {@link #NONE}. */
    public long divergedSequence()
    {
        return suspectSequence;
    }

    private int votes(final long sequence, final long digest)
    {
        int votes = own.digest(sequence) == digest ? 1 : 0;
        for (final PeerDigests reported : digestsOfPeer)
        {
            if (reported != null && reported.has(sequence) && reported.digest(sequence) == digest)
            {
                votes++;
            }
        }
        return votes;
    }
}
