// SPDX-License-Identifier: Apache-2.0
package io.synod.member.clients;

import org.agrona.collections.Int2ObjectHashMap;

import io.synod.transport.aeron.ClientStreams;
import io.synod.transport.aeron.ControlledFrameHandler;
import io.synod.transport.aeron.ResponseStream;
import io.synod.transport.client.LinkSink;
import io.synod.transport.keys.Party;

/**
 * Adds the node's own client to a member's streams. That client runs on the replica thread, and its frames are those of
 * any other client, but they stay in memory. Both directions are queued, so neither side is called while it sends.
 */
public final class LocalStreams implements ClientStreams
{
    /** The response channel of the node's own client. It is rejected in a request from the network. */
    public static final String CHANNEL = "local";

    private final ClientStreams network;
    /** As on the network, commands that wait for the main log hold up neither named logs nor other requests. */
    private final FrameQueue commands = new FrameQueue();
    private final FrameQueue namedCommands = new FrameQueue();
    private final FrameQueue promptRequests = new FrameQueue();
    private final LocalResponses replies = new LocalResponses();
    private final Int2ObjectHashMap<LocalResponses> commandStreams = new Int2ObjectHashMap<>();
    private boolean isNetworkFirst;
    /** Whether the frame that is being handled is from the node's own client. */
    private boolean isLocal;

    public LocalStreams(final ClientStreams network)
    {
        this.network = network;
    }

    // Called by the member.

    /** The two sources take turns to go first, because the first may use up the leader's window. */
    @Override
    public int poll(final ControlledFrameHandler handler, final int fragmentLimit)
    {
        final int early = isNetworkFirst ? network.poll(handler, fragmentLimit) : 0;
        isLocal = true;
        final int local = promptRequests.poll(handler) + commands.poll(handler) + namedCommands.poll(handler);
        isLocal = false;
        final int late = isNetworkFirst ? 0 : network.poll(handler, fragmentLimit);
        if (early + local + late > 0)
        {
            isNetworkFirst = !isNetworkFirst;
        }
        return early + local + late;
    }

    @Override
    public Party sender()
    {
        return isLocal ? Party.MEMBER : network.sender();
    }

    @Override
    public boolean isOpen()
    {
        return network.isOpen();
    }

    @Override
    public ResponseStream openResponse(final String channel, final int streamId, final int termLength)
    {
        if (CHANNEL.equals(channel))
        {
            return isLocal ? replies.open() : null;
        }
        return network.openResponse(channel, streamId, termLength);
    }

    @Override
    public ResponseStream openCommands(final String channel, final int streamId, final int termLength)
    {
        if (CHANNEL.equals(channel))
        {
            return isLocal && commandStreams.containsKey(streamId) ? commandStreams.get(streamId).open() : null;
        }
        return network.openCommands(channel, streamId, termLength);
    }

    // Called by the client.

    /** The sink for commands to the main log. */
    public LinkSink link()
    {
        return commands;
    }

    /** The sink for commands to named logs. */
    public LinkSink namedLink()
    {
        return namedCommands;
    }

    /** The sink for the requests that must not wait behind commands. */
    public LinkSink promptLink()
    {
        return promptRequests;
    }

    public LocalResponses replies()
    {
        return replies;
    }

    /** Creates a stream for the commands of subscriptions and for backups, which the member can then open. */
    public LocalResponses addCommands(final int streamId)
    {
        final LocalResponses stream = new LocalResponses();
        commandStreams.put(streamId, stream);
        return stream;
    }

    public void removeCommands(final int streamId)
    {
        final LocalResponses stream = commandStreams.remove(streamId);
        if (stream != null)
        {
            stream.abandon();
        }
    }
}
