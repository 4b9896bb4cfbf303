// SPDX-License-Identifier: Apache-2.0
package io.synod.store;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The progress of all watches that are up to date: one number for all of them. */
final class Reached
{
    /** Watches with futures that wait for a revision. */
    private final Set<Watch> awaited = ConcurrentHashMap.newKeySet();
    private volatile long next;

    /** The first revision that these watches have neither been told of nor skipped. */
    long next()
    {
        return next;
    }

    /** On the thread of {@link Watches}, when all watches have what lies before. */
    void advance(final long newNext)
    {
        next = newNext;
        if (!awaited.isEmpty())
        {
            final List<Watch> toAsk = List.copyOf(awaited);
            toAsk.forEach(awaited::remove);
            toAsk.forEach(Watch::answerAwaited);
        }
    }

    /** Has a watch check again when the number has advanced. Any thread. */
    void await(final Watch watch)
    {
        awaited.add(watch);
    }

    void forget(final Watch watch)
    {
        awaited.remove(watch);
    }
}
