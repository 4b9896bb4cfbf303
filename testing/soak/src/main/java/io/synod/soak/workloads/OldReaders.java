// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.workloads;

import java.util.List;
import java.util.Map;
import java.util.function.Function;

import io.synod.Codec;
import io.synod.node.SynodClient;
import io.synod.topics.TopicListener;
import io.synod.topics.TopicRecord;

/** A consumer group in a separate process, which keeps the jars of the last release throughout the run. */
final class OldReaders implements Workload
{
    private static final String GROUP = "old-readers";

    private final String topic;
    private final Function<TopicRecord<String>, String> toId;

    private OldReaders(final String topic, final Function<TopicRecord<String>, String> toId)
    {
        this.topic = topic;
        this.toId = toId;
    }

    static List<Workload> all()
    {
        return List.of(new OldReaders(Orders.TOPIC, TopicRecord::value),
            new OldReaders(KafkaClicks.TOPIC, record -> KafkaClicks.idOf(record.key(), record.value())));
    }

    @Override
    public List<String> logs()
    {
        return List.of(topic + "/");
    }

    @Override
    public void start(final Application application)
    {
        final String name = GROUP + "-of-" + topic;
        application.consume(name, topic, () ->
        {
            try (TopicListener listener = Orders.open(application.client(Grant.AUDITOR), topic)
                .listen(Orders.inGroup(GROUP), Codec.utf8(),
                    record -> Event.DELIVERED.report(name, toId.apply(record))))
            {
                listener.completion().get();
            }
        });
    }

    @Override
    public Map<String, List<String>> audit(final Application application, final SynodClient auditor)
    {
        return Map.of();
    }
}
