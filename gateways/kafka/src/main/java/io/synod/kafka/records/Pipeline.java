// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.records;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

import io.synod.kafka.protocol.MemoryBudget;

/**
 * The batches of one connection that have not been handed to the writers. Several Produce requests can be in flight,
 * and this queue preserves their order. While the memory budget is used up, the batches wait here, and the connection
 * soon stops reading. Rejecting a batch instead would let the next one overtake it.
 */
final class Pipeline
{
    /** After a batch that took this long to parse, the thread serves its other connections first. */
    private static final long MAX_SLICE_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private record Step(CompletableFuture<?> ready, Runnable submit)
    {
    }

    private final Executor executor;
    private final MemoryBudget memory;
    private final Queue<Step> steps = new ArrayDeque<>();
    private boolean isWaiting;

    Pipeline(final Executor executor, final MemoryBudget memory)
    {
        this.executor = executor;
        this.memory = memory;
    }

    /** Runs {@code submit} after the earlier ones, once {@code ready} is done. Call this on the executor. */
    void add(final CompletableFuture<?> ready, final Runnable submit)
    {
        steps.add(new Step(ready, submit));
        drain();
    }

    private void drain()
    {
        while (!isWaiting && !steps.isEmpty())
        {
            if (!steps.peek().ready.isDone())
            {
                isWaiting = true;
                final Future<?> unused = steps.peek().ready.whenCompleteAsync((done, ex) -> resume(), executor);
            }
            else if (!memory.isAvailable())
            {
                isWaiting = true;
                memory.await(executor, () ->
                {
                    steps.remove().submit.run();
                    resume();
                });
            }
            else
            {
                final long startNs = System.nanoTime();
                steps.remove().submit.run();
                if (System.nanoTime() - startNs > MAX_SLICE_NS)
                {
                    isWaiting = true;
                    executor.execute(this::resume);
                }
            }
        }
    }

    private void resume()
    {
        isWaiting = false;
        drain();
    }
}
