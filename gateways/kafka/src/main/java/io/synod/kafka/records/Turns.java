// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.records;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Supplier;

import io.synod.support.Futures;

/**
 * Decides when the batches of one partition may start, in the order of their arrival. Each writer has its own session,
 * and the log interleaves the entries of different sessions. So a batch of several entries stays contiguous only if no
 * other writer has a batch in flight. The number of busy writers is limited too, because a log's sessions are.
 * Thread-safe.
 */
final class Turns
{
    private record Turn(
        long writerId, boolean isSplit, boolean isLarge, Supplier<CompletableFuture<Long>> start,
        CompletableFuture<Long> result)
    {
    }

    private final int maxBusyWriters;
    private final Queue<Turn> waiting = new ArrayDeque<>();
    /** The number of batches in flight, by writer. */
    private final Map<Long, Integer> busy = new HashMap<>();
    private int splitInFlight;
    /** A batch with a large record runs alone: it reaches its writer late, so the writer's next one must wait. */
    private boolean isLargeInFlight;
    /** Whether a thread is starting batches. Only one does, so that they start in order. */
    private boolean isStarting;
    /** When a batch last finished, or arrived at the idle partition. */
    private long progressNs;
    /** The error for all but one batch at a time, from {@link #shed} until a batch is stored; otherwise null. */
    private Throwable refusal;

    Turns(final int maxBusyWriters)
    {
        this.maxBusyWriters = maxBusyWriters;
    }

    /** Queues a batch. The caller must call {@link #startReady} afterwards. */
    synchronized CompletableFuture<Long> add(
        final long writerId, final Batch batch, final Supplier<CompletableFuture<Long>> start)
    {
        if (isIdle())
        {
            progressNs = System.nanoTime();
        }
        else if (refusal != null)
        {
            return CompletableFuture.failedFuture(refusal);
        }
        final Turn turn =
            new Turn(writerId, batch.isSplit(), !batch.large().isEmpty(), start, new CompletableFuture<>());
        waiting.add(turn);
        return turn.result;
    }

    synchronized boolean isBusy(final long writerId)
    {
        return busy.containsKey(writerId);
    }

    synchronized boolean isIdle()
    {
        return busy.isEmpty() && waiting.isEmpty();
    }

    /** Whether no batch has finished for this long. */
    synchronized boolean isQuietFor(final long durationNs)
    {
        return System.nanoTime() - progressNs > durationNs;
    }

    /** Fails the waiting batches, and from now on accepts only one at a time, until the partition stores one. */
    void shed(final Throwable error)
    {
        final List<Turn> failed;
        synchronized (this)
        {
            refusal = error;
            failed = List.copyOf(waiting);
            waiting.clear();
        }
        failed.forEach(turn -> turn.result.completeExceptionally(error));
    }

    private synchronized void onStored()
    {
        refusal = null;
    }

    /** Starts the batches whose turn has come. It calls them without a lock, because writers have their own. */
    void startReady()
    {
        synchronized (this)
        {
            if (isStarting)
            {
                return;
            }
            isStarting = true;
        }
        for (Turn turn = next(); turn != null; turn = next())
        {
            start(turn);
        }
    }

    private synchronized Turn next()
    {
        isStarting = !waiting.isEmpty() && mayStart(waiting.peek());
        if (!isStarting)
        {
            return null;
        }
        final Turn turn = waiting.remove();
        busy.merge(turn.writerId, 1, Integer::sum);
        splitInFlight += turn.isSplit ? 1 : 0;
        isLargeInFlight = turn.isLarge;
        return turn;
    }

    private boolean mayStart(final Turn turn)
    {
        if (turn.isLarge || isLargeInFlight)
        {
            return busy.isEmpty();
        }
        final int others = busy.size() - (busy.containsKey(turn.writerId) ? 1 : 0);
        return others == 0 || (!turn.isSplit && splitInFlight == 0 && others < maxBusyWriters);
    }

    private void start(final Turn turn)
    {
        final Future<?> unused = Futures.attempt(turn.start).whenComplete((offset, ex) ->
        {
            if (ex == null)
            {
                onStored();
                turn.result.complete(offset);
            }
            else
            {
                turn.result.completeExceptionally(ex);
            }
            onFinished(turn);
            startReady();
        });
    }

    private synchronized void onFinished(final Turn turn)
    {
        busy.compute(turn.writerId, (id, count) -> count == 1 ? null : count - 1);
        splitInFlight -= turn.isSplit ? 1 : 0;
        isLargeInFlight = false;
        progressNs = System.nanoTime();
    }
}
