// SPDX-License-Identifier: Apache-2.0
package io.synod.spring;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.logging.Logger;

import javax.sql.DataSource;

import io.micrometer.core.instrument.MeterRegistry;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.health.contributor.Status;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;

import io.synod.Codec;
import io.synod.ErrorPolicy;
import io.synod.LogOptions;
import io.synod.MachineContext;
import io.synod.MachineKind;
import io.synod.Message;
import io.synod.OrderedLog;
import io.synod.ReplicatedStateMachine;
import io.synod.SynodException;
import io.synod.UnknownOutcomeException;
import io.synod.failure.Reason;
import io.synod.jdbc.JdbcSink;
import io.synod.node.SynodClient;
import io.synod.support.Causes;
import io.synod.testing.LocalCluster;
import io.synod.testkit.Postgres;
import io.synod.topics.ConsumerOptions;
import io.synod.topics.ProducerRecord;
import io.synod.topics.Topic;
import io.synod.topics.TopicRecord;
import io.synod.topics.Topics;

import static io.synod.spring.Applications.await;
import static io.synod.spring.Applications.health;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** Real Boot applications with topics, named logs and sinks. */
@Tag("slow")
@Tag("once")
@SuppressWarnings("FutureReturnValueIgnored") // The tests wait for the delivery instead.
class TopicStarterTest
{
    private static LocalCluster cluster;

    record Order(String item, int count)
    {
    }

    interface Event
    {
    }

    record Paid() implements Event
    {
    }

    abstract static class Recorder
    {
        final BlockingQueue<Object> calls = new LinkedBlockingQueue<>();
    }

    /** Depends on the template, and declares what the template creates. */
    static final class Shop extends Recorder
    {
        final BlockingQueue<TopicRecord<String>> letters = new LinkedBlockingQueue<>();
        final SynodTemplate synod;

        Shop(final SynodTemplate synod)
        {
            this.synod = synod;
        }

        @Bean
        ErrorPolicy errors()
        {
            return ErrorPolicy.deadLetter(synod.topic("failed")).withRetries(1);
        }

        @Bean
        NewTopic orders()
        {
            return new NewTopic("orders", 2);
        }

        @Bean
        NewTopic failed()
        {
            return new NewTopic("failed", 1);
        }

        @Bean
        Codec<Event> events()
        {
            return Codec.of(event -> "an event".getBytes(UTF_8), bytes -> new Paid());
        }

        @SynodListener(topic = "orders", group = "${group}", errorPolicy = "errors")
        void onOrder(final Order order) throws IOException
        {
            if (order != null && order.count() == 0)
            {
                throw new IOException("nothing ordered");
            }
            calls.add(String.valueOf(order));
        }

        @SynodListener(topic = "failed", group = "support")
        void onLetter(final TopicRecord<String> letter)
        {
            letters.add(letter);
        }
    }

    static final class Batches extends Recorder
    {
        final Set<String> threads = ConcurrentHashMap.newKeySet();

        @Bean
        static ErrorPolicy confined()
        {
            return ErrorPolicy.stop().confinedToPartition();
        }

        @Bean
        static ConsumerOptions counting()
        {
            return ConsumerOptions.group("counting");
        }

        @SynodListener(topic = "batches", group = "bulk", maxBatch = "3")
        void onBatch(final List<String> batch)
        {
            calls.add(batch.size());
        }

        @SynodListener(topic = "batches", options = "counting", concurrency = "2", errorPolicy = "confined")
        void onRecords(final List<TopicRecord<Integer>> records)
        {
            threads.add(Thread.currentThread().getName());
        }
    }

    static final class Member extends Recorder implements MachineKind
    {
        @Override
        public String name()
        {
            return "echo";
        }

        @Override
        public ReplicatedStateMachine create(final MachineContext context)
        {
            return (command, reply) -> reply.reply(command.buffer(), command.offset(), command.length());
        }

        @Bean
        static NewLog declared()
        {
            return new NewLog("audit", LogOptions.defaults().withMachine("echo"));
        }

        @Bean
        static OrderedLog audit(final SynodTemplate synod)
        {
            return synod.log("audit");
        }

        @Bean
        static ErrorPolicy skip()
        {
            return ErrorPolicy.skip();
        }

        @SynodListener(log = "audit", name = "reader", errorPolicy = "skip")
        void onOrders(final Message<List<Order>> orders)
        {
            calls.add(orders.sequence() + " " + orders.value().get(0).item());
        }
    }

    static final class Archive
    {
        @Bean
        static NewTopic archived()
        {
            return new NewTopic("archived", 1);
        }

        @Bean
        static JdbcSink sink(final SynodTemplate synod, final DataSource database) throws Exception
        {
            try (Connection connection = database.getConnection();
                Statement statement = connection.createStatement())
            {
                // Fails unless Boot has run the schema.
                statement.execute("delete from counts");
            }
            return JdbcSink.ofTopic("archive", synod.topic("archived"), synod.codec(Order.class)).attempts(1)
                .start(database, (connection, records) ->
                {
                    try (Statement insert = connection.createStatement())
                    {
                        for (final TopicRecord<Order> record : records)
                        {
                            insert.execute("insert into counts values (" + record.value().count() + ")");
                        }
                    }
                });
        }
    }

