// SPDX-License-Identifier: Apache-2.0
package io.synod.topics;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import org.agrona.DirectBuffer;

import io.synod.CommandHandler;
import io.synod.LogTruncatedException;
import io.synod.OrderedLog;
import io.synod.Subscription;
import io.synod.support.Daemon;
import io.synod.topics.format.LargeRecord;

/**
 * Finds the first command that a deletion must keep. That is lower than the first record to keep if this or a following
 * record is a {@link LargeRecord} whose fragments start earlier.
 */
final class TrimPoint implements CommandHandler
{
    /** How far to read. The margin is for the records that other writers put before a stub. */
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
    private long first;
    private long scannedBytes;

    private TrimPoint(final long wanted)
    {
        this.wanted = wanted;
        first = wanted;
    }

    /** {@code wanted} is the first record to keep, and {@code end} is the log's end sequence. */
    static CompletableFuture<Long> find(final OrderedLog log, final long wanted, final long end)
    {
        return CompletableFuture.supplyAsync(() -> new TrimPoint(wanted).scan(log, end), SCANS);
    }

    private long scan(final OrderedLog log, final long end)
    {
        try (Subscription subscription = log.subscribe(Math.max(1, wanted - 1), this))
        {
            while (subscription.nextSequence() < end && scannedBytes < SCAN_BYTES)
            {
                if (subscription.poll(POLL_LIMIT, Duration.ofSeconds(Futures.TIMEOUT_S)) == 0)
                {
                    throw Futures.failure("read the records that remain", new TimeoutException());
                }
            }
            return first;
        }
        catch (final LogTruncatedException ex)
        {
            // There is nothing left to keep before the wanted record.
            return wanted;
        }
        catch (final InterruptedException ex)
        {
            throw Futures.failure("read the records that remain", ex);
        }
    }

    @Override
    public void onCommand(
        final long sequence, final long timeNs, final long sessionId, final DirectBuffer buffer, final int offset,
        final int length)
    {
        // A fragment just before the wanted record counts too, because its stub may not have been appended yet.
        if (sequence >= wanted || LargeRecord.isFragment(buffer, offset, length))
        {
            first = Math.min(first, LargeRecord.startOf(sequence, buffer, offset, length));
        }
        scannedBytes += length + OrderedLog.ATOMIC_COMMAND_OVERHEAD;
    }
}
