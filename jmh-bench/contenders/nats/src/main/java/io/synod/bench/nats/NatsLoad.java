// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.nats;

import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

import io.nats.client.Connection;
import io.nats.client.Dispatcher;
import io.nats.client.JetStream;
import io.nats.client.Message;
import io.nats.client.MessageHandler;
import io.nats.client.PushSubscribeOptions;
import io.nats.client.api.AckPolicy;
import io.nats.client.api.ConsumerConfiguration;

import io.synod.bench.system.ClusterSetup;
import io.synod.bench.system.TopicLoad;

/**
 * Produces to JetStream and consumes from it. JetStream has no partitions, so each partition is a separate replicated
 * stream, which the client selects by hashing the key.
 */
final class NatsLoad extends TopicLoad
{
    private static final long ACK_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

    /**
     * The limit on unacknowledged records. It must exceed what a partition gets between two acknowledgements, or the
     * consumer would wait forever.
     */
    private static final long MAX_ACK_PENDING = 10_000_000;

    private final String[] subjects = new String[PARTITIONS];
    private final Connection connection;
    private final JetStream streams;

    NatsLoad(final ClusterSetup setup) throws Exception
    {
        connection = NatsConnections.open(setup);
        streams = connection.jetStream();
        final Dispatcher dispatcher = connection.createDispatcher();
        Arrays.setAll(subjects, partition -> NAME + partition);
        for (final String subject : subjects)
        {
            NatsConnections.addStream(connection, subject, subject, setup.members());
            // The long ackWait prevents redeliveries. The benchmark counts a record as acknowledged when it is
            // consumed, so a redelivery would look like a duplicate acknowledgement.
            final ConsumerConfiguration consumer = ConsumerConfiguration.builder().durable(NAME)
                .ackPolicy(AckPolicy.All).maxAckPending(MAX_ACK_PENDING).ackWait(Duration.ofHours(1))
                .numReplicas(1).build();
            NatsConnections.retry(() -> streams.subscribe(subject, dispatcher, new Handler(), false,
                PushSubscribeOptions.builder().stream(subject).configuration(consumer).build()));
        }
    }

    @Override
    protected void send(final byte[] key, final byte[] value)
    {
        final Future<?> unused = streams.publishAsync(subjects[Math.floorMod(Arrays.hashCode(key), PARTITIONS)], value)
            .whenComplete(this::onSent);
    }

    @Override
    public void close()
    {
        NatsConnections.close(connection);
    }

    private final class Handler implements MessageHandler
    {
        private long ackedNs = System.nanoTime();

        @Override
        public void onMessage(final Message message)
        {
            onConsumed(message.getData());
            final long nowNs = System.nanoTime();
            if (nowNs - ackedNs >= ACK_INTERVAL_NS)
            {
                ackedNs = nowNs;
                message.ack();
            }
        }
    }
}
