// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

import io.synod.client.Members;
import io.synod.protocol.MemberSet;
import io.synod.simulator.environment.SimNetwork;
import io.synod.simulator.environment.SimStream;
import io.synod.transport.aeron.CommandChannel;
import io.synod.transport.aeron.ControlledFrameHandler;
import io.synod.transport.aeron.FrameHandler;
import io.synod.transport.aeron.MemberChannels;
import io.synod.transport.client.LinkSink;

/** The channels of a {@link WholeClient}. Each of Aeron's streams to a node is a {@link SimLink}. */
final class SimChannels implements MemberChannels
{
    /** The longest frame that fits into a datagram. */
    private static final int WHOLE_LENGTH = 1376;

    private final WholeClient client;
    /** These links also carry the replies. */
    private final Links main;
    private final Links prompt;
    /** Null until a named log is used. */
    private Links named;
    private final List<Links> open = new ArrayList<>();
    private long cutNodes;

    SimChannels(final WholeClient client)
    {
        this.client = client;
        main = new Links();
        prompt = new Links();
    }

    /** The links of one stream id to all nodes. */
    private final class Links implements CommandChannel
    {
        private final int streamId = (int)client.nodes.newConnectionId();
        private final List<SimLink> toNodes = new ArrayList<>();
        private Runnable onArrival = () -> {};
        private boolean hasArrivals;

        private Links()
        {
            for (final SimNode node : client.nodes.all)
            {
                final SimLink link = new SimLink(node.options, node.events, client.random, node.clientSide, streamId);
                link.onArrival(() ->
                {
                    hasArrivals = true;
                    client.wake();
                });
                if (client.isCalm)
                {
                    link.calm();
                }
                if (MemberSet.contains(cutNodes, node.memberId))
                {
                    link.cut();
                }
                toNodes.add(link);
            }
            open.add(this);
        }

        private LinkSink sinkTo(final int memberId)
        {
            final SimLink link = toNodes.get(memberId);
            return (head, headLength, body, offset, length) ->
                client.send(link, head, headLength, body, offset, length);
        }

        private int wholeLength(final int memberId)
        {
            return toNodes.get(memberId).isUp() && prompt.toNodes.get(memberId).isUp() ? WHOLE_LENGTH : 0;
        }

        @Override
        public int streamId()
        {
            return streamId;
        }

        @Override
        public boolean isOpen()
        {
            return true;
        }

        @Override
        public int poll(final ControlledFrameHandler handler, final int fragmentLimit)
        {
            int count = 0;
            for (final SimLink link : toNodes)
            {
                count += link.pollCommands(frame -> client.receive(frame, handler));
            }
            return count;
        }

        @Override
        public boolean notifyArrivals(final Runnable action)
        {
            onArrival = action;
            return true;
        }

        @Override
        public long datagrams(final int memberId)
        {
            return 0;
        }

        @Override
        public long commandBytes(final int memberId)
        {
            return 0;
        }

        @Override
        public void close()
        {
            if (open.remove(this))
            {
                toNodes.forEach(SimLink::leave);
            }
        }
    }

    List<SimLink> linksTo(final int memberId)
    {
        return open.stream().map(links -> links.toNodes.get(memberId)).toList();
    }

    void forEachLink(final Consumer<SimLink> action)
    {
        open.forEach(links -> links.toNodes.forEach(action));
    }

    @Override
    public int work()
    {
        followNetwork();
        for (final Links links : open)
        {
            if (links.hasArrivals)
            {
                links.hasArrivals = false;
                links.onArrival.run();
            }
        }
        return 0;
    }

    /** The links of a client on a node fail together with those of the node. */
    private void followNetwork()
    {
        final SimNetwork network = client.nodes.network;
        for (int peer = 0; peer < client.nodes.all.size() && client.nodeId != Members.NOBODY; peer++)
        {
            final boolean isCut = !client.isCalm &&
                !(network.isUp(client.nodeId, peer) && network.isUp(peer, client.nodeId));
            if (isCut != MemberSet.contains(cutNodes, peer))
            {
                cutNodes ^= MemberSet.of(peer);
                linksTo(peer).forEach(isCut ? SimLink::cut : SimLink::heal);
            }
        }
    }

    @Override
    public LinkSink link(final int memberId)
    {
        return main.sinkTo(memberId);
    }

    @Override
    public LinkSink namedLink(final int memberId)
    {
        named = named == null ? new Links() : named;
        return named.sinkTo(memberId);
    }

    @Override
    public LinkSink promptLink(final int memberId)
    {
        return prompt.sinkTo(memberId);
    }

    @Override
    public int maxWholeLength(final int memberId)
    {
        return main.wholeLength(memberId);
    }

    @Override
    public int namedWholeLength(final int memberId)
    {
        return named.wholeLength(memberId);
    }

    @Override
    public long quietNs(final int memberId)
    {
        return 0;
    }

    @Override
    public String responseChannel(final int memberId)
    {
        return SimLinks.RESPONSE_CHANNEL;
    }

    @Override
    public int repliesStreamId()
    {
        return main.streamId;
    }

    @Override
    public int pollReplies(final FrameHandler handler, final int fragmentLimit)
    {
        final Predicate<SimStream.Frame> receiver = frame ->
        {
            client.receiveReply(frame, handler);
            return true;
        };
        int count = 0;
        for (final SimLink link : main.toNodes)
        {
            count += link.pollReplies(receiver);
        }
        return count;
    }

    @Override
    public CommandChannel openCommands()
    {
        return new Links();
    }

    @Override
    public void close()
    {
        List.copyOf(open).forEach(Links::close);
    }
}
