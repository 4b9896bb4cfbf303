// SPDX-License-Identifier: Apache-2.0
package io.synod.role;

import io.synod.protocol.Ballot;
import io.synod.protocol.Heartbeat;
import io.synod.protocol.MemberSet;

/**
 * Estimates the round trip to each peer, and derives timeouts from it ({@code docs/internals/protocol-timers.md}).
 * Heartbeats carry timestamps and echo them, as TCP segments do (RFC 7323), so each echo shows which heartbeat it
 * answers.
 * <p>
 * The estimate is the smallest sample of the last one or two leader timeouts. Unlike the average of RFC 6298, it
 * recovers from a process pause with the first good sample, so a pause does not slow a later failover. Peers that send
 * no timestamps have no estimate, and get the configured intervals. Methods that return a time or a factor also accept
 * {@link MemberSet#NOBODY}.
 */
public final class LinkTimes
{
    /** The greatest length of a "short" entry. Sending it takes less than a heartbeat interval, even at 1 Mbit/s. */
    public static final int SHORT_LENGTH = 4096;

    /** The time per byte at 1 Mbit/s, the slowest link that the design assumes. Slower links rely on backoff. */
    public static final long NS_PER_BYTE = 8_000;

    /** The maximum number of times that a timeout doubles. */
    public static final int MAX_BACKOFF = 4;

    public static final int MAX_FETCH_FACTOR = 64;

    private static final long ROUND_TRIP_PER_FETCH_NS = 4_000_000L;
    /**
     * Samples of more than this many leader timeouts are ignored: they can only result from the echo of a timestamp
     * from before a reboot.
     */
    private static final int MAX_SAMPLE_TIMEOUTS = 16;
    private static final int LIMIT = Ballot.MAX_MEMBER_ID + 1;

    private final Links links;
    private final Timing timing;
    private final long[] sentNs = new long[LIMIT];
    private final long[] echoNs = new long[LIMIT];
    private final long[] arrivedNs = new long[LIMIT];
    private final int[] sendingLengths = new int[LIMIT];
    private final long[] periodFromNs = new long[LIMIT];
    private final long[] leastOfPeriodNs = new long[LIMIT];
    private final long[] roundTripsNs = new long[LIMIT];
    /** The peers whose last heartbeat has not been assigned an arrival time yet. */
    private long fresh;

    public LinkTimes(final Links links, final Timing timing)
    {
        this.links = links;
        this.timing = timing;
    }

    public void onHeartbeat(final int from, final Heartbeat heartbeat)
    {
        sentNs[from] = heartbeat.sentNs();
        echoNs[from] = heartbeat.echoNs();
        sendingLengths[from] = heartbeat.sendingLength();
        if (heartbeat.sentNs() == 0)
        {
            roundTripsNs[from] = 0;
        }
        else
        {
            fresh = MemberSet.with(fresh, from);
        }
    }

    /**
     * Takes round trip samples from the heartbeats received since the last call. That cannot be done on arrival,
     * because the core is given the current time only here.
     */
    public void work(final long nowNs)
    {
        for (int peer = MemberSet.first(fresh); peer != MemberSet.NOBODY; peer = MemberSet.next(fresh, peer))
        {
            arrivedNs[peer] = nowNs;
            final long sampleNs = nowNs - echoNs[peer];
            // A sample can be slightly negative on a low-latency link, if the peer's clock runs faster.
            if (echoNs[peer] != 0 && sampleNs > -timing.leaderTimeoutNs() &&
                sampleNs / MAX_SAMPLE_TIMEOUTS < timing.leaderTimeoutNs())
            {
                onSample(peer, Math.max(1, sampleNs), nowNs);
            }
        }
        fresh = MemberSet.EMPTY;
    }

