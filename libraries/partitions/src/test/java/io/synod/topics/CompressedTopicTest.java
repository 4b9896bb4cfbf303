// SPDX-License-Identifier: Apache-2.0
package io.synod.topics;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import io.synod.Codec;
import io.synod.ErrorPolicy;
import io.synod.LogOptions;
import io.synod.Start;
import io.synod.Subscription;
import io.synod.testing.LocalCluster;
import io.synod.topics.format.BatchBuilder;
import io.synod.topics.format.BatchCodec;
import io.synod.topics.format.RecordFormat;
import io.synod.topics.format.StoredBatch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Tag("slow")
@Tag("once")
@Timeout(300)
class CompressedTopicTest
{
    private static final Duration WAIT = Duration.ofMillis(100);

    private static LocalCluster cluster;
    private static Topics topics;

    @BeforeAll
    static void start()
    {
        cluster = LocalCluster.builder(1).namedLogs().start();
        topics = Topics.on(cluster.newClient().logs());
    }

    @AfterAll
    static void stop()
    {
        cluster.close();
    }

    private static Topic create(final String name) throws Exception
    {
        return topics.create(name, 1, Topics.withBatches(LogOptions.defaults(), true)).get();
    }

    private static String valueOf(final long number)
    {
        return "the order with the number " + number + " has been paid";
    }

    private static List<ProducerRecord<String>> records(final int first, final int last)
    {
        return IntStream.rangeClosed(first, last).mapToObj(number -> ProducerRecord.of("k", valueOf(number))).toList();
    }

    private static int lengthAt(final Topic topic, final long sequence) throws InterruptedException
    {
        final int[] found = {-1};
        try (Subscription raw = topic.partitionLog(0).subscribe(Start.sequence(sequence),
            (read, timeNs, session, buffer, offset, length) -> found[0] = length))
        {
            while (found[0] < 0)
            {
                raw.poll(1, WAIT);
            }
        }
        return found[0];
    }

    /** Polls one record at a time, and checks that the position never passes a record that was not delivered. */
    private static void assertRead(final Topic topic, final long first, final long last) throws InterruptedException
    {
        final long[] next = {first};
        try (TopicConsumer consumer = topic.consumer(ConsumerOptions.noGroup().withStart(Start.sequence(first)),
            Codec.utf8(), record -> assertEquals(List.of(next[0], valueOf(next[0]++), Optional.empty()),
            List.of(record.sequence(), record.value(), record.timestamp()))))
        {
            while (next[0] <= last)
            {
                consumer.poll(1, WAIT);
                consumer.assignments().forEach(each -> assertEquals(next[0], each.nextSequence()));
            }
        }
    }

    @Test
    void consumersReadTheSameRecordsFromAnySequence() throws Exception
    {
        final Topic topic = create("orders");
        int last = 0;
        for (final String compression : List.of("none", "gzip", "snappy", "lz4", "zstd"))
        {
            final Producer<String> producer = topic.producer(Codec.utf8()).withCompression(compression);
            assertEquals(last + 1, producer.sendAll(records(last + 1, last + 100)).get().sequence());
            last += 100;
            assertEquals(0, lengthAt(topic, last - 1));
            assertEquals("none".equals(compression), lengthAt(topic, last) > 2000, compression);
        }
        final Producer<String> producer = topic.producer(Codec.utf8()).withCompression("lz4");
        final List<CompletableFuture<RecordId>> sent = new ArrayList<>();
        for (final ProducerRecord<String> record : records(last + 1, 10_000))
        {
            sent.add(producer.send(record));
        }

        assertEquals(LongStream.rangeClosed(last + 1, 10_000).boxed().toList(),
            sent.stream().map(each -> each.join().sequence()).toList());
        assertRead(topic, 1, 10_000);
        assertRead(topic, 150, 250);
        assertRead(topic, 200, 201);
    }

