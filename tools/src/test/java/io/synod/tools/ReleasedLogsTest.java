// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import javax.tools.ToolProvider;

import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import io.synod.Codec;
import io.synod.LogProducer;
import io.synod.NamedLogs;
import io.synod.OrderedLog;
import io.synod.Start;
import io.synod.Subscription;
import io.synod.messaging.AtomicAppender;
import io.synod.messaging.AtomicBatch;
import io.synod.node.SynodClient;
import io.synod.node.SynodNode;
import io.synod.processes.FreePorts;
import io.synod.store.KeyRange;
import io.synod.testkit.ClusterLauncher;
import io.synod.testkit.FakeClock;
import io.synod.testkit.JavaProcess;
import io.synod.testkit.LoopbackPorts;
import io.synod.testkit.ReleasedData;
import io.synod.tools.Processes.Run;
import io.synod.topics.ConsumerOptions;
import io.synod.topics.EncodedRecord;
import io.synod.topics.NumberedProducer;
import io.synod.topics.ProducerRecord;
import io.synod.topics.Topic;
import io.synod.topics.TopicConsumer;
import io.synod.topics.Topics;
import io.synod.topics.compaction.Compaction;
import io.synod.transactions.PartitionedStore;

import static io.synod.tools.ReleasedMember.RELEASES;
import static io.synod.tools.ReleasedMember.WRITERS;
import static io.synod.tools.ReleasedMember.writersOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Named logs that each release wrote open completely, and their readers and writers continue. The program
 * {@code released/LogsWriter.java} describes the data: the numbers 0 to 59, a third of them in snapshots. From 0.2.0
 * on, there is also the data of {@code ProducersWriter.java}, from 0.3.0 on {@code ServicesWriter.java}, from 1.0.0 on
 * {@code GraphsWriter.java}, and from 1.1.0 on {@code SubjectsWriter.java}.
 * <p>
 * Producers' names expire, and a compacted topic loses old records. The member for those checks therefore runs with the
 * date of its data. All other checks hold on any date.
 */
