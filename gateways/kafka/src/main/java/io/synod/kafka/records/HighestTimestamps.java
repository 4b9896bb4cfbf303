// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.records;

import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.function.BooleanSupplier;

import org.agrona.DirectBuffer;
import org.apache.kafka.common.protocol.Errors;

import io.synod.CommandHandler;
import io.synod.LogTruncatedException;
import io.synod.OrderedLog;
import io.synod.Subscription;

/**
 * Finds the record with the highest timestamp in a partition. The first search reads the whole partition. Later ones,
 * including the retry after a timeout, continue where the last one ended. Thread-safe; blocks.
 */
final class HighestTimestamps
{
    private static final Duration POLL_TIMEOUT = Duration.ofMillis(100);
    private static final int POLL_LIMIT = 256;

    /** The best record before {@code nextSequence}. */
    private record Progress(TimeSearch.Found best, long nextSequence)
    {
    }

    private final Map<OrderedLog, Progress> progress = Collections.synchronizedMap(new WeakHashMap<>());

    TimeSearch.Found find(
        final OrderedLog log, final long firstSequence, final long endSequence, final BooleanSupplier isOver)
    {
        final Progress known = progress.get(log);
        final boolean isRetained = known != null && known.best.offset() + 1 >= firstSequence;
        final Scan scan = new Scan(isRetained ? known.best : TimeSearch.NOTHING);
        try (Subscription subscription = log.subscribe(isRetained ? known.nextSequence : firstSequence, scan))
        {
            while (subscription.nextSequence() < endSequence)
            {
                if (isOver.getAsBoolean())
                {
                    throw Errors.REQUEST_TIMED_OUT.exception();
                }
                subscription.poll(POLL_LIMIT, POLL_TIMEOUT);
                progress.put(log, new Progress(scan.best, subscription.nextSequence()));
            }
            return scan.best;
        }
        catch (final LogTruncatedException ex)
        {
            progress.remove(log);
            return find(log, ex.firstSequence(), endSequence, isOver);
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
            throw Errors.NOT_LEADER_OR_FOLLOWER.exception();
        }
    }

    private static final class Scan implements CommandHandler
    {
        TimeSearch.Found best;

        Scan(final TimeSearch.Found best)
        {
            this.best = best;
        }

        @Override
        public void onCommand(
            final long sequence, final long timeNs, final long sessionId, final DirectBuffer buffer, final int offset,
            final int length)
        {
            final long recordMs = RecordMapping.timestampOf(sequence, timeNs, buffer, offset, length);
            best = recordMs > best.timestampMs() ? new TimeSearch.Found(sequence - 1, recordMs) : best;
        }
    }
}
