// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;

import org.agrona.CloseHelper;

import io.synod.support.Daemon;

/**
 * Closes resources in order when the JVM exits: on SIGTERM or Ctrl-C, on {@link System#exit}, or when the last
 * non-daemon thread finishes. Without this class, an exit looks like a crash to other processes, which must wait for
 * this process's leases to expire and for its member to time out.
 * <pre>{@code
 * SynodClient client = SynodClient.builder(members).connect();
 * Store store = Store.on(client);
 * SingletonJob job = SingletonJob.start(store, "nightly", leadership -> work());
 * AtExit.close(job, store, client);
 * }</pre>
 * This is a shutdown hook, so other threads keep running meanwhile. Close the code that works under a lock before the
 * store that holds the lock, because another process may acquire the lock as soon as the store is closed. If that code
 * is an application thread, pass an action that stops and joins it, as in
 * {@code AtExit.close(worker::stop, store, client)}.
 */
public final class AtExit
{
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long EXIT_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long INTERVAL_MS = 50;
    private static final String SYNOD_PACKAGES = "io.synod.";

    private final List<AutoCloseable> parts;
    private final Thread hook = new Thread(this::closeAll, "at-exit");

    private AtExit(final AutoCloseable... parts)
    {
        this.parts = List.copyOf(Arrays.asList(parts));
    }

    /**
     * Registers resources to close when the JVM exits. The hook waits up to 10 seconds for each. It waits only 1 second
     * if a Synod callback has called {@link System#exit}, because that callback never returns, and a resource may be
     * waiting for it.
     *
     * @param parts the resources in closing order, usually the reverse of the order in which they were opened. A
     *     resource that is already closed is closed again, which is harmless for all Synod classes.
     * @return a handle to cancel the registration.
     * @throws IllegalStateException if the JVM is already shutting down.
     */
    public static AtExit close(final AutoCloseable... parts)
    {
        final AtExit atExit = new AtExit(parts);
        Runtime.getRuntime().addShutdownHook(atExit.hook);
        return atExit;
    }

    /** Removes the hook without closing anything. Does nothing if the JVM is already shutting down. */
    public void cancel()
    {
        try
        {
            Runtime.getRuntime().removeShutdownHook(hook);
        }
        catch (final IllegalStateException ex)
        {
            // The hook is already closing the resources.
            return;
        }
    }

    private void closeAll()
    {
        for (final AutoCloseable part : parts)
        {
            // Close each part on a new thread. A failure goes to that thread's uncaught exception handler, and the next
            // part is still closed.
            await(Daemon.start("at-exit-closes", () -> CloseHelper.close(part)));
        }
    }

    private static void await(final Thread closer)
    {
        final long startNs = System.nanoTime();
        while (closer.isAlive() && !Thread.currentThread().isInterrupted() &&
            System.nanoTime() - startNs < (isExitCalledInside() ? EXIT_TIMEOUT_NS : TIMEOUT_NS))
        {
            Daemon.join(closer, INTERVAL_MS);
        }
    }

    /** Whether a callback is blocked in {@link System#exit}, so that waiting for it would never end. */
    private static boolean isExitCalledInside()
    {
        return Thread.getAllStackTraces().values().stream().anyMatch(stack ->
            Arrays.stream(stack).anyMatch(frame -> frame.getClassName().startsWith(SYNOD_PACKAGES)) &&
            Arrays.stream(stack).anyMatch(
                frame -> frame.getClassName().equals(Runtime.class.getName()) && frame.getMethodName().equals("exit")));
    }
}
