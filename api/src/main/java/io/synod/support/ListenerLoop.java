// SPDX-License-Identifier: Apache-2.0
package io.synod.support;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;

import io.synod.failure.Reason;

/**
 * The daemon threads of a log listener, a topic listener or a JDBC sink. Each thread polls one {@link Task} until the
 * task is closed or fails. The loop has stopped when its last thread has released its task. In a simulation,
 * a {@link ListenerScheduler} takes the place of the thread. Thread-safe.
 */
public final class ListenerLoop
{
    private static final int MAX_LIMIT = 1024;
    private static final int SCHEDULED_LIMIT = 64;
    private static final int FAILED = -1;
    private static final long SLOW_POLL_NS = 10_000_000L;

    /** The work of one thread: polls a log or topic. Only that thread calls these methods. */
    public interface Task
    {
        boolean isClosing();

        /** Waits for records, and passes them to the handler. Returns their number. A task may ignore the limit. */
        int poll(int limit) throws Exception;

        /** Whether the exception that ended the last poll came from the application's handler. */
        default boolean hasHandlerFailed()
        {
            return false;
        }

        /** Called when {@link #poll} or {@link #release} has thrown. The failure is null if the log was closed. */
        default void onError(final Throwable failure)
        {
            // The loop records the failure itself.
        }

        /** Closes the task's resources, after its last poll. */
        void release();

        /** Called only on the last task to end: after the loop has stopped, before {@link #completion} completes. */
        void onStopped();
    }

    private final List<Thread> threads = new ArrayList<>();
    private final Runnable starter;
    private final AtomicInteger running;
    private final AtomicReference<Throwable> failure = new AtomicReference<>();
    private final CompletableFuture<Void> stopped = new CompletableFuture<>();
    /**
     * The future that the application sees. It is separate from {@link #stopped}, so that the application's callbacks
     * and cancellations cannot affect Synod.
     */
    private final CompletableFuture<Void> completion;

    /** Creates the threads without starting them. If there are several, their names end with a number. */
    public ListenerLoop(final String threadName, final List<? extends Task> tasks)
    {
        running = new AtomicInteger(tasks.size());
        completion = new CompletableFuture<>();
        starter = () -> threads.forEach(Thread::start);
        for (final Task task : tasks)
        {
            final String name = tasks.size() > 1 ? threadName + "-" + threads.size() : threadName;
            threads.add(new Daemon(name).newThread(() -> run(task, () -> pollUntilClosed(task))));
        }
    }

    /** Creates a loop without a thread. Its task must never wait. */
    public ListenerLoop(final ListenerScheduler scheduler, final Task task)
    {
        running = new AtomicInteger(1);
        completion = scheduler.newFuture();
        starter = () -> pollLater(scheduler, task);
    }

    public void start()
    {
        starter.run();
    }

    private void pollLater(final ListenerScheduler scheduler, final Task task)
    {
        scheduler.pollLater(() ->
        {
            if (task.isClosing() || poll(task, SCHEDULED_LIMIT) == FAILED || task.isClosing())
            {
                run(task, () -> {});
            }
            else
            {
                pollLater(scheduler, task);
            }
        });
    }

    /** Polls, and then ends the task. */
    @SuppressWarnings("try") // The resource only releases the task.
    private void run(final Task task, final Runnable polling)
    {
        try (AutoCloseable unused = task::release)
        {
            polling.run();
        }
        catch (final Throwable ex)
        {
            onError(task, ex);
        }
        finally
        {
            if (running.decrementAndGet() == 0)
            {
                finish(task);
            }
        }
    }

    private void pollUntilClosed(final Task task)
    {
        int limit = 1;
        while (!task.isClosing())
        {
            final long startNs = System.nanoTime();
            final int delivered = poll(task, limit);
            if (delivered == FAILED)
            {
                return;
            }
            // Give a slow handler fewer records: positions are saved and partitions move only between polls.
            if (System.nanoTime() - startNs > SLOW_POLL_NS)
            {
                limit = 1;
            }
            else if (delivered == limit)
            {
                limit = Math.min(2 * limit, MAX_LIMIT);
            }
        }
    }

    /** Returns the number of records, or {@link #FAILED}. */
    private int poll(final Task task, final int limit)
    {
        try
        {
            return task.poll(limit);
        }
        catch (final Throwable ex)
        {
            // Ignore an interrupt that a handler has left set. But if the handler itself threw InterruptedException,
            // as it can in a language without checked exceptions, that is a failure.
            if (ex instanceof InterruptedException && !task.hasHandlerFailed())
            {
                return 0;
            }
            onError(task, ex);
            return FAILED;
        }
    }

    @SuppressWarnings("ReferenceEquality") // An exception cannot suppress itself.
    private void onError(final Task task, final Throwable thrown)
    {
        final boolean isLogClosed = !task.hasHandlerFailed() && Causes.hasReason(thrown, Reason.CLOSED);
        if (!isLogClosed && !failure.compareAndSet(null, thrown) && failure() != thrown)
        {
            failure().addSuppressed(thrown);
        }
        task.onError(isLogClosed ? null : thrown);
    }

    private void finish(final Task last)
    {
        try
        {
            stopped.complete(null);
            last.onStopped();
        }
        finally
        {
            awaitCompletion();
        }
    }

    /** Whether the caller is one of the loop's threads, which must not wait for the loop. */
    public boolean isOwnThread()
    {
        return threads.contains(Thread.currentThread());
    }

    public boolean isStopped()
    {
        return stopped.isDone();
    }

    /** The first failure of any task; null if there is none. It is set before the loop has stopped. */
    public Throwable failure()
    {
        return failure.get();
    }

    public CompletableFuture<Void> completion()
    {
        return completion;
    }

    /** Waits until the loop has stopped, ignoring interrupts. Returns false if the timeout expired first. */
    public boolean awaitStop(final long timeoutNs)
    {
        stopped.copy().completeOnTimeout(null, timeoutNs, TimeUnit.NANOSECONDS).join();
        return isStopped();
    }

    /** Waits until the loop has stopped, ignoring interrupts, and then completes {@link #completion()}. */
    public void awaitCompletion()
    {
        stopped.join();
        if (failure() == null)
        {
            completion.complete(null);
        }
        else
        {
            completion.completeExceptionally(failure());
        }
    }
}
