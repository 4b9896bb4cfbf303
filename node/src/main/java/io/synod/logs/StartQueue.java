// SPDX-License-Identifier: Apache-2.0
package io.synod.logs;

import java.util.ArrayDeque;
import java.util.ArrayList;

import org.agrona.collections.ArrayListUtil;

/**
 * Lets a node's stored replicas start a few at a time. If a thousand started together, their frames would queue up for
 * longer than a heartbeat interval, and retransmissions would leave little time for elections. Used only by the replica
 * thread.
 */
final class StartQueue
{
    static final int MAX_STARTING = 32;

    /** A replica that has not {@linkplain Entry#hasSettled settled} within this time no longer blocks the others. */
    static final long SETTLE_TIMEOUT_NS = 10_000_000_000L;

    interface Entry
    {
        void onTurn();

        /** Whether the replica knows a leader, sleeps, or has stopped. */
        boolean hasSettled();
    }

    private record Start(Entry replica, long timeNs)
    {
    }

    private final ArrayDeque<Entry> waiting = new ArrayDeque<>();
    private final ArrayList<Start> starting = new ArrayList<>();

    void add(final Entry replica)
    {
        waiting.add(replica);
    }

    /** Lets waiting replicas start, up to the limit, and returns how many have started. */
    int work(final long nowNs)
    {
        for (int i = starting.size() - 1; i >= 0; i--)
        {
            if (starting.get(i).replica.hasSettled() || nowNs - starting.get(i).timeNs >= SETTLE_TIMEOUT_NS)
            {
                ArrayListUtil.fastUnorderedRemove(starting, i);
            }
        }
        final int turns = Math.min(waiting.size(), MAX_STARTING - starting.size());
        for (int i = 0; i < turns; i++)
        {
            final Entry replica = waiting.remove();
            starting.add(new Start(replica, nowNs));
            replica.onTurn();
        }
        return turns;
    }
}
