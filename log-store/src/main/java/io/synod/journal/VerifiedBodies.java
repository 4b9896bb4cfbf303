// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import java.util.concurrent.atomic.AtomicLongArray;

/**
 * The long bodies that were verified a moment ago. A body is read once for each part that is sent, for each poll that
 * takes a few of its commands, and for each subscriber. Thread-safe; a race only causes another verification.
 */
final class VerifiedBodies
{
    /** A verification is valid only briefly, because a page may be evicted and read again from a failing disk. */
    static final long VALID_NS = 10_000_000L;

    private static final int COUNT = 16;
    /** The position in a pair whose time is being written. */
    private static final long BUSY = -1;

    /** Pairs of a position and a time, indexed by slot. Allocated on demand, because many logs are never read. */
    private volatile AtomicLongArray pairs;

    boolean contains(final long slot, final long position, final long nowNs)
    {
        final AtomicLongArray known = pairs;
        final int index = indexOf(slot);
        // The second read of the position rejects the time of a body that has replaced this one.
        return known != null && known.get(index) == position && nowNs - known.get(index + 1) < VALID_NS &&
            known.get(index) == position;
    }

    void add(final long slot, final long position, final long nowNs)
    {
        AtomicLongArray known = pairs;
        if (known == null)
        {
            known = new AtomicLongArray(2 * COUNT);
            pairs = known;
        }
        final int index = indexOf(slot);
        if (known.getAndSet(index, BUSY) != BUSY)
        {
            known.setRelease(index + 1, nowNs);
            known.setRelease(index, position);
        }
    }

    void clear()
    {
        pairs = null;
    }

    private static int indexOf(final long slot)
    {
        return 2 * ((int)slot & COUNT - 1);
    }
}
