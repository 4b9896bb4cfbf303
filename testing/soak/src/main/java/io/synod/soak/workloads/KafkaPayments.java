// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.workloads;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InvalidPidMappingException;
import org.apache.kafka.common.errors.InvalidProducerEpochException;
import org.apache.kafka.common.errors.InvalidTxnStateException;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.apache.kafka.common.errors.UnknownProducerIdException;

import io.synod.node.SynodClient;
import io.synod.soak.ledger.Write;
import io.synod.topics.Topic;

/**
 * Runs Kafka transactions, and aborts a quarter of them. Each writes to two partitions, to a key of a compacted topic,
 * and to a group's offset.
 */
public final class KafkaPayments implements Workload
{
    private static final String TOPIC = SoakTopic.PAYMENTS.name();
    private static final String COMPACTED = SoakTopic.LATEST_PAYMENTS.name();
    /** The transactional id, the group, and the stream of its offsets. */
    private static final String WRITER = SoakTopic.PAYMENTS.groups().get(0);
    private static final TopicPartition OFFSET = new TopicPartition(TOPIC, 0);
    private static final Grant GRANT = new Grant(TOPIC, "--may append,read --logs " + TOPIC);
    private static final int ABORT_ODDS = 4;
    private static final int WRITES_PER_KEY = 4;

    /** The ledger gets these with the next audit, because only then does it know of a drop or a restore. */
    private final Queue<Reading> readings = new ConcurrentLinkedQueue<>();
    private final KafkaClients clients = new KafkaClients(GRANT, WRITER, TOPIC, COMPACTED);
    private long transactions;
    private boolean isNativeAudit;

    /** The transaction whose offset the group had; empty for none. */
    private record Reading(long startNs, long endNs, String id)
    {
    }

    @Override
    public List<Grant> grants()
    {
        return List.of(GRANT);
    }

    @Override
    public void start(final Application application)
    {
        if (Application.hasTransactions())
        {
            application.run(WRITER, () -> write(application));
        }
    }

    private KafkaConsumer<String, String> newConsumer()
    {
        return clients.newConsumer(Map.of("isolation.level", "read_committed", "enable.auto.commit", false));
    }

    /** After an error, the task's next producer ends the transaction, as in Kafka's own applications. */
    private void write(final Application application) throws Exception
    {
        final BooleanSupplier isCurrent = clients.lifetime();
        final KafkaProducer<String, String> producer =
            clients.newProducer(Map.of("transactional.id", WRITER, "compression.type", "lz4"));
        final KafkaConsumer<String, String> consumer = newConsumer();
        try
        {
            producer.initTransactions();
            while (isCurrent.getAsBoolean())
            {
                final long startNs = System.nanoTime();
                final OffsetAndMetadata offset = consumer.committed(Set.of(OFFSET)).get(OFFSET);
                readings.add(new Reading(startNs, System.nanoTime(), offset == null ? "" : offset.metadata()));
                transact(producer, consumer, application.newId());
                Thread.sleep(1000);
            }
        }
        catch (final KafkaException ex)
        {
            // A successor, a timeout or a restore has fenced the producer, or its partition was recovered. A
            // transaction that has outlived the drop of its topic cannot commit, but a new producer must not fail so.
            throw Task.causesOf(ex).anyMatch(cause -> cause instanceof ProducerFencedException ||
                cause instanceof InvalidProducerEpochException || cause instanceof InvalidPidMappingException ||
                cause instanceof UnknownProducerIdException ||
                cause instanceof InvalidTxnStateException && !isCurrent.getAsBoolean()) ?
                new Task.Retry("the producer must be created again", ex) : ex;
        }
        finally
        {
            producer.close(Duration.ZERO);
            consumer.close(CloseOptions.timeout(Duration.ZERO));
        }
    }

