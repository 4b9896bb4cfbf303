// SPDX-License-Identifier: Apache-2.0
package io.synod.feed;

import io.synod.protocol.Entry;
import io.synod.transport.client.CommandsOutbox;
import io.synod.transport.client.Refusals;
import io.synod.transport.client.SubscriptionCredit;

/**
 * A client's subscription, on the member that serves it. It sends decided commands in parts, as back pressure allows.
 */
final class Feed
{
    final long subscriptionId;
    private final LogCursor cursor;
    private final CommandsOutbox outbox;
    private final int maxPartLength;
    private final Entry entry = new Entry();
    private int partOffset;
    private long reportedNs;
    private final boolean usesCredit;
    /**
     * Flow control, in {@link SubscriptionCredit} bytes: the amount sent, and the limit that the client has granted.
     */
    private long spent;
    private long byteLimit;

    Feed(
        final long subscriptionId,
        final LogCursor cursor,
        final CommandsOutbox outbox,
        final int maxPartLength,
        final boolean usesCredit)
    {
        this.usesCredit = usesCredit;
        byteLimit = usesCredit ? SubscriptionCredit.INITIAL : Long.MAX_VALUE;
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

    /** Sends up to {@code partLimit} parts. After {@code heartbeatNs} without commands it sends a heartbeat. */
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
            reportedNs = nowNs;
            sent++;
            spent += SubscriptionCredit.costOf(length);
            partOffset += length;
            if (partOffset == entry.length())
            {
                partOffset = 0;
                cursor.moveTo(entry.nextSequence());
            }
        }
        // No heartbeat without credit, so that a client whose Credit was lost times out and subscribes again.
        if (sent == 0 && spent < byteLimit && !isTruncated() && isHeartbeatDue(nowNs, heartbeatNs) &&
            outbox.sendFeedState(subscriptionId, cursor.nextSequence(), Refusals.NONE))
        {
            reportedNs = nowNs;
            // The thread that feeds a named log polls it often only while it reports work.
            return usesCredit ? 1 : 0;
        }
        return sent;
    }

    /** Feeds that share a stream align their heartbeats, so that they share datagrams and wake their client once. */
    private boolean isHeartbeatDue(final long nowNs, final long heartbeatNs)
    {
        return usesCredit ?
            Math.floorDiv(nowNs, heartbeatNs) != Math.floorDiv(reportedNs, heartbeatNs) :
            nowNs - reportedNs >= heartbeatNs;
    }

    /** Whether the next command is truncated, so that no more can be sent. */
    boolean isTruncated()
    {
        return cursor.isTruncated();
    }

    /** Notifies the client that the subscription has ended, and where the log starts. */
    boolean sendTruncated()
    {
        return outbox.sendFeedState(subscriptionId, cursor.firstSequence(), Refusals.TRUNCATED);
    }
}
