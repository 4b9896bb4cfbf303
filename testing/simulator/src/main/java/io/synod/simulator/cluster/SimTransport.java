// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.cluster;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.stream.Stream;

import org.agrona.DirectBuffer;

import io.synod.codecs.peer.HeartbeatDecoder;
import io.synod.process.NodeTransport;
import io.synod.protocol.MemberSet;
import io.synod.simulator.environment.SimNetwork;
import io.synod.simulator.environment.SimStream;
import io.synod.transport.NodeStateChannel;
import io.synod.transport.PeerAdapter;
import io.synod.transport.aeron.ClientStreams;
import io.synod.transport.aeron.ControlledFrameHandler;
import io.synod.transport.aeron.FrameHandler;
import io.synod.transport.aeron.MemberAddress;
import io.synod.transport.aeron.PeerLinks;
import io.synod.transport.aeron.ResponseStream;
import io.synod.transport.client.LinkStatus;
import io.synod.transport.keys.Party;

/** Connects a running node to the {@link SimNetwork} and to its clients' links. Streams are open to every peer. */
final class SimTransport implements NodeTransport, PeerLinks, ClientStreams
{
    /** With this much to move, the duty cycle leaves the fsync to the syncer. */
    private static final int BUSY_BYTES = 4096;

    final Queue<DirectBuffer> arrived = new ArrayDeque<>();
    /** The work count of the last duty cycle that is only traffic, and calls for no further one. */
    int moved;
    private final RunningNode process;
    private final SimNode node;
    private long muted;

    SimTransport(final RunningNode process)
    {
        this.process = process;
        node = process.node;
    }

    @Override
    public PeerLinks peers()
    {
        return this;
    }

    @Override
    public ClientStreams clients()
    {
        return this;
    }

    @Override
    public int receive()
    {
        moved = process.mainDisk.maySyncInline() ? 0 : BUSY_BYTES;
        return moved;
    }

    /** The simulated network takes each frame when it is offered. */
    @Override
    public int send()
    {
        return 0;
    }

    @Override
    public boolean offer(
        final int to,
        final DirectBuffer head,
        final int headLength,
        final DirectBuffer body,
        final int offset,
        final int length)
    {
        final int templateId = PeerAdapter.templateId(head, 0, headLength);
        final boolean isMuted = MemberSet.contains(muted, to) && templateId != NodeStateChannel.TEMPLATE_ID ||
            MemberSet.contains(node.unheardBy, to) && templateId == HeartbeatDecoder.TEMPLATE_ID;
        if (isMuted || to >= node.options.memberCount() || node.crashPoint.isReached())
        {
            return false;
        }
        final byte[] joined = SimStream.join(head, headLength, body, offset, length);
        final boolean isOlder = node.isPreviousRelease || node.nodes.all.get(to).isPreviousRelease;
        final byte[] frame = isOlder ? PreviousRelease.convert(joined) : joined;
        if (frame == null)
        {
            return true;
        }
        node.nodes.trace.frame(node.memberId, to, frame);
        return node.nodes.network.send(node.memberId, to, frame);
    }

    @Override
    public int poll(final FrameHandler handler, final int fragmentLimit)
    {
        final int count = Math.min(fragmentLimit, arrived.size());
        for (int i = 0; i < count; i++)
        {
            final DirectBuffer frame = arrived.remove();
            handler.onFrame(frame, 0, frame.capacity());
        }
        moved += count;
        return count;
    }

    @Override
    public void mute(final long peers)
    {
        muted = peers;
    }

    @Override
    public void open(final MemberAddress peer)
    {
    }

    @Override
    public void findAgain(final int memberId)
    {
    }

    @Override
    public void close(final int memberId)
    {
    }

    @Override
    public List<LinkStatus> links()
    {
        return List.of();
    }

    @SuppressWarnings("overloads") // Two interfaces have this method, and no caller passes a lambda.
    @Override
    public int poll(final ControlledFrameHandler handler, final int fragmentLimit)
    {
        int count = node.clientSide.poll(handler);
        for (final SimMember member : process.members)
        {
            count += member.clientSide.poll(handler);
        }
        return count;
    }

    @Override
    public Party sender()
    {
        return Party.MEMBER;
    }

    @Override
    public boolean isOpen()
    {
        return true;
    }

    @Override
    public ResponseStream openResponse(final String channel, final int streamId, final int termLength)
    {
        return linkOf(streamId).map(SimLink::openAnswers).orElse(null);
    }

    @Override
    public ResponseStream openCommands(final String channel, final int streamId, final int termLength)
    {
        return linkOf(streamId).map(SimLink::openCommands).orElse(null);
    }

    /** A simulated client uses the id of its connection for its streams. */
    private Optional<SimLink> linkOf(final int streamId)
    {
        return Stream.concat(
            node.clientSide.links.stream(),
            process.members.stream().flatMap(member -> member.clientSide.links.stream()))
            .filter(link -> link.connectionId == streamId).findAny();
    }
}
