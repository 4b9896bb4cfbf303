// SPDX-License-Identifier: Apache-2.0
package io.synod.xa;

import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

import javax.sql.DataSource;
import javax.sql.XADataSource;
import javax.tools.ToolProvider;
import javax.transaction.xa.XAException;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import jakarta.transaction.HeuristicMixedException;
import jakarta.transaction.RollbackException;
import jakarta.transaction.Status;
import jakarta.transaction.Transaction;
import jakarta.transaction.TransactionManager;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.postgresql.jdbc.PgConnection;

import io.synod.Codec;
import io.synod.LogOptions;
import io.synod.LogPosition;
import io.synod.Message;
import io.synod.OrderedLog;
import io.synod.PositionException;
import io.synod.Start;
import io.synod.Subscription;
import io.synod.SynodException;
import io.synod.branches.BranchKeys;
import io.synod.branches.BranchTable;
import io.synod.node.SynodClient;
import io.synod.store.Condition;
import io.synod.store.KeyRange;
import io.synod.store.Op;
import io.synod.store.Store;
import io.synod.store.StoreMachine;
import io.synod.testing.LocalCluster;
import io.synod.testkit.TestDatabase;
import io.synod.topics.Assignment;
import io.synod.topics.AssignmentListener;
import io.synod.topics.ConsumerOptions;
import io.synod.topics.PartitionException;
import io.synod.topics.Topic;
import io.synod.topics.TopicConsumer;
import io.synod.topics.TopicRecord;
import io.synod.topics.Topics;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The API, through Narayana and on real databases. */
@Tag("manual")
@Tag("slow")
class SynodXaTest
{
    private static final AtomicInteger NAMES = new AtomicInteger();

    private static Bank bank;
    private static LocalCluster cluster;
    private static SynodClient client;
    /** Taps of the two databases and of the log; each runs only on the thread that has set it. */
    private final Map<String, ThreadLocal<Taps.Tap>> taps =
        Map.of(Bank.POSTGRES, new ThreadLocal<>(), Bank.MARIADB, new ThreadLocal<>(), "log", new ThreadLocal<>());
    private Store store;
    private SynodXa xa;
    private TransactionManager manager;
    private int account;

    @BeforeAll
    static void start() throws Exception
    {
        bank = Bank.forTest();
        cluster = LocalCluster.builder(1).stateMachine(StoreMachine::new).namedLogs().option("sessionTimeout", "10min")
            .start();
        client = cluster.newClient();
    }

    @AfterAll
    static void stop()
    {
        Optional.ofNullable(bank).ifPresent(Bank::close);
        Optional.ofNullable(cluster).ifPresent(LocalCluster::close);
    }

    @BeforeEach
    void open() throws Exception
    {
        account = bank.open(1);
        store = Store.on(Taps.tap(OrderedLog.class, client, tapOf("log")));
        open(store, "test-" + NAMES.incrementAndGet());
    }

    private void open(final Store on, final String application) throws Exception
    {
        xa = SynodXa.builder(on, application)
            .database(Bank.POSTGRES, Taps.resources(Bank.source(bank.postgres.url()), tapOf(Bank.POSTGRES)))
            .database(Bank.MARIADB, Taps.resources(Bank.source(bank.mariaDb.url()), tapOf(Bank.MARIADB)))
            .leaseTtl(Duration.ofMinutes(10)).scanInterval(Duration.ofMillis(200)).maxConnections(2).start();
        manager = xa.transactionManager();
    }

    @Test
    void aConsumerKeepsItsFilter() throws Exception
    {
        final LogPosition reached = new Message<>(1, 10, 0, "first").position(client.filter("a"));
        advance("billing", xa.position("billing").get(), reached);

        try (Subscription wider =
            client.filter("a", "b").subscribe(Start.position(xa.position("billing").get()), Codec.utf8().handler(
                message -> {})))
        {
            assertTrue(assertThrows(SynodException.class, () -> wider.poll(1)).getMessage().contains("another filter"));
        }
    }

