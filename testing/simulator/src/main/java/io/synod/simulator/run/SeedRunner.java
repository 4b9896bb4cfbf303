// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.run;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;

import io.synod.simulator.cluster.SimReport;
import io.synod.support.Daemon;

/** Runs consecutive seeds on several threads, one thread per run, until a count or a deadline is reached. */
public final class SeedRunner
{
    private final AtomicLong nextSeed;
    private final AtomicReference<Throwable> death = new AtomicReference<>();
    private final AtomicBoolean isStopped = new AtomicBoolean();
    private final long seedLimit;
    private final long deadlineNs;
    private final int threads;

    /** Creates a runner that stops after {@code seeds} seeds or {@code maxTimeNs}, but runs at least one seed. */
    public SeedRunner(final long fromSeed, final long seeds, final long maxTimeNs, final int threads)
    {
        this.nextSeed = new AtomicLong(fromSeed);
        this.seedLimit = fromSeed + seeds;
        this.deadlineNs = System.nanoTime() + maxTimeNs;
        this.threads = threads;
    }

    /**
     * Blocks until all runs have finished. A single scenario runs every seed that it allows; several scenarios each run
     * the seeds that {@link Scenario#takes} selects. The listener is called for each run, by one thread at a time, in
     * any order.
     */
    public SimTotals run(final List<Scenario> scenarios, final BiConsumer<Scenario, SimReport> listener)
    {
        final SimTotals totals = new SimTotals();
        final List<Thread> workers = new ArrayList<>();
        for (int i = 0; i < threads; i++)
        {
            final Thread worker = new Thread(() -> work(scenarios, totals, listener), "seeds-" + i);
            worker.setUncaughtExceptionHandler((thread, thrown) ->
            {
                stop();
                death.compareAndSet(null, thrown);
            });
            workers.add(worker);
            worker.start();
        }
        workers.forEach(worker -> Daemon.join(worker, 0));
        if (death.get() != null)
        {
            throw new IllegalStateException("a run ended without a report", death.get());
        }
        return totals;
    }

    /** Prevents further runs from starting. */
    public void stop()
    {
        isStopped.set(true);
    }

    private void work(
        final List<Scenario> scenarios, final SimTotals totals, final BiConsumer<Scenario, SimReport> listener)
    {
        do
        {
            final long seed = nextSeed.getAndIncrement();
            if (seed >= seedLimit)
            {
                return;
            }
            for (final Scenario scenario : scenarios)
            {
                if (scenarios.size() == 1 ? scenario.allows(seed) : scenario.takes(seed))
                {
                    final SimReport report = scenario.run(seed, null);
                    synchronized (totals)
                    {
                        totals.add(scenario, report);
                        listener.accept(scenario, report);
                    }
                }
            }
        }
        while (!isStopped.get() && System.nanoTime() - deadlineNs < 0);
    }
}
