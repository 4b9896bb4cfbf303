// SPDX-License-Identifier: Apache-2.0
package io.synod.store;

import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.Consistency;
import io.synod.OrderedLog;
import io.synod.journal.Durability;
import io.synod.node.ClientConfig;
import io.synod.node.SynodClient;
import io.synod.node.SynodNode;
import io.synod.processes.FreePorts;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A program with a store on a running node. */
@Timeout(value = 2, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("slow")
class StoreTest
{
    @TempDir
    private Path directory;
    private String members;
    private SynodNode node;
    private Store store;

    @BeforeEach
    void start() throws Exception
    {
        members = FreePorts.members(1);
        node = SynodNode.builder(0, members, directory.resolve("member")).durability(Durability.WRITTEN)
            .stateMachine(new StoreMachine()).start();
        store = Store.on(node);
    }

    @AfterEach
    void stop()
    {
        store.close();
        node.close();
    }

    private static byte[] bytes(final String text)
    {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static <T> T of(final CompletableFuture<T> future) throws Exception
    {
        return future.get(30, TimeUnit.SECONDS);
    }

    private static StoreException refusalOf(final CompletableFuture<?> future)
    {
        return (StoreException)assertThrows(ExecutionException.class, () -> of(future)).getCause();
    }

    private static long threadsNamed(final String name)
    {
        return Thread.getAllStackTraces().keySet().stream().filter(thread -> name.equals(thread.getName())).count();
    }

    /** For commands, their answers, queries, watches, leases and administration together. */
    @Test
    void aProgramHasOneConnectionAndOneThreadThatPollsIt() throws Exception
    {
        final ClientConfig config = SynodClient.builder(members).config();
        // The node has one too, once a test has asked for something there.
        final long pollersBefore = threadsNamed("synod-client");
        final long sendersBefore = threadsNamed("synod-sender");
        try (SynodClient client = config.connect(); Store remote = Store.on(client))
        {
            of(client.append(new byte[1]));
            of(remote.put("a", bytes("1")));
            of(remote.commitWithoutResult(Txn.of(Op.put("a", bytes("2")))));
            assertEquals("2", of(remote.get("a")).orElseThrow().text());
            of(remote.watch(KeyRange.of("a"), 0, changes -> {}).started());
            of(remote.sharedLease());

            assertEquals(1, client.admin().status(Duration.ofSeconds(30)).get(0).status().connections);
            assertEquals(pollersBefore + 1, threadsNamed("synod-client"));
            assertTrue(threadsNamed("synod-sender") <= sendersBefore, "nobody has to wait for room");
        }
    }

    @Test
    void watchesAndLeasesWaitForRoomOnAnotherThreadThanTheirs() throws Exception
    {
        final Set<String> waiting = ConcurrentHashMap.newKeySet();
        try (SynodClient client = SynodClient.builder(members).connect();
            Store full = Store.on((OrderedLog)Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[]{OrderedLog.class}, (proxy, method, arguments) ->
                {
                    if (method.getName().endsWith("Async"))
                    {
                        return CompletableFuture.failedFuture(new RejectedExecutionException("no room"));
                    }
                    waiting.add(Thread.currentThread().getName());
                    return method.invoke(client, arguments);
                })))
        {
            final CompletableFuture<Object> changed = new CompletableFuture<>();
            full.watch(KeyRange.of("a"), of(store.put("a", bytes("1"))), changed::complete);

            of(changed);
            assertTrue(of(full.sharedLease()).isHeld());
        }
        assertEquals(Set.of("synod-sender"), waiting);
    }

    @Test
    void keysAreSetReadAndDeleted() throws Exception
    {
        assertEquals(2, of(store.put("a", bytes("1"))));
        final long second = of(store.put("a", bytes("2")));
        assertEquals("2", of(store.get("a")).orElseThrow().text());
        assertEquals(2, of(store.get("a")).orElseThrow().version());
        assertEquals("1", of(store.read(Op.get("a").atRevision(second - 1), Consistency.LINEARIZABLE))
            .keys().get(0).text());
        assertTrue(of(store.delete("a")));
        assertFalse(of(store.delete("a")));
        assertTrue(of(store.get("a")).isEmpty());
    }

    @Test
    void transactionsDoAllOrNothing() throws Exception
    {
        final Txn become = Txn.when(Condition.isMissing("leader")).then(Op.put("leader", bytes("me")))
            .otherwise(Op.get("leader"));
        assertTrue(of(store.commit(become)).succeeded());
        final TxnResult second = of(store.commit(become));
        assertFalse(second.succeeded());
        assertEquals("me", second.results().get(0).key().orElseThrow().text());
        assertEquals(Refusal.NO_LEASE, refusalOf(store.commit(
            Txn.of(Op.put("x", bytes("1")), Op.put("y", bytes("1")).withLease(77)))).refusal());
        assertTrue(of(store.get("x")).isEmpty(), "nothing of it was done");
        assertEquals("12", of(store.commit(Txn.of(Op.add("n", 5), Op.add("n", 7)))).results().get(1).key()
            .orElseThrow().text());
    }

    @Test
    void whatFollowsSeesATransactionThatNobodyWaitedFor() throws Exception
    {
        for (int i = 0; i < 100; i++)
        {
            final byte[] value = bytes(Integer.toString(i));
            of(store.commitWithoutResult(Txn.of(Op.put("a", value))));
            assertArrayEquals(value, of(store.get("a")).orElseThrow().value());
        }
        of(store.commitWithoutResult(Txn.of(Op.put("refused", bytes("")).withLease(77))));
        assertTrue(of(store.get("refused")).isEmpty());
    }

    @Test
    void longListsAreOfOneRevision() throws Exception
    {
        final List<CompletableFuture<?>> puts = new ArrayList<>();
        for (int i = 0; i < 5000; i++)
        {
            puts.add(store.put(String.format("key%04d", i), new byte[20]));
        }
        for (final CompletableFuture<?> put : puts)
        {
            of(put);
        }
        final CompletableFuture<List<KeyValue>> all = store.list(KeyRange.prefix("key"));
        for (int i = 0; i < 1000; i++)
        {
            puts.add(store.delete("key4" + String.format("%03d", i)));
        }
        // Some may be deleted before the query is answered: then the first ones, if all is of one revision.
        final List<String> found = of(all).stream().map(KeyValue::key).toList();
        final List<String> expected = new ArrayList<>();
        for (int i = 0; i < 5000; i++)
        {
            if (i < 4000 || i >= 9000 - found.size())
            {
                expected.add(String.format("key%04d", i));
            }
        }
        assertEquals(expected, found);
        final ReadResult some = of(store.read(Op.list(KeyRange.all()).first(3000), Consistency.LOCAL));
        assertEquals(3000, some.keys().size());
        assertTrue(some.hasMore());
        of(CompletableFuture.allOf(puts.toArray(CompletableFuture<?>[]::new)));
        assertEquals(4000,
            of(store.read(Op.list(KeyRange.all()).onlyCount(), Consistency.LINEARIZABLE)).count());
    }

    @Test
    void watchesTellEachChangeOnce() throws Exception
    {
        final BlockingQueue<String> told = new LinkedBlockingQueue<>();
        final long revision = of(store.put("a/1", bytes("x")));
        try (Watch old = store.watch(KeyRange.prefix("a/"), revision, changes -> told.add("old " + changes));
            Watch now = store.watch(KeyRange.prefix("a/"), 0, changes -> told.add("new " + changes)))
        {
            assertEquals("old [a/1=x (revision 2)]", told.poll(20, TimeUnit.SECONDS));
            assertEquals(revision, of(old.started()));
            assertEquals(revision + 1, of(now.started()));
            of(store.put("b", bytes("not watched")));
            of(store.commit(Txn.of(Op.put("a/2", bytes("y")), Op.delete("a/1"))));
            final List<String> both = new ArrayList<>(List.of(told.poll(20, TimeUnit.SECONDS), told.poll(20,
                TimeUnit.SECONDS)));
            both.sort(null);
            assertEquals(List.of("new [a/2=y (revision 4), a/1 deleted (revision 4)]",
                "old [a/2=y (revision 4), a/1 deleted (revision 4)]"), both);
        }
        // More than is kept for watches that are almost up to date.
        for (int i = 0; i < 5; i++)
        {
            of(store.put("long", new byte[Store.MAX_VALUE_LENGTH]));
        }
        of(store.compact(of(store.put("long", new byte[0]))));
        final Watch late = store.watch(KeyRange.all(), 2, changes -> told.add("late"));
        assertEquals(Refusal.COMPACTED, refusalOf(late.end()).refusal());
        assertTrue(told.isEmpty());
    }

    @Test
    void aCompactionEndsNoWatchThatIsUpToDate() throws Exception
    {
        final BlockingQueue<String> told = new LinkedBlockingQueue<>();
        try (Watch quiet = store.watch(KeyRange.of("quiet"), 0, changes -> told.add(changes.toString())))
        {
            final long next = of(quiet.started());
            try (Watch begun = store.watch(KeyRange.of("quiet"), next, changes -> told.add(changes.toString())))
            {
                // The member holds back its answers: there is nothing for them.
                for (int i = 0; i < 20; i++)
                {
                    of(store.put("busy", bytes("")));
                    of(store.compact(of(store.put("busy", bytes("")))));
                }
                final long last = of(store.put("quiet", bytes("x")));
                for (int i = 0; i < 2; i++)
                {
                    assertEquals("[quiet=x (revision " + last + ")]", told.poll(20, TimeUnit.SECONDS));
                }
                assertFalse(quiet.end().isDone() || begun.end().isDone());
            }
        }
    }

    @Test
    void aCallbackOfTheLeaseMayAskForItAgain() throws Exception
    {
        final HeldLease again = of(store.sharedLease().thenApply(lease -> store.sharedLease().join()));
        assertTrue(again.isHeld());
    }

    @Test
    void keysNeedNotBeText() throws Exception
    {
        // No UTF-8 has these bytes.
        final byte[] first = {(byte)0xff, 0};
        final byte[] second = {(byte)0xff, 1};
        of(store.put(first, bytes("a")));
        of(store.put(second, bytes("b"), of(store.sharedLease())));
        assertEquals("a", of(store.get(first)).orElseThrow().text());
        assertEquals("b", of(store.get(second)).orElseThrow().text());
        assertTrue(of(store.delete(first)));
        assertFalse(of(store.delete(first)));
        assertEquals(1, of(store.delete(KeyRange.startingAt(new byte[]{(byte)0xff}))));
        assertTrue(of(store.get(second)).isEmpty());
    }

    /** Puts the key with a new lease, and waits for longer than that lease lives if nobody renews it. */
    private HeldLease outliveLease(final Duration ttl) throws Exception
    {
        final HeldLease lease = of(store.newLease(ttl));
        of(store.put("here", bytes("me"), lease));
        of(lease.lost().copy().completeOnTimeout(null, ttl.toSeconds() + 1, TimeUnit.SECONDS));
        return lease;
    }

    @Test
    void keysEndWithTheirLease() throws Exception
    {
        // A stall of a second rightly ends the short lease. Without renewals, the long one ends too.
        final HeldLease brief = outliveLease(Duration.ofSeconds(2));
        final HeldLease lease = brief.isHeld() ? brief : outliveLease(Duration.ofSeconds(15));
        assertTrue(lease.isHeld());
        assertEquals(lease.id(), of(store.get("here")).orElseThrow().lease());
        final CompletableFuture<Void> deleted = new CompletableFuture<>();
        store.watch(KeyRange.of("here"), 0, changes -> deleted.complete(null)).started().get(20, TimeUnit.SECONDS);
        lease.close();
        assertFalse(lease.isHeld());
        of(deleted);
    }

    @Test
    void aWatchTellsOldValuesThatFillAnAnswerByThemselves() throws Exception
    {
        final int[] lengths = {Store.MAX_VALUE_LENGTH, 600_000, 510_000, 530_000};
        of(store.put("long", new byte[lengths[0]]));
        of(store.put("long", new byte[lengths[1]]));
        // At one revision.
        of(store.commit(Txn.of(
            Op.put("long", new byte[lengths[2]]), Op.put("long", new byte[lengths[3]]), Op.delete("long"))));
        final BlockingQueue<Change> told = new LinkedBlockingQueue<>();
        try (Watch watch = store.watchWithOld(KeyRange.of("long"), 2, told::addAll))
        {
            of(watch.started());
            assertTrue(told.take().before().isEmpty(), "there was nothing before");
            for (final int before : lengths)
            {
                assertEquals(before, told.take().before().orElseThrow().value().length);
            }
        }
    }

    @Test
    void aLeaseTellsAllItsKeys() throws Exception
    {
        final HeldLease lease = of(store.newLease(Duration.ofSeconds(60)));
        final List<String> keys = new ArrayList<>();
        final List<CompletableFuture<?>> puts = new ArrayList<>();
        for (int i = 0; i < 600; i++)
        {
            keys.add(String.format("%03d", i) + "k".repeat(4000));
            puts.add(store.commit(Txn.of(Op.put(keys.get(i), new byte[0]).withLease(lease))));
        }
        for (final CompletableFuture<?> put : puts)
        {
            of(put);
        }
        assertEquals(keys, of(store.leaseTable().status(lease.id())).keys().stream()
            .map(key -> new String(key, StandardCharsets.UTF_8)).toList());
    }
}
