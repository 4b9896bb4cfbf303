// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.protocol;

import java.util.concurrent.atomic.AtomicLong;

/** Limits the memory that all connections together use for one purpose, such as buffering requests. Thread-safe. */
public final class MemoryBudget
{
    private static final long MAX_CAPACITY = 64 << 20;
    private static final int HEAP_SHARES = 8;

    private final long capacity = Math.min(MAX_CAPACITY, Runtime.getRuntime().maxMemory() / HEAP_SHARES);
    private final AtomicLong used = new AtomicLong();

    /** Takes the bytes, unless the budget is already used up. Each thread's last call can exceed the budget. */
    public boolean tryTake(final long bytes)
    {
        final boolean isAvailable = used.get() < capacity;
        if (isAvailable)
        {
            take(bytes);
        }
        return isAvailable;
    }

    /** Takes the bytes even beyond the budget. */
    public void take(final long bytes)
    {
        used.addAndGet(bytes);
    }

    public void release(final long bytes)
    {
        used.addAndGet(-bytes);
    }

    /** The fraction of the budget that is in use: 1 or more if the budget is used up. */
    public double load()
    {
        return (double)used.get() / capacity;
    }
}
