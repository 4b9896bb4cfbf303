// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.workloads;

import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BooleanSupplier;

import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

import io.synod.node.SynodClient;
import io.synod.soak.ledger.Offsets;

/**
 * Runs an idempotent Kafka producer of compressed batches and large records, and two Kafka consumers in a group. They
 * continue through restores and recoveries. A record's key is its id, from which its value follows.
 */
public final class KafkaClicks implements Workload
{
    static final String TOPIC = SoakTopic.CLICKS.name();

    private static final String GROUP = SoakTopic.CLICKS.groups().get(0);
    private static final Grant GRANT = new Grant("kafka",
        "--grant produce=" + TOPIC + " --grant consume=" + TOPIC + ":" + GROUP);
    private static final int BATCH = 4;
    /** Odd, so that the large records go to all partitions. */
    private static final int BATCHES_PER_LARGE_RECORD = 29;
    private static final String LARGE = "-large";

    private final KafkaClients clients = new KafkaClients(GRANT, GROUP, TOPIC);
    private final Map<String, Offsets.Receipt> receipts = new ConcurrentHashMap<>();
    private long batches;
    private long sent;

    @Override
    public List<Grant> grants()
    {
        return List.of(GRANT);
    }

    @Override
    public void start(final Application application)
    {
        Event.RESENDS.report(TOPIC + "/");
        final Task.Body consume = () -> clients.consume(
            () -> record -> Event.DELIVERED.report(GROUP, idOf(record.key(), record.value())));
        application.run(TOPIC, () -> produce(application));
        application.consume(GROUP, TOPIC, consume);
        application.run(GROUP + "-2", consume);
    }

    /** A large value exceeds {@code limits.maxCommandLength} even if it is compressed, and so needs fragments. */
    private static String valueOf(final String id)
    {
        if (!id.endsWith(LARGE))
        {
            return (id + " ").repeat(10);
        }
        // The etcd gateway raises the members' default to 1600 KiB.
        final byte[] bytes = new byte[Application.hasDefaults() ? 1700 << 10 : 140 << 10];
        new Random(id.hashCode()).nextBytes(bytes);
        return Base64.getEncoder().encodeToString(bytes);
    }

    /** Returns the id of a record, and checks its value. */
    static String idOf(final String key, final String value)
    {
        if (!valueOf(key).equals(value))
        {
            Event.VIOLATION.report("a Kafka record has another value than was sent", key);
        }
        return key;
    }

    /** Sends records without waiting for acknowledgements, so that several batches are in flight during a fault. */
    private void produce(final Application application) throws Exception
    {
        final BooleanSupplier isCurrent = clients.lifetime();
        final CompletableFuture<Void> failure = new CompletableFuture<>();
        final String codec = KafkaClients.CODECS.get(ThreadLocalRandom.current().nextInt(KafkaClients.CODECS.size()));
        final KafkaProducer<String, String> producer = clients.newProducer(
            Map.of("compression.type", codec, "linger.ms", 20, "max.request.size", SoakTopic.MAX_MESSAGE_BYTES));
        try
        {
            while (isCurrent.getAsBoolean() && !failure.isDone())
            {
                final int partition = (int)(++batches % producer.partitionsFor(TOPIC).size());
                for (int i = 0; i < BATCH; i++)
                {
                    final boolean isLarge = i == 2 && batches % BATCHES_PER_LARGE_RECORD == 5;
                    send(producer, partition, application.newId() + (isLarge ? LARGE : ""), failure);
                }
                Thread.sleep(700);
            }
            if (isCurrent.getAsBoolean())
            {
                failure.get();
            }
        }
        finally
        {
            producer.close(Duration.ZERO);
        }
    }

    private void send(
        final KafkaProducer<String, String> producer, final int partition, final String id,
        final CompletableFuture<Void> failure)
    {
        final long number = ++sent;
        Event.SENT.report(TOPIC, id, TOPIC + "/" + partition);
        final Future<?> unused = producer.send(new ProducerRecord<>(TOPIC, partition, id, valueOf(id)), (stored, ex) ->
        {
            if (ex != null)
            {
                failure.completeExceptionally(ex);
                return;
            }
            receipts.put(id, new Offsets.Receipt(number, stored.offset()));
            Event.ACKNOWLEDGED.report(TOPIC, id);
        });
    }

    @Override
    public void replaceKafkaClients(final String topic)
    {
        clients.replace(topic);
    }

    @Override
    public Map<String, List<String>> audit(final Application application, final SynodClient auditor) throws Exception
    {
        final Offsets offsets = new Offsets(receipts);
        // Each record takes one sequence, and a large one at least another for a fragment.
        final Map<Integer, Long> leastSequences = new HashMap<>();
        final List<String> ids = Orders.readAll(auditor, TOPIC, record ->
        {
            offsets.onRead(record.key(), record.partition(), record.sequence() - 1);
            if (record.sequence() <
                leastSequences.merge(record.partition(), record.key().endsWith(LARGE) ? 2L : 1L, Long::sum))
            {
                Event.VIOLATION.report("a large record has no fragments", TOPIC + "/" + record.partition());
            }
            return idOf(record.key(), record.value());
        });
        offsets.problems().forEach(problem -> Event.VIOLATION.report("a Kafka record is misplaced", problem));
        return Map.of(TOPIC, ids);
    }
}
