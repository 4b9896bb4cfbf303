// SPDX-License-Identifier: Apache-2.0
package io.synod.messaging;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

import io.synod.Consistency;
import io.synod.NamedLogs;

/** Waits for an appender's commands to arrive in one target, with a single query for all batches in flight. */
final class Arrivals
{
    private final NamedLogs logs;
    private final String target;
    private final int senderId;
    /** A query is in flight exactly while this is not empty. */
    private final NavigableMap<Long, CompletableFuture<Void>> waiting = new TreeMap<>();

    Arrivals(final NamedLogs logs, final String target, final int senderId)
    {
        this.logs = logs;
        this.target = target;
        this.senderId = senderId;
    }

    CompletableFuture<Void> await(final long number)
    {
        final boolean isFirst;
        final CompletableFuture<Void> arrived;
        synchronized (waiting)
        {
            isFirst = waiting.isEmpty();
            arrived = waiting.computeIfAbsent(number, absent -> new CompletableFuture<>());
        }
        if (isFirst)
        {
            ask(number);
        }
        return arrived;
    }

    @SuppressWarnings("FutureReturnValueIgnored")
    private void ask(final long number)
    {
        final byte[] query = Envelope.begin(Envelope.ARRIVED).putInt(senderId).putLong(number).toBytes();
        CompletableFuture.completedFuture(target).thenCompose(logs::logAsync)
            .thenCompose(log -> log.queryAsync(query, Consistency.LINEARIZABLE))
            .thenApply(Envelope::resultOf).whenComplete(this::onReply);
    }

    private void onReply(final Long received, final Throwable failure)
    {
        final List<CompletableFuture<Void>> due;
        final Long next;
        synchronized (waiting)
        {
            final SortedMap<Long, CompletableFuture<Void>> ended =
                failure == null ? waiting.headMap(received, true) : waiting;
            due = new ArrayList<>(ended.values());
            ended.clear();
            next = waiting.isEmpty() ? null : waiting.firstKey();
        }
        if (next != null)
        {
            ask(next);
        }
        for (final CompletableFuture<Void> arrived : due)
        {
            if (failure == null)
            {
                arrived.complete(null);
            }
            else
            {
                arrived.completeExceptionally(failure);
            }
        }
    }
}
