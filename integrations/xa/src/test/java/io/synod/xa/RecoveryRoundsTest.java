// SPDX-License-Identifier: Apache-2.0
package io.synod.xa;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.OrderedLog;
import io.synod.branches.BranchKeys;
import io.synod.branches.BranchRecord;
import io.synod.branches.BranchRecord.State;
import io.synod.branches.BranchTable;
import io.synod.node.SynodClient;
import io.synod.node.SynodNode;
import io.synod.store.KeyRange;
import io.synod.store.Store;
import io.synod.store.StoreMachine;
import io.synod.testing.LocalCluster;
import io.synod.testkit.LoopbackPorts;
import io.synod.testkit.TestDatabase;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

/** Recovery, round by round and without its threads, on real databases. The test plays Narayana's part. */
@Tag("slow")
@Tag("once")
class RecoveryRoundsTest
{
    private static final Duration LEASE = Duration.ofMinutes(10);
    private static final AtomicLong SERIALS = new AtomicLong();

    private static Bank bank;
    private static LocalCluster cluster;
    private static SynodClient client;
    private final List<AutoCloseable> resources = new ArrayList<>();
    private final String application = "test-" + SERIALS.incrementAndGet();
    private Store store;
    private String members;
    private int account;

    /** A prepared branch. */
    private record Prepared(TestXid xid, XAResource resource, PooledConnection pooled, String connectionId)
    {
    }

    @BeforeAll
    static void start() throws Exception
    {
        bank = Bank.forTest();
        cluster = LocalCluster.builder(1).stateMachine(StoreMachine::new).option("sessionTimeout", "10min").start();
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
        store = closing(Store.on(client));
        members = cluster.members();
        account = bank.open(1);
    }

    @AfterEach
    void close() throws Exception
    {
        Collections.reverse(resources);
        for (final AutoCloseable resource : resources)
        {
            resource.close();
        }
        final int prepared = bank.prepared();
        rollBackPostgres();
        assertEquals(0, prepared);
    }

    @Test
    void leavesLiveProcessesAndOtherApplicationsAlone() throws Exception
    {
        final Coordinator owner = process(store);
        final List<Prepared> branches = prepareBoth(owner);
        recover(process(store));
        recover(owner);
        recover(process(store, application + "-other"));
        assertEquals(2, bank.prepared());

        kill(owner, branches);
        recover(process(store, application + "-other"));
        assertEquals(2, bank.prepared());
        recover(process(store));
        assertEquals(0, bank.transfers(account));
        assertEquals(List.of(), List.copyOf(table().records()));
    }

    /** Narayana's own recovery would take XAER_NOTA for success, and drop the decision. */
    @Test
    void keepsTheDecisionWhileMariaDbListsABranchThatItCallsUnknown() throws Exception
    {
        final Coordinator owner = process(store);
        final List<Prepared> branches = prepareBoth(owner);
        assertEquals(DecisionLog.Result.COMMIT, owner.decide(branches.get(0).xid().transaction()));
        fence(owner);
        final Coordinator survivor = process(store);
        assertFalse(recover(survivor));
        final String id = branches.get(1).xid().id();
        synod("xa", "list").check(1, application + ": 1 in doubt, 1 process running", id, "attached", "XAER_NOTA");
        synod("xa", "resolve", id, "rollback").check(1, "has the verdict commit, which cannot change");

        kill(owner, branches);
        assertTrue(recover(survivor));
        assertEquals(1, bank.transfers(account));
        synod("xa", "list").check(0, "0 in doubt");
        synod("xa", "list", "--all", "--json").check(0, "\"why\":\"finished\"", "\"xid\":\"131077:");
    }

