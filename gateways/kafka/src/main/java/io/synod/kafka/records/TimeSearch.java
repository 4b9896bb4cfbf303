// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.records;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

import io.netty.util.concurrent.DefaultThreadFactory;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.EpochClock;
import org.apache.kafka.common.protocol.Errors;

import io.synod.CommandHandler;
import io.synod.LogTruncatedException;
import io.synod.OrderedLog;
import io.synod.Start;
import io.synod.Subscription;

/**
 * Finds the first record whose timestamp is at or after a given time. The log is indexed by the time of storage, not by
 * the producers' timestamps. But a timestamp is at most an hour ahead of the time of storage, so the search starts an
 * hour before the given time and scans forward.
 */
final class TimeSearch implements AutoCloseable
{
    /** The result if no record matches. */
    static final Found NOTHING = new Found(-1, -1);

    /** The time limit of a search, below clients' 30-second request timeout. A retry resumes the search. */
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(20);
    private static final Duration POLL_TIMEOUT = Duration.ofMillis(100);
    private static final int POLL_LIMIT = 256;
    private static final int THREADS = 2;
    private static final int MAX_QUEUED = 4096;
    private static final int MAX_BOUNDS = 4096;

    record Found(long offset, long timestampMs)
    {
    }

    /** The progress of a search: every record before {@code sequence} has a timestamp below {@code timestampMs}. */
    private record Bound(long timestampMs, long sequence)
    {
    }

    /** The progress of the last search in each log, from which a later search can resume. */
    private final Map<OrderedLog, Bound> bounds = new ConcurrentHashMap<>();
    private final HighestTimestamps highest = new HighestTimestamps();
    private final EpochClock clock;
    private final ThreadPoolExecutor threads = new ThreadPoolExecutor(THREADS, THREADS, 1, TimeUnit.MINUTES,
        new LinkedBlockingQueue<>(MAX_QUEUED), new DefaultThreadFactory("synod-kafka-search", true));

    TimeSearch(final EpochClock clock)
    {
        this.clock = clock;
        threads.allowCoreThreadTimeOut(true);
    }

    /**
     * Searches the records from {@code startSequence} to before {@code endSequence}.
     *
     * @param isAbandoned whether the client has gone, which ends the search.
     */
    CompletableFuture<Found> find(
        final OrderedLog log, final long timestampMs, final long startSequence, final long endSequence,
        final BooleanSupplier isAbandoned)
    {
        final Scan scan = new Scan(timestampMs, startSequence, endSequence, isAbandoned);
        return CompletableFuture.supplyAsync(() -> search(log, scan), threads);
    }

    /** Finds the first record with the highest timestamp, from {@code firstSequence} to before {@code endSequence}. */
    CompletableFuture<Found> findHighest(
        final OrderedLog log, final long firstSequence, final long endSequence, final BooleanSupplier isAbandoned)
    {
        final long startNs = System.nanoTime();
        return CompletableFuture.supplyAsync(() -> highest.find(log, firstSequence, endSequence,
            () -> System.nanoTime() - startNs > TIMEOUT_NS || isAbandoned.getAsBoolean()), threads);
    }

    private Found search(final OrderedLog log, final Scan scan)
    {
        scan.checkTime();
        try (Subscription subscription = subscribe(log, scan))
        {
            try
            {
                while (scan.found.equals(NOTHING) && subscription.nextSequence() < scan.endSequence)
                {
                    scan.checkTime();
                    subscription.poll(POLL_LIMIT, POLL_TIMEOUT);
                }
                return scan.found;
            }
            finally
            {
                remember(log, new Bound(scan.timestampMs, scan.found.equals(NOTHING) ?
                    Math.min(scan.endSequence, subscription.nextSequence()) : scan.found.offset + 1));
            }
        }
        catch (final LogTruncatedException ex)
        {
            remember(log, new Bound(scan.timestampMs, ex.firstSequence()));
            return scan.found.equals(NOTHING) ? search(log, scan) : scan.found;
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
            throw Errors.NOT_LEADER_OR_FOLLOWER.exception();
        }
    }

    private Subscription subscribe(final OrderedLog log, final Scan scan)
    {
        // Treat a time in the future as the present, because a subscription from a future time would wait for new
        // commands.
        final long fromMs = Math.min(scan.timestampMs, clock.time()) - BatchParser.MAX_TIMESTAMP_LEAD_MS;
        final Subscription byTime = log.subscribe(Start.time(Instant.ofEpochMilli(Math.max(0, fromMs))), scan);
        final Bound bound = bounds.get(log);
        if (bound == null || bound.timestampMs > scan.timestampMs || bound.sequence <= byTime.nextSequence())
        {
            return byTime;
        }
        byTime.close();
        return log.subscribe(bound.sequence, scan);
    }

    private void remember(final OrderedLog log, final Bound bound)
    {
        if (bounds.size() >= MAX_BOUNDS)
        {
            bounds.clear();
        }
        bounds.put(log, bound);
    }

    @Override
    public void close()
    {
        threads.shutdownNow();
    }

    private static final class Scan implements CommandHandler
    {
        final long startNs = System.nanoTime();
        final long timestampMs;
        final long startSequence;
        final long endSequence;
        final BooleanSupplier isAbandoned;
        Found found = NOTHING;

        Scan(
            final long timestampMs, final long startSequence, final long endSequence, final BooleanSupplier isAbandoned)
        {
            this.startSequence = startSequence;
            this.isAbandoned = isAbandoned;
            this.timestampMs = timestampMs;
            this.endSequence = endSequence;
        }

        void checkTime()
        {
            if (System.nanoTime() - startNs > TIMEOUT_NS || isAbandoned.getAsBoolean())
            {
                throw Errors.REQUEST_TIMED_OUT.exception();
            }
        }

        @Override
        public void onCommand(
            final long sequence, final long timeNs, final long sessionId, final DirectBuffer buffer, final int offset,
            final int length)
        {
            if (found.equals(NOTHING) && sequence >= startSequence)
            {
                final long recordMs = RecordMapping.timestampOf(sequence, timeNs, buffer, offset, length);
                found = recordMs >= timestampMs ? new Found(sequence - 1, recordMs) : NOTHING;
            }
        }
    }
}
