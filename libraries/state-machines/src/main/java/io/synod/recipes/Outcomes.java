// SPDX-License-Identifier: Apache-2.0
package io.synod.recipes;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

import io.synod.SynodException;
import io.synod.UnknownOutcomeException;
import io.synod.failure.Reason;
import io.synod.store.HeldLease;
import io.synod.store.Refusal;
import io.synod.store.Store;
import io.synod.store.StoreException;
import io.synod.support.Causes;

/** Helpers that wait for a store's futures, and retry after recoverable failures. */
final class Outcomes
{
    private static final long PAUSE_MS = 200;

    private Outcomes()
    {
    }

    static byte[] bytes(final String text)
    {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    static boolean isUnknown(final Throwable thrown)
    {
        return Causes.unwrap(thrown) instanceof UnknownOutcomeException;
    }

    /** Calls {@code next} with the result of a stage, or with its unwrapped exception. */
    static <T> void then(final CompletionStage<T> stage, final BiConsumer<? super T, Throwable> next)
    {
        stage.whenComplete((result, thrown) -> next.accept(result, Causes.unwrap(thrown)));
    }

    static <T> void then(
        final CompletionStage<T> stage, final Consumer<? super T> onResult, final Consumer<Throwable> onFailure)
    {
        then(stage, (result, thrown) ->
        {
            if (thrown == null)
            {
                onResult.accept(result);
            }
            else
            {
                onFailure.accept(thrown);
            }
        });
    }

    static void onFailure(final CompletionStage<?> stage, final Consumer<Throwable> action)
    {
        then(stage, Outcomes::forget, action);
    }

    /** Completes a future, or passes the result to {@code giveBack} if the future is already done or cancelled. */
    static <T> void complete(final CompletableFuture<T> future, final T result, final Consumer<? super T> giveBack)
    {
        if (!future.complete(result))
        {
            giveBack.accept(result);
        }
    }

    /** Does nothing. Calling it documents that a future's result and failure are deliberately ignored. */
    static void ignore(final CompletionStage<?> stage)
    {
        // The stage is already running.
    }

    /** Waits for a result that needs no cleanup. Cancels the future if this thread is interrupted. */
    static <T> T await(final CompletableFuture<T> future) throws InterruptedException
    {
        return await(future, Outcomes::forget);
    }

    static void forget(final Object result)
    {
        // There is nothing to clean up.
    }

    /**
     * Waits, and cancels the future if this thread is interrupted. If the result arrives at the same moment, the caller
     * never sees it, so it is passed to {@code giveBack} for cleanup.
     */
    static <T> T await(final CompletableFuture<T> future, final Consumer<? super T> giveBack)
        throws InterruptedException
    {
        try
        {
            return future.get();
        }
        catch (final InterruptedException ex)
        {
            cancel(future, giveBack);
            throw ex;
        }
        catch (final ExecutionException ex)
        {
            throw unchecked(ex.getCause());
        }
    }

    /** Cancels a future. If its result has already arrived, passes the result to {@code giveBack} for cleanup. */
    static <T> void cancel(final CompletableFuture<T> future, final Consumer<? super T> giveBack)
    {
        if (!future.cancel(false))
        {
            then(future, giveBack, Outcomes::forget);
        }
    }

    /** As {@link #await(CompletableFuture)}, but also cancels the future on timeout. */
    static <T> Optional<T> await(final CompletableFuture<T> future, final Duration timeout) throws InterruptedException
    {
        return await(future, timeout, Outcomes::forget);
    }

    /** As {@link #await(CompletableFuture, Consumer)}, but also cancels the future on timeout. */
    static <T> Optional<T> await(
        final CompletableFuture<T> future, final Duration timeout, final Consumer<? super T> giveBack)
        throws InterruptedException
    {
        try
        {
            return Optional.of(future.get(TimeUnit.NANOSECONDS.convert(timeout), TimeUnit.NANOSECONDS));
        }
        catch (final TimeoutException ex)
        {
            // The result may have just arrived.
            return future.cancel(false) ? Optional.empty() : Optional.of(await(future, giveBack));
        }
        catch (final InterruptedException ex)
        {
            cancel(future, giveBack);
            throw ex;
        }
        catch (final ExecutionException ex)
        {
            throw unchecked(ex.getCause());
        }
    }

    /**
     * Converts a failure to an unchecked exception. If this thread was interrupted while it sent the request, throws
     * that {@link InterruptedException} instead.
     */
    private static RuntimeException unchecked(final Throwable cause) throws InterruptedException
    {
        if (cause instanceof InterruptedException interrupted && Thread.interrupted())
        {
            throw interrupted;
        }
        return cause instanceof RuntimeException known ? known : SynodException.unsafeToRetry(
            cause instanceof InterruptedException ? Reason.INTERRUPTED : Reason.FAULTED, cause.toString(), cause);
    }

    /** Retries a task until its outcome is known. Only for tasks that are safe to repeat. */
    static <T> CompletableFuture<T> untilKnown(final Supplier<CompletableFuture<T>> task)
    {
        return task.get().exceptionallyCompose(thrown ->
            isUnknown(thrown) ? untilKnown(task) : CompletableFuture.failedFuture(Causes.unwrap(thrown)));
    }

    /** Runs a task with the store's shared lease. If that lease has already ended, retries with a new one. */
    static <T> CompletableFuture<T> withLease(
        final Store store, final Function<HeldLease, CompletableFuture<T>> task)
    {
        return untilKnown(store::sharedLease).thenCompose(task).exceptionallyCompose(thrown ->
        {
            final Throwable cause = Causes.unwrap(thrown);
            return cause instanceof StoreException refused && refused.refusal() == Refusal.NO_LEASE ?
                pause(store).thenCompose(nothing -> withLease(store, task)) : CompletableFuture.failedFuture(cause);
        });
    }

    /** Completes after the retry delay. Fails if the store was closed. */
    static CompletableFuture<Void> pause(final Store store)
    {
        return pause(store, PAUSE_MS);
    }

    static CompletableFuture<Void> pause(final Store store, final long durationMs)
    {
        final CompletableFuture<Void> over = new CompletableFuture<>();
        try
        {
            if (!store.isClosed())
            {
                final ScheduledFuture<?> timer =
                    store.executor().schedule(() -> over.complete(null), durationMs, TimeUnit.MILLISECONDS);
                then(over, (nothing, thrown) -> timer.cancel(false));
                return over;
            }
        }
        catch (final RejectedExecutionException ex)
        {
            // The store was closed concurrently.
        }
        return CompletableFuture.failedFuture(closed());
    }

    static void later(final Store store, final Runnable task, final Consumer<Throwable> onClosed)
    {
        then(pause(store), nothing -> task.run(), onClosed);
    }

    static IllegalStateException closed()
    {
        return new SynodException(Reason.CLOSED, "the store was closed");
    }
}
