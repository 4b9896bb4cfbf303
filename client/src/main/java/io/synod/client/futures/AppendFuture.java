// SPDX-License-Identifier: Apache-2.0
package io.synod.client.futures;

import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicIntegerFieldUpdater;
import java.util.concurrent.atomic.AtomicReferenceFieldUpdater;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

import io.synod.client.loop.WaitCause;
import io.synod.spi.CommandTracker;
import io.synod.support.Causes;
import io.synod.support.Uncaught;

/**
 * The future of a command's sequence or answer. It completes in two stages. First the loop <i>settles</i> it,
 * which sets the outcome and wakes waiting threads. Then another thread runs the callbacks. So a callback never delays
 * the loop, and may wait for another command.
 *
 * @param <T> the type of the result.
 */
final class AppendFuture<T> extends ExplainedFuture<T> implements CommandTracker.Watched<T>, Callbacks.Due
{
    @SuppressWarnings("rawtypes")
    private static final AtomicReferenceFieldUpdater<AppendFuture, Object> STATE =
        AtomicReferenceFieldUpdater.newUpdater(AppendFuture.class, Object.class, "state");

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

        /** Blocks a thread that waits for the outcome. */
        default void park(final long maxNs)
        {
            LockSupport.parkNanos(this, maxNs);
        }

        /** Ends the {@link #park} of a thread whose outcome has arrived. */
        default void unpark(final Thread waiter)
        {
            LockSupport.unpark(waiter);
        }

