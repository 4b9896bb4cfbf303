// SPDX-License-Identifier: Apache-2.0
package io.synod.session;

/**
 * The outcomes of the sessions that have expired most recently, for clients that outlive their sessions. They follow
 * from the decided log, so a member that has them is right. Members need not agree on which ones they still have, and
 * so snapshots and digests omit them.
 */
public final class ExpiredSessions
{
    private static final long RETENTION_NS = 24 * 3600 * 1_000_000_000L;

    /** What a session had stored when it expired. */
    public static final class Outcomes
    {
        private final long sessionId;
        private final SequenceRuns runs;
        private final long owner;
        private final long expiredNs;
        /** The session that expired next. */
        private Outcomes next;

        private Outcomes(final long sessionId, final SequenceRuns runs, final long owner, final long expiredNs)
        {
            this.sessionId = sessionId;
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

    /** A list, which costs an idle log no memory. It is searched only for sessions that are not open. */
    private Outcomes oldest;
    private Outcomes newest;
    private int size;
    private int maxSessions;

    ExpiredSessions(final int maxSessions)
    {
        this.maxSessions = maxSessions;
    }

    /** Null if the session has not expired, or is forgotten. */
    public Outcomes find(final long sessionId)
    {
        Outcomes found = oldest;
        while (found != null && found.sessionId != sessionId)
        {
            found = found.next;
        }
        return found;
    }

    long ownerOf(final long sessionId)
    {
        final Outcomes found = find(sessionId);
        return found == null ? 0 : found.owner;
    }

    void add(final long sessionId, final SequenceRuns runs, final long owner, final long timeNs)
    {
        final Outcomes added = new Outcomes(sessionId, runs, owner, timeNs);
        if (size == 0)
        {
            oldest = added;
        }
        else
        {
            newest.next = added;
        }
        newest = added;
        size++;
        prune(timeNs);
    }

    void prune(final long timeNs)
    {
        while (size > 0 && (size > maxSessions || timeNs - oldest.expiredNs >= RETENTION_NS))
        {
            oldest = oldest.next;
            size--;
        }
        newest = size == 0 ? null : newest;
    }

    /** Keeps no sessions from now on. */
    void disable()
    {
        maxSessions = 0;
        prune(0);
    }
}
