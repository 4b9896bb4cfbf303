// SPDX-License-Identifier: Apache-2.0
package io.synod.client.loop;

import java.lang.System.Logger.Level;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;

import org.agrona.concurrent.AgentTerminationException;

import io.synod.failure.Reason;
import io.synod.transport.aeron.MemberAddresses;

/**
 * Probes silent members and logs long waits, on behalf of all connections of a client, so that a thousand appenders
 * cause one probe and one warning. Probes and loggers can block, so they run in the background. Thread-safe.
 */
final class WaitDiagnosis
{
    private static final long PROBE_INTERVAL_NS = TimeUnit.SECONDS.toNanos(3);
    private static final long WARNING_INTERVAL_NS = TimeUnit.MINUTES.toNanos(5);

    /**
     * When each cause was last logged. The key includes the text, not only the reason. Otherwise a guess made after a
     * lost probe would suppress a later, more accurate warning.
     */
    private final Map<WaitCause, Long> warnedNs = new HashMap<>();
    /** Null for the connections of a node, because a node already logs messages about the state of its peers. */
    private volatile BiFunction<MemberAddresses, Boolean, WaitCause> probe;
    private final LoopEnvironment environment;
    private boolean isProbing;
    /** Null until the first probe has finished. */
    private WaitCause found;
    private long foundNs;

    WaitDiagnosis(final LoopEnvironment environment)
    {
        this.environment = environment;
    }

    void probeWith(final BiFunction<MemberAddresses, Boolean, WaitCause> newProbe)
    {
        probe = newProbe;
    }

    boolean canProbe()
    {
        return probe != null;
    }

    /**
     * Returns why no member responds, as far as that is known, and starts the next probe if it is due.
     *
     * @param wasServed whether a member has ever responded to this client, on any connection.
     * @param sinceNs   when the silence began; earlier findings are out of date.
     */
    synchronized WaitCause ofSilence(
        final MemberAddresses members, final boolean wasServed, final long sinceNs, final long nowNs)
    {
        final boolean isKnown = found != null && foundNs - sinceNs >= 0;
        if (!isProbing && (!isKnown || nowNs - foundNs >= PROBE_INTERVAL_NS))
        {
            isProbing = true;
            if (!tryStart(() -> probe(members, wasServed)))
            {
                isProbing = false;
            }
        }
        return isKnown ? found : WaitCause.CONNECTING;
    }

    /** Returns false if no thread can be started. That must not fail the connection that is waiting. */
    private boolean tryStart(final Runnable task)
    {
        try
        {
            environment.background().execute(task);
            return true;
        }
        catch (final OutOfMemoryError ex)
        {
            return false;
        }
    }

    private void probe(final MemberAddresses members, final boolean wasServed)
    {
        WaitCause cause = WaitCause.CONNECTING;
        try
        {
            cause = probe.apply(members, wasServed);
        }
        finally
        {
            onFound(cause);
        }
    }

    private synchronized void onFound(final WaitCause cause)
    {
        found = cause;
        foundNs = environment.clock().nanoTime();
        isProbing = false;
    }

    /** Logs why the channels are reopened, unless that is routine: a long pause, or a change of addresses. */
    synchronized void onLoss(final Throwable failure, final long nowNs)
    {
        if (failure != null && !(failure instanceof AgentTerminationException) &&
            claimWarning(new WaitCause(Reason.FAULTED, failure.getClass().getName()), nowNs))
        {
            tryStart(() -> System.getLogger("io.synod")
                .log(Level.WARNING, "the client's transport has failed, and is opened again", failure));
        }
    }

    private boolean claimWarning(final WaitCause cause, final long nowNs)
    {
        warnedNs.values().removeIf(lastNs -> nowNs - lastNs >= WARNING_INTERVAL_NS);
        return warnedNs.putIfAbsent(cause, nowNs) == null;
    }

    /** Logs a wait, unless one with the same cause was logged recently. */
    synchronized void warn(final String who, final long waitedNs, final WaitCause cause, final long nowNs)
    {
        if (claimWarning(cause, nowNs))
        {
            tryStart(() -> System.getLogger("io.synod").log(Level.WARNING, who +
                " has waited for " + TimeUnit.NANOSECONDS.toSeconds(waitedNs) + " s, and is still waiting: " +
                cause.text()));
        }
    }
}
