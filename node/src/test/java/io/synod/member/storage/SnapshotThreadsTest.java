// SPDX-License-Identifier: Apache-2.0
package io.synod.member.storage;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import io.synod.environment.NodeEnvironment;
import io.synod.retention.SnapshotWork;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

final class SnapshotThreadsTest implements SnapshotWork
{
    private static final int JOBS = 100;

    private final SnapshotThreads threads = new SnapshotThreads(63, NodeEnvironment.SYSTEM);
    private final List<Throwable> reports = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Void> mayEnd = new CompletableFuture<>();
    private final Semaphore started = new Semaphore(0);
    private final AtomicInteger discarded = new AtomicInteger();

    @AfterEach
    void endJobs()
    {
        mayEnd.complete(null);
    }

    private static long threadCount()
    {
        return Thread.getAllStackTraces().keySet().stream().filter(each -> each.getName().endsWith("snapshot-63"))
            .count();
    }

    @Test
    void fewJobsRunAtOnceAndStuckOnesAreReplacedUpToALimit() throws InterruptedException
    {
        final SnapshotThreads.Lane first = threads.newLane(reports::add);
        first.execute(this);
        for (int i = 1; i < JOBS; i++)
        {
            threads.newLane(reports::add).execute(this);
        }
        assertEquals(SnapshotThreads.MAX_WORKING, threadCount());
        assertFalse(threads.isExhausted());

        for (int i = 1; i < JOBS; i++)
        {
            threads.check(System.nanoTime() + i * StuckCallDetector.STUCK_NS);
        }
        assertEquals(SnapshotThreads.MAX_THREADS, threadCount());
        assertEquals(SnapshotThreads.MAX_THREADS, reports.size());
        assertNotNull(first.stall());
        assertTrue(threads.isExhausted());

        try (SnapshotThreads.Lane closed = threads.newLane(reports::add))
        {
            closed.execute(this);
        }
        assertEquals(1, discarded.get());
        endJobs();
        assertTrue(started.tryAcquire(JOBS, 60, TimeUnit.SECONDS));
    }

    @Test
    void whatAJobThrowsIsReported() throws Exception
    {
        final CompletableFuture<Throwable> report = new CompletableFuture<>();
        final Error error = new AssertionError("broken");
        new SnapshotThreads(0, NodeEnvironment.SYSTEM).newLane(report::complete).execute(() ->
        {
            throw error;
        });
        assertEquals(error, report.get(60, TimeUnit.SECONDS).getCause());
    }

    @Override
    public void run()
    {
        started.release();
        mayEnd.join();
    }

    @Override
    public boolean blocksMachine()
    {
        return false;
    }

    @Override
    public long progress()
    {
        return 0;
    }

    @Override
    public void discard()
    {
        discarded.incrementAndGet();
    }
}
