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
import io.synod.kafka.protocol.Futures;
import io.synod.spi.PartitionMarks;
import io.synod.support.Daemon;

/**
 * Where partitions with large records start for Kafka clients. Retention can delete a record's first fragments and keep
 * the rest. The start is then after that record, so that a consumer that still needs it is out of range. Thread-safe.
 */
public final class Starts
{
    private static final int MAX_KNOWN = 8192;
    private static final int THREADS = 2;
    private static final long LEADER_SECONDS = 5;

    /** A cut changes the options. {@code stub} is 0 unless a fetch asks. */
    private record Question(int logId, LogOptions options, long from, long stub)
    {
    }

    private final NamedLogs logs;
    private final Function<LogInfo, LogOptions> options;
    private final Map<Question, CompletableFuture<LeadingParts>> known = new LinkedHashMap<>();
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
    public CompletableFuture<Long> of(final LogInfo log, final long firstKept)
    {
        return firstKept == 1 ? CompletableFuture.completedFuture(firstKept) : find(log, firstKept, 0);
    }

    /** Whether the partition starts after a stub that has lost a fragment. If not, an intact record precedes it. */
    public CompletableFuture<Boolean> isAfter(final LogInfo log, final long stubSequence)
    {
        return find(log, 1, stubSequence).thenApply(start -> start > stubSequence);
    }

    private synchronized CompletableFuture<Long> find(final LogInfo log, final long from, final long stub)
    {
        final Question question = new Question(log.id(), options.apply(log), from, stub);
        if (!new PartitionMarks(log.name(), question.options).hasLargeRecords())
        {
            return CompletableFuture.completedFuture(from);
        }
        if (known.size() > MAX_KNOWN)
        {
            known.remove(known.keySet().iterator().next());
        }
        return known.compute(question, (unused, old) -> old == null || isOutdated(old) ? read(log, from) : old)
            .thenApply(LeadingParts::start);
    }

    private static boolean isOutdated(final CompletableFuture<LeadingParts> parts)
    {
        return parts.isDone() && (parts.isCompletedExceptionally() || !parts.join().isFinal());
    }

    private CompletableFuture<LeadingParts> read(final LogInfo log, final long from)
    {
        return Futures.attempt(() -> logs.logAsync(log.name())).thenCompose(open -> open.endSequence()
            .orTimeout(LEADER_SECONDS, TimeUnit.SECONDS)
            .thenApplyAsync(end -> LeadingParts.read(open::subscribe, from, end), threads));
    }
}
