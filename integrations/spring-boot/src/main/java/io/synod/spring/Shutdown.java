// SPDX-License-Identifier: Apache-2.0
package io.synod.spring;

import java.lang.System.Logger.Level;
import java.util.concurrent.CompletableFuture;

import org.springframework.context.SmartLifecycle;

/** When and how listeners and sinks stop. */
final class Shutdown
{
    /**
     * The lifecycle phase. Higher phases stop first. Boot's web server drains and stops at 1,024 and 2,048 below the
     * default.
     */
    static final int PHASE = SmartLifecycle.DEFAULT_PHASE - 4096;

    private Shutdown()
    {
    }

    /** Closes on a new daemon thread, so that a handler that hangs delays no other. The future never fails. */
    static CompletableFuture<Void> closeAsync(final String name, final AutoCloseable part)
    {
        return CompletableFuture.runAsync(() -> close(name, part), task ->
        {
            final Thread thread = new Thread(task, "synod-stop-" + name);
            thread.setDaemon(true);
            thread.start();
        });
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