    private void onSample(final int peer, final long sampleNs, final long nowNs)
    {
        final boolean isFirst = roundTripsNs[peer] == 0;
        if (isFirst || nowNs - periodFromNs[peer] >= timing.leaderTimeoutNs())
        {
            roundTripsNs[peer] = isFirst ? sampleNs : leastOfPeriodNs[peer];
            leastOfPeriodNs[peer] = sampleNs;
            periodFromNs[peer] = nowNs;
        }
        leastOfPeriodNs[peer] = Math.min(leastOfPeriodNs[peer], sampleNs);
        roundTripsNs[peer] = Math.min(roundTripsNs[peer], sampleNs);
    }

    /** The {@link Heartbeat#echoNs} to send to a peer: its last timestamp, plus the time since that arrived. */
    public long echoNs(final int peer, final long nowNs)
    {
        final long ageNs = nowNs - arrivedNs[peer];
        // Omit an old echo. An idle log may get no heartbeat for hours (see Pulses), during which the two clocks drift
        // apart by more than a round trip.
        final boolean isRecent = ageNs / MAX_SAMPLE_TIMEOUTS < timing.leaderTimeoutNs();
        return sentNs[peer] != 0 && isRecent && links.isHeard(peer, nowNs) ? sentNs[peer] + ageNs : 0;
    }

    /** The estimated round trip; 0 if there is none. */
    public long roundTripNs(final int peer)
    {
        return peer == MemberSet.NOBODY ? 0 : roundTripsNs[peer];
    }

    public long longestRoundTripNs(final long peers)
    {
        long longestNs = 0;
        for (int peer = MemberSet.first(peers); peer != MemberSet.NOBODY; peer = MemberSet.next(peers, peer))
        {
            longestNs = Math.max(longestNs, roundTripsNs[peer]);
        }
        return longestNs;
    }

    /**
     * Whether there is an estimate. There is none until a peer's first echo, and the rules for slow links apply only
     * from then on.
     */
    public boolean isMeasured(final int peer)
    {
        return roundTripNs(peer) != 0;
    }

    /** How long to wait for the response to a short message. */
    public long retransmitNs(final int peer)
    {
        return Math.max(timing.retransmitIntervalNs(), 2 * roundTripNs(peer));
    }

    /**
     * A timeout, doubled for each time that it has expired in a row (RFC 6298, 5.5). It is not doubled while the link
     * is down, so that a peer that returns is served at once.
     */
    public long backedOffNs(final int peer, final long timeoutNs, final int expiries, final long nowNs)
    {
        return expiries > 0 && links.isGood(peer, nowNs) ? timeoutNs << Math.min(expiries, MAX_BACKOFF) : timeoutNs;
    }

    /**
     * The extra time to wait for the next entry from a peer that reports entries in flight. It is the time for the
     * transport to repair a loss, plus the time to send the longest entry on a slow link. Returns 0 if the peer reports
     * no entries, or if the link is down.
     */
    public long deliveryNs(final int peer, final long nowNs)
    {
        if (peer == MemberSet.NOBODY || sendingLengths[peer] == 0 || !links.isGood(peer, nowNs))
        {
            return 0;
        }
        return timing.leaderTimeoutNs() + 2 * roundTripsNs[peer] + sendingLengths[peer] * NS_PER_BYTE;
    }

    /** The part of {@link #deliveryNs} that does not depend on the link. */
    long repairNs()
    {
        return timing.leaderTimeoutNs();
    }

    /** The multiple of {@link Limits#fetchSlots} to fetch at once, so that latency does not limit throughput. */
    public int fetchFactor(final int peer)
    {
        return (int)Math.min(MAX_FETCH_FACTOR, 1 + roundTripNs(peer) / ROUND_TRIP_PER_FETCH_NS);
    }

    /** Whether the link to a peer is down. False until the link has been measured. */
    boolean isDown(final int peer, final long nowNs)
    {
        return isMeasured(peer) && !links.isGood(peer, nowNs);
    }

    /** A peer's last decided slot, according to its last heartbeat. */
    long decidedThrough(final int peer)
    {
        return links.decidedThrough(peer);
    }
}
