// SPDX-License-Identifier: Apache-2.0
package io.synod.process;

import io.synod.protocol.ConfigException;
import io.synod.role.Limits;

/**
 * Checks at startup that the heap is large enough for the configured session limits. A node with too little heap would
 * fail soon after it has started.
 */
final class HeapCheck
{
    private static final int MIB = 1 << 20;

    /** Number of session tables in a node: one for decided entries, and one for proposed ones. */
    private static final int TABLES = 2;

    /** Heap for everything but the tables. */
    private static final int OTHER_HEAP = 16 * MIB;

    private HeapCheck()
    {
    }

    /** Throws if the session tables would not fit in the heap once grown to the maximum number of sessions. */
    static void check(final Limits limits, final long heapLength)
    {
        final long tablesLength = tablesLength(limits);
        if (heapLength < tablesLength + OTHER_HEAP / 4)
        {
            final long needed = (tablesLength * 3 / 2 + OTHER_HEAP) / MIB;
            throw new ConfigException("this process may have " + heapLength / MIB + " MiB of heap, and a member with " +
                "limits.maxSessions=" + limits.maxSessions() + " and limits.rememberedRequests=" +
                limits.rememberedRequests() + " needs " + needed + ": start java with -Xmx" + needed +
                "m (./synod takes it from SYNOD_JAVA_OPTS), or lower one of the two");
        }
    }

    /** The heap left for the state machine and the rest of the process when all sessions are open. */
    static long freeHeap(final Limits limits)
    {
        return Math.max(0, Runtime.getRuntime().maxMemory() - tablesLength(limits) - OTHER_HEAP);
    }

    /**
     * Returns the bytes of the session tables when all sessions are open. Throws if one table would be too large to
     * copy into a single buffer.
     */
    private static long tablesLength(final Limits limits)
    {
        if ((long)Integer.highestOneBit(limits.maxSessions()) * limits.rememberedRequests() > 1 << 28)
        {
            throw new ConfigException("limits.maxSessions=" + limits.maxSessions() + " times " +
                "limits.rememberedRequests=" + limits.rememberedRequests() + " must be at most " + (1 << 28) +
                ": lower one of them");
        }
        return (long)TABLES * Long.BYTES * limits.maxSessions() * limits.rememberedRequests();
    }
}
