// SPDX-License-Identifier: Apache-2.0
package io.synod.role;

import io.synod.protocol.ConfigException;

/**
 * The protocol's intervals and timeouts, in nanoseconds.
 *
 * @param heartbeatIntervalNs  the time between heartbeats to a peer.
 * @param leaderTimeoutNs      how long a member can be silent before it is considered down; at least three heartbeats.
 * @param retransmitIntervalNs how long to wait for a response before a message is resent.
 * @param diskStallLimitNs     how long the leader's disk can stall before the leader steps down.
 * @param handOverTimeoutNs    how long a leadership transfer can take before the leader abandons it and resumes.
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
     * Returns defaults that suit shared machines: a heartbeat every 60 ms and a leader timeout of 300 ms. A leader
     * survives a pause of up to 240 ms, and a killed leader is replaced in under half a second
     * (docs/reference/performance.md, "Failover").
     */
    public static Timing defaults()
    {
        return ofHeartbeat(DEFAULT_HEARTBEAT_NS);
    }

    /**
     * Returns timeouts proportional to a heartbeat interval, with a leader timeout of five heartbeats.
     *
     * @param heartbeatIntervalNs the time between heartbeats.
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
