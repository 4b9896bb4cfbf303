// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.catalog;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Function;

import io.synod.CommandHandler;
import io.synod.LogOptions;
import io.synod.OrderedLog;
import io.synod.Subscription;
import io.synod.SynodException;
import io.synod.client.catalog.CatalogEntry;
import io.synod.client.catalog.CatalogLink;
import io.synod.client.logs.LogAccess;
import io.synod.client.logs.NamedLogAccess;
import io.synod.node.FutureLog;
import io.synod.simulator.cluster.WholeClient;
import io.synod.support.SubjectFilter;

/** A process's production client of the logs of {@link WholeNodes}. It finds their replicas through the catalog. */
public final class LogsClient
{
    private final WholeNodes whole;
    private final WholeClient client;
    private final Map<Integer, OrderedLog> logs = new HashMap<>();

    LogsClient(final WholeNodes whole, final WholeClient client)
    {
        this.whole = whole;
        this.client = client;
        whole.add(client);
    }

    public CatalogLink catalog()
    {
        return client.logs().link();
    }

    /**
     * Returns a log that the catalog has listed, without a lookup. Its subscriptions deliver the stored commands, even
     * if its kind has a reader. A log that was recovered is opened again, as its failure tells applications to do.
     */
    public OrderedLog log(final int logId)
    {
        if (!logs.containsKey(logId) || wasRecovered(logId))
        {
            final CatalogEntry listed = whole.checker.everListed.get(logId);
            logs.put(logId, client.logs().openListed(new CatalogEntry(logId, listed.name(), LogOptions.defaults(),
                listed.token(), listed.revision(), listed.wanted(), listed.actual(), listed.absent(),
                listed.applicants())));
        }
        return logs.get(logId);
    }

    private boolean wasRecovered(final int logId)
    {
        return ((NamedLogAccess)accessOf(logs.get(logId))).route().hasFailed() && !whole.isDropped(logId);
    }

    private static LogAccess accessOf(final OrderedLog log)
    {
        return FutureLog.accessOf((FutureLog)log);
    }

    /** Makes a request to a log. Every failure goes to the future, also that of a log that is known to be gone. */
    public <T> CompletableFuture<T> call(final int logId, final Function<OrderedLog, CompletableFuture<T>> request)
    {
        try
        {
            return request.apply(log(logId));
        }
        catch (final SynodException ex)
        {
            return CompletableFuture.failedFuture(ex);
        }
    }

    /** Appends a command. {@code onOutcome} runs in an event of its own, and gets either a sequence or a failure. */
    void append(final int logId, final BiConsumer<Long, Throwable> onOutcome)
    {
        final CompletableFuture<Long> unused = call(logId, log -> log.appendAsync(new byte[1]))
            .whenComplete((sequence, failure) -> whole.events.after(0, () ->
            {
                WholeClient.checkExpected(failure);
                onOutcome.accept(sequence, failure);
            }));
    }

    /** Subscribes, and checks each command against the log. The filter is null for all commands. */
    public Subscription subscribe(
        final int logId, final long fromSequence, final SubjectFilter filter, final CommandHandler handler)
    {
        final OrderedLog log = log(logId);
        return accessOf(log).subscribe(log, fromSequence, filter, (sequence, timeNs, session, buffer, offset, length) ->
        {
            whole.log(logId).order.onRead(sequence, timeNs, session, buffer, offset, length);
            handler.onCommand(sequence, timeNs, session, buffer, offset, length);
        });
    }

    public void crash()
    {
        client.crash();
    }
}
