// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

import io.synod.Codec;
import io.synod.ErrorPolicy;
import io.synod.LogOptions;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.messaging.AtomicAppender;
import io.synod.messaging.AtomicBatch;
import io.synod.node.SynodClient;
import io.synod.store.KeyRange;
import io.synod.testing.LocalCluster;
import io.synod.tools.Processes.Run;
import io.synod.topics.ConsumerOptions;
import io.synod.topics.EncodedRecord;
import io.synod.topics.NumberedProducer;
import io.synod.topics.Producer;
import io.synod.topics.ProducerRecord;
import io.synod.topics.Topic;
import io.synod.topics.TopicListener;
import io.synod.topics.Topics;
import io.synod.transactions.PartitionedStore;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Clients with grants at a real member. {@code RightsCheckTest} has every request that a client could forge. */
@Tag("slow")
@Tag("once")
final class LeastRightsTest
{
    @TempDir
    private static Path directory;
    private static LocalCluster cluster;
    private static SynodClient administrator;

    @BeforeAll
    static void start()
    {
        expect(0, "keys new " + keys("cluster"));
        cluster = LocalCluster.builder(1).namedLogs().option("keys", keys("cluster").toString()).start();
        administrator = cluster.newClient();
    }

    @AfterAll
    static void stop()
    {
        cluster.close();
    }

    private static Path keys(final String client)
    {
        return directory.resolve(client + ".keys");
    }

    private static String expect(final int exitCode, final String command, final String... texts)
    {
        final Run run = Processes.synod(command.split(" "));
        final String output = (run.out() + run.err()).replaceAll(" +", " ");
        assertTrue(run.exitCode() == exitCode && Stream.of(texts).allMatch(output::contains), command + ": " + run);
        return output;
    }

    private static String as(final String client, final int exitCode, final String command, final String... texts)
    {
        return expect(exitCode, command + " --members " + cluster.members() + " --keys " + keys(client), texts);
    }

    private static void issue(final String client, final String... grants)
    {
        expect(0, "keys client " + client + " --from " + keys("cluster") +
            Stream.of(grants).map(grant -> " --grant " + grant).collect(Collectors.joining()) + " " + keys(client));
    }

    private static SynodClient connect(final String client)
    {
        return SynodClient.builder(cluster.members()).keys(keys(client)).connect();
    }

    private static <T> T await(final CompletableFuture<T> future) throws Exception
    {
        return future.get(2, TimeUnit.MINUTES);
    }

    private static void assertRefused(final String text, final Executable use)
    {
        final Exception refusal = assertThrows(Exception.class, use);
        assertEquals(Reason.NOT_PERMITTED, SynodException.failureOf(refusal).orElseThrow().reason(), refusal::toString);
        assertTrue(refusal.getMessage().contains(text), refusal::getMessage);
    }

    @Test
    void aProducerAndAConsumerCanDoOnlyTheirOwnWork() throws Exception
    {
        final String produce = "topic produce orders --file " + Files.writeString(directory.resolve("lines"), "a\nb\n");
        as("cluster", 0, "topic create orders --partitions 2");
        issue("shop", "produce=orders");
        issue("bill", "consume=orders:bill");
        as("shop", 0, produce);
        as("cluster", 0, "topic consume orders --group billing --limit 1");

        as("bill", 0, "topic consume orders --group bill --limit 2 --since 1d", " a\n", " b\n");
        Processes.await("the consumer has left",
            () -> as("bill", 0, "group show orders bill").contains("consumers: 0; lag: 0"));
        as("bill", 0, "topic describe orders");
        as("bill", 0, "group reset orders bill --to-beginning", "lag: 2");
        as("bill", 0, "group delete orders bill");
        as("bill", 0, "topic consume orders --group bill --idle 100ms");

        final String other = "'synod keys client bill --grant consume=orders:billing ...'";
        as("bill", 2, "topic consume orders --group billing --limit 1", other);
        as("bill", 2, "group show orders billing", other);
        as("bill", 2, "group delete orders billing", other);
        as("bill", 2, "group list orders", "--grant read=orders/groups");
        as("bill", 2, produce, "--grant produce=orders");
        as("bill", 2, "topic alter orders --replicas 2", "--grant administer=orders/");
        as("bill", 2, "topic drop orders", "--grant administer=orders/0");
        as("shop", 2, "topic consume orders --limit 1", "--grant consume=orders");
        as("shop", 2, "group delete orders billing", "--grant consume=orders:GROUP");
        as("cluster", 0, "group show orders billing", "lag: 1");
        Processes.await("the status has the lag", () ->
            as("cluster", 0, "status --timeout 60s").contains("group billing"));
        assertFalse(as("bill", 0, "status --timeout 60s").contains("group billing"));
    }

