// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.environment;

import java.util.concurrent.CompletableFuture;

import io.synod.support.ListenerScheduler;

/** A log whose listeners are tasks of a simulated process. */
public interface SimListeners extends ListenerScheduler
{
    /** The time between two polls of a listener. */
    long POLL_INTERVAL_NS = 5_000_000L;

    SimExecutor executor();

    @Override
    default long nanoTime()
    {
        return executor().process.nowNs();
    }

    @Override
    default void pollLater(final Runnable poll)
    {
        executor().process.after(POLL_INTERVAL_NS, poll);
    }

    /** A failed assertion fails the run, even if the program never looks at the listener. */
    @Override
    default <T> CompletableFuture<T> newFuture()
    {
        final CompletableFuture<T> future = executor().newFuture();
        final CompletableFuture<T> unused = future.whenComplete((value, thrown) ->
        {
            if (thrown instanceof Error)
            {
                executor().process.fail(thrown);
            }
        });
        return future;
    }
}
