// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.records;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

import io.netty.util.concurrent.DefaultThreadFactory;
import org.apache.kafka.common.requests.ListOffsetsRequest;

import io.synod.CommandHandler;
import io.synod.Subscription;
import io.synod.kafka.cluster.Leaders;
import io.synod.kafka.cluster.Partition;
import io.synod.topics.compaction.CompactedReader;
import io.synod.topics.compaction.Compaction;
import io.synod.topics.reading.PartitionSource;

/** Runs each {@link TimeLookup} on one of a few threads, with a time limit. */
final class TimeSearch implements AutoCloseable
{
    /** The time limit of a search, below clients' 30-second request timeout. A retry resumes the search. */
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(20);
    private static final int THREADS = 2;
    private static final int MAX_QUEUED = 4096;
    private static final CompactedReader.Settings PAGES = CompactedReader.Settings.forSearch(256 << 10);

    /**
     * What a client asks of a partition in one leader epoch.
     *
     * @param isAbandoned whether the client has gone, which ends the search.
     */
    record Query(Partition partition, int epoch, long timestampMs, BooleanSupplier isAbandoned)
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

    TimeSearch(final Leaders leaders, final TimeIndexes indexes)
    {
        this.leaders = leaders;
        this.indexes = indexes;
        threads.allowCoreThreadTimeOut(true);
    }

    /** Searches the records from {@code startSequence} to before {@code endSequence}. */
    CompletableFuture<TimeLookup.Found> find(
        final Query query, final long firstKept, final long startSequence, final long endSequence)
    {
        final long startNs = System.nanoTime();
        final Partition partition = query.partition;
        final TimeLookup lookup = new TimeLookup(indexes.of(partition.log(), query.epoch),
            new Source(partition, leaders, endSequence), firstKept, startSequence, endSequence,
            () -> System.nanoTime() - startNs > TIMEOUT_NS || query.isAbandoned.getAsBoolean());
        return CompletableFuture.supplyAsync(() -> query.timestampMs == ListOffsetsRequest.MAX_TIMESTAMP ?
            lookup.findHighest() : lookup.findFirst(query.timestampMs), threads);
    }

    @Override
    public void close()
    {
        threads.shutdownNow();
    }
}
