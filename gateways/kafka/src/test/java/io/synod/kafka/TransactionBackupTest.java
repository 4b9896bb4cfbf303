// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;

import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

import io.synod.Codec;
import io.synod.backup.BackupInput;
import io.synod.backup.BackupReader;
import io.synod.protocol.BatchDescriptor;
import io.synod.testkit.LongForm;
import io.synod.tools.backup.BackupCommand;
import io.synod.tools.restore.TopicRestoreCommand;
import io.synod.topics.ConsumerOptions;
import io.synod.topics.Topic;
import io.synod.topics.TopicConsumer;
import io.synod.topics.Topics;
import io.synod.topics.format.RecordFormat;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Backups that are taken while transactions commit. */
@Tag("long-gateways")
@Tag("slow")
@Tag("once")
@Timeout(300)
final class TransactionBackupTest
{
    private static final int PARTITIONS = 3;
    private static final int BACKUPS = LongForm.count(1, 12);
    private static final String LONG_MS = "600000";
    /** They fit in one batch of Kafka, but their headers exceed an entry. */
    private static final int PACKED_RECORDS = 95_000;

    @TempDir
    private Path directory;
    private KafkaCluster cluster;

    private void run(final Object command, final String arguments)
    {
        final StringWriter output = new StringWriter();
        final CommandLine line =
            new CommandLine(command).setOut(new PrintWriter(output)).setErr(new PrintWriter(output));
        final String all = arguments + " --timeout 100s --members " + cluster.members().members();
        assertEquals(0, line.execute(all.split(" ")), output::toString);
    }

    private KafkaProducer<String, String> producer(final String id)
    {
        final KafkaProducer<String, String> producer = cluster.producer(
            "transactional.id", id, "transaction.timeout.ms", LONG_MS, "max.block.ms", LONG_MS, "linger.ms", "0");
        producer.initTransactions();
        return producer;
    }

