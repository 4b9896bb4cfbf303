// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.rig;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

import io.synod.soak.workloads.KafkaClients;
import io.synod.soak.workloads.SoakTopic;

/** The operator's Kafka clients, which have default settings. The caller closes those that it gets. */
public record Gateways(String addresses, Path keys)
{
    public Admin newAdmin()
    {
        return Admin.create(KafkaClients.login(addresses, keys));
    }

    public KafkaProducer<String, String> newProducer()
    {
        return new KafkaProducer<>(KafkaClients.login(addresses, keys), new StringSerializer(), new StringSerializer());
    }

    public KafkaConsumer<String, String> newConsumer(final String group)
    {
        final Map<String, Object> settings = KafkaClients.login(addresses, keys);
        settings.put("group.id", group);
        return new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
    }

    /** A topic that is created in this way stores batches. */
    void create(final SoakTopic topic) throws InterruptedException, ExecutionException
    {
        try (Admin admin = newAdmin())
        {
            final NewTopic created = new NewTopic(topic.name(), topic.partitions(), (short)3).configs(topic.configs());
            admin.createTopics(List.of(created)).all().get();
        }
    }
}
