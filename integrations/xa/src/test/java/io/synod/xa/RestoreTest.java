// SPDX-License-Identifier: Apache-2.0
package io.synod.xa;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import java.util.logging.Logger;

import jakarta.transaction.RollbackException;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.CommandHandler;
import io.synod.LogOptions;
import io.synod.LogPosition;
import io.synod.OrderedLog;
import io.synod.PositionException;
import io.synod.Start;
import io.synod.Subscription;
import io.synod.node.SynodClient;
import io.synod.node.SynodNode;
import io.synod.store.KeyRange;
import io.synod.store.Store;
import io.synod.store.StoreMachine;
import io.synod.testkit.LoopbackPorts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** An application that stays open while its cluster is restored from a backup. */
@Tag("slow")
@Tag("once")
class RestoreTest
{
    private static final String CONSUMER = "billing";
    private static final LogOptions ONE_REPLICA = LogOptions.defaults().withReplicas(1);
    private static final Logger LOGGER = Logger.getLogger("io.synod.xa");

    private static Bank bank;
    @TempDir
    private Path directory;
    private final String members = "0=127.0.0.1:" + LoopbackPorts.find(1)[0];
    private final List<String> logged = new CopyOnWriteArrayList<>();
    private SynodNode node;
    private SynodClient client;
    private Store store;
    private SynodXa xa;
    private int account;

    @BeforeAll
    static void start() throws Exception
    {
        bank = Bank.forTest();
    }

    @AfterAll
    static void stop()
    {
        Optional.ofNullable(bank).ifPresent(Bank::close);
    }

    @BeforeEach
    void open() throws Exception
    {
        account = bank.open(1);
        startNode("original");
        client = SynodClient.builder(members).connect();
        LOGGER.setFilter(record -> logged.add(record.getMessage()));
    }

    @AfterEach
    void close()
    {
        LOGGER.setFilter(null);
        CloseHelper.closeAll(xa, store, client, node);
    }

    @Test
    void continuesAnnouncesRepeatsAndSkipsNothing() throws Exception
    {
        client.logs().create("orders", ONE_REPLICA).get();
        final OrderedLog orders = client.log("orders");
        orders.append(new byte[1]).get();
        openXa(client);
        final LogPosition start = xa.position(CONSUMER).get();
        final LogPosition inBackup =
            read(orders, 1, handler -> orders.subscribe(Start.position(start), handler)).get(0);
        commit(start, inBackup);
        backUp();
        orders.append(new byte[2]).get();
        final LogPosition lost = read(orders, 1, handler -> orders.subscribe(Start.position(inBackup), handler)).get(0);
        commit(inBackup, lost);
        assertFalse(xa.mayRepeat(CONSUMER).get());

        restore();
        Await.until(() -> xa.status().isRegistered(), xa::status);
        assertTrue(assertThrows(ExecutionException.class, xa.position(CONSUMER)::get).getMessage()
            .contains("'billing' has the offset 2"));
        assertThrows(ExecutionException.class, xa.offset(CONSUMER)::get);
        assertTrue(xa.mayRepeat(CONSUMER).get());
        assertEquals(inBackup, xa.position(CONSUMER).get());
        assertEquals(2, xa.offset(CONSUMER).get());
        assertTrue(xa.mayRepeat("missing in the backup").get());
        Commands.synod(members, "xa", "list").check(0, "consumer 'billing' has the offset 2 from a backup");

        // A backup that copies the store later than the log has this position.
        commit(inBackup, lost);
        assertFalse(xa.mayRepeat(CONSUMER).get());
        // The client replaces a named log's handle once a request has found the new cluster.
        Await.until(() -> client.log("orders").endSequence().handle((end, ex) -> ex == null).get(), () -> "no log");
        final OrderedLog restored = client.log("orders");
        restored.append(new byte[3]).get();
        restored.append(new byte[4]).get();
        final LogPosition stored = xa.position(CONSUMER).get();
        final PositionException ex = assertThrows(PositionException.class,
            () -> read(restored, 1, handler -> restored.subscribe(Start.position(stored), handler)));
        final List<LogPosition> unread = read(restored, 2, handler -> restored.subscribe(ex.resumeAt(), handler));
        assertEquals(lost.nextSequence(), unread.get(0).nextSequence());
        commit(stored, unread.get(0));
        awaitTransfers(4);

        // This is what a rebuilt cluster holds.
        store.delete(KeyRange.prefix("xa/bank/")).get();
        Await.until(() -> logged.stream().anyMatch(line -> line.contains("has lost the keys of 'bank'")), () -> logged);
    }

