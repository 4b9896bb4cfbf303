// SPDX-License-Identifier: Apache-2.0
package io.synod.topics;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;

import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.spi.CommandTracker;
import io.synod.support.Causes;
import io.synod.topics.PartitionProducers.Partition;
import io.synod.topics.format.ProducerMark;
import io.synod.topics.format.RecordFormat;

/**
 * Sends records to a topic under a stable name, so that an application can safely resend them after its own crash.
 * Open it with {@link Topic#openProducer}.
 * <p>
 * <b>Numbers.</b> The application gives each record a number, such as a line of a file or the id of a row. Numbers must
 * rise, and may have gaps. After a restart, the application sends again from its first unacknowledged record, or from
 * any earlier one. Each record is then in the topic once, also if partitions were added meanwhile. A number must always
 * identify the same record. A duplicate is detected unless retention has deleted the original, or the name has been
 * unused for 366 days.
 * <p>
 * <b>Failures.</b> The producer resends automatically after a failover. If the codec fails, the future fails with
 * {@link IllegalArgumentException}, and nothing is sent; the thread's later sends fail too, until the application has
 * read one of their futures. Any other failure ends the producer: all later sends fail too. Close it, open a new
 * producer with the same name, and resend. The reason {@link Reason#PRODUCER_FENCED} means that another instance has
 * opened the name.
 * <p>
 * Any thread may call these methods, but the calls must be made in ascending order of the numbers. Timeouts and
 * callbacks are as for {@link Producer}.
 *
 * @param <T> the type of the values.
 */
public final class NumberedProducer<T> implements AutoCloseable
{
    private final Topic topic;
    private final Producer<T> encoder;
    private final PartitionProducers partitions;
    /** Tracks the records that never reach a partition. */
    private final CommandTracker unsent;
    private final AtomicReference<SynodException> failure = new AtomicReference<>();
    /** Guards the fields below, and the order of the appends. */
    private final ReentrantLock lock = new ReentrantLock();
    /** The {@code synod.number} header with the highest number that this or an earlier instance has sent. */
    private ProducerMark highest;
    private long lastNumber;

    private NumberedProducer(final Topic topic, final Producer<T> encoder, final PartitionProducers partitions)
    {
        this.topic = topic;
        this.encoder = encoder;
        this.partitions = partitions;
        unsent = topic.trackerOf(0);
        highest = partitions.all().stream().map(Partition::found).max(Comparator.comparingLong(ProducerMark::number))
            .orElseThrow();
    }

    static <T> NumberedProducer<T> open(final Topic topic, final String name, final Producer<T> encoder)
        throws InterruptedException
    {
        // Check the right to read now. It is needed to find an earlier instance's last records, so a missing right
        // would otherwise be noticed only after the application's first restart.
        topic.await(topic.partitionLog(0)::endSequence, "read the " + topic + " for a numbered producer");
        final PartitionProducers partitions = new PartitionProducers(topic, name);
        try
        {
            partitions.openMissing();
        }
        catch (final InterruptedException | RuntimeException | Error ex)
        {
            partitions.close();
            throw ex;
        }
        return new NumberedProducer<>(topic, encoder, partitions);
    }

    /**
     * Sends a record, unless the topic already contains it. The record gains the header {@code synod.number}. The first
     * call that uses newly added partitions blocks until all earlier records are acknowledged.
     *
     * @param number positive, with at most 18 digits, and higher than in the previous call.
     * @return a future that completes when the record is committed; with an empty result if it was a duplicate.
     * @throws IllegalArgumentException if the number is invalid.
     * @throws InterruptedException if this thread is interrupted while it waits. The record is not sent.
     */
    public CompletableFuture<Optional<RecordId>> send(final long number, final ProducerRecord<T> record)
        throws InterruptedException
    {
        return sendAll(number, List.of(record));
    }

    /**
     * Like {@link #send}, for several records that are stored atomically as by {@link Producer#sendAll}. They share one
     * number, and the result identifies the first record.
     *
     * @throws InterruptedException if this thread is interrupted while it waits. The records are not sent.
     */
    public CompletableFuture<Optional<RecordId>> sendAll(final long number, final List<ProducerRecord<T>> records)
        throws InterruptedException
    {
        ProducerRecord.requireOnePartition(records);
        lock.lockInterruptibly();
        try
        {
            if (number <= lastNumber || number > ProducerMark.MAX_NUMBER)
            {
                throw new IllegalArgumentException("number=" + number + " must be above " + lastNumber + ", with at " +
                    "most 18 digits: the numbers of an open producer must rise");
            }
            if (failure.get() != null)
            {
                return CompletableFuture.failedFuture(failure.get());
            }
            final Optional<CompletableFuture<Optional<RecordId>>> refused = unsent.refuseAfterGap();
            return refused.isPresent() ? refused.get() : sendInOrder(number, records);
        }
        finally
        {
            lock.unlock();
        }
    }

