// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.Codec;
import io.synod.LogInfo;
import io.synod.LogOptions;
import io.synod.NamedLogs;
import io.synod.backup.Restore;
import io.synod.backup.SyntheticBackup;
import io.synod.catalog.ImportSource;
import io.synod.messaging.AtomicAppender;
import io.synod.messaging.AtomicBatch;
import io.synod.messaging.Messaging;
import io.synod.node.SynodClient;
import io.synod.store.Store;
import io.synod.testing.LocalCluster;
import io.synod.testkit.Steady;
import io.synod.tools.Processes.Run;
import io.synod.topics.Producer;
import io.synod.topics.Topic;
import io.synod.topics.Topics;
import io.synod.topics.format.GroupKeys;
import io.synod.topics.format.TopicLogs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Restores logs and topics into a running cluster, with the commands and, for faults, step by step. */
@Tag("slow")
@Tag("once")
@Timeout(300)
final class RestoreOneLogTest
{
    private static final LogOptions DEFAULTS = LogOptions.defaults();
    private static final LogOptions AUDIT =
        DEFAULTS.withReplicas(2).withRetentionAge(Duration.ofDays(7)).withProperty("owner", "ann");

    @TempDir
    private static Path directory;
    private static LocalCluster cluster;
    private static SynodClient client;
    private static NamedLogs logs;
    private static Topics topics;
    private static AtomicAppender appender;
    private static Path keys;
    private static String backup;
    private static long expiredMs;
    /** The backup of a log with the single command "hello". */
    private static byte[] hello;

    @BeforeAll
    static void start() throws Exception
    {
        keys = directory.resolve("cluster.keys");
        assertEquals(0, Processes.synod("keys", "new", keys.toString()).exitCode());
        cluster = Steady.of(LocalCluster.builder(3)::option).namedLogs().option("keys", keys.toString()).start();
        client = cluster.newClient();
        logs = client.logs();
        topics = Topics.on(logs);
        logs.create("audit", AUDIT).get();
        for (final String command : List.of("one", "two".repeat(100_000), "mistake"))
        {
            logs.log("audit").append(bytes(command)).get();
        }
        logs.create("brief", DEFAULTS.withReplicas(1).withRetentionAge(Duration.ofSeconds(1))
            .withRetentionBytes(1 << 20)).get();
        logs.log("brief").append(bytes("old")).get();
        createStore();
        createTopics();
        backup = directory.resolve("monday").toString();
        expect(0, "backup " + backup);
        expiredMs = System.currentTimeMillis() + 1500;
        SyntheticBackup.write(directory.resolve("hello"), 1, List.of(bytes("hello")));
        hello = Files.readAllBytes(directory.resolve("hello"));
    }

    private static void createStore() throws Exception
    {
        logs.create("store", DEFAULTS.withMachine("store")).get();
        try (Store store = Store.on(logs.log("store")))
        {
            store.put("before", bytes("snapshot")).get();
            // A replica that has yet to learn of the first command takes none.
            Processes.awaitOutput(0, "", "snapshot", "take", "--log", "store", "--timeout", "100s",
                "--members", cluster.members(), "--keys", keys.toString());
            store.put("after", bytes("log")).get();
        }
    }

    private static void createTopics() throws Exception
    {
        final Topic orders = topics.create("orders", 2).get();
        final Producer<String> producer = orders.producer(Codec.utf8());
        for (int number = 0; number < 6; number++)
        {
            producer.send(null, "order" + number).get();
        }
        expect(0, "topic consume orders --group billing --limit 6");
        producer.send(null, "unread").get();
        try (Store groups = Store.on(logs.log("orders/groups")))
        {
            groups.put(new GroupKeys("billing").owner(1), bytes("a consumer of the original")).get();
        }
        appender = AtomicAppender.open(logs, "appender").get();
        topics.create("invoices", 1, appender.targetOptions(DEFAULTS)).get();
        assertTrue(appendTo("invoices").get());
    }

    private static CompletableFuture<Boolean> appendTo(final String topic) throws Exception
    {
        return appender.append(new AtomicBatch().add(topic + "/0",
            topics.open(topic).get().producer(Codec.utf8()).encode("key", "invoice", Map.of()).command()));
    }

    @AfterAll
    static void stop()
    {
        cluster.close();
    }

