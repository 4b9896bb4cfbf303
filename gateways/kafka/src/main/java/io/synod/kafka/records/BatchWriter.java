// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.records;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

import org.apache.kafka.common.protocol.Errors;

import io.synod.LogProducer;
import io.synod.OrderedLog;
import io.synod.ProducerOptions;
import io.synod.failure.Reason;
import io.synod.kafka.protocol.KafkaErrors;
import io.synod.kafka.transactions.Fences;
import io.synod.kafka.transactions.Permit;
import io.synod.support.Futures;

/**
 * Appends batches to one partition through one {@link LogProducer}, in the order of the calls. A writer serves either
 * one epoch of an idempotent Kafka producer, or all non-idempotent producers together. In the second case, every
 * gateway opens its log producer under the same name, which fences the name's previous user. So when a partition moves
 * to another gateway, the old gateway's late appends cannot land after newer records.
 * <p>
 * A transactional producer has a new writer for each transaction: see {@link Fences}.
 * <p>
 * After any failure of the log producer, the writer ends, and the caller needs a new one. Thread-safe.
 */
@SuppressWarnings("CollectionUndefinedEquality") // Futures are compared by identity.
final class BatchWriter
{
    /** The result for a batch that is stored, but whose offsets are unknown or not contiguous. */
    static final long UNKNOWN_OFFSET = -1;

    private static final String NAME = "kafka";
    private static final long OPEN_SECONDS = 30;
    private static final long SESSION_RETRY_MS = 20;
    /** Far below the log producer's own limit, so that the log producer never rejects an append. */
    private static final int MAX_APPENDS_IN_FLIGHT = 64;
    /** The position of the epoch in a record number: see {@link #baseOf}. */
    private static final int EPOCH_SHIFT = 44;

    private record Write(Batch batch, long maxLength, boolean isFirst, CompletableFuture<Long> offset)
    {
    }

    private final short epoch;
    private final int firstSequence;
    private final boolean isOldest;
    private final long leaderBallot;
    private final Permit permit;
    private final Queue<Write> waiting = new ArrayDeque<>();
    private final Set<CompletableFuture<Long>> unfinished = new HashSet<>();
    private final LongBatches longBatches = new LongBatches(this::append);
    private LogProducer producer;
    private long nextNumber;
    private int appendsInFlight;
    private boolean isLongInFlight;
    private boolean isUsed;
    private long progressNs = System.nanoTime();
    private Throwable end;

    /**
     * Creates a writer that is not open yet.
     *
     * @param firstSequence where a producer starts if the log does not know it. As in Kafka, that need not be 0.
     * @param isOldest      whether no earlier batch can be on its way to another gateway. If one can, the writer does
     *     not start an unknown producer, because the log would then reject that batch for good.
     * @param leaderBallot  the ballot of the partition's current leader.
     * @param permit        null unless the writer serves a transaction.
     */
    BatchWriter(
        final short epoch, final int firstSequence, final boolean isOldest, final long leaderBallot,
        final Permit permit)
    {
        this.permit = permit;
        this.epoch = epoch;
        this.firstSequence = firstSequence;
        this.isOldest = isOldest || firstSequence <= 0;
        this.leaderBallot = leaderBallot;
    }

