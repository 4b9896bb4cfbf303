// SPDX-License-Identifier: Apache-2.0
package io.synod.topics;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;

import org.agrona.CloseHelper;

import io.synod.CommandHandler;
import io.synod.LogProducer;
import io.synod.LogTruncatedException;
import io.synod.OrderedLog;
import io.synod.ProducerOptions;
import io.synod.Start;
import io.synod.Subscription;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.topics.compaction.CompactedReader;
import io.synod.topics.compaction.Compaction;
import io.synod.topics.format.ProducerMark;
import io.synod.topics.format.RecordFormat;

/**
 * The {@link LogProducer}s that a {@link NumberedProducer} uses: one for each partition, all with the same name. One
 * thread at a time may use it, and any thread may close it.
 * <p>
 * Partition 0 arbitrates between instances of the application. Each instance first opens its producer on partition 0,
 * then looks up and opens the other partitions. Finally it reopens partition 0 with the same epoch, which fails if a
 * later instance has started. So a later instance always knows and fences every partition that an earlier one may use.
 */
final class PartitionProducers
{
    /** A long expiry, so that an idle partition does not forget the producer while other partitions are in use. */
    private static final ProducerOptions OPTIONS = ProducerOptions.defaults().withExpiry(Duration.ofDays(366));
    private static final long CLOSE_NS = TimeUnit.SECONDS.toNanos(30);

    /**
     * The producer of one partition. The log requires consecutive command numbers, so this class counts the commands
     * itself. The application's numbers, which may have gaps, are stored in a header.
     */
    static final class Partition
    {
        private volatile LogProducer producer;
        private long commands;
        private ProducerMark found = ProducerMark.NONE;
        private volatile CompletableFuture<Long> last = CompletableFuture.completedFuture(0L);

        /** The {@code synod.number} header of the last record that an earlier instance stored in this partition. */
        ProducerMark found()
        {
            return found;
        }

        /** The last append. If it succeeds, all earlier appends have succeeded too. */
        CompletableFuture<Long> last()
        {
            return last;
        }

        CompletableFuture<Long> append(final List<byte[]> records) throws InterruptedException
        {
            last = records.size() == 1 ?
                producer.append(commands + 1, records.get(0)) : producer.appendAll(commands + 1, records);
            commands += records.size();
            return last;
        }
    }

    private final Topic topic;
    private final String name;
    private final List<Partition> partitions = new CopyOnWriteArrayList<>();
    private final List<CompletableFuture<LogProducer>> openings = new CopyOnWriteArrayList<>();
    private volatile boolean isClosed;

    PartitionProducers(final Topic topic, final String name)
    {
        this.topic = topic;
        this.name = name;
    }

    List<Partition> all()
    {
        return partitions;
    }

    /** Opens the remaining partitions. No append may be in flight. After a failure, the caller must close this. */
    void openMissing() throws InterruptedException
    {
        final int known = partitions.size();
        if (known == 0)
        {
            add(open(0, OPTIONS));
        }
        else
        {
            confirm();
        }
        for (final CompletableFuture<LogProducer> opening : IntStream
            .range(partitions.size(), topic.allPartitions().length).mapToObj(each -> open(each, OPTIONS)).toList())
        {
            add(opening);
        }
        confirm();
        for (int partition = known; partition < partitions.size(); partition++)
        {
            partitions.get(partition).found = readLastMark(partition);
        }
    }

    private CompletableFuture<LogProducer> open(final int partition, final ProducerOptions options)
    {
        final CompletableFuture<LogProducer> opening = topic.partitionLog(partition).openProducer(name, options);
        openings.add(opening);
        if (isClosed)
        {
            abort();
        }
        return opening;
    }

    private void add(final CompletableFuture<LogProducer> opening) throws InterruptedException
    {
        final Partition partition = new Partition();
        partition.producer = await(opening);
        partition.commands = partition.producer.lastNumber();
        partitions.add(partition);
    }

    /** Reopens partition 0, and fails if another instance has opened it in the meantime. */
    private void confirm() throws InterruptedException
    {
        final Partition first = partitions.get(0);
        first.producer.close();
        first.producer = await(open(0, OPTIONS.withEpoch(first.producer.epoch())));
    }

