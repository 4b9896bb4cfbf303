// SPDX-License-Identifier: Apache-2.0
package io.synod.machine;

import io.synod.protocol.MemberSet;

/** The digests that one peer has reported, and the result of comparing them with this member's. */
final class PeerState
{
    private static final int REMEMBERED = 1 << 12;
    private static final int SMALL_REMEMBERED = 1 << 8;

    final StateSamples samples = new StateSamples();
    final int capacity;
    /** Changes when the peer restarts or restores a snapshot; 0 until its first sample. */
    long stateId;
    /** The last command for which the peer has sent a digest. */
    long lastSequence;
    long comparedThrough;
    /** The first command after which the states are known to differ, or {@link DivergenceDetector#NONE}. */
    long differsFrom = DivergenceDetector.NONE;
    /** The slot of the sample that has shown that difference; {@link DivergenceDetector#NONE} if a command has. */
    long differsAtSlot;
    /**
     * The first retained command whose digests differ, or {@link Long#MAX_VALUE}. This locates a difference, but proves
     * none, because it includes commands from before a member had caught up.
     */
    long firstMismatch = Long.MAX_VALUE;
    /** Whether a majority has had this member's state since the difference. It stays so if one of them restarts. */
    boolean isOutnumbered;
    /** The peers that back neither side, because their samples lack the parts that differ. */
    long neutral = MemberSet.EMPTY;

    /** The last command after which the states were equal, or {@link DivergenceDetector#NONE}. */
    long agreedSequence = DivergenceDetector.NONE;
    /** The last slot at which the samples were equal, or {@link DivergenceDetector#NONE}. */
    long agreedSlot = DivergenceDetector.NONE;

    /** Rings, indexed by sequence. */
    private long[] sequences;
    private long[] digests;

    PeerState(final boolean isSmall)
    {
        capacity = isSmall ? SMALL_REMEMBERED : REMEMBERED;
        sequences = new long[isSmall ? 0 : capacity];
        digests = new long[sequences.length];
    }

    void add(final long sequence, final long digest)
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

    boolean has(final long sequence)
    {
        final int index = (int)sequence & capacity - 1;
        return index < sequences.length && sequences[index] == sequence;
    }

    long digest(final long sequence)
    {
        return digests[(int)sequence & capacity - 1];
    }

    boolean differs()
    {
        return differsFrom != DivergenceDetector.NONE;
    }

    void onDifference(final long sequence, final long slot)
    {
        if (!differs() || sequence < differsFrom || sequence == differsFrom && slot < differsAtSlot)
        {
            differsFrom = sequence;
            differsAtSlot = slot;
        }
    }

    /** The command to name as the cause of the difference. */
    long cause()
    {
        return Math.min(differsFrom, firstMismatch);
    }

    /** Whether the states were equal when another peer's first differed, or later. Timers need no command. */
    boolean agreesAfter(final PeerState other)
    {
        return !differs() && (agreedSequence > other.differsFrom ||
            agreedSequence == other.differsFrom && agreedSlot >= other.differsAtSlot);
    }

    void forgetComparison()
    {
        neutral = MemberSet.EMPTY;
        differsFrom = DivergenceDetector.NONE;
        firstMismatch = Long.MAX_VALUE;
        forgetAgreement();
    }

    void forgetAgreement()
    {
        isOutnumbered = false;
        agreedSequence = DivergenceDetector.NONE;
        agreedSlot = DivergenceDetector.NONE;
    }
}
