// SPDX-License-Identifier: Apache-2.0
package io.synod.transactions;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Phaser;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.LogInfo;
import io.synod.LogOptions;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.node.SynodClient;
import io.synod.store.Change;
import io.synod.store.KeyRange;
import io.synod.store.Refusal;
import io.synod.store.Store;
import io.synod.store.StoreException;
import io.synod.store.Watch;
import io.synod.store.WatchListener;
import io.synod.testing.LocalCluster;
import io.synod.testkit.Steady;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The store on real members, with the blocking API. */
@Tag("slow")
class PartitionedStoreClusterTest
{
    private static final long WAIT_SECONDS = 120;

    private static LocalCluster cluster;
    private static SynodClient client;

    @BeforeAll
    static void start() throws Exception
    {
        cluster = Steady.of(LocalCluster.builder(3)::option).namedLogs().start();
        client = cluster.newClient();
    }

    @AfterAll
    static void stop()
    {
        cluster.close();
    }

    private static <T> T await(final Future<T> future) throws Exception
    {
        return future.get(WAIT_SECONDS, TimeUnit.SECONDS);
    }

    private static PartitionedStore create(final String name, final String... splitKeys) throws Exception
    {
        return await(PartitionedStore.create(client.logs(), name, LogOptions.defaults(), splitKeys))
            .withTimeout(Duration.ofSeconds(WAIT_SECONDS));
    }

    private static boolean transfer(final PartitionedStore bank, final String from, final String to, final long amount)
    {
        return bank.transact(tx ->
        {
            final long source = tx.get(from).map(found -> Long.parseLong(found.text())).orElse(0L);
            final long target = tx.get(to).map(found -> Long.parseLong(found.text())).orElse(0L);
            if (source < amount)
            {
                return false;
            }
            tx.put(from, Long.toString(source - amount));
            tx.put(to, Long.toString(target + amount));
            return true;
        });
    }

    @Test
    void noTransferIsLostOrRepeatedWhileAMemberRestartsAndAPartitionSplits() throws Exception
    {
        final PartitionedStore bank = create("bank", "m");
        bank.transact(tx ->
        {
            tx.put("alice", "1000000");
            return null;
        });
        final AtomicBoolean isOver = new AtomicBoolean();
        final Semaphore moved = new Semaphore(0);
        final ExecutorService threads = Executors.newCachedThreadPool();
        try
        {
            final List<Future<Long>> counts = Stream.of("bob", "peggy", "zoe").map(to -> threads.submit(() ->
            {
                long count = 0;
                for (; count == 0 || !isOver.get(); count++)
                {
                    assertTrue(transfer(bank, "alice", to, 1));
                    moved.release();
                }
                return count;
            })).toList();
            awaitMore(moved);
            // A log may start on a majority only, and gain its last replica later.
            final long startNs = System.nanoTime();
            while (!await(client.logs().list("bank")).stream()
                .allMatch(log -> log.replicas().size() == 3 && log.state() == LogInfo.State.LIVE))
            {
                assertTrue(System.nanoTime() - startNs < TimeUnit.SECONDS.toNanos(WAIT_SECONDS), "too few replicas");
                awaitMore(moved);
            }
            cluster.stop(0);
            awaitMore(moved);
            cluster.restart(0);
            await(bank.split("x"));
            awaitMore(moved);
            assertEquals(1_000_000L, bank.<Long>readSnapshot(reads ->
                reads.stream(KeyRange.all()).mapToLong(account -> Long.parseLong(account.text())).sum()));
            isOver.set(true);
            final long[] paid = {await(counts.get(0)), await(counts.get(1)), await(counts.get(2))};
            assertEquals(List.of(1_000_000 - LongStream.of(paid).sum(), paid[0], paid[1], paid[2]),
                await(PartitionedStore.open(cluster.node(1).logs(), "bank")).transact(tx -> tx.list(KeyRange.all()))
                    .stream().map(account -> Long.parseLong(account.text())).toList());
        }
        finally
        {
            threads.shutdownNow();
        }
    }

    @Test
    void aSnapshotPagesThroughKeysThatItsOwnFunctionDeletes() throws Exception
    {
        final PartitionedStore store = create("paged", "k/1500");
        store.transact(tx ->
        {
            IntStream.range(1_000, 2_300).forEach(i -> tx.add("k/" + i, i));
            return null;
        });
        final TransactionReads leaked = store.readSnapshot(reads ->
        {
            assertEquals(List.of(), store.transact(tx ->
            {
                tx.delete(KeyRange.prefix("k/"));
                return tx.listReverse(KeyRange.all(), 1);
            }));
            assertEquals(IntStream.range(1_000, 2_300).mapToObj(Integer::toString).toList(),
                reads.stream(KeyRange.all()).map(found -> found.text()).toList());
            assertEquals("k/1499", reads.listReverse(KeyRange.all().before("k/1500"), 1).get(0).key());
            return reads;
        });
        assertEquals(Reason.MISUSE, assertThrows(SynodException.class, () -> leaked.get("k")).reason());
        assertEquals(List.of(), store.readSnapshot(reads -> reads.list(KeyRange.all())));
        assertEquals(Reason.INTERRUPTED, assertThrows(TransactionAbortedException.class, () ->
            store.readSnapshot(reads ->
            {
                Thread.currentThread().interrupt();
                return reads.get("k");
            })).reason());
        assertTrue(Thread.interrupted());
    }

