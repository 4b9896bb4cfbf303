// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.transactions;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

import io.synod.LogProducer;
import io.synod.OrderedLog;
import io.synod.ProducerOptions;
import io.synod.failure.Reason;
import io.synod.kafka.protocol.Futures;
import io.synod.kafka.protocol.KafkaErrors;
import io.synod.kafka.term.Term;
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

    /**
     * Fences the writers of a transaction in a partition, and then appends its marker.
     *
     * @param endedNs the transaction has got no permit since then.
     */
    static CompletableFuture<Long> mark(
        final Term term, final OrderedLog log, final int leaderEpoch, final TransactionTag tag, final byte[] marker,
        final long endedNs)
    {
        final boolean mayHavePermits = term.nowNs() - endedNs < LATE_BATCHES_NS;
        final CompletableFuture<LogProducer> opening = Futures.attempt(() -> log.openProducer(
            nameOf(tag, leaderEpoch), ProducerOptions.defaults().withEpoch(writerEpoch(tag) + 1).withExpiry(EXPIRY)));
        return term.call(() -> opening.thenAccept(LogProducer::close)).exceptionally(ex ->
        {
            opening.cancel(false);
            final Reason reason = KafkaErrors.reasonOf(ex);
            if (reason != Reason.PRODUCER_FENCED && (reason != Reason.LIMIT_REACHED || mayHavePermits))
            {
                throw new CompletionException(ex);
            }
            // A later transaction has the name, which fences this one too. Or the log has no space for the name, which
            // shows that no writer has opened it.
            return null;
        }).thenCompose(fenced -> term.call(() -> log.appendAsync(marker)));
    }
}
