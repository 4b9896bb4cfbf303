// SPDX-License-Identifier: Apache-2.0
package io.synod.client;

/**
 * Decides when a subscription gives up on the member that serves it. Every datagram counts, because on a narrow link a
 * whole message can take longer than the member timeout. No timeout depends on earlier attempts.
 */
final class FeedWatch
{
    private static final int TIMEOUTS_BEHIND = 2;

    /**
     * The most bytes of other subscriptions' commands for which a subscription waits: twice what a stream holds by
     * default. If there are more, the member has probably lost the subscription.
     */
    static final long MAX_BYTES_AHEAD = 1 << 20;

    private final MemberLinks links;
    private final long timeoutNs;
    private long heardNs;
    /** When the member last sent commands, or had none to send. */
    private long fedNs;
    private long datagrams;
    private long commandBytes;
    /** The bytes of commands that have arrived since {@link #onFed}. */
    private long bytesAhead;

    FeedWatch(final MemberLinks links, final long timeoutNs)
    {
        this.links = links;
        this.timeoutNs = timeoutNs;
    }

    void onSubscribe(final int memberId, final long nowNs)
    {
        datagrams = links.datagrams(memberId);
        commandBytes = links.commandBytes(memberId);
        onFed(nowNs);
    }

    /** Looks at the member's datagrams since the last call, and returns whether there were any. */
    boolean takeArrivals(final int memberId, final long nowNs)
    {
        final long newBytes = links.commandBytes(memberId) - commandBytes;
        final long newDatagrams = links.datagrams(memberId) - datagrams;
        commandBytes += newBytes;
        datagrams += newDatagrams;
        final boolean isHeard = newBytes > 0 || newDatagrams > 0;
        if (isHeard)
        {
            heardNs = nowNs;
        }
        if (newBytes > 0 && bytesAhead < MAX_BYTES_AHEAD)
        {
            bytesAhead += newBytes;
            fedNs = nowNs;
        }
        return isHeard;
    }

    /** The member has no commands to send. {@code areDue} is whether any member has reported that there are some. */
    void onFeedState(final boolean areDue, final long nowNs)
    {
        heardNs = nowNs;
        if (!areDue)
        {
            onFed(nowNs);
        }
    }

    /** Called for a whole message with commands, and again as long as the application does not take them. */
    void onFed(final long nowNs)
    {
        heardNs = nowNs;
        fedNs = nowNs;
        bytesAhead = 0;
    }

    /** While the path is congested, a member's datagrams may also be held up in its queue. */
    boolean isSilent(final int memberId, final long nowNs)
    {
        return nowNs - heardNs >= timeoutNs + links.quietNs(memberId) / 2;
    }

    /** Whether the member runs, but lags behind the others or has lost the subscription. */
    boolean isBehind(final int memberId, final long nowNs)
    {
        return nowNs - fedNs >= TIMEOUTS_BEHIND * (timeoutNs + links.quietNs(memberId));
    }
}
