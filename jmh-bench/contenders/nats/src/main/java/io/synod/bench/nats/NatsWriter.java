// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.nats;

import io.nats.client.Connection;
import io.nats.client.JetStream;
import org.agrona.DirectBuffer;

import io.synod.bench.system.AsyncClient;
import io.synod.bench.system.Client;
import io.synod.bench.system.ClusterSetup;

/** Appends the commands of a broadcast to one replicated stream. */
final class NatsWriter extends AsyncClient
{
    static final String STREAM = "broadcast";

    /** About the default limit of the NATS client for Go. A server drops messages if too many are waiting. */
    private static final int MAX_IN_FLIGHT = 1 << 12;

    private final Connection connection;
    private final JetStream streams;

    NatsWriter(final ClusterSetup setup) throws Exception
    {
        super(MAX_IN_FLIGHT);
        connection = NatsConnections.open(setup);
        streams = connection.jetStream();
        NatsConnections.addStream(connection, STREAM, setup.members());
    }

    @Override
    public boolean offer(final long number, final DirectBuffer command, final int length)
    {
        if (!begin())
        {
            return false;
        }
        follow(number, streams.publishAsync(STREAM, Client.copyOf(command, length)));
        return true;
    }

    @Override
    public void close()
    {
        NatsConnections.close(connection);
    }
}
