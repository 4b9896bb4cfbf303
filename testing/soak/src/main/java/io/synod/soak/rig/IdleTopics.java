// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.rig;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

import io.synod.support.Daemon;

/**
 * Topics with 600 logs in all, a Kafka producer that keeps a few partitions busy, and a Kafka group that reads all of
 * them. They exist only during one procedure, so they check their own records instead of using the ledger's streams.
 */
public final class IdleTopics implements AutoCloseable
{
    private static final int TOPICS = 25;
    /** Each topic has one more log, for its groups. */
    private static final int PARTITIONS = 23;

    private final Rig rig;
    private final List<String> names;
    private final KafkaProducer<String, String> producer;
    private final AtomicLong lastId = new AtomicLong();
    private final Set<String> undelivered = ConcurrentHashMap.newKeySet();
    private final Map<String, Long> offsets = new ConcurrentHashMap<>();
    private final CountDownLatch isAssigned = new CountDownLatch(1);
    private volatile boolean isStopped;
    private Thread clients;

    public IdleTopics(final Rig rig)
    {
        this.rig = rig;
        final String prefix = rig.newName("idle") + "-";
        names = IntStream.range(0, TOPICS).mapToObj(number -> prefix + number).toList();
        producer = rig.kafka().newProducer();
    }

    /** Creates the topics, and starts the clients. */
    public void create() throws Exception
    {
        try (Admin admin = rig.kafka().newAdmin())
        {
            for (final String name : names)
            {
                admin.createTopics(List.of(new NewTopic(name, PARTITIONS, (short)3))).all().get();
            }
        }
        clients = Daemon.start("idle-topics", this::runClients);
        rig.await(() -> isAssigned.getCount() == 0 ? List.of() : List.of("the idle topics' group has no offsets"));
    }

    private void runClients()
    {
        final KafkaConsumer<String, String> consumer = rig.kafka().newConsumer(names.get(0));
        try
        {
            consumer.subscribe(names);
            while (consumer.assignment().size() < TOPICS * PARTITIONS && !isStopped)
            {
                consumer.poll(Duration.ofMillis(100));
            }
            // The consumer starts at the ends, so it must have committed these before the first record is sent.
            consumer.assignment().forEach(consumer::position);
            consumer.commitSync();
            isAssigned.countDown();
            for (long round = 0; !isStopped; round++)
            {
                send(new TopicPartition(names.get((int)(round % TOPICS)), 0));
                final long endNs = System.nanoTime() + Duration.ofMillis(100).toNanos();
                while (System.nanoTime() - endNs < 0)
                {
                    consumer.poll(Duration.ofMillis(100)).forEach(this::onDelivered);
                }
            }
        }
        catch (final KafkaException ex)
        {
            rig.ledger().violate("the clients of the idle topics have failed", ex);
        }
        finally
        {
            consumer.close(CloseOptions.timeout(Duration.ofSeconds(2)));
        }
    }

    private void send(final TopicPartition partition)
    {
        final String id = partition + "#" + lastId.incrementAndGet();
        undelivered.add(id);
        final Future<?> unused = producer.send(new ProducerRecord<>(partition.topic(), partition.partition(), null, id),
            (stored, failure) ->
            {
                if (failure == null)
                {
                    onStored(id, stored.offset());
                }
                else if (!isStopped)
                {
                    rig.ledger().violate("a record for an idle topic has failed", failure.getClass().getName());
                    undelivered.remove(id);
                }
            });
    }

    private void onDelivered(final ConsumerRecord<String, String> record)
    {
        onStored(record.value(), record.offset());
        undelivered.remove(record.value());
    }

    private void onStored(final String id, final long offset)
    {
        if (offsets.computeIfAbsent(id, absent -> offset) != offset)
        {
            rig.ledger().violate("a record of an idle topic has two offsets", id);
        }
    }

    /** Sends a record to each partition, and waits until the group has received these and all earlier ones. */
    public void checkEveryPartition() throws Exception
    {
        names.forEach(name -> IntStream.range(0, PARTITIONS).forEach(index -> send(new TopicPartition(name, index))));
        final Set<String> due = Set.copyOf(undelivered);
        rig.await(() -> due.stream().filter(undelivered::contains).sorted().limit(5)
            .map(id -> id + (offsets.containsKey(id) ? " is not delivered" : " is not acknowledged")).toList());
    }

    /** Stops the clients, and drops the topics. */
    public void drop() throws InterruptedException, ExecutionException
    {
        isStopped = true;
        clients.join();
        close();
        try (Admin admin = rig.kafka().newAdmin())
        {
            for (final String name : names)
            {
                admin.deleteTopics(List.of(name)).all().get();
            }
        }
    }

    @Override
    public void close()
    {
        isStopped = true;
        producer.close(Duration.ZERO);
    }
}
