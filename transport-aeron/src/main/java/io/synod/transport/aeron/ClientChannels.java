// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import java.nio.channels.DatagramChannel;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.List;

import io.aeron.Aeron;
import org.agrona.CloseHelper;

import io.synod.annotation.Internal;
import io.synod.protocol.Ballot;
import io.synod.protocol.ConfigException;
import io.synod.protocol.InvariantViolation;
import io.synod.transport.client.LinkSink;
import io.synod.transport.client.RequestEncoder;
import io.synod.transport.driver.StreamIds;

/**
 * Manages a client's streams to and from the members. There are two request streams to each member, which reconnect
 * automatically: one for commands, and a <em>prompt</em> stream for all other requests, which must not queue behind
 * commands. Members respond to one port of the client's host, either directly or, if the client is behind NAT, on a
 * return route (see {@link ResponsePath}). A node's own client gets its responses at the member's port.
 * <p>
 * All methods must be called on the driver's thread.
 */
@Internal
public class ClientChannels implements MemberChannels
{
    /**
     * The maximum length of the prompt stream's Aeron term buffers. It suffices for the longest query. Longer buffers
     * would waste memory: keep-alives eventually touch all of their pages, which are never released.
     */
    private static final int MAX_PROMPT_TERM_LENGTH = 512 << 10;

    private final ElasticStream[] streams = new ElasticStream[Ballot.MAX_MEMBER_ID + 1];
    /** The streams for commands to named logs, opened on demand. */
    private final ElasticStream[] namedStreams = new ElasticStream[Ballot.MAX_MEMBER_ID + 1];
    private final TransportConfig config;
    private final OutgoingStream[] promptStreams = new OutgoingStream[Ballot.MAX_MEMBER_ID + 1];
    private final LinkSink[] promptLinks = new LinkSink[Ballot.MAX_MEMBER_ID + 1];
    private final int[] memberIds;
    private final String responseHost;
    private final int repliesStreamId;
    private final Aeron aeron;
    private final TransportDriver driver;
    private final HostNames names;
    private final MemberAddresses addresses;

    /** The channels on which responses arrive. */
    private final List<String> channels;
    private final FrameSubscriptions answers;
    private int lastStreamId;
    /** Null while the port is unknown. */
    private String responseChannel;
    /** Null while the response port is unknown. Always null if the media driver is external. */
    private RouteRequests routes;

    /**
     * Binds a port for the responses. Does not wait for members.
     *
     * @param driver       a driver that belongs to this thread.
     * @param responseHost the name or address at which all members can reach this machine; an IPv6 address has no
     *                     brackets. A loopback address is replaced if a member runs on another machine.
     */
    public ClientChannels(
        final TransportDriver driver,
        final TransportConfig config,
        final MemberAddresses addresses,
        final String responseHost)
    {
        this(driver, config, addresses, HostNames.SYSTEM, responseHost);
    }

    ClientChannels(
        final TransportDriver driver,
        final TransportConfig config,
        final MemberAddresses addresses,
        final HostNames names,
        final String responseHost)
    {
        this(driver, config, addresses, names, responseHostFor(names, addresses, responseHost), null, null);
    }

    /**
     * For a node's own client, {@code own} is its member, which gets no streams, and {@code bound} has the channels on
     * which that member listens. Both are null for any other client.
     */
    ClientChannels(
        final TransportDriver driver,
        final TransportConfig config,
        final MemberAddresses addresses,
        final HostNames names,
        final String responseHost,
        final MemberAddress own,
        final List<String> bound)
    {
        this.responseHost = responseHost;
        this.config = config;
        this.driver = driver;
        this.names = names;
        this.addresses = addresses;
        // Use random ids, because a member may still be sending to an earlier client that had the same port.
        repliesStreamId = StreamIds.clientsStreamId(new SecureRandom().nextInt());
        lastStreamId = repliesStreamId;
        aeron = driver.aeron();
        channels = own != null ? bound : List.of(
            Channels.ephemeralSubscription(names.addressOf(responseHost, responseOption()), aeron.nextCorrelationId()));
        responseChannel = own == null ? null : Channels.udp(own.endpoint());
        answers = new FrameSubscriptions(channels, channel -> own == null ?
            new FrameSubscription(aeron, channel, repliesStreamId, responseOption()) :
            FrameSubscription.begin(aeron, channel, repliesStreamId, responseOption(), null));
        memberIds = addresses.stream().mapToInt(MemberAddress::memberId)
            .filter(id -> own == null || id != own.memberId()).toArray();
        Arrays.stream(memberIds).forEach(id -> addStreams(addresses.address(id)));
    }

    /** The longest command that fits into a frame, in bytes. */
    public static int maxCommandLength(final TransportConfig config)
    {
        return TransportConfig.maxFrameLength(config.requestTermLength()) - RequestEncoder.APPEND_HEAD_LENGTH;
    }

    private static String responseHostFor(
        final HostNames names, final MemberAddresses addresses, final String responseHost)
    {
        final String problem = Endpoint.problemOfHost(responseHost);
        if (problem != null)
        {
            throw new ConfigException("responseHost: '" + responseHost + "' " + problem);
        }
        if (Endpoint.isLoopback(responseHost))
        {
            return OwnHost.insteadOfLoopback(names, responseHost, addresses);
        }
        final String forOthers =
            OwnHost.addressForOthers(names, responseHost, addresses, "responseHost: '" + responseHost + "'");
        return forOthers == null ? responseHost : forOthers;
    }

