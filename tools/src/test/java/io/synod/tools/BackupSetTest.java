// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.Codec;
import io.synod.CommandHandler;
import io.synod.LogInfo;
import io.synod.LogOptions;
import io.synod.LogPosition;
import io.synod.OrderedLog;
import io.synod.PositionException;
import io.synod.Start;
import io.synod.Subscription;
import io.synod.SynodException;
import io.synod.node.SynodClient;
import io.synod.node.SynodNode;
import io.synod.store.KeyRange;
import io.synod.testing.LocalCluster;
import io.synod.testkit.Steady;
import io.synod.tools.Processes.Run;
import io.synod.topics.ConsumerOptions;
import io.synod.topics.Topic;
import io.synod.topics.TopicConsumer;
import io.synod.topics.TopicRecord;
import io.synod.topics.Topics;
import io.synod.transactions.PartitionedStore;
import io.synod.transactions.Transaction;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Backs up a cluster with named logs under load, and restores it onto other members. */
@Tag("once")
@Tag("slow")
final class BackupSetTest
{
    private static final int ACCOUNTS = 8;
    private static final int CLIENTS = 3;
    private static final long OPENING_BALANCE = 1000;

    private final List<AutoCloseable> open = new ArrayList<>();
    @TempDir
    private Path directory;

    @AfterEach
    void close()
    {
        Collections.reverse(open);
        CloseHelper.closeAll(open);
    }

    private <T extends AutoCloseable> T keep(final T resource)
    {
        open.add(resource);
        return resource;
    }

    private static String synod(final int exitCode, final String words)
    {
        final Run run = Processes.synod(words.split(" "));
        assertEquals(exitCode, run.exitCode(), run.out() + run.err());
        return run.out() + run.err();
    }

    private static void assertHolds(final String text, final String part)
    {
        assertTrue(text.contains(part), text);
    }

    private static long balance(final Transaction tx, final int account)
    {
        return tx.get("a" + account).map(found -> Long.parseLong(found.text())).orElse(OPENING_BALANCE);
    }

    private static void transfer(final PartitionedStore bank, final int round)
    {
        final int from = round % ACCOUNTS;
        final int to = (round + 3) % ACCOUNTS;
        bank.transact(tx ->
        {
            tx.put("a" + from, Long.toString(balance(tx, from) - round));
            tx.put("a" + to, Long.toString(balance(tx, to) + round));
            tx.put("receipt/" + round, "");
            return null;
        });
    }

    private SynodClient restore(final Path backup, final String name, final int size)
    {
        final String members = String.join(",", Processes.addresses(size));
        for (int id = 0; id < size; id++)
        {
            assertHolds(synod(0, "restore " + backup + " --id " + id + " --dir " + directory.resolve(name + id) +
                " --members " + members + " --set segmentLength=4m"), "namedLogs=true");
        }
        for (int id = 0; id < size; id++)
        {
            keep(Steady.of(SynodNode.builder(id, members, directory.resolve(name + id))::option).namedLogs().start());
        }
        return keep(SynodClient.builder(members).connect());
    }

    @Test
    void aRestoredClusterHasAllLogsAndTheBankHasItsTotal() throws IOException, InterruptedException
    {
        final LocalCluster old = keep(Steady.of(LocalCluster.builder(3)::option).namedLogs().start());
        final SynodClient client = old.newClient();
        final Path all = directory.resolve("all.synod");
        final Path one = directory.resolve("one.synod");
        final String backUp = "backup --timeout 100s --members " + old.members() + " ";
        client.append(new byte[]{ 1 }).join();
        client.logs().create("empty", LogOptions.defaults()).join();
        client.logs().create("orders", LogOptions.defaults().withReplicas(1)).join();
        client.log("orders").append(new byte[]{ 2 }).join();
        backUpUnderLoad(client, PartitionedStore.create(client.logs(), "bank", LogOptions.defaults(), "a3", "a6").join()
            .withTimeout(Duration.ofSeconds(100)), () -> assertHolds(synod(0, backUp + all), "main log and 5 named"));

        assertHolds(synod(2, backUp + all), "already exists");
        assertHolds(synod(1, backUp + one + " --log order"), "there is no log or topic 'order'");
        synod(0, backUp + one + " --log empty");
        assertHolds(synod(0, backUp + one + " --log orders --replace"), ": 1 named log of");
        assertEquals(List.of(all, one), list(directory));
        old.close();

        final SynodClient restored = restore(all, "all", 4);
        final PartitionedStore bank =
            PartitionedStore.open(restored.logs(), "bank").join().withTimeout(Duration.ofSeconds(100));
        final int transfers = bank.transact(tx -> tx.list(KeyRange.prefix("receipt/")).size());
        // Each client appends to the main log after a transfer, and the log had one command before.
        final long reported = restored.append(new byte[1]).join() - 2;
        assertTrue(reported <= transfers && reported >= transfers - CLIENTS, reported + " of " + transfers);
        IntStream.range(0, ACCOUNTS).forEach(round -> transfer(bank, round));
        final long total = bank.transact(tx -> IntStream.range(0, ACCOUNTS).mapToLong(i -> balance(tx, i)).sum());
        assertEquals(ACCOUNTS * OPENING_BALANCE, total);
        assertEquals(2, restored.log("orders").append(new byte[1]).join());
        assertEquals(1, restored.log("empty").append(new byte[1]).join());
        assertTrue(restored.logs().create("new", LogOptions.defaults()).join().id() > 1_000_000);

        final SynodClient single = restore(one, "one", 1);
        assertEquals(List.of("orders"), single.logs().list("").join().stream().map(LogInfo::name).toList());
        assertEquals(2, single.log("orders").append(new byte[1]).join());
        assertEquals(1, single.append(new byte[1]).join());
        aSetWithAForeignFileIsRejected(all);
    }

