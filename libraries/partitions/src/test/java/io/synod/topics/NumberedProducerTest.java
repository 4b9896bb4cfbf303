// SPDX-License-Identifier: Apache-2.0
package io.synod.topics;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import io.synod.Codec;
import io.synod.LogOptions;
import io.synod.LogProducer;
import io.synod.LogTruncatedException;
import io.synod.Start;
import io.synod.Subscription;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.support.Causes;
import io.synod.support.Futures;
import io.synod.testing.LocalCluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Tag("slow")
@Tag("once")
@Timeout(value = 2, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class NumberedProducerTest
{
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

    private static NumberedProducer<String> open(final Topic topic) throws InterruptedException
    {
        return topic.openProducer("importer", Codec.utf8());
    }

    /** Every third record has no key. */
    private static ProducerRecord<String> record(final long number)
    {
        return ProducerRecord.of(number % 3 == 0 ? null : "key" + number, Long.toString(number));
    }

    /** Returns how many of the records were no duplicates. */
    private static long send(final NumberedProducer<String> producer, final LongStream numbers) throws Exception
    {
        final List<CompletableFuture<Optional<RecordId>>> sent = new ArrayList<>();
        for (final long number : numbers.toArray())
        {
            sent.add(producer.send(number, record(number)));
        }
        return Futures.all(sent).get().stream().flatMap(Optional::stream).count();
    }

    private static List<TopicRecord<String>> readAll(final Topic topic) throws InterruptedException
    {
        final long count = IntStream.of(topic.allPartitions())
            .mapToLong(each -> topic.partitionLog(each).endSequence().join() - 1).sum();
        final List<TopicRecord<String>> records = new ArrayList<>();
        try (TopicConsumer all = topic.consumer(ConsumerOptions.noGroup(), Codec.utf8(), records::add))
        {
            while (records.size() < count)
            {
                all.poll(1000, Duration.ofSeconds(1));
            }
        }
        return records;
    }

    private static void assertHasEachOnce(final Topic topic, final long last) throws InterruptedException
    {
        assertEquals(LongStream.rangeClosed(1, last).boxed().toList(),
            readAll(topic).stream().map(each -> Long.valueOf(each.value())).sorted().toList());
    }

    private static Throwable failureOf(final CompletableFuture<?> future)
    {
        return assertThrows(ExecutionException.class, future::get).getCause();
    }

    @Test
    void aResendFillsTheHolesOfACrashAlsoAfterPartitionsWereAdded() throws Exception
    {
        final Topic topic = topics.create("holes", 2).get();
        final long stored;
        try (NumberedProducer<String> crashed = open(topic))
        {
            // From 21 on, only what was sent to partition 0 arrives.
            stored = send(crashed, LongStream.rangeClosed(1, 60).filter(number -> number <= 20 ||
                topic.partitionOf(((number % 3 == 0 ? "" : "key") + number).getBytes(UTF_8)) == 0));
        }
        topics.increasePartitions("holes", 3).get();
        try (NumberedProducer<String> second = open(topic))
        {
            assertEquals(90 - stored, send(second, LongStream.rangeClosed(11, 90)));
        }
        assertTrue(topic.partitionLog(2).endSequence().get() > 1, "new numbers use the added partition");
        try (NumberedProducer<String> third = open(topic))
        {
            assertEquals(1, send(third, LongStream.rangeClosed(1, 91)));
        }
        assertHasEachOnce(topic, 91);
    }

    @Test
    void anOpenProducerUsesAddedPartitionsUnlessItIsFenced() throws Exception
    {
        final Topic topic = topics.create("growing", 1).get();
        try (NumberedProducer<String> zombie = open(topic); NumberedProducer<String> current = open(topic))
        {
            send(current, LongStream.rangeClosed(1, 20));
            topics.increasePartitions("growing", 2).get();
            topic.allPartitions();
            assertEquals(Reason.PRODUCER_FENCED,
                Causes.reasonOf(failureOf(zombie.send(1, record(1).withPartition(1)))));
            assertEquals(Reason.PRODUCER_FENCED, Causes.reasonOf(failureOf(zombie.send(2, record(2)))));
            send(current, LongStream.rangeClosed(21, 40));
        }
        assertTrue(topic.partitionLog(1).endSequence().get() > 1);
        try (NumberedProducer<String> next = open(topic))
        {
            assertEquals(0, send(next, LongStream.rangeClosed(1, 40)));
        }
        assertHasEachOnce(topic, 40);
    }

    @Test
    void anAtomicSendIsStoredWhollyOrNotAtAllAndOnce() throws Exception
    {
        final Topic topic = topics.create("atomic", 2).get();
        final Producer<String> plain = topic.producer(Codec.utf8());
        final ProducerRecord<String> small = ProducerRecord.of("k", "v").withHeader("synod.number", "99/1/1");
        final List<ProducerRecord<String>> tooLong = List.of(small, small.withValue("x".repeat(2 << 20)));
        final int partition = topic.partitionOf(new byte[]{'k'});

        assertInstanceOf(IllegalArgumentException.class, failureOf(plain.sendAll(tooLong)));
        assertThrows(IllegalArgumentException.class, () -> plain.sendAll(List.of(small, record(1))));
        assertThrows(IllegalArgumentException.class, () -> plain.sendAll(List.of()));
        assertEquals(new RecordId(partition, 1), plain.sendAll(List.of(small, small)).get());
        try (NumberedProducer<String> first = open(topic))
        {
            assertEquals(Optional.of(new RecordId(partition, 3)), first.sendAll(10, List.of(small, small)).get());
            assertThrows(IllegalArgumentException.class, () -> first.send(10, small));
            assertInstanceOf(IllegalArgumentException.class, failureOf(first.sendAll(20, tooLong)));
            failureOf(first.send(30, small));
        }
        try (NumberedProducer<String> second = open(topic))
        {
            assertEquals(Optional.empty(), second.sendAll(10, List.of(small, small)).get());
            assertEquals(Optional.of(new RecordId(partition, 5)), second.send(30, small).get());
        }
        assertEquals(List.of(Header.of("synod.number", "30/2/10")), readAll(topic).get(4).headerList());
    }

    @Test
    void aProducerOpensAfterRetentionHasDeletedItsLastRecord() throws Exception
    {
        final Topic topic =
            topics.create("short", 1, LogOptions.defaults().withRetentionAge(Duration.ofSeconds(1))).get();
        try (NumberedProducer<String> first = open(topic))
        {
            send(first, LongStream.of(1));
        }
        assertThrows(LogTruncatedException.class, () ->
        {
            while (true)
            {
                topic.producer(Codec.bytes()).send(null, new byte[500_000]).get();
                try (Subscription reader = topic.partitionLog(0).subscribe(Start.beginning(), Topic::ignore))
                {
                    reader.poll(1, Duration.ofSeconds(1));
                }
            }
        });
        try (NumberedProducer<String> second = open(topic))
        {
            assertEquals(1, send(second, LongStream.of(2)));
        }
    }

    @Test
    void aNameThatWasUsedOnAPartitionsLogIsRefused() throws Exception
    {
        final Topic topic = topics.create("foreign", 1).get();
        try (LogProducer raw = topic.partitionLog(0).openProducer("importer").get())
        {
            raw.append(1, topic.producer(Codec.utf8()).encode(record(1)).command()).get();
        }
        assertEquals(Reason.REJECTED, assertThrows(SynodException.class, () -> open(topic)).reason());
    }
}
