// SPDX-License-Identifier: Apache-2.0
package io.synod.topics;

import java.time.Duration;
import java.time.Instant;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import org.agrona.DirectBuffer;
import org.agrona.collections.MutableLong;

import io.synod.CommandHandler;
import io.synod.LogTruncatedException;
import io.synod.OrderedLog;
import io.synod.Start;
import io.synod.Subscription;
import io.synod.support.Daemon;
import io.synod.topics.format.LargeRecord;

/**
 * Finds the first command that a deletion must keep. That is lower than the first record to keep if this or a following
 * record is a {@link LargeRecord} whose fragments start earlier.
 * <p>
 * Other producers can put any number of bytes before such a record's stub, but the time is bounded. So in a partition
 * with large records, the scan begins that long before the first record to keep, and follows each unfinished run of
 * fragments until it continues or is abandoned.
 */
final class TrimPoint implements CommandHandler
{
    /** Well above the 30 seconds after which a gateway gives up on a fragment or a stub. */
    private static final long MAX_GAP_NS = TimeUnit.MINUTES.toNanos(2);
    /** How far to read at least. The margin is for the records that other writers put before a stub. */
    private static final long SCAN_BYTES = 4L * LargeRecord.MAX_DISTANCE;
    private static final int POLL_LIMIT = 16;
    private static final int THREADS = 4;
    private static final ThreadPoolExecutor SCANS = new ThreadPoolExecutor(
        THREADS, THREADS, 1, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), new Daemon("synod-trim"));

    static
    {
        SCANS.allowCoreThreadTimeOut(true);
    }

    private final long wanted;
    /** The time of the latest fragment of each run that starts before the wanted record, and has no stub so far. */
    private final NavigableMap<Long, Long> unfinished = new TreeMap<>();
    private long first;
    private long scannedBytes;

    private TrimPoint(final long wanted)
    {
        this.wanted = wanted;
        first = wanted;
    }

    /** {@code wanted} is the first record to keep, and {@code end} is the log's end sequence. */
    static CompletableFuture<Long> find(
        final OrderedLog log, final long wanted, final long end, final boolean hasLargeRecords)
    {
        return CompletableFuture.supplyAsync(() -> new TrimPoint(wanted).search(log, end, hasLargeRecords), SCANS);
    }

    private long search(final OrderedLog log, final long end, final boolean hasLargeRecords)
    {
        long retained = 1;
        while (retained < wanted)
        {
            try
            {
                scan(log, hasLargeRecords ? Math.max(retained, startOfGap(log)) : wanted - 1, end);
                return unfinished.isEmpty() ? first : Math.min(first, unfinished.firstKey());
            }
            catch (final LogTruncatedException ex)
            {
                retained = Math.max(retained + 1, ex.firstSequence());
            }
        }
        // There is nothing left to keep before the wanted record.
        return wanted;
    }

    /** Finds the first command that is at most the longest gap older than the last one to delete. */
    private long startOfGap(final OrderedLog log)
    {
        final MutableLong lastNs = new MutableLong();
        final CommandHandler onLast = (sequence, timeNs, sessionId, buffer, offset, length) -> lastNs.set(timeNs);
        try (Subscription last = log.subscribe(Start.sequence(wanted - 1), onLast))
        {
            poll(last, 1);
        }
        try (Subscription byTime = log.subscribe(Start.time(Instant.EPOCH.plusNanos(lastNs.get() - MAX_GAP_NS)), this))
        {
            return byTime.nextSequence();
        }
    }

    private void scan(final OrderedLog log, final long from, final long end)
    {
        try (Subscription subscription = log.subscribe(Start.sequence(from), this))
        {
            while (subscription.nextSequence() < end &&
                (scannedBytes < SCAN_BYTES || unfinished.lowerKey(first) != null))
            {
                poll(subscription, POLL_LIMIT);
            }
        }
    }

    private static void poll(final Subscription subscription, final int limit)
    {
        try
        {
            if (subscription.poll(limit, Duration.ofSeconds(Failures.TIMEOUT_S)) == 0)
            {
                throw Failures.of("read the records that remain", new TimeoutException());
            }
        }
        catch (final InterruptedException ex)
        {
            throw Failures.of("read the records that remain", ex);
        }
    }

    /** Takes the log's time. A client's clock that is ahead would abandon a record that is still being written. */
    private void abandonRuns(final long nowNs)
    {
        unfinished.values().removeIf(lastNs -> nowNs - lastNs > MAX_GAP_NS);
    }

    @Override
    public void onCommand(
        final long sequence, final long timeNs, final long sessionId, final DirectBuffer buffer, final int offset,
        final int length)
    {
        final long run = LargeRecord.startOf(sequence, buffer, offset, length);
        final boolean isFragment = LargeRecord.isFragment(buffer, offset, length);
        abandonRuns(timeNs);
        // A fragment just before the wanted record counts too, because its stub may not have been appended yet.
        if (sequence >= (isFragment ? wanted - 1 : wanted))
        {
            first = Math.min(first, run);
            scannedBytes += length + OrderedLog.ATOMIC_COMMAND_OVERHEAD;
        }
        else if (isFragment)
        {
            unfinished.put(run, timeNs);
        }
        else
        {
            unfinished.remove(run);
        }
    }
}
