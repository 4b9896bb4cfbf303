// SPDX-License-Identifier: Apache-2.0
package io.synod.role;

import io.synod.protocol.ConfigException;

/**
 * Intervals and timeouts of the protocol, in nanoseconds.
 *
 * @param heartbeatIntervalNs  time between two heartbeats to a peer.
 * @param leaderTimeoutNs      silence after which a member counts as lost; at least 3 heartbeats.
 * @param retransmitIntervalNs time without an answer after which a message is sent again.
 * @param diskStallLimitNs     time without progress of its own disk after which a leader steps down.
 * @param handOverTimeoutNs    time after which a leader gives up handing over, and goes on leading.
 */
public record Timing(
    long heartbeatIntervalNs,
    long leaderTimeoutNs,
    long retransmitIntervalNs,
    long diskStallLimitNs,
    long handOverTimeoutNs)
{
    private static final long DEFAULT_HEARTBEAT_NS = 60_000_000L;

    public Timing
    {
        positive("heartbeatInterval", heartbeatIntervalNs);
        positive("retransmitInterval", retransmitIntervalNs);
        positive("diskStallLimit", diskStallLimitNs);
        positive("handOverTimeout", handOverTimeoutNs);
        if (leaderTimeoutNs / 3 < heartbeatIntervalNs)
        {
            throw new ConfigException("timing.heartbeatInterval=" + heartbeatIntervalNs +
                "ns must be <= timing.leaderTimeout/3=" + leaderTimeoutNs / 3 + "ns");
        }
    }

    /**
     * Times for shared machines: 60 ms between heartbeats, and a leader timeout of 300 ms. A leader that gets no
     * processor for up to 240 ms stays the leader, and one that is killed is replaced in less than half a second
     * (docs/reference/performance.md, "Failover").
     *
     * @return the defaults.
     */
    public static Timing defaults()
    {
        return ofHeartbeat(DEFAULT_HEARTBEAT_NS);
    }

    /**
     * Times in proportion to the heartbeat: a leader timeout of 5 heartbeats.
     *
     * @param heartbeatIntervalNs time between two heartbeats.
     * @return all times.
     */
    public static Timing ofHeartbeat(final long heartbeatIntervalNs)
    {
        final long leaderTimeoutNs = 5 * heartbeatIntervalNs;
        return new Timing(
            heartbeatIntervalNs, leaderTimeoutNs, heartbeatIntervalNs, 2 * leaderTimeoutNs, 2 * leaderTimeoutNs);
    }

    private static void positive(final String name, final long value)
    {
        if (value <= 0)
        {
            throw new ConfigException("timing." + name + "=" + value + "ns must be > 0");
        }
    }
}
