// SPDX-License-Identifier: Apache-2.0
package io.synod.feed;

import java.util.ArrayList;
import java.util.List;

import io.synod.transport.client.CommandsOutbox;
import io.synod.transport.client.Refusals;

/**
 * All subscriptions of a member's clients. Each has a separate cursor, so a client that does not read delays no other.
 * Single-threaded, with no sockets and no clock.
 */
public final class FeedTable
{
    /** Parts that one subscription may send before the next one is served. */
    private static final int PARTS_PER_TURN = 16;

    /**
     * The maximum subscriptions per client. One is too few: a client that resubscribes closes its old subscription only
     * after it has opened the new one.
     */
    static final int FEEDS_PER_CLIENT = 16;

    /** The least time between a subscription's skips. With many filters, the log sends one skip per millisecond. */
    private static final long SKIP_INTERVAL_NS = 10_000_000L;
    private static final long SHARED_SKIP_INTERVAL_NS = 1_000_000L;
    /** The limits of {@link #isShort}. Each subscription counts as some bytes, for its frames and its reads. */
    private static final int SHORT_SLOTS = 8;
    private static final int SHORT_BYTES = 16 << 10;
    private static final int FEED_COST = 1 << 10;
    private static final long LONG_AGO = Long.MIN_VALUE / 2;

    private final EntryReader reader;
    private final BatchRewriter rewriter = new BatchRewriter();
    private final int maxPartLength;
    private final long heartbeatNs;
    private final boolean isNamedLog;
    private final List<ClientFeeds> clients = new ArrayList<>();
    private int feedCount;
    private long refused;

    // The outcome of the last iteration.
    private long seenThrough;
    private int filteredCount;
    private boolean areAtEnd;
    private boolean isSkipOwed;
    /** The bytes that the last iteration with commands has handled. */
    private long handledBytes;

    private static final class ClientFeeds
    {
        private final long connectionId;
        private final CommandsOutbox outbox;
        private final List<Feed> feeds = new ArrayList<>(1);
        private long endReportedNs = LONG_AGO;

        private ClientFeeds(final long connectionId, final CommandsOutbox outbox)
        {
            this.connectionId = connectionId;
            this.outbox = outbox;
        }
    }

    /**
     * Sends up to {@code maxPartLength} bytes of an entry per message, and a heartbeat to a client that has had no
     * commands for {@code heartbeatNs}.
     */
    public FeedTable(final EntryReader reader, final int maxPartLength, final long heartbeatNs)
    {
        this(reader, maxPartLength, heartbeatNs, false);
    }

    /** A subscription that shares its stream sends only as much as {@link #credit} allows. */
    public FeedTable(
        final EntryReader reader, final int maxPartLength, final long heartbeatNs, final boolean isNamedLog)
    {
        this.isNamedLog = isNamedLog;
        this.reader = reader;
        this.maxPartLength = maxPartLength;
        this.heartbeatNs = heartbeatNs;
    }

    /**
     * Opens a subscription, or moves an open one to another command. Refuses it if the client has too many.
     * {@code fromSequence} is at least 1.
     */
    public void subscribe(
        final long connectionId, final CommandsOutbox outbox, final long subscriptionId, final long fromSequence)
    {
        subscribe(connectionId, outbox, subscriptionId, fromSequence, Selection.ALL);
    }

    public void subscribe(
        final long connectionId,
        final CommandsOutbox outbox,
        final long subscriptionId,
        final long fromSequence,
        final Selection selection)
    {
        ClientFeeds client = find(connectionId);
        if (client == null)
        {
            client = new ClientFeeds(connectionId, outbox);
            clients.add(client);
        }
        final boolean usesCredit = selection.usesCredit(isNamedLog);
        if (usesCredit)
        {
            // Drop the client's earlier subscriptions. A client closes an old subscription only when it receives a
            // message from it, and one that has run out of credit sends none.
            feedCount -= client.feeds.size();
            client.feeds.clear();
        }
        Feed feed = null;
        for (final Feed known : client.feeds)
        {
            if (known.subscriptionId == subscriptionId)
            {
                feed = known;
            }
        }
        if (feed == null && client.feeds.size() == FEEDS_PER_CLIENT)
        {
            // The rejection is not retried. If back pressure drops it, the client times out.
            refused++;
            client.outbox.sendFeedState(subscriptionId, fromSequence, Refusals.SUBSCRIPTION_LIMIT);
            return;
        }
        if (feed == null)
        {
            feed = new Feed(subscriptionId, client.outbox, maxPartLength, usesCredit);
            client.feeds.add(feed);
            feedCount++;
        }
        feed.seek(new FeedCursor(reader, rewriter, selection, fromSequence));
        areAtEnd = false;
    }