        /** Called when the application completes or cancels the future. */
        default void onAbandoned()
        {
            // A queued command stays queued.
        }
    }

    /** The future that the application has instead of the one that it translates. */
    private static final class Translation<T, U>
    {
        @SuppressWarnings("rawtypes")
        private static final AtomicIntegerFieldUpdater<Translation> CLAIMS =
            AtomicIntegerFieldUpdater.newUpdater(Translation.class, "claims");

        private final AppendFuture<U> future;
        private final Function<T, U> value;
        private final UnaryOperator<Throwable> failure;
        volatile int claims;

        Translation(final AppendFuture<U> future, final Function<T, U> value, final UnaryOperator<Throwable> failure)
        {
            this.future = future;
            this.value = value;
            this.failure = failure;
        }

        boolean claim()
        {
            return claims == 0 && CLAIMS.compareAndSet(this, 0, 1);
        }

        void complete(final T result, final Throwable reason)
        {
            try
            {
                future.settle(
                    reason == null ? value.apply(result) : null, reason == null ? null : failure.apply(reason));
            }
            catch (final Throwable ex)
            {
                future.settle(null, CommandTracker.wrapped(ex));
            }
            future.runCallbacks();
        }
    }

    /** The future that threads wait on. It has no callbacks. */
    private static final class Awaited<T> extends CompletableFuture<T>
    {
    }

    /** The length of the answer that this future retains. Set before the future is passed to the callbacks. */
    int answerLength;

    /**
     * Null at first, or the only thread that waits. It then becomes the result itself, or an {@link Awaited} if the
     * result is null or a failure, or if several threads wait. The first outcome wins, even if the application sets
     * it by completing or cancelling this future.
     */
    private volatile Object state;
    private final Owner owner;
    private volatile Translation<T, ?> translation;
    /** What settles this future, if the answer has arrived and no thread has taken that yet; otherwise null. */
    private volatile Continuation<T> continuation;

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
        else if (isDone())
        {
            owner.onLateCallback();
        }
        return translated;
    }

    private void completeTranslation()
    {
        if (translation != null && translation.claim())
        {
            final Throwable reason = failure();
            translation.complete(reason == null ? awaitResult() : null, reason);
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
        if (failure != null)
        {
            outcome().completeExceptionally(failure);
        }
        else if (value == null || value instanceof Thread || !replaceOpen(value))
        {
            outcome().complete(value);
        }
    }

    /** Lets the thread that waits run the continuation, which saves a hand-off through the callback thread. */
    void defer(final Continuation<T> next)
    {
        continuation = next;
        if (state instanceof Thread waiter)
        {
            owner.unpark(waiter);
        }
    }

    /** Runs the continuation, unless there is none, or another thread has taken it. */
    void runContinuation()
    {
        final Continuation<T> next = continuation;
        if (next != null)
        {
            continuation = null;
            next.run();
        }
    }

    /** The future must not retain the answer. */
    void forgetContinuation()
    {
        continuation = null;
    }

    /** Whether anything waits for the callback thread to get to this future. */
    boolean needsCallbackThread()
    {
        return hasCallbacks() || !isDone() && !(state instanceof Thread);
    }

    private static boolean isOpen(final Object state)
    {
        return state == null || state instanceof Thread;
    }

    /** Replaces a state that is neither an outcome nor an {@link Awaited}, and wakes the thread that waits. */
    private boolean replaceOpen(final Object next)
    {
        for (Object current = state; isOpen(current); current = state)
        {
            if (STATE.compareAndSet(this, current, next))
            {
                // A waiter that runs the continuation is awake.
                if (current instanceof Thread waiter && waiter != Thread.currentThread())
                {
                    owner.unpark(waiter);
                }
                return true;
            }
        }
        return false;
    }

    /**
     * Lets the first thread wait without allocating, until the state changes, it is interrupted, or the time is up.
     * Returns the time that is left. A fork-join pool must know that its thread blocks, so that one waits as usual.
     */
    private long waitAlone(final long timeoutNs)
    {
        final Thread self = Thread.currentThread();
        runContinuation();
        if (state != null || ForkJoinTask.inForkJoinPool() || !STATE.compareAndSet(this, null, self))
        {
            return timeoutNs;
        }
        final long startNs = System.nanoTime();
        long leftNs = timeoutNs;
        runContinuation();
        while (state instanceof Thread && !self.isInterrupted() && leftNs > 0)
        {
            owner.park(timeoutNs == Long.MAX_VALUE ? timeoutNs : leftNs);
            runContinuation();
            leftNs = timeoutNs - (System.nanoTime() - startNs);
        }
        return leftNs;
    }

    /** The result, if it was set without an {@link Awaited}; otherwise null. */
    @SuppressWarnings("unchecked") // Only settle stores anything but an Awaited.
    private T plainResult()
    {
        final Object current = state;
        return current instanceof Awaited<?> || isOpen(current) ? null : (T)current;
    }

    /** Allocates, so the usual paths try {@link #plainResult} first. */
    @SuppressWarnings("unchecked") // The state has this future's type.
    private CompletableFuture<T> outcome()
    {
        if (isOpen(state))
        {
            replaceOpen(new Awaited<T>());
        }
        final T plain = plainResult();
        return plain == null ? (Awaited<T>)state : CompletableFuture.completedFuture(plain);
    }

    private T awaitResult()
    {
        final T plain = plainResult();
        return plain == null ? outcome().join() : plain;
    }

    private boolean hasFailed()
    {
        return state instanceof Awaited<?> awaited && awaited.isCompletedExceptionally();
    }

    /** Fails a request that was never queued, and so has no callbacks yet. */
    void refuse(final Throwable failure)
    {
        outcome().completeExceptionally(failure);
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
        if (isDone() && !super.isDone())
        {
            owner.onLateCallback();
        }
        return super.newIncompleteFuture();
    }

    /** Runs the callbacks. Call this once, after {@link #settle}. */
    @Override
    public void runCallbacks()
    {
        try
        {
            owner.onCallbacks(answerLength);
            final Throwable reason = failure();
            if (reason == null)
            {
                super.complete(awaitResult());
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
        return hasFailed() ?
            outcome().handle((final T value, final Throwable reason) -> reason).join() : null;
    }

    @Override
    public boolean complete(final T value)
    {
        attention.onGivenUp();
        final boolean isFirst = outcome().complete(value);
        owner.onAbandoned();
        return isFirst && super.complete(value);
    }

    @Override
    public boolean completeExceptionally(final Throwable reason)
    {
        attention.onGivenUp();
        final boolean isFirst = outcome().completeExceptionally(reason);
        owner.onAbandoned();
        return isFirst && super.completeExceptionally(reason);
    }

    @Override
    public boolean cancel(final boolean mayInterruptIfRunning)
    {
        return completeExceptionally(new CancellationException()) || isCancelled();
    }

    @Override
    public T get() throws InterruptedException, ExecutionException
    {
        attention.onHandled();
        owner.onWaiting(1);
        try
        {
            waitAlone(Long.MAX_VALUE);
            final T plain = plainResult();
            return plain == null ? outcome().get() : plain;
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
            final long leftNs = waitAlone(unit.toNanos(timeout));
            final T plain = plainResult();
            return plain == null ? outcome().get(leftNs, TimeUnit.NANOSECONDS) : plain;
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
            waitAlone(Long.MAX_VALUE);
            return awaitResult();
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
        return isDone() ? awaitResult() : valueIfAbsent;
    }

    /** Overrides a method added in JDK 19. The inherited version would not see the outcome until the callbacks run. */
    public T resultNow()
    {
        if (!isDone() || isCompletedExceptionally())
        {
            throw new IllegalStateException("the command has no outcome: " + outcome());
        }
        return awaitResult();
    }

    /** As {@link #resultNow}, for a command that has failed. */
    public Throwable exceptionNow()
    {
        if (!isCompletedExceptionally() || isCancelled())
        {
            throw new IllegalStateException("the command has not failed: " + outcome());
        }
        return Causes.unwrap(failure());
    }

    @Override
    public boolean isDone()
    {
        final Object current = state;
        return current instanceof Awaited<?> awaited ? awaited.isDone() : !isOpen(current);
    }

    @Override
    public boolean isCancelled()
    {
        return state instanceof Awaited<?> awaited && awaited.isCancelled();
    }

    @Override
    public boolean isCompletedExceptionally()
    {
        onPolled();
        return hasFailed();
    }

    /** Polling shows a failure only once there is one. */
    private void onPolled()
    {
        if (isDone())
        {
            attention.onRead();
        }
    }
}
