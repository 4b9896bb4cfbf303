// SPDX-License-Identifier: Apache-2.0
package io.synod.commands.bank;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.failure.SynodFailure;
import io.synod.simulation.LogsHost;
import io.synod.support.Causes;

/** Asynchronous loops and error handling for simulated programs, which must not block. */
public final class Loops
{
    private Loops()
    {
    }

    public static CompletableFuture<Void> duringFaults(
        final LogsHost host, final int maxPauseMs, final Supplier<CompletableFuture<?>> step)
    {
        return repeat(host, maxPauseMs, host::isFaultPeriod, step);
    }

    /** Repeats a step while a condition is true, with a random pause before each. */
    public static CompletableFuture<Void> repeat(
        final LogsHost host, final int maxPauseMs, final BooleanSupplier continues,
        final Supplier<CompletableFuture<?>> step)
    {
        final CompletableFuture<Void> end = new CompletableFuture<>();
        new Runnable()
        {
            @Override
            @SuppressWarnings("FutureReturnValueIgnored")
            public void run()
            {
                host.after(Duration.ofNanos(1_000L * host.random().nextInt(1_000 * maxPauseMs)))
                    .thenCompose(due -> continues.getAsBoolean() ? step.get().thenRun(this) : complete(end))
                    .exceptionally(thrown ->
                    {
                        end.completeExceptionally(thrown);
                        return null;
                    });
            }
        }.run();
        return end;
    }

    private static CompletableFuture<Void> complete(final CompletableFuture<Void> end)
    {
        end.complete(null);
        return end;
    }

    /** Returns a condition that is true for a random time of up to {@code maxMs}. */
    public static BooleanSupplier forUpTo(final LogsHost host, final int maxMs)
    {
        final long endNs = host.clock().nanoTime() + TimeUnit.MILLISECONDS.toNanos(host.random().nextInt(maxMs));
        return () -> host.clock().nanoTime() < endNs;
    }

    /** Waits for a request, and ignores any failure that an injected fault can explain, such as an unknown outcome. */
    public static CompletableFuture<?> orUnknown(final CompletableFuture<?> request)
    {
        return request.handle((result, thrown) ->
        {
            final Throwable cause = Causes.unwrap(thrown);
            final Reason reason = SynodException.failureOf(cause).map(SynodFailure::reason).orElse(null);
            if (cause != null && !(cause instanceof RejectedExecutionException) && reason != Reason.UNKNOWN_OUTCOME &&
                reason != Reason.RESULT_LOST && (reason == null || !reason.isTransient()))
            {
                throw new CompletionException(cause);
            }
            return null;
        });
    }

    /** Completes with null if the request fails in an expected way. */
    public static <T> CompletableFuture<T> ignoring(
        final Predicate<Throwable> isExpected, final CompletableFuture<T> request)
    {
        return request.exceptionallyCompose(thrown ->
            isExpected.test(thrown) ? CompletableFuture.completedFuture(null) : CompletableFuture.failedFuture(thrown));
    }

    /** Repeats a request until it succeeds. The request must be safe to repeat. */
    public static <T> CompletableFuture<T> untilDone(final Supplier<CompletableFuture<T>> request)
    {
        final CompletableFuture<T> attempt = request.get();
        return orUnknown(attempt)
            .thenCompose(ended -> attempt.isCompletedExceptionally() ? untilDone(request) : attempt);
    }
}
