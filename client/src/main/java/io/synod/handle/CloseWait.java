// SPDX-License-Identifier: Apache-2.0
package io.synod.handle;

import java.util.concurrent.TimeUnit;

import io.synod.SynodException;
import io.synod.failure.Reason;

/** Limits the time for which {@code close} waits for queued commands. It has no clock. */
public final class CloseWait
{
    /** Long enough for an election, or for a new client to connect. */
    private static final long STALL_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long LIMIT_NS = TimeUnit.SECONDS.toNanos(30);

    private final long startNs;
    private long progressNs;
    private long fewest = Long.MAX_VALUE;

    public CloseWait(final long nowNs)
    {
        startNs = nowNs;
    }

    /** Whether to keep waiting, while this many commands have no outcome. */
    public boolean continues(final long pending, final long nowNs)
    {
        if (pending < fewest)
        {
            progressNs = fewest == Long.MAX_VALUE ? startNs : nowNs;
            fewest = pending;
        }
        return pending > 0 && stalledNs(nowNs) < STALL_NS && nowNs - startNs < LIMIT_NS;
    }

    /** The time since a command last got its outcome. */
    public long stalledNs(final long nowNs)
    {
        return nowNs - progressNs;
    }

    /**
     * Throws unless both counts are 0.
     *
     * @param pending the commands that have no outcome.
     * @param waitCause explains why they have none.
     * @param failed  the commands whose failure the application has not seen.
     * @param failure one of those failures; may be null.
     */
    public static void report(final long pending, final String waitCause, final long failed, final Throwable failure)
    {
        if (pending + failed == 0)
        {
            return;
        }
        throw SynodException.unsafeToRetry(Reason.UNKNOWN_OUTCOME, "close could not store " + (pending + failed) +
            (pending + failed == 1 ? " command" : " commands") + ", which may be missing from the log" +
            (failed == 0 ? "" : ". " + failed + " had failed unnoticed: check the outcome of each command") +
            (pending == 0 ? "" : ". " + pending + " got no acknowledgement in time: " + waitCause), failure);
    }
}
