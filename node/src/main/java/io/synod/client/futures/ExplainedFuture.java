// SPDX-License-Identifier: Apache-2.0
package io.synod.client.futures;

import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

import io.synod.client.aeron.WaitCause;

/**
 * A future whose timeout exceptions explain what the client is waiting for. Derived futures do the same.
 *
 * @param <T> the type of the result.
 */
class ExplainedFuture<T> extends CompletableFuture<T>
{
    private final Supplier<WaitCause> cause;

    ExplainedFuture(final Supplier<WaitCause> cause)
    {
        this.cause = cause;
    }

    @Override
    public <U> CompletableFuture<U> newIncompleteFuture()
    {
        return new ExplainedFuture<>(cause);
    }

    @Override
    public final T get(final long timeout, final TimeUnit unit)
        throws InterruptedException, ExecutionException, TimeoutException
    {
        try
        {
            return await(timeout, unit);
        }
        catch (final TimeoutException ex)
        {
            throw new WaitTimeoutException(unit.toMillis(timeout), cause.get());
        }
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
            timer.exceptionally(
                expired -> completeExceptionally(new WaitTimeoutException(unit.toMillis(timeout), cause.get())));
            timer.orTimeout(timeout, unit);
            whenComplete((result, failure) -> timer.complete(false));
        }
        return this;
    }
}
