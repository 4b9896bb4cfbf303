// SPDX-License-Identifier: Apache-2.0
package io.synod.session;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * The outcomes of the sessions that have expired most recently, for clients that outlive their sessions. They follow
 * from the decided log, so a member that has them is right. Members need not agree on which ones they still have, and
 * so snapshots and digests omit them.
 */
public final class ExpiredSessions
{
    private static final long RETENTION_NS = TimeUnit.DAYS.toNanos(1);

    /** What a session had stored when it expired. */
    public static final class Outcomes
    {
        private final SequenceRuns runs;
        private final long owner;
        private final long expiredNs;

        private Outcomes(final SequenceRuns runs, final long owner, final long expiredNs)
        {
            this.runs = runs;
            this.owner = owner;
            this.expiredNs = expiredNs;
        }

        /** No later request of the session is in the log, or ever will be. */
        public long lastRequestId()
        {
            return runs.lastRequestId();
        }

        /** The sequence of a request up to the last one; 0 if it is forgotten. */
        public long sequenceOf(final long requestId)
        {
            return runs.sequenceOf(requestId);
        }

        /** As {@link SessionTable#restOfRun}. */
        public long restOfRun(final long requestId)
        {
            return runs.restOfRun(requestId);
        }
    }

    /** In the order of their expiry. */
    private final Map<Long, Outcomes> sessions = new LinkedHashMap<>();
    private int maxSessions;

    ExpiredSessions(final int maxSessions)
    {
        this.maxSessions = maxSessions;
    }

    /** Null if the session has not expired, or is forgotten. */
    public Outcomes find(final long sessionId)
    {
        return sessions.isEmpty() ? null : sessions.get(sessionId);
    }

    long ownerOf(final long sessionId)
    {
        final Outcomes found = find(sessionId);
        return found == null ? 0 : found.owner;
    }

    void add(final long sessionId, final SequenceRuns runs, final long owner, final long timeNs)
    {
        sessions.put(sessionId, new Outcomes(runs, owner, timeNs));
        prune(timeNs);
    }

    void prune(final long timeNs)
    {
        final Iterator<Outcomes> oldest = sessions.values().iterator();
        while (oldest.hasNext() && (timeNs - oldest.next().expiredNs >= RETENTION_NS || sessions.size() > maxSessions))
        {
            oldest.remove();
        }
    }

    /** Keeps no sessions from now on. */
    void disable()
    {
        maxSessions = 0;
        sessions.clear();
    }
}
