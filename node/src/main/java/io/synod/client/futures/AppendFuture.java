// SPDX-License-Identifier: Apache-2.0
package io.synod.client.futures;

import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicIntegerFieldUpdater;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

import io.synod.client.aeron.WaitCause;
import io.synod.spi.CommandTracker;
import io.synod.support.Causes;
import io.synod.support.Uncaught;

/**
 * The future of a command's sequence or answer. It completes in two stages. First the polling thread <i>settles</i> it,
 * which sets the outcome and wakes waiting threads. Then another thread runs the callbacks. So a callback never delays
 * polling, and may wait for another command.
 *
 * @param <T> the type of the result.
 */
final class AppendFuture<T> extends ExplainedFuture<T> implements CommandTracker.Watched<T>
{
    @SuppressWarnings("rawtypes")
    private static final AtomicIntegerFieldUpdater<AppendFuture> IS_TRANSLATED =
        AtomicIntegerFieldUpdater.newUpdater(AppendFuture.class, "isTranslated");

    /** The queue that limits the futures, including those whose callbacks are pending. */
    interface Owner
    {
        Owner NONE = answerLength -> {};

        /** Called when the callbacks start. */
        void onCallbacks(int answerLength);

        /** Called when a callback is attached after the outcome was set, but before the callbacks have started. */
        default void onLateCallback()
        {
            // Only a queue delays callbacks.
        }

        /** Called with 1 before a thread waits for the outcome, and with -1 afterwards. */
        default void onWaiting(final int change)
        {
            // Only a queue that pauses needs to know.
        }
    }

    /** The future that the application has instead of the one that it translates. */
    private record Translation<T, U>(AppendFuture<U> future, Function<T, U> value, UnaryOperator<Throwable> failure)
    {
        void complete(final T result, final Throwable reason)
        {
            future.settle(reason == null ? value.apply(result) : null, reason == null ? null : failure.apply(reason));
            future.runCallbacks();
        }
    }

    /** The length of the answer that this future retains. Set before the future is passed to the callbacks. */
    int answerLength;

    /**
     * The future that threads wait on. It has no callbacks. The first outcome wins, even if the application sets it by
     * completing or cancelling this future.
     */
    private final CompletableFuture<T> outcome = new CompletableFuture<>();
    private final Owner owner;
    private volatile Translation<T, ?> translation;
    /** Set by the one thread that completes the {@link #translation}. */
    private volatile int isTranslated;

    /** {@code waitCause} explains timeouts. */
    AppendFuture(final Owner owner, final Supplier<WaitCause> waitCause)
    {
        this(new Attention(waitCause), owner);
    }

    private AppendFuture(final Attention attention, final Owner owner)
    {
        super(attention);
        this.owner = owner;
    }

    @Override
    public <U> CompletableFuture<U> translate(final Function<T, U> value, final UnaryOperator<Throwable> failure)
    {
        final AppendFuture<U> translated = new AppendFuture<>(attention, Owner.NONE);
        translation = new Translation<>(translated, value, failure);
        if (super.isDone())
        {
            completeTranslation();
        }
        else if (outcome.isDone())
        {
            owner.onLateCallback();
        }
        return translated;
    }

    private void completeTranslation()
    {
        if (translation != null && IS_TRANSLATED.compareAndSet(this, 0, 1))
        {
            final Throwable reason = failure();
            translation.complete(reason == null ? outcome.join() : null, reason);
        }
    }

    /** Whether the application has read this future, or anything depends on it. */
    boolean isRead()
    {
        return attention.isRead() || (translation == null ? hasCallbacks() : translation.future.isRead());
    }

    /** Whether {@code close} need not wait for this future. */
    boolean isOver()
    {
        return attention.isGivenUp() || isDone();
    }

    /** Sets the outcome, which is {@code value} if {@code failure} is null. Wakes waiters, but runs no callbacks. */
    void settle(final T value, final Throwable failure)
    {
        if (failure == null)
        {
            outcome.complete(value);
        }
        else
        {
            outcome.completeExceptionally(failure);
        }
    }

