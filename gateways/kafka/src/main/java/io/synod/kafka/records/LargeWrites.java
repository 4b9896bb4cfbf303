// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.records;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

import io.synod.OrderedLog;
import io.synod.failure.Reason;
import io.synod.support.Causes;
import io.synod.support.Futures;
import io.synod.topics.format.LargeRecord;

/**
 * Appends the fragments of a batch's {@linkplain LargeRecord large records}, one at a time. They bypass the batch's
 * writer, because they have no Kafka sequence numbers. Those of a failed or resent batch stay in the log unused.
 */
record LargeWrites(OrderedLog log, int maxCommandLength)
{
    private static final long FRAGMENT_SECONDS = 30;
    private static final Executor LATER = CompletableFuture.delayedExecutor(5, TimeUnit.MILLISECONDS, Runnable::run);

    /**
     * A record that is too long for one command.
     *
     * @param index its place in the batch.
     */
    @SuppressWarnings("ArrayRecordComponent")
    record Large(int index, byte[] command, OptionalLong timestampMs)
    {
    }

    /** Returns the batch with stubs for its large records, once the log has all their fragments. */
    CompletableFuture<Batch> store(final Batch batch)
    {
        final List<byte[]> entry = new ArrayList<>(batch.entries().get(0));
        CompletableFuture<Long> run = CompletableFuture.completedFuture(0L);
        int position = 0;
        for (final Large large : batch.large())
        {
            final LargeRecord record = new LargeRecord(0, position, large.command.length, large.timestampMs);
            position += large.command.length;
            run = run.thenCompose(first -> append(record.startingAt(first), large.command, 0)).thenApply(first ->
            {
                entry.set(large.index, record.startingAt(first).stub());
                return first;
            });
        }
        return run.thenApply(first -> batch.withStubs(entry));
    }

    /** Appends a record's fragments from an index on, and returns the sequence of the run's first fragment. */
    private CompletableFuture<Long> append(final LargeRecord record, final byte[] command, final int from)
    {
        final byte[] fragment = record.fragment(command, from, maxCommandLength);
        final int next = from + fragment.length - LargeRecord.HEADER_LENGTH;
        final CompletableFuture<Long> stored = new CompletableFuture<>();
        offer(fragment, stored);
        return stored.orTimeout(FRAGMENT_SECONDS, TimeUnit.SECONDS)
            .thenApply(sequence -> record.firstSequence() == 0 ? sequence : record.firstSequence())
            .thenCompose(first -> next == command.length ?
            CompletableFuture.completedFuture(first) : append(record.startingAt(first), command, next));
    }

    /** Retries while the client's queue is full: it may have less memory than the gateway has for records. */
    private void offer(final byte[] fragment, final CompletableFuture<Long> stored)
    {
        final Future<?> unused = Futures.attempt(() -> log.appendAsync(fragment)).whenComplete((sequence, ex) ->
        {
            if (ex == null)
            {
                stored.complete(sequence);
            }
            else if (Causes.hasReason(ex, Reason.BACK_PRESSURED) && !stored.isDone())
            {
                LATER.execute(() -> offer(fragment, stored));
            }
            else
            {
                stored.completeExceptionally(ex);
            }
        });
    }
}
