// SPDX-License-Identifier: Apache-2.0
package io.synod.client;

/**
 * The intervals of a client's keep-alives and connection attempts. They grow with the number of clients that share this
 * process's channels to the members, so that thousands of idle clients cost the members little. They also
 * grow while the path to a member is congested, so that they leave a narrow link to the commands.
 */
final class KeepAliveIntervals
{
    /**
     * The target time between two keep-alives to a member, counting those of all clients that share the channels. With
     * the default keep-alive interval, this target slows the keep-alives only if there are more than 800 clients.
     */
    private static final long SHARED_INTERVAL_NS = 250_000L;

    /** The multiplier for hashing the time (Knuth, "The Art of Computer Programming", 6.4). */
    private static final long SPREAD = 0x9E3779B97F4A7C15L;

    /**
     * Like {@link #SHARED_INTERVAL_NS}, but for <i>sparse</i> keep-alives. Named logs have those, because each makes
     * the member wake a different log. So do subscriptions, which notice a failed member by its stream of commands.
     */
    private static final long SPARSE_INTERVAL_NS = 4_000_000L;
    private static final long FIRST_SEARCH_INTERVAL_NS = 4_000_000L;

    private final MemberLinks links;
    private final ClientTimes times;
    private boolean isSparse;
    /** The session timeout that a member has reported; 0 before the first report. */
    private long sessionTimeoutNs;

    KeepAliveIntervals(final MemberLinks links, final ClientTimes times)
    {
        this.links = links;
        this.times = times;
        isSparse = links.isNamedLog();
    }

    void makeSparse()
    {
        isSparse = true;
    }

    void sessionTimeoutNs(final long timeoutNs)
    {
        sessionTimeoutNs = timeoutNs;
    }

    /** The time added to the keep-alive interval for a member. */
    private long addedNs(final int memberId)
    {
        final long sharedIntervalNs = isSparse ? SPARSE_INTERVAL_NS : SHARED_INTERVAL_NS;
        return extensionTo(Math.max(links.sharers() * sharedIntervalNs, links.quietNs(memberId)));
    }

    /** The time that extends the keep-alive interval to {@code wantedNs}, but to at most 1/4 session timeout. */
    private long extensionTo(final long wantedNs)
    {
        return Math.max(0, Math.min(wantedNs, sessionTimeoutNs / 4) - times.keepAliveIntervalNs());
    }

    long connectIntervalNs(final int memberId)
    {
        return times.connectIntervalNs() + Math.max(addedNs(memberId) / 4, links.quietNs(memberId) / 2);
    }

    /**
     * The interval between attempts to connect to a replica of a named log. It starts short, because a log that was
     * just created opens within milliseconds. It then grows, up to a limit that is higher if the client already has a
     * leader.
     */
    long searchIntervalNs(final int memberId, final long connectingNs, final boolean hasLeader)
    {
        final long firstNs = Math.max(FIRST_SEARCH_INTERVAL_NS, links.sharers() * SHARED_INTERVAL_NS);
        // Until a member has responded, the other intervals do not grow with the number of clients. Hundreds of new
        // clients would then flood members that are already too slow to respond.
        final long limitNs = Math.max(hasLeader ? memberTimeoutNs(memberId) : connectIntervalNs(memberId),
            sessionTimeoutNs == 0 ? links.sharers() * SPARSE_INTERVAL_NS : 0);
        return Math.min(Math.max(firstNs, Math.max(connectingNs / 4, links.quietNs(memberId) / 2)), limitNs);
    }

    /**
     * Returns whether a keep-alive is due. Sparse ones, and all on a congested path, fall due at the same
     * moments, so that they share datagrams and wake the threads only once.
     */
    boolean isKeepAliveDue(final int memberId, final long sentNs, final long nowNs)
    {
        final long intervalNs = times.keepAliveIntervalNs() + addedNs(memberId);
        return isSparse || links.quietNs(memberId) > 0 ?
            Math.floorDiv(nowNs, intervalNs) != Math.floorDiv(sentNs, intervalNs) : nowNs - sentNs >= intervalNs;
    }

    /**
     * Returns the member timeout. It grows with the keep-alive interval, because an idle member sends nothing but
     * responses to keep-alives. On a congested path, it also allows for the retransmission of a response.
     */
    long memberTimeoutNs(final int memberId)
    {
        return times.memberTimeoutNs() + addedNs(memberId) + links.quietNs(memberId);
    }

    /**
     * Returns the time to record for a keep-alive that was just sent. Unless they are sparse, it includes jitter, so
     * that clients that connected together drift apart.
     */
    long keepAliveSentNs(final long nowNs)
    {
        final long spreadNs = extensionTo(links.sharers() * SHARED_INTERVAL_NS) / 2;
        return isSparse ? nowNs : nowNs - (nowNs * SPREAD >>> Integer.SIZE) % (spreadNs + 1);
    }
}
