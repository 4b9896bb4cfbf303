// SPDX-License-Identifier: Apache-2.0
package io.synod.xa;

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
        assertEquals(0, bank.prepared());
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
        assertTrue(new Recovery(survivor, Bank.MARIADB, () -> hiding, () ->
        {
        }).run());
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
        final Recovery gone = new Recovery(survivor, Bank.POSTGRES, () ->
        {
            throw new SQLException("no route\nto host");
        }, () ->
        {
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
        assertTrue(new Recovery(survivor, Bank.POSTGRES, () -> heuristic, () ->
        {
        }).run());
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

        members = "0=127.0.0.1:" + LoopbackPorts.find(1)[0];
        final Path data = directory.resolve("data");
        Commands.synod(members, "restore", backup, "--id", "0", "--dir", data.toString()).check(0);
        store = closing(Store.on(closing(SynodNode.builder(0, members, data).stateMachine(new StoreMachine())
            .option("sessionTimeout", "10min").start())));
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
        return new Recovery(process, nameOf(database), () -> connect(database).resource, () ->
        {
        }).run();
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
