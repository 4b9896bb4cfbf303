// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.nats;

import java.util.ArrayList;
import java.util.List;

import io.nats.client.Connection;
import io.nats.client.Dispatcher;
import io.nats.client.MessageConsumer;
import io.nats.client.StreamContext;
import io.nats.client.api.DeliverPolicy;
import io.nats.client.api.OrderedConsumerConfiguration;
import org.agrona.CloseHelper;

import io.synod.bench.system.ClusterSetup;
import io.synod.bench.system.Subscribers;

/** Ordered consumers of one stream, with default options. They share a connection and a dispatcher thread. */
final class NatsSubscribers implements Subscribers
{
    private final List<MessageConsumer> consumers = new ArrayList<>();
    private final Connection connection;
    private final StreamContext stream;

    NatsSubscribers(final ClusterSetup setup, final long firstNumber, final List<? extends Handler> handlers)
        throws Exception
    {
        connection = NatsConnections.open(setup);
        stream = NatsConnections.retry(() -> connection.getStreamContext(NatsWriter.STREAM));
        final Dispatcher dispatcher = connection.createDispatcher();
        final OrderedConsumerConfiguration start = new OrderedConsumerConfiguration().filterSubject(NatsWriter.STREAM)
            .deliverPolicy(DeliverPolicy.ByStartSequence).startSequence(firstNumber + 1);
        for (final Handler handler : handlers)
        {
            consumers.add(NatsConnections.retry(() -> stream.createOrderedConsumer(start)
                .consume(dispatcher, message -> handler.onCommand(message.getData()))));
        }
    }

    /** Deletes the consumers on the servers, which would otherwise keep working for them during the next load. */
    @Override
    public void close()
    {
        CloseHelper.closeAll(consumers);
        for (final MessageConsumer consumer : consumers)
        {
            CloseHelper.close(Throwable::printStackTrace, () -> stream.deleteConsumer(consumer.getConsumerName()));
        }
        NatsConnections.close(connection);
    }
}