    /** Its listener handles "quit" by closing the context, and never returns from anything else. */
    static final class Stubborn extends Recorder
    {
        final CompletableFuture<Void> release = new CompletableFuture<>();
        private final ConfigurableApplicationContext context;

        Stubborn(final ConfigurableApplicationContext context)
        {
            this.context = context;
        }

        @Bean
        static NewTopic stubborn()
        {
            return new NewTopic("stubborn", 1);
        }

        @SynodListener(topic = "stubborn", group = "${group}", from = SynodListener.From.NOW)
        void onText(final String text)
        {
            if ("quit".equals(text))
            {
                context.close();
            }
            calls.add(text);
            release.join();
        }

        @SynodListener(from = SynodListener.From.NOW)
        void onCommand(final String text)
        {
            onText(text);
        }
    }

    @BeforeAll
    static void startCluster()
    {
        cluster = LocalCluster.builder(1).namedLogs().start();
    }

    @AfterAll
    static void stopCluster()
    {
        cluster.close();
    }

    private static ConfigurableApplicationContext client(final Class<?> beans, final String... arguments)
    {
        return Applications.run(beans, Applications.with(arguments, "--synod.members=" + cluster.members()));
    }

    private static double count(final ApplicationContext context, final String name, final String listener)
    {
        return context.getBean(MeterRegistry.class).get("synod.listener." + name).tag("listener", listener)
            .functionCounter().count();
    }

    private static boolean keepsTheJvmAlive(final String name)
    {
        return Thread.getAllStackTraces().keySet().stream()
            .anyMatch(thread -> thread.getName().equals(name) && !thread.isDaemon());
    }

