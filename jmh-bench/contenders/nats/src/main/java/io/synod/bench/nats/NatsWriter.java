// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.nats;

import io.nats.client.Connection;
import io.nats.client.JetStream;
import io.nats.client.PublishOptions;
import org.agrona.DirectBuffer;

import io.synod.bench.system.AsyncClient;
import io.synod.bench.system.Client;
import io.synod.bench.system.ClusterSetup;
import io.synod.bench.system.SubjectTurns;

/** Appends to one replicated stream: a broadcast, or commands with an expected sequence for their subject. */
final class NatsWriter extends AsyncClient
{
    static final String STREAM = "broadcast";

    /** About the default limit of the NATS client for Go. A server drops messages if too many are waiting. */
    private static final int MAX_IN_FLIGHT = 1 << 12;

    private final Connection connection;
    private final JetStream streams;
    /** Null for a broadcast. */
    private final SubjectTurns turns;

    NatsWriter(final ClusterSetup setup) throws Exception
    {
        super(MAX_IN_FLIGHT);
        connection = NatsConnections.open(setup);
        streams = connection.jetStream();
        turns = setup.options().containsKey(SubjectTurns.OPTION) ? new SubjectTurns(setup, STREAM + ".") : null;
        NatsConnections.addStream(connection, STREAM, turns == null ? STREAM : STREAM + ".>", setup.members());
    }

    @Override
    public boolean offer(final long number, final DirectBuffer command, final int length)
    {
        if (!begin())
        {
            return false;
        }
        final byte[] bytes = Client.copyOf(command, length);
        follow(number, turns == null ? streams.publishAsync(STREAM, bytes) : streams
            .publishAsync(turns.subjectOf(number), bytes,
                PublishOptions.builder().expectedLastSubjectSequence(turns.expectedOf(number)).build())
            .thenAccept(ack -> turns.onAck(number, ack.getSeqno())));
        return true;
    }

    @Override
    public void close()
    {
        NatsConnections.close(connection);
    }
}