    @Test
    void aConsumerHoldsOnlyAFewLargeBatchesAtATime() throws Exception
    {
        final int partitions = 4;
        final int count = 10;
        final Topic topic = topics.create("large", partitions, Topics.withBatches(LogOptions.defaults(), true)).get();
        final BatchBuilder builder = new BatchBuilder(false);
        IntStream.range(0, count).forEach(
            index -> builder.add(new RecordFormat(null, List.of(), OptionalLong.empty(), new byte[900_000])));
        final List<byte[]> batch = StoredBatch.commands(builder.build(BatchCodec.LZ4), count);
        for (int partition = 0; partition < partitions; partition++)
        {
            topic.partitionLog(partition).appendAll(batch).get();
        }

        final int[] delivered = new int[partitions];
        try (TopicConsumer consumer = topic.consumer(ConsumerOptions.noGroup().withStart(Start.oldest()),
            Codec.bytes(), record -> delivered[record.partition()]++))
        {
            while (IntStream.of(delivered).sum() < partitions * count)
            {
                consumer.poll(1, WAIT);
                assertTrue(IntStream.of(delivered).filter(each -> each > 0 && each < count).count() <= 2);
            }
        }
    }

    @Test
    void aTopicHasSingleRecordsUntilItIsAltered() throws Exception
    {
        final Topic plain = topics.create("plain", 1).get();
        plain.producer(Codec.utf8()).withCompression("lz4").sendAll(records(1, 50)).get();
        topics.alter("plain", options -> Topics.withBatches(options, true)).get();
        topics.open("plain").get().producer(Codec.utf8()).withCompression("lz4").sendAll(records(51, 100)).get();

        assertNotEquals(0, lengthAt(plain, 1));
        assertEquals(0, lengthAt(plain, 51));
        assertRead(plain, 1, 100);
    }

    @Test
    void noCommandThatIsNotPartOfABatchIsSkippedSilently() throws Exception
    {
        final Topic topic = create("foreign");
        final BatchBuilder builder = new BatchBuilder(false);
        records(1, 3).forEach(record -> builder.add(new RecordFormat(null, List.of(), OptionalLong.empty(), null)));
        final byte[] payload = builder.build(BatchCodec.NONE);
        final byte[] damaged = payload.clone();
        damaged[StoredBatch.HEADER_LENGTH] = Byte.MAX_VALUE;
        final byte[] empty = {};
        topic.partitionLog(0).appendAll(
            List.of(empty, empty, empty, payload, empty, payload, empty, empty, damaged, empty, empty)).get();

        final List<Long> read = new ArrayList<>();
        final List<Long> reported = new ArrayList<>();
        try (TopicConsumer consumer =
            topic.consumer(ConsumerOptions.noGroup(), Codec.utf8(), record -> read.add(record.sequence())))
        {
            while (read.size() + reported.size() < 11)
            {
                try
                {
                    consumer.poll(100, WAIT);
                }
                catch (final PartitionException ex)
                {
                    reported.add(ex.sequence());
                    consumer.assignments().forEach(each -> each.seek(ex.resumeSequence()));
                    if (ex.sequence() == 5)
                    {
                        // A reader that starts at the payload could not know that its placeholders are missing.
                        reported.add(6L);
                        consumer.assignments().forEach(each -> each.seek(7));
                    }
                }
            }
        }
        assertEquals(List.of(2L, 3L, 4L), read);
        assertEquals(List.of(1L, 5L, 6L, 7L, 8L, 9L, 10L, 11L), reported);
    }

    @Test
    void aDeadLetterFromABatchIsTheRecordItself() throws Exception
    {
        final Topic topic = create("failing");
        final Topic letters = topics.create("letters", 1).get();
        final String large = "v".repeat(5 << 20);
        final Producer<String> producer = topic.producer(Codec.utf8()).withCompression("lz4");
        // Each of these uses up what a consumer expands at once.
        producer.send("k", large).get();
        producer.send("k", large).get();
        producer.sendAll(records(3, 50)).get();

        final List<TopicRecord<String>> dead = new ArrayList<>();
        try (TopicConsumer reader = letters.consumer(ConsumerOptions.noGroup(), Codec.utf8(), dead::add);
            TopicConsumer consumer = topic.consumer(ConsumerOptions.noGroup().withErrorPolicy(
            ErrorPolicy.deadLetter(letters)), Codec.utf8(), record -> Objects.checkIndex((int)record.sequence(), 49)))
        {
            while (dead.size() < 2)
            {
                consumer.poll(100, WAIT);
                reader.poll(1, WAIT);
            }
        }
        assertEquals(List.of(valueOf(49), valueOf(50)), dead.stream().map(TopicRecord::value).toList());
    }
}
