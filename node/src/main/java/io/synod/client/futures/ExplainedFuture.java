// SPDX-License-Identifier: Apache-2.0
package io.synod.client.futures;

import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;

import io.synod.client.aeron.WaitCause;

/**
 * A request's future, or one that is derived from it. Its timeout exceptions explain what the client is waiting for,
 * and it reports whether the application would notice a failure.
 *
 * @param <T> the type of the result.
 */
abstract class ExplainedFuture<T> extends CompletableFuture<T>
{
    private static final class Derived<T> extends ExplainedFuture<T>
    {
        private final ExplainedFuture<?> root;

        private Derived(final ExplainedFuture<?> source)
        {
            root = source instanceof Derived<?> derived ? derived.root : source;
        }

        @Override
        WaitCause waitCause()
        {
            return root.waitCause();
        }

        @Override
        void onHandled()
        {
            root.onHandled();
        }

        @Override
        void onGivenUp()
        {
            root.onGivenUp();
        }
    }

    abstract WaitCause waitCause();

    /** Called when the application waits for the outcome, or attaches a callback that also gets a failure. */
    abstract void onHandled();

    /** Called when the application is told that the request has no outcome yet, and may never get one. */
    abstract void onGivenUp();

    @Override
    public <U> CompletableFuture<U> newIncompleteFuture()
    {
        return new Derived<>(this);
    }

    @Override
    public T get() throws InterruptedException, ExecutionException
    {
        onHandled();
        return super.get();
    }

    @Override
    public T join()
    {
        onHandled();
        return super.join();
    }

    @Override
    public final T get(final long timeout, final TimeUnit unit)
        throws InterruptedException, ExecutionException, TimeoutException
    {
        onHandled();
        try
        {
            return await(timeout, unit);
        }
        catch (final TimeoutException ex)
        {
            throw timedOut(unit.toMillis(timeout));
        }
    }

    private WaitTimeoutException timedOut(final long timeoutMs)
    {
        onGivenUp();
        return new WaitTimeoutException(timeoutMs, waitCause());
    }

    T await(final long timeout, final TimeUnit unit) throws InterruptedException, ExecutionException, TimeoutException
    {
        return super.get(timeout, unit);
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // Neither callback can fail.
    public final CompletableFuture<T> orTimeout(final long timeout, final TimeUnit unit)
    {
        Objects.requireNonNull(unit, "unit must not be null");
        if (!isDone())
        {
            final CompletableFuture<Boolean> timer = new CompletableFuture<>();
            timer.exceptionally(expired -> completeExceptionally(timedOut(unit.toMillis(timeout))));
            timer.orTimeout(timeout, unit);
            final CompletableFuture<T> unused = super.whenComplete((result, failure) -> timer.complete(false));
        }
        return this;
    }

    @Override
    public final CompletableFuture<T> whenComplete(final BiConsumer<? super T, ? super Throwable> action)
    {
        onHandled();
        return super.whenComplete(action);
    }

    @Override
    public final CompletableFuture<T> whenCompleteAsync(
        final BiConsumer<? super T, ? super Throwable> action, final Executor executor)
    {
        onHandled();
        return super.whenCompleteAsync(action, executor);
    }

    @Override
    public final <U> CompletableFuture<U> handle(final BiFunction<? super T, Throwable, ? extends U> function)
    {
        onHandled();
        return super.handle(function);
    }

    @Override
    public final <U> CompletableFuture<U> handleAsync(
        final BiFunction<? super T, Throwable, ? extends U> function, final Executor executor)
    {
        onHandled();
        return super.handleAsync(function, executor);
    }

    @Override
    public final CompletableFuture<T> exceptionally(final Function<Throwable, ? extends T> function)
    {
        onHandled();
        return super.exceptionally(function);
    }

    @Override
    public final CompletableFuture<T> exceptionallyCompose(
        final Function<Throwable, ? extends CompletionStage<T>> function)
    {
        onHandled();
        return super.exceptionallyCompose(function);
    }

    /** {@code thenCompose} calls this, and passes the outcome on to another future. */
    @Override
    public final CompletableFuture<T> toCompletableFuture()
    {
        onHandled();
        return this;
    }
}
