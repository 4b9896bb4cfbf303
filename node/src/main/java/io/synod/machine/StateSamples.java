// SPDX-License-Identifier: Apache-2.0
package io.synod.machine;

/** The latest {@link StateSample}s of one member. Allocates only until it is full. */
public final class StateSamples
{
    private static final int CAPACITY = 16;

    /** A ring, indexed by the number of a sample. */
    private final StateSample[] samples = new StateSample[CAPACITY];
    private long first;
    private long limit;

    /** Returns the sample at a slot. If there is none, adds an empty one in place of the oldest. */
    StateSample at(final long slot, final long sequence)
    {
        final StateSample known = find(slot);
        if (known != null)
        {
            return known;
        }
        final int index = (int)(limit++ % CAPACITY);
        first = Math.max(first, limit - CAPACITY);
        if (samples[index] == null)
        {
            samples[index] = new StateSample();
        }
        samples[index].reset(slot, sequence);
        return samples[index];
    }

    /** Null if there is no sample at this slot. */
    StateSample find(final long slot)
    {
        for (long number = first; number < limit; number++)
        {
            if (get(number).slot() == slot)
            {
                return get(number);
            }
        }
        return null;
    }

    void clear()
    {
        first = limit;
    }

    /** The number of the oldest sample. Samples are numbered in the order in which they were added. */
    public long first()
    {
        return first;
    }

    /** The number of the next sample. */
    public long limit()
    {
        return limit;
    }

    /** The sample with a number in {@code [first, limit)}. */
    public StateSample get(final long number)
    {
        return samples[(int)(number % CAPACITY)];
    }
}
