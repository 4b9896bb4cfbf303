// SPDX-License-Identifier: Apache-2.0
package io.synod.machine;

/**
 * The digests of the state after each of the latest commands, which members compare. Those of commands that came with a
 * snapshot are not known. One thread at a time.
 */
public final class DigestHistory
{
    private static final int CAPACITY = 1 << 16;

    private final long[] digests = new long[CAPACITY];
    private long lastSequence;
    private long restoredThrough;

    void onApplied(final long sequence, final long digest)
    {
        digests[(int)sequence & CAPACITY - 1] = digest;
        lastSequence = sequence;
    }

    void onRestored(final long sequence)
    {
        restoredThrough = sequence;
        lastSequence = sequence;
    }

    /** Sequence of the last command whose changes came with a snapshot; 0 if all commands were applied here. */
    public long restoredThrough()
    {
        return restoredThrough;
    }

    /** Sequence of the last command that was applied; 0 if there is none. */
    public long lastSequence()
    {
        return lastSequence;
    }

    /** Whether the digest after a command is here: not if it is yet to be applied, too old, or came with a snapshot. */
    public boolean has(final long sequence)
    {
        return sequence > restoredThrough && sequence <= lastSequence && sequence > lastSequence - CAPACITY;
    }

    /** The digest after a command for which {@link #has} is true. */
    public long digest(final long sequence)
    {
        return digests[(int)sequence & CAPACITY - 1];
    }
}
