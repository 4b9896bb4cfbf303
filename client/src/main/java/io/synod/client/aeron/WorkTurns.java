// SPDX-License-Identifier: Apache-2.0
package io.synod.client.aeron;

/**
 * Limits how often connections to named logs do the shared work, which is to run the {@link SharedChannels}. A thread
 * that polls many connections in a loop then does that work once per pass, so their requests share datagrams.
 * Thread-safe.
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

    /**
     * Returns whether this connection should do the shared work. Returns false if another connection has done the work
     * both since this connection's previous call and within the last {@link #TURN_NS}.
     */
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

    /** Returns whether a subscription should do the shared work, which is when none has done it recently. */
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
