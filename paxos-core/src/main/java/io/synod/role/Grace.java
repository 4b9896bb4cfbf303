// SPDX-License-Identifier: Apache-2.0
package io.synod.role;

import java.util.Arrays;

import io.synod.protocol.Ballot;

/**
 * The time that a node with many logs adds to the leader timeout during an overload. A false suspicion there starts
 * hundreds of elections, whose load causes the next one ({@code docs/internals/idle-logs.md}). The grace grows with
 * each delay that the node observes, and then decays.
 */
final class Grace
{
    /** The limit is one leader timeout for this many logs, so a node with fewer logs has no grace. */
    private static final int LOGS_PER_TIMEOUT = 60;
    private static final long MAX_NS = 3_000_000_000L;
    /** A grace of one second is gone after this many seconds. */
    private static final int DECAY = 8;

    private final long leaderTimeoutNs;
    /** When each peer's grace reaches 0. */
    private final long[] endNs = new long[Ballot.MAX_MEMBER_ID + 1];
    private long limitNs;

    Grace(final long leaderTimeoutNs)
    {
        this.leaderTimeoutNs = leaderTimeoutNs;
        Arrays.fill(endNs, Long.MIN_VALUE / 2);
    }

    void logCount(final int logs)
    {
        limitNs = Math.min(MAX_NS, logs / LOGS_PER_TIMEOUT * leaderTimeoutNs);
    }

    /** This process did not run for a while, so all peers may seem late. */
    void onPause(final long pauseNs, final long nowNs)
    {
        for (int peer = 0; peer < endNs.length; peer++)
        {
            extend(peer, pauseNs, nowNs);
        }
    }

    /** A lost peer has returned. That was a delay, and no failure, if the longest grace would have covered it. */
    void onReturn(final int peer, final long silenceNs, final long nowNs)
    {
        if (silenceNs < leaderTimeoutNs + limitNs)
        {
            extend(peer, silenceNs, nowNs);
        }
    }

    private void extend(final int peer, final long delayNs, final long nowNs)
    {
        endNs[peer] = nowNs + DECAY * Math.min(limitNs, ns(peer, nowNs) + 2 * delayNs);
    }

    long ns(final int peer, final long nowNs)
    {
        return Math.max(0, endNs[peer] - nowNs) / DECAY;
    }
}