    @Test
    void anUntestedDatabaseMustBeAddedAsSuch() throws Exception
    {
        final XADataSource unknown = Taps.renamed(Bank.source(bank.postgres.url()), "H2");
        xa.close();
        xa = SynodXa.builder(store, "untested").database("refused", unknown).untestedDatabase("allowed", unknown)
            .start();
        assertTrue(assertThrows(SQLException.class, xa.dataSource("refused")::getConnection).getMessage()
            .contains("untestedDatabase"));
        try (Connection connection = xa.dataSource("allowed").getConnection())
        {
            assertTrue(connection.isValid(60));
        }
    }

    private Taps.Tap tapOf(final String name)
    {
        return (method, call) -> taps.get(name).get() == null ? call.call() : taps.get(name).get().around(method, call);
    }

    /** Replaces the next call of a method on this thread. */
    private void once(final String name, final String method, final Taps.Tap tap)
    {
        taps.get(name).set((called, call) ->
        {
            if (!method.equals(called))
            {
                return call.call();
            }
            taps.get(name).remove();
            return tap.around(called, call);
        });
    }

    @AfterEach
    void close() throws Exception
    {
        try
        {
            Await.until(() -> bank.prepared() == 0, xa::status);
        }
        finally
        {
            xa.close();
            store.close();
        }
    }

    private void beginTransfer() throws Exception
    {
        manager.begin();
        Bank.transfer(database -> xa.dataSource(database).getConnection(), account);
    }

    private void execute(final String database, final String sql) throws SQLException
    {
        try (Connection connection = xa.dataSource(database).getConnection();
            Statement statement = connection.createStatement())
        {
            statement.execute(sql);
        }
    }

    private static void assertRollsBack(final String cause, final Executable commit)
    {
        final StringWriter trace = new StringWriter();
        assertThrows(RollbackException.class, commit).printStackTrace(new PrintWriter(trace));
        assertTrue(trace.toString().contains(cause), trace::toString);
    }

    @Test
    void commitsAndRollsBackBothDatabasesAndLeavesNoRecord() throws Exception
    {
        beginTransfer();
        manager.rollback();
        beginTransfer();
        Bank.transfer(database -> xa.dataSource(database).getConnection(), account);
        Thread.currentThread().interrupt();
        manager.commit();
        assertTrue(Thread.interrupted());
        assertEquals(2, bank.transfers(account));
        assertEquals(1, xa.status().commits());
        // A commit does not wait for the deletion of its records.
        final BranchKeys keys = new BranchKeys(xa.application());
        Await.until(() -> BranchTable.read(store, keys).get().records().isEmpty(), () -> "a record is left");
    }

    /** The driver reports success for the prepare and for a one-phase commit, although the server rolls back. */
    @Test
    void rollsBackAfterAStatementHasFailedInPostgres() throws Exception
    {
        beginTransfer();
        assertThrows(SQLException.class, () -> execute(Bank.POSTGRES, "SELECT 1 / 0"));
        assertRollsBack("a statement in postgres has failed", manager::commit);
        assertEquals(0, bank.transfers(account));

        manager.begin();
        assertThrows(SQLException.class, () -> execute(Bank.POSTGRES, "SELECT 1 / 0"));
        assertRollsBack("a statement in postgres has failed", manager::commit);

        beginTransfer();
        execute(Bank.POSTGRES, "SAVEPOINT s");
        assertThrows(SQLException.class, () -> execute(Bank.POSTGRES, "SELECT 1 / 0"));
        execute(Bank.POSTGRES, "ROLLBACK TO s");
        manager.commit();
        assertEquals(1, bank.transfers(account));
    }

