// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.compaction;

import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemNanoClock;

import io.synod.support.Daemon;

/**
 * Cleans the compacted partitions of a node, one at a time, so that there is only one {@link KeyMap}. After each step
 * it pauses for as long as the step took. It therefore uses at most half of a core, and half of the disk's time.
 */
final class Cleaner
{
    private static final long THREAD_IDLE_S = 30;

    final ScheduledExecutorService executor;
    final NanoClock clock;
    final CleanerLimits limits;
    /** See {@link ActiveSegment}. */
    final AtomicLong unwritten = new AtomicLong();

    /** The first one is being cleaned. Only the executor uses this. */
    private final Set<Upkeep> waiting = new LinkedHashSet<>();

    /** The executor must run one task at a time. The clock is monotonic. */
    Cleaner(final ScheduledExecutorService executor, final NanoClock clock, final CleanerLimits limits)
    {
        this.executor = executor;
        this.clock = clock;
        this.limits = limits;
    }

    /** Returns a cleaner with its own thread. That needs no shutdown: it exists only while there are tasks. */
    static Cleaner withThread()
    {
        final ScheduledThreadPoolExecutor executor = new ScheduledThreadPoolExecutor(1, new Daemon("synod-cleaner"));
        executor.setKeepAliveTime(THREAD_IDLE_S, TimeUnit.SECONDS);
        executor.allowCoreThreadTimeOut(true);
        executor.setRemoveOnCancelPolicy(true);
        return new Cleaner(executor, SystemNanoClock.INSTANCE, CleanerLimits.forHeap(Runtime.getRuntime().maxMemory()));
    }

    /** Returns a cleaner that runs no tasks. */
    static Cleaner idle()
    {
        final ScheduledExecutorService executor =
            new ScheduledThreadPoolExecutor(0, new ThreadPoolExecutor.DiscardPolicy());
        executor.shutdown();
        return new Cleaner(executor, SystemNanoClock.INSTANCE, CleanerLimits.forHeap(Runtime.getRuntime().maxMemory()));
    }

    /** Queues a partition in which a cleaning is due. Call this on the executor. */
    void add(final Upkeep partition)
    {
        if (waiting.add(partition) && waiting.size() == 1)
        {
            executor.execute(this::step);
        }
    }

    private void step()
    {
        final long startNs = clock.nanoTime();
        final Upkeep partition = waiting.iterator().next();
        boolean continues = false;
        try
        {
            continues = partition.step();
        }
        finally
        {
            if (!continues)
            {
                waiting.remove(partition);
            }
            if (!waiting.isEmpty())
            {
                final Future<?> unused =
                    executor.schedule(this::step, clock.nanoTime() - startNs, TimeUnit.NANOSECONDS);
            }
        }
    }
}
