// SPDX-License-Identifier: Apache-2.0
package io.synod.logs;

import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

import org.agrona.LangUtil;
import org.agrona.concurrent.NanoClock;

import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.member.storage.StuckCallDetector;

/**
 * Runs the application's code that creates or starts the state machine of one replica. If that code blocks, it is
 * reported, other logs still open, and the replica can still be closed.
 */
final class GuardedStartup
{
    private static final long CHECK_MS = 200;

    private final ThreadPoolExecutor disk;
    private final NanoClock clock;
    private final BooleanSupplier isClosed;
    private final Consumer<Throwable> reports;
    /** Null unless a call is running. */
    private volatile StuckCallDetector watch;

    GuardedStartup(
        final ThreadPoolExecutor disk,
        final NanoClock clock,
        final BooleanSupplier isClosed,
        final Consumer<Throwable> reports)
    {
        this.clock = clock;
        this.disk = disk;
        this.isClosed = isClosed;
        this.reports = reports;
    }

    /** Runs code on a new thread, and returns or throws what the code does. Call this on a disk thread. */
    <T> T call(final String what, final Supplier<T> code)
    {
        final FutureTask<T> task = new FutureTask<>(code::get);
        final Thread thread = disk.getThreadFactory().newThread(task);
        thread.start();
        try
        {
            watch = new StuckCallDetector(thread, what, reports, clock.nanoTime());
            if (!await(thread, watch::isStuck))
            {
                awaitStuck(thread, what);
            }
            return task.get();
        }
        catch (final ExecutionException ex)
        {
            LangUtil.rethrowUnchecked(ex.getCause());
            throw new IllegalStateException(ex);
        }
        catch (final InterruptedException ex)
        {
            throw new SynodException(Reason.INTERRUPTED, "interrupted while waiting for " + what, ex);
        }
        finally
        {
            watch = null;
        }
    }

    /** Another disk thread takes the place of this one meanwhile. */
    private void awaitStuck(final Thread thread, final String what) throws InterruptedException
    {
        resizePool(1);
        try
        {
            if (!await(thread, () -> isClosed.getAsBoolean() || disk.isShutdown()))
            {
                thread.interrupt();
                throw new SynodException(Reason.CLOSED, "the replica was closed while " + what + " was blocking");
            }
        }
        finally
        {
            resizePool(-1);
        }
    }

    /** Returns whether the thread has ended. */
    private boolean await(final Thread thread, final BooleanSupplier givesUp) throws InterruptedException
    {
        while (thread.isAlive() && !givesUp.getAsBoolean())
        {
            thread.join(CHECK_MS);
            watch.check(0, clock.nanoTime());
        }
        return !thread.isAlive();
    }

    private void resizePool(final int change)
    {
        synchronized (disk)
        {
            final int size = disk.getCorePoolSize() + change;
            // The core size must never exceed the maximum.
            disk.setMaximumPoolSize(size + 1);
            disk.setCorePoolSize(size);
            disk.setMaximumPoolSize(size);
        }
    }

    boolean isStuck()
    {
        final StuckCallDetector current = watch;
        return current != null && current.isStuck();
    }

    /** Describes where the code is stuck; null if it is not. Any thread may call this. */
    String stall()
    {
        final StuckCallDetector current = watch;
        return current == null ? null : current.stall();
    }
}
