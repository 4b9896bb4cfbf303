// SPDX-License-Identifier: Apache-2.0
package io.synod.member.clients;

import java.util.concurrent.locks.ReentrantLock;

import io.synod.member.config.MemberConfig;
import io.synod.server.NodeClients;
import io.synod.server.Senders;
import io.synod.transport.aeron.ClientStreams;
import io.synod.transport.aeron.PeerLinks;
import io.synod.transport.aeron.TransportConfig;

/** Keeps the streams to peers and clients, which all logs of a node share. Only the replica thread may use it. */
public final class NodeStreams
{
    final ReplyStreams replies;
    /** The streams that carry commands to subscribers. Named logs share them, and send in {@link #namedFeederTurn}. */
    final ReplyStreams commands;
    final ReentrantLock namedFeederTurn = new ReentrantLock();
    final Senders senders = new Senders();
    public final NodeClients clients = new NodeClients();
    final Audit audit = new Audit();
    private final PeerLinks peers;
    private final ClientStreams ingress;

    public NodeStreams(final MemberConfig config, final PeerLinks peers, final ClientStreams ingress)
    {
        this.peers = peers;
        this.ingress = ingress;
        final TransportConfig transport = config.transport();
        replies = new ReplyStreams(ingress::openResponse, transport.answersTermLength(), config.environment());
        commands = new ReplyStreams(ingress::openCommands, transport.commandsTermLength(), config.environment());
    }

    public PeerLinks peers()
    {
        return peers;
    }

    public ClientStreams ingress()
    {
        return ingress;
    }
}
