// SPDX-License-Identifier: Apache-2.0
package io.synod.client.aeron;

import java.util.concurrent.TimeUnit;

import io.synod.Appender;
import io.synod.client.Members;
import io.synod.protocol.MemberSet;

/** Tracks how long one connection has been blocked, and why. Only the polling thread updates it. */
final class WaitWatch
{
    private static final long CHECK_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(100);
    /** Connecting normally takes less than this. */
    private static final long PROBE_AFTER_NS = TimeUnit.SECONDS.toNanos(1);
    /** An election normally takes less than this. */
    private static final long WARN_AFTER_NS = TimeUnit.SECONDS.toNanos(5);

    private final WaitDiagnosis diagnosis;
    private final SharedChannels channels;
    private long checkedNs = System.nanoTime() - CHECK_INTERVAL_NS;
    private long sinceNs;
    private boolean isBlocked;
    private boolean wasServed;
    private volatile WaitCause cause = WaitCause.NONE;

    WaitWatch(final SharedChannels channels)
    {
        this.channels = channels;
        diagnosis = channels.diagnosis();
    }

    /** Whether {@link #update} should be called now. */
    boolean isDue(final long nowNs)
    {
        return nowNs - checkedNs >= CHECK_INTERVAL_NS;
    }

    /**
     * Records the state of the connection.
     *
     * @param who      what is waiting, for the log.
     * @param obstacle a code of {@link Appender}; 0 if nothing waits, or nothing is in its way.
     */
    void update(final long nowNs, final String who, final long obstacle, final Members members)
    {
        checkedNs = nowNs;
        final boolean isServed = members.nextServing(Members.NOBODY, MemberSet.EMPTY) != Members.NOBODY;
        wasServed |= isServed;
        if (obstacle == 0)
        {
            isBlocked = false;
            cause = WaitCause.NONE;
            return;
        }
        if (!isBlocked)
        {
            isBlocked = true;
            sinceNs = nowNs;
        }
        final long waitedNs = nowNs - sinceNs;
        if (obstacle != Appender.NOT_CONNECTED)
        {
            cause = WaitCause.of(obstacle);
        }
        else if (isServed || !diagnosis.canProbe())
        {
            cause = WaitCause.NO_LEADER;
        }
        else
        {
            cause = waitedNs < PROBE_AFTER_NS ?
                WaitCause.CONNECTING : diagnosis.ofSilence(channels.members(), wasServed, sinceNs, nowNs);
        }
        if (waitedNs >= WARN_AFTER_NS && !cause.equals(WaitCause.CONNECTING))
        {
            diagnosis.warn(who, waitedNs, cause, nowNs);
        }
    }

    /** The cause as of the last update. Any thread may call this. */
    WaitCause cause()
    {
        return cause;
    }
}
