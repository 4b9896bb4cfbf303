// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

import io.aeron.Aeron;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;

import io.synod.annotation.Internal;
import io.synod.protocol.Ballot;
import io.synod.protocol.InvariantViolation;
import io.synod.protocol.MemberSet;
import io.synod.protocol.Verify;
import io.synod.transport.client.LinkStatus;
import io.synod.transport.driver.DriverContexts;
import io.synod.transport.driver.PathFlow;
import io.synod.transport.driver.StreamFlow;
import io.synod.transport.driver.StreamIds;

/**
 * Manages the streams between a member and its peers: three to each peer, and one socket at the member's address that
 * receives from all of them. The streams connect automatically when a peer starts or restarts.
 */
@Internal
public final class PeerChannels implements PeerLinks, AutoCloseable
{
    private final PeerStreams[] streams = new PeerStreams[Ballot.MAX_MEMBER_ID + 1];
    private final MemberAddress[] addresses = new MemberAddress[Ballot.MAX_MEMBER_ID + 1];
    private final int memberId;
    private final int receiveBufferLimit;
    private final Aeron aeron;
    private final TransportConfig config;
    private final HostNames names;
    private final FrameSubscriptions subscriptions;
    private final FrameSubscriptions heartbeats;
    private long muted;

    /** Binds the address of the member. Does not wait for peers. The driver must belong to this thread. */
    public PeerChannels(
        final TransportDriver driver,
        final TransportConfig config,
        final MemberAddresses members,
        final ListenAddress own)
    {
        this(driver, config, members, own, HostNames.SYSTEM);
    }

    PeerChannels(
        final TransportDriver driver,
        final TransportConfig config,
        final MemberAddresses members,
        final ListenAddress own,
        final HostNames names)
    {
        memberId = own.advertised().memberId();
        aeron = driver.aeron();
        receiveBufferLimit = DriverContexts.receiveBufferLimit(config.socketBufferLength());
        this.config = config;
        this.names = names;
        subscriptions = FrameSubscriptions.of(aeron, names, members, own, StreamIds.PEERS_STREAM_ID);
        heartbeats = FrameSubscriptions.of(aeron, names, members, own, StreamIds.HEARTBEATS_STREAM_ID);
        members.forEach(peer ->
        {
            if (peer.memberId() != memberId)
            {
                open(peer);
            }
        });
    }

    /** Opens the streams to a peer, or reopens them if its address has changed. */
    @Override
    public void open(final MemberAddress peer)
    {
        if (!peer.equals(addresses[peer.memberId()]))
        {
            close(peer.memberId());
            addresses[peer.memberId()] = peer;
            streams[peer.memberId()] = new PeerStreams(aeron, names, peer, config);
        }
    }

    /** Resolves a silent peer's host again, in case its address has changed. Does not block. */
    @Override
    public void findAgain(final int memberId)
    {
        if (streams[memberId] != null)
        {
            streams[memberId].findHost();
        }
    }

    boolean isAt(final StreamTarget target)
    {
        return Arrays.stream(addresses)
            .anyMatch(peer -> peer != null && peer.port() == target.port() &&
                peer.host().equalsIgnoreCase(target.host()));
    }

    /** Closes the streams to a peer, if there are any. */
    @Override
    public void close(final int memberId)
    {
        CloseHelper.close(streams[memberId]);
        streams[memberId] = null;
        addresses[memberId] = null;
    }

    @Override
    public boolean offer(
        final int to,
        final DirectBuffer head,
        final int headLength,
        final DirectBuffer body,
        final int bodyOffset,
        final int bodyLength)
    {
        Verify.that(to != memberId && to >= 0 && to < streams.length, "a frame is for a peer", to, memberId);
        // A frame for a peer without an address is dropped, as if the network had lost it.
        return streams[to] == null || MemberSet.contains(muted, to) ||
            streams[to].offer(head, headLength, body, bodyOffset, bodyLength);
    }

    /** Drops all frames for the peers in a {@link MemberSet}, until the next call. */
    @Override
    public void mute(final long peers)
    {
        muted = peers;
    }

    private PeerStreams stream(final int memberId)
    {
        final PeerStreams stream = memberId < 0 || memberId > Ballot.MAX_MEMBER_ID ? null : streams[memberId];
        if (stream == null)
        {
            throw new InvariantViolation("a frame for " + memberId + ", which is not a peer of this member");
        }
        return stream;
    }

    /**
     * Passes received frames to a handler, and continues to connect to peers. Returns the number of fragments read: a
     * frame that is longer than a datagram has several.
     */
    @Override
    public int poll(final FrameHandler handler, final int fragmentLimit)
    {
        for (final PeerStreams peer : streams)
        {
            if (peer != null)
            {
                peer.advance();
            }
        }
        // Poll heartbeats last, so that a heartbeat does not overtake the frames that arrived with it.
        return subscriptions.pollAll(handler, fragmentLimit) + heartbeats.pollAll(handler, fragmentLimit);
    }

    /** Whether the streams to a peer are connected; false after five seconds of silence. */
    public boolean isConnected(final int memberId)
    {
        return stream(memberId).isConnected();
    }

    /**
     * Returns the measurements of the links whose round-trip time is known; none if the media driver runs in another
     * process. Any thread may call this, but a thread other than the owner may briefly miss a new link.
     */
    @Override
    public List<LinkStatus> links()
    {
        final List<LinkStatus> links = new ArrayList<>();
        for (int peerId = 0; peerId < streams.length; peerId++)
        {
            final PeerStreams peer = streams[peerId];
            final PathFlow path = peer == null ? null : peer.path();
            if (path != null && path.roundTripNs() > 0)
            {
                links.add(new LinkStatus(peerId, path.roundTripNs(),
                    (int)(path.lossRate() * LinkStatus.MILLION), path.sentBytes(), path.resentBytes(),
                    path.dropsLongDatagrams() ? StreamFlow.SAFE_MTU_LENGTH : 0, receiveBufferLimit,
                    path.offloadedBytes()));
            }
        }
        return links;
    }

    /** Returns how many offers to a peer had this result. */
    public long count(final int memberId, final SendResult result)
    {
        return stream(memberId).count(result);
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(streams);
        CloseHelper.closeAll(subscriptions, heartbeats);
    }
}
