// SPDX-License-Identifier: Apache-2.0
package io.synod.tree;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

import io.synod.store.engine.LeaseClock;

/** All sessions, indexed by id and by expiry time. */
final class Sessions
{
    private final LeaseClock clock = new LeaseClock();
    private final TreeMap<Long, Session> byId = new TreeMap<>();
    private final TreeSet<Session> byDeadline =
        new TreeSet<>(Comparator.comparingLong(Session::deadlineNs).thenComparingLong(Session::id));
    private long digest;

    LeaseClock clock()
    {
        return clock;
    }

    long digest()
    {
        return digest;
    }

    boolean isEmpty()
    {
        return byId.isEmpty();
    }

    /** Returns the sessions in id order. */
    Collection<Session> all()
    {
        return byId.values();
    }

    /** Returns null if there is no such session. */
    Session get(final long id)
    {
        return byId.get(id);
    }

    /** Adds a session, or replaces the one with the same id. */
    void put(final Session session)
    {
        remove(session.id());
        byId.put(session.id(), session);
        byDeadline.add(session);
        digest += session.digest();
    }

    void remove(final long id)
    {
        final Session old = byId.remove(id);
        if (old != null)
        {
            byDeadline.remove(old);
            digest -= old.digest();
        }
    }

    /** Resets the session's timeout after contact with its client. */
    void touch(final Session session)
    {
        put(session.until(clock.nowNs() + TimeUnit.MILLISECONDS.toNanos(session.timeoutMs())));
    }

    /** Returns the next expired session, or null. */
    Session ended()
    {
        return byDeadline.isEmpty() || byDeadline.first().deadlineNs() > clock.nowNs() ? null : byDeadline.first();
    }

    /**
     * Makes all sessions unusable. Each gets a full timeout, so that its client learns of the loss before the session's
     * ephemeral nodes are deleted.
     */
    void loseAll()
    {
        for (final Session session : List.copyOf(byId.values()))
        {
            touch(session.lost());
        }
    }

    void clear()
    {
        byId.clear();
        byDeadline.clear();
        digest = 0;
    }
}
