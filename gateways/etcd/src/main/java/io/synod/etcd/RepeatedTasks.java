// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

import io.synod.support.Daemon;

/** Runs a gateway's periodic tasks on one thread. */
final class RepeatedTasks implements AutoCloseable
{
    private final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1,
        new Daemon("synod-etcd-progress"));

    private final List<Future<?>> tasks = new ArrayList<>();

    /** Repeats a task until {@link #close}. */
    void repeat(final Runnable task, final long intervalNs)
    {
        tasks.add(timer.scheduleWithFixedDelay(() ->
        {
            try
            {
                task.run();
            }
            catch (final OutOfMemoryError ex)
            {
                // Rethrowing would cancel the task. There may be free heap on its next run.
                return;
            }
        }, intervalNs, intervalNs, TimeUnit.NANOSECONDS));
    }

    @Override
    public void close()
    {
        tasks.forEach(task -> task.cancel(false));
        timer.shutdown();
    }
}
