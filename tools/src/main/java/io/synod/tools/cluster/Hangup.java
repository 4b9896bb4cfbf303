// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.cluster;

import java.lang.reflect.Proxy;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;

import io.synod.support.Daemon;

/**
 * Handles SIGHUP, which a server receives when it is to reload its options or when its terminal is closed. By default
 * the JVM would exit.
 * <p>
 * Until the handler is installed, SIGHUP kills the JVM. The systemd unit {@code synod.service} therefore delays reloads
 * until the thread {@value #THREAD} exists, which shows that the handler is in place. The launcher script cannot close
 * this gap by ignoring the signal, because the JVM refuses to handle a signal that was ignored when it started.
 */
public final class Hangup
{
    private static final String THREAD = "synod-reload";
    private static final Semaphore SIGNALS = new Semaphore(0);
    private static final CompletableFuture<Runnable> LISTENER = new CompletableFuture<>();
    private static boolean isInstalled;

    private Hangup()
    {
    }

    /** Makes the process survive SIGHUP, and queues the signal for the listener. Call this as early as possible. */
    public static synchronized void defer()
    {
        if (!isInstalled)
        {
            isInstalled = true;
            install();
            Daemon.start(THREAD, Hangup::deliver);
        }
    }

    /** Sets the one listener of this process. Signals that have queued up cause only a single call. */
    static void listen(final Runnable listener)
    {
        LISTENER.complete(listener);
    }

    private static void deliver()
    {
        final Runnable listener = LISTENER.join();
        while (true)
        {
            SIGNALS.acquireUninterruptibly();
            SIGNALS.drainPermits();
            try
            {
                listener.run();
            }
            catch (final RuntimeException ex)
            {
                // Keep the thread alive for the next signal.
                Thread.currentThread().getUncaughtExceptionHandler().uncaughtException(Thread.currentThread(), ex);
            }
        }
    }

    private static void install()
    {
        try
        {
            // Use reflection, because the compiler warns at each use of sun.misc.Signal, and the warning cannot be
            // suppressed. The JDK has no other API for signals.
            final Class<?> signal = Class.forName("sun.misc.Signal");
            final Class<?> handler = Class.forName("sun.misc.SignalHandler");
            final Object onSignal = Proxy.newProxyInstance(
                Hangup.class.getClassLoader(), new Class<?>[]{handler}, (proxy, method, args) ->
                {
                    SIGNALS.release();
                    return null;
                });
            signal.getMethod("handle", signal, handler)
                .invoke(null, signal.getConstructor(String.class).newInstance("HUP"), onSignal);
        }
        catch (final ReflectiveOperationException unavailable)
        {
            // The system has no such signal, or the JVM leaves it to the system (-Xrs).
        }
    }
}
