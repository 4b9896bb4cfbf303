// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.transactions;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.function.Supplier;

import org.apache.kafka.common.protocol.Errors;

import io.synod.OrderedLog;
import io.synod.kafka.protocol.KafkaErrors;
import io.synod.kafka.term.Term;
import io.synod.kafka.transactions.Fences.Marker;
import io.synod.kafka.transactions.TransactionTable.Entry;
import io.synod.support.Futures;
import io.synod.topics.format.TransactionTag;
import io.synod.topics.transactional.StoredTransaction;
import io.synod.topics.transactional.StoredTransaction.Part;
import io.synod.topics.transactional.StoredTransaction.State;

/**
 * Ends transactions. It stores the decision, writes the markers and the offsets, and then stores that the transaction
 * is closed. Each step may be repeated, so a new term starts again after the decision.
 */
final class Endings
{
    private static final Duration RETRY = Duration.ofMillis(100);

    private final Term term;
    private final Function<StoredTransaction, CompletableFuture<Void>> offsets;
    private final LostTransactions lost;
    private final TransactionMetrics metrics;

    Endings(
        final Term term, final Function<StoredTransaction, CompletableFuture<Void>> offsets,
        final LostTransactions lost, final TransactionMetrics metrics)
    {
        this.term = term;
        this.offsets = offsets;
        this.lost = lost;
        this.metrics = metrics;
    }

    /** Sets an id to a state that is ending, and completes when that decision is stored. */
    CompletableFuture<Void> decide(final Entry entry, final StoredTransaction ending)
    {
        entry.set(ending);
        entry.ended = new CompletableFuture<>();
        final CompletableFuture<Void> decided = entry.flush();
        final Future<?> unused = term.orEnd(decided.thenCompose(stored -> write(ending)).thenRun(() -> close(entry)));
        return decided;
    }

    private CompletableFuture<?> write(final StoredTransaction ending)
    {
        final boolean isCommit = ending.state() == State.COMMITTING;
        final byte[] marker = ending.tag().marker(isCommit, ending.partitions().size());
        final List<Marker> markers = new ArrayList<>();
        final List<CompletableFuture<Void>> writes = new ArrayList<>();
        ending.partitions().forEach(part -> writes.add(persist("a marker to the log '" + part.logName() + "'",
            () -> mark(part, ending.tag(), marker).thenAccept(markers::add)
                .exceptionallyCompose(ex -> failUnlessDropped(part, ex)))));
        if (isCommit && !ending.offsets().isEmpty())
        {
            writes.add(persist("offsets", () -> offsets.apply(ending)));
        }
        return Futures.all(writes).thenCompose(written -> watchUnfenced(markers));
    }

    private CompletableFuture<?> watchUnfenced(final List<Marker> markers)
    {
        return Futures.all(markers.stream().filter(marker -> !marker.hasFence()).map(lost::watchAfter).toList());
    }

    private CompletableFuture<Void> persist(final String what, final Supplier<CompletableFuture<Void>> write)
    {
        return Futures.attempt(write).exceptionallyCompose(ex ->
        {
            term.context.warn("a Kafka transaction holds readers back, because the gateway cannot write " + what +
                ". It keeps trying: " + KafkaErrors.messageOf(ex));
            final CompletableFuture<Void> result = new CompletableFuture<>();
            retry(write, result);
            return result;
        });
    }

    /** Builds no chain of futures, because an outage can last for days. */
    private void retry(final Supplier<CompletableFuture<Void>> write, final CompletableFuture<Void> result)
    {
        final Future<?> unused = term.sleep(RETRY).thenCompose(due -> write.get()).whenComplete((done, ex) ->
        {
            if (ex == null)
            {
                result.complete(null);
            }
            else
            {
                retry(write, result);
            }
        });
    }

    private CompletableFuture<Marker> mark(final Part part, final TransactionTag tag, final byte[] marker)
    {
        return term.call(() -> term.context.logs().logAsync(part.logName())).thenCompose(
            log -> log.logId() == part.logId() ? Fences.mark(term, log, part.leaderEpoch(), tag, marker) : evict(log));
    }

    /** Always fails. The node may have cached an earlier log of that name, which a failed request evicts. */
    private CompletableFuture<Marker> evict(final OrderedLog log)
    {
        return term.call(log::endSequence)
            .thenCompose(end -> CompletableFuture.failedFuture(Errors.UNKNOWN_TOPIC_OR_PARTITION.exception()));
    }

    private CompletableFuture<Void> failUnlessDropped(final Part part, final Throwable failure)
    {
        return term.call(() -> term.context.logs().find(part.logName())).thenAccept(found ->
        {
            if (found.isPresent() && found.get().id() == part.logId())
            {
                throw new CompletionException(failure);
            }
        });
    }

    private void close(final Entry entry)
    {
        final boolean isCommit = entry.current.state() == State.COMMITTING;
        metrics.onEnded(isCommit);
        entry.set(entry.current.close(isCommit ? State.COMMITTED : State.ABORTED, term.context.timeMs()));
        // Resume the waiting requests first, so that the producer's next transaction shares the write.
        entry.ended.complete(null);
        if (!entry.current.state().isOpen())
        {
            final Future<?> unused = entry.flush();
        }
    }
}