@Tag("releases")
@Tag("slow")
@Tag("once")
@Timeout(value = 4, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class ReleasedLogsTest
{
    private static final int WRITTEN = 60;
    private static final int PRODUCED = 20;
    private static final String RESTORED = "restored";
    private static final Map<String, Instant> WRITTEN_BY = Map.of("0.2.0", Instant.parse("2026-12-29T13:00:00Z"),
        "0.3.0", Instant.parse("2026-12-30T22:00:00Z"), "1.0.0", Instant.parse("2027-01-04T04:00:00Z"),
        "1.1.0", Instant.parse("2027-01-09T17:00:00Z"));

    @TempDir
    private static Path classes;

    @TempDir
    private Path directory;
    private final String members = FreePorts.members(1);
    private final String http = "127.0.0.1:" + LoopbackPorts.find(1)[0];
    private URLClassLoader writers;
    private ClusterLauncher<JavaProcess> launcher;

    static List<String> releases()
    {
        return RELEASES;
    }

    static List<Arguments> releasesWithProducers()
    {
        return RELEASES.stream().skip(1)
            .flatMap(release -> Stream.of(Arguments.of(release, "data"), Arguments.of(release, RESTORED))).toList();
    }

    /** The writers have the state machines and services that the data needs. */
    @BeforeAll
    static void compileWriters()
    {
        final List<String> arguments = new ArrayList<>(
            List.of("-proc:none", "-cp", System.getProperty("java.class.path"), "-d", classes.toString()));
        WRITERS.forEach(writer -> arguments.add(ReleasedData.file(writer + ".java").toString()));
        assertEquals(0, ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new)),
            "the compiler's exit code; its messages are above");
    }

    @BeforeEach
    void loadWriters() throws IOException
    {
        writers = ReleasedMember.load(classes);
    }

    private void unpack(final String release) throws IOException
    {
        ReleasedData.unpack("logs-" + release + ".zip", directory);
    }

    @AfterEach
    void close()
    {
        CloseHelper.closeAll(launcher, writers);
    }

    @ParameterizedTest
    @MethodSource("releases")
    void theDirectoryOfAKilledMemberOpensWithTheReleasedMetrics(final String release) throws Exception
    {
        unpack(release);
        try (SynodNode node = start("data", release))
        {
            checkAll(node, release);
            final String page = get("/metrics") + get("/metrics/logs");
            assertEquals(List.of(), Files.readAllLines(ReleasedData.file("metrics.txt")).stream()
                .filter(metric -> !page.contains("# TYPE " + metric + "\n")).toList(), "metrics that are gone");
        }
    }

    @ParameterizedTest
    @MethodSource("releases")
    void theBackupSetIsRestored(final String release) throws Exception
    {
        unpack(release);
        restore();
        try (SynodNode node = start(RESTORED, release))
        {
            checkAll(node, release);
        }
    }

    @ParameterizedTest
    @MethodSource("releasesWithProducers")
    void theProducersContinue(final String release, final String name) throws Exception
    {
        unpack(release);
        if (name.equals(RESTORED))
        {
            restore();
        }
        try (SynodClient client = startOnTheDateOf(release, name))
        {
            checkProducers(client, client.logs());
        }
    }

    @Test
    @EnabledIfSystemProperty(named = "synod.long", matches = "true")
    void theTopicsOfAReleaseWithoutCompactionAreConvertedIntoCompactedOnes() throws Exception
    {
        unpack("0.2.0");
        try (SynodClient client = startOnTheDateOf("0.2.0", "data"))
        {
            for (final String topic : List.of("orders", "customers"))
            {
                TopicFixture.run(0, "topic compact " + topic + " --timeout 100s --members " + members + " --backup " +
                    directory.resolve(topic));
            }
            checkLogs(client.logs());
            checkProducers(client, client.logs());
        }
    }

    @Test
    @EnabledIfSystemProperty(named = "synod.long", matches = "true")
    void theWritersDescribeTheData() throws Exception
    {
        final String release = RELEASES.get(RELEASES.size() - 1);
        try (SynodNode node = start("data", release))
        {
            for (final String writer : WRITERS)
            {
                writers.loadClass(writer).getMethod("main", String[].class)
                    .invoke(null, (Object)new String[] {members});
            }
            checkAll(node, release);
            checkProducers(node, node.logs());
        }
    }

    private void restore()
    {
        final List<String> command = new ArrayList<>(List.of("restore", directory.resolve("backup").toString(),
            "--id", "0", "--members", members, "--dir", directory.resolve(RESTORED).toString()));
        ReleasedData.NAMED_LOGS_OPTIONS.forEach(
            (name, value) -> command.addAll(List.of("--set", name + "=" + value)));
        final Run run = Processes.synod(command.toArray(String[]::new));
        assertEquals(0, run.exitCode(), run::toString);
    }

    private SynodNode start(final String name, final String release) throws ReflectiveOperationException
    {
        return ReleasedMember.builder(release, writers, members, directory.resolve(name)).http(http).start();
    }

    /** Starts the member in a child process, and connects to it. */
    private SynodClient startOnTheDateOf(final String release, final String name) throws IOException
    {
        final Optional<FakeClock> clock = FakeClock.create(directory.resolve("clock"));
        Assumptions.assumeTrue(clock.isPresent(), "needs faketime");
        clock.get().set(Duration.between(Instant.now(), WRITTEN_BY.get(release)));
        launcher = new ClusterLauncher<>(directory);
        launcher.start(launcher.add(new JavaProcess("member 0", launcher.logOf(0))), clock.get().install(JavaProcess
            .small(List.of("-Xmx512m"), ReleasedMember.class, release, members, directory.resolve(name).toString(),
                classes.toString())));
        Processes.awaitOutput(0, "", "status", "--members", members);
        return SynodClient.builder(members).connect();
    }

    private static void checkAll(final SynodNode node, final String release) throws Exception
    {
        assertTrue(node.awaitLeader(Duration.ofMinutes(1)));
        checkLogs(node.logs());
        if (writersOf(release).contains("ServicesWriter"))
        {
            ServicesWriterChecks.checkAll(node.logs(), node.setup().dataDirectory().endsWith(RESTORED));
        }
        if (writersOf(release).contains("GraphsWriter"))
        {
            GraphsWriterChecks.checkAll(node.logs());
        }
        if (writersOf(release).contains("SubjectsWriter"))
        {
            SubjectsWriterChecks.checkAll(node.logs());
        }
    }

    private static void checkLogs(final NamedLogs logs) throws Exception
    {
        final Topic orders = Topics.on(logs).open("orders").get();
        assertEquals(20, orders.group("billing").status().orElseThrow().lag());
        assertEquals(40, orders.group("audit").status().orElseThrow().lag());
        orders.producer(Codec.utf8()).send("key" + WRITTEN % 7, Integer.toString(WRITTEN)).get();
        assertReads(orders, ConsumerOptions.noGroup(), 0);
        assertReads(orders, ConsumerOptions.group("audit"), 20);
        assertReads(orders, ConsumerOptions.group("billing"), 40);
        checkStore(logs);
        checkAppender(logs);
    }

    private static void checkProducers(final OrderedLog main, final NamedLogs logs) throws Exception
    {
        checkProducer(main);
        checkProducer(logs.log("ledger"));
        checkCustomers(Topics.on(logs).open("customers").get());
        assertEquals(OptionalLong.of(1L << 30),
            Compaction.chosen(logs.find("customers/1").get().orElseThrow().options()).retentionMaxBytes());
    }

    private static void checkProducer(final OrderedLog log) throws Exception
    {
        try (LogProducer producer = log.openProducer("importer").get())
        {
            assertEquals(PRODUCED, producer.lastNumber());
            assertEquals(PRODUCED + 1, producer.append(PRODUCED + 1, new byte[1]).get());
        }
    }

    private static void checkCustomers(final Topic customers) throws Exception
    {
        assertEquals(2, customers.partitions());
        final Map<Integer, String> expected = new TreeMap<>();
        try (NumberedProducer<String> producer = customers.openProducer("importer", Codec.utf8()))
        {
            // All but the last are duplicates.
            for (int i = 1; i <= PRODUCED + 1; i++)
            {
                final String value = i % 5 == 0 ? null : Integer.toString(i);
                producer.send(i, ProducerRecord.of("key" + i, value).withTimestamp(Instant.ofEpochMilli(i))).get();
                expected.put(i, "key" + i + "=" + value);
            }
        }
        final Map<Integer, String> read = new TreeMap<>();
        try (TopicConsumer consumer = customers.consumer(ConsumerOptions.noGroup(), Codec.utf8(), record -> read.merge(
            (int)record.timestamp().orElseThrow().toEpochMilli(), record.key() + "=" + record.value(), String::concat)))
        {
            while (read.size() < expected.size())
            {
                consumer.poll(PRODUCED, Duration.ofSeconds(1));
            }
        }
        assertEquals(expected, read);
    }

    private static void checkStore(final NamedLogs logs) throws Exception
    {
        final PartitionedStore bank = PartitionedStore.open(logs, "bank").get();
        assertEquals(3, bank.partitions(Duration.ofMinutes(1)).get().size());
        final List<String> prefixes = List.of("a", "n", "z");
        bank.transact(tx ->
        {
            prefixes.forEach(prefix -> tx.put(prefix + WRITTEN, Integer.toString(WRITTEN)));
            return null;
        });
        final Map<String, String> expected = new TreeMap<>();
        prefixes.forEach(prefix -> numbersFrom(0).forEach(number -> expected.put(prefix + number, "" + number)));
        final Map<String, String> found = new TreeMap<>();
        bank.transact(tx -> tx.list(KeyRange.all())).forEach(entry -> found.put(entry.key(), entry.text()));
        assertEquals(expected, found);
        assertEquals(List.copyOf(expected.values()),
            bank.readSnapshot(reads -> reads.stream(KeyRange.all()).map(entry -> entry.text()).toList()));
    }

    private static void checkAppender(final NamedLogs logs) throws Exception
    {
        final AtomicAppender mover = AtomicAppender.open(logs, "mover").get();
        final Topic invoices = Topics.on(logs).open("invoices").get();
        assertEquals(WRITTEN, mover.offset("source").get());
        assertFalse(mover.append(batch(invoices, WRITTEN - 1)).get());
        assertTrue(mover.append(batch(invoices, WRITTEN)).get());
        assertReads(invoices, ConsumerOptions.noGroup(), 0);

        final OrderedLog copies = logs.logAsync("copies").get();
        final List<Integer> read = new ArrayList<>();
        try (Subscription subscription = copies.subscribe(Start.beginning(), AtomicAppender.unwrap(copies,
            (sequence, timeNs, sessionId, buffer, offset, length) ->
                read.add(Integer.valueOf(buffer.getStringWithoutLengthUtf8(offset, length))))))
        {
            while (!read.contains(WRITTEN))
            {
                subscription.poll(WRITTEN, Duration.ofSeconds(1));
            }
        }
        assertEquals(numbersFrom(0), read);
    }

    private static AtomicBatch batch(final Topic invoices, final int number)
    {
        final String text = Integer.toString(number);
        final EncodedRecord invoice = invoices.producer(Codec.utf8()).encode("key" + number % 7, text, Map.of());
        return new AtomicBatch().add(invoice.log(), invoice.command())
            .add("copies", text.getBytes(StandardCharsets.UTF_8)).moveOffset("source", number, number + 1L);
    }

    private static void assertReads(final Topic topic, final ConsumerOptions options, final int first) throws Exception
    {
        final List<Integer> expected = numbersFrom(first);
        final List<Integer> read = new ArrayList<>();
        try (TopicConsumer consumer = topic.consumer(options, Codec.utf8(), record ->
        {
            read.add(Integer.valueOf(record.value()));
            assertEquals("key" + Integer.parseInt(record.value()) % 7, record.key());
        }))
        {
            final long startNs = System.nanoTime();
            while (!read.containsAll(expected) && System.nanoTime() - startNs < TimeUnit.MINUTES.toNanos(1))
            {
                consumer.poll(WRITTEN, Duration.ofSeconds(1));
            }
        }
        assertEquals(expected, read.stream().sorted().toList(), topic + " in the group " + options.group());
    }

    /** The released numbers, and the one that the test adds. */
    private static List<Integer> numbersFrom(final int first)
    {
        return IntStream.rangeClosed(first, WRITTEN).boxed().toList();
    }

    private String get(final String path) throws IOException
    {
        try (InputStream in = URI.create("http://" + http + path).toURL().openStream())
        {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
