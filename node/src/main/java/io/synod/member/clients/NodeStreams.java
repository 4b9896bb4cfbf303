// SPDX-License-Identifier: Apache-2.0
package io.synod.member.clients;

import org.agrona.CloseHelper;

import io.synod.member.config.MemberConfig;
import io.synod.server.NodeClients;
import io.synod.server.Senders;
import io.synod.transport.aeron.ClientIngress;
import io.synod.transport.aeron.PeerChannels;
import io.synod.transport.aeron.TransportConfig;
import io.synod.transport.aeron.TransportDriver;

/** Keeps the streams to peers and clients, which all logs of a node share. Only the replica thread may use it. */
public final class NodeStreams implements AutoCloseable
{
    final ReplyStreams replies;
    /**
     * The streams that carry commands to subscribers. Named logs share these streams. Only the feeder thread of the
     * named logs sends on a shared stream.
     */
    final ReplyStreams commands;
    final Senders senders = new Senders();
    public final NodeClients clients = new NodeClients();
    final Audit audit = new Audit();
    private final PeerChannels peers;
    private final ClientIngress ingress;

    private NodeStreams(final PeerChannels peers, final ClientIngress ingress, final TransportConfig transport)
    {
        this.peers = peers;
        this.ingress = ingress;
        replies = new ReplyStreams(ingress::openResponse, transport.answersTermLength());
        commands = new ReplyStreams(ingress::openCommands, transport.commandsTermLength());
    }

    /** Opens the streams, and binds the listen address. {@code config} is the configuration of log 0. */
    public static NodeStreams open(final MemberConfig config, final TransportDriver driver)
    {
        final PeerChannels peers = new PeerChannels(driver, config.transport(), config.members(), config.listen());
        try
        {
            return new NodeStreams(peers,
                new ClientIngress(driver, config.transport(), config.members(), config.listen(), peers),
                config.transport());
        }
        catch (final Throwable ex)
        {
            CloseHelper.quietClose(peers);
            throw ex;
        }
    }

    public PeerChannels peers()
    {
        return peers;
    }

    public ClientIngress ingress()
    {
        return ingress;
    }

    /** Call this after all members are closed. */
    @Override
    public void close()
    {
        CloseHelper.closeAll(ingress, peers);
    }
}
