// SPDX-License-Identifier: Apache-2.0
package io.synod.spring;

import java.lang.System.Logger.Level;
import java.util.concurrent.CompletableFuture;

import org.springframework.context.SmartLifecycle;

import io.synod.support.Daemon;

/**
 * Starts and stops listeners or sinks with the Spring context. They start before the web server. They stop after the
 * web server has finished its requests, but before any bean is destroyed. While any of them runs, a non-daemon thread
 * keeps the JVM alive, so that an application that only listens does not exit when its {@code main} returns.
 */
abstract class BackgroundLifecycle implements SmartLifecycle
{
    private volatile CompletableFuture<Void> mayExit = new CompletableFuture<>();
    private volatile boolean isRunning;

    /** Begins to close the listeners or sinks, and does not block. */
    abstract CompletableFuture<Void> closeAll();

    /** Called at the end of a successful {@link #start}. */
    final void onStarted(final String threadName, final boolean keepsJvmAlive)
    {
        if (keepsJvmAlive)
        {
            mayExit.complete(null);
            mayExit = new CompletableFuture<>();
            final Thread thread = new Thread(mayExit::join, threadName);
            thread.setDaemon(false);
            thread.start();
        }
        isRunning = true;
    }

    @Override
    public void stop()
    {
        stopAsync().join();
    }

    /** Does not block, so that Spring's timeout applies to a handler that never returns. */
    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // The callback is the only result.
    public void stop(final Runnable callback)
    {
        stopAsync().whenComplete((done, ex) -> callback.run());
    }

    private CompletableFuture<Void> stopAsync()
    {
        isRunning = false;
        mayExit.complete(null);
        return closeAll();
    }

    @Override
    public boolean isRunning()
    {
        return isRunning;
    }

    /**
     * Returns a lower phase than the web server's, because higher phases stop first. Boot's web server drains at {@code
     * DEFAULT_PHASE - 1024} and stops at {@code DEFAULT_PHASE - 2048}.
     */
    @Override
    public int getPhase()
    {
        return DEFAULT_PHASE - 4096;
    }

    /**
     * Closes {@code part} on a new daemon thread, so that a handler that hangs does not delay the closing of other
     * parts. The future never fails.
     */
    static CompletableFuture<Void> closeAsync(final String name, final AutoCloseable part)
    {
        return CompletableFuture.runAsync(() -> close(name, part), task -> Daemon.start("synod-stop-" + name, task));
    }

    static void close(final String name, final AutoCloseable part)
    {
        try
        {
            part.close();
        }
        catch (final Throwable ex)
        {
            System.getLogger("io.synod").log(Level.WARNING, name + " did not stop cleanly", ex);
        }
    }
}