    private static byte[] bytes(final String text)
    {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static String expect(final int exitCode, final String command, final String... texts)
    {
        final Run run = Processes.synod((command + " --timeout 100s --members " + cluster.members() +
            (command.contains("--keys") ? "" : " --keys " + keys)).split(" "));
        final String output = (run.out() + run.err()).replaceAll(" +", " ");
        assertTrue(run.exitCode() == exitCode && Stream.of(texts).allMatch(output::contains), command + ": " + run);
        return output;
    }

    private static void assertFails(final CompletableFuture<?> request, final String text)
    {
        final String message = assertThrows(ExecutionException.class, request::get).getCause().getMessage();
        assertTrue(message.contains(text), message);
    }

    private static List<String> names(final String prefix)
    {
        return logs.list(prefix).join().stream().map(LogInfo::name).toList();
    }

    private static LogInfo info(final String name)
    {
        return logs.find(name).join().orElseThrow();
    }

    private static Path fileOf(final int member, final Object name)
    {
        return cluster.node(member).setup().dataDirectory().resolve("logs/" + name);
    }

    /** Uploads the start of {@link #hello}. */
    private static ImportSource upload(final String name, final int length) throws Exception
    {
        final LogInfo upload = logs.create(ImportSource.uploadName(name), ImportSource.uploadOptions(DEFAULTS)).get();
        logs.log(upload.name()).append(Arrays.copyOf(hello, length)).get();
        Processes.await("the upload has all replicas", () -> info(upload.name()).replicas().size() == 3);
        return new ImportSource(upload.id(), hello.length, Restore.ALL);
    }

    @Test
    void aLogKeepsItsSequencesTimesAndOptions() throws Exception
    {
        final List<String> original = expect(0, "tail --log audit").lines().toList();

        expect(0, "log restore " + backup + " audit --as fixed --through 2", "through sequence 2", "--retain-all");
        assertEquals(original.subList(0, 2), expect(0, "tail --log fixed").lines().toList());
        assertEquals(AUDIT, info("fixed").options());
        assertEquals(List.of("fixed"), names("fixed"));
        assertEquals(3, logs.log("fixed").append(bytes("three")).get());

        expect(1, "log restore " + backup + " audit", "exists already");
        logs.drop("audit").get();
        expect(0, "log restore " + backup + " audit --retain-all");
        assertEquals(original, expect(0, "tail --log audit").lines().toList());
        assertEquals(AUDIT.withoutRetentionAge(), info("audit").options());
    }

    @Test
    void aRestoredStoreCanBeBackedUpAndRestoredAgain() throws Exception
    {
        expect(0, "log restore " + backup + " store --as second");
        expect(0, "backup " + backup + "-second --log second");
        expect(0, "log restore " + backup + "-second second --as third");

        try (Store store = Store.on(logs.log("third")))
        {
            assertEquals("snapshot", store.get("before").get().orElseThrow().text());
            assertEquals("log", store.get("after").get().orElseThrow().text());
        }
    }

    @Test
    void groupsContinueInATopicThatIsRestoredWithRightsForItsNameOnly() throws Exception
    {
        final Path tenant = directory.resolve("tenant.keys");
        assertEquals(0, Processes.synod("keys", "client", "tenant", "--from", keys.toString(), "--may",
            "administer,append,read", "--logs", "copy/", tenant.toString()).exitCode());
        expect(2, "topic restore " + backup + " orders --as other --keys " + tenant);

        expect(0, "topic restore " + backup + " orders --as copy --keys " + tenant, "2 partitions");
        assertEquals(List.of("copy/0", "copy/1", "copy/groups"), names("copy/"));
        try (Store groups = Store.on(logs.log("copy/groups")))
        {
            assertTrue(groups.get(new GroupKeys("billing").owner(1)).get().isEmpty(), "the original's owner remains");
        }
        expect(0, "group show copy billing", "consumers: 0; lag: 1");
        expect(0, "topic consume copy --group billing --limit 1", "unread");
        expect(1, "topic restore " + backup + " orders --as copy", "exists already");
        assertEquals(3, names("copy/").size());
    }

    @Test
    void aPartitionBecomesAPlainLogOrReturnsToItsTopic() throws Exception
    {
        final String records = expect(0, "tail --log orders/0");
        expect(0, "log restore " + backup + " orders/0 --as plain/0");
        assertEquals(DEFAULTS, info("plain/0").options());

        logs.drop("orders/0").get();
        logs.create("orders/0.restoring", ImportSource.uploadOptions(DEFAULTS)).get();
        assertFails(topics.repair("orders"), "synod log restore");
        expect(0, "log restore " + backup + " orders/0", "--to-unread");
        assertEquals(2, topics.open("orders").get().partitions());
        assertEquals(records, expect(0, "tail --log orders/0"));
    }

    @Test
    void anInterruptedRestoreOfATopicBlocksClientsAndCanBeRepeated() throws Exception
    {
        final LogInfo marker =
            logs.create("half/0.restoring", TopicLogs.withTopicId(ImportSource.uploadOptions(DEFAULTS), 0)).get();
        assertFails(topics.create("half", 2), "half");
        logs.create("half/1", TopicLogs.withTopicId(TopicLogs.firstOptions(DEFAULTS, 2), marker.id())).get();
        assertFails(topics.open("half"), "lacks the logs half/0");
        assertFails(topics.repair("half"), "synod topic restore");

        expect(0, "topic restore " + backup + " orders --as half", "of an interrupted restore");
        assertEquals(List.of("half/0", "half/1", "half/groups"), names("half/"));
        expect(0, "group show half billing", "lag: 1");
    }

    @Test
    void aCopyOfAnAppendersTargetIsReadableAndRejectsTheAppender() throws Exception
    {
        expect(0, "topic restore " + backup + " invoices --as detached");

        expect(0, "topic consume detached --limit 1", "key invoice");
        assertFails(appendTo("detached"), "nothing was appended");
        assertTrue(appendTo("invoices").get());
    }

    @Test
    void whatCannotBeRestoredIsExplained()
    {
        expect(2, "log restore " + backup + " appender --as no", "separate cluster");
        expect(2, "log restore " + backup + " orders --as no", "synod topic restore");
        expect(2, "topic restore " + backup + " audit --as no", "synod log restore");
        expect(2, "log restore " + backup + " audit --as no --through 4", "must be from 1 to 3");
        expect(2, "log restore " + backup + "/0.synod audit --as no", "has no named logs");
        expect(2, "log restore " + backup + " audit --as " + "n".repeat(191), "at most 190");
        assertEquals(List.of(), names("n"));
    }

    @Test
    void foundersFailTheCreationInsteadOfStartingAnEmptyLog() throws Exception
    {
        final ImportSource source = upload("failed", hello.length);
        final int id = source.uploadId();

        assertFails(logs.create("failed-elsewhere", source.addTo(DEFAULTS)), "does not exist");
        assertFails(logs.create("failed", new ImportSource(id - 1, hello.length, 1).addTo(DEFAULTS)), "does not exist");
        assertFails(logs.create("failed", new ImportSource(id, hello.length - 1, 1).addTo(DEFAULTS)), "truncated");
        assertFails(logs.create("failed", new ImportSource(id, 1L << 56, 1).addTo(DEFAULTS)), "free some space");
        assertFails(logs.create("failed", source.addTo(Messaging.options("atomic-appender"))), "sends messages");
        assertEquals(List.of("failed.restoring"), names("failed"));
    }

    @Test
    void aRestoreStartsOverWhenAFounderStops() throws Exception
    {
        final CompletableFuture<LogInfo> creation = logs.create("slow", upload("slow", 100).addTo(DEFAULTS));
        final Path staging = fileOf(2, "restoring");
        Processes.await("member 2 is reading the upload", () -> Files.exists(staging));
        final int firstId = info("slow").id();

        cluster.stop(2);
        try
        {
            logs.log("slow.restoring").append(Arrays.copyOfRange(hello, 100, hello.length)).get();
            assertNotEquals(firstId, creation.get().id());
            // What a crash would have left.
            Files.createDirectories(staging.resolve("logs/" + firstId));
        }
        finally
        {
            cluster.restart(2);
        }
        assertFalse(Files.exists(staging));
        Processes.await("all logs have their replicas", () -> info("slow").replicas().size() == 3 &&
            logs.list("").join().stream().allMatch(log -> log.state() == LogInfo.State.LIVE));
        expect(0, "tail --log slow", "hello");
        Processes.await("the first attempt is deleted",
            () -> IntStream.range(0, 3).noneMatch(member -> Files.exists(fileOf(member, firstId))));
    }

    @Test
    void aFounderThatWaitsForAnotherIsDeletedWithItsLog() throws Exception
    {
        final ImportSource whole = upload("waiting", hello.length);
        final CompletableFuture<LogInfo> blocker =
            logs.create("blocker", upload("blocker", 100).addTo(DEFAULTS.withReplicas(1).withLeader(2)));
        Processes.await("member 2 is busy", () -> Files.exists(fileOf(2, "restoring")));
        final CompletableFuture<LogInfo> waiting = logs.create("waiting", whole.addTo(DEFAULTS));
        Processes.await("member 0 has written its replica",
            () -> logs.find("waiting").join().filter(log -> Files.exists(fileOf(0, log.id()))).isPresent());
        final Path replica = fileOf(0, info("waiting").id());

        logs.drop("waiting").get();
        logs.drop("blocker").get();
        assertFails(waiting, "waiting");
        assertFails(blocker, "blocker");
        Processes.await("nothing is left", () -> !Files.exists(replica) && !Files.exists(fileOf(2, "restoring")));
    }

    @Test
    void recordsPastTheirAgeAreRestoredOnlyOnRequest() throws Exception
    {
        Processes.await("the backup is older than the retention age", () -> System.currentTimeMillis() > expiredMs);

        expect(2, "log restore " + backup + " brief --as old", "past its retention age", "--retain-all");
        assertEquals(List.of(), names("old"));
        expect(0, "log restore " + backup + " brief --as old --allow-expiry");
        expect(0, "log restore " + backup + " brief --as kept --retain-all");

        final Path data = directory.resolve("expired");
        final Run run =
            Processes.synod("restore", backup, "--id", "0", "--members", cluster.members(), "--dir", data.toString());
        assertTrue(run.exitCode() == 2 && run.err().contains("'brief' has records") && !Files.exists(data), run.err());
    }
}