    /** MariaDB does this in about one of a thousand commits that race with the disconnect; here a tap does it. */
    @Test
    void stillCommitsABranchThatMariaDbHasHiddenUntilItsNextStart() throws Exception
    {
        final Coordinator owner = process(store);
        final List<Prepared> branches = prepareBoth(owner);
        owner.decide(branches.get(0).xid().transaction());
        fence(owner);
        final Coordinator survivor = process(store);
        assertFalse(recover(survivor));
        kill(owner, branches);
        final XAResource hiding = new TappedResource(connect(bank.mariaDb).resource, (method, call) -> null);
        assertTrue(recovery(survivor, Bank.MARIADB, () -> hiding).run());
        purgeAfter(Duration.ofDays(7), survivor);
        assertTrue(recover(survivor));
        assertEquals(1, bank.transfers(account));
    }

    @Test
    void takesMariaDbsRollbackOfABranchWithoutChangesForSuccess() throws Exception
    {
        final Coordinator owner = process(store);
        final Prepared branch = prepare(owner, bank.mariaDb, SERIALS.addAndGet(10), 0);
        owner.decide(branch.xid().transaction());
        kill(owner, List.of(branch));
        assertTrue(recover(process(store)));
        assertEquals(State.FINISHED, table().record(branch.xid().id()).state());
    }

    @Test
    void tellsAFencedProcessWhetherItsDecisionWasLogged() throws Exception
    {
        assertEquals(DecisionLog.Outcome.COMMIT, decideWithoutResponse(true, false));
        assertEquals(1, bank.transfers(account));
        assertEquals(DecisionLog.Outcome.ROLLBACK, decideWithoutResponse(false, false));
        assertEquals(1, bank.transfers(account));
        assertEquals(DecisionLog.Outcome.UNKNOWN, decideWithoutResponse(true, true));
        assertEquals(2, bank.transfers(account));
    }

    /** The owner stalls until a survivor has finished everything, and then learns that its session has expired. */
    private DecisionLog.Outcome decideWithoutResponse(final boolean isSent, final boolean isPurged) throws Exception
    {
        final AtomicReference<Taps.Tap> once = new AtomicReference<>();
        final Coordinator owner = process(tapped(once));
        final List<Prepared> branches = prepareBoth(owner);
        final Coordinator survivor = process(store);
        once.set((method, call) ->
        {
            if (isSent)
            {
                ((CompletableFuture<?>)call.call()).get();
            }
            kill(owner, branches);
            assertTrue(recover(survivor));
            if (isPurged)
            {
                purgeAfter(Duration.ofHours(2), survivor);
                assertEquals(List.of(), List.copyOf(table().records()));
            }
            return Taps.expiredSession();
        });
        return owner.decide(branches.get(0).xid().transaction()).outcome();
    }

    private void purgeAfter(final Duration time, final Coordinator survivor) throws Exception
    {
        final BranchTable table = table();
        for (final BranchRecord record : table.records())
        {
            store.commit(table.replace(record.finishedAt(record.sinceMs() - time.toMillis()))).get();
        }
        final Housekeeper housekeeper = new Housekeeper(survivor, LEASE, name -> fail(name), () ->
        {
        });
        housekeeper.run();
    }

    @Test
    void rejectsADecisionThatArrivesAfterItsOutcomeWasReported() throws Exception
    {
        final AtomicReference<Taps.Tap> once = new AtomicReference<>();
        final Coordinator owner = process(tapped(once));
        final List<Prepared> branches = prepareBoth(owner);
        final AtomicReference<Callable<Object>> late = new AtomicReference<>();
        once.set((method, call) ->
        {
            late.set(call);
            return Taps.expiredSession();
        });
        assertEquals(DecisionLog.Result.FENCED, owner.decide(branches.get(0).xid().transaction()));
        ((CompletableFuture<?>)late.get().call()).get();
        assertEquals(List.of(), List.copyOf(table().records()));
        for (final Prepared branch : branches)
        {
            branch.resource().rollback(branch.xid());
        }
    }

