// SPDX-License-Identifier: Apache-2.0
package io.synod.feed;

import io.synod.protocol.Entry;
import io.synod.transport.client.CommandsOutbox;
import io.synod.transport.client.Refusals;
import io.synod.transport.client.SubscriptionCredit;

/** The member's side of a client's subscription. It sends decided commands in parts, as back pressure allows. */
final class Feed
{
    private static final long NEVER = Long.MIN_VALUE / 2;

    final long subscriptionId;
    private FeedCursor cursor;
    private final CommandsOutbox outbox;
    private final int maxPartLength;
    private final Entry entry = new Entry();
    private int partOffset;
    private long reportedNs = NEVER;
    private long heldBackNs = NEVER;
    /** What the last turn has sent, in bytes. */
    private int sentBytes;
    private final boolean usesCredit;
    /** The {@link SubscriptionCredit} bytes sent so far. Sending stops at the client's {@code byteLimit}. */
    private long spent;
    private long byteLimit;

    Feed(
        final long subscriptionId,
        final CommandsOutbox outbox,
        final int maxPartLength,
        final boolean usesCredit)
    {
        this.usesCredit = usesCredit;
        byteLimit = usesCredit ? SubscriptionCredit.INITIAL : Long.MAX_VALUE;
        this.subscriptionId = subscriptionId;
        this.outbox = outbox;
        this.maxPartLength = maxPartLength;
    }

    void seek(final FeedCursor start)
    {
        cursor = start;
        partOffset = 0;
    }

    void onCredit(final long newByteLimit)
    {
        byteLimit = Math.max(byteLimit, newByteLimit);
    }

    /** Sends up to {@code partLimit} parts. After {@code heartbeatNs} without commands it sends a heartbeat. */
    int work(
        final long decidedThrough,
        final int partLimit,
        final long nowNs,
        final long heartbeatNs,
        final long skipIntervalNs)
    {
        cursor.beginTurn(nowNs, skipIntervalNs);
        sentBytes = 0;
        int sent = 0;
        while (sent < partLimit && spent < byteLimit && cursor.read(decidedThrough, entry))
        {
            final int length = Math.min(maxPartLength, entry.length() - partOffset);
            if (!outbox.sendCommands(subscriptionId, entry, partOffset, length))
            {
                return sent > 0 ? sent : onBackPressure(nowNs, heartbeatNs);
            }
            reportedNs = nowNs;
            sent++;
            sentBytes += length;
            spent += SubscriptionCredit.costOf(length);
            partOffset += length;
            if (partOffset == entry.length())
            {
                partOffset = 0;
                cursor.moveTo(entry.nextSequence());
            }
        }
        // Send no heartbeat while out of credit, so a client whose Credit message was lost times out and resubscribes.
        if (sent == 0 && spent < byteLimit && !hasEnded() && isHeartbeatDue(nowNs, heartbeatNs))
        {
            if (!outbox.sendFeedState(subscriptionId, cursor.nextSequence(), Refusals.NONE))
            {
                return onBackPressure(nowNs, heartbeatNs);
            }
            // A client waits for the first heartbeat. And a named log's feeds are polled only while they report work.
            sent = usesCredit || reportedNs == NEVER ? 1 : 0;
            reportedNs = nowNs;
        }
        return sent;
    }

    /** On a shared stream, reports work once per heartbeat, so that the feed is polled until the stream has room. */
    private int onBackPressure(final long nowNs, final long heartbeatNs)
    {
        if (!usesCredit || nowNs - heldBackNs < heartbeatNs)
        {
            return 0;
        }
        heldBackNs = nowNs;
        return 1;
    }

    /** How much of the log the last {@link #work} has sent or passed, in bytes. */
    int handledBytes()
    {
        return sentBytes + cursor.scannedBytes();
    }

    FeedCursor cursor()
    {
        return cursor;
    }

    /**
     * Whether to send a heartbeat. Feeds that use credit share a stream, so they align their heartbeats, which then
     * share datagrams and wake the client only once.
     */
    private boolean isHeartbeatDue(final long nowNs, final long heartbeatNs)
    {
        return usesCredit ?
            Math.floorDiv(nowNs, heartbeatNs) != Math.floorDiv(reportedNs, heartbeatNs) :
            nowNs - reportedNs >= heartbeatNs;
    }

    /** Whether this member cannot send the next command, because it is truncated or damaged. */
    boolean hasEnded()
    {
        return cursor.isTruncated() || cursor.isDamaged();
    }

    /** Notifies the client that the subscription has ended. After a truncation, also says where the log starts. */
    boolean sendEnd()
    {
        return cursor.isTruncated() ?
            outbox.sendFeedState(subscriptionId, cursor.firstSequence(), Refusals.TRUNCATED) :
            outbox.sendFeedState(subscriptionId, cursor.nextSequence(), Refusals.DAMAGED);
    }
}
