// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.transactions;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

import io.synod.LogProducer;
import io.synod.OrderedLog;
import io.synod.ProducerOptions;
import io.synod.failure.Reason;
import io.synod.kafka.protocol.KafkaErrors;
import io.synod.kafka.term.Term;
import io.synod.support.Futures;
import io.synod.topics.format.TransactionTag;

/**
 * The log producers that keep a batch from following its transaction's marker. The writers of a transaction open a name
 * in one epoch, and the coordinator opens it in the next before it appends the marker. The log then rejects the
 * transaction's late appends, and every later attempt to open a writer for it.
 */
public final class Fences
{
    /** How long after reading that a transaction is ongoing a writer may open its name. */
    static final Duration PERMIT = Duration.ofMinutes(2);

    /** How long after a transaction's end its batches may still arrive: a permit, and the time for an append. */
    static final long LATE_BATCHES_NS = PERMIT.plusSeconds(30).toNanos();
    /** Far longer than a permit, but short because some applications use a new producer for each transaction. */
    private static final Duration EXPIRY = Duration.ofMinutes(10);

    /** A stored marker. It has no fence if the log had no space for the name, and late batches may then follow it. */
    record Marker(int logId, long sequence, boolean hasFence)
    {
    }

    private Fences()
    {
    }

    /** The name includes the producer's epoch, so a record's number is always Kafka's sequence number plus 1. */
    public static String nameOf(final TransactionTag tag, final int leaderEpoch)
    {
        return "kafka/" + tag.producerId() + "/t" + tag.epoch() + (leaderEpoch == 0 ? "" : "/" + leaderEpoch);
    }

    public static long writerEpoch(final TransactionTag tag)
    {
        return 2 * tag.number();
    }

    /** Fences the writers of a transaction in a partition, and then appends its marker. */
    static CompletableFuture<Marker> mark(
        final Term term, final OrderedLog log, final int leaderEpoch, final TransactionTag tag, final byte[] marker)
    {
        return fence(term, log, leaderEpoch, tag).thenCompose(hasFence -> term.call(() -> log.appendAsync(marker))
            .thenApply(sequence -> new Marker(log.logId(), sequence, hasFence)));
    }

    private static CompletableFuture<Boolean> fence(
        final Term term, final OrderedLog log, final int leaderEpoch, final TransactionTag tag)
    {
        final CompletableFuture<LogProducer> opening = Futures.attempt(() -> log.openProducer(
            nameOf(tag, leaderEpoch), ProducerOptions.defaults().withEpoch(writerEpoch(tag) + 1).withExpiry(EXPIRY)));
        return term.call(() -> opening.thenAccept(LogProducer::close)).thenApply(closed -> true).exceptionally(ex ->
        {
            opening.cancel(false);
            final Reason reason = KafkaErrors.reasonOf(ex);
            if (reason != Reason.PRODUCER_FENCED && reason != Reason.LIMIT_REACHED)
            {
                throw new CompletionException(ex);
            }
            // If a later transaction has the name, that fences this one too.
            return reason == Reason.PRODUCER_FENCED;
        });
    }
}
