// SPDX-License-Identifier: Apache-2.0
package io.synod.messaging;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.Codec;
import io.synod.LogOptions;
import io.synod.LogPosition;
import io.synod.OrderedLog;
import io.synod.PositionException;
import io.synod.node.SynodClient;
import io.synod.testing.LocalCluster;
import io.synod.testkit.Steady;
import io.synod.topics.ConsumerOptions;
import io.synod.topics.EncodedRecord;
import io.synod.topics.PartitionException;
import io.synod.topics.Topic;
import io.synod.topics.TopicConsumer;
import io.synod.topics.TopicRecord;
import io.synod.topics.Topics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

/** Copies each record of one topic into both partitions of another, on real members that are restarted meanwhile. */
@Tag("slow")
class TopicToTopicTest
{
    private static final int RECORDS = 300;
    private static final Duration LONG = Duration.ofSeconds(60);

    @Test
    void eachRecordIsProcessedOnce() throws Exception
    {
        try (LocalCluster cluster = Steady.of(LocalCluster.builder(3)::option).namedLogs().start())
        {
            final SynodClient client = cluster.newClient();
            final Topics topics = Topics.on(client.logs());
            final AtomicAppender appender = AtomicAppender.open(client.logs(), "copier").get();
            final Topic input = topics.create("in", 1).get();
            final Topic output = topics.create("out", 2, appender.targetOptions(LogOptions.defaults())).get();
            final List<String> texts = IntStream.range(0, RECORDS).mapToObj(Integer::toString).toList();
            for (final String text : texts)
            {
                input.producer(Codec.utf8()).send("key", text).get();
            }

            final List<TopicRecord<String>> records = read(input, RECORDS);
            for (int from = 0; from < RECORDS; from += 10)
            {
                final LogPosition stored = appender.position("in/0").get();
                final AtomicBatch batch = copyOf(records.subList(from, from + 10), stored, output);
                final CompletableFuture<Boolean> appended = appender.append(batch);
                if (from % 100 == 50)
                {
                    cluster.restart(from / 100);
                }
                assertTrue(appended.get());
                assertFalse(appender.append(batch).get(), "a stalled instance repeats the batch");
            }

            output.producer(Codec.utf8()).send("key", "ordinary").get();
            final List<TopicRecord<String>> copies = read(output, 2 * RECORDS + 1);
            assertTrue(copies.removeIf(record -> record.value().equals("ordinary")));
            for (final int partition : List.of(0, 1))
            {
                assertEquals(texts,
                    copies.stream().filter(each -> each.partition() == partition).map(TopicRecord::value).toList());
            }
            aPositionDoesNotFitTheNextTopic(topics, appender.position("in/0").get());
            theOutboxIsBounded(client.log("copier"));
        }
    }

    private static void aPositionDoesNotFitTheNextTopic(final Topics topics, final LogPosition stored) throws Exception
    {
        topics.drop("in").get();
        final Topic input = topics.create("in", 1).get();
        try (TopicConsumer consumer = input.consumer(ConsumerOptions.noGroup(), Codec.utf8(), record -> fail()))
        {
            consumer.poll(1, Duration.ZERO);
            consumer.assignments().forEach(assignment -> assignment.seek(stored));
            assertInstanceOf(PositionException.class,
                assertThrows(PartitionException.class, () -> consumer.poll(1, LONG)).getCause());
        }
    }

    /** Skips the client's check. No queue is full, and one that cannot be delivered stays for five minutes. */
    private static void theOutboxIsBounded(final OrderedLog appender) throws Exception
    {
        final byte[] command = new byte[AtomicBatch.MAX_LENGTH - 100];
        for (int target = 0; target < 500; target++)
        {
            final byte[] batch = new AtomicBatch().add("missing" + target, command).toBytes();
            if (appender.submit(batch).get()[0] == AppenderMachine.BUSY)
            {
                return;
            }
        }
        fail("the appender has accepted 250 MiB");
    }

    private static AtomicBatch copyOf(
        final List<TopicRecord<String>> records, final LogPosition stored, final Topic output)
    {
        final AtomicBatch batch = new AtomicBatch();
        for (final TopicRecord<String> record : records)
        {
            final EncodedRecord copy = output.producer(Codec.utf8()).encode(record.key(), record.value(), Map.of());
            batch.add("out/0", copy.command()).add("out/1", copy.command());
        }
        return batch.moveOffset("in/0", stored, records.get(records.size() - 1).logPosition());
    }

    private static List<TopicRecord<String>> read(final Topic topic, final int count) throws InterruptedException
    {
        final List<TopicRecord<String>> records = new ArrayList<>();
        try (TopicConsumer consumer = topic.consumer(ConsumerOptions.noGroup(), Codec.utf8(), records::add))
        {
            while (records.size() < count)
            {
                assertTrue(consumer.poll(count, LONG) > 0, () -> "only " + records.size() + " records");
            }
        }
        return records;
    }
}
