// SPDX-License-Identifier: Apache-2.0
package io.synod.member.storage;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import io.synod.environment.NodeEnvironment;
import io.synod.retention.SnapshotThrottle;
import io.synod.retention.SnapshotWork;
import io.synod.runtime.FlightEvents;
import io.synod.support.Daemon;

/**
 * Runs the jobs that write or check the snapshots of several logs, a few at a time. Each job gets a new thread, so that
 * an interrupt cannot affect another log, and no thread exists while there is no job. Thread-safe.
 */
public final class SnapshotThreads
{
    static final int MAX_WORKING = 4;

    /** The maximum number of threads. Unlike {@link #MAX_WORKING}, it includes those stuck in a state machine. */
    static final int MAX_THREADS = 32;

    private static final long STOP_TIMEOUT_MS = TimeUnit.SECONDS.toMillis(5);

    final SnapshotThrottle turns = new SnapshotThrottle();
    private final NodeEnvironment environment;
    private final ThreadFactory threads;
    private final Deque<Job> waiting = new ArrayDeque<>();
    private final List<Job> running = new ArrayList<>();

    public SnapshotThreads(final int memberId, final NodeEnvironment environment)
    {
        this.environment = environment;
        threads = environment.newThreads("synod-snapshot-" + memberId);
    }

    /** {@code reports} receives what the jobs throw. */
    Lane newLane(final Consumer<Throwable> reports)
    {
        return new Lane(reports);
    }

    /** Detects stuck jobs, and starts waiting jobs in their place. Call this regularly. */
    public void check(final long nowNs)
    {
        // Stack traces and reports are slow, so check outside the lock, which the replica thread needs to add a job.
        for (final Job job : runningJobs())
        {
            job.watch.check(job.work instanceof SnapshotWork snapshot ? snapshot.progress() : -1, nowNs);
        }
        synchronized (this)
        {
            startWaiting(nowNs);
        }
    }

    private synchronized List<Job> runningJobs()
    {
        return running.isEmpty() ? List.of() : List.copyOf(running);
    }

    /** Returns whether stuck jobs have taken all threads, so that no other job can start. */
    public synchronized boolean isExhausted()
    {
        return running.size() >= MAX_THREADS && running.stream().allMatch(job -> job.watch.isStuck());
    }

    private void startWaiting(final long nowNs)
    {
        while (!waiting.isEmpty() && running.size() < MAX_THREADS &&
            running.stream().filter(job -> !job.watch.isStuck()).count() < MAX_WORKING)
        {
            final Job job = waiting.element();
            job.thread = threads.newThread(job::run);
            job.watch = new StuckCallDetector(job.thread, "the state machine's snapshot", job.lane.reports, nowNs);
            job.thread.start();
            running.add(waiting.remove());
        }
    }

    private final class Job
    {
        private final Lane lane;
        private final Runnable work;
        /** The thread and the watch are null while the job is queued. */
        private Thread thread;
        private StuckCallDetector watch;

        Job(final Lane lane, final Runnable work)
        {
            this.lane = lane;
            this.work = work;
        }

        private void run()
        {
            try
            {
                FlightEvents.snapshot(work);
            }
            catch (final Throwable ex)
            {
                lane.reports.accept(new IllegalStateException("a snapshot failed with " + ex, ex));
            }
            finally
            {
                synchronized (SnapshotThreads.this)
                {
                    running.remove(this);
                    startWaiting(environment.nanoTime());
                }
            }
        }
    }

    /** The executor of one log. */
    public final class Lane implements Executor, AutoCloseable
    {
        private final Consumer<Throwable> reports;

        private Lane(final Consumer<Throwable> reports)
        {
            this.reports = reports;
        }

        @Override
        public void execute(final Runnable work)
        {
            synchronized (SnapshotThreads.this)
            {
                if (work instanceof SnapshotWork snapshot && snapshot.blocksMachine())
                {
                    // Put the job first in the queue, because its log cannot apply commands until the job has run.
                    waiting.addFirst(new Job(this, work));
                }
                else
                {
                    waiting.addLast(new Job(this, work));
                }
                startWaiting(environment.nanoTime());
            }
        }

        /** Describes a stuck job; null if there is none. */
        public String stall()
        {
            final List<Job> jobs = runningJobs();
            return jobs.isEmpty() ? null : jobs.stream().filter(job -> job.lane == this && job.watch.isStuck())
                .findFirst().map(job -> job.watch.stall()).orElse(null);
        }

        /** Discards the jobs that wait, and interrupts those that run. */
        @Override
        public void close()
        {
            final List<Job> jobs = new ArrayList<>();
            synchronized (SnapshotThreads.this)
            {
                waiting.stream().filter(job -> job.lane == this).forEach(jobs::add);
                waiting.removeIf(job -> job.lane == this);
                running.stream().filter(job -> job.lane == this).forEach(jobs::add);
            }
            jobs.forEach(this::end);
        }

        private void end(final Job job)
        {
            if (job.thread != null)
            {
                job.thread.interrupt();
                Daemon.join(job.thread, job.watch.isStuck() ? 1 : STOP_TIMEOUT_MS);
            }
            else if (job.work instanceof SnapshotWork snapshot)
            {
                snapshot.discard();
            }
        }
    }
}
