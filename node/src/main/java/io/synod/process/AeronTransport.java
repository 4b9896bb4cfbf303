// SPDX-License-Identifier: Apache-2.0
package io.synod.process;

import org.agrona.CloseHelper;

import io.synod.member.config.MemberConfig;
import io.synod.transport.aeron.ClientIngress;
import io.synod.transport.aeron.PeerChannels;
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