    private static void awaitMore(final Semaphore moved) throws InterruptedException
    {
        moved.drainPermits();
        assertTrue(moved.tryAcquire(20, WAIT_SECONDS, TimeUnit.SECONDS));
    }

    @Test
    void aPartitionCanBeWatchedUntilItSplitsButNotWrittenDirectly() throws Exception
    {
        final PartitionedStore store = create("watched");
        final BlockingQueue<Object> events = new LinkedBlockingQueue<>();
        try (Store partition = Store.on(client.log("watched/partition-0")))
        {
            final long from = await(partition.status()).revision() + 1;
            final Watch watch = partition.watch(KeyRange.all(), from, new WatchListener()
            {
                @Override
                public void onChanges(final List<Change> changes)
                {
                    events.add(changes.get(0).key());
                }

                @Override
                public void onEnd(final Throwable failure)
                {
                    events.add(((StoreException)failure).refusal());
                }
            });
            final byte[] longest = new byte[PartitionedStore.MAX_TRANSACTION_LENGTH - 9];
            store.transact(tx ->
            {
                tx.put("k", longest);
                return null;
            });
            assertEquals("k", events.poll(WAIT_SECONDS, TimeUnit.SECONDS));
            assertTrue(assertThrows(ExecutionException.class, () -> await(partition.put("k", new byte[0]))).getCause()
                .getMessage().contains("only with transact"));
            await(store.split("b"));
            assertEquals(Refusal.COMPACTED, events.poll(WAIT_SECONDS, TimeUnit.SECONDS));
            watch.close();
            assertArrayEquals(longest, store.transact(tx -> tx.get("k")).orElseThrow().value());
        }
        await(PartitionedStore.drop(client.logs(), "watched"));
        assertEquals(Reason.NO_SUCH_LOG, SynodException.failureOf(assertThrows(ExecutionException.class,
            () -> await(PartitionedStore.open(client.logs(), "watched")))).orElseThrow().reason());
    }

    @Test
    void createCompletesAStoreButNeverRecreatesAPartition() throws Exception
    {
        create("gaps", "h");
        assertEquals(3, await(create("gaps", "h", "p").partitions(Duration.ofSeconds(WAIT_SECONDS))).size());
        for (final String log : List.of("gaps/partition-2", "gaps/partition-0"))
        {
            await(client.logs().drop(log));
            assertTrue(assertThrows(ExecutionException.class, () -> create("gaps", "h", "p")).getCause().getMessage()
                .contains("incomplete, because log " + log));
            assertEquals(Optional.empty(), await(client.logs().find(log)));
        }
        await(PartitionedStore.drop(client.logs(), "gaps"));
        assertEquals(List.of(), create("gaps").transact(tx -> tx.list(KeyRange.all())));
    }

    /** No callback returns before all have begun, and a client has only 64 threads for the callbacks of its logs. */
    @Test
    void manyCallbacksMayBlockInTransactions() throws Exception
    {
        final PartitionedStore store = create("callbacks");
        final CompletableFuture<Void> attached = new CompletableFuture<>();
        final Phaser begun = new Phaser(70);
        final CompletableFuture<?>[] all = IntStream.range(0, begun.getRegisteredParties()).mapToObj(i ->
            store.transactAsync(tx -> attached.thenCompose(due -> tx.get("k"))).thenApply(found ->
            {
                begun.arriveAndAwaitAdvance();
                return transfer(store, "from" + i, "to" + i, 0);
            })).toArray(CompletableFuture<?>[]::new);
        attached.complete(null);
        try
        {
            await(CompletableFuture.allOf(all));
        }
        finally
        {
            begun.forceTermination();
        }
    }

    @Test
    void interruptsErrorsAndMisuseEndATransactionCleanly() throws Exception
    {
        final PartitionedStore store = create("misused");
        assertEquals(Reason.INTERRUPTED, assertThrows(TransactionAbortedException.class, () -> store.transact(tx ->
        {
            tx.put("k", "");
            Thread.currentThread().interrupt();
            return tx.get("other");
        })).reason());
        assertTrue(Thread.interrupted());
        assertThrows(StackOverflowError.class, () -> store.transact(tx ->
        {
            tx.put("k", "");
            throw new StackOverflowError();
        }));
        assertEquals(Reason.MISUSE, assertThrows(TransactionAbortedException.class,
            () -> store.transact(tx -> transfer(store, "a", "b", 0))).reason());
        final Transaction leaked = store.transact(tx -> tx);
        assertEquals(Reason.MISUSE, assertThrows(SynodException.class, () -> leaked.put("k", "")).reason());
        assertThrows(IllegalArgumentException.class, () -> store.transact(tx -> tx.get("")));
        assertThrows(IllegalArgumentException.class, () -> store.withTimeout(Duration.ZERO));
        assertEquals(List.of(),
            store.withTimeout(Duration.ofSeconds(Long.MAX_VALUE)).transact(tx -> tx.list(KeyRange.all())));
    }
}