    /** Only the owner and superusers may finish a prepared transaction; the driver reports XAER_RMERR to others. */
    @Test
    void commitsLaterIfPostgresReportsAnErrorForABranchThatIsStillPrepared() throws Exception
    {
        bank.postgres.execute("CREATE ROLE nobody" + account);
        beginTransfer();
        final Connection connection = xa.dataSource(Bank.POSTGRES).getConnection();
        final AtomicInteger code = new AtomicInteger();
        once(Bank.POSTGRES, "commit", (method, call) ->
        {
            connection.createStatement().execute("SET ROLE nobody" + account);
            final XAException ex = assertThrows(XAException.class, call::call);
            code.set(ex.errorCode);
            throw ex;
        });
        manager.commit();
        assertEquals(XAException.XAER_RMERR, code.get());
        Await.until(() -> xa.status().recoveredCommits() == 1, xa::status);
        assertEquals(1, bank.transfers(account));
    }

    @Test
    void doesNotReportSuccessIfTheConnectionBreaksInAOnePhaseCommit() throws Exception
    {
        manager.begin();
        final Connection connection = xa.dataSource(Bank.MARIADB).getConnection();
        Bank.add(connection, account, 1);
        final long id = connection.unwrap(org.mariadb.jdbc.Connection.class).getThreadId();
        once(Bank.MARIADB, "commit", (method, call) ->
        {
            bank.mariaDb.execute("KILL " + id);
            bank.awaitDropped(Long.toString(id));
            return call.call();
        });
        assertThrows(HeuristicMixedException.class, manager::commit);
        assertEquals(0, bank.transfers(account));
    }

    @Test
    void rollsBackABranchWhosePrepareSucceededWithoutAResponse() throws Exception
    {
        beginTransfer();
        once(Bank.POSTGRES, "prepare", (method, call) ->
        {
            call.call();
            throw XaErrors.of(XAException.XAER_RMFAIL, "the response was lost");
        });
        assertRollsBack("the response was lost", manager::commit);
        Await.until(() -> xa.status().recoveredRollbacks() == 1, xa::status);
        assertEquals(0, bank.transfers(account));
    }

    @Test
    void reportsABranchThatAnAdministratorHasRolledBack() throws Exception
    {
        final MeterRegistry registry = new SimpleMeterRegistry();
        new XaMetrics(xa).bindTo(registry);
        beginTransfer();
        once(Bank.POSTGRES, "commit", (method, call) ->
        {
            bank.postgres.execute(
                "ROLLBACK PREPARED '" + bank.postgres.column("SELECT gid FROM pg_prepared_xacts").get(0) + "'");
            return call.call();
        });
        assertThrows(HeuristicMixedException.class, manager::commit);
        Await.until(() -> registry.get("synod.xa.in.doubt").tag("reason", "heuristic").gauge().value() == 1 &&
            registry.get("synod.xa.in.doubt.age").timeGauge().value() > 0, xa::status);
        assertEquals(1, registry.get("synod.xa.commits").functionCounter().count());
        final XaStatus.InDoubt branch =
            xa.status().inDoubt().stream().filter(each -> "heuristic".equals(each.reason())).findFirst().orElseThrow();
        assertEquals(Bank.POSTGRES, branch.resource());
        Commands.synod(cluster.members(), "xa", "list").check(1, branch.id(), "had vanished");
        Commands.synod(cluster.members(), "xa", "resolve", branch.id(), "dismiss").check(0);
        Await.until(() -> xa.status().inDoubt().isEmpty(), xa::status);
    }

    @Test
    void commitsIfOnlyTheResponseToItsDecisionWasLostAndContinuesUnderANewName() throws Exception
    {
        final String name = xa.status().process();
        beginTransfer();
        once("log", "submit", (method, call) ->
        {
            ((CompletableFuture<?>)call.call()).get();
            return Taps.expiredSession();
        });
        manager.commit();
        Await.until(() -> !name.equals(xa.status().process()) && bank.prepared() == 0, xa::status);
        beginTransfer();
        manager.commit();
        assertEquals(2, bank.transfers(account));
    }

