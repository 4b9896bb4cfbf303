// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.compaction;

import java.util.concurrent.CompletableFuture;

import io.synod.Consistency;
import io.synod.LogPosition;
import io.synod.OrderedLog;
import io.synod.PositionException;
import io.synod.spi.PositionChecks;

/** Finds positions among the records of a compacted partition, with queries. Nothing blocks. */
public final class CompactedSearch
{
    private static final long NO_RECORD = -1;

    /** A record; or, with the time {@link #NO_RECORD}, an open transaction or the end of the searched range. */
    private record Found(long sequence, long timeNs)
    {
    }

    private final OrderedLog log;
    private final long timeNs;
    private final long limitSequence;

    private CompactedSearch(final OrderedLog log, final long timeNs, final long limitSequence)
    {
        this.log = log;
        this.timeNs = timeNs;
        this.limitSequence = limitSequence;
    }

    public static CompletableFuture<CompactedStatus> status(final OrderedLog log, final Consistency consistency)
    {
        return log.queryAsync(CompactedStatus.query(), consistency).thenApply(CompactedStatus::decode);
    }

    /** Finds the first record that was stored at or after a time. It does not look beyond an open transaction. */
    public static CompletableFuture<Long> firstAt(final OrderedLog log, final long timeNs)
    {
        return status(log, Consistency.LINEARIZABLE).thenCompose(status ->
            new CompactedSearch(log, timeNs, status.endSequence()).search(1, status.endSequence()))
            .thenApply(Found::sequence);
    }

    /**
     * Fails with {@link PositionException} if a restore has replaced records before a position, which are then later
     * than its time. Compaction may have removed the one record that {@link PositionChecks} would compare.
     */
    public static CompletableFuture<Void> check(final OrderedLog log, final LogPosition position)
    {
        if (position.timeNs() == LogPosition.UNKNOWN_TIME)
        {
            return CompletableFuture.completedFuture(null);
        }
        return new CompactedSearch(log, position.timeNs() + 1, position.nextSequence())
            .search(1, position.nextSequence()).thenAccept(found ->
            {
                if (found.timeNs > position.timeNs())
                {
                    throw PositionChecks.afterOtherCommand(position, found.timeNs);
                }
            });
    }

    /** All records before {@code low} are too early, and the first one from {@code high} on is not. */
    private CompletableFuture<Found> search(final long low, final long high)
    {
        if (low >= high)
        {
            return firstFrom(low);
        }
        final long middle = (low + high) >>> 1;
        return firstFrom(middle).thenCompose(found ->
            found.timeNs != NO_RECORD && found.timeNs < timeNs ? search(found.sequence + 1, high) :
                search(low, middle));
    }

    private CompletableFuture<Found> firstFrom(final long sequence)
    {
        final Found end = new Found(limitSequence, NO_RECORD);
        if (sequence >= limitSequence)
        {
            return CompletableFuture.completedFuture(end);
        }
        return log.queryAsync(CompactedPage.query(sequence, 0, 1), Consistency.LINEARIZABLE).thenCompose(response ->
        {
            final CompactedPage page = CompactedPage.decode(response);
            if (page.records().isEmpty() && !page.isHeld() && page.nextSequence() > sequence)
            {
                return firstFrom(page.nextSequence());
            }
            final Found found = page.records().stream().map(part -> new Found(part.sequence(), part.timeNs()))
                .findFirst().orElse(new Found(page.nextSequence(), NO_RECORD));
            return CompletableFuture.completedFuture(found.sequence < limitSequence ? found : end);
        });
    }
}
