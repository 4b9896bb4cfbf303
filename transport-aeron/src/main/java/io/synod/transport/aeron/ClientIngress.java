// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.function.Predicate;

import io.aeron.Aeron;
import org.agrona.CloseHelper;

import io.synod.annotation.Internal;
import io.synod.transport.driver.ReturnRoute;
import io.synod.transport.driver.ReturnRoutes;
import io.synod.transport.driver.StreamIds;
import io.synod.transport.keys.Party;
import io.synod.transport.keys.Session;

/**
 * Manages a member's streams from and to its clients. Requests arrive at the member's address. Responses go to the
 * streams that the clients name.
 */
@Internal
public final class ClientIngress implements ClientStreams, AutoCloseable
{
    /** How many streams may have long Aeron term buffers, which take 24 MiB per stream. The others keep short ones. */
    private static final int MAX_GROWN_STREAMS = 4;

    final SmallMtuHosts smallMtuHosts = new SmallMtuHosts();

    private final Semaphore longTerms = new Semaphore(MAX_GROWN_STREAMS);
    private final Semaphore noLongTerms = new Semaphore(0);
    /** The links that are being opened. Each poll advances all of them, whereas the open links take turns. */
    private final List<ResponseLink> opening = new ArrayList<>();
    private final List<ResponseLink> open = new ArrayList<>();
    private final StreamClaims claims = new StreamClaims();
    private final Aeron aeron;
    private final HostNames names;
    private final TransportDriver driver;
    private final TransportConfig config;
    private final Predicate<StreamTarget> toPeer;
    private final FrameSubscriptions requests;
    private final ReturnRoutes routes;
    private final MemberAddress own;
    private int next;

    /**
     * Binds the member's address. The driver must belong to this thread. {@code peers} is used to recognize a client
     * inside another member. Such a client may receive its responses at that member's address.
     */
    public ClientIngress(
        final TransportDriver driver,
        final TransportConfig config,
        final MemberAddresses members,
        final ListenAddress own,
        final PeerChannels peers)
    {
        this(driver, config, members, own, peers::isAt, HostNames.SYSTEM);
    }

    ClientIngress(
        final TransportDriver driver,
        final TransportConfig config,
        final MemberAddresses members,
        final ListenAddress own,
        final Predicate<StreamTarget> toPeer,
        final HostNames names)
    {
        this.toPeer = toPeer;
        this.names = names;
        aeron = driver.aeron();
        this.driver = driver;
        this.config = config;
        this.own = own.advertised();
        routes = driver.routes.serve();
        requests = FrameSubscriptions.of(aeron, names, members, own, StreamIds.REQUESTS_STREAM_ID);
    }

    /** Passes received requests to a handler, and continues to open links. Returns the number of fragments read. */
    @Override
    public int poll(final ControlledFrameHandler handler, final int fragmentLimit)
    {
        if (!opening.isEmpty())
        {
            advanceOpening();
        }
        if (!open.isEmpty())
        {
            if (next >= open.size())
            {
                next = 0;
            }
            open.get(next++).advance();
        }
        return requests.poll(handler, fragmentLimit);
    }

    private void advanceOpening()
    {
        for (int i = opening.size() - 1; i >= 0; i--)
        {
            final ResponseLink link = opening.get(i);
            link.advance();
            if (!link.isOpening())
            {
                opening.remove(i);
                if (!link.isFailed())
                {
                    open.add(link);
                }
            }
        }
    }

    /**
     * Opens the channels of the node's own client to the other members. They respond at this member's address, so the
     * client needs no other port, and no name has to be resolved first.
     */
    public ClientChannels openOwnClient(final MemberAddresses members)
    {
        return new ClientChannels(driver, config, members, names, own.host(), own, requests.channels);
    }

    /** Returns the sender of the frame that {@link #poll} is passing; without a key file, {@link Party#MEMBER}. */
    @Override
    public Party sender()
    {
        final Session client = requests.sender(driver.sealed);
        return client == null ? Party.MEMBER : client.party();
    }

    /** Whether clients without credentials are served. */
    @Override
    public boolean isOpen()
    {
        return driver.keys() == null || driver.keys().isOpen();
    }

    /** Returns how many datagrams failed authentication; 0 without a key file. */
    public long refusedDatagrams()
    {
        return driver.sealed == null ? 0 : driver.sealed.sessions.refused();
    }

    /** The number of authentic datagrams that were too old to be checked for a replay. */
    public long lateDatagrams()
    {
        return driver.sealed == null ? 0 : driver.sealed.sessions.late();
    }

    /**
     * Begins to open a response stream to the client whose request is being handled. The channel and the stream id come
     * from the client and are untrusted. Only the channel's endpoint is used. A stream is rejected if its id is one
     * that members listen on, or if a client with other credentials has it open. A channel is {@code
     * aeron:udp?endpoint=host:port} or a confirmed return route, as in {@link ClientChannels#responseChannel}.
     *
     * @return a link that is not connected yet, or null if the channel or the stream id is rejected.
     */
    @Override
    public ResponseLink openResponse(final String channel, final int streamId, final int termLength)
    {
        return open(channel, streamId, termLength, noLongTerms);
    }

    /**
     * As {@link #openResponse}, for a {@link CommandChannel}. Its Aeron term buffers are enlarged while they limit the
     * throughput to a distant client.
     */
    @Override
    public ResponseLink openCommands(final String channel, final int streamId, final int termLength)
    {
        return open(channel, streamId, termLength, longTerms);
    }

    private ResponseLink open(final String channel, final int streamId, final int termLength, final Semaphore permits)
    {
        final ReturnRoute route = routes.ofChannel(channel, System.nanoTime());
        final StreamTarget target = route == null ? Channels.responsePublication(channel, termLength, config) :
            Channels.preallocated(Channels.publication(
                route.alias.getAddress().getHostAddress(), route.alias.getPort(), termLength, config));
        if (target == null || !StreamIds.isClientsStreamId(streamId))
        {
            return null;
        }
        final StreamClaims.Claim claim = claims.claim(sender(), streamId, target.port());
        if (claim == null)
        {
            return null;
        }
        final Session client = requests.sender(driver.sealed);
        // A client without credentials has no encryption session, and a client inside a peer uses that peer's session.
        final boolean isForSession = client != null && client.id() != 0 && !toPeer.test(target);
        final Runnable unseal = isForSession ? driver.sealed.replyIn(client, streamId, target.port()) : () -> {};
        final String host = route == null ? target.host() : route.client.getAddress().getHostAddress();
        final StreamTarget fitted = smallMtuHosts.fit(target, host, System.nanoTime());
        final ResponseLink link = new ResponseLink(this, aeron, names, fitted, host, streamId, permits, () ->
        {
            unseal.run();
            claim.release();
        });
        opening.add(link);
        return link;
    }

    /** Called after a response was offered. Wakes the thread that runs the driver. */
    void onSent()
    {
        if (driver.sleeper() != null)
        {
            driver.sleeper().wake();
        }
    }

    void forget(final ResponseLink link)
    {
        opening.remove(link);
        open.remove(link);
    }

    /** Closes the subscriptions. Each link must be closed by the caller that opened it. */
    @Override
    public void close()
    {
        CloseHelper.close(requests);
    }
}