    @Test
    void namesTheLostLeaseAsTheCauseOfARollback() throws Exception
    {
        beginTransfer();
        once("log", "submit", (method, call) ->
        {
            store.delete(new BranchKeys(xa.application()).owner(xa.status().process())).get();
            return call.call();
        });
        assertRollsBack("lost its lease", manager::commit);
        assertEquals(1, xa.status().refusals());
        assertEquals(0, bank.transfers(account));
    }

    @Test
    void leavesItsBranchesToTheNextProcessIfItIsClosedWithADecisionInFlight() throws Exception
    {
        beginTransfer();
        once("log", "submit", (method, call) ->
        {
            ((CompletableFuture<?>)call.call()).get();
            xa.close();
            taps.get("log").set((later, ignored) -> Taps.silence());
            return Taps.silence();
        });
        assertThrows(HeuristicMixedException.class, manager::commit);
        taps.get("log").remove();
        assertEquals(2, bank.prepared());
        assertThrows(SQLException.class, xa.dataSource(Bank.POSTGRES)::getConnection);
        open(store, xa.application());
        Await.until(() -> bank.prepared() == 0, xa::status);
        assertEquals(1, bank.transfers(account));
    }

    @Test
    void letsOnlyOneTransactionAdvanceAnOffset() throws Exception
    {
        assertEquals(0, xa.offset("billing").get());
        beginTransfer();
        xa.storeBranch().advance("billing", 0, 3).advance("billing", 3, 5).add(Op.put("done" + account, new byte[1]));
        assertThrows(IllegalArgumentException.class, () -> xa.storeBranch().advance("billing", 3, 6));
        final StoreBranch ended = xa.storeBranch();
        manager.commit();
        assertThrows(IllegalStateException.class, () -> ended.advance("billing", 5, 6));

        beginTransfer();
        xa.storeBranch().advance("billing", 0, 5);
        assertRollsBack("no longer holds", manager::commit);
        assertEquals(1, bank.transfers(account));

        // Alone, the branch commits in one phase.
        manager.begin();
        xa.storeBranch().advance("billing", 5, 6).require(Condition.isMissing("done" + account));
        assertRollsBack("no longer holds", manager::commit);
        manager.begin();
        xa.storeBranch().advance("billing", 5, 7).require(Condition.exists("done" + account));
        manager.commit();
        assertEquals(7, xa.offset("billing").get());
    }

    /** The second consumer starts where the first one's last transaction ended, although the group knows nothing. */
    @Test
    void consumesATopicExactlyOnceAndNoticesThatItWasReplaced() throws Exception
    {
        final Topics topics = Topics.on(client.logs());
        final Topic topic = topics.create("orders", 1, LogOptions.defaults().withReplicas(1)).get();
        for (int round = 1; round <= 2; round++)
        {
            topic.producer(Codec.utf8()).send("key", "order").get();
            final LogPosition from = xa.position("billing/0").get();
            final List<TopicRecord<String>> records = poll(topic, assignment -> assignment.seek(from));
            assertEquals(1, records.size());
            beginTransfer();
            xa.storeBranch().advance("billing/0", from, records.get(0).logPosition());
            manager.commit();
            assertEquals(round, bank.transfers(account));
        }

        topics.drop("orders").get();
        final Topic second = topics.create("orders", 1, LogOptions.defaults().withReplicas(1)).get();
        for (int i = 0; i < 3; i++)
        {
            second.producer(Codec.utf8()).send("key", "new order").get();
        }
        final LogPosition stale = xa.position("billing/0").get();
        assertInstanceOf(PositionException.class,
            assertThrows(PartitionException.class, () -> poll(second, assignment -> assignment.seek(stale)))
                .getCause());
        final LogPosition first = poll(second, assignment -> assignment.seek(1)).get(0).logPosition();
        advance("billing/0", stale, first);
        assertEquals(first, xa.position("billing/0").get());
    }

