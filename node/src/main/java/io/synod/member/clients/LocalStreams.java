// SPDX-License-Identifier: Apache-2.0
package io.synod.member.clients;

import org.agrona.collections.Int2ObjectHashMap;

import io.synod.client.loop.FrameQueue;
import io.synod.transport.aeron.ClientStreams;
import io.synod.transport.aeron.ControlledFrameHandler;
import io.synod.transport.aeron.ResponseStream;
import io.synod.transport.keys.Party;

/**
 * Adds the node's own client to a member's streams. That client runs on the replica thread, and its frames are those of
 * any other client, but they stay in memory. Both directions are queued, so neither side is called while it sends.
 */
public final class LocalStreams implements ClientStreams
{
    /** The response channel of the node's own client. It is rejected in a request from the network. */
    static final String CHANNEL = "local";

    /** As on the network, commands that wait for the main log hold up neither named logs nor other requests. */
    final FrameQueue commands = new FrameQueue();
    final FrameQueue namedCommands = new FrameQueue();
    final FrameQueue promptRequests = new FrameQueue();

    private final ClientStreams network;
    private final Int2ObjectHashMap<LocalResponses> receivers = new Int2ObjectHashMap<>();
    private boolean isNetworkFirst;
    /** Whether the frame that is being handled is from the node's own client. */
    private boolean isLocal;

    public LocalStreams(final ClientStreams network)
    {
        this.network = network;
    }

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
        return CHANNEL.equals(channel) ? openLocal(streamId) : network.openResponse(channel, streamId, termLength);
    }

    @Override
    public ResponseStream openCommands(final String channel, final int streamId, final int termLength)
    {
        return CHANNEL.equals(channel) ? openLocal(streamId) : network.openCommands(channel, streamId, termLength);
    }

    private ResponseStream openLocal(final int streamId)
    {
        return isLocal && receivers.containsKey(streamId) ? receivers.get(streamId).open() : null;
    }

    /** Lets the member open streams with this id to the node's own client. */
    LocalResponses addReceiver(final int streamId)
    {
        final LocalResponses receiver = new LocalResponses();
        receivers.put(streamId, receiver);
        return receiver;
    }

    void removeReceiver(final int streamId)
    {
        final LocalResponses receiver = receivers.remove(streamId);
        if (receiver != null)
        {
            receiver.abandon();
        }
    }
}