    /**
     * Opens the log producer for the Kafka producer that sent the first batch.
     *
     * @param leaderEpoch  an idempotent producer has another name in each leader epoch. It is therefore unknown after a
     *     restore, and can continue although some of its batches are lost.
     * @param isServedHere whether this gateway still serves the partition. It is checked once the log producer is open,
     *     in case this process was paused meanwhile.
     */
    void open(
        final OrderedLog log, final int leaderEpoch, final Batch first, final Duration expiry,
        final BooleanSupplier isServedHere)
    {
        final ProducerOptions common = ProducerOptions.defaults().withExpiry(expiry).withLongAppends();
        if (permit != null)
        {
            final ProducerOptions options =
                common.withStartAfter(firstSequence).withEpoch(Fences.writerEpoch(permit.tag()));
            final String name = Fences.nameOf(permit.tag(), leaderEpoch);
            ifKnownOrOldest(log, name, () -> open(() -> log.openProducer(name, options), false,
                () -> isServedHere.getAsBoolean() && permit.isRecent(System.nanoTime())));
        }
        else if (first.isIdempotent())
        {
            final String name = NAME + "/" + first.producerId() + (leaderEpoch == 0 ? "" : "/" + leaderEpoch);
            final ProducerOptions options = common.withEpoch(first.epoch() + 1L)
                .withStartAfter(isOldest && firstSequence > 0 ? ((epoch + 1L) << EPOCH_SHIFT) + firstSequence : 0);
            ifKnownOrOldest(log, name, () -> open(() -> log.openProducer(name, options), true, isServedHere));
        }
        else
        {
            open(() -> log.openProducer(NAME, common), false, isServedHere);
        }
    }

    /** Otherwise ends with a retriable error. Clients resend in order, so the batch that they resend is the oldest. */
    private void ifKnownOrOldest(final OrderedLog log, final String name, final Runnable open)
    {
        if (isOldest)
        {
            open.run();
            return;
        }
        final Future<?> unused = Futures.attempt(() -> log.openProducer(name, ProducerOptions.defaults().asLookup()))
            .orTimeout(OPEN_SECONDS, TimeUnit.SECONDS).whenComplete((never, ex) ->
            {
                final Reason reason = KafkaErrors.reasonOf(ex);
                if (reason == Reason.PRODUCER_FENCED)
                {
                    open.run();
                }
                else
                {
                    end(reason != Reason.PRODUCER_EXPIRED ? retriable(ex) : Errors.NOT_ENOUGH_REPLICAS.exception(
                        "the partition does not know this producer, so its oldest batch must be resent first"));
                }
            });
    }

    private void open(
        final Supplier<CompletableFuture<LogProducer>> opener, final boolean hasKafkaEpoch,
        final BooleanSupplier isServedHere)
    {
        // The timeout cancels the request, which would otherwise outlive this writer during an outage.
        final CompletableFuture<LogProducer> opening = Futures.attempt(opener);
        final Future<?> unused = opening.orTimeout(OPEN_SECONDS, TimeUnit.SECONDS).whenComplete((opened, ex) ->
        {
            if (ex != null && KafkaErrors.reasonOf(ex) == Reason.SESSION_LIMIT && !isStale(Long.MAX_VALUE))
            {
                // The sessions of ended writers close in the background.
                CompletableFuture.delayedExecutor(SESSION_RETRY_MS, TimeUnit.MILLISECONDS, Runnable::run)
                    .execute(() -> open(opener, hasKafkaEpoch, isServedHere));
            }
            else if (ex != null)
            {
                end(KafkaErrors.reasonOf(ex) == Reason.PRODUCER_FENCED && hasKafkaEpoch ?
                    Errors.INVALID_PRODUCER_EPOCH.exception() : retriable(ex));
            }
            else if (!isServedHere.getAsBoolean() || !onOpen(opened))
            {
                opened.close();
                end(Errors.NOT_LEADER_OR_FOLLOWER.exception());
            }
        });
    }

    private synchronized boolean onOpen(final LogProducer opened)
    {
        if (end != null)
        {
            return false;
        }
        producer = opened;
        nextNumber = opened.lastNumber() + 1;
        sendWaiting();
        return true;
    }

    /** Returns where this writer's successor starts an unknown producer: not after a batch that has failed here. */
    synchronized int firstSequenceAfter(final short nextEpoch, final int proposed)
    {
        return producer == null && nextEpoch == epoch ? Math.min(firstSequence, proposed) : proposed;
    }

    /** The number of the writer's transaction; 0 for none. */
    long transaction()
    {
        return permit == null ? 0 : permit.tag().number();
    }

    short epoch()
    {
        return epoch;
    }

