// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.backup;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

import io.synod.client.loop.LogRoute;
import io.synod.download.BackupClient;
import io.synod.support.Daemon;
import io.synod.topics.transactional.TransactionKeys;

/**
 * Keeps the logs that must end at the cut from being truncated beyond it before their turn comes. A busy state machine,
 * compaction and Kafka Streams would do that within seconds. One member holds each log, for as long as a thread of this
 * class keeps the connection alive, so a backup that is killed leaves nothing behind. The backup still checks each copy
 * against the cut, so a hold that fails is ignored.
 */
final class TruncationHolds implements AutoCloseable
{
    /** The most holds for logs without transactions. Each takes 64 KiB of a member's heap, and a file descriptor. */
    static final int MAX_OTHER_LOGS = 256;

    private static final long POLL_MS = 20;

    private record Hold(int member, BackupClient client)
    {
    }

    private final Integer preferred;
    /** By log id. Guarded by this object's monitor, as are the clients. */
    private final Map<Integer, Hold> holds = new HashMap<>();
    private final ScheduledExecutorService poller =
        Executors.newSingleThreadScheduledExecutor(new Daemon("synod-backup-holds"));
    private Future<?> polling;

    /** {@code preferred} is the member that the operator wants to copy from, or null. */
    TruncationHolds(final Integer preferred)
    {
        this.preferred = preferred;
    }

    /** Returns the logs to hold: all that have transactions, and the longest of the others that depend on the cut. */
    static List<SourceLog> select(final List<SourceLog> logs, final Function<SourceLog, SourceState> states)
    {
        if (!BackupCut.isNeededBy(logs) && !TransactionCut.isNeededBy(logs))
        {
            return List.of();
        }
        final Predicate<SourceLog> hasTransactions = log -> TransactionKeys.hasTransactions(log.options());
        final Stream<SourceLog> others = logs.stream().filter(hasTransactions.negate().and(SourceLog::dependsOnCut))
            .sorted(Comparator.comparingLong(log -> -states.apply(log).leastSlot())).limit(MAX_OTHER_LOGS);
        return Stream.concat(logs.stream().filter(hasTransactions), others).toList();
    }

    /** Holds the {@linkplain #select selected} logs. Returns once all holds are confirmed, or at the timeout. */
    void take(final List<SourceLog> logs, final SourceSurvey survey) throws InterruptedException
    {
        select(logs, survey::stateOf).forEach(log -> request(log, survey.stateOf(log).candidates()));
        final BooleanSupplier timeout = survey.timeout();
        while (!poll() && !timeout.getAsBoolean())
        {
            Thread.sleep(1);
        }
    }

    private synchronized void request(final SourceLog log, final List<Integer> candidates)
    {
        if (candidates.isEmpty() || holds.containsKey(log.id()))
        {
            return;
        }
        final int member = preferred != null && candidates.contains(preferred) ? preferred : candidates.get(0);
        try
        {
            holds.put(log.id(), new Hold(member, log.copiers().get().requestHold(member)));
        }
        catch (final LogRoute.Failure dropped)
        {
            return;
        }
        if (polling == null)
        {
            polling = poller.scheduleWithFixedDelay(this::poll, POLL_MS, POLL_MS, TimeUnit.MILLISECONDS);
        }
    }

    /** Returns whether all holds are confirmed. */
    private synchronized boolean poll()
    {
        boolean areConfirmed = true;
        for (final Hold hold : holds.values())
        {
            try
            {
                areConfirmed &= hold.client.pollHold();
            }
            catch (final RuntimeException ex)
            {
                // The other holds must continue. If this log is gone or passes the cut, its copy reports that.
            }
        }
        return areConfirmed;
    }

    /** The member to ask first for a copy: the one that holds the log, or else the preferred one; null for any. */
    synchronized Integer sourceOf(final SourceLog log)
    {
        return holds.containsKey(log.id()) ? Integer.valueOf(holds.get(log.id()).member) : preferred;
    }

    synchronized void release(final SourceLog log)
    {
        final Hold hold = holds.remove(log.id());
        if (hold != null)
        {
            hold.client.close();
        }
    }

    @Override
    public synchronized void close()
    {
        poller.shutdown();
        holds.values().forEach(hold -> hold.client.close());
        holds.clear();
    }
}
