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
import io.synod.OrderedLog;
import io.synod.failure.Reason;
import io.synod.support.Causes;

/**
 * Waits, on the client, for an {@link AtomicAppender}'s commands to arrive in one target log. A single query serves all
 * batches in flight. An instance must be replaced after a restore or after a log is dropped, because message numbers
 * are then reused for other commands.
 */
final class Arrivals
{
    private final NamedLogs logs;
    private final String target;
    private final int targetId;
    private final OrderedLog sender;
    private final int senderId;
    /** The waiting futures, by message number. A query is in flight if and only if this map is not empty. */
    private final NavigableMap<Long, CompletableFuture<Void>> waiting = new TreeMap<>();
    /** The target's handle, from the last query; null if that query has failed or is in flight. */
    private volatile OrderedLog log;

    Arrivals(final NamedLogs logs, final String target, final int targetId, final OrderedLog sender, final int senderId)
    {
        this.logs = logs;
        this.target = target;
        this.targetId = targetId;
        this.sender = sender;
        this.senderId = senderId;
    }

    @SuppressWarnings("ReferenceEquality")
    boolean isFor(final int otherTargetId, final OrderedLog otherSender)
    {
        return targetId == otherTargetId && sender == otherSender;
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
        final byte[] query = Envelope.begin(Envelope.ARRIVED).writeInt(senderId).writeLong(number).toBytes();
        // The client may have a handle of the target from before a restore, which fails at its first use.
        send(query).exceptionallyCompose(thrown -> Causes.hasReason(thrown, Reason.CLUSTER_REPLACED) ?
                send(query) : CompletableFuture.failedFuture(thrown))
            .thenApply(Envelope::resultOf).whenComplete(this::onReply);
    }

    private CompletableFuture<byte[]> send(final byte[] query)
    {
        final OrderedLog known = log;
        log = null;
        return (known != null ? CompletableFuture.completedFuture(known) : open()).thenCompose(to ->
            to.queryAsync(query, Consistency.LINEARIZABLE).thenApply(reply ->
            {
                log = to;
                return reply;
            }));
    }

    /**
     * Opens the target, and then queries the appender. That query fails if the cluster was restored meanwhile, so
     * success shows that both handles belong to the same cluster.
     */
    private CompletableFuture<OrderedLog> open()
    {
        return AppenderLink.openSame(logs, target, targetId, "log " + target + " was dropped, and its commands with it")
            .thenCompose(found -> AppenderLink.ask(sender, AppenderMachine.OFFSET, "").thenApply(reply -> found));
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
        due.forEach(failure == null ? each -> each.complete(null) : each -> each.completeExceptionally(failure));
    }
}
