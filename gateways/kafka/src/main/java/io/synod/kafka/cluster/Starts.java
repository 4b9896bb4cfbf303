// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.cluster;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

import io.synod.LogInfo;
import io.synod.LogOptions;
import io.synod.NamedLogs;
import io.synod.Start;
import io.synod.spi.PartitionMarks;
import io.synod.support.Daemon;
import io.synod.support.Futures;
import io.synod.topics.format.LargeRecord;

/**
 * Where partitions with large records start for Kafka clients. Retention can delete a record's first fragments and keep
 * the rest. The start is then after that record, so that a consumer that still needs it is out of range. Thread-safe.
 */
public final class Starts
{
    private static final int MAX_KNOWN = 8192;
    private static final int THREADS = 2;
    private static final long LEADER_SECONDS = 5;
    private static final long UNMARKED_SECONDS = 2;
    /** How many bytes of intact records a search passes in a marked partition. A fetch finds any later stub. */
    private static final long LOOKAHEAD_BYTES = 4L * LargeRecord.MAX_DISTANCE;

    /** A log in one leader epoch. Another epoch can have other commands at the same sequences. */
    private record Key(int logId, int epoch)
    {
    }

    /** A restore or a recovery changes the options before it has an epoch. */
    private record Question(int logId, LogOptions options, long from)
    {
    }

    private final NamedLogs logs;
    private final Function<LogInfo, LogOptions> options;
    private final Map<Question, CompletableFuture<LeadingParts>> known = new LinkedHashMap<>();
    /** The sequence after the last stub whose fragments a fetch has missed. If that is forgotten, one fails again. */
    private final Map<Key, Long> fetched = new LinkedHashMap<>();
    /** Needs no closing, because its threads end when they are idle. */
    private final ThreadPoolExecutor threads = new ThreadPoolExecutor(
        THREADS, THREADS, 1, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), new Daemon("synod-kafka-start"));

    Starts(final NamedLogs logs, final Function<LogInfo, LogOptions> options)
    {
        this.logs = logs;
        this.options = options;
        threads.allowCoreThreadTimeOut(true);
    }

    /** Returns the start sequence of a partition that is not compacted, given its first retained one. */
    public synchronized CompletableFuture<Long> of(final LogInfo log, final int epoch, final long firstKept)
    {
        final long least = fetched.getOrDefault(new Key(log.id(), epoch), 1L);
        return firstKept == 1 ? CompletableFuture.completedFuture(least) :
            find(log, firstKept).thenApply(start -> Math.max(start, least));
    }

    /** Moves the start past a stub that has lost a fragment, so that a consumer's reset does not lead there again. */
    public synchronized void onLargeDeleted(final LogInfo log, final int epoch, final long stubSequence)
    {
        limit(fetched);
        fetched.merge(new Key(log.id(), epoch), stubSequence + 1, Math::max);
    }

    private CompletableFuture<Long> find(final LogInfo log, final long from)
    {
        final Question question = new Question(log.id(), options.apply(log), from);
        final boolean isMarked = new PartitionMarks(log.name(), question.options).hasLargeRecords();
        limit(known);
        final CompletableFuture<Long> start = known.compute(question,
            (unused, old) -> old == null || isOutdated(old) ? read(log, from, isMarked ? LOOKAHEAD_BYTES : 0) : old)
            .thenApply(LeadingParts::start);
        // Large records without the mark are rare, so such a partition does not wait long for an answer.
        return isMarked ? start : start.orTimeout(UNMARKED_SECONDS, TimeUnit.SECONDS).exceptionally(ex -> from);
    }

    private static void limit(final Map<?, ?> map)
    {
        if (map.size() > MAX_KNOWN)
        {
            map.remove(map.keySet().iterator().next());
        }
    }

    private static boolean isOutdated(final CompletableFuture<LeadingParts> parts)
    {
        return parts.isDone() && (parts.isCompletedExceptionally() || !parts.join().isFinal());
    }

    private CompletableFuture<LeadingParts> read(final LogInfo log, final long from, final long lookaheadBytes)
    {
        return Futures.attempt(() -> logs.logAsync(log.name())).thenCompose(open -> open.endSequence()
            .orTimeout(LEADER_SECONDS, TimeUnit.SECONDS)
            .thenApplyAsync(end -> LeadingParts.read(
                (sequence, handler) -> open.subscribe(Start.sequence(sequence), handler), from, end, lookaheadBytes),
                threads));
    }
}
