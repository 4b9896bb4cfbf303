// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

/**
 * Detects when many named logs send heartbeats to a peer at once, as after a restart. Short datagrams may exceed the
 * congestion window, so on the heartbeat stream such a flood would starve the frames of elections.
 */
final class HeartbeatFlood
{
    static final long PERIOD_NS = 500_000_000L;

    /** The most heartbeats in a period that are not a flood: about 50 KB a second. */
    static final int MAX_PER_PERIOD = 128;

    private long periodNs;
    private int count;
    private boolean wasFlood;

    HeartbeatFlood(final long nowNs)
    {
        periodNs = nowNs;
    }

    /**
     * Counts a heartbeat, and returns whether it is part of a flood. A flood lasts to the end of the next period,
     * because heartbeats that alternate between two streams overtake each other.
     */
    boolean add(final long nowNs)
    {
        if (nowNs - periodNs >= PERIOD_NS)
        {
            wasFlood = count > MAX_PER_PERIOD && nowNs - periodNs < 2 * PERIOD_NS;
            periodNs = nowNs;
            count = 0;
        }
        return ++count > MAX_PER_PERIOD || wasFlood;
    }
}