    @Test
    void aSnapshotReadNeedsOnlyTheRightToRead() throws Exception
    {
        await(PartitionedStore.create(administrator.logs(), "bank", LogOptions.defaults(), "m")).transact(tx ->
        {
            Stream.of("a", "z").forEach(key -> tx.add(key, 1));
            return null;
        });
        issue("report", "read=bank/");
        try (SynodClient client = connect("report"))
        {
            final PartitionedStore bank = await(PartitionedStore.open(client.logs(), "bank"));
            assertEquals(2, bank.readSnapshot(reads -> reads.list(KeyRange.all())).size());
            assertRefused("append", () -> bank.transact(tx ->
            {
                tx.delete(KeyRange.all());
                return null;
            }));
        }
    }

    @Test
    void deadLettersNeedOnlyTheRightToProduceThem() throws Exception
    {
        final Topics topics = Topics.on(administrator.logs());
        await(await(topics.create("parcels", 1)).producer(Codec.utf8()).send("k", "heavy"));
        await(topics.create("parcels-failed", 1));
        issue("looker", "consume=parcels:g", "consume=parcels-failed");
        issue("sorter", "consume=parcels:g", "produce=parcels-failed");

        try (SynodClient client = connect("looker"); TopicListener listener = listenToParcels(client))
        {
            assertRefused("--grant produce=parcels-failed", () -> await(listener.completion()));
        }
        as("looker", 0, "group show parcels g", "lag: 1", "0 stopped 1 1 ", "cannot send the dead letter");

        try (SynodClient client = connect("sorter"); TopicListener listener = listenToParcels(client))
        {
            Processes.await("the dead letter is sent", () -> listener.status().deadLetters() == 1);
        }
        assertFalse(as("sorter", 0, "group show parcels g", "lag: 0", "overtaken\n0 0 1 0").contains("stopped"));
        as("looker", 0, "topic consume parcels-failed --limit 1", "heavy");
        as("sorter", 2, "topic consume parcels-failed --limit 1", "--grant consume=parcels-failed");
    }

    private static TopicListener listenToParcels(final SynodClient client) throws Exception
    {
        final Topics topics = Topics.on(client.logs());
        final ErrorPolicy policy = ErrorPolicy.deadLetter(await(topics.open("parcels-failed")));
        return await(topics.open("parcels")).listen(ConsumerOptions.group("g").withErrorPolicy(policy), Codec.utf8(),
            record -> Integer.parseInt(record.value()));
    }

    /** The leases outlast the test's patience, so each consumer must be able to end its own. */
    @Test
    void oneClientJoinsAndLeavesSeveralGroups() throws Exception
    {
        await(await(Topics.on(administrator.logs()).create("events", 1)).producer(Codec.utf8()).send("k", "v"));
        issue("both", "consume=events:a", "consume=events:b");
        try (SynodClient client = connect("both"))
        {
            final Topic topic = await(Topics.on(client.logs()).open("events"));
            for (final String group : List.of("b", "a"))
            {
                final CompletableFuture<String> value = new CompletableFuture<>();
                final TopicListener listener = topic.listen(ConsumerOptions.group(group).withLease(Duration.ofHours(1)),
                    Codec.utf8(), record -> value.complete(record.value()));
                try (listener)
                {
                    assertEquals("v", await(value));
                }
                Processes.await("the consumer has left",
                    () -> as("both", 0, "group show events " + group).contains("consumers: 0"));
            }
        }
    }

    @Test
    void eachPrefixHasItsOwnRights() throws Exception
    {
        final String append = "append --file " + Files.writeString(directory.resolve("line"), "a\n");
        for (final String name : List.of("in/a", "out/a", "secret"))
        {
            await(administrator.logs().create(name, LogOptions.defaults()));
        }
        // The last grant makes the credentials unusually long.
        issue("app", "read=in/", "append=out/", "administer=tmp/", "append=@default", "read=" + "x".repeat(200));

        as("app", 0, append);
        as("app", 0, append + " --log out/a");
        as("app", 0, "log create tmp/a");
        assertFalse(as("app", 0, "log list", "in/a", "out/a", "tmp/a").contains("secret"));
        as("app", 2, append + " --log in/a", "--grant append=in/a");
        as("app", 2, "tail --log out/a", "--grant read=out/a");
        as("app", 2, "tail", "--grant read=@default");
        as("app", 2, "log drop out/a", "--grant administer=out/a");
        as("app", 0, "log drop tmp/a");

        issue("archive", "administer,read=@default", "administer,read=out/");
        as("archive", 2, "backup " + directory.resolve("all"), "--grant administer=*");
        as("archive", 0, "backup --log out/a " + directory.resolve("one"));
    }

