// SPDX-License-Identifier: Apache-2.0
package io.synod.handle;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import org.agrona.LangUtil;

import io.synod.support.Daemon;

/**
 * Keeps virtual threads from blocking while they hold something that other threads need. A virtual thread that has
 * blocked continues only when a carrier thread is free, and the application may keep all of them busy for any time.
 */
public final class VirtualThreads
{
    /** Thousands of virtual threads may subscribe at once, and would only wait for the same lock. */
    private static final int MAX_CALLS = 8;
    private static final MethodHandle IS_VIRTUAL = findIsVirtual();
    private static final Executor CALLS = newPool(MAX_CALLS, MAX_CALLS, new LinkedBlockingQueue<>());
    /** Separate, so that no poll is queued behind the opening of connections. */
    private static final Executor POLLS = newPool(MAX_CALLS, MAX_CALLS, new LinkedBlockingQueue<>());
    private static final Executor WAITS = newPool(0, Integer.MAX_VALUE, new SynchronousQueue<>());

    private VirtualThreads()
    {
    }

    private static MethodHandle findIsVirtual()
    {
        try
        {
            return MethodHandles.lookup().findVirtual(Thread.class, "isVirtual", MethodType.methodType(boolean.class));
        }
        catch (final ReflectiveOperationException beforeJdk21)
        {
            return MethodHandles.empty(MethodType.methodType(boolean.class, Thread.class));
        }
    }

    private static Executor newPool(final int coreThreads, final int maxThreads, final BlockingQueue<Runnable> queue)
    {
        final ThreadPoolExecutor pool =
            new ThreadPoolExecutor(coreThreads, maxThreads, 1, TimeUnit.SECONDS, queue, new Daemon("synod-blocking"));
        pool.allowCoreThreadTimeOut(true);

        return pool;
    }

    public static boolean isVirtual(final Thread thread)
    {
        try
        {
            return (boolean)IS_VIRTUAL.invokeExact(thread);
        }
        catch (final Throwable ex)
        {
            LangUtil.rethrowUnchecked(ex);
            return false;
        }
    }

    /** Runs a short action on a platform thread, which is the caller if possible. Throws what the action throws. */
    public static <T> T callOnPlatform(final Supplier<T> action)
    {
        return isVirtual(Thread.currentThread()) ? join(CompletableFuture.supplyAsync(action, CALLS)) : action.get();
    }

    /** As {@link #callOnPlatform}, without a result. */
    public static void runOnPlatform(final Runnable action)
    {
        if (isVirtual(Thread.currentThread()))
        {
            join(CompletableFuture.runAsync(action, CALLS));
        }
        else
        {
            action.run();
        }
    }

    /** Runs a poll on a separate platform thread. Returns its result, or throws what it throws. */
    public static boolean poll(final Supplier<Boolean> poll)
    {
        return join(CompletableFuture.supplyAsync(poll, POLLS));
    }

    /** Starts a wait on a separate platform thread. */
    public static void startWait(final Runnable wait)
    {
        WAITS.execute(wait);
    }

    /** Runs a wait on a separate platform thread. If the caller is interrupted, it ends the wait with {@code wake}. */
    public static void await(final Runnable wait, final Runnable wake)
    {
        final CompletableFuture<Void> done = CompletableFuture.runAsync(wait, WAITS);
        try
        {
            done.get();
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
            wake.run();
            join(done);
        }
        catch (final ExecutionException ex)
        {
            LangUtil.rethrowUnchecked(ex.getCause());
        }
    }

    /** Waits despite interrupts, and throws what the future's action has thrown. */
    static <T> T join(final CompletableFuture<T> future)
    {
        try
        {
            return future.join();
        }
        catch (final CompletionException ex)
        {
            LangUtil.rethrowUnchecked(ex.getCause());
            return null;
        }
    }
}