    private String responseOption()
    {
        return "responseHost: '" + responseHost + "'";
    }

    private void addStreams(final MemberAddress member)
    {
        final int id = member.memberId();
        streams[id] = newElasticStream(member);
        promptStreams[id] = newStream(
            Channels.preallocated(target(member, Math.min(config.requestTermLength(), MAX_PROMPT_TERM_LENGTH))));
        promptLinks[id] = promptStreams[id]::offer;
    }

    private ElasticStream newElasticStream(final MemberAddress member)
    {
        final int termLength = Channels.shortTermLength(config.requestTermLength(), config);
        return new ElasticStream(
            newStream(target(member, termLength)), aeron.context().nanoClock(), config.requestTermLength());
    }

    private StreamTarget target(final MemberAddress member, final int termLength)
    {
        return Channels.publication(member.host(), member.port(), termLength, config);
    }

    private OutgoingStream newStream(final StreamTarget target)
    {
        return new OutgoingStream(aeron, names, target, StreamIds.REQUESTS_STREAM_ID, "requestTermLength");
    }

    private OutgoingStream stream(final int memberId)
    {
        final ElasticStream stream = memberId < 0 || memberId > Ballot.MAX_MEMBER_ID ? null : streams[memberId];
        if (stream == null)
        {
            throw new InvariantViolation("a request for " + memberId + ", which is not a member");
        }
        return stream.current();
    }

    @Override
    public LinkSink link(final int memberId)
    {
        stream(memberId);
        return streams[memberId];
    }

    @Override
    public LinkSink namedLink(final int memberId)
    {
        stream(memberId);
        if (namedStreams[memberId] == null)
        {
            namedStreams[memberId] = newElasticStream(addresses.address(memberId));
        }
        return namedStreams[memberId];
    }

    @Override
    public int namedWholeLength(final int memberId)
    {
        final OutgoingStream stream = namedStreams[memberId].current();
        return stream.isConnected() && promptStreams[memberId].isConnected() ? stream.maxWholeLength() : 0;
    }

    @Override
    public LinkSink promptLink(final int memberId)
    {
        stream(memberId);
        return promptLinks[memberId];
    }

    @Override
    public int maxWholeLength(final int memberId)
    {
        return isConnected(memberId) ? stream(memberId).maxWholeLength() : 0;
    }

    /** Whether both request streams to a member are connected; false after five seconds of silence. */
    public boolean isConnected(final int memberId)
    {
        return stream(memberId).isConnected() && promptStreams[memberId].isConnected();
    }

    @Override
    public long quietNs(final int memberId)
    {
        stream(memberId);
        return promptStreams[memberId].quietNs();
    }

    /** Returns how many offers to the current command stream had this result. */
    public long count(final int memberId, final SendResult result)
    {
        return stream(memberId).count(result);
    }

    /**
     * Returns the channel to which a member must send responses and subscription data, or null while it is unknown. It
     * changes if the member turns out to be unable to reach this client directly.
     */
    @Override
    public String responseChannel(final int memberId)
    {
        stream(memberId);
        if (responseChannel == null)
        {
            final String endpoint = answers.resolvedEndpoint();
            if (endpoint != null)
            {
                final int port = Integer.parseInt(endpoint.substring(endpoint.lastIndexOf(':') + 1));
                responseChannel = Channels.udp(
                    Endpoint.text(OwnHost.ANY.equals(responseHost) ? "127.0.0.1" : responseHost, port));
                final DatagramChannel socket = driver.routes.socketAt(port);
                routes = socket == null ? null : new RouteRequests(driver, names, addresses, socket);
            }
        }
        return routes == null ? responseChannel : routes.path(memberId).channel(responseChannel);
    }

    @Override
    public int repliesStreamId()
    {
        return repliesStreamId;
    }

    /**
     * Begins to open a stream for the commands that members send to one subscriber. Each subscriber has a separate
     * stream, so that a slow one delays no other. The stream must be closed before these channels.
     */
    @Override
    public CommandChannel openCommands()
    {
        lastStreamId = StreamIds.clientsStreamId(lastStreamId + 1);
        final Arrivals arrivals = new Arrivals(aeron.context().aeronDirectory(), lastStreamId);
        return new CommandsStream(driver, lastStreamId, arrivals, new FrameSubscriptions(channels, channel ->
            FrameSubscription.begin(aeron, channel, lastStreamId, responseOption(), arrivals).oldestFirst()));
    }

    /** Continues to connect to members. It does not run the driver. */
    @Override
    public int work()
    {
        for (final int id : memberIds)
        {
            streams[id].advance();
            if (namedStreams[id] != null)
            {
                namedStreams[id].advance();
            }
            final OutgoingStream prompt = promptStreams[id];
            prompt.advance();
            if (routes != null && !routes.path(id).isDirect())
            {
                routes.path(id).advance(prompt.isConnected(), prompt.count(SendResult.SENT) > 0, System.nanoTime());
            }
        }
        return 0;
    }

    @Override
    public int pollReplies(final FrameHandler handler, final int fragmentLimit)
    {
        return answers.pollAll(handler, fragmentLimit);
    }

    @Override
    public void close()
    {
        CloseHelper.close(routes);
        CloseHelper.closeAll(streams);
        CloseHelper.closeAll(namedStreams);
        CloseHelper.closeAll(promptStreams);
        answers.close();
    }
}