    @Test
    void keepsTheVerdictOfADismissedBranchForTheDatabasesReturn() throws Exception
    {
        final Coordinator owner = process(store);
        final List<Prepared> branches = prepareBoth(owner);
        owner.decide(branches.get(0).xid().transaction());
        kill(owner, branches);
        synod("xa", "list").check(1, "2 in doubt, 0 processes running", "unclaimed");

        final Coordinator survivor = process(store);
        assertTrue(recover(survivor, bank.mariaDb));
        final Recovery gone = recovery(survivor, Bank.POSTGRES, () ->
        {
            throw new SQLException("no route\nto host");
        });
        assertThrows(SQLException.class, gone::run);
        final String id = branches.get(0).xid().id();
        synod("xa", "list").check(1, id, "unreachable", "no route\\x0ato host");
        synod("xa", "resolve", id, "forget").check(2, "must be dismiss, commit or rollback");
        synod("xa", "resolve", id + "0", "dismiss").check(1, "no branch");
        synod("xa", "resolve", id, "dismiss").check(0, "dismissed " + id);
        assertThrows(SQLException.class, gone::run);
        synod("xa", "list").check(0, "0 in doubt");

        assertTrue(recover(survivor));
        assertEquals(1, bank.transfers(account));
    }

    /** Neither database makes heuristic decisions, so a tap turns a real rollback into one. */
    @Test
    void recordsAHeuristicOutcomeBeforeTheDatabaseForgetsIt() throws Exception
    {
        final Coordinator owner = process(store);
        final Prepared branch = prepare(owner, bank.postgres, SERIALS.addAndGet(10), -1);
        owner.decide(branch.xid().transaction());
        kill(owner, List.of(branch));
        final XAResource real = connect(bank.postgres).resource;
        final List<State> atForget = new ArrayList<>();
        final XAResource heuristic = new TappedResource(real, (method, call) ->
        {
            if ("commit".equals(method))
            {
                throw XaErrors.of(XAException.XA_HEURRB, "timed out");
            }
            if ("forget".equals(method))
            {
                atForget.add(table().record(branch.xid().id()).state());
                real.rollback(branch.xid());
                return null;
            }
            return call.call();
        });
        final Coordinator survivor = process(store);
        assertTrue(recovery(survivor, Bank.POSTGRES, () -> heuristic).run());
        assertEquals(List.of(State.HEURISTIC), atForget);
        recover(survivor);
        synod("xa", "list").check(1, "heuristic rollback: timed out");
        synod("xa", "resolve", branch.xid().id(), "dismiss").check(0);
        synod("xa", "list").check(0);
    }

    @Test
    void asksTheOperatorAboutBranchesWhoseDecisionARestoreMayHaveLost(@TempDir final Path directory) throws Exception
    {
        final Coordinator owner = process(store);
        final String backup = directory.resolve("backup").toString();
        Commands.synod(members, "backup", backup).check(0);
        final List<Prepared> branches = prepareBoth(owner);
        owner.decide(branches.get(0).xid().transaction());
        branches.get(1).resource().commit(branches.get(1).xid(), false);
        kill(owner, branches);

        store = restore(backup, directory);
        fence(owner);
        final Coordinator survivor = process(store);
        recover(survivor);
        final String id = branches.get(0).xid().id();
        synod("xa", "list").check(1, id, "unknown", "restored");
        assertEquals(1, bank.prepared());
        synod("xa", "resolve", id, "commit").check(0, "has the verdict commit; a running process");
        assertTrue(recover(survivor));
        assertEquals(1, bank.transfers(account));

        // Processes that start after the restore need no operator.
        final Coordinator later = process(store);
        kill(later, prepareBoth(later));
        assertTrue(recover(survivor));
    }

    /** The driver lists only the branches that its user may finish. */
    @Test
    void reportsABranchOfAnotherPostgresUser() throws Exception
    {
        bank.postgres.execute("CREATE ROLE successor LOGIN");
        assertKeepsDecision(bank.postgres.url().replace("user=test", "user=successor"), "permission denied");
    }

