// SPDX-License-Identifier: Apache-2.0
package io.synod.client.loop;

import java.util.Optional;
import java.util.concurrent.TimeUnit;

import io.synod.Appender;
import io.synod.SynodException;
import io.synod.client.Members;
import io.synod.protocol.MemberSet;

/** Tracks how long one connection has been blocked, and why. Only the loop updates it. */
final class WaitWatch
{
    /** An obstacle besides the codes of {@link Appender}: the leader's state machine is stuck. */
    static final long MACHINE_STUCK = Long.MIN_VALUE;
    /** Another such obstacle: members respond, but the commands that a subscription waits for do not arrive. */
    static final long NO_COMMANDS = MACHINE_STUCK + 1;

    private static final long CHECK_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(100);
    /** The wait after which silent members are probed. Connecting normally takes less time. */
    private static final long PROBE_AFTER_NS = TimeUnit.SECONDS.toNanos(1);
    /** The wait after which a warning is logged. An election normally takes less time. */
    private static final long WARN_AFTER_NS = TimeUnit.SECONDS.toNanos(5);

    private final ClientLoop loop;
    /** The route of a named log; null for the main log. */
    private final LogRoute route;
    private boolean wasLeaderless;
    private long checkedNs;
    private long sinceNs;
    private boolean isBlocked;
    private volatile WaitCause cause = WaitCause.NONE;
    /** Whether the wait has lasted for {@link #WARN_AFTER_NS}. */
    private volatile boolean isLong;

    WaitWatch(final ClientLoop loop, final LogRoute route)
    {
        this.route = route;
        this.loop = loop;
        checkedNs = loop.nowNs - CHECK_INTERVAL_NS;
    }

    boolean isDue(final long nowNs)
    {
        return nowNs - checkedNs >= CHECK_INTERVAL_NS;
    }

    /**
     * Records the state of the connection.
     *
     * @param who      describes what is waiting, for warnings.
     * @param obstacle an {@link Appender} code; 0 if nothing is waiting, or nothing blocks it.
     */
    void update(final long nowNs, final String who, final long obstacle, final Members members)
    {
        checkedNs = nowNs;
        if (route != null)
        {
            watchRoute(nowNs, members.leader() == Members.NOBODY);
        }
        if (obstacle == 0)
        {
            isBlocked = false;
            isLong = false;
            cause = WaitCause.NONE;
            return;
        }
        if (!isBlocked)
        {
            isBlocked = true;
            sinceNs = nowNs;
        }
        final long waitedNs = nowNs - sinceNs;
        final boolean isServed = members.nextServing(Members.NOBODY, MemberSet.EMPTY) != Members.NOBODY;
        if (obstacle == MACHINE_STUCK)
        {
            cause = WaitCause.ofStuckMachines(members);
        }
        else if (obstacle == NO_COMMANDS)
        {
            cause = WaitCause.NO_COMMANDS;
        }
        else if (obstacle != Appender.NOT_CONNECTED)
        {
            cause = WaitCause.of(obstacle);
        }
        else if (isServed || !loop.diagnosis.canProbe())
        {
            cause = WaitCause.NO_LEADER;
        }
        else if (route != null && loop.channels.isAnyReached())
        {
            cause = WaitCause.NO_REPLICA;
        }
        else
        {
            final boolean wasServed = loop.channels.wasServed();
            cause = waitedNs < PROBE_AFTER_NS ?
                WaitCause.CONNECTING :
                loop.diagnosis.ofSilence(loop.directory.members(), wasServed, sinceNs, nowNs);
        }
        isLong = waitedNs >= WARN_AFTER_NS;
        if (isLong && !cause.equals(WaitCause.CONNECTING))
        {
            loop.diagnosis.warn(
                route == null ? who : who + " on log '" + route.name() + "'", waitedNs, cause, nowNs);
        }
    }

    private void watchRoute(final long nowNs, final boolean isLeaderless)
    {
        loop.searchUnknownNodes(route.replicas());
        if (wasLeaderless && isLeaderless)
        {
            route.onNoLeader(nowNs);
        }
        else if (wasLeaderless)
        {
            route.onLeader();
        }
        wasLeaderless = isLeaderless;
    }

    /** The cause, if the wait is long enough to be logged. Any thread may call this. */
    Optional<SynodException> stall()
    {
        final WaitCause current = cause;
        return isLong && !current.equals(WaitCause.NONE) ?
            Optional.of(new SynodException(current.reason(), current.text())) : Optional.empty();
    }

    /** The cause as of the last update. Any thread may call this. */
    WaitCause cause()
    {
        return cause;
    }
}
