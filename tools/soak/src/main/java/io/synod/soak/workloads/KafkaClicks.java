// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.workloads;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;

import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.WakeupException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

import io.synod.node.SynodClient;
import io.synod.transport.keys.KeyFile;
import io.synod.transport.keys.SaslLogin;

/**
 * Runs an idempotent Kafka producer, and two Kafka consumers in a group. They continue through restores and
 * recoveries. As the manual requires, they are replaced when their password is retired or their topic is dropped.
 */
final class KafkaClicks implements Workload
{
    private static final String TOPIC = SoakTopic.CLICKS.name();
    private static final String GROUP = SoakTopic.CLICKS.groups().get(0);
    /**
     * The records that were in flight at a cut, and that the manual therefore allows to be stored twice. A later
     * process audits them too.
     */
    private static final Path REPEATABLE = Path.of(TOPIC + ".repeatable");
    private static final Grant GRANT = new Grant("kafka", "--may append,read --logs " + TOPIC,
        "--grant produce=" + TOPIC + " --grant consume=" + TOPIC + ":" + GROUP);

    private final Map<String, Receipt> receipts = new ConcurrentHashMap<>();
    private final Set<KafkaConsumer<?, ?>> consumers = ConcurrentHashMap.newKeySet();
    private final Set<String> inFlight = ConcurrentHashMap.newKeySet();
    private volatile CompletableFuture<Void> producerEnd = new CompletableFuture<>();
    private long sent;

    /** An acknowledged record: its number in the order of sending, and the offset that the producer was told. */
    private record Receipt(long number, long offset)
    {
    }

    @Override
    public List<Grant> grants()
    {
        return List.of(GRANT);
    }

    @Override
    public List<String> creationCommands()
    {
        return List.of(SoakTopic.CLICKS.creation());
    }

    @Override
    public void start(final Application application)
    {
        application.run(TOPIC, () -> produce(application));
        application.consume(GROUP, TOPIC, this::consume);
        application.run(GROUP + "-2", this::consume);
    }

    static Map<String, Object> settings(final Grant grant, final String group)
    {
        final SaslLogin login = SaslLogin.of(KeyFile.read(Path.of(grant.file())));
        final Map<String, Object> settings = new HashMap<>(Map.of("bootstrap.servers", Application.setting("kafka"),
            "security.protocol", "SASL_PLAINTEXT", "sasl.mechanism", "SCRAM-SHA-256",
            "sasl.jaas.config", "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"" +
            login.user() + "\" password=\"" + login.password() + "\";",
            "group.id", group, "auto.offset.reset", "earliest", "session.timeout.ms", 15_000,
            "metadata.max.age.ms", 20_000));
        // Retry slowly, or the clients would starve the members of CPU on a slow machine.
        settings.putAll(Map.of("retry.backoff.ms", 1000, "reconnect.backoff.ms", 1000, "fetch.max.wait.ms", 2000));
        return settings;
    }

    /** Sends records without waiting for acknowledgements, so that several batches are in flight during a fault. */
    private void produce(final Application application) throws Exception
    {
        final CompletableFuture<Void> end = new CompletableFuture<>();
        producerEnd = end;
        final var producer = new KafkaProducer<>(
            settings(GRANT, GROUP), new StringSerializer(), new StringSerializer());
        try
        {
            while (!end.isDone())
            {
                final String id = application.newId();
                final long number = ++sent;
                final int partition = (int)(number % producer.partitionsFor(TOPIC).size());
                Event.SENT.report(TOPIC, id, TOPIC + "/" + partition);
                final ProducerRecord<String, String> record = new ProducerRecord<>(TOPIC, partition, id, id);
                inFlight.add(id);
                final Future<?> unused = producer.send(record, (stored, failure) ->
                {
                    inFlight.remove(id);
                    if (failure != null)
                    {
                        end.completeExceptionally(failure);
                        return;
                    }
                    receipts.put(id, new Receipt(number, stored.offset()));
                    Event.ACKNOWLEDGED.report(TOPIC, id);
                });
                Thread.sleep(700);
            }
            end.get();
        }
        finally
        {
            producer.close(Duration.ZERO);
        }
    }

    private void consume()
    {
        final var consumer = new KafkaConsumer<>(
            settings(GRANT, GROUP), new StringDeserializer(), new StringDeserializer());
        consumers.add(consumer);
        try
        {
            consumer.subscribe(List.of(TOPIC));
            while (true)
            {
                consumer.poll(Duration.ofMinutes(1)).forEach(record -> Event.DELIVERED.report(GROUP, record.value()));
            }
        }
        catch (final WakeupException ex)
        {
            // The task starts a new consumer.
        }
        finally
        {
            consumers.remove(consumer);
            consumer.close(CloseOptions.timeout(Duration.ZERO));
        }
    }

    @Override
    public void beforeCut()
    {
        try
        {
            Files.write(REPEATABLE, List.copyOf(inFlight), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
        if (Application.isReleased())
        {
            // The last release has no leader epochs, so its manual says to replace all clients.
            onDropped();
        }
    }

    @Override
    public void onDropped()
    {
        producerEnd.complete(null);
        consumers.forEach(KafkaConsumer::wakeup);
    }

    @Override
    public Map<String, List<String>> audit(final Application application, final SynodClient auditor) throws Exception
    {
        final Set<String> repeatable = Files.exists(REPEATABLE) ? Set.copyOf(Files.readAllLines(REPEATABLE)) : Set.of();
        final Map<Integer, Long> lastNumbers = new HashMap<>();
        final List<String> ids = Orders.readAll(auditor, TOPIC, record ->
        {
            final Receipt receipt = receipts.get(record.value());
            if (receipt != null && !repeatable.contains(record.value()))
            {
                final Long before = lastNumbers.put(record.partition(), receipt.number());
                if (receipt.offset() != record.sequence() - 1 || (before != null && receipt.number() < before))
                {
                    Event.VIOLATION.report("a Kafka record is out of order, or not at its reported offset",
                        record.value() + " has the sequence " + record.sequence() + " and " + receipt);
                }
            }
            return record.value();
        });
        final Set<String> seen = new HashSet<>();
        return Map.of(TOPIC, ids.stream().filter(id -> seen.add(id) || !repeatable.contains(id)).toList());
    }
}
