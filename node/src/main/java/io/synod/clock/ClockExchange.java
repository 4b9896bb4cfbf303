// SPDX-License-Identifier: Apache-2.0
package io.synod.clock;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.EpochNanoClock;
import org.agrona.concurrent.NanoClock;

import io.synod.protocol.MemberSet;
import io.synod.replica.ReplicaView;
import io.synod.transport.ClockChannel;
import io.synod.transport.ClockInbox;
import io.synod.transport.FrameSink;
import io.synod.transport.PeerIdentity;

/**
 * Exchanges readings of the wall clock with the members of the main log. A reading echoes the receiver's last one, so
 * that the receiver knows how long it may have been under way.
 */
final class ClockExchange
{
    /** How long to wait for the reading of a peer that has just been connected. */
    static final long PATIENCE_NS = 5_000_000_000L;

    private static final long INTERVAL_NS = 1_000_000_000L;
    private static final long RETRY_INTERVAL_NS = 100_000_000L;
    /** Limits the rate of answers, because an answer may ask for another. */
    private static final long MIN_INTERVAL_NS = 10_000_000L;

    private final Link[] links = new Link[Long.SIZE];
    private final int memberId;
    private final NanoClock monotonic;
    private final EpochNanoClock wall;
    private final ReplicaView main;
    private final ClockChannel channel;
    private boolean hasNews;

    private static final class Link
    {
        private final PeerClock clock = new PeerClock();
        private boolean hasReceived;
        /** The peer's monotonic clock at sending, minus this node's at arrival. */
        private long echoOffsetNs;
        private boolean isAnswerWanted;
        private long sentNs;
        /** The first and the last time of the latest period in which each node heard the other. */
        private long connectedNs;
        private long seenNs;
    }

    ClockExchange(
        final NanoClock monotonic,
        final EpochNanoClock wall,
        final PeerIdentity identity,
        final FrameSink sink,
        final ReplicaView main)
    {
        memberId = identity.memberId();
        this.monotonic = monotonic;
        this.wall = wall;
        this.main = main;
        channel = new ClockChannel(identity, sink, this::onClock);
        final long longAgoNs = monotonic.nanoTime() - PATIENCE_NS;
        for (int i = 0; i < links.length; i++)
        {
            links[i] = new Link();
            links[i].sentNs = longAgoNs;
            links[i].connectedNs = longAgoNs;
            links[i].seenNs = longAgoNs;
        }
    }

    void onFrame(final DirectBuffer buffer, final int offset, final int length)
    {
        channel.onFrame(buffer, offset, length);
    }

    private void onClock(
        final int peer,
        final long sentNs,
        final long echoNs,
        final long wallNs,
        final long agreedNs,
        final boolean wantsAnswer)
    {
        // The time of the current step would not do: this frame may have arrived after the step began.
        final long nowNs = monotonic.nanoTime();
        final Link link = links[peer];
        link.hasReceived = true;
        link.echoOffsetNs = sentNs - nowNs;
        link.isAnswerWanted |= wantsAnswer;
        if (echoNs != 0)
        {
            link.clock.onReading(nowNs, nowNs - echoNs, wallNs, agreedNs);
        }
        hasNews = true;
    }

    /** Whether a frame has arrived since the last call. */
    boolean takeNews()
    {
        final boolean hadNews = hasNews;
        hasNews = false;
        return hadNews;
    }

    /**
     * Notes which peers a replica hears and is heard by, because only then can readings be expected. Returns whether a
     * reading is now awaited that was not before.
     */
    boolean watchLinks(final ReplicaView replica, final long nowNs)
    {
        boolean isNewlyAwaited = false;
        final long peers = replica.currentMembership().peersOf(memberId) & voters();
        for (int peer = MemberSet.first(peers); peer != MemberSet.NOBODY; peer = MemberSet.next(peers, peer))
        {
            final Link link = links[peer];
            if (replica.isHeard(peer) && MemberSet.contains(replica.heardBy(peer), memberId))
            {
                if (nowNs - link.seenNs > INTERVAL_NS)
                {
                    link.connectedNs = nowNs;
                    isNewlyAwaited |= !link.clock.isKnown(nowNs);
                }
                link.seenNs = nowNs;
            }
        }
        return isNewlyAwaited;
    }

    /** Sends the readings that are due. {@code agreedOffsetNs} may be {@link PeerClock#NONE}. */
    int send(final long nowNs, final long agreedOffsetNs)
    {
        int sent = 0;
        final long peers = main.currentMembership().peersOf(memberId);
        for (int peer = MemberSet.first(peers); peer != MemberSet.NOBODY; peer = MemberSet.next(peers, peer))
        {
            final Link link = links[peer];
            final boolean isOverdue = !link.clock.hasReadingWithin(2 * INTERVAL_NS, nowNs);
            final long intervalNs = link.isAnswerWanted ? MIN_INTERVAL_NS : isOverdue ? RETRY_INTERVAL_NS : INTERVAL_NS;
            final boolean isListening = link.isAnswerWanted || main.isHeard(peer);
            if (isListening && nowNs - link.sentNs >= intervalNs && send(peer, link, agreedOffsetNs, isOverdue))
            {
                link.sentNs = nowNs;
                link.isAnswerWanted = false;
                sent++;
            }
        }
        return sent;
    }

    private boolean send(final int peer, final Link link, final long agreedOffsetNs, final boolean wantsAnswer)
    {
        // In this order, a stall between the two clocks lengthens the measured round trip, and so is accounted for.
        final long nowNs = monotonic.nanoTime();
        final long wallNs = inRange(wall.nanoTime());
        return channel.sendClock(peer, nowNs, link.hasReceived ? nowNs + link.echoOffsetNs : 0, wallNs,
            agreedOffsetNs == PeerClock.NONE ? 0 : inRange(nowNs + agreedOffsetNs), wantsAnswer);
    }

    static long inRange(final long timeNs)
    {
        return Math.max(0, Math.min(timeNs, ClockInbox.MAX_TIME_NS));
    }

    long voters()
    {
        return main.currentMembership().voters();
    }

    PeerClock clockOf(final int peer)
    {
        return links[peer].clock;
    }

    /** Whether a peer was connected so recently that its first reading may still be under way. */
    boolean isAwaited(final int peer, final long nowNs)
    {
        return nowNs - links[peer].connectedNs < PATIENCE_NS;
    }
}