    /**
     * Reads the {@code synod.number} header of the last record that was sent to the partition under this producer's
     * name. Returns {@link ProducerMark#NONE} if there is no such record, or it has been deleted.
     */
    private ProducerMark readLastMark(final int partition) throws InterruptedException
    {
        final Partition state = partitions.get(partition);
        if (state.commands == 0)
        {
            return ProducerMark.NONE;
        }
        // Find the last record by resending its number. A duplicate appends nothing and returns the record's sequence.
        final long sequence = await(state.producer.append(state.commands, new byte[0]));
        try
        {
            return read(partition, sequence).map(record -> ProducerMark.of(record)
                .filter(mark -> mark.partitions() <= partitions.size())
                .orElseThrow(() -> new IllegalArgumentException("it has no valid header " + ProducerMark.HEADER)))
                .orElse(ProducerMark.NONE);
        }
        catch (final LogTruncatedException ex)
        {
            return ProducerMark.NONE;
        }
        catch (final IllegalArgumentException ex)
        {
            throw new SynodException(Reason.REJECTED, "cannot " + action() + ", because its last record in " +
                "partition " + partition + " was not sent through Topic.openProducer: choose another name", ex);
        }
    }

    private Optional<RecordFormat> read(final int partition, final long sequence) throws InterruptedException
    {
        final OrderedLog log = topic.partitionLog(partition);
        final List<RecordFormat> records = new ArrayList<>();
        final CommandHandler handler = (read, timeNs, session, bytes, offset, length) ->
        {
            if (read == sequence)
            {
                records.add(RecordFormat.decode(bytes, offset, length));
            }
        };
        try (Subscription reader = log.subscribe(Start.sequence(sequence), handler))
        {
            if (reader.poll(1, Duration.ofSeconds(Failures.TIMEOUT_S)) == 0)
            {
                throw Failures.of(action(), new TimeoutException());
            }
        }
        catch (final LogTruncatedException ex)
        {
            if (!topic.isCompacted())
            {
                throw ex;
            }
            readCompacted(log, sequence, handler);
        }
        if (records.isEmpty())
        {
            if (Compaction.isStrictForProducers(topic.info().options()))
            {
                throw new SynodException(Reason.TRUNCATED, "cannot " + action() + ", because compaction has removed " +
                    "its last record in partition " + partition + ". Resent records would be stored again, and " +
                    "replace newer values. If it resends none, set " + Compaction.STRICT_PRODUCERS + "=false with " +
                    "'synod topic alter --compaction', and open the topic again");
            }
            System.getLogger("io.synod").log(Level.WARNING, "the producer '" + name + "' does not recognize resent " +
                "records in partition " + partition + " of the " + topic + ": compaction has removed its last one");
        }
        return records.stream().findFirst();
    }

    private void readCompacted(final OrderedLog log, final long sequence, final CommandHandler handler)
        throws InterruptedException
    {
        final long startNs = System.nanoTime();
        try (CompactedReader reader =
            new CompactedReader(log, CompactedReader.Settings.forSearch(1), sequence, sequence + 1, 0, handler))
        {
            while (reader.poll(1) == 0 && !reader.isDone())
            {
                if (Thread.interrupted())
                {
                    throw new InterruptedException();
                }
                if (System.nanoTime() - startNs > TimeUnit.SECONDS.toNanos(Failures.TIMEOUT_S))
                {
                    throw Failures.of(action(), new TimeoutException());
                }
                Subscription.awaitAny(List.of(reader), Duration.ofSeconds(1));
            }
        }
    }

    private <R> R await(final CompletableFuture<R> request) throws InterruptedException
    {
        return topic.await(() -> request, action());
    }

    private String action()
    {
        return "open the producer '" + name + "' of the " + topic;
    }

    /** Waits for each partition in turn. All keep sending meanwhile, so one deadline is enough for them. */
    void close()
    {
        isClosed = true;
        final long startNs = System.nanoTime();
        final List<AutoCloseable> steps = new ArrayList<>();
        for (final Partition partition : partitions)
        {
            steps.add(() ->
            {
                if (System.nanoTime() - startNs > CLOSE_NS && !partition.last.isDone())
                {
                    throw SynodException.unsafeToRetry(Reason.UNKNOWN_OUTCOME, "close could not store all records " +
                        "of the producer '" + name + "' in time: open it again, and resend them", null);
                }
                partition.producer.close();
            });
        }
        steps.add(this::abort);
        CloseHelper.closeAll(steps);
    }

    private void abort()
    {
        for (final CompletableFuture<LogProducer> opening : openings)
        {
            opening.completeExceptionally(new SynodException(Reason.CLOSED, "the producer was closed"));
            final Future<?> unused = opening.thenAccept(LogProducer::abort);
        }
    }
}