    /**
     * Whether this writer can be used for the batch. An idle writer may have been fenced without noticing, so it is not
     * reused after a sign that another gateway has written: a change of leader, or a gap before the batch's sequence
     * number.
     */
    synchronized boolean isUsable(final long currentBallot, final Batch batch)
    {
        return end == null && (!unfinished.isEmpty() || (currentBallot == leaderBallot && !leavesGap(batch)));
    }

    private boolean leavesGap(final Batch batch)
    {
        return producer != null && batch.isIdempotent() &&
            numberOf(batch.firstSequence(), nextNumber, base()) > nextNumber;
    }

    private long base()
    {
        return permit == null ? baseOf(epoch, producer.lastNumberBeforeEpoch()) : 0;
    }

    /**
     * Returns the record number that precedes the epoch's sequence number 0. That is usually the last number before the
     * epoch. A producer that was unknown and started at a later sequence number has the epoch in the high bits of its
     * numbers, and the sequence number in the low bits. So every gateway can derive the base from the log.
     */
    static long baseOf(final short epoch, final long lastNumberBeforeEpoch)
    {
        return (lastNumberBeforeEpoch >>> EPOCH_SHIFT) == epoch + 1L ?
            (epoch + 1L) << EPOCH_SHIFT : lastNumberBeforeEpoch;
    }

    /** Whether the writer has ended, or has neither been given work nor finished any for this long. */
    synchronized boolean isStale(final long limitNs)
    {
        return end != null || System.nanoTime() - progressNs > limitNs;
    }

    /**
     * Returns the offset of the batch's first record, or {@link #UNKNOWN_OFFSET}.
     *
     * @param maxLength the stored length above which the batch is rejected.
     */
    synchronized CompletableFuture<Long> write(final Batch batch, final long maxLength)
    {
        if (end != null)
        {
            return CompletableFuture.failedFuture(end);
        }
        if (unfinished.isEmpty())
        {
            progressNs = System.nanoTime();
        }
        final Write write = new Write(batch, maxLength, !isUsed, new CompletableFuture<>());
        isUsed = true;
        unfinished.add(write.offset);
        waiting.add(write);
        sendWaiting();
        return write.offset;
    }

    private void sendWaiting()
    {
        while (producer != null && end == null && !waiting.isEmpty() && maySend(waiting.peek().batch))
        {
            final Write write = waiting.remove();
            final long number = firstNumberOf(write.batch);
            if (number > nextNumber && !write.isFirst)
            {
                // Another gateway may have filled the gap since this writer asked the log. The resent batch gets a new
                // writer once this one is idle.
                reject(write, Errors.NOT_ENOUGH_REPLICAS.exception("the batch may leave a gap, and must be resent"));
            }
            else if (number > nextNumber || number <= producer.lastNumberBeforeEpoch())
            {
                // The batch leaves a gap, or precedes the one with which the producer started. The log would take the
                // latter for a duplicate.
                reject(write,
                    (nextNumber == 1 ? Errors.UNKNOWN_PRODUCER_ID : Errors.OUT_OF_ORDER_SEQUENCE_NUMBER).exception());
            }
            else if (LongBatches.isTooLong(write.batch, number, nextNumber, write.maxLength))
            {
                reject(write, tooLong());
            }
            else
            {
                send(write, number);
            }
        }
    }

    private static Throwable tooLong()
    {
        return Errors.RECORD_LIST_TOO_LARGE.exception("the batch does not fit one entry of the log, so none of it " +
            "was stored: send smaller batches, or raise the limits as docs/reference/kafka.md describes");
    }

    private synchronized void reject(final Write write, final Throwable error)
    {
        unfinished.remove(write.offset);
        write.offset.completeExceptionally(error);
    }

    private long firstNumberOf(final Batch batch)
    {
        return batch.isIdempotent() ? numberOf(batch.firstSequence(), nextNumber, base()) : nextNumber;
    }

    private boolean maySend(final Batch batch)
    {
        return appendsInFlight < (isLongInFlight || needsLongAppend(batch) ? 1 : MAX_APPENDS_IN_FLIGHT);
    }

