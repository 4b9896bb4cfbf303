// SPDX-License-Identifier: Apache-2.0
package io.synod.feed;

import io.synod.protocol.Entry;
import io.synod.transport.client.CommandsOutbox;
import io.synod.transport.client.Refusals;
import io.synod.transport.client.SubscriptionCredit;

/**
 * A subscription of a client, on the member that serves it. Sends decided commands in parts, as far as there is room.
 */
final class Feed
{
    final long subscriptionId;
    private final LogCursor cursor;
    private final CommandsOutbox outbox;
    private final int maxPartLength;
    private final Entry entry = new Entry();
    private int partOffset;
    private long toldNs;
    private final boolean hasCredit;
    /** As {@link SubscriptionCredit} counts. */
    private long spent;
    private long byteLimit;

    Feed(
        final long subscriptionId,
        final LogCursor cursor,
        final CommandsOutbox outbox,
        final int maxPartLength,
        final boolean hasCredit)
    {
        this.hasCredit = hasCredit;
        byteLimit = hasCredit ? SubscriptionCredit.INITIAL : Long.MAX_VALUE;
        this.subscriptionId = subscriptionId;
        this.cursor = cursor;
        this.outbox = outbox;
        this.maxPartLength = maxPartLength;
    }

    void seek(final long fromSequence)
    {
        cursor.seek(fromSequence);
        partOffset = 0;
    }

    void onCredit(final long newByteLimit)
    {
        byteLimit = Math.max(byteLimit, newByteLimit);
    }

    /** Sends up to {@code partLimit} parts. After {@code heartbeatNs} without commands it sends a sign of life. */
    int work(final long decidedThrough, final int partLimit, final long nowNs, final long heartbeatNs)
    {
        int sent = 0;
        while (sent < partLimit && spent < byteLimit && cursor.read(decidedThrough, entry))
        {
            final int length = Math.min(maxPartLength, entry.length() - partOffset);
            if (!outbox.sendCommands(subscriptionId, entry, partOffset, length))
            {
                return sent;
            }
            toldNs = nowNs;
            sent++;
            spent += SubscriptionCredit.costOf(length);
            partOffset += length;
            if (partOffset == entry.length())
            {
                partOffset = 0;
                cursor.moveTo(entry.nextSequence());
            }
        }
        // Silence without credit makes a client whose Credit was lost subscribe again.
        if (sent == 0 && spent < byteLimit && !isTruncated() && isHeartbeatDue(nowNs, heartbeatNs) &&
            outbox.sendFeedState(subscriptionId, cursor.nextSequence(), Refusals.NONE))
        {
            toldNs = nowNs;
            // The feeder of a named log is visited often only while it reports work.
            return hasCredit ? 1 : 0;
        }
        return sent;
    }

    /** Those that share a stream are due together, so that they share datagrams and wake their client once. */
    private boolean isHeartbeatDue(final long nowNs, final long heartbeatNs)
    {
        return hasCredit ?
            Math.floorDiv(nowNs, heartbeatNs) != Math.floorDiv(toldNs, heartbeatNs) : nowNs - toldNs >= heartbeatNs;
    }

    /** Whether the next command is truncated, so that no more can be sent. */
    boolean isTruncated()
    {
        return cursor.isTruncated();
    }

    /** Tells the client that no more will be sent, and where the log begins. */
    boolean sendTruncated()
    {
        return outbox.sendFeedState(subscriptionId, cursor.firstSequence(), Refusals.TRUNCATED);
    }
}
