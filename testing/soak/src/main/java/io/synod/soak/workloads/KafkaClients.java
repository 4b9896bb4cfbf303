// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.workloads;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

import io.synod.transport.keys.KeyFile;
import io.synod.transport.keys.SaslLogin;

/** Creates the Kafka clients of one workload. Consumers keep the default {@code auto.offset.reset=latest}. */
@SuppressWarnings("CollectionUndefinedEquality") // Futures are compared by identity.
public final class KafkaClients
{
    static final List<String> CODECS = List.of("lz4", "zstd", "snappy", "gzip");

    private final Grant grant;
    private final String group;
    private final List<String> topics;
    private final AtomicInteger generation = new AtomicInteger();
    /** For each open member of the group, a future that completes when it has closed. */
    private final Set<CompletableFuture<Void>> members = ConcurrentHashMap.newKeySet();

    KafkaClients(final Grant grant, final String group, final String... topics)
    {
        this.grant = grant;
        this.group = group;
        this.topics = List.of(topics);
    }

    /** The settings that any client needs to connect. The caller may add to them. */
    public static Map<String, Object> login(final String gateways, final Path keys)
    {
        final SaslLogin login = SaslLogin.of(KeyFile.read(keys));
        return new HashMap<>(Map.of("bootstrap.servers", gateways,
            "security.protocol", "SASL_PLAINTEXT", "sasl.mechanism", "SCRAM-SHA-256",
            "sasl.jaas.config", "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"" +
            login.user() + "\" password=\"" + login.password() + "\";"));
    }

    private Map<String, Object> settings(final Map<String, Object> more)
    {
        final Map<String, Object> settings = login(Application.setting("kafka"), Path.of(grant.file()));
        settings.put("group.id", group);
        if (!Application.hasDefaults())
        {
            // By default, clients would notice a new partition only after five minutes.
            settings.put("metadata.max.age.ms", 10_000);
            // Retry slowly, or the clients would starve the members of CPU on a slow machine.
            settings.putAll(Map.of("retry.backoff.ms", 1000, "reconnect.backoff.ms", 1000, "fetch.max.wait.ms", 2000,
                "session.timeout.ms", 15_000));
        }
        settings.putAll(more);
        return settings;
    }

    KafkaProducer<String, String> newProducer(final Map<String, Object> more)
    {
        return new KafkaProducer<>(settings(more), new StringSerializer(), new StringSerializer());
    }

    KafkaConsumer<String, String> newConsumer(final Map<String, Object> more)
    {
        return new KafkaConsumer<>(settings(more), new StringDeserializer(), new StringDeserializer());
    }

    /**
     * Makes the tasks create new clients, if they use the topic or its name is empty. Waits until the old members of
     * the group have closed, because they commit their positions then.
     */
    void replace(final String topic)
    {
        if (topic.isEmpty() || topics.contains(topic))
        {
            final List<CompletableFuture<Void>> old = List.copyOf(members);
            generation.incrementAndGet();
            old.forEach(CompletableFuture::join);
        }
    }

    /** Returns a test that is true until the next call of {@link #replace}. */
    BooleanSupplier lifetime()
    {
        final int current = generation.get();
        return () -> generation.get() == current;
    }

    /** Runs a member of the group until it is replaced. It takes a new handler whenever it is assigned partitions. */
    void consume(final Supplier<Consumer<ConsumerRecord<String, String>>> handlers)
    {
        final BooleanSupplier isCurrent = lifetime();
        final KafkaConsumer<String, String> consumer = newConsumer(Map.of());
        final CompletableFuture<Void> closed = new CompletableFuture<>();
        members.add(closed);
        try
        {
            final Membership membership = new Membership(consumer, handlers);
            consumer.subscribe(topics, membership);
            while (isCurrent.getAsBoolean())
            {
                consumer.poll(Duration.ofSeconds(1)).forEach(record -> membership.handler.accept(record));
            }
        }
        finally
        {
            try
            {
                consumer.close(CloseOptions.timeout(Duration.ofSeconds(2)));
            }
            finally
            {
                members.remove(closed);
                closed.complete(null);
            }
        }
    }

    private final class Membership implements ConsumerRebalanceListener
    {
        private final KafkaConsumer<String, String> consumer;
        private final Supplier<Consumer<ConsumerRecord<String, String>>> handlers;
        private Consumer<ConsumerRecord<String, String>> handler;

        Membership(
            final KafkaConsumer<String, String> consumer,
            final Supplier<Consumer<ConsumerRecord<String, String>>> handlers)
        {
            this.consumer = consumer;
            this.handlers = handlers;
        }

        /** Commits the start in a partition without an offset, or the next owner would start at a later end. */
        @Override
        public void onPartitionsAssigned(final Collection<TopicPartition> partitions)
        {
            handler = handlers.get();
            final Map<TopicPartition, OffsetAndMetadata> committed = consumer.committed(Set.copyOf(partitions));
            for (final TopicPartition each : partitions)
            {
                if (committed.get(each) == null)
                {
                    final long end = consumer.position(each);
                    Event.STARTED_AT_END.report(group, each.topic() + "/" + each.partition());
                    consumer.commitSync(Map.of(each, new OffsetAndMetadata(end)));
                }
            }
        }

        @Override
        public void onPartitionsRevoked(final Collection<TopicPartition> partitions)
        {
            // The consumer commits automatically.
        }
    }
}