    /** A resent batch that is short only by compression may have been stored in parts, as single records. */
    private boolean needsLongAppend(final Batch batch)
    {
        return batch.isSplit() || (batch.isLong() && firstNumberOf(batch) < nextNumber);
    }

    /**
     * Converts Kafka's sequence number to the log producer's record number. The sequence starts at 0 in each epoch and
     * wraps around at 2^31, so several record numbers match. This returns the one closest to {@code nextNumber}.
     */
    static long numberOf(final int sequence, final long nextNumber, final long base)
    {
        final int expected = (int)(nextNumber - 1 - base);
        return nextNumber + (((sequence - expected) << 1) >> 1);
    }

    private void send(final Write write, final long firstNumber)
    {
        isLongInFlight = needsLongAppend(write.batch);
        final CompletableFuture<Long> appended = isLongInFlight ?
            longBatches.append(write.batch, firstNumber, nextNumber, permit != null) :
            append(firstNumber, write.batch.entries().get(0));
        nextNumber = Math.max(nextNumber, firstNumber + write.batch.count());
        appendsInFlight++;
        final Future<?> unused = appended.whenComplete((sequence, ex) ->
        {
            if (ex == null)
            {
                onStored(write);
                write.offset.complete(sequence == LogProducer.UNKNOWN_SEQUENCE ? UNKNOWN_OFFSET : sequence - 1);
            }
            else if (KafkaErrors.reasonOf(ex) == Reason.TOO_LONG)
            {
                // The leader has a lower limit than this gateway's member.
                reject(write, tooLong());
                end(Errors.NOT_ENOUGH_REPLICAS.exception("an earlier batch was too long, so this one must be resent"));
            }
            else
            {
                end(retriable(ex));
            }
        });
    }

    private synchronized CompletableFuture<Long> append(final long firstNumber, final List<byte[]> commands)
    {
        return Futures.attempt(() -> producer.appendAllAsync(
            firstNumber, permit == null ? commands : commands.stream().map(permit.tag()::wrap).toList()));
    }

    private synchronized void onStored(final Write write)
    {
        appendsInFlight--;
        unfinished.remove(write.offset);
        progressNs = System.nanoTime();
        sendWaiting();
    }

    /**
     * Maps a failure to Kafka's error. If the log producer was fenced or has expired, the error is retriable. The
     * client's retry opens a new log producer, which is the only way to find out whether the client's own epoch or
     * sequence numbers are stale.
     */
    private static Throwable retriable(final Throwable failure)
    {
        final Reason reason = KafkaErrors.reasonOf(failure);
        if (reason == Reason.OUT_OF_ORDER)
        {
            return Errors.OUT_OF_ORDER_SEQUENCE_NUMBER.exception(KafkaErrors.messageOf(failure));
        }
        if (reason == Reason.UNSUPPORTED)
        {
            // A leader of 1.1.0 opens no log producer until it has heard from all members. That is temporary,
            // so return a retriable error.
            return Errors.NOT_ENOUGH_REPLICAS.exception(KafkaErrors.messageOf(failure));
        }
        return reason == Reason.PRODUCER_FENCED || reason == Reason.PRODUCER_EXPIRED ?
            Errors.NOT_LEADER_OR_FOLLOWER.exception(KafkaErrors.messageOf(failure)) : failure;
    }

    /** Fails the unfinished batches, which may or may not be in the log. */
    void end(final Throwable cause)
    {
        final List<CompletableFuture<Long>> failed;
        final LogProducer open;
        synchronized (this)
        {
            if (end != null)
            {
                return;
            }
            end = cause;
            failed = List.copyOf(unfinished);
            open = producer;
            unfinished.clear();
            waiting.clear();
        }
        if (open != null)
        {
            // This may be an event loop, and each batch reports its own failure.
            open.abort();
        }
        failed.forEach(offset -> offset.completeExceptionally(cause));
    }
}
