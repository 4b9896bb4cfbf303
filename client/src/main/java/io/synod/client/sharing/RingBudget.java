// SPDX-License-Identifier: Apache-2.0
package io.synod.client.sharing;

/** Divides memory among the {@link CommandRing}s of a process. The more rings exist, the smaller a new one is. */
public final class RingBudget
{
    static final int MIN_CAPACITY = 64 << 10;
    static final int MAX_CAPACITY = 4 << 20;
    public static final RingBudget OF_PROCESS =
        new RingBudget(Math.min(32 << 20, Runtime.getRuntime().maxMemory() / 16));

    private long left;

    public RingBudget(final long bytes)
    {
        left = bytes;
    }

    /** Returns a ring of at most a quarter of the remaining bytes, or else the smallest one. */
    synchronized CommandRing allocate(final long firstSequence)
    {
        final int capacity = Integer.highestOneBit((int)Math.max(MIN_CAPACITY, Math.min(MAX_CAPACITY, left / 4)));
        final CommandRing ring = new CommandRing(capacity, firstSequence);
        left -= capacity;
        return ring;
    }

    synchronized void release(final CommandRing ring)
    {
        left += ring.capacity();
    }
}
