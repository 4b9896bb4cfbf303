// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.cluster;

import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

import io.synod.support.Daemon;
import io.synod.tools.cli.Exit;

/**
 * Halts the process if it is still alive some time after a fault has stopped its member. An orderly shutdown may hang
 * or run out of memory, and a supervisor restarts the process only once it has exited.
 */
public final class Watchdog
{
    /** How long the process may take to exit after a fault. An orderly shutdown takes a few seconds. */
    private static final long GRACE_NS = 20_000_000_000L;

    private static final long INTERVAL_NS = 200_000_000L;

    private Watchdog()
    {
    }

    /** Watches a member on a daemon thread. The supplier gives the member's fault, or null as long as it runs. */
    public static void watch(final Supplier<Throwable> fault)
    {
        watch(fault, GRACE_NS, () -> Runtime.getRuntime().halt(Exit.FAULT));
    }

    /** Waits for a fault, and halts after the grace period. The thread allocates nothing, and needs no other thread. */
    static void watch(final Supplier<Throwable> fault, final long graceNs, final Runnable halt)
    {
        Daemon.start("synod-watchdog", () ->
        {
            while (fault.get() == null)
            {
                LockSupport.parkNanos(INTERVAL_NS);
            }
            final long startNs = System.nanoTime();
            while (System.nanoTime() - startNs < graceNs)
            {
                LockSupport.parkNanos(INTERVAL_NS);
            }
            halt.run();
        });
    }
}
