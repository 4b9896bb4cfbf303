// SPDX-License-Identifier: Apache-2.0
package io.synod.hosting;

import java.util.concurrent.atomic.AtomicLong;

import io.synod.StateLimit;

/**
 * Adds up the heap that the state machines of a node's logs use, and tells each what the others take. Only leaders act
 * on it, before a command is in the log, so members with different totals still agree on each command. Thread-safe.
 */
public final class HeapBudget
{
    private final long heapBytes;
    private final AtomicLong total = new AtomicLong();

    /** The argument is the heap that is left for all state machines together. */
    public HeapBudget(final long heapBytes)
    {
        this.heapBytes = heapBytes;
    }

    public long heapBytes()
    {
        return heapBytes;
    }

    /** Replaces the bytes that were counted for a state with what it uses now, and returns that. */
    long update(final StateLimit limit, final long counted)
    {
        final long used = Math.max(0, limit.heapBytes());
        final long all = used == counted ? total.get() : total.addAndGet(used - counted);
        limit.onOtherLogsHeap(all - used);
        return used;
    }

    void release(final long counted)
    {
        total.addAndGet(-counted);
    }
}
