// SPDX-License-Identifier: Apache-2.0
package io.synod.store;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The position of all watches that are caught up with a {@link WatchGroup}. They share this one number, so that the
 * group can advance without visiting each watch.
 */
final class WatchProgress
{
    /** Watches with futures that wait for a revision. */
    private final Set<Watch> awaited = ConcurrentHashMap.newKeySet();
    private volatile long next;

    /** The first revision that these watches have neither received nor skipped. */
    long next()
    {
        return next;
    }

    /** Called on the store's thread once all watches have received the changes before {@code newNext}. */
    void advance(final long newNext)
    {
        next = newNext;
        if (!awaited.isEmpty())
        {
            final List<Watch> watches = List.copyOf(awaited);
            watches.forEach(awaited::remove);
            watches.forEach(Watch::completeAwaited);
        }
    }

    /** Makes the watch check its futures again at the next advance. Any thread may call this. */
    void await(final Watch watch)
    {
        awaited.add(watch);
    }

    void forget(final Watch watch)
    {
        awaited.remove(watch);
    }
}