    @Test
    void noReaderSkipsARecordAfterARestoreAndOpenHandlesSayWhatToDo() throws Exception
    {
        final String members = Processes.addresses(1).get(0);
        final SynodNode old = keep(SynodNode.builder(0, members, directory.resolve("old")).namedLogs().start());
        final SynodClient client = keep(SynodClient.builder(members).connect());
        final Topic before = Topics.on(client.logs()).create("t", 1).get();
        final Path backup = directory.resolve("t.synod");
        final List<TopicRecord<String>> read = new ArrayList<>();
        send(before, "a", "b");
        consume(before, read, 1);
        synod(0, "backup --timeout 100s --members " + members + " " + backup);
        send(before, "lost");
        consume(before, read, 3);
        final LogPosition kept = read.get(1).logPosition();
        final LogPosition lost = read.get(2).logPosition();
        old.close();

        assertHolds(synod(0, "recover --check " + directory.resolve("old")), "t/0: commands up to 3");
        assertHolds(synod(0, "restore " + backup + " --id 0 --members " + members + " --dir " +
            directory.resolve("new")), "consumers receive again");
        keep(SynodNode.builder(0, members, directory.resolve("new")).namedLogs().start());
        final Topic after = Topics.on(keep(SynodClient.builder(members).connect()).logs()).open("t").get();
        send(after, "c", "d");
        read.clear();
        consume(after, read, 3);
        assertEquals(List.of("b", "c", "d"), read.stream().map(TopicRecord::value).toList());

        assertEquals(3, firstSequence(handler -> after.partitionLog(0).subscribe(Start.position(kept), handler)));
        final PositionException stop = assertThrows(PositionException.class,
            () -> firstSequence(handler -> after.partitionLog(0).subscribe(Start.position(lost), handler)));
        assertEquals(3, firstSequence(handler -> after.partitionLog(0).subscribe(stop.resumeAt(), handler)));

        assertHolds(assertThrows(SynodException.class, before::groups).getMessage(), "Topics.open");
        assertHolds(assertThrows(Exception.class, () -> send(before, "e")).getMessage(), "Topics.open");
        send(Topics.on(client.logs()).open("t").get(), "e");
    }

    private static void send(final Topic topic, final String... values) throws Exception
    {
        for (final String value : values)
        {
            topic.producer(Codec.utf8()).send(null, value).get();
        }
    }

    private static void consume(final Topic topic, final List<TopicRecord<String>> read, final int total)
        throws InterruptedException
    {
        try (TopicConsumer consumer = topic.consumer(ConsumerOptions.group("g"), Codec.utf8(), read::add))
        {
            while (read.size() < total)
            {
                assertEquals(1, consumer.poll(1, Duration.ofSeconds(100)));
            }
        }
    }

    private static long firstSequence(final Function<CommandHandler, Subscription> subscribe)
        throws InterruptedException
    {
        final AtomicLong first = new AtomicLong();
        try (Subscription subscription =
            subscribe.apply((sequence, timeNs, sessionId, buffer, offset, length) -> first.set(sequence)))
        {
            assertEquals(1, subscription.poll(1, Duration.ofSeconds(100)));
        }
        return first.get();
    }

    private static void backUpUnderLoad(final OrderedLog main, final PartitionedStore bank, final Runnable backup)
    {
        final AtomicBoolean isOver = new AtomicBoolean();
        final AtomicInteger rounds = new AtomicInteger();
        final CompletableFuture<?>[] clients = Stream.generate(() -> CompletableFuture.runAsync(() ->
        {
            while (!isOver.get())
            {
                transfer(bank, rounds.incrementAndGet());
                main.appendAsync(new byte[1]).join();
            }
        }, task -> new Thread(task).start())).limit(CLIENTS).toArray(CompletableFuture<?>[]::new);
        try
        {
            Processes.await("money moves", () -> rounds.get() > 20);
            backup.run();
        }
        finally
        {
            isOver.set(true);
            CompletableFuture.allOf(clients).join();
        }
    }

    private void aSetWithAForeignFileIsRejected(final Path set) throws IOException
    {
        assertHolds(synod(0, "restore --check " + set), "is sound");
        Files.copy(set.resolve("2.synod"), set.resolve("3.synod"), StandardCopyOption.REPLACE_EXISTING);
        final Path refused = directory.resolve("refused");

        assertHolds(synod(1, "restore " + set + " --id 0 --members 0=127.0.0.1:20110 --dir " + refused),
            "3.synod belongs to another backup");
        assertFalse(Files.exists(refused));
    }

    private static List<Path> list(final Path parent) throws IOException
    {
        try (Stream<Path> files = Files.list(parent))
        {
            return files.sorted().toList();
        }
    }
}
