// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.plan;

import io.synod.role.Timing;

/**
 * The client settings of a simulated run, chosen at random from its seed.
 *
 * @param pauseNs          mean time between two commands of a client.
 * @param window           maximum number of requests in flight per client.
 * @param sessionTimeoutNs idle time after which a session expires.
 * @param maxConnections   maximum number of connections per member.
 * @param maxPartLength    bytes of an entry that are sent to a subscriber at once.
 * @param streamLength     capacity of a stream, in frames.
 * @param spoilt           probability that a frame is corrupted.
 * @param faults           number of faults of clients and their links.
 */
public record ClientOptions(
    int appenders,
    long pauseNs,
    int window,
    int subscribers,
    long sessionTimeoutNs,
    int maxConnections,
    int maxPartLength,
    int streamLength,
    double spoilt,
    int faults)
{
    private static final long MIN_SESSION_TIMEOUT_NS = 100_000_000L;

    static ClientOptions draw(final SimRandom random, final long seed, final Timing timing)
    {
        final SimRandom own = new SimRandom(seed, "clients");
        final int appenders = random.between(1, 3);
        final int subscribers = own.pick(0, 1, 1, 2);
        final long heartbeatNs = timing.heartbeatIntervalNs();
        return new ClientOptions(
            appenders,
            random.between(heartbeatNs / 3, 2 * heartbeatNs),
            random.pick(1, 2, 4, 8),
            subscribers,
            Math.max(MIN_SESSION_TIMEOUT_NS, timing.leaderTimeoutNs() * own.between(4, 8) / 2),
            own.chance(0.3) ? appenders + subscribers : 64,
            own.pick(24, 64, 1024),
            own.pick(4, 16, 64),
            own.chance(0.3) ? own.between(0.0, 0.1) : 0,
            own.chance(0.9) ? own.between(4, 40) : 0);
    }

    public ClientOptions oneAppender()
    {
        return new ClientOptions(
            1, pauseNs, window, 0, sessionTimeoutNs, maxConnections, maxPartLength, streamLength, spoilt, faults / 4);
    }

    public ClientOptions withSpareConnections()
    {
        return new ClientOptions(
            1, pauseNs, window, subscribers, sessionTimeoutNs, 1024, maxPartLength, streamLength, spoilt, faults);
    }

    public ClientOptions withWindow(final int requests, final boolean areMany)
    {
        return new ClientOptions(
            areMany ? 3 : appenders, areMany ? pauseNs / 3 : pauseNs, requests, subscribers, sessionTimeoutNs,
            areMany ? 64 : maxConnections, maxPartLength, streamLength, spoilt, faults);
    }

    public ClientOptions none()
    {
        return new ClientOptions(
            0, pauseNs, window, 0, sessionTimeoutNs, maxConnections, maxPartLength, streamLength, 0, 0);
    }
}
