// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.environment;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * A future of a simulated process. It and its dependent stages complete in virtual time. A call that would block throws
 * instead, because blocking would deadlock the simulation's only thread.
 */
public final class SimFuture<T> extends CompletableFuture<T>
{
    private final SimExecutor executor;
    private boolean isWatcherMade;

    public SimFuture(final SimExecutor executor)
    {
        this.executor = executor;
    }

    /** Makes the run fail if this future fails with an AssertionError, even if the future is never read. */
    @SuppressWarnings("FutureReturnValueIgnored")
    private SimFuture<T> watched()
    {
        isWatcherMade = true;
        whenComplete((value, thrown) -> executor.onOutcome(thrown));
        isWatcherMade = false;
        return this;
    }

    static IllegalStateException cannotWait()
    {
        return new IllegalStateException("a program in a simulation must not wait for a future: the whole " +
            "simulation runs on this thread. Attach the next step with thenCompose or whenComplete");
    }

    static void checkDone(final Future<?> future)
    {
        if (!future.isDone())
        {
            throw cannotWait();
        }
    }

    @Override
    public <U> CompletableFuture<U> newIncompleteFuture()
    {
        return isWatcherMade ? new CompletableFuture<>() : new SimFuture<U>(executor).watched();
    }

    @Override
    public Executor defaultExecutor()
    {
        return executor;
    }

    @Override
    public T get() throws InterruptedException, ExecutionException
    {
        checkDone(this);
        return super.get();
    }

    @Override
    public T get(final long timeout, final TimeUnit unit)
        throws InterruptedException, ExecutionException, TimeoutException
    {
        checkDone(this);
        return super.get(timeout, unit);
    }

    @Override
    public T join()
    {
        checkDone(this);
        return super.join();
    }

    @Override
    public CompletableFuture<T> orTimeout(final long timeout, final TimeUnit unit)
    {
        executor.process.after(unit.toNanos(timeout), () -> completeExceptionally(new TimeoutException()));
        return this;
    }

    @Override
    public CompletableFuture<T> completeOnTimeout(final T value, final long timeout, final TimeUnit unit)
    {
        executor.process.after(unit.toNanos(timeout), () -> complete(value));
        return this;
    }
}