    @Test
    void finishesABranchOfAPostgresRoleThatWasGrantedToItsUser() throws Exception
    {
        bank.postgres.execute("CREATE ROLE heir LOGIN; GRANT test TO heir");
        dieBetweenCommits();
        final Coordinator survivor = process(store);

        assertTrue(recovery(survivor, Bank.POSTGRES, bank.postgres.url().replace("user=test", "user=heir")).run());

        assertEquals(1, survivor.recoveredCommits.sum());
        assertTrue(recover(survivor));
        assertEquals(1, bank.transfers(account));
        synod("xa", "list").check(0);
    }

    @Test
    void reportsABranchInAnotherDatabaseOfTheSameServer() throws Exception
    {
        assertKeepsDecision(bank.postgres.url().replace("/postgres?", "/template1?"), "denotes another database");
    }

    @Test
    void reportsABranchOnAnotherServer() throws Exception
    {
        assertKeepsDecision(bank.mariaDb.url(), "denotes another database");
    }

    /** A process whose name for PostgreSQL leads to the URL must neither finish the branch's record nor hide it. */
    private void assertKeepsDecision(final String url, final String explanation) throws Exception
    {
        final String id = dieBetweenCommits();
        final Coordinator survivor = process(store);
        recovery(survivor, Bank.POSTGRES, url).run();
        synod("xa", "list").check(1, id, "failed", explanation);
        assertTrue(recover(survivor));
        assertEquals(1, bank.transfers(account));
        synod("xa", "list").check(0);
    }

    @Test
    void rejectsAStandby() throws Exception
    {
        final String id = dieBetweenCommits();
        final Coordinator survivor = process(store);
        restartPostgresAsStandby();
        bank.mariaDb.execute("SET GLOBAL read_only = 1");
        try
        {
            assertThrows(SQLException.class, recovery(survivor, Bank.POSTGRES, bank.postgres.url())::run);
            assertTrue(assertThrows(SQLException.class, recovery(survivor, Bank.MARIADB, bank.mariaDb.url())::run)
                .getMessage().contains("is read-only"));
            synod("xa", "list").check(1, id, "unreachable", "is a standby");
        }
        finally
        {
            bank.mariaDb.execute("SET GLOBAL read_only = 0");
            bank.postgres.execute("SELECT pg_promote()", "ALTER SYSTEM RESET log_line_prefix");
            recover(survivor);
        }
        assertEquals(1, bank.transfers(account));
    }

    private static void restartPostgresAsStandby() throws Exception
    {
        // The restart waits for this message, which a standby words differently.
        bank.postgres.execute(
            "ALTER SYSTEM SET log_line_prefix = 'database system is ready to accept connections? '", "CHECKPOINT");
        Files.createFile(Path.of(bank.postgres.column("SHOW data_directory").get(0), "standby.signal"));
        bank.postgres.restart();
        Await.until(() -> bank.postgres.output().contains("accept read-only connections"), bank.postgres::output);
    }

    /** Nothing tells recovery that a resource of an unknown kind is the wrong one. */
    @Test
    void commitsABranchThatReappearsAfterItsRecordWasPurged() throws Exception
    {
        dieBetweenCommits();
        final Coordinator survivor = process(store);
        assertTrue(recovery(survivor, Bank.POSTGRES, () -> new StoreResource(survivor)).run());
        assertTrue(recover(survivor, bank.mariaDb));
        purgeAfter(Duration.ofDays(365), survivor);
        assertEquals(List.of(), List.copyOf(table().records()));
        assertTrue(recover(survivor));
        assertEquals(1, bank.transfers(account));
    }

    /** Neither driver returns pages, so a tap adds a first page with the branch of another transaction manager. */
    @Test
    void scansPastAPageWithoutItsOwnBranches() throws Exception
    {
        dieBetweenCommits();
        final XAResource real = connect(bank.postgres).resource;
        final AtomicLong pages = new AtomicLong();
        final XAResource paged = new TappedResource(real, (method, call) -> !"recover".equals(method) ? call.call() :
            switch ((int)pages.incrementAndGet())
            {
                case 1, 2 -> new Xid[]{new TestXid("other", pages.get(), 1)};
                case 3 -> real.recover(XAResource.TMSTARTRSCAN);
                default -> new Xid[0];
            });
        final Coordinator survivor = process(store);
        assertTrue(recovery(survivor, Bank.POSTGRES, () -> paged).run());
        assertEquals(1, bank.transfers(account));
    }