    private void transact(
        final KafkaProducer<String, String> producer, final KafkaConsumer<String, String> consumer, final String id)
    {
        final long number = transactions++;
        final int partitions = producer.partitionsFor(TOPIC).size();
        final int keyed = producer.partitionsFor(COMPACTED).size();
        final String key =
            Application.setting("instance") + "-" + number % keyed + "-" + number / keyed / WRITES_PER_KEY;
        final List<ProducerRecord<String, String>> records = List.of(
            new ProducerRecord<>(TOPIC, (int)(number % partitions), "", id + "-debit"),
            new ProducerRecord<>(TOPIC, (int)((number + 1) % partitions), "", id + "-credit"),
            new ProducerRecord<>(COMPACTED, (int)(number % keyed), key, id));
        final List<Write> writes = Stream.concat(
            records.stream().map(
                each -> new Write(each.topic(), each.value(), each.topic() + "/" + each.partition(), each.key(), "")),
            Stream.of(new Write(WRITER, id, TOPIC + "/groups", WRITER, TOPIC + "/0"))).toList();
        Event.TRANSACTION.report(writes.stream()
            .flatMap(each -> Stream.of(each.stream(), each.id(), each.log(), each.key(), each.needs())).toArray());
        final boolean isAborted = ThreadLocalRandom.current().nextInt(ABORT_ODDS) == 0;
        if (isAborted)
        {
            writes.forEach(each -> Event.REFUSED.report(each.stream(), each.id()));
        }

        producer.beginTransaction();
        for (final ProducerRecord<String, String> record : records)
        {
            // The commit reports a failure.
            final Future<?> unused = producer.send(record);
        }
        // No restore or recovery moves the offset 0 back, so only its metadata changes.
        producer.sendOffsetsToTransaction(Map.of(OFFSET, new OffsetAndMetadata(0, id)), consumer.groupMetadata());
        producer.flush();
        if (isAborted)
        {
            producer.abortTransaction();
        }
        else
        {
            producer.commitTransaction();
            writes.forEach(each -> Event.ACKNOWLEDGED.report(each.stream(), each.id()));
        }
    }

    @Override
    public void replaceKafkaClients(final String topic)
    {
        clients.replace(topic);
    }

    /** Native and Kafka consumers take turns. */
    @Override
    public Map<String, List<String>> audit(final Application application, final SynodClient auditor) throws Exception
    {
        if (!Application.hasTransactions())
        {
            return Map.of();
        }
        for (Reading reading = readings.poll(); reading != null; reading = readings.poll())
        {
            Event.FOUND.report(WRITER, reading.startNs, reading.endNs, reading.id);
        }
        isNativeAudit = !isNativeAudit;
        return Map.of(TOPIC, readAll(auditor, TOPIC), COMPACTED, readAll(auditor, COMPACTED));
    }

    private List<String> readAll(final SynodClient auditor, final String name) throws Exception
    {
        if (isNativeAudit)
        {
            return Orders.readAll(auditor, name);
        }
        final List<String> ids = new ArrayList<>();
        // The last stable offset may still be before a transaction whose commit is acknowledged.
        final Topic topic = Orders.open(auditor, name);
        final Map<TopicPartition, Long> ends = IntStream.range(0, topic.partitions()).boxed().collect(Collectors.toMap(
            index -> new TopicPartition(name, index), index -> MainLog.endOf(topic.partitionLog(index)) - 1));
        final KafkaConsumer<String, String> consumer = newConsumer();
        try
        {
            consumer.assign(ends.keySet());
            consumer.seekToBeginning(ends.keySet());
            Application.pollUntil(
                () -> ends.keySet().stream().allMatch(each -> consumer.position(each) >= ends.get(each)), () ->
            {
                final var records = consumer.poll(Duration.ofMillis(100));
                records.forEach(record -> ids.add(record.value()));
                return records.count();
            });
            return ids;
        }
        finally
        {
            consumer.close(CloseOptions.timeout(Duration.ZERO));
        }
    }
}
