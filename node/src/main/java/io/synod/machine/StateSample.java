// SPDX-License-Identifier: Apache-2.0
package io.synod.machine;

import java.util.Arrays;

/**
 * The digests of a whole state after one slot: one for each part of the state machine. Unlike the digest after a
 * command, a sample also reflects timers, restored snapshots and changes made by queries. Mutable and reusable.
 */
public final class StateSample
{
    private long slot;
    private long sequence;
    /** The key and the digest of each part. */
    private long[] parts = new long[2];
    private int count;

    void reset(final long newSlot, final long newSequence)
    {
        slot = newSlot;
        sequence = newSequence;
        count = 0;
    }

    /** Adds or replaces a part. Returns false if the sample already had this digest. */
    boolean put(final long key, final long digest)
    {
        final int known = indexOf(key);
        final int index = known < 0 ? count++ : known;
        if (parts.length < 2 * count)
        {
            parts = Arrays.copyOf(parts, 2 * parts.length);
        }
        final boolean isChanged = known < 0 || digest(index) != digest;
        parts[2 * index] = key;
        parts[2 * index + 1] = digest;
        return isChanged;
    }

    /** The index of a part; -1 if the sample lacks it. */
    int indexOf(final long key)
    {
        for (int index = 0; index < count; index++)
        {
            if (key(index) == key)
            {
                return index;
            }
        }
        return -1;
    }

    /** Whether this sample has a part with this key and digest. */
    boolean has(final long key, final long digest)
    {
        final int index = indexOf(key);
        return index >= 0 && digest(index) == digest;
    }

    /** Whether both samples have the same digest for each part that both have. */
    boolean agreesWith(final StateSample other)
    {
        for (int index = 0; index < count; index++)
        {
            if (other.indexOf(key(index)) >= 0 && !other.has(key(index), digest(index)))
            {
                return false;
            }
        }
        return true;
    }

    public long slot()
    {
        return slot;
    }

    /** The last command that the state includes; 0 if there is none. */
    public long sequence()
    {
        return sequence;
    }

    /** The number of parts. */
    public int count()
    {
        return count;
    }

    public long key(final int index)
    {
        return parts[2 * index];
    }

    public long digest(final int index)
    {
        return parts[2 * index + 1];
    }
}