    @Test
    void listsTheBranchesOfALostIdAndRollsNoneBack() throws Exception
    {
        final Coordinator stale = process(store);
        final String id = dieBetweenCommits();
        // This is what a rebuilt cluster holds, or a backup that is older than the application.
        store.delete(KeyRange.prefix(BranchKeys.ROOT + application + "/")).get();
        final Coordinator survivor = process(store);
        recover(stale);
        recover(survivor);
        assertEquals(1, bank.prepared());
        synod("xa", "list").check(0);

        final Recovery impatient = impatient(survivor);
        impatient.run();
        synod("xa", "list").check(1, id, "unknown", "foreign");
        synod("xa", "resolve", id, "commit").check(0);
        assertTrue(impatient.run());
        assertEquals(1, bank.transfers(account));
        recover(survivor);
        synod("xa", "list").check(0);
    }

    @Test
    void leavesTheDecisionAboutAForeignBranchToItsApplication() throws Exception
    {
        final String id = dieBetweenCommits();
        final Recovery renamed = impatient(process(store, application + "-new"));
        renamed.run();
        Commands.synod(members, "xa", "resolve", id, "rollback", "--application", application + "-new")
            .check(1, "belongs to the application '" + application + "'");
        assertTrue(recover(process(store)));
        assertEquals(1, bank.transfers(account));
        renamed.run();
        Commands.synod(members, "xa", "list", "--application", application + "-new").check(0);
    }

    @Test
    void doesNotRollBackTheBranchesOfARestoredCopyOrOfItsOriginal(@TempDir final Path directory) throws Exception
    {
        final Store original = store;
        final Coordinator ofOriginal = process(original);
        final String backup = directory.resolve("backup").toString();
        Commands.synod(members, "backup", backup).check(0);
        final Store copy = restore(backup, directory);
        final Coordinator ofCopy = process(copy);
        int transfers = 0;
        for (final Store deciding : List.of(copy, original))
        {
            store = deciding;
            dieBetweenCommits();
            impatient(deciding == copy ? ofOriginal : ofCopy).run();
            assertTrue(recover(deciding == copy ? ofCopy : ofOriginal));
            assertEquals(++transfers, bank.transfers(account));
        }
    }

    private Store restore(final String backup, final Path directory) throws Exception
    {
        members = "0=127.0.0.1:" + LoopbackPorts.find(1)[0];
        final Path data = directory.resolve("data");
        Commands.synod(members, "restore", backup, "--id", "0", "--dir", data.toString()).check(0);
        return closing(Store.on(closing(SynodNode.builder(0, members, data).stateMachine(new StoreMachine())
            .option("sessionTimeout", "10min").start())));
    }

    /** A process commits a transfer in MariaDB only. Returns the id of the branch that stays prepared in PostgreSQL. */
    private String dieBetweenCommits() throws Exception
    {
        final Coordinator owner = process(store);
        final List<Prepared> branches = prepareBoth(owner);
        assertEquals(DecisionLog.Result.COMMIT, owner.decide(branches.get(0).xid().transaction()));
        branches.get(1).resource().commit(branches.get(1).xid(), false);
        kill(owner, branches);
        return branches.get(0).xid().id();
    }

    private static void rollBackPostgres() throws SQLException
    {
        for (final String gid : bank.postgres.column("SELECT gid FROM pg_prepared_xacts"))
        {
            bank.postgres.execute("ROLLBACK PREPARED '" + gid + "'");
        }
    }

    /** Recovery of PostgreSQL that reports foreign branches as soon as it sees them. */
    private Recovery impatient(final Coordinator process) throws SQLException
    {
        return new Recovery(process, Bank.POSTGRES, source(bank.postgres.url()), Duration.ZERO, () ->
        {
        });
    }

