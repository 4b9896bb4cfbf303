// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.transactions;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;

import org.agrona.CloseHelper;
import org.apache.kafka.common.protocol.Errors;

import io.synod.Consistency;
import io.synod.LogInfo;
import io.synod.LogTruncatedException;
import io.synod.OrderedLog;
import io.synod.Start;
import io.synod.Subscription;
import io.synod.kafka.term.Term;
import io.synod.topics.compaction.CompactedStatus;
import io.synod.topics.compaction.Compaction;
import io.synod.topics.format.TransactionTag;
import io.synod.topics.transactional.UnmarkedTransactions;

/** Finds the transactions without a marker in one partition. Each run continues where the previous one has stopped. */
final class PartitionSearch
{
    private static final int POLL_LIMIT = 1024;
    /** Bounds how long a search delays the coordinator's requests. */
    private static final int POLLS_PER_STEP = 8;
    private static final Duration STEP_PAUSE = Duration.ofMillis(1);
    /** A search gives way to the other partitions after this many steps without progress. */
    private static final int MAX_IDLE_STEPS = 5000;

    private final Term term;
    private final UnmarkedTransactions unmarked = new UnmarkedTransactions();
    private long nextSequence;
    private Subscription subscription;
    private int idleSteps;

    PartitionSearch(final Term term, final long fromSequence)
    {
        this.term = term;
        nextSequence = fromSequence;
    }

    /** Where another search must start to find all that this one would. */
    long resumeSequence()
    {
        return unmarked.found().values().stream().findFirst().orElse(nextSequence);
    }

    /** Searches up to the partition's current end. */
    CompletableFuture<Set<TransactionTag>> run(final LogInfo info, final OrderedLog log)
    {
        return term.call(log::endSequence).thenCompose(end ->
        {
            if (log.logId() != info.id())
            {
                throw Errors.UNKNOWN_TOPIC_OR_PARTITION.exception();
            }
            return Compaction.isOn(info.options()) ? askMachine(log) : read(log, end);
        });
    }

    /** A compacted partition's journal may be truncated past an open transaction, but its state machine knows all. */
    private CompletableFuture<Set<TransactionTag>> askMachine(final OrderedLog log)
    {
        return term.call(() -> log.queryAsync(CompactedStatus.query(), Consistency.LINEARIZABLE))
            .thenApply(status -> CompactedStatus.decode(status).openTransactions().keySet());
    }

    private CompletableFuture<Set<TransactionTag>> read(final OrderedLog log, final long end)
    {
        final CompletableFuture<Void> result = new CompletableFuture<>();
        idleSteps = 0;
        step(log, end, result);
        return result.whenComplete((done, ex) -> close()).thenApply(done -> unmarked.found().keySet());
    }

    private void step(final OrderedLog log, final long end, final CompletableFuture<Void> result)
    {
        if (nextSequence >= end)
        {
            result.complete(null);
        }
        else if (idleSteps == MAX_IDLE_STEPS)
        {
            result.completeExceptionally(new TimeoutException("no replica supplies command " + nextSequence));
        }
        else
        {
            final Future<?> unused = term.sleep(STEP_PAUSE)
                .thenRun(() -> poll(log))
                .thenRun(() -> step(log, end, result))
                .handle((done, ex) -> ex == null || result.completeExceptionally(ex));
        }
    }

    private void poll(final OrderedLog log)
    {
        final long before = nextSequence;
        try
        {
            subscription = subscription != null ? subscription : log.subscribe(Start.sequence(nextSequence), unmarked);
            int polls = 0;
            while (polls < POLLS_PER_STEP && subscription.poll(POLL_LIMIT) > 0)
            {
                polls++;
            }
            nextSequence = subscription.nextSequence();
        }
        catch (final LogTruncatedException ex)
        {
            close();
            nextSequence = ex.firstSequence();
        }
        idleSteps = nextSequence == before ? idleSteps + 1 : 0;
    }

    void close()
    {
        CloseHelper.close(subscription);
        subscription = null;
    }
}
