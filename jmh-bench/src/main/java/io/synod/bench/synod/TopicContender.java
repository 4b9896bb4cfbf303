// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.synod;

import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

import org.agrona.CloseHelper;

import io.synod.Codec;
import io.synod.LogOptions;
import io.synod.bench.system.Client;
import io.synod.bench.system.ClusterSetup;
import io.synod.bench.system.Contender;
import io.synod.bench.system.Member;
import io.synod.bench.system.TopicLoad;
import io.synod.node.SynodClient;
import io.synod.topics.NumberedProducer;
import io.synod.topics.Producer;
import io.synod.topics.ProducerRecord;
import io.synod.topics.Topic;
import io.synod.topics.TopicListener;
import io.synod.topics.Topics;

/** Benchmarks a Synod topic, with a {@link TopicLoad} as the client. */
public sealed class TopicContender implements Contender
{
    private final SynodContender synod = new SynodContender();

    /** A variant that sends through a {@link NumberedProducer}, which has a stable identity. */
    public static final class Numbered extends TopicContender
    {
        @Override
        public String name()
        {
            return "numbered-topic";
        }

        @Override
        public String settings(final ClusterSetup setup)
        {
            return super.settings(setup).replace("Producer.send", "NumberedProducer.send");
        }

        @Override
        Sender senderTo(final Topic topic) throws InterruptedException
        {
            // The producer needs no close of its own: closing the SynodClient closes it.
            final NumberedProducer<byte[]> producer = topic.openProducer("bench-" + UUID.randomUUID(), Codec.bytes());
            final AtomicLong numbers = new AtomicLong();
            return (key, value) -> producer.send(numbers.incrementAndGet(), ProducerRecord.ofBinary(key, value));
        }
    }

    interface Sender
    {
        CompletableFuture<?> send(byte[] key, byte[] value) throws InterruptedException;
    }

    Sender senderTo(final Topic topic) throws InterruptedException
    {
        final Producer<byte[]> producer = topic.producer(Codec.bytes());
        return (key, value) -> producer.sendBinary(key, value, Map.of());
    }

    @Override
    public String name()
    {
        return "topic";
    }

    @Override
    public String settings(final ClusterSetup setup)
    {
        return synod.settings(withNamedLogs(setup)) + "; Producer.send, and a TopicListener in a consumer group";
    }

    @Override
    public Member startMember(final ClusterSetup setup, final int memberId)
    {
        return synod.startMember(withNamedLogs(setup), memberId);
    }

    public static ClusterSetup withNamedLogs(final ClusterSetup setup)
    {
        final Map<String, String> options = new HashMap<>(setup.options());
        options.put("namedLogs", "true");
        return new ClusterSetup(setup.members(), setup.firstPort(), setup.directory(), setup.isForced(),
            setup.mtuLength(), setup.failOver(), options);
    }

    @Override
    public Client connect(final ClusterSetup setup) throws Exception
    {
        final SynodClient client = SynodContender.newClient(setup);
        final Topic topic = Topics.on(client.logs())
            .create(TopicLoad.NAME, TopicLoad.PARTITIONS, LogOptions.defaults().withReplicas(setup.members()))
            .get(1, TimeUnit.MINUTES);
        final Sender sender = senderTo(topic);
        return new TopicLoad()
        {
            private final TopicListener listener =
                topic.listen(NAME, Codec.bytes(), record -> onConsumed(record.value()));

            @Override
            protected void send(final byte[] key, final byte[] value) throws InterruptedException
            {
                final Future<?> unused = sender.send(key, value).whenComplete(this::onSent);
            }

            @Override
            public void close()
            {
                CloseHelper.closeAll(listener, client);
            }
        }.ready();
    }
}