    private Recovery recovery(final Coordinator process, final String name, final String url) throws SQLException
    {
        return recovery(process, name, source(url));
    }

    private static Recovery recovery(final Coordinator process, final String name, final Recovery.Source source)
    {
        return new Recovery(process, name, source, LEASE, () ->
        {
        });
    }

    private DatabaseSource source(final String url) throws SQLException
    {
        final DatabaseSource source = new DatabaseSource(Bank.source(url));
        resources.add(source::close);
        return source;
    }

    private Commands synod(final String... words) throws Exception
    {
        return Commands.synod(members,
            Stream.concat(Stream.of(words), Stream.of("--application", application)).toArray(String[]::new));
    }

    /** A store whose next submit on this thread goes through the tap. */
    private Store tapped(final AtomicReference<Taps.Tap> once)
    {
        final Thread test = Thread.currentThread();
        return closing(Store.on(Taps.tap(OrderedLog.class, client, (method, call) ->
            "submit".equals(method) && test.equals(Thread.currentThread()) && once.get() != null ?
                once.getAndSet(null).around(method, call) : call.call())));
    }

    private Coordinator process(final Store on) throws Exception
    {
        return process(on, application);
    }

    private static Coordinator process(final Store on, final String name) throws Exception
    {
        final DecisionLog log = new DecisionLog(on, new BranchKeys(name));
        return new Coordinator(log, log.register(LEASE, Long.MAX_VALUE), resource ->
        {
        });
    }

    private List<Prepared> prepareBoth(final Coordinator owner) throws Exception
    {
        final long transaction = SERIALS.addAndGet(10);
        return List.of(prepare(owner, bank.postgres, transaction, -1), prepare(owner, bank.mariaDb, transaction, 1));
    }

    private Prepared prepare(
        final Coordinator owner, final TestDatabase database, final long transaction, final int amount)
        throws Exception
    {
        final PooledConnection pooled = connect(database);
        final TestXid xid = new TestXid(owner.owner().name(), transaction, amount + 2);
        final XAResource resource = new GuardedResource(owner, nameOf(database), pooled.resource, pooled);
        resource.start(xid, XAResource.TMNOFLAGS);
        Bank.add(pooled.connection, account, amount);
        final String connectionId = database.equals(bank.mariaDb) ?
            Long.toString(pooled.connection.unwrap(org.mariadb.jdbc.Connection.class).getThreadId()) : "";
        resource.end(xid, XAResource.TMSUCCESS);
        assertEquals(XAResource.XA_OK, resource.prepare(xid));
        return new Prepared(xid, resource, pooled, connectionId);
    }

    private void fence(final Coordinator owner) throws Exception
    {
        store.delete(owner.log.keys.owner(owner.owner().name())).get();
    }

    private void kill(final Coordinator owner, final List<Prepared> branches) throws Exception
    {
        fence(owner);
        for (final Prepared branch : branches)
        {
            branch.pooled().close();
            bank.awaitDropped(branch.connectionId());
        }
    }

    private boolean recover(final Coordinator process) throws Exception
    {
        final boolean isPostgresDone = recover(process, bank.postgres);
        return recover(process, bank.mariaDb) && isPostgresDone;
    }

    private boolean recover(final Coordinator process, final TestDatabase database) throws Exception
    {
        return recovery(process, nameOf(database), () -> connect(database).resource).run();
    }

    private PooledConnection connect(final TestDatabase database) throws SQLException
    {
        final PooledConnection pooled = PooledConnection.open(Bank.source(database.url()));
        resources.add(pooled::close);
        return pooled;
    }

    private static String nameOf(final TestDatabase database)
    {
        return database.equals(bank.postgres) ? Bank.POSTGRES : Bank.MARIADB;
    }

    private BranchTable table() throws Exception
    {
        return BranchTable.read(store, new BranchKeys(application)).get();
    }

    private <T extends AutoCloseable> T closing(final T resource)
    {
        resources.add(resource);
        return resource;
    }
}
