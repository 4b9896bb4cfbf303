// SPDX-License-Identifier: Apache-2.0
package io.synod.client.futures;

import java.util.function.BooleanSupplier;

/** Runs the callbacks of futures, in the order in which the futures got their results. Thread-safe. */
interface Callbacks
{
    /** Adds a future that has its result. Its callbacks run after the next {@link #wake}. */
    void add(AppendFuture<?> future);

    /** Lets a thread run the callbacks of the added futures. */
    void wake();

    /** Whether the caller is a callback, or a thread that runs callbacks. It must then not wait for other callbacks. */
    boolean isInside();

    /** Polls and runs callbacks until the request queue has capacity. Does nothing if other threads do that work. */
    default void freeCapacity(final BooleanSupplier hasCapacity)
    {
        // By default, other threads poll and run the callbacks.
    }

    /** Waits until all callbacks have returned. */
    void awaitAll(long timeoutNs);
}
