// SPDX-License-Identifier: Apache-2.0
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.IntStream;

import org.agrona.IoUtil;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.Codec;
import io.synod.LogOptions;
import io.synod.MachineContext;
import io.synod.MachineKind;
import io.synod.ReplicatedStateMachine;
import io.synod.SnapshotFiles;
import io.synod.node.SynodClient;
import io.synod.services.Command;
import io.synod.services.Emits;
import io.synod.services.EventStream;
import io.synod.services.Presence;
import io.synod.services.Query;
import io.synod.services.Service;
import io.synod.services.ServiceCallbacks;
import io.synod.services.ServiceClient;
import io.synod.services.ServiceContext;
import io.synod.topics.ConsumerOptions;
import io.synod.topics.Producer;
import io.synod.topics.ProducerRecord;
import io.synod.topics.Topic;
import io.synod.topics.TopicConsumer;
import io.synod.topics.Topics;

/**
 * Wrote what is new in logs-0.3.0.zip, with release 0.3.0, after LogsWriter and ProducersWriter. The member had the
 * machine kinds that {@link #apply} returns. The numbers 1 to 10 are in snapshots, and 11 to 20 only in the journals.
 */
public final class ServicesWriter implements Function<Path, List<MachineKind>>
{
    private static final List<String> COMPRESSIONS = List.of("none", "gzip", "snappy", "lz4", "zstd");
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    @Emits(Library.Added.class)
    public interface Library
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

        /** What a replay must compute again. */
        record Receipt(long sequence, Instant time, long random)
        {
        }