    private static List<TopicRecord<String>> poll(final Topic topic, final Consumer<Assignment> seek) throws Exception
    {
        final List<TopicRecord<String>> records = new ArrayList<>();
        final ConsumerOptions options = ConsumerOptions.group("billing").withManualCommit()
            .withLease(Duration.ofMinutes(10)).withListener(new AssignmentListener()
            {
                @Override
                public void onAssigned(final List<Assignment> assignments)
                {
                    assignments.forEach(seek);
                }
            });
        try (TopicConsumer consumer = topic.consumer(options, Codec.utf8(), records::add))
        {
            Await.until(() -> consumer.poll(10, Duration.ofMillis(100)) > 0, () -> "no record");
        }
        return records;
    }

    private void advance(final String consumer, final LogPosition from, final LogPosition to) throws Exception
    {
        manager.begin();
        xa.storeBranch().advance(consumer, from, to);
        manager.commit();
    }

    /** The methods for numbers read and write only the offset key. */
    @Test
    void continuesWithStoredKeysThatHaveNoPosition() throws Exception
    {
        final Properties released = new Properties();
        try (InputStream in = SynodXaTest.class.getResourceAsStream("/released/store-0.1.0.properties"))
        {
            released.load(in);
        }
        for (final String key : released.stringPropertyNames())
        {
            store.put(key, released.getProperty(key).getBytes(UTF_8)).get();
        }
        Commands.synod(cluster.members(), "xa", "list", "--application", "released")
            .check(1, "commit   unreachable", "Connection refused");
        xa.close();
        open(store, "released");
        Await.until(() -> BranchTable.read(store, new BranchKeys("released")).get().inDoubt().isEmpty(), xa::status);

        final LogPosition bare = xa.position("billing").get();
        assertEquals(LogPosition.ofSequence(3), bare);
        final LogPosition sameSequence = new LogPosition(7, 3, 1000);
        advance("billing", bare, sameSequence);
        assertRollsBack("no longer holds", () -> advance("billing", bare, new LogPosition(7, 4, 2000)));
        assertEquals(sameSequence, xa.position("billing").get());
        assertEquals("3", store.get("xa/released/offsets/billing").get().orElseThrow().text());

        manager.begin();
        assertThrows(IllegalArgumentException.class,
            () -> xa.storeBranch().advance("billing", sameSequence, new LogPosition(7, 2, 500)));
        xa.storeBranch().advance("billing", 3, 5);
        manager.commit();
        assertRollsBack("no longer holds", () -> advance("billing", sameSequence, new LogPosition(7, 4, 2000)));
        assertEquals(LogPosition.ofSequence(5), xa.position("billing").get());
        advance("billing", LogPosition.ofSequence(5), new LogPosition(7, 6, 3000));
        assertEquals(6, xa.offset("billing").get());
        assertFalse(xa.mayRepeat("billing").get());
    }

    @Test
    void appendsTheCommandsOfCommittedTransactionsEvenIfTheirProcessCannot() throws Exception
    {
        client.logs().create("events", LogOptions.defaults().withReplicas(1)).get();
        final OrderedLog events = client.log("events");
        reopenWithLog(Taps.tap(OrderedLog.class, events, (method, call) -> Taps.expiredSession()));
        beginTransfer();
        xa.storeBranch().append("events", "lost".getBytes(UTF_8));
        assertThrows(IllegalArgumentException.class, () -> xa.storeBranch().append("typo", new byte[1]));
        manager.rollback();
        final List<String> expected = new ArrayList<>();
        for (int round = 0; round < 2; round++)
        {
            beginTransfer();
            for (int i = 0; i < 150; i++)
            {
                expected.add(round + "-" + i);
                xa.storeBranch().append("events", (round + "-" + i).getBytes(UTF_8));
            }
            manager.commit();
            if (round == 0)
            {
                reopenWithLog(events);
            }
        }
        final KeyRange outbox = KeyRange.prefix(new BranchKeys(xa.application()).outbox("events"));
        Await.until(() -> store.list(outbox).get().isEmpty(), xa::status);
        events.append("end".getBytes(UTF_8)).get();
        expected.add("end");
        final List<String> seen = new ArrayList<>();
        try (Subscription subscription =
            events.subscribe(Start.beginning(), (sequence, timeNs, session, buffer, offset, length) ->
                seen.add(buffer.getStringWithoutLengthUtf8(offset, length))))
        {
            Await.until(() -> subscription.poll(1000) >= 0 && seen.contains("end"), () -> seen);
        }
        assertEquals(expected, seen);
    }

