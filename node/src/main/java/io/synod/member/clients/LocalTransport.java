// SPDX-License-Identifier: Apache-2.0
package io.synod.member.clients;

import java.util.concurrent.CompletableFuture;

import org.agrona.DirectBuffer;

import io.synod.client.loop.ClientTransport;
import io.synod.client.loop.FrameQueue;
import io.synod.transport.aeron.CommandChannel;
import io.synod.transport.aeron.ControlledFrameHandler;
import io.synod.transport.aeron.FrameHandler;
import io.synod.transport.aeron.MemberAddresses;
import io.synod.transport.aeron.MemberChannels;
import io.synod.transport.client.CommandsAdapter;
import io.synod.transport.client.LinkSink;

/**
 * The transport of a node's own client. It reaches the node's member through {@link LocalStreams}, and leaves the other
 * members to a transport on the network. Only the replica thread may use it.
 */
public final class LocalTransport implements ClientTransport
{
    private final int ownId;
    private final LocalStreams streams;
    private final ClientTransport others;

    /** {@code others} must complete its futures on the replica thread. It is never asked about {@code ownId}. */
    public LocalTransport(final int ownId, final LocalStreams streams, final ClientTransport others)
    {
        this.ownId = ownId;
        this.streams = streams;
        this.others = others;
    }

    @Override
    public CompletableFuture<MemberChannels> open(final MemberAddresses members)
    {
        return others.open(members).thenApply(Channels::new);
    }

    @Override
    public int maxCommandLength()
    {
        return others.maxCommandLength();
    }

    private final class Channels implements MemberChannels
    {
        private final MemberChannels network;
        private final LocalResponses replies;
        private final ControlledFrameHandler takeReply = this::onReply;
        private FrameHandler repliesHandler;

        private Channels(final MemberChannels network)
        {
            this.network = network;
            replies = streams.addReceiver(network.repliesStreamId());
        }

        @Override
        public int work()
        {
            return network.work();
        }

        @Override
        public LinkSink link(final int memberId)
        {
            return memberId == ownId ? streams.commands : network.link(memberId);
        }

        @Override
        public LinkSink namedLink(final int memberId)
        {
            return memberId == ownId ? streams.namedCommands : network.namedLink(memberId);
        }

        @Override
        public LinkSink promptLink(final int memberId)
        {
            return memberId == ownId ? streams.promptRequests : network.promptLink(memberId);
        }

        @Override
        public int maxWholeLength(final int memberId)
        {
            return memberId == ownId ? FrameQueue.MAX_LENGTH : network.maxWholeLength(memberId);
        }

        @Override
        public int namedWholeLength(final int memberId)
        {
            return memberId == ownId ? FrameQueue.MAX_LENGTH : network.namedWholeLength(memberId);
        }

        @Override
        public long quietNs(final int memberId)
        {
            return memberId == ownId ? 0 : network.quietNs(memberId);
        }

        @Override
        public String responseChannel(final int memberId)
        {
            return memberId == ownId ? LocalStreams.CHANNEL : network.responseChannel(memberId);
        }

        @Override
        public int repliesStreamId()
        {
            return network.repliesStreamId();
        }

        @Override
        public int pollReplies(final FrameHandler handler, final int fragmentLimit)
        {
            repliesHandler = handler;
            return replies.poll(takeReply) + network.pollReplies(handler, fragmentLimit);
        }

        private boolean onReply(final DirectBuffer buffer, final int offset, final int length)
        {
            repliesHandler.onFrame(buffer, offset, length);
            return true;
        }

        @Override
        public CommandChannel openCommands()
        {
            return new Commands(network.openCommands());
        }

        @Override
        public void close()
        {
            streams.removeReceiver(network.repliesStreamId());
            network.close();
        }
    }

    private final class Commands implements CommandChannel
    {
        private final CommandChannel network;
        private final LocalResponses local;
        private final ControlledFrameHandler countFrame = this::onFrame;
        private ControlledFrameHandler commandsHandler;
        private long frames;
        private long commandBytes;

        private Commands(final CommandChannel network)
        {
            this.network = network;
            local = streams.addReceiver(network.streamId());
        }

        @Override
        public int streamId()
        {
            return network.streamId();
        }

        @Override
        public boolean isOpen()
        {
            return network.isOpen();
        }

        @Override
        public int poll(final ControlledFrameHandler handler, final int fragmentLimit)
        {
            commandsHandler = handler;
            return local.poll(countFrame) + network.poll(handler, fragmentLimit);
        }

        private boolean onFrame(final DirectBuffer buffer, final int offset, final int length)
        {
            if (!commandsHandler.onFrame(buffer, offset, length))
            {
                return false;
            }
            frames++;
            commandBytes += CommandsAdapter.isCommands(buffer, offset, length) ? length : 0;
            return true;
        }

        @Override
        public long datagrams(final int memberId)
        {
            return memberId == ownId ? frames : network.datagrams(memberId);
        }

        @Override
        public long commandBytes(final int memberId)
        {
            return memberId == ownId ? commandBytes : network.commandBytes(memberId);
        }

        @Override
        public void close()
        {
            streams.removeReceiver(network.streamId());
            network.close();
        }
    }
}
