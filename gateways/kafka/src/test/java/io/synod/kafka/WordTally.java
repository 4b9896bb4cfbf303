// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.agrona.CloseHelper;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Sends words to {@link WordCount}, and compares its committed output with its own counts. */
final class WordTally implements AutoCloseable
{
    private static final int PARTITIONS = 2;
    private static final int WORDS = 20;
    /** So many different words fall into every partition of the application's internal topics. */
    private static final int MARKS = 12;
    private static final Duration POLL = Duration.ofMillis(50);
    private static final Duration PATIENCE = Duration.ofMinutes(4);

    private final Map<String, Long> sent = new TreeMap<>();
    private final Map<String, Long> counted = new TreeMap<>();
    private final AtomicReference<Exception> sendFailure = new AtomicReference<>();
    private final Random random = new Random(1);
    private final Runnable healthCheck;
    private final Admin admin;
    private final KafkaProducer<String, String> producer;
    private final KafkaConsumer<String, String> output;
    private final KafkaConsumer<String, String> changelog;

    /** Creates the topics. {@code healthCheck} throws if the application has failed. */
    WordTally(final String servers, final Runnable healthCheck) throws Exception
    {
        this.healthCheck = healthCheck;
        admin = VerifiableTest.patientAdmin(servers);
        admin.createTopics(Stream.of(WordCount.INPUT, WordCount.OUTPUT)
            .map(name -> new NewTopic(name, Optional.of(PARTITIONS), Optional.empty())).toList()).all().get();
        final Map<String, Object> settings =
            Map.of("bootstrap.servers", servers, "isolation.level", "read_committed", "auto.offset.reset", "earliest");
        producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
        output = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        changelog = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        output.assign(partitionsOf(WordCount.OUTPUT));
    }

    private static List<TopicPartition> partitionsOf(final String topic)
    {
        return IntStream.range(0, PARTITIONS).mapToObj(index -> new TopicPartition(topic, index)).toList();
    }

    private void send(final int partition, final String word)
    {
        sent.merge(word, 1L, Long::sum);
        final Future<?> unused = producer.send(new ProducerRecord<>(WordCount.INPUT, partition, null, word),
            (stored, failure) -> sendFailure.compareAndSet(null, failure));
    }

    void sendWords(final int count)
    {
        for (int index = 0; index < count; index++)
        {
            send(random.nextInt(PARTITIONS), "word" + random.nextInt(WORDS));
        }
    }

    /** Sends new words along every path. Once they are counted, so is everything before them. */
    private List<String> sendMarks()
    {
        final List<String> marks = new ArrayList<>();
        for (int index = 0; index < MARKS * PARTITIONS; index++)
        {
            marks.add("mark" + sent.size());
            send(index / MARKS, marks.get(index));
        }
        return marks;
    }

    /** Keeps sending words until the application has counted some that were sent after this call. */
    void awaitProgress()
    {
        final List<String> marks = sendMarks();
        await("progress", () ->
        {
            sendWords(5);
            return counted.keySet().containsAll(marks);
        });
    }

    void awaitExactCounts()
    {
        final List<String> marks = sendMarks();
        await("the last words", () -> counted.keySet().containsAll(marks));
        assertEquals(sent, counted);
    }

    /** Has the stopped application's changelog compacted now, and waits until it has one record for each word. */
    void compactChangelog() throws Exception
    {
        changelog.assign(partitionsOf(WordCount.CHANGELOG));
        admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.TOPIC, WordCount.CHANGELOG),
            List.of(new AlterConfigOp(new ConfigEntry("max.compaction.lag.ms", "100"), AlterConfigOp.OpType.SET))))
            .all().get();
        await("compaction", () -> changelogLength() == sent.size());
    }

    private int changelogLength()
    {
        final Map<TopicPartition, Long> ends = changelog.endOffsets(changelog.assignment());
        changelog.seekToBeginning(List.of());
        int length = 0;
        while (ends.entrySet().stream().anyMatch(end -> changelog.position(end.getKey()) < end.getValue()))
        {
            length += changelog.poll(POLL).count();
        }
        return length;
    }

    private void await(final String what, final BooleanSupplier condition)
    {
        final long limitNs = System.nanoTime() + PATIENCE.toNanos();
        while (!condition.getAsBoolean())
        {
            assertTrue(System.nanoTime() - limitNs < 0, "waited for " + what);
            assertNull(sendFailure.get());
            healthCheck.run();
            output.poll(POLL).forEach(this::onCount);
        }
    }

    /** The application's cache may skip counts. A count that does not rise is aborted, or comes from a stale state. */
    private void onCount(final ConsumerRecord<String, String> record)
    {
        final long count = Long.parseLong(record.value());
        assertTrue(count > counted.getOrDefault(record.key(), 0L) && count <= sent.get(record.key()),
            () -> record + " follows " + counted.get(record.key()) + " of " + sent.get(record.key()));
        counted.put(record.key(), count);
    }

    long total()
    {
        return sent.values().stream().mapToLong(count -> count).sum();
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(() -> producer.close(Duration.ZERO), output, changelog, admin);
    }
}
