// SPDX-License-Identifier: Apache-2.0
package io.synod.logs;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

import org.agrona.concurrent.Agent;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.agrona.concurrent.YieldingIdleStrategy;
import org.junit.jupiter.api.Test;

import io.synod.transport.aeron.Sleeper;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The test is the watchdog, and looks much more often than a node does. */
final class ApplierThreadsTest implements Agent
{
    private static final int LOGS = ApplierThreads.MAX_THREADS + 10;

    private final List<Throwable> faults = new CopyOnWriteArrayList<>();
    private final Sleeper sleeper = new Sleeper();
    private final ApplierThreads threads =
        new ApplierThreads(new Scheduler(sleeper, 4_000_000, 1_000_000_000, 64), sleeper, "applier", faults::add);
    private final CompletableFuture<Void> mayReturn = new CompletableFuture<>();
    private final AtomicInteger started = new AtomicInteger();
    private final AtomicInteger closed = new AtomicInteger();

    private void checkUntil(final BooleanSupplier isDone)
    {
        final long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
        while (!isDone.getAsBoolean())
        {
            assertTrue(System.nanoTime() - deadlineNs < 0, "timed out");
            threads.check(System.nanoTime());
            YieldingIdleStrategy.INSTANCE.idle();
        }
    }

    @Test
    void threadsAreBoundedAndAllLogsResumeWhenTheCallsReturn()
    {
        try (threads)
        {
            threads.start(ignored -> new SleepingMillisIdleStrategy(1), () -> false);
            for (int i = 0; i < LOGS; i++)
            {
                new ApplierTask(threads, faults::add, faults::add).start(this);
            }
            checkUntil(() -> threads.isExhausted() && started.get() >= ApplierThreads.MAX_THREADS);
            final AtomicInteger looks = new AtomicInteger();
            checkUntil(() -> looks.incrementAndGet() > 10 * ApplierThreads.SLOW_CHECKS);
            assertEquals(ApplierThreads.MAX_THREADS, started.get());

            mayReturn.complete(null);
            checkUntil(() -> started.get() == LOGS && threads.detachedThreads() == 0);
        }
        assertEquals(LOGS, closed.get());
        assertEquals(List.of(), faults);
    }

    @Override
    public void onStart()
    {
        started.incrementAndGet();
        mayReturn.join();
    }

    @Override
    public int doWork()
    {
        return 0;
    }

    @Override
    public void onClose()
    {
        closed.incrementAndGet();
    }

    @Override
    public String roleName()
    {
        return "blocking";
    }
}
