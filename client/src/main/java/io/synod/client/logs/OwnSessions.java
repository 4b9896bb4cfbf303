// SPDX-License-Identifier: Apache-2.0
package io.synod.client.logs;

import org.agrona.collections.LongHashSet;

/** The latest sessions that a client or node has opened on one log. Thread-safe. */
final class OwnSessions
{
    private static final int REMEMBERED = 1 << 15;

    private LongHashSet newer = new LongHashSet();
    private LongHashSet older = new LongHashSet();
    private long formation;

    /** Session ids start again in a cluster with another formation id. */
    synchronized void add(final long newFormation, final long sessionId)
    {
        if (newFormation != formation || newer.size() == REMEMBERED)
        {
            older = newFormation == formation ? newer : new LongHashSet();
            newer = new LongHashSet();
            formation = newFormation;
        }
        newer.add(sessionId);
    }

    /** {@code currentFormation} is 0 unless the cluster is known to have been replaced. */
    synchronized boolean contains(final long currentFormation, final long sessionId)
    {
        return (currentFormation == 0 || currentFormation == formation) &&
            (newer.contains(sessionId) || older.contains(sessionId));
    }
}
