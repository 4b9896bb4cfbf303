// SPDX-License-Identifier: Apache-2.0
package io.synod.client.aeron;

/**
 * Limits how often connections to named logs do the shared work, which is to run the {@link SharedChannels}. A thread
 * that polls many of them in turn then does it once per round, and their requests share datagrams. Thread-safe.
 */
final class WorkTurns
{
    /** The interval for subscriptions: longer than a thread takes to poll hundreds of idle ones. */
    private static final long SUBSCRIBER_INTERVAL_NS = 30_000L;

    /** The interval for other connections: longer than a thread takes to poll dozens of busy appenders. */
    private static final long TURN_NS = 200_000L;

    /** When a subscription to a named log last did the shared work. */
    private volatile long subscriberWorkedNs = System.nanoTime();

    /** When {@link #claim} last returned true. */
    private volatile long turnWorkedNs = System.nanoTime() - TURN_NS;

    /** Returns false if another connection has just done the shared work, after this one's last call. */
    boolean claim(final ClientConnection connection)
    {
        final long nowNs = System.nanoTime();
        final long lastNs = turnWorkedNs;
        if (lastNs != connection.seenTurnNs && nowNs - lastNs < TURN_NS)
        {
            connection.seenTurnNs = lastNs;
            return false;
        }
        turnWorkedNs = nowNs;
        connection.seenTurnNs = nowNs;
        return true;
    }

    /** Returns false if another subscription has just done the shared work. */
    boolean claimForSubscriber(final long nowNs)
    {
        if (nowNs - subscriberWorkedNs < SUBSCRIBER_INTERVAL_NS)
        {
            return false;
        }
        subscriberWorkedNs = nowNs;
        return true;
    }
}
