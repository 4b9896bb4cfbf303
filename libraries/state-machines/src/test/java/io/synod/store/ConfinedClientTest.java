// SPDX-License-Identifier: Apache-2.0
package io.synod.store;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.OrderedLog;
import io.synod.Start;
import io.synod.machines.MachineLog;
import io.synod.machines.StateMachines;
import io.synod.node.ClientConfig;
import io.synod.node.NodeSetup;
import io.synod.node.SynodClient;
import io.synod.node.SynodNode;
import io.synod.processes.FreePorts;
import io.synod.protocol.ConfigException;
import io.synod.recipes.EtcdLock;
import io.synod.recipes.HeldLock;
import io.synod.transport.keys.KeyFile;
import io.synod.transport.keys.Keys;
import io.synod.transport.keys.Party;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A client whose keys let it use only what begins with a prefix. */
@Timeout(value = 1, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ConfinedClientTest
{
    private static final byte[] VALUE = "1".getBytes(StandardCharsets.US_ASCII);

    @TempDir
    private Path directory;

    private String write(final String name, final Keys keys)
    {
        final Path file = directory.resolve(name);
        KeyFile.write(file, keys);
        return file.toString();
    }

    private static <T> T of(final CompletableFuture<T> future) throws Exception
    {
        return future.get(20, TimeUnit.SECONDS);
    }

    private static void assertRefused(final CompletableFuture<?> future)
    {
        Throwable why = assertThrows(ExecutionException.class, () -> of(future)).getCause();
        why = why instanceof CompletionException ? why.getCause() : why;
        assertEquals(Refusal.NO_RIGHT, ((StoreException)why).refusal());
        assertTrue(why.getMessage().matches(".*('billing/'|belongs to another client).*"), why.getMessage());
    }

    @Test
    void usesItsOwnKeysAlone() throws Exception
    {
        final String members = FreePorts.members(1);
        final Keys cluster = Keys.create();
        final NodeSetup open =
            SynodNode.builder(0, members, directory.resolve("0")).option("segmentLength", "4m").setup();
        final ClientConfig config = SynodClient.builder(members).config();
        final String keys = write("billing.keys",
            cluster.forClient(Party.client("billing", Party.Right.parse("append,read"), "billing/")));
        try (SynodNode node = SynodNode.builder(open).option("keys", write("cluster.keys", cluster))
                .stateMachine(new StateMachines().add("store", new StoreMachine())).start();
            SynodClient client = config.withTransport(config.transport().withKeys(keys)).connect();
            Store all = Store.on(MachineLog.of(node, "store")); Store store = Store.on(MachineLog.of(client, "store")))
        {
            of(all.put("secret", VALUE));
            useOwnKeys(store);
            assertIsKeptFromOthers(store);
            final long lease = of(all.leaseTable().grant(0, Duration.ofSeconds(60)));
            assertRefused(store.leaseTable().end(lease));
            assertRefused(store.leaseTable().renew(lease));
            assertRefused(store.commit(Txn.of(Op.put("billing/c", VALUE).withLease(lease))));
            of(all.commit(Txn.of(Op.put("secret", VALUE).withLease(lease))));
            assertRefused(store.leaseTable().end(lease));
            assertRefused(store.leaseTable().status(lease));
            assertEquals(1, of(all.read(Op.list(KeyRange.all()), io.synod.Consistency.LINEARIZABLE)).count());
            assertIsKeptFromTheLog(client);
            assertCannotReadByAppending(config.withTransport(config.transport().withKeys(
                write("sensor.keys", cluster.forClient(Party.client("sensor", Party.Right.parse("append"), ""))))));
        }
    }

    private static void assertCannotReadByAppending(final ClientConfig config) throws Exception
    {
        try (SynodClient client = config.connect(); Store store = Store.on(MachineLog.of(client, "store")))
        {
            of(store.put("temperature", VALUE));
            of(store.delete("temperature"));
            assertEquals(Refusal.NO_RIGHT, Futures.refusalOf(assertThrows(ExecutionException.class,
                () -> of(store.commit(Txn.of(Op.list(KeyRange.all()))))).getCause()));
        }
    }

    private static void useOwnKeys(final Store store) throws Exception
    {
        final CompletableFuture<List<Change>> told = new CompletableFuture<>();
        of(store.watch(KeyRange.prefix("billing/"), 0, told::complete).started());
        of(store.put("billing/a", VALUE));
        assertEquals("billing/a", of(told).get(0).key());
        assertEquals("1", of(store.get("billing/a")).orElseThrow().text());
        try (HeldLock lock = EtcdLock.of(store, "billing/nightly").acquire())
        {
            assertTrue(lock.isHeld());
        }
        final long lease = of(store.leaseTable().grant(0, Duration.ofSeconds(60)));
        of(store.commit(Txn.of(Op.put("billing/b", VALUE).withLease(lease))));
        assertEquals(1, of(store.leaseTable().status(lease)).keys().size());
        of(store.leaseTable().end(lease));
        of(store.delete("billing/a"));
    }

    private static void assertIsKeptFromOthers(final Store store)
    {
        final Op other = Op.get("secret");
        assertRefused(store.put("secret", VALUE));
        assertRefused(store.get("secret"));
        assertRefused(store.commit(Txn.when(Condition.exists("billing/a")).then(other)));
        assertRefused(store.commit(Txn.when(Condition.exists("billing/a")).otherwise(other)));
        assertRefused(store.commit(Txn.when(Condition.exists("secret"))));
        assertRefused(store.commit(Txn.of(Txn.of(Op.add("secret", 1)))));
        assertRefused(store.commit(Txn.of(Op.delete(KeyRange.all()))));
        assertRefused(store.commit(Txn.of(Op.list(KeyRange.startingAt("billing/".getBytes(StandardCharsets.UTF_8))))));
        assertRefused(store.watch(KeyRange.all(), 0, changes -> {}).end());
        assertRefused(store.compact(1));
    }

    private static void assertIsKeptFromTheLog(final OrderedLog log)
    {
        assertThrows(ConfigException.class, log::newAppender);
        final ConfigException refusal = assertThrows(ConfigException.class,
            () -> log.subscribe(Start.beginning(), (sequence, timeNs, session, buffer, offset, length) -> {}));
        assertTrue(refusal.getMessage().contains("with the prefix 'billing/', not the log"), refusal::getMessage);
    }
}
