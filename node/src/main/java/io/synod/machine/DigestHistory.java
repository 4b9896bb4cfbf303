// SPDX-License-Identifier: Apache-2.0
package io.synod.machine;

import java.util.Arrays;

/**
 * Keeps the digest (hash) of the state after each recent command, so that members can compare their states. It has no
 * digests for the commands that a restored snapshot covers. One thread at a time may use it.
 */
public final class DigestHistory
{
    private static final int CAPACITY = 1 << 16;

    private static final int SMALL_CAPACITY = 1 << 11;

    private final int capacity;
    private final StateSamples samples = new StateSamples();

    /** A ring indexed by sequence. It grows on demand, up to {@link #capacity}. */
    private long[] digests;
    private long lastSequence;
    private long restoredThrough;

    public DigestHistory()
    {
        this(CAPACITY, CAPACITY);
    }

    private DigestHistory(final int firstLength, final int capacity)
    {
        this.capacity = capacity;
        digests = new long[firstLength];
    }

    /** Creates a history for a named log. It keeps fewer digests and grows on demand, as a node may have many logs. */
    public static DigestHistory small()
    {
        return new DigestHistory(0, SMALL_CAPACITY);
    }

    boolean isSmall()
    {
        return capacity < CAPACITY;
    }

    /**
     * Returns the ring, or a longer copy if the ring is too short for the sequence. A ring grows only until it first
     * wraps around.
     */
    static long[] fitted(final long[] ring, final int capacity, final long sequence)
    {
        final int index = (int)sequence & capacity - 1;
        return index < ring.length ? ring :
            Arrays.copyOf(ring, Math.min(capacity, 4 * Integer.highestOneBit(index + 1)));
    }

    void onApplied(final long sequence, final long digest)
    {
        if (digests.length < capacity)
        {
            digests = fitted(digests, capacity, sequence);
        }
        digests[(int)sequence & capacity - 1] = digest;
        lastSequence = sequence;
    }

    void onRestored(final long sequence)
    {
        restoredThrough = sequence;
        lastSequence = sequence;
        samples.clear();
    }

    /** The latest samples of the whole state. */
    public StateSamples samples()
    {
        return samples;
    }

    /** The oldest command whose digest can be known. */
    public long firstSequence()
    {
        return Math.max(restoredThrough, lastSequence - capacity) + 1;
    }

    /** Sequence of the last command that was applied; 0 if there is none. */
    public long lastSequence()
    {
        return lastSequence;
    }

    /** Whether the digest after a command is known: false if the command is unapplied, too old, or in a snapshot. */
    public boolean has(final long sequence)
    {
        return sequence >= firstSequence() && sequence <= lastSequence;
    }

    /** The digest after a command for which {@link #has} is true. */
    public long digest(final long sequence)
    {
        return digests[(int)sequence & capacity - 1];
    }
}