    @Test
    void anAppenderDoesNotPassACommandOnBeyondTheClientsGrants() throws Exception
    {
        final LogOptions target =
            await(AtomicAppender.open(administrator.logs(), "mover")).targetOptions(LogOptions.defaults());
        await(Topics.on(administrator.logs()).create("invoices", 1, target));
        await(administrator.logs().create("ledger", target));
        issue("mover", "append,read=mover", "produce=invoices", "consume=invoices", "read=ledger");
        try (SynodClient client = connect("mover"))
        {
            final AtomicAppender appender = await(AtomicAppender.open(client.logs(), "mover"));
            final EncodedRecord invoice =
                await(Topics.on(client.logs()).open("invoices")).producer(Codec.utf8()).encode("k", "v", Map.of());
            final AtomicBatch batch = new AtomicBatch().add(invoice.log(), invoice.command()).moveOffset("o", 0, 1);
            assertTrue(await(appender.append(batch)));

            assertRefused("--grant append,read=ledger",
                () -> await(appender.append(new AtomicBatch().add("ledger", new byte[1]).moveOffset("o", 1, 2))));
            assertEquals(1, await(appender.offset("o")));
        }
    }

    @Test
    void aNumberedProducerAndATransformNeedOnlyTheGrantsOfTheManual() throws Exception
    {
        final Topics all = Topics.on(administrator.logs());
        await(all.create("raw", 1));
        await(all.create("refined", 1,
            await(AtomicAppender.open(administrator.logs(), "refinery")).targetOptions(LogOptions.defaults())));
        issue("blind", "produce=raw");
        issue("importer", "produce=raw", "consume=raw");
        issue("refiner", "consume=raw:refiner", "append,read=refinery", "produce=refined", "consume=refined");
        final ProducerRecord<String> record = ProducerRecord.of("k", "v");
        try (SynodClient blind = connect("blind"); SynodClient importer = connect("importer");
            SynodClient refiner = connect("refiner"))
        {
            final Topic unreadable = await(Topics.on(blind.logs()).open("raw"));
            assertRefused("--grant consume=raw", () -> unreadable.openProducer("p", Codec.utf8()));
            await(unreadable.producer(Codec.utf8()).sendAll(List.of(record, record)));
            for (final boolean isNew : List.of(true, false))
            {
                try (NumberedProducer<String> producer =
                    await(Topics.on(importer.logs()).open("raw")).openProducer("p", Codec.utf8()))
                {
                    assertEquals(isNew, await(producer.send(1, record)).isPresent());
                }
            }
            final Producer<String> refined = await(Topics.on(refiner.logs()).open("refined")).producer(Codec.utf8());
            try (TopicListener listener = await(Topics.on(refiner.logs()).open("raw")).transform(
                ConsumerOptions.group("refiner"), Codec.utf8(), await(AtomicAppender.open(refiner.logs(), "refinery")),
                raw -> List.of(refined.encode(record.withValue("copy" + raw.sequence())))))
            {
                as("refiner", 0, "topic consume refined --limit 3", "copy3");
                assertTrue(listener.status().isHealthy());
            }
        }
    }

    @Test
    void theKeysCommandShowsAndRestrictsGrants()
    {
        final Path file = keys("other");
        final String client = "keys client c --from " + file + " " + keys("c");
        expect(0, "keys new " + file);
        expect(2, client, "either --may=RIGHTS or --grant=GRANT");
        expect(2, client + " --may read --grant read=a", "either --may=RIGHTS or --grant=GRANT");
        expect(2, client + " --grant read=a --logs b", "--logs and --prefix need --may");
        expect(0, "keys restrict c --grant consume=t:g --grant read=a " + file, "c at most consume=t:g read=a");
        expect(2, client + " --may append,read --logs t/", "restricted to consume=t:g read=a");
        expect(0, client + " --grant consume=t:g", "give it only to c");
        expect(0, "keys show " + keys("c"), "keys of c consume=t:g,");
    }
}
