// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

/**
 * Detects when many named logs send heartbeats to a peer at once, as after a restart. The caller then sends them on the
 * ordinary stream instead of the heartbeat stream. On the heartbeat stream each is a small datagram, which is sent even
 * if the congestion window is full. So a flood there would use up the path's capacity, and starve election messages.
 * It would also delay the pulses, because a step of the member sends only a few such datagrams.
 */
final class HeartbeatFlood
{
    static final long PERIOD_NS = 500_000_000L;

    /** More heartbeats than this in one period are a flood. The limit amounts to about 50 KB a second. */
    static final int MAX_PER_PERIOD = 128;

    /** A longer backlog of the heartbeat stream is a flood too. This is about half of what one step sends. */
    static final int MAX_UNSENT_BYTES = 2048;

    private long periodNs;
    private int count;
    private boolean wasFlood;

    HeartbeatFlood(final long nowNs)
    {
        periodNs = nowNs;
    }

    /**
     * Counts a heartbeat, and returns whether it is part of a flood. A flood is assumed to last through the next
     * period, because heartbeats would be reordered if they kept switching between the two streams.
     */
    boolean add(final long unsentBytes, final long nowNs)
    {
        if (nowNs - periodNs >= PERIOD_NS)
        {
            wasFlood = count > MAX_PER_PERIOD && nowNs - periodNs < 2 * PERIOD_NS;
            periodNs = nowNs;
            count = 0;
        }
        if (unsentBytes > MAX_UNSENT_BYTES)
        {
            count = MAX_PER_PERIOD;
        }
        return ++count > MAX_PER_PERIOD || wasFlood;
    }
}
