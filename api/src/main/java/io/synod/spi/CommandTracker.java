// SPDX-License-Identifier: Apache-2.0
package io.synod.spi;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

import io.synod.OrderedLog;
import io.synod.failure.Reason;
import io.synod.support.Causes;

/**
 * Gives the guarantees of {@link OrderedLog#append} to commands that a layer above the log encodes or queues:
 * {@code close} waits for them and reports them, and no later command of a thread passes a failure that it has not
 * seen. Thread-safe.
 */
public interface CommandTracker
{
    /** For logs that give no such guarantees, as in a simulation. */
    CommandTracker NONE = new CommandTracker()
    {
        @Override
        public <T> Held<T> hold()
        {
            return new Untracked<>(new CompletableFuture<>());
        }

        @Override
        public boolean mayHaveGap()
        {
            return false;
        }

        @Override
        public <T> CompletableFuture<T> track(final Supplier<CompletableFuture<T>> task)
        {
            return task.get();
        }

        @Override
        public <T> CompletableFuture<T> trackUnordered(final CompletableFuture<T> task)
        {
            return task;
        }
    };

    /** A command that the application has handed over, and that the log does not have yet. */
    interface Held<T>
    {
        /** The future to return to the application. */
        CompletableFuture<T> future();

        /** Returns why the command must not be sent, if an earlier command of its thread has failed unnoticed. */
        Optional<RuntimeException> obstacle();

        /** Sets the outcome, which is {@code value} if {@code failure} is null. The result runs the callbacks. */
        Runnable settle(T value, Throwable failure);
    }

    /** A future that knows whether the application has seen its outcome. */
    interface Watched<T>
    {
        /** See {@link CommandTracker#translate}. Call this at most once. */
        <U> CompletableFuture<U> translate(Function<T, U> value, UnaryOperator<Throwable> failure);
    }

    /** Appends a command, and converts its outcome as {@link CommandTracker#translate} does. */
    interface Converter<T>
    {
        CompletableFuture<T> append(OrderedLog log, byte[] command) throws InterruptedException;
    }

    /** See {@link #NONE}. */
    record Untracked<T>(CompletableFuture<T> future) implements Held<T>
    {
        @Override
        public Optional<RuntimeException> obstacle()
        {
            return Optional.empty();
        }

        @Override
        public Runnable settle(final T value, final Throwable failure)
        {
            return failure == null ? () -> future.complete(value) : () -> future.completeExceptionally(failure);
        }
    }

    /** Records the next command of this thread. The caller must settle it. */
    <T> Held<T> hold();

    /** A cheap check: false if this thread has no failure that it has not seen. */
    boolean mayHaveGap();

    /** Returns the future of a command that fails before it reaches the log. */
    default <T> CompletableFuture<T> refuse(final RuntimeException failure)
    {
        final Held<T> held = hold();
        held.settle(null, failure).run();
        return held.future();
    }

    /** Returns the failed future of this thread's next command, if the thread has a failure that it has not seen. */
    default <T> Optional<CompletableFuture<T>> refuseAfterGap()
    {
        if (!mayHaveGap())
        {
            return Optional.empty();
        }
        final Held<T> held = hold();
        final Optional<RuntimeException> obstacle = held.obstacle();
        held.settle(null, obstacle.orElse(null)).run();
        return obstacle.map(any -> held.future());
    }

    /** Starts a task of several requests as this thread's next command, unless it would pass a gap. */
    default <T> CompletableFuture<T> track(final Supplier<CompletableFuture<T>> task)
    {
        return this.<T>refuseAfterGap().orElseGet(() ->
        {
            final CompletableFuture<T> started = task.get();
            final Held<T> held = hold();
            final Future<?> unused = started.whenComplete((value, failure) -> held.settle(value, failure).run());
            return held.future();
        });
    }

    /**
     * Makes {@code close} wait for a running task, and report its unseen failure. The task has no place in the order of
     * its thread's commands. Completing or cancelling the returned future cancels it.
     */
    <T> CompletableFuture<T> trackUnordered(CompletableFuture<T> task);

    /** Like {@code thenApply}, but does not count as the application's callback. See {@link #translate}. */
    static <T, U> CompletableFuture<U> map(final CompletableFuture<T> future, final Function<T, U> value)
    {
        return future instanceof Watched<?> ?
            translate(future, value, CommandTracker::wrapped) : future.thenApply(value);
    }

    /**
     * Wraps a failure as a dependent stage does, unless it follows a gap. Wrapping reads the message, which would count
     * as seeing the gap.
     */
    static Throwable wrapped(final Throwable failure)
    {
        return failure instanceof CompletionException || Causes.hasReason(failure, Reason.AFTER_GAP) ?
            failure : new CompletionException(failure);
    }

    /**
     * Converts the outcome of a command. Unlike with {@code handle}, the log does not take that for the application's
     * callback: the outcome is seen only when the returned future is read.
     */
    static <T, U> CompletableFuture<U> translate(
        final CompletableFuture<T> future, final Function<T, U> value, final UnaryOperator<Throwable> failure)
    {
        if (future instanceof Watched<?>)
        {
            @SuppressWarnings("unchecked") // A future is watched for its own type.
            final Watched<T> watched = (Watched<T>)future;
            return watched.translate(value, failure);
        }
        return future.handle((result, thrown) ->
        {
            if (thrown != null)
            {
                throw new CompletionException(failure.apply(Causes.unwrapAll(thrown)));
            }
            return value.apply(result);
        });
    }
}
