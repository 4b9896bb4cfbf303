// SPDX-License-Identifier: Apache-2.0
package io.synod.transactions;

import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;

import io.synod.failure.Reason;
import io.synod.support.Causes;

/** Opens a snapshot, and runs a function on it once. */
@SuppressWarnings("FutureReturnValueIgnored")
final class SnapshotRun<T> extends Run<T>
{
    private final AtomicBoolean isEnded = new AtomicBoolean();
    private final Function<AsyncTransactionReads, CompletionStage<T>> function;
    private volatile Snapshot snapshot;
    private volatile long watchKey;

    SnapshotRun(
        final StoreClient client,
        final long timeoutNs,
        final Executor callbacks,
        final Function<AsyncTransactionReads, CompletionStage<T>> function)
    {
        super(client, timeoutNs, callbacks);
        this.function = function;
    }

    @Override
    public CompletableFuture<T> start()
    {
        watchKey = client.watch(this);
        result.whenComplete((value, thrown) ->
        {
            if (result.isCancelled())
            {
                stop(Reason.CLOSED, "its future was cancelled", null);
            }
        });
        SnapshotOpening.open(client, isEnded::get).whenComplete((opened, thrown) ->
        {
            if (thrown != null)
            {
                end(null, TransactionRun.aborted(thrown));
            }
            else
            {
                opened.ifPresent(this::runFunction);
            }
        });
        return result;
    }

    private void runFunction(final Snapshot opened)
    {
        snapshot = opened;
        if (!isEnded.get())
        {
            CompletableFuture.completedFuture(opened).thenCompose(reads ->
                Objects.requireNonNull(function.apply(reads), "the function returned null, not a future"))
                .whenComplete((value, thrown) ->
                {
                    // A function that has caught a failed read must not return a partial result.
                    final RuntimeException failure = opened.end();
                    end(value, failure != null ? failure : Causes.unwrap(thrown));
                });
        }
    }

    private void end(final T value, final Throwable failure)
    {
        if (!isEnded.getAndSet(true))
        {
            client.unwatch(watchKey);
            callbacks.execute(
                failure == null ? () -> result.complete(value) : () -> result.completeExceptionally(failure));
        }
    }

    @Override
    public void stop(final Reason reason, final String why, final Throwable cause)
    {
        final RuntimeException failure = new TransactionAbortedException(reason, why, cause);
        end(null, failure);
        if (snapshot != null)
        {
            snapshot.fail(failure);
        }
    }

    @Override
    public void onTimeout()
    {
        stop(Reason.TIMED_OUT, "the snapshot read exceeded its timeout of " + TimeUnit.NANOSECONDS.toMillis(timeoutNs) +
            (snapshot != null ? " ms (withTimeout allows more time)" : " ms before it could begin (it needs all " +
            "partitions of " + client.name + "; 'synod doctor' shows those without a quorum)"), null);
    }
}