    @Test
    void saysHowToContinueIfItsStoreIsOnANamedLog() throws Exception
    {
        client.logs().create("xa", ONE_REPLICA.withMachine("store")).get();
        openXa(client.log("xa"));
        commit(LogPosition.ofSequence(1), LogPosition.ofSequence(2));
        backUp();
        restore();
        final StringWriter trace = new StringWriter();
        Await.until(() ->
        {
            beginTransfer();
            assertThrows(RollbackException.class, xa.transactionManager()::commit)
                .printStackTrace(new PrintWriter(trace));
            return trace.toString().contains("start a new SynodXa");
        }, () -> logged);

        CloseHelper.closeAll(xa, store);
        // When the main log's connection notices the restore, the client replaces the handles of all named logs.
        Await.until(() -> client.endSequence().handle((end, ex) -> ex == null).get(), () -> "no main log");
        openXa(client.log("xa"));
        assertTrue(xa.mayRepeat(CONSUMER).get());
        commit(xa.position(CONSUMER).get(), LogPosition.ofSequence(3));
        awaitTransfers(2);
    }

    private void startNode(final String name)
    {
        node = SynodNode.builder(0, members, directory.resolve(name)).stateMachine(new StoreMachine())
            .option("namedLogs", "true").option("sessionTimeout", "10min").start();
    }

    private void openXa(final OrderedLog log) throws Exception
    {
        store = Store.on(log);
        xa = SynodXa.builder(store, "bank").database(Bank.POSTGRES, Bank.source(bank.postgres.url()))
            .database(Bank.MARIADB, Bank.source(bank.mariaDb.url())).leaseTtl(Duration.ofSeconds(2)).start();
    }

    private void backUp() throws Exception
    {
        Commands.synod(members, "backup", directory.resolve("backup").toString()).check(0);
    }

    /** The cluster is down for longer than the lease. */
    private void restore() throws Exception
    {
        node.close();
        Commands.synod(members, "restore", directory.resolve("backup").toString(), "--id", "0", "--dir",
            directory.resolve("restored").toString()).check(0);
        Await.until(() -> !xa.status().isRegistered(), xa::status);
        startNode("restored");
    }

    private void beginTransfer() throws Exception
    {
        xa.transactionManager().begin();
        Bank.transfer(database -> xa.dataSource(database).getConnection(), account);
    }

    /** Retries, because a busy machine can lose the short lease. */
    private void commit(final LogPosition from, final LogPosition to) throws Exception
    {
        Await.until(() ->
        {
            beginTransfer();
            xa.storeBranch().advance(CONSUMER, from, to);
            try
            {
                xa.transactionManager().commit();
                return true;
            }
            catch (final RollbackException ex)
            {
                return false;
            }
        }, () -> logged);
    }

    private void awaitTransfers(final int count) throws Exception
    {
        Await.until(() -> bank.prepared() == 0, xa::status);
        assertEquals(count, bank.transfers(account));
    }

    /** Returns the position after each command. */
    private static List<LogPosition> read(
        final OrderedLog log, final int count, final Function<CommandHandler, Subscription> subscribe) throws Exception
    {
        final List<LogPosition> positions = new ArrayList<>();
        try (Subscription subscription = subscribe.apply((sequence, timeNs, session, buffer, offset, length) ->
            positions.add(LogPosition.after(log.logId(), sequence, timeNs))))
        {
            Await.until(() -> subscription.poll(1) >= 0 && positions.size() >= count, () -> positions);
        }
        return positions;
    }
}
