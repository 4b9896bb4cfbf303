// SPDX-License-Identifier: Apache-2.0
package io.synod.client.futures;

import java.lang.System.Logger.Level;
import java.util.concurrent.TimeUnit;

import io.synod.Appender;
import io.synod.transport.aeron.Daemon;

/**
 * Logs once that commands have waited for long, and why. Without it a program that reaches no cluster would stand still
 * without a word.
 */
final class WaitWarning
{
    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(5);

    private boolean isWaiting;
    private boolean isLogged;
    private long sinceNs;

    /** Nothing waits, or commands are taken again. */
    void reset()
    {
        isWaiting = false;
        isLogged = false;
    }

    /**
     * Commands wait.
     *
     * @param obstacle the reason, of {@link Appender#obstacle}.
     */
    void onWaiting(final long obstacle, final long nowNs)
    {
        if (!isWaiting)
        {
            isWaiting = true;
            sinceNs = nowNs;
        }
        else if (!isLogged && nowNs - sinceNs >= PATIENCE_NS)
        {
            isLogged = true;
            // A logger may block, and this thread must go on polling.
            Daemon.start("synod-futures-log", () -> log(obstacle));
        }
    }

    private static void log(final long obstacle)
    {
        System.getLogger("io.synod").log(Level.WARNING, "append has waited for " +
            TimeUnit.NANOSECONDS.toSeconds(PATIENCE_NS) + " s, and is still waiting: " + Appender.describe(obstacle));
    }
}
