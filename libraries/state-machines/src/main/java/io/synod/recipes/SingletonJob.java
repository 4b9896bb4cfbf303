// SPDX-License-Identifier: Apache-2.0
package io.synod.recipes;

import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;

import io.synod.store.Store;
import io.synod.support.Daemon;
import io.synod.support.Uncaught;

/**
 * Runs a job on one process of a pool at a time. Another process takes over if the running process dies or is cut off
 * from the cluster:
 * <pre>{@code
 * SingletonJob job = SingletonJob.start(store, "cleaner", leadership ->
 * {
 *     while (leadership.isHeld())
 *     {
 *         clean(leadership.fencingToken());
 *         Thread.sleep(1000);
 *     }
 * });
 * }</pre>
 * The job runs on a daemon thread, which does not keep the JVM alive: if the process has nothing else to do, let
 * {@code main} wait.
 */
public final class SingletonJob implements AutoCloseable
{
    /** The work to do. */
    @FunctionalInterface
    public interface Job
    {
        /**
         * Runs while this process is the elected leader of the pool. Called on a dedicated thread, which is interrupted
         * when the leadership is lost.
         * <p>
         * If it returns, another process may run the job next. If it throws, this process rejoins the election after a
         * pause, which grows up to 10 seconds.
         *
         * @param leadership reports whether this process still leads.
         * @throws Exception if the job fails. The exception is printed, and this process gives up the leadership.
         */
        void run(HeldLock leadership) throws Exception;
    }

    private static final long STOP_TIMEOUT_MS = 5000;

    private final AtomicReference<Thread> worker = new AtomicReference<>();
    private final String name;
    private final Job job;
    private final Callers callers = new Callers();
    private Candidate candidate;
    /** Whether the job itself has called {@link #close}. */
    private volatile boolean isClosedByJob;

    private SingletonJob(final String name, final Job job)
    {
        this.name = name;
        this.job = job;
    }

    /**
     * Joins the pool of processes that can run a job.
     *
     * @param name of the job, the same in the whole pool.
     * @return a handle; close it to leave the pool.
     */
    public static SingletonJob start(final Store store, final String name, final Job job)
    {
        return start(store, name, name, job);
    }

    /**
     * As {@link #start(Store, String, Job)}, with a name by which others can identify this process.
     *
     * @param runner the name that {@link #runner} returns while the job runs in this process, such as a host name.
     */
    public static SingletonJob start(final Store store, final String name, final String runner, final Job job)
    {
        Objects.requireNonNull(runner, "runner must not be null");
        Objects.requireNonNull(job, "job must not be null");
        final SingletonJob started = new SingletonJob(name, job);
        started.run(electionOf(store, name), runner);
        return started;
    }

    /** Synchronized so that a job that fails immediately waits until {@code candidate} is set. */
    private synchronized void run(final LeaderElection election, final String runner)
    {
        candidate = election.run(runner, new ElectionListener()
        {
            @Override
            public void onElected(final HeldLock leadership)
            {
                begin(leadership);
            }

            @Override
            public void onLost()
            {
                end();
            }
        });
    }

    private synchronized void onFailure()
    {
        candidate.onFailure();
    }

    /**
     * Looks up which process runs a job. Processes outside the pool may call this too.
     *
     * @return the name that the process passed to {@link #start(Store, String, String, Job)}, by default the name of
     * the job; empty if the job is not running.
     */
    public static CompletableFuture<Optional<String>> runner(final Store store, final String name)
    {
        return electionOf(store, name).leader();
    }

    private static LeaderElection electionOf(final Store store, final String name)
    {
        return LeaderElection.of(store, "jobs/" + Objects.requireNonNull(name, "name must not be null"));
    }

    private void begin(final HeldLock leadership)
    {
        final Thread thread = new Daemon("synod-job-" + name).newThread(() -> callers.call(() -> run(leadership)));
        worker.set(thread);
        thread.start();
    }

    private void run(final HeldLock leadership)
    {
        try
        {
            job.run(leadership);
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
        }
        catch (final Throwable ex)
        {
            onFailure();
            Uncaught.report(ex);
        }
        finally
        {
            Outcomes.ignore(leadership.release());
        }
    }

    /** Waits for the job's thread, up to a timeout, because another process may run the job once this returns. */
    private void end()
    {
        final Thread thread = worker.getAndSet(null);
        if (thread != null)
        {
            if (!isClosedByJob)
            {
                thread.interrupt();
            }
            Daemon.join(thread, STOP_TIMEOUT_MS);
        }
    }

    /**
     * Stops the job in this process, and waits until another process can run it. If the job itself calls this method,
     * the job is not interrupted and the call does not wait. Another process then takes over when the job has returned,
     * or after 5 seconds.
     */
    @Override
    public void close()
    {
        if (callers.isInside())
        {
            isClosedByJob = true;
            Outcomes.ignore(candidate.leave());
        }
        else
        {
            candidate.close();
        }
    }
}
