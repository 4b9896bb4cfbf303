// SPDX-License-Identifier: Apache-2.0
package io.synod.client;

/**
 * Decides when a session may have more requests in flight than the members remember in any case. They remember more
 * while the requests form runs, which is so under load, and the leader drops those that would not fit. Single-threaded.
 */
final class WideWindow
{
    /** Beyond this many bytes in flight, more only lengthen the queue before the disk. */
    private static final int MAX_BYTES = 2 << 20;

    private final Members members;
    private boolean isAllowed = true;
    /** The window stays narrow until this request is acknowledged. */
    private long narrowThrough;

    WideWindow(final Members members)
    {
        this.members = members;
    }

    /** For producers and for sessions with answers, whose other state the members keep only for a narrow window. */
    void forbid()
    {
        isAllowed = false;
    }

    /** Called before requests up to this one are sent again. The leader may have dropped them for lack of cells. */
    void onRewind(final long requestId)
    {
        narrowThrough = requestId;
    }

    void onSessionEnded()
    {
        narrowThrough = 0;
    }

    /** The id before which a frame that begins at {@code requestId} must end. At most that id if none may be sent. */
    long limit(final long oldest, final long requestId, final int bytesInFlight)
    {
        if (!isAllowed || oldest <= narrowThrough || bytesInFlight >= MAX_BYTES)
        {
            return requestId;
        }
        // The leader admits a frame only if it could remember each of its requests separately.
        return Math.min(oldest + members.wideWindow(), requestId + Math.max(1, members.maxInFlight() / 4));
    }
}