    private void reopenWithLog(final OrderedLog log) throws Exception
    {
        xa.close();
        xa = SynodXa.builder(store, xa.application()).database(Bank.POSTGRES, Bank.source(bank.postgres.url()))
            .database(Bank.MARIADB, Bank.source(bank.mariaDb.url())).leaseTtl(Duration.ofMinutes(10)).log("events", log)
            .start();
    }

    @Test
    void endsTheConnectionsOfATransactionThatTimesOut() throws Exception
    {
        final List<Statement> statements = new ArrayList<>();
        Await.until(() ->
        {
            // On a busy machine the timeout may come before the statements exist.
            manager.setTransactionTimeout(1);
            manager.begin();
            manager.setTransactionTimeout(0);
            try
            {
                statements.clear();
                statements.add(xa.dataSource(Bank.POSTGRES).getConnection().createStatement());
                statements.add(xa.dataSource(Bank.MARIADB).getConnection().createStatement());
                return true;
            }
            catch (final SQLException ex)
            {
                manager.rollback();
                return false;
            }
        }, () -> "no connections");
        Await.until(() -> manager.getStatus() == Status.STATUS_ROLLEDBACK, manager::getStatus);
        for (final Statement statement : statements)
        {
            assertThrows(SQLException.class, () -> statement.execute("UPDATE accounts SET balance = 0"));
        }
        assertThrows(RollbackException.class, manager::commit);
        beginTransfer();
        manager.commit();
        assertEquals(1, bank.transfers(account));
    }

    /** A server notices a closed socket only after the running statement, which here waits for a lock. */
    @ParameterizedTest
    @CsvSource({"postgres, false", "postgres, true", "mariadb, false"})
    void releasesTheLocksOfATransactionThatTimesOutInAStatement(final String name, final boolean isUnwrapped)
        throws Exception
    {
        final boolean isPostgres = Bank.POSTGRES.equals(name);
        final TestDatabase database = isPostgres ? bank.postgres : bank.mariaDb;
        final int blocked = bank.open(1);
        final String waiting = "SELECT 1 FROM " + (isPostgres ? "pg_stat_activity WHERE query" :
            "information_schema.processlist WHERE info") + " LIKE 'UPDATE accounts SET balance = balance + %'";
        try (Connection holder = database.connect())
        {
            holder.setAutoCommit(false);
            holder.createStatement().execute("SELECT 1 FROM accounts WHERE id = " + blocked + " FOR UPDATE");
            manager.begin();
            final Transaction transaction = manager.getTransaction();
            final Connection connection = xa.dataSource(name).getConnection();
            if (!isUnwrapped)
            {
                // Only the cancellation can end the statement in time.
                execute(name, isPostgres ? "SET client_connection_check_interval = 0" :
                    "SET innodb_lock_wait_timeout = 3600");
            }
            Bank.add(connection, account, 1);
            final Connection used = isUnwrapped ? connection.unwrap(PgConnection.class) : connection;
            final FutureTask<SQLException> update =
                new FutureTask<>(() -> assertThrows(SQLException.class, () -> Bank.add(used, blocked, 1)));
            new Thread(update).start();
            Await.until(() -> !database.column(waiting).isEmpty(), () -> "the statement does not wait");
            // Narayana's timeout does the same: it rolls back on another thread.
            manager.suspend();
            final FutureTask<Void> rollback = new FutureTask<>(() ->
            {
                transaction.rollback();
                return null;
            });
            new Thread(rollback).start();
            Await.until(() -> !database.column(
                "SELECT id FROM accounts WHERE id = " + account + " FOR UPDATE SKIP LOCKED").isEmpty() &&
                database.column(waiting).isEmpty(), () -> "the session still waits, and holds its lock");
            rollback.get();
            update.get();
        }
        assertEquals(0, bank.transfers(account));
    }

