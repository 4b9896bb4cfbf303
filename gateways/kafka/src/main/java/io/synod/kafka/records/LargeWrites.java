// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.records;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import io.synod.OrderedLog;
import io.synod.kafka.protocol.Futures;
import io.synod.topics.format.LargeRecord;

/**
 * Appends the fragments of a batch's {@linkplain LargeRecord large records}, one at a time. They bypass the batch's
 * writer, because they have no Kafka sequence numbers. Those of a failed or resent batch stay in the log unused.
 */
record LargeWrites(OrderedLog log, int maxCommandLength)
{
    private static final long FRAGMENT_SECONDS = 30;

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
        CompletableFuture<?> stored = CompletableFuture.completedFuture(null);
        for (final Large large : batch.large())
        {
            stored = stored.thenCompose(earlier -> append(large.command, 0, 0)).thenAccept(first ->
                entry.set(large.index, new LargeRecord(first, large.command.length, large.timestampMs).stub()));
        }
        return stored.thenApply(done -> new Batch(
            batch.producerId(), batch.epoch(), batch.firstSequence(), List.of(entry), List.of(), batch.heapBytes()));
    }

    /** Appends the fragments from a position on, and returns the sequence of the record's first fragment. */
    private CompletableFuture<Long> append(final byte[] command, final long firstSequence, final int position)
    {
        final byte[] fragment = LargeRecord.fragment(command, firstSequence, position, maxCommandLength);
        final int next = position + fragment.length - LargeRecord.HEADER_LENGTH;
        return Futures.attempt(() -> log.appendAsync(fragment)).orTimeout(FRAGMENT_SECONDS, TimeUnit.SECONDS)
            .thenApply(sequence -> position == 0 ? sequence : firstSequence).thenCompose(first ->
                next == command.length ? CompletableFuture.completedFuture(first) : append(command, first, next));
    }
}
