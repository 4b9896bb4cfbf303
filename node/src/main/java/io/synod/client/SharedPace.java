// SPDX-License-Identifier: Apache-2.0
package io.synod.client;

/**
 * How often a client speaks to a member without need. If many clients share the way to the members, each does so less
 * often, so that thousands of idle ones cost the members little.
 */
final class SharedPace
{
    /**
     * Mean time between two keep-alives to a member of all clients that share the way to it. With up to 800 of them
     * each keeps to its own interval.
     */
    private static final long SHARED_INTERVAL_NS = 250_000L;

    /** Of a hash of the time (Knuth, "The Art of Computer Programming", 6.4). */
    private static final long SPREAD = 0x9E3779B97F4A7C15L;

    /** The same for named logs, where each keep-alive makes the member visit another log. */
    private static final long NAMED_INTERVAL_NS = 4_000_000L;

    private static final long FIRST_SEARCH_INTERVAL_NS = 4_000_000L;

    private final MemberLinks links;
    private final ClientTimes times;
    private final long sharedIntervalNs;
    /** As a member has said; 0 before. */
    private long sessionTimeoutNs;

    SharedPace(final MemberLinks links, final ClientTimes times)
    {
        this.links = links;
        this.times = times;
        sharedIntervalNs = links.isNamedLog() ? NAMED_INTERVAL_NS : SHARED_INTERVAL_NS;
    }

    void sessionTimeoutNs(final long timeoutNs)
    {
        sessionTimeoutNs = timeoutNs;
    }

    /** Added to the interval of keep-alives: up to a quarter of the session timeout. */
    private long addedNs()
    {
        return Math.max(0, Math.min(links.sharers() * sharedIntervalNs, sessionTimeoutNs / 4) -
            times.keepAliveIntervalNs());
    }

    long connectIntervalNs()
    {
        return times.connectIntervalNs() + addedNs() / 4;
    }

    /**
     * The interval between attempts to connect to a replica of a named log. It starts short, because a log that was
     * just created opens within milliseconds. It ends long for a replica that the client can do without.
     */
    long searchIntervalNs(final long soughtNs, final boolean hasLeader)
    {
        final long firstNs = Math.max(FIRST_SEARCH_INTERVAL_NS, links.sharers() * SHARED_INTERVAL_NS);
        return Math.min(Math.max(firstNs, soughtNs / 4),
            hasLeader ? memberTimeoutNs() : connectIntervalNs());
    }

    /** The keep-alives to named logs are due together, so that they share datagrams and wake the threads once. */
    boolean isKeepAliveDue(final long sentNs, final long nowNs)
    {
        final long intervalNs = times.keepAliveIntervalNs() + addedNs();
        return links.isNamedLog() ?
            Math.floorDiv(nowNs, intervalNs) != Math.floorDiv(sentNs, intervalNs) : nowNs - sentNs >= intervalNs;
    }

    /** A member that got a keep-alive answers, so its silence counts from then on. */
    long memberTimeoutNs()
    {
        return times.memberTimeoutNs() + addedNs();
    }

    /** The time from which the next interval counts: clients that connect together do not go on together. */
    long keepAliveSentNs(final long nowNs)
    {
        return links.isNamedLog() ? nowNs : nowNs - (nowNs * SPREAD >>> Integer.SIZE) % (addedNs() / 2 + 1);
    }
}