    /** Raises a subscription's limit: see {@link io.synod.transport.client.SubscriptionCredit}. */
    public void credit(final long connectionId, final long subscriptionId, final long byteLimit)
    {
        final ClientFeeds client = find(connectionId);
        for (int i = 0; client != null && i < client.feeds.size(); i++)
        {
            if (client.feeds.get(i).subscriptionId == subscriptionId)
            {
                client.feeds.get(i).onCredit(byteLimit);
            }
        }
    }

    public void unsubscribe(final long connectionId, final long subscriptionId)
    {
        final ClientFeeds client = find(connectionId);
        if (client != null && client.feeds.removeIf(feed -> feed.subscriptionId == subscriptionId))
        {
            feedCount--;
        }
    }

    /** Closes all subscriptions of a client. Nothing is sent to the client after this returns. */
    public void forget(final long connectionId)
    {
        final ClientFeeds client = find(connectionId);
        if (client != null)
        {
            feedCount -= client.feeds.size();
            clients.remove(client);
        }
    }

    public int feedCount()
    {
        return feedCount;
    }

    public long refused()
    {
        return refused;
    }

    /**
     * Whether {@link #workShort} would probably take only microseconds, and read nothing from the disk: there are few
     * subscriptions, they have all but the last few slots, and the entries before those were short.
     */
    public boolean isShort(final long decidedThrough)
    {
        return areAtEnd && decidedThrough - seenThrough <= SHORT_SLOTS &&
            handledBytes + (long)feedCount * FEED_COST <= SHORT_BYTES;
    }

    /** Sends about one part for each new slot. Returns false if it leaves something to {@link #work}. */
    public boolean workShort(final long decidedThrough, final long nowNs)
    {
        work(decidedThrough, (int)(decidedThrough - seenThrough) + 1, nowNs);
        return areAtEnd && !isSkipOwed;
    }

    public int work(final long decidedThrough, final long nowNs)
    {
        return work(decidedThrough, PARTS_PER_TURN, nowNs);
    }

    private int work(final long decidedThrough, final int partLimit, final long nowNs)
    {
        final long skipIntervalNs =
            Math.max(SKIP_INTERVAL_NS, Math.min(heartbeatNs, filteredCount * SHARED_SKIP_INTERVAL_NS));
        seenThrough = decidedThrough;
        filteredCount = 0;
        areAtEnd = true;
        isSkipOwed = false;
        long bytes = 0;
        int sent = 0;
        for (int i = 0; i < clients.size(); i++)
        {
            final ClientFeeds client = clients.get(i);
            int k = 0;
            while (k < client.feeds.size())
            {
                final Feed feed = client.feeds.get(k);
                sent += feed.work(decidedThrough, partLimit, nowNs, heartbeatNs, skipIntervalNs) + note(feed.cursor());
                bytes += feed.handledBytes();
                if (feed.hasEnded() && reportEnd(client, feed, nowNs))
                {
                    client.feeds.remove(k);
                    feedCount--;
                    sent++;
                }
                else
                {
                    k++;
                }
            }
        }
        handledBytes = bytes > 0 ? bytes : handledBytes;
        return sent;
    }

    /** Records the outcome of a turn. Returns 1 if it has passed entries, so that more may be waiting. */
    private int note(final FeedCursor cursor)
    {
        filteredCount += cursor.isFiltered() ? 1 : 0;
        areAtEnd &= cursor.isAtEnd();
        isSkipOwed |= cursor.owesSkip();
        return cursor.scannedBytes() > 0 ? 1 : 0;
    }

    /**
     * Notifies a client that a subscription ends because its next command is truncated or damaged. Repeats are
     * rate-limited, because a client may resubscribe immediately.
     */
    private boolean reportEnd(final ClientFeeds client, final Feed feed, final long nowNs)
    {
        if (nowNs - client.endReportedNs < heartbeatNs || !feed.sendEnd())
        {
            return false;
        }
        client.endReportedNs = nowNs;
        return true;
    }

    private ClientFeeds find(final long connectionId)
    {
        for (final ClientFeeds client : clients)
        {
            if (client.connectionId == connectionId)
            {
                return client;
            }
        }
        return null;
    }
}
