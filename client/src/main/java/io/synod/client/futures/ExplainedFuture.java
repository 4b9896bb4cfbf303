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

/**
 * A request's future, or one that is derived from it. Its timeout exceptions explain what the client is waiting for,
 * and it reports whether the application would notice a failure.
 *
 * @param <T> the type of the result.
 */
class ExplainedFuture<T> extends CompletableFuture<T>
{
    final Attention attention;

    ExplainedFuture(final Attention attention)
    {
        this.attention = attention;
    }

    @Override
    public <U> CompletableFuture<U> newIncompleteFuture()
    {
        return new ExplainedFuture<>(attention);
    }

    @Override
    public T get() throws InterruptedException, ExecutionException
    {
        attention.onHandled();
        return super.get();
    }

    @Override
    public T join()
    {
        attention.onHandled();
        return super.join();
    }

    @Override
    public final T get(final long timeout, final TimeUnit unit)
        throws InterruptedException, ExecutionException, TimeoutException
    {
        attention.onHandled();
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
        attention.onGivenUp();
        return new WaitTimeoutException(timeoutMs, attention.waitCause());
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
        attention.onHandled();
        return super.whenComplete(action);
    }

    @Override
    public final CompletableFuture<T> whenCompleteAsync(final BiConsumer<? super T, ? super Throwable> action)
    {
        attention.onHandled();
        return super.whenCompleteAsync(action);
    }

    @Override
    public final CompletableFuture<T> whenCompleteAsync(
        final BiConsumer<? super T, ? super Throwable> action, final Executor executor)
    {
        attention.onHandled();
        return super.whenCompleteAsync(action, executor);
    }

    @Override
    public final <U> CompletableFuture<U> handle(final BiFunction<? super T, Throwable, ? extends U> function)
    {
        attention.onHandled();
        return super.handle(function);
    }

    @Override
    public final <U> CompletableFuture<U> handleAsync(final BiFunction<? super T, Throwable, ? extends U> function)
    {
        attention.onHandled();
        return super.handleAsync(function);
    }

    @Override
    public final <U> CompletableFuture<U> handleAsync(
        final BiFunction<? super T, Throwable, ? extends U> function, final Executor executor)
    {
        attention.onHandled();
        return super.handleAsync(function, executor);
    }

    @Override
    public final CompletableFuture<T> exceptionally(final Function<Throwable, ? extends T> function)
    {
        attention.onHandled();
        return super.exceptionally(function);
    }

    @Override
    public final CompletableFuture<T> exceptionallyAsync(final Function<Throwable, ? extends T> function)
    {
        attention.onHandled();
        return super.exceptionallyAsync(function);
    }

    @Override
    public final CompletableFuture<T> exceptionallyAsync(
        final Function<Throwable, ? extends T> function, final Executor executor)
    {
        attention.onHandled();
        return super.exceptionallyAsync(function, executor);
    }

    @Override
    public final CompletableFuture<T> exceptionallyCompose(
        final Function<Throwable, ? extends CompletionStage<T>> function)
    {
        attention.onHandled();
        return super.exceptionallyCompose(function);
    }

    @Override
    public final CompletableFuture<T> exceptionallyComposeAsync(
        final Function<Throwable, ? extends CompletionStage<T>> function)
    {
        attention.onHandled();
        return super.exceptionallyComposeAsync(function);
    }

    @Override
    public final CompletableFuture<T> exceptionallyComposeAsync(
        final Function<Throwable, ? extends CompletionStage<T>> function, final Executor executor)
    {
        attention.onHandled();
        return super.exceptionallyComposeAsync(function, executor);
    }

    /** {@code thenCompose} calls this, and passes the outcome on to another future. */
    @Override
    public final CompletableFuture<T> toCompletableFuture()
    {
        attention.onHandled();
        return this;
    }
}