    @Test
    void failedAndUndecodableRecordsBecomeDeadLettersAndTheOthersContinue() throws Exception
    {
        try (ConfigurableApplicationContext context = client(Shop.class, "--group=billing"))
        {
            final Shop shop = context.getBean(Shop.class);
            shop.synod.send("orders", "ann", new Order("tea", 0));
            shop.synod.send("orders", "ann", new Paid());
            shop.synod.send("orders", "ann", null);
            shop.synod.send("orders", "ann", new Order("milk", 2)).get();

            assertEquals("null", shop.calls.take());
            assertEquals(new Order("milk", 2).toString(), shop.calls.take());
            final TopicRecord<String> rejected = shop.letters.take();
            assertEquals("{\"item\":\"tea\",\"count\":0}", rejected.value());
            assertEquals(IOException.class.getName(), rejected.headers().get("dead-letter.exception"));
            assertEquals("2", rejected.headers().get("dead-letter.attempts"));
            assertEquals("an event", shop.letters.take().value());
            await(() -> count(context, "dead.letters", "orders:billing") == 2);
            await(() -> Status.UP.equals(health(context).getStatus()));

            assertTrue(keepsTheJvmAlive("synod-listeners"));
            context.stop();
            await(() -> !keepsTheJvmAlive("synod-listeners"));
            assertEquals(0, shop.synod.topic("orders").group("billing").status().orElseThrow().lag());

            context.getBean(Topics.class).drop("orders").get();
            assertThrows(Exception.class, () -> shop.synod.send("orders", "ann", "lost").get());
            assertThrows(SynodException.class, () -> shop.synod.send("orders", "ann", "not created again"));
            context.getBean(Topics.class).create("orders", 1).get();
            assertEquals(1, shop.synod.send("orders", "ann", new Order("jam", 1)).get().sequence());
            assertFailuresAreNotSilent(shop.synod);
            context.start();
            assertEquals(new Order("jam", 1).toString(), shop.calls.take());
            assertEquals(2, count(context, "dead.letters", "orders:billing"));
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored")
    private static void assertFailuresAreNotSilent(final SynodTemplate synod) throws Exception
    {
        assertThrows(IllegalArgumentException.class,
            () -> synod.send("orders", ProducerRecord.of("ann", "nowhere").withPartition(9)));

        final CompletableFuture<String> logged = new CompletableFuture<>();
        final Logger logger = Logger.getLogger("io.synod");
        logger.setFilter(record -> !record.getMessage().startsWith("a record") || logged.complete(record.getMessage()));
        try
        {
            synod.send("orders", "ann", new byte[2 << 20]);
            assertTrue(logged.get(1, TimeUnit.MINUTES).contains("has failed with TOO_LONG"));
            assertThrows(UnknownOutcomeException.class, () -> synod.send("orders", "ann", "past the gap"));
        }
        catch (final IllegalArgumentException tooLong)
        {
            assertEquals(Reason.TOO_LONG, Causes.reasonOf(tooLong), "the client may reject the record at once");
        }
        finally
        {
            logger.setFilter(null);
        }
    }

    @Test
    void batchesAreLimitedAndAStoppedPartitionTurnsTheHealthDown() throws Exception
    {
        try (SynodClient client = cluster.newClient())
        {
            final Topic topic = Topics.on(client.logs()).create("batches", 2).get();
            for (int i = 0; i < 7; i++)
            {
                topic.producer(Codec.utf8()).send(ProducerRecord.of("key", "1").withPartition(0)).get();
            }
        }
        try (ConfigurableApplicationContext context = client(Batches.class))
        {
            final Batches batches = context.getBean(Batches.class);
            await(() -> count(context, "commands", "batches:bulk") == 7);
            assertTrue(batches.calls.stream().allMatch(size -> (int)size <= 3), batches.calls::toString);
            assertTrue(batches.calls.size() < 7, batches.calls::toString);

            final SynodTemplate synod = context.getBean(SynodTemplate.class);
            await(() ->
            {
                synod.send("batches", ProducerRecord.of("key", 1).withPartition(0));
                synod.send("batches", ProducerRecord.of("key", 1).withPartition(1)).get();
                return batches.threads.size() == 2;
            });
            final long sequence =
                synod.send("batches", ProducerRecord.of("key", "x").withPartition(1)).get().sequence();
            await(() -> health(context).getDetails().containsKey("failedListeners"));
            assertEquals(Status.DOWN, health(context).getStatus());
            final String details = health(context).getDetails().get("failedListeners").toString();
            assertTrue(details.contains("onRecords=partition 1, sequence " + sequence + ": "), details);
        }
    }

    @Test
    void aMemberHostsItsKindsAndListensToADeclaredLog(@TempDir final Path directory) throws Exception
    {
        try (ConfigurableApplicationContext member =
            new Applications(directory).member(Member.class, "--synod.options.named-logs=true"))
        {
            final OrderedLog audit = member.getBean("audit", OrderedLog.class);
            final byte[] command = "no JSON".getBytes(UTF_8);
            assertArrayEquals(command, audit.submit(command).get());
            audit.append("[{\"item\":\"tea\",\"count\":1}]", Codec.utf8());

            assertEquals("2 tea", member.getBean(Member.class).calls.take());
            assertEquals(1, count(member, "skipped", "audit:reader"));
            assertEquals(0, health(member).getDetails().get("leaderId"));
        }
    }

    @Test
    void aSinkStartsAfterTheSchemaShowsInTheHealthAndClosesWithoutAFailure(@TempDir final Path directory)
        throws Exception
    {
        assumeTrue(Postgres.isInstalled(), Postgres.NEEDS);
        final Path schema = Files.writeString(
            directory.resolve("schema.sql"), "create table if not exists counts (n int check (n > 0))");
        try (Postgres postgres = Postgres.launch())
        {
            final String[] arguments = {"--spring.autoconfigure.exclude=", "--spring.datasource.url=" + postgres.url(),
                "--spring.sql.init.mode=always", "--spring.sql.init.schema-locations=file:" + schema};
            final JdbcSink sink;
            try (ConfigurableApplicationContext context = client(Archive.class, arguments))
            {
                sink = context.getBean(JdbcSink.class);
                assertTrue(keepsTheJvmAlive("synod-sinks"));
                context.stop();
                context.start();
                context.getBean(SynodTemplate.class).send("archived", "ann", new Order("tea", 2)).get();
                await(() -> postgres.column("select n from counts").equals(List.of("2")));
                await(() -> Map.of("sink", "running").equals(health(context).getDetails().get("sinks")));
            }
            assertTrue(sink.completion().isDone());
            sink.completion().get();

            try (ConfigurableApplicationContext context =
                client(Archive.class, Applications.with(arguments, "--spring.main.lazy-initialization=true")))
            {
                context.getBean(SynodTemplate.class).send("archived", "ann", new Order("tea", -1)).get();
                await(() -> health(context).getDetails().get("sinks").toString().contains("failed: "));
                assertEquals(Status.DOWN, health(context).getStatus());
                assertEquals(1, context.getBean(MeterRegistry.class).get("synod.sink.failed").gauge().value());
                assertThrows(ExecutionException.class, context.getBean(JdbcSink.class).completion()::get);
            }
        }
    }

    @Test
    void listenersThatHangDelayTheShutdownOnlyUntilSpringsTimeout() throws Exception
    {
        final ConfigurableApplicationContext context =
            client(Stubborn.class, "--group=hangs", "--spring.lifecycle.timeout-per-shutdown-phase=100ms");
        final Stubborn stubborn = context.getBean(Stubborn.class);
        try (context)
        {
            context.getBean(OrderedLog.class).append("hang", Codec.utf8());
            context.getBean(SynodTemplate.class).send("stubborn", null, "hang");
            stubborn.calls.take();
            stubborn.calls.take();
        }
        assertFalse(context.isActive());
        stubborn.release.complete(null);
    }

    @Test
    void aListenerCanCloseItsOwnContext() throws Exception
    {
        try (ConfigurableApplicationContext context =
            client(Stubborn.class, "--group=quits", "--spring.lifecycle.timeout-per-shutdown-phase=1h"))
        {
            final Stubborn stubborn = context.getBean(Stubborn.class);
            stubborn.release.complete(null);
            context.getBean(SynodTemplate.class).send("stubborn", null, "quit");
            assertEquals("quit", stubborn.calls.take());
            assertFalse(context.isActive());
        }
    }
}
