// SPDX-License-Identifier: Apache-2.0
package io.synod.xa;

import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Waits for conditions in tests. */
final class Await
{
    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(120);
    private static final long POLL_MS = 20;

    private Await()
    {
    }

    /** Polls at intervals, because the conditions query databases that share the CPUs. */
    static void until(final Callable<Boolean> condition, final Callable<Object> explanation) throws Exception
    {
        final long startNs = System.nanoTime();
        while (!condition.call())
        {
            if (System.nanoTime() - startNs > PATIENCE_NS)
            {
                throw new AssertionError("waited in vain: " + explanation.call());
            }
            pause(POLL_MS);
        }
    }

    static void pause(final long ms)
    {
        new CompletableFuture<Void>().completeOnTimeout(null, ms, TimeUnit.MILLISECONDS).join();
    }
}