    private CompletableFuture<Optional<RecordId>> sendInOrder(final long number, final List<ProducerRecord<T>> records)
        throws InterruptedException
    {
        try
        {
            records.get(0).partition().ifPresent(topic::checked);
            final ProducerMark mark = markOf(number);
            final int partition = partitionOf(records.get(0), mark);
            final Partition target = partitions.all().get(partition);
            final boolean isDuplicate = number < mark.since() || number <= target.found().number();
            final CompletableFuture<Optional<RecordId>> sent = isDuplicate ?
                CompletableFuture.completedFuture(Optional.empty()) :
                CommandTracker.translate(target.append(commandsOf(records, mark)),
                first -> Optional.of(new RecordId(partition, first)), this::fail);
            lastNumber = number;
            highest = number > highest.number() ? mark : highest;
            return sent;
        }
        catch (final IllegalArgumentException ex)
        {
            return Producer.unencoded(unsent, ex);
        }
        catch (final SynodException ex)
        {
            return unsent.refuse((RuntimeException)fail(ex));
        }
    }

    /**
     * Returns the mark (the {@code synod.number} header) for a record, which includes the partition count to hash with.
     * A number that may have been sent before must go to the same partition again. New numbers start to use added
     * partitions only when all earlier numbers are stored. So every number that may be resent uses the partition count
     * in {@link #highest}.
     */
    private ProducerMark markOf(final long number) throws InterruptedException
    {
        if (number <= highest.number() || topic.partitions() == highest.partitions())
        {
            topic.known().requireComplete();
            return new ProducerMark(number, highest.partitions(), highest.since());
        }
        try
        {
            for (final Partition partition : partitions.all())
            {
                partition.last().get();
            }
        }
        catch (final ExecutionException ex)
        {
            throw Failures.of("send to the " + topic + " after an earlier failure", ex);
        }
        if (partitions.all().size() < topic.partitions())
        {
            openAdded();
        }
        return new ProducerMark(number, partitions.all().size(), number);
    }

    private void openAdded() throws InterruptedException
    {
        try
        {
            partitions.openMissing();
        }
        catch (final InterruptedException ex)
        {
            fail(new SynodException(Reason.INTERRUPTED, "interrupted while opening added partitions", ex));
            throw ex;
        }
    }

    private int partitionOf(final ProducerRecord<T> record, final ProducerMark mark)
    {
        if (record.partition().orElse(0) >= partitions.all().size())
        {
            throw new IllegalArgumentException("number " + mark.number() + " was in use before partition " +
                record.partition().getAsInt() + " was added: a number must always stand for the same record");
        }
        // Hash the number, because the application's numbers may all be multiples of the partition count.
        return record.partition().orElseGet(() -> Murmur2.partitionOf(
            record.key() != null ? record.key() : RecordFormat.utf8(Long.toString(mark.number())), mark.partitions()));
    }

    private List<byte[]> commandsOf(final List<ProducerRecord<T>> records, final ProducerMark mark)
    {
        final RecordFormat.Field header = mark.toHeader();
        final List<byte[]> commands = new ArrayList<>(records.size());
        records.forEach(record -> commands.add(encoder.commandOf(record.withOnly(header))));
        return commands;
    }

    /** Makes later sends fail, and returns the exception for this one. */
    private Throwable fail(final Throwable thrown)
    {
        final Throwable cause = Causes.unwrapAll(thrown);
        final Throwable explained = cause instanceof SynodException ended ? topic.explained(ended) : cause;
        failure.compareAndSet(null,
            Failures.ofUnseen("send to the " + topic + " after an earlier failure", explained));
        return explained;
    }

    /**
     * Waits for the queued records as {@link io.synod.OrderedLog#close} does, and releases the connections.
     *
     * @throws SynodException if records were not stored, unless the application learns of that from their futures. The
     *     producer is closed nevertheless.
     */
    @Override
    public void close()
    {
        failure.compareAndSet(null, new SynodException(Reason.CLOSED, "the producer was closed"));
        partitions.close();
    }
}
