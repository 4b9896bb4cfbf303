// SPDX-License-Identifier: Apache-2.0
package io.synod.handle;

import java.util.concurrent.CompletableFuture;

import io.synod.support.Daemon;

/**
 * Keeps the interrupts of application threads away from shared resources. Java closes a file channel that an
 * interrupted thread uses, and an Aeron client closes itself if its caller is interrupted while it waits.
 */
public final class Interrupts
{
    private Interrupts()
    {
    }

    /** Sets the interrupt status again, if {@link Thread#interrupted} has cleared it. */
    public static void restore(final boolean wasInterrupted)
    {
        if (wasInterrupted)
        {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Runs an action on a new thread, which no interrupt reaches, and waits for it. Throws what the action throws. The
     * caller keeps its interrupt status.
     */
    public static void runShielded(final Runnable action)
    {
        final CompletableFuture<Void> done;
        try
        {
            done = CompletableFuture.runAsync(action, task -> Daemon.start("synod-channels", task));
        }
        catch (final OutOfMemoryError ex)
        {
            // Resources must be released even if no thread can be created.
            action.run();
            return;
        }
        VirtualThreads.join(done);
    }
}
