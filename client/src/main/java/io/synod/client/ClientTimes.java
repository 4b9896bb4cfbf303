// SPDX-License-Identifier: Apache-2.0
package io.synod.client;

import io.synod.protocol.ConfigException;

/**
 * A client's intervals and timeouts, in nanoseconds.
 *
 * @param connectIntervalNs   the time between attempts to connect to a member.
 * @param keepAliveIntervalNs the time between keep-alive messages.
 * @param memberTimeoutNs     how long a member can be silent before it is considered down; at least two keep-alive
 *                            intervals.
 * @param retryIntervalNs     how long to wait for a response before a request is resent.
 * @param ownAckTimeoutNs     how long a client inside a follower waits for that member's acknowledgement before it
 *                            asks the leader.
 */
public record ClientTimes(
    long connectIntervalNs, long keepAliveIntervalNs, long memberTimeoutNs, long retryIntervalNs, long ownAckTimeoutNs)
{
    private static final int OWN_ACK_TIMEOUTS_PER_KEEP_ALIVE = 16;

    public ClientTimes
    {
        if (connectIntervalNs <= 0 || keepAliveIntervalNs <= 0 || retryIntervalNs <= 0)
        {
            throw new ConfigException("times.connectInterval=" + connectIntervalNs + "ns, times.keepAliveInterval=" +
                keepAliveIntervalNs + "ns, times.retryInterval=" + retryIntervalNs + "ns must be > 0");
        }
        if (memberTimeoutNs / 2 < keepAliveIntervalNs)
        {
            throw new ConfigException("times.keepAliveInterval=" + keepAliveIntervalNs +
                "ns must be <= times.memberTimeout/2=" + memberTimeoutNs / 2 + "ns");
        }
    }

    /** Derives {@link #ownAckTimeoutNs}, which is 12.5 ms by default. */
    public ClientTimes(
        final long connectIntervalNs, final long keepAliveIntervalNs, final long memberTimeoutNs,
        final long retryIntervalNs)
    {
        this(connectIntervalNs, keepAliveIntervalNs, memberTimeoutNs, retryIntervalNs,
            keepAliveIntervalNs / OWN_ACK_TIMEOUTS_PER_KEEP_ALIVE);
    }

    /** Returns the defaults: a keep-alive every 200 ms, and a member timeout of one second. */
    public static ClientTimes defaults()
    {
        return new ClientTimes(50_000_000L, 200_000_000L, 1_000_000_000L, 500_000_000L);
    }
}
