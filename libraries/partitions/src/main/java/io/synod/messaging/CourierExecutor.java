// SPDX-License-Identifier: Apache-2.0
package io.synod.messaging;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiConsumer;

import io.synod.MachineContext;

/**
 * Runs a courier's tasks one at a time. A task runs on the calling thread if no other is running, which saves a thread
 * handoff for each message and each response. Otherwise it goes to the background thread, so a caller never waits.
 */
final class CourierExecutor implements Executor
{
    private final ReentrantLock lock = new ReentrantLock();
    private final MachineContext context;

    CourierExecutor(final MachineContext context)
    {
        this.context = context;
    }

    @Override
    public void execute(final Runnable task)
    {
        if (!lock.isHeldByCurrentThread() && lock.tryLock())
        {
            runAndUnlock(task);
        }
        else
        {
            schedule(task, 0);
        }
    }

    /** Runs an action when a future completes. Unlike the future's own callbacks, it does not hide exceptions. */
    @SuppressWarnings("FutureReturnValueIgnored")
    <T> void whenComplete(final CompletableFuture<T> future, final BiConsumer<T, Throwable> action)
    {
        future.whenComplete((result, failure) -> execute(() -> action.accept(result, failure)));
    }

    /** Runs a task on the background thread. */
    @SuppressWarnings("FutureReturnValueIgnored")
    void schedule(final Runnable task, final long delayMs)
    {
        context.executor().schedule(() ->
        {
            lock.lock();
            runAndUnlock(task);
        }, delayMs, TimeUnit.MILLISECONDS);
    }

    private void runAndUnlock(final Runnable task)
    {
        try
        {
            task.run();
        }
        catch (final RuntimeException | Error ex)
        {
            // Rethrow on the executor, which reports it. If this is a future's callback, the future would swallow it.
            context.executor().execute(() ->
            {
                throw new IllegalStateException("the courier of log " + context.logName() + " has failed", ex);
            });
        }
        finally
        {
            lock.unlock();
        }
    }
}
