// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.kafka;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.errors.WakeupException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

import io.synod.bench.system.ClusterSetup;
import io.synod.bench.system.Subscribers;
import io.synod.support.Daemon;

/** Consumers with default options, each on its own thread. They are assigned the partition, and have no group. */
final class KafkaSubscribers implements Subscribers
{
    private static final Duration WAIT = Duration.ofSeconds(1);

    private final List<KafkaConsumer<byte[], byte[]>> consumers = new ArrayList<>();
    private final List<Thread> threads = new ArrayList<>();
    private volatile RuntimeException failure;

    KafkaSubscribers(final ClusterSetup setup, final long firstNumber, final List<? extends Handler> handlers)
    {
        for (final Handler handler : handlers)
        {
            final KafkaConsumer<byte[], byte[]> consumer = new KafkaConsumer<>(
                Map.<String, Object>of(KafkaContender.SERVERS, KafkaContender.servers(setup)),
                new ByteArrayDeserializer(), new ByteArrayDeserializer());
            consumer.assign(List.of(KafkaWriter.PARTITION));
            consumer.seek(KafkaWriter.PARTITION, firstNumber);
            consumers.add(consumer);
            threads.add(Daemon.start("bench-consumer", () -> consume(consumer, handler)));
        }
    }

    private void consume(final KafkaConsumer<byte[], byte[]> consumer, final Handler handler)
    {
        try (consumer)
        {
            while (true)
            {
                for (final ConsumerRecord<byte[], byte[]> record : consumer.poll(WAIT))
                {
                    handler.onCommand(record.value());
                }
            }
        }
        catch (final WakeupException closed)
        {
            // This is how close() ends the loop.
        }
        catch (final RuntimeException ex)
        {
            failure = ex;
        }
    }

    @Override
    public void poll()
    {
        if (failure != null)
        {
            throw new IllegalStateException("a consumer has failed: " + failure, failure);
        }
        Subscribers.super.poll();
    }

    @Override
    public void close()
    {
        consumers.forEach(KafkaConsumer::wakeup);
        threads.forEach(Daemon::joinUninterruptibly);
    }
}