    /** The driver prepares the branch, and then votes read-only because of the flag. */
    @Test
    void commitsABranchThatPostgresHasPreparedDespiteItsReadOnlyVote() throws Exception
    {
        xa.close();
        xa = SynodXa.builder(store, xa.application())
            .database(Bank.POSTGRES, Bank.source(bank.postgres.url() + "&readOnly=true"))
            .database(Bank.MARIADB, Bank.source(bank.mariaDb.url())).leaseTtl(Duration.ofMinutes(10)).start();
        manager.begin();
        Bank.add(xa.dataSource(Bank.POSTGRES).getConnection(), account, -1);
        Bank.add(xa.dataSource(Bank.MARIADB).getConnection(), account, 1);
        manager.commit();
        assertEquals(0, bank.prepared());
        assertEquals(1, bank.transfers(account));
    }

    /** Applications and frameworks recognize a lost connection by the class 08 of its SQL state. */
    @Test
    void reportsAConnectionThatBreaksBeforeItsBranchStarts() throws Exception
    {
        final long id;
        try (Connection idle = xa.dataSource(Bank.MARIADB).getConnection())
        {
            id = idle.unwrap(org.mariadb.jdbc.Connection.class).getThreadId();
        }
        once(Bank.MARIADB, "start", (method, call) ->
        {
            bank.mariaDb.execute("KILL " + id);
            bank.awaitDropped(Long.toString(id));
            return call.call();
        });
        final SQLException broken = assertThrows(SQLTransientConnectionException.class, this::beginTransfer);
        manager.rollback();
        assertEquals("08006", broken.getSQLState());

        beginTransfer();
        manager.commit();
        assertEquals(1, bank.transfers(account));
    }

    @Test
    void boundsThePoolAndResetsItsConnections() throws Exception
    {
        final DataSource pool = xa.dataSource(Bank.POSTGRES);
        try (Connection first = pool.getConnection(); Connection second = pool.getConnection())
        {
            first.setAutoCommit(false);
            Bank.add(first, account, -1);
            second.setReadOnly(true);
            pool.setLoginTimeout(1);
            assertThrows(SQLTransientConnectionException.class, pool::getConnection);
        }
        try (Connection first = pool.getConnection(); Connection second = pool.getConnection())
        {
            assertTrue(first.getAutoCommit() && second.getAutoCommit());
            assertFalse(first.isReadOnly() || second.isReadOnly());
        }
        assertEquals(0, bank.transfers(account));
    }

    @Test
    void takesOtherResourcesOnlyIfRecoveryKnowsThem() throws Exception
    {
        final PooledConnection own = PooledConnection.open(Bank.source(bank.mariaDb.url()));
        final DatabaseSource forRecovery = new DatabaseSource(Bank.source(bank.mariaDb.url()));
        try
        {
            manager.begin();
            assertFalse(manager.getTransaction().enlistResource(own.resource));
            assertThrows(RollbackException.class, manager::commit);

            xa.close();
            xa = SynodXa.builder(store, xa.application()).database(Bank.POSTGRES, Bank.source(bank.postgres.url()))
                .resource("queue", forRecovery::open).leaseTtl(Duration.ofMinutes(10)).start();
            manager.begin();
            xa.enlist("queue", own.resource);
            Bank.add(own.connection, account, 1);
            Bank.add(xa.dataSource(Bank.POSTGRES).getConnection(), account, -1);
            manager.commit();
            assertEquals(1, bank.transfers(account));
        }
        finally
        {
            own.close();
        }
    }