    /** Fails a request that was never queued, and so has no callbacks yet. */
    void refuse(final Throwable failure)
    {
        outcome.completeExceptionally(failure);
        super.completeExceptionally(failure);
    }

    boolean hasCallbacks()
    {
        return translation != null || getNumberOfDependents() > 0;
    }

    /** Called by each method of this future that attaches a callback. */
    @Override
    public <U> CompletableFuture<U> newIncompleteFuture()
    {
        attention.onRead();
        if (outcome.isDone() && !super.isDone())
        {
            owner.onLateCallback();
        }
        return super.newIncompleteFuture();
    }

    /** Runs the callbacks. Call this once, after {@link #settle}. */
    void runCallbacks()
    {
        try
        {
            owner.onCallbacks(answerLength);
            final Throwable reason = failure();
            if (reason == null)
            {
                super.complete(outcome.join());
            }
            else
            {
                super.completeExceptionally(reason);
            }
            completeTranslation();
        }
        catch (final Throwable ex)
        {
            // An error that the future does not catch, such as a StackOverflowError in a long chain. The callbacks of
            // other futures must still run.
            Uncaught.report(ex);
        }
    }

    /** Why the command failed; null if it succeeded. Call this only after {@link #settle}. */
    private Throwable failure()
    {
        return outcome.isCompletedExceptionally() ?
            outcome.handle((final T value, final Throwable reason) -> reason).join() : null;
    }

    @Override
    public boolean complete(final T value)
    {
        attention.onGivenUp();
        return outcome.complete(value) && super.complete(value);
    }

    @Override
    public boolean completeExceptionally(final Throwable reason)
    {
        attention.onGivenUp();
        return outcome.completeExceptionally(reason) && super.completeExceptionally(reason);
    }

    @Override
    public boolean cancel(final boolean mayInterruptIfRunning)
    {
        return completeExceptionally(new CancellationException()) || outcome.isCancelled();
    }

    @Override
    public T get() throws InterruptedException, ExecutionException
    {
        attention.onHandled();
        owner.onWaiting(1);
        try
        {
            return outcome.get();
        }
        finally
        {
            owner.onWaiting(-1);
        }
    }

    @Override
    T await(final long timeout, final TimeUnit unit) throws InterruptedException, ExecutionException, TimeoutException
    {
        owner.onWaiting(1);
        try
        {
            return outcome.get(timeout, unit);
        }
        finally
        {
            owner.onWaiting(-1);
        }
    }

    @Override
    public T join()
    {
        attention.onHandled();
        owner.onWaiting(1);
        try
        {
            return outcome.join();
        }
        finally
        {
            owner.onWaiting(-1);
        }
    }

    @Override
    public T getNow(final T valueIfAbsent)
    {
        onPolled();
        return outcome.getNow(valueIfAbsent);
    }

    /** Overrides a method added in JDK 19. The inherited version would not see the outcome until the callbacks run. */
    public T resultNow()
    {
        if (!isDone() || isCompletedExceptionally())
        {
            throw new IllegalStateException("the command has no outcome: " + outcome);
        }
        return outcome.join();
    }

    /** As {@link #resultNow}, for a command that has failed. */
    public Throwable exceptionNow()
    {
        if (!isCompletedExceptionally() || isCancelled())
        {
            throw new IllegalStateException("the command has not failed: " + outcome);
        }
        return Causes.unwrap(failure());
    }

    @Override
    public boolean isDone()
    {
        return outcome.isDone();
    }

    @Override
    public boolean isCancelled()
    {
        return outcome.isCancelled();
    }

    @Override
    public boolean isCompletedExceptionally()
    {
        onPolled();
        return outcome.isCompletedExceptionally();
    }

    /** Polling shows a failure only once there is one. */
    private void onPolled()
    {
        if (outcome.isDone())
        {
            attention.onRead();
        }
    }
}