        @Command Receipt add(int number, Item item);
        @Command void confirm(Receipt receipt);
        @Command void remind(String note, Duration delay);
        @Query Map<Integer, Item> items();
        @Query List<Receipt> issued();
        @Query List<Receipt> confirmed();
        @Query List<String> callbacks();
    }

    public static final class LibraryState implements Library, ServiceCallbacks<String>
    {
        private final ServiceContext context;
        private final Map<Integer, Item> items = new TreeMap<>();
        private final List<Receipt> issued = new ArrayList<>();
        private final List<Receipt> confirmed = new ArrayList<>();
        private final List<String> callbacks = new ArrayList<>();

        public LibraryState(final ServiceContext context)
        {
            this.context = context;
        }

        public Receipt add(final int number, final Item item)
        {
            items.put(number, item);
            issued.add(new Receipt(context.sequence(), context.now(), context.random().nextLong()));
            context.emit("shelves", new Added(number));
            return issued.get(issued.size() - 1);
        }

        public void confirm(final Receipt receipt)
        {
            confirmed.add(receipt);
        }

        public void remind(final String note, final Duration delay)
        {
            context.schedule(note, context.now().plus(delay), note);
        }

        public Map<Integer, Item> items()
        {
            return items;
        }

        public List<Receipt> issued()
        {
            return issued;
        }

        public List<Receipt> confirmed()
        {
            return confirmed;
        }

        public List<String> callbacks()
        {
            return callbacks;
        }

        public void onUpgrade(final int version)
        {
            callbacks.add("version " + version);
        }

        public void onTimer(final String note)
        {
            callbacks.add("timer " + note);
        }

        public void onPresenceEnded(final String name)
        {
            callbacks.add("gone " + name);
        }
    }

    /** Repeats each command in a file. A snapshot attaches those of 64 KiB or more, and contains the others. */
    static final class Archive implements ReplicatedStateMachine
    {
        private final Path directory;

        Archive(final Path parent)
        {
            try
            {
                directory = Files.createTempDirectory(parent, "archive");
            }
            catch (final IOException ex)
            {
                throw new UncheckedIOException(ex);
            }
        }

        public void onCommand(final Command command, final Reply reply)
        {
            final String text = command.buffer().getStringWithoutLengthUtf8(command.offset(), command.length());
            try
            {
                Files.writeString(directory.resolve(text), text.repeat(10_000 * Integer.parseInt(text)));
            }
            catch (final IOException ex)
            {
                throw new UncheckedIOException(ex);
            }
        }

        /** Returns the length and the hash code of a file's text. */
        public void onQuery(final Query query, final Reply reply)
        {
            try
            {
                final String text = Files.readString(
                    directory.resolve(query.buffer().getStringWithoutLengthUtf8(query.offset(), query.length())));
                final byte[] answer = (text.length() + " " + text.hashCode()).getBytes(StandardCharsets.UTF_8);
                reply.reply(new UnsafeBuffer(answer), 0, answer.length);
            }
            catch (final IOException ex)
            {
                throw new UncheckedIOException(ex);
            }
        }

        public Snapshot snapshot()
        {
            return new Snapshot()
            {
                public void writeTo(final OutputStream out) throws IOException
                {
                    SnapshotFiles.write(directory, out);
                }

                public boolean isFrozen()
                {
                    return false;
                }
            };
        }

        public void restore(final InputStream in) throws IOException
        {
            IoUtil.delete(directory.toFile(), false);
            SnapshotFiles.read(in, directory);
        }
    }

    record Kind(String name, Function<MachineContext, ReplicatedStateMachine> factory) implements MachineKind
    {
        public ReplicatedStateMachine create(final MachineContext context)
        {
            return factory.apply(context);
        }
    }

    /** Returns the machine kinds, which keep their files in the given directory. */
    public List<MachineKind> apply(final Path directory)
    {
        return List.of(new Kind("library", context -> Service.of(Library.class, LibraryState::new).withVersion(2)),
            new Kind("archive", context -> new Archive(directory)));
    }

    public static void main(final String[] args) throws Exception
    {
        try (SynodClient client = SynodClient.builder(args[0]).connect())
        {
            client.logs().create("library", LogOptions.defaults().withMachine("library")).get();
            client.logs().create("archive", LogOptions.defaults().withMachine("archive")).get();
            final Topics topics = Topics.on(client.logs());
            final Topic visits = topics.create("visits", 1, Topics.withBatches(LogOptions.defaults(), true)).get();
            final Topic prices = topics.create("prices", 1, Topics.withCompaction(LogOptions.defaults(),
                Map.of("max.compaction.lag.ms", "1000", "delete.retention.ms", "3000000000000"))).get();
            for (final int first : new int[] {1, 11})
            {
                fillLibrary(ServiceClient.of(Library.class, client.log("library")).withTimeout(TIMEOUT), first);
                for (int i = first; i < first + 10; i++)
                {
                    client.log("archive").append(Integer.toString(i).getBytes(StandardCharsets.UTF_8)).get();
                    sendBatch(visits.producer(Codec.utf8()).withCompression(COMPRESSIONS.get(i % 5)), i);
                    prices.producer(Codec.utf8()).send("key" + i % 7, i % 5 == 0 ? null : Integer.toString(i)).get();
                }
                if (first == 1)
                {
                    awaitCompaction(prices);
                    topics.alter("prices", options -> Topics.withCompaction(options,
                        Map.of("max.compaction.lag.ms", "3000000000000", "min.compaction.lag.ms", "3000000000000")))
                        .get();
                    for (final String log : List.of("library", "archive", "visits/0", "prices/0"))
                    {
                        System.out.println(log + ": " + client.admin(log).takeSnapshot(0, TIMEOUT));
                    }
                }
            }
            topics.deleteBefore("visits", 0, 4).get();
        }
    }

    private static void fillLibrary(final ServiceClient<Library> client, final int first) throws Exception
    {
        final Library library = client.blocking();
        final CompletableFuture<Void> heard = new CompletableFuture<>();
        try (Presence presence = client.holdPresence("clerk " + first, Duration.ofHours(1));
            EventStream stream = client.listen("shelves", Library.Added.class, event -> heard.complete(null)))
        {
            for (int i = first; i < first + 10; i++)
            {
                library.confirm(library.add(i, i % 2 == 0 ?
                    new Library.Book("B\u00fccher " + i, BigDecimal.valueOf(100 * i + 50, 2)) :
                    new Library.Film("film " + i, Duration.ofMinutes(i))));
            }
            heard.get();
            library.remind("late " + first, Duration.ofDays(36_500));
            library.remind("soon " + first, Duration.ofMillis(1));
            await(library, "timer soon " + first);
        }
        await(library, "gone clerk " + first);
    }

    private static void await(final Library library, final String callback) throws InterruptedException
    {
        while (!library.callbacks().contains(callback))
        {
            Thread.sleep(10);
        }
    }

    private static void sendBatch(final Producer<String> producer, final int batch) throws Exception
    {
        producer.sendAll(IntStream.rangeClosed(3 * batch - 2, 3 * batch)
            .mapToObj(i -> ProducerRecord.of("key" + batch, ("visit " + i).repeat(50))
                .withTimestamp(Instant.ofEpochMilli(i)))
            .toList()).get();
    }

    /** The first ten records have seven keys. */
    private static void awaitCompaction(final Topic prices) throws Exception
    {
        final AtomicInteger count = new AtomicInteger();
        while (count.getAndSet(0) != 7)
        {
            Thread.sleep(200);
            try (TopicConsumer consumer =
                prices.consumer(ConsumerOptions.noGroup(), Codec.utf8(), record -> count.incrementAndGet()))
            {
                while (consumer.assignment(0).orElseThrow().nextSequence() <= 10)
                {
                    consumer.poll(100, Duration.ofSeconds(1));
                }
            }
        }
    }
}
