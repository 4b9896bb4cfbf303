// SPDX-License-Identifier: Apache-2.0
package io.synod.support;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Combines futures. */
public final class Futures
{
    private Futures()
    {
    }

    /** Completes when all the futures have completed, with their results in the same order. */
    public static <T> CompletableFuture<List<T>> all(final List<CompletableFuture<T>> futures)
    {
        return CompletableFuture.allOf(futures.toArray(CompletableFuture[]::new))
            .thenApply(done -> futures.stream().map(CompletableFuture::join).toList());
    }

    /** Runs an action, and turns an exception that it throws into a failed future. */
    public static <T> CompletableFuture<T> attempt(final Supplier<CompletableFuture<T>> action)
    {
        try
        {
            return action.get();
        }
        catch (final RuntimeException ex)
        {
            return CompletableFuture.failedFuture(ex);
        }
    }
}
