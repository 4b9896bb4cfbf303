// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Function;
import java.util.stream.IntStream;

import io.synod.Codec;
import io.synod.Consistency;
import io.synod.NamedLogs;
import io.synod.OrderedLog;
import io.synod.Start;
import io.synod.services.Command;
import io.synod.services.Emits;
import io.synod.services.EventStream;
import io.synod.services.Query;
import io.synod.services.ServiceClient;
import io.synod.topics.ConsumerOptions;
import io.synod.topics.ProducerRecord;
import io.synod.topics.Topic;
import io.synod.topics.TopicConsumer;
import io.synod.topics.TopicRecord;
import io.synod.topics.Topics;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Adds one more number to each log of {@code released/ServicesWriter.java}, and checks all that the log has. */
final class ServicesWriterChecks
{
    private static final int NEXT = 21;

    /** A client needs only the same simple names as the writer's interface. */
    @Emits(Library.Added.class)
    interface Library
    {
        sealed interface Item
        {
        }

        record Book(String title, BigDecimal price) implements Item
        {
        }

        record Film(String title, Duration length) implements Item
        {
        }

        record Added(int number)
        {
        }

        record Receipt(long sequence, Instant time, long random)
        {
        }

        @Command
        Receipt add(int number, Item item);

        @Command
        void confirm(Receipt receipt);

        @Query
        Map<Integer, Item> items();

        @Query
        List<Receipt> issued();

        @Query
        List<Receipt> confirmed();

        @Query
        List<String> callbacks();
    }

    private ServicesWriterChecks()
    {
    }

    static void checkAll(final NamedLogs logs, final boolean isRestored) throws Exception
    {
        final ServiceClient<Library> client = ServiceClient.of(Library.class, logs.log("library"));
        checkLibrary(client.blocking());
        // A restore discards the events, so that their positions are not used twice.
        checkEvents(client, isRestored ? NEXT : 1);
        checkArchive(logs.log("archive"));
        checkBatches(Topics.on(logs).open("visits").get());
        checkCompaction(Topics.on(logs).open("prices").get());
    }

    private static void checkLibrary(final Library library)
    {
        library.confirm(library.add(NEXT, item(NEXT)));
        final Map<Integer, Library.Item> items = new TreeMap<>();
        IntStream.rangeClosed(1, NEXT).forEach(i -> items.put(i, item(i)));
        assertEquals(items, library.items());
        assertEquals(NEXT, library.issued().size());
        assertEquals(library.confirmed(), library.issued(), "a replay gives the writer's times and random numbers");
        assertEquals(List.of("version 1", "version 2", "timer soon 1", "gone clerk 1", "timer soon 11",
            "gone clerk 11"), library.callbacks());
    }

    private static void checkEvents(final ServiceClient<Library> client, final int first)
    {
        final BlockingQueue<Integer> events = new LinkedBlockingQueue<>();
        try (EventStream stream =
            client.listen("shelves", 0, Library.Added.class, event -> events.add(event.value().number())))
        {
            Processes.await("all events", () -> events.contains(NEXT) || stream.completion().isDone());
            assertEquals(IntStream.rangeClosed(first, NEXT).boxed().toList(), List.copyOf(events));
        }
    }

    private static Library.Item item(final int number)
    {
        return number % 2 == 0 ? new Library.Book("B\u00fccher " + number, new BigDecimal(number + ".50")) :
            new Library.Film("film " + number, Duration.ofMinutes(number));
    }

    private static void checkArchive(final OrderedLog archive) throws Exception
    {
        archive.append(Integer.toString(NEXT).getBytes(StandardCharsets.UTF_8)).get();
        for (int i = 1; i <= NEXT; i++)
        {
            final String name = Integer.toString(i);
            final String text = name.repeat(10_000 * i);
            final byte[] answer = archive.query(name.getBytes(StandardCharsets.UTF_8), Consistency.LINEARIZABLE).get();
            assertEquals(text.length() + " " + text.hashCode(), new String(answer, StandardCharsets.UTF_8));
        }
    }

    /** Each batch has three records, and the writer has deleted the first batch. */
    private static void checkBatches(final Topic visits) throws Exception
    {
        final int last = 3 * NEXT - 2;
        visits.producer(Codec.utf8()).withCompression("lz4").send(
            ProducerRecord.of("key" + NEXT, ("visit " + last).repeat(50)).withTimestamp(Instant.ofEpochMilli(last)))
            .get();
        assertEquals(IntStream.rangeClosed(4, last)
            .mapToObj(i -> List.of((long)i, "key" + (i + 2) / 3, ("visit " + i).repeat(50), Instant.ofEpochMilli(i)))
            .toList(),
            read(visits, last, record ->
                List.of(record.sequence(), record.key(), record.value(), record.timestamp().orElseThrow())));
    }

    /** The writer's compaction has removed the records 1 to 3, and its settings prevent another one. */
    private static void checkCompaction(final Topic prices) throws Exception
    {
        prices.producer(Codec.utf8()).send("key" + NEXT % 7, Integer.toString(NEXT)).get();
        assertEquals(
            IntStream.rangeClosed(4, NEXT).mapToObj(i -> i + " key" + i % 7 + "=" + (i % 5 == 0 ? null : i)).toList(),
            read(prices, NEXT, record -> record.sequence() + " " + record.key() + "=" + record.value()));
    }

    private static List<Object> read(
        final Topic topic, final long last, final Function<TopicRecord<String>, Object> contents) throws Exception
    {
        final List<Object> read = new ArrayList<>();
        try (TopicConsumer consumer =
            topic.consumer(ConsumerOptions.noGroup().withStart(Start.oldest()), Codec.utf8(),
                record -> read.add(contents.apply(record))))
        {
            while (consumer.assignment(0).orElseThrow().nextSequence() <= last)
            {
                consumer.poll(100, Duration.ofSeconds(1));
            }
        }
        return read;
    }
}
