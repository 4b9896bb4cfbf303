// SPDX-License-Identifier: Apache-2.0
package io.synod.store;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Function;

import io.synod.support.Causes;

/** Helpers for the futures of a store's requests. */
final class Futures
{
    private Futures()
    {
    }

    /** On failure, continues with the future that {@code next} returns. If that is null, keeps the failure. */
    static <T> CompletableFuture<T> recover(
        final CompletableFuture<T> future, final Function<Throwable, CompletableFuture<T>> next)
    {
        return future.exceptionallyCompose(ex ->
        {
            final CompletableFuture<T> other = next.apply(ex);
            return other == null ? future : other;
        });
    }

    static <T> void then(
        final CompletionStage<T> stage, final Executor executor, final BiConsumer<? super T, Throwable> next)
    {
        stage.whenCompleteAsync(next, executor);
    }

    static Refusal refusalOf(final Throwable ex)
    {
        final Throwable cause = Causes.unwrap(ex);
        return cause instanceof StoreException refused ? refused.refusal() : null;
    }
}
