// SPDX-License-Identifier: Apache-2.0
package io.synod.catalog;

import java.util.Arrays;

import io.synod.protocol.MemberSet;

/** Tracks which nodes are running, based on which nodes this one hears from. A short silence is ignored. */
final class NodeLiveness
{
    private static final long GRACE_NS = 1_000_000_000L;
    private static final long STEADY_NS = 3_000_000_000L;
    private static final long PATIENCE_NS = 5_000_000_000L;

    private final long[] heardNs = new long[Long.SIZE];
    private final long[] sinceNs = new long[Long.SIZE];
    private long recent;
    private long steady;
    private boolean hasStarted;

    void update(final long heard, final long nowNs)
    {
        if (!hasStarted)
        {
            Arrays.fill(heardNs, nowNs);
            hasStarted = true;
        }
        final long all = recent | heard;
        steady = MemberSet.EMPTY;
        for (int node = MemberSet.first(all); node != MemberSet.NOBODY; node = MemberSet.next(all, node))
        {
            if (MemberSet.contains(heard, node))
            {
                sinceNs[node] = MemberSet.contains(recent, node) ? sinceNs[node] : nowNs;
                heardNs[node] = nowNs;
                recent = MemberSet.with(recent, node);
                steady |= nowNs - sinceNs[node] >= STEADY_NS ? MemberSet.of(node) : MemberSet.EMPTY;
            }
            else if (nowNs - heardNs[node] >= GRACE_NS)
            {
                recent = MemberSet.without(recent, node);
            }
        }
    }

    /** Returns the nodes that were heard within the last second. */
    long recent()
    {
        return recent;
    }

    /**
     * Returns the nodes that may only be slow: those heard within the last five seconds, or all nodes during the first
     * five seconds.
     */
    long expected(final long nowNs)
    {
        long expected = MemberSet.EMPTY;
        for (int node = 0; node < heardNs.length; node++)
        {
            expected |= nowNs - heardNs[node] < PATIENCE_NS ? MemberSet.of(node) : MemberSet.EMPTY;
        }
        return expected;
    }

    /** Returns the nodes that have been heard for several seconds, and so are unlikely to be flapping. */
    long steady()
    {
        return steady;
    }
}
