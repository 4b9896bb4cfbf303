// SPDX-License-Identifier: Apache-2.0
package io.synod.client.futures;

import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;

import io.synod.spi.CommandTracker;

/**
 * The application's function that turns an answer into a future's result. It must not run on the loop. So the thread
 * that waits for the future runs it, or else the callback thread. The future's callbacks run once it is settled and the
 * callback thread has got to it.
 *
 * @param <T> the type of the result.
 */
final class Continuation<T> implements Callbacks.Due
{
    private static final ThreadLocal<Boolean> IS_RUNNING = ThreadLocal.withInitial(() -> false);

    private final AppendFuture<T> future;
    private final Outcome<T> outcome;
    private final byte[] answer;
    private final Throwable failure;
    private final QueueCapacity capacity;
    private final Callbacks callbacks;
    private final AtomicBoolean isTaken = new AtomicBoolean();
    /** Set by the first of two events: the future is settled, or the callback thread has got to it. */
    private final AtomicBoolean isHalfDone = new AtomicBoolean();

    /** Either {@code answer} or {@code failure} is null. */
    Continuation(
        final Request<T> request,
        final byte[] answer,
        final Throwable failure,
        final QueueCapacity capacity,
        final Callbacks callbacks)
    {
        future = request.future;
        outcome = request.outcome;
        this.answer = answer;
        this.failure = failure;
        this.capacity = capacity;
        this.callbacks = callbacks;
        future.answerLength = answer == null ? 0 : answer.length;
    }

    /** Runs the function, unless another thread has. */
    void run()
    {
        if (isTaken.compareAndSet(false, true))
        {
            // Wrapping an exception, as whenComplete does too, reads its message. That would count as seeing a Gap.
            apply().handle(this::settle);
        }
    }

    /** Whether the caller is such a function. It must not wait for capacity, because its own request holds some. */
    static boolean isRunning()
    {
        return IS_RUNNING.get();
    }

    private CompletionStage<T> apply()
    {
        final Boolean wasRunning = IS_RUNNING.get();
        try
        {
            IS_RUNNING.set(true);
            return Objects.requireNonNull(outcome.next().apply(answer, failure), "next must not return null");
        }
        catch (final Throwable ex)
        {
            return CompletableFuture.failedFuture(ex);
        }
        finally
        {
            IS_RUNNING.set(wasRunning);
        }
    }

    private Void settle(final T value, final Throwable reason)
    {
        future.settle(value, reason == null ? null : CommandTracker.wrapped(reason));
        if (isHalfDone.getAndSet(true))
        {
            capacity.onSettled(future.answerLength);
            callbacks.add(future);
            callbacks.wake();
        }
        return null;
    }

    @Override
    public void runCallbacks()
    {
        future.forgetContinuation();
        run();
        if (isHalfDone.getAndSet(true))
        {
            future.runCallbacks();
        }
        else
        {
            // The function may be waiting for a later request, which this answer must not pause.
            capacity.onContinued(future.answerLength);
        }
    }
}
