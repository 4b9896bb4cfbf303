// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.synod;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

import org.agrona.CloseHelper;

import io.synod.Codec;
import io.synod.LogOptions;
import io.synod.bench.system.Client;
import io.synod.bench.system.ClusterSetup;
import io.synod.bench.system.Contender;
import io.synod.bench.system.Member;
import io.synod.bench.system.TopicLoad;
import io.synod.node.SynodClient;
import io.synod.topics.Producer;
import io.synod.topics.Topic;
import io.synod.topics.TopicListener;
import io.synod.topics.Topics;

/** A topic on Synod, under a {@link TopicLoad}. */
public final class TopicContender implements Contender
{
    private final SynodContender synod = new SynodContender();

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

    private static ClusterSetup withNamedLogs(final ClusterSetup setup)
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
        final Producer<byte[]> producer = topic.producer(Codec.bytes());
        return new TopicLoad()
        {
            private final TopicListener listener =
                topic.listen(NAME, Codec.bytes(), record -> onConsumed(record.value()));

            @Override
            protected void send(final byte[] key, final byte[] value) throws InterruptedException
            {
                final Future<?> unused = producer.sendBinary(key, value, Map.of()).whenComplete(this::onSent);
            }

            @Override
            public void close()
            {
                CloseHelper.closeAll(listener, client);
            }
        }.ready();
    }
}
