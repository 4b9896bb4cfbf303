// SPDX-License-Identifier: Apache-2.0
package io.synod.client.futures;

import java.util.concurrent.Executor;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Runs the callbacks of futures, in the order in which the futures got their results. Thread-safe. */
public interface Callbacks
{
    /** A future that has its result, or other application code that must not run on the loop. */
    @FunctionalInterface
    interface Due
    {
        void runCallbacks();
    }

    /** Runs callbacks on daemon threads that start on demand. */
    static Callbacks onThreads()
    {
        return new CallbackThreads();
    }

    /** Runs callbacks in tasks of a single-threaded executor that does not shut down. */
    static Callbacks on(final Executor executor)
    {
        return new ExecutorCallbacks(executor, () -> false);
    }

    /** Adds a future. Its callbacks run after the next {@link #wake}. */
    void add(Due future);

    /** Lets a thread run the callbacks of the added futures. */
    void wake();

    /** Unparks a thread soon, on another thread if one is free. No callback delays that. */
    default void unpark(final Thread waiter)
    {
        LockSupport.unpark(waiter);
    }

    /** Whether the caller is a callback, or a thread that runs callbacks. It must then not wait for other callbacks. */
    boolean isInside();

    /** Runs callbacks until the request queue has capacity. Does nothing if other threads do that work. */
    default void freeCapacity(final BooleanSupplier hasCapacity)
    {
        // By default, other threads run the callbacks.
    }

    /** Waits until all callbacks have returned. */
    void awaitAll(long timeoutNs);
}
