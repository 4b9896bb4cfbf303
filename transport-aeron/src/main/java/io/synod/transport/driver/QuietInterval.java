// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.driver;

import java.util.concurrent.TimeUnit;

/**
 * How rarely a client and a member exchange heartbeats, probes and keep-alives while their path is congested. At the
 * usual intervals, those of three members take 80 kbit/s, which would leave nothing of a narrow link for commands.
 * <p>
 * The interval is proportional to the time that datagrams spend in queues, in both directions. So the members that send
 * little also notice a queue that another member fills. Belongs to the driver's sender thread, but any thread may call
 * {@link #ns()}.
 */
final class QuietInterval
{
    /** A stream disconnects after five seconds without a status message, so it survives the loss of one. */
    static final long MAX_NS = TimeUnit.SECONDS.toNanos(2);

    private static final long MIN_QUEUE_NS = TimeUnit.MILLISECONDS.toNanos(100);
    /** A longer round trip counts as a queue, because the path may have been congested from the first sample on. */
    private static final long LONGEST_ROUTE_NS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final int QUEUES_PER_INTERVAL = 4;
    /** The interval outlasts the queue by this time. If it ended at once, the usual traffic would fill it again. */
    private static final long EXPIRY_NS = 3 * MAX_NS;

    private volatile long intervalNs;
    /** The shortest round trip ever. {@link RoundTrip#baseNs} would take a standing queue for a longer route. */
    private long leastNs = LONGEST_ROUTE_NS;
    private boolean hasQueue;
    private long queueSeenNs;
    private long congestedNs;

    void onRoundTrip(final long sampleNs, final long nowNs)
    {
        expire(nowNs);
        leastNs = Math.min(leastNs, sampleNs);
        final long queueNs = sampleNs - leastNs;
        if (queueNs < MIN_QUEUE_NS)
        {
            hasQueue = false;
        }
        else if (!hasQueue)
        {
            hasQueue = true;
            queueSeenNs = nowNs;
        }
        else if (nowNs - sampleNs - queueSeenNs >= 0)
        {
            // This probe left after the first late echo, so no single pause of either process has delayed both.
            final long wantedNs = Math.max(QUEUES_PER_INTERVAL * queueNs, ns() / 2);
            // Few distinct values let the keep-alives of a client's connections fall due together.
            congestedNs = nowNs;
            intervalNs = MAX_NS / Long.highestOneBit(Math.max(1, MAX_NS / wantedNs));
        }
    }

    void expire(final long nowNs)
    {
        if (intervalNs != 0 && nowNs - congestedNs >= EXPIRY_NS)
        {
            hasQueue = false;
            intervalNs = 0;
        }
    }

    /** The interval; 0 unless the path is congested. */
    long ns()
    {
        return intervalNs;
    }
}
