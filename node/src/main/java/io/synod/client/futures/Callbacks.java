// SPDX-License-Identifier: Apache-2.0
package io.synod.client.futures;

import java.util.function.BooleanSupplier;

/** Runs the callbacks of futures, in the order in which the futures were settled. Any thread may call these methods. */
interface Callbacks
{
    /** Adds a settled future. Its callbacks run after the next {@link #wake}. */
    void add(AppendFuture<?> future);

    /** Lets a thread run the callbacks of the added futures. */
    void wake();

    /** Whether the caller is a callback, or a thread that runs callbacks. It must then not wait for other callbacks. */
    boolean isInside();

    /**
     * Polls and runs callbacks to free capacity, if that is this thread's job.
     *
     * @param hasCapacity whether enough capacity is free.
     */
    default void freeCapacity(final BooleanSupplier hasCapacity)
    {
        // By default, other threads poll and run the callbacks.
    }

    /** Waits until all callbacks have returned. */
    void awaitAll(long timeoutNs);
}