    @Test
    void keepsItsDecisionsInANamedLog() throws Exception
    {
        client.logs().create("xa", LogOptions.defaults().withReplicas(1).withMachine("store")).get();
        xa.close();
        try (Store named = Store.on(client.log("xa")))
        {
            open(named, "named");
            beginTransfer();
            manager.commit();
            assertEquals(1, bank.transfers(account));
            Commands.synod(cluster.members(), "xa", "list", "--log", "xa").check(0, "named: 0 in doubt, 1 process");
            client.logs().create("plain", LogOptions.defaults().withReplicas(1)).get();
            Commands.synod(cluster.members(), "xa", "list", "--log", "plain").check(1, "has no store", "--log");
            xa.close();
        }
    }

    @Test
    void explainsMistakes() throws Exception
    {
        final SynodXa.Builder builder = SynodXa.builder(store, "second").resource("a", () -> null);
        assertTrue(assertThrows(IllegalStateException.class, builder::start).getMessage().contains("another SynodXa"));
        assertThrows(IllegalArgumentException.class, () -> builder.resource("a", () -> null));
        assertThrows(IllegalArgumentException.class, () -> builder.leaseTtl(Duration.ofSeconds(1)));
        assertThrows(IllegalArgumentException.class, () -> builder.scanInterval(Duration.ofSeconds(Long.MAX_VALUE)));
        assertThrows(IllegalArgumentException.class, () -> SynodXa.builder(store, "a/b"));
        assertEquals("no database is named 'mysql'; there are [postgres, mariadb]",
            assertThrows(IllegalArgumentException.class, () -> xa.dataSource("mysql")).getMessage());
        assertThrows(IllegalStateException.class, xa::storeBranch);
        Commands.synod(cluster.members(), "xa", "list", "--application", "typo").check(1, "no application 'typo'");

        xa.close();
        try (Store silent = Store.on(Taps.tap(OrderedLog.class, client, (method, call) -> Taps.silence())))
        {
            final SynodXa.Builder late = SynodXa.builder(silent, "late").startTimeout(Duration.ofMillis(50));
            assertTrue(assertThrows(IllegalStateException.class, late::start).getMessage().contains("synod doctor"));
        }
    }

    @Test
    void runsTheManualsExampleWithSpringBootAndJpa(@TempDir final Path classes) throws Exception
    {
        final String page = Files.readString(Path.of("../../docs/programming/xa.md"));
        final int start = page.indexOf("package jpabank;");
        final Path source = Files.writeString(
            classes.resolve("BankApplication.java"), page.substring(start, page.indexOf("```", start)));
        assertEquals(0, ToolProvider.getSystemJavaCompiler()
            .run(null, null, null, "-proc:none", "-d", classes.toString(), source.toString()));
        xa.close();

        // Boot would reset the logging of all later tests.
        System.setProperty("org.springframework.boot.logging.LoggingSystem", "none");
        final ClassLoader parent = Thread.currentThread().getContextClassLoader();
        try (URLClassLoader loader = new URLClassLoader(new URL[] {classes.toUri().toURL()}, parent))
        {
            Thread.currentThread().setContextClassLoader(loader);
            loader.loadClass("jpabank.BankApplication").getMethod("main", String[].class).invoke(null,
                (Object)new String[] {"--synod.members=" + cluster.members(), "--bank.account=" + account,
                    "--bank.checking-url=" + bank.postgres.url(), "--bank.savings-url=" + bank.mariaDb.url()});
        }
        finally
        {
            Thread.currentThread().setContextClassLoader(parent);
        }
        assertEquals(10, bank.transfers(account));
    }
}
