// SPDX-License-Identifier: Apache-2.0
package io.synod.process;

import java.util.concurrent.CompletableFuture;

import org.agrona.CloseHelper;

import io.synod.client.loop.ClientTransport;
import io.synod.member.config.MemberConfig;
import io.synod.transport.aeron.ClientChannels;
import io.synod.transport.aeron.ClientIngress;
import io.synod.transport.aeron.MemberAddresses;
import io.synod.transport.aeron.MemberChannels;
import io.synod.transport.aeron.PeerChannels;
import io.synod.transport.aeron.TransportConfig;
import io.synod.transport.aeron.TransportDriver;

/** A node's streams on its media driver. Closing this leaves the driver open. */
record AeronTransport(TransportDriver driver, PeerChannels peers, ClientIngress clients)
    implements NodeTransport, AutoCloseable
{
    static AeronTransport open(final MemberConfig config, final TransportDriver driver)
    {
        final PeerChannels peers = new PeerChannels(driver, config.transport(), config.members(), config.listen());
        try
        {
            return new AeronTransport(
                driver, peers, new ClientIngress(driver, config.transport(), config.members(), config.listen(), peers));
        }
        catch (final Throwable ex)
        {
            CloseHelper.quietClose(peers);
            throw ex;
        }
    }

    /** Returns the transport from the node's own client to the other members, on this Aeron client. */
    ClientTransport toOtherMembers(final TransportConfig config)
    {
        return new ClientTransport()
        {
            @Override
            public CompletableFuture<MemberChannels> open(final MemberAddresses members)
            {
                return CompletableFuture.completedFuture(clients.openOwnClient(members));
            }

            @Override
            public int maxCommandLength()
            {
                return ClientChannels.maxCommandLength(config);
            }
        };
    }

    @Override
    public int receive()
    {
        return driver.receive();
    }

    @Override
    public int send()
    {
        return driver.send();
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(clients, peers);
    }
}