    /** Transaction n has one record in each partition, and the offset n. */
    private static void commitUntil(
        final KafkaProducer<String, String> producer, final AtomicInteger count, final AtomicBoolean isStopped)
    {
        while (!isStopped.get())
        {
            producer.beginTransaction();
            for (int partition = 0; partition < PARTITIONS; partition++)
            {
                final Future<?> unused = producer.send(new ProducerRecord<>("orders", partition, null, "committed"));
            }
            producer.sendOffsetsToTransaction(
                Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(count.get() + 1)), groupOf("counter"));
            producer.commitTransaction();
            count.incrementAndGet();
        }
    }

    @SuppressWarnings("removal")
    private static ConsumerGroupMetadata groupOf(final String name)
    {
        return new ConsumerGroupMetadata(name);
    }

    @Test
    void aRestoredTopicHasWholeTransactionsAndTheOpenOnesAreAborted() throws Exception
    {
        try (KafkaCluster started = KafkaCluster.start(1))
        {
            cluster = started;
            cluster.createTopic("orders", PARTITIONS);
            final KafkaProducer<String, String> busy = producer("busy");
            final KafkaProducer<String, String> slow = producer("slow");
            slow.beginTransaction();
            slow.send(new ProducerRecord<>("orders", 1, null, "open")).get();
            final AtomicInteger count = new AtomicInteger();
            final AtomicBoolean isStopped = new AtomicBoolean();
            final CompletableFuture<Void> load =
                CompletableFuture.runAsync(() -> commitUntil(busy, count, isStopped), task -> new Thread(task).start());
            try
            {
                for (int backup = 0; backup < BACKUPS; backup++)
                {
                    final int before = count.get();
                    KafkaCluster.await("a commit", () -> count.get() > before || load.isDone());
                    final String logs = backup % 2 == 0 ? "--log orders " : "";
                    run(new BackupCommand(), logs + directory.resolve("b" + backup));
                }
            }
            finally
            {
                isStopped.set(true);
            }
            load.get();
            slow.commitTransaction();
            // Kafka cannot express these names, but the gateway must still abort their open transactions.
            for (int backup = 0; backup < BACKUPS; backup++)
            {
                run(new TopicRestoreCommand(), directory.resolve("b" + backup) + " orders --as copies/of" + backup);
            }
            for (int backup = 0; backup < BACKUPS; backup++)
            {
                assertWhole("copies/of" + backup);
            }
            assertTrue(cluster.node(0).metrics().contains("# TYPE synod_kafka_oldest_transaction_seconds "),
                "an alert uses this metric");
        }
    }

    @Test
    void packedBatchesAreCommittedAbortedAndRestored() throws Exception
    {
        try (KafkaCluster started = KafkaCluster.start(1))
        {
            cluster = started;
            cluster.createTopic("orders", 1);
            cluster.node(0).logs().alter("orders/0", options -> Topics.withBatches(options, true)).get();
            cluster.awaitCatalog();
            final KafkaProducer<String, String> producer = cluster.producer("transactional.id", "packing",
                "transaction.timeout.ms", LONG_MS, "linger.ms", "60000", "batch.size", "1040000");
            producer.initTransactions();
            sendPacked(producer, "a");
            producer.abortTransaction();
            sendPacked(producer, "c");
            producer.commitTransaction();
            assertEquals(Map.of("c", (long)PACKED_RECORDS), committedValuesOf("orders"));

            final Path backup = directory.resolve("backup");
            run(new BackupCommand(), "--log orders " + backup);
            run(new TopicRestoreCommand(), backup + " orders --as copy");

            assertEquals(2, packedEntriesIn(backup));
            assertEquals(Map.of("c", (long)PACKED_RECORDS), committedValuesOf("copy"));
        }
    }

    private static void sendPacked(final KafkaProducer<String, String> producer, final String value)
    {
        producer.beginTransaction();
        for (int i = 0; i < PACKED_RECORDS; i++)
        {
            final Future<?> unused = producer.send(new ProducerRecord<>("orders", 0, 1L, null, value));
        }
        producer.flush();
    }

    private int packedEntriesIn(final Path backup) throws Exception
    {
        final int logId = cluster.node(0).log("orders/0").logId();
        final AtomicInteger packed = new AtomicInteger();
        BackupReader.forEachEntry(BackupInput.of(backup.resolve(logId + ".synod")),
            entry -> packed.addAndGet(BatchDescriptor.isPacked(entry) ? 1 : 0));
        return packed.get();
    }

    /** Counts the values that Kafka's consumer reads. */
    private Map<String, Long> committedValuesOf(final String topic) throws Exception
    {
        final TopicPartition partition = new TopicPartition(topic, 0);
        final KafkaConsumer<String, String> consumer =
            cluster.consumer("isolation.level", "read_committed", "max.poll.records", "100000");
        consumer.assign(List.of(partition));
        consumer.seekToBeginning(List.of(partition));
        final Map<String, Long> counts = new HashMap<>();
        // Each transaction has a marker after its records.
        while (consumer.position(partition) <= 2L * PACKED_RECORDS)
        {
            consumer.poll(Duration.ofMillis(100)).forEach(record -> counts.merge(record.value(), 1L, Long::sum));
        }
        return counts;
    }

    private void assertWhole(final String name) throws Exception
    {
        final Topic topic = Topics.on(cluster.node(0).logs()).open(name).get();
        for (int partition = 0; partition < PARTITIONS; partition++)
        {
            topic.partitionLog(partition).append(new RecordFormat(
                null, List.of(), OptionalLong.empty(), "end".getBytes(StandardCharsets.UTF_8)).encode()).get();
        }
        final List<String> seen = new ArrayList<>();
        try (TopicConsumer consumer = topic.consumer(
            ConsumerOptions.noGroup(), Codec.utf8(), record -> seen.add(record.value() + record.partition())))
        {
            while (seen.stream().filter(value -> value.startsWith("end")).count() < PARTITIONS)
            {
                consumer.poll(1000, Duration.ofMillis(100));
            }
        }
        final long committed = topic.group("counter").status().orElseThrow().partitions().get(0).offset() - 1;
        assertEquals(Map.of("committed0", committed, "committed1", committed, "committed2", committed, "end0", 1L,
            "end1", 1L, "end2", 1L),
            seen.stream().collect(Collectors.groupingBy(value -> value, Collectors.counting())));
    }
}
