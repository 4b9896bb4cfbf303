// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.records;

import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

import io.netty.util.concurrent.DefaultThreadFactory;
import org.apache.kafka.common.requests.ListOffsetsRequest;

import io.synod.CommandHandler;
import io.synod.Start;
import io.synod.Subscription;
import io.synod.kafka.cluster.Leaders;
import io.synod.kafka.cluster.Partition;
import io.synod.support.BackgroundLog;
import io.synod.topics.compaction.CompactedReader;
import io.synod.topics.compaction.Compaction;
import io.synod.topics.reading.PartitionSource;

/** Runs each {@link TimeLookup} on one of a few threads, with a time limit. */
final class TimeSearch implements AutoCloseable
{
    /** The time limit of a search, below clients' 30-second request timeout. A retry resumes the search. */
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(20);
    /** How long a request may read old gaps. It includes the time in the queue, so many partitions take no longer. */
    private static final long OLD_GAPS_NS = TimeUnit.SECONDS.toNanos(2);
    private static final long WARNING_INTERVAL_NS = TimeUnit.MINUTES.toNanos(1);
    private static final int THREADS = 2;
    private static final int MAX_QUEUED = 4096;
    private static final CompactedReader.Settings PAGES = CompactedReader.Settings.forSearch(256 << 10);

    /**
     * What a client asks of a partition in one leader epoch.
     *
     * @param isAbandoned whether the client has gone, which ends the search.
     */
    record Query(Partition partition, int epoch, long timestampMs, TimestampLead lead, BooleanSupplier isAbandoned)
    {
    }

    /** A compacted partition is read only in pages. */
    private record Source(Partition partition, Leaders leaders, long endSequence) implements PartitionSource
    {
        @Override
        public Subscription subscribe(final long sequence, final CommandHandler handler)
        {
            return PartitionSubscription.open(partition, leaders.localJournal(partition.info()), sequence, handler);
        }

        @Override
        public boolean isCompacted()
        {
            return Compaction.isOn(partition.info().options());
        }

        @Override
        public long journalStart()
        {
            return endSequence;
        }

        @Override
        public CompactedReader openPages(final long sequence, final long limitSequence, final CommandHandler handler)
        {
            return new CompactedReader(partition.log(), PAGES, sequence, limitSequence, 0, handler)
                .includeUncommitted();
        }
    }

    private final Leaders leaders;
    private final TimeIndexes indexes;
    private final ThreadPoolExecutor threads = new ThreadPoolExecutor(THREADS, THREADS, 1, TimeUnit.MINUTES,
        new LinkedBlockingQueue<>(MAX_QUEUED), new DefaultThreadFactory("synod-kafka-search", true));
    private volatile long warnedNs = System.nanoTime() - WARNING_INTERVAL_NS;

    TimeSearch(final Leaders leaders, final TimeIndexes indexes)
    {
        this.leaders = leaders;
        this.indexes = indexes;
        threads.allowCoreThreadTimeOut(true);
    }

    /** Searches the records from {@code startSequence} to before {@code endSequence}. */
    CompletableFuture<TimeLookup.Found> find(final Query query, final long startSequence, final long endSequence)
    {
        final long startNs = System.nanoTime();
        final Partition partition = query.partition;
        final TimeLookup lookup = new TimeLookup(indexes.of(partition.log(), query.epoch),
            new Source(partition, leaders, endSequence), startSequence, endSequence,
            () -> System.nanoTime() - startNs > TIMEOUT_NS || query.isAbandoned.getAsBoolean());
        return CompletableFuture.supplyAsync(() -> query.timestampMs == ListOffsetsRequest.MAX_TIMESTAMP ?
            lookup.findHighest() : findFirst(lookup, query, startNs), threads);
    }

    private TimeLookup.Found findFirst(final TimeLookup lookup, final Query query, final long startNs)
    {
        final TimeLookup.Found found = lookup.findFirst(
            query.timestampMs, () -> earliestSequence(query), () -> System.nanoTime() - startNs > OLD_GAPS_NS);
        if (lookup.hasSkipped() && System.nanoTime() - warnedNs >= WARNING_INTERVAL_NS)
        {
            warnedNs = System.nanoTime();
            BackgroundLog.warn("a search by time has not read all old records of " + query.partition.info().name() +
                ". If their timestamps can be over " + query.lead.ms() + " ms ahead of their time of storage, it may " +
                "have missed one: raise the topic's " + TimestampLead.CONFIG + ", and search again");
        }
        return found;
    }

    /** Finds the first command that was stored late enough to have the wanted timestamp. It blocks. */
    private long earliestSequence(final Query query)
    {
        // Treat a time in the future as the present, because a subscription from a future time waits for new commands.
        final long fromMs = query.lead.earliestStorageMs(Math.min(query.timestampMs, leaders.currentTimeMs()));
        if (fromMs <= 0)
        {
            return 1;
        }
        try (Subscription byTime = query.partition.log().subscribe(
            Start.time(Instant.ofEpochMilli(fromMs)), (sequence, timeNs, sessionId, buffer, offset, length) -> {}))
        {
            return byTime.nextSequence();
        }
    }

    @Override
    public void close()
    {
        threads.shutdownNow();
    }
}
