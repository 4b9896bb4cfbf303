// SPDX-License-Identifier: Apache-2.0
package io.synod.server;

import org.agrona.collections.Long2LongHashMap;

import io.synod.protocol.BatchDescriptor;
import io.synod.protocol.Role;
import io.synod.replica.Replica;
import io.synod.session.SessionTable;

/**
 * Expires the sessions of silent clients, on the leader. Expiry is a log entry, so a session ends at the same slot on
 * every member, and a deposed leader cannot expire it. A new leader restarts the timeouts of all sessions.
 */
final class SessionWatch
{
    private static final int CHECKS_PER_TIMEOUT = 8;
    private static final long NEVER = Long.MIN_VALUE;

    private final Replica replica;
    private final long timeoutNs;
    private final Long2LongHashMap heardNs = new Long2LongHashMap(NEVER);
    private long ledBallot;
    private long ledSinceNs;
    private long checkedNs;
    private long workedNs;

    SessionWatch(final Replica replica, final long timeoutNs)
    {
        this.replica = replica;
        this.timeoutNs = timeoutNs;
    }

    void onHeard(final long sessionId, final long nowNs)
    {
        if (replica.sessions().isOpen(sessionId))
        {
            heardNs.put(sessionId, nowNs);
        }
    }

    /** Periodically closes expired sessions, and stops tracking the closed ones. */
    int work(final long nowNs)
    {
        // Restart the timeouts after a pause of this thread, because messages sent meanwhile are still unread.
        final boolean wasPaused = nowNs - workedNs >= timeoutNs / 2;
        workedNs = nowNs;
        if (wasPaused || replica.leaderBallot() != ledBallot)
        {
            ledBallot = replica.leaderBallot();
            ledSinceNs = nowNs;
            checkedNs = nowNs;
        }
        if (nowNs - checkedNs < timeoutNs / CHECKS_PER_TIMEOUT)
        {
            return 0;
        }
        checkedNs = nowNs;
        heardNs.keySet().removeIfLong(sessionId -> !replica.sessions().isOpen(sessionId));
        return replica.role() == Role.LEADER ? closeExpired(nowNs) : 0;
    }

    private int closeExpired(final long nowNs)
    {
        final SessionTable sessions = replica.sessions();
        int closed = 0;
        for (int i = 0; i < sessions.capacity(); i++)
        {
            final long sessionId = sessions.sessionIdAt(i);
            if (sessionId == 0)
            {
                continue;
            }
            // The timeout of a new session begins now.
            heardNs.putIfAbsent(sessionId, nowNs);
            if (nowNs - Math.max(ledSinceNs, heardNs.get(sessionId)) >= timeoutNs &&
                replica.closeSession(sessionId, BatchDescriptor.EXPIRED) > 0)
            {
                closed++;
            }
        }
        return closed;
    }
}
