// SPDX-License-Identifier: Apache-2.0
package io.synod.transactions;

import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

import io.synod.Consistency;
import io.synod.OrderedLog;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.failure.SynodFailure;
import io.synod.messaging.codec.FieldReader;
import io.synod.support.Causes;
import io.synod.support.FieldWriter;
import io.synod.transactions.protocol.PartitionVerdict;
import io.synod.transactions.protocol.Stamp;
import io.synod.transactions.protocol.Verdict;

/**
 * Sends a client's requests to one partition. It also estimates the partition's replicated time, and collects the ids
 * of the transactions whose outcomes the partition may delete.
 */
final class PartitionLink
{
    private static final int MAX_SEEN_AT_ONCE = 256;

    /** A reply, with a reader for what follows its header. */
    record Response(PartitionVerdict ruling, long timeNs, FieldReader body)
    {
        Verdict verdict()
        {
            return ruling.verdict();
        }
    }

    final int number;
    final String name;
    private final StoreClient client;
    private final ClientEnvironment environment;
    private final Queue<Stamp> seen = new ConcurrentLinkedQueue<>();
    private volatile OrderedLog log;
    private volatile long offsetNs;
    private final AtomicInteger lostLogs = new AtomicInteger();

    PartitionLink(final StoreClient client, final int number)
    {
        this.client = client;
        this.number = number;
        name = client.prefix + number;
        environment = client.environment;
        offsetNs = environment.epochOffsetNs();
    }

    /** Null before the first request, and after a drop or a restore. */
    OrderedLog openLog()
    {
        return log;
    }

    long timeNs()
    {
        return environment.clock().nanoTime() + offsetNs;
    }

    /** Counts how often the log was dropped or restored. While the count is unchanged, requests go to the same log. */
    int lostLogs()
    {
        return lostLogs.get();
    }

    /** Records that the client knows an outcome. The next commit lets the partition forget that outcome. */
    void onSeen(final Stamp id)
    {
        seen.add(id);
    }

    List<Stamp> takeSeen()
    {
        final List<Stamp> ids = new ArrayList<>(2);
        for (Stamp id = seen.poll(); id != null; id = ids.size() < MAX_SEEN_AT_ONCE ? seen.poll() : null)
        {
            ids.add(id);
        }
        return ids;
    }

    CompletableFuture<Response> submit(final FieldWriter command, final BooleanSupplier isAbandoned)
    {
        return submit(command, isAbandoned, () -> false);
    }

    /**
     * Opens the log if necessary, and then submits a command unless {@code isOutdated} is true. The reply updates the
     * estimate of the partition's time. Replies to queries do not, because they have the time of the last log entry,
     * which is old in an idle log.
     */
    CompletableFuture<Response> submit(
        final FieldWriter command, final BooleanSupplier isAbandoned, final BooleanSupplier isOutdated)
    {
        final byte[] bytes = command.toBytes();
        return send(to -> !isOutdated.getAsBoolean() ? to.submitAsync(bytes) : CompletableFuture.failedFuture(
            new SynodException(Reason.REJECTED, "a partition was restored or dropped while the transaction ran")),
            isAbandoned, 0).thenApply(reply ->
        {
            final Response response = decode(reply);
            offsetNs = response.timeNs - environment.clock().nanoTime();
            return response;
        });
    }

    CompletableFuture<Response> query(final FieldWriter query, final BooleanSupplier isAbandoned)
    {
        final byte[] bytes = query.toBytes();
        return send(to -> to.queryAsync(bytes, Consistency.LINEARIZABLE), isAbandoned, 0).thenApply(this::decode);
    }

    /** Retries after a transient failure, but only if the request was certainly not sent. */
    private CompletableFuture<byte[]> send(
        final Function<OrderedLog, CompletableFuture<byte[]>> request, final BooleanSupplier isAbandoned,
        final int tries)
    {
        final OrderedLog known = log;
        return (known != null ? CompletableFuture.completedFuture(known) : open()).thenCompose(request)
            .exceptionallyCompose(thrown ->
            {
                final boolean isGone = Causes.hasReason(thrown, Reason.NO_SUCH_LOG);
                final boolean isReplaced = Causes.hasReason(thrown, Reason.CLUSTER_REPLACED) || isGone && known != null;
                if (isReplaced)
                {
                    close(known);
                }
                else if (isGone)
                {
                    client.forget(this, null);
                }
                return (isReplaced || isTransient(thrown)) && isNotSent(thrown) && !isAbandoned.getAsBoolean() ?
                    environment.backOff(tries).thenCompose(due -> send(request, isAbandoned, tries + 1)) :
                    CompletableFuture.failedFuture(thrown);
            });
    }

    /**
     * Opens the log, and then checks in the catalog that it is a partition. In the reverse order, the check could see
     * an older log of the same name.
     */
    private CompletableFuture<OrderedLog> open()
    {
        return CompletableFuture.completedFuture(name).thenCompose(client.logs::logAsync)
            .exceptionallyCompose(thrown -> Causes.hasReason(thrown, Reason.NO_SUCH_LOG) ?
                checkCatalog().thenCompose(created -> client.logs.logAsync(name)) :
                CompletableFuture.failedFuture(thrown))
            .thenCompose(found -> checkCatalog().thenApply(checked -> keep(found)));
    }

    private CompletableFuture<?> checkCatalog()
    {
        return number == 0 ? new StoreAdmin(client).logs() : client.logs.find(name).thenApply(found ->
            found.filter(StoreAdmin::isPartition).orElseThrow(() -> new SynodException(Reason.NO_SUCH_LOG, "log " +
                name + " was dropped or replaced, or lost in a restore: run 'synod partition list " + client.name +
                "'")));
    }

    /** Caches the log. The first of several concurrent lookups wins, so that only {@link #close} ever replaces it. */
    private synchronized OrderedLog keep(final OrderedLog found)
    {
        if (log == null)
        {
            log = found;
        }
        return log;
    }

    @SuppressWarnings("ReferenceEquality")
    private synchronized void close(final OrderedLog lost)
    {
        if (lost != null && lost == log)
        {
            client.onLogLost();
            lostLogs.incrementAndGet();
            log = null;
        }
    }

    /**
     * Returns whether the failure is a missing log that is not known to be a gap (see {@link GapException}). A restore
     * may have undone the split that created the log, and another partition then has its keys.
     */
    static boolean isStale(final Throwable thrown)
    {
        return Causes.hasReason(thrown, Reason.NO_SUCH_LOG) && !isGap(thrown);
    }

    static boolean isGap(final Throwable thrown)
    {
        return thrown != null && (thrown instanceof GapException || isGap(thrown.getCause()));
    }

    static boolean isTransient(final Throwable thrown)
    {
        return Causes.unwrap(thrown) instanceof RejectedExecutionException ||
            SynodException.failureOf(thrown).filter(failure -> failure.reason().isTransient()).isPresent();
    }

    static boolean isNotSent(final Throwable thrown)
    {
        return Causes.unwrap(thrown) instanceof RejectedExecutionException ||
            SynodException.failureOf(thrown).filter(SynodFailure::isRetrySafe).isPresent();
    }

    private Response decode(final byte[] reply)
    {
        final FieldReader in = new FieldReader(reply);
        final Response response = new Response(PartitionVerdict.read(in), in.readLong(), in);
        if (response.verdict() == Verdict.MALFORMED || response.verdict() == Verdict.FORBIDDEN)
        {
            throw new SynodException(response.verdict() == Verdict.FORBIDDEN ? Reason.NOT_PERMITTED : Reason.REJECTED,
                name + " refused a request: " + in.readText());
        }
        return response;
    }
}
