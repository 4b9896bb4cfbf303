// SPDX-License-Identifier: Apache-2.0
package io.synod.xa;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

import io.synod.branches.BranchKeys;
import io.synod.branches.BranchRecord.State;
import io.synod.branches.BranchTable;
import io.synod.processes.ProcessCluster;
import io.synod.store.HeldLease;
import io.synod.store.Store;
import io.synod.store.StoreMachine;
import io.synod.testkit.TestDatabase;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * The proof, with real processes and databases. A teller holds 16 transfers at once, at every {@link Step} and in both
 * orders of the databases, and then something fails. This JVM is the survivor.
 */
@Tag("long-rest")
@Tag("slow")
@Tag("once")
class TakeoverTest
{
    private static final List<Step> ALL_STEPS = IntStream.range(0, Step.ACCOUNTS).mapToObj(Step::ofAccount).toList();

    @TempDir
    static Path directory;
    private static Bank bank;
    private static ProcessCluster cluster;
    private static Store store;
    private static SynodXa survivor;
    private static TellerProcess teller;
    private int first;

    @BeforeAll
    static void start() throws Exception
    {
        bank = Bank.forTest();
        cluster = ProcessCluster.of(StoreMachine::new).option("sessionTimeout", "2s").start();
        store = Store.on(cluster.newClient());
        survivor = SynodXa.builder(store, Teller.APPLICATION).database(Bank.POSTGRES, Bank.source(bank.postgres.url()))
            .database(Bank.MARIADB, Bank.source(bank.mariaDb.url())).scanInterval(Duration.ofMillis(300)).start();
    }

    @AfterAll
    static void stop() throws Exception
    {
        for (final AutoCloseable part : Arrays.<AutoCloseable>asList(teller, survivor, store, bank, cluster))
        {
            if (part != null)
            {
                part.close();
            }
        }
    }

    @Test
    void finishesTheTransactionsOfAKilledProcess() throws Exception
    {
        holdAtEveryStep();
        teller.destroy();
        checkFenced(settle());
    }

    @Test
    void fencesAProcessThatIsPausedBeyondItsLease() throws Exception
    {
        holdAtEveryStep();
        final String name = teller.ask("status").get(0).split(" ")[1];
        teller.pause();
        // MariaDB keeps its branches for the open connections: 4 steps have one in both orders, 2 steps in one order.
        Await.until(() -> bank.prepared(bank.postgres) == 0 && !table().isLive(name) &&
            survivor.status().inDoubt().stream().filter(branch -> "attached".equals(branch.reason())).count() == 10,
            survivor::status);
        assertEquals(10, bank.prepared(bank.mariaDb));
        teller.resume();
        checkFenced(check(teller.finish()));

        Await.until(() -> teller.ask("status").get(0).startsWith("true"), () -> teller);
        assertNotEquals("true " + name, teller.ask("status").get(0));
    }

    @Test
    void finishesAfterBothDatabasesHaveRestarted() throws Exception
    {
        holdAtEveryStep();
        bank.both().forEach(TestDatabase::restart);
        check(teller.finish());
    }

    @Test
    void waitsForDatabasesThatAreDownWhenTheProcessDies() throws Exception
    {
        holdAtEveryStep();
        bank.both().forEach(TestDatabase::crash);
        try
        {
            teller.destroy();
            Await.until(() -> survivor.status().unreachable().size() == 2 &&
                survivor.status().inDoubt().stream().anyMatch(branch -> "unreachable".equals(branch.reason())),
                survivor::status);
        }
        finally
        {
            bank.both().forEach(TestDatabase::start);
        }
        checkFenced(settle());
    }

    @Test
    void survivesTheDeathOfTheLeader() throws Exception
    {
        holdAtEveryStep();
        final int leader = cluster.awaitLeader();
        cluster.kill(leader);
        check(teller.finish());
        cluster.start(leader);
    }

    @Test
    void waitsWhileTheClusterIsUnreachable() throws Exception
    {
        holdAtEveryStep();
        // It is lost after 4 s, which is later than the teller's lease and session.
        final HeldLease timer = store.newLease(Duration.ofSeconds(6)).exceptionally(ex -> null).get();
        IntStream.range(0, cluster.size()).forEach(cluster::cutClients);
        final List<String> early = new ArrayList<>();
        try
        {
            early.addAll(teller.ask("go"));
            Await.until(() -> timer == null || !timer.isHeld(), () -> "the lease is still held");
        }
        finally
        {
            cluster.heal();
        }
        final Map<Integer, String> outcomes = new HashMap<>(teller.finish());
        early.forEach(line -> outcomes.put(Integer.valueOf(line.split(" ")[0]), line.split(" ")[1]));
        check(outcomes);
    }

    /** The control: Narayana's own recovery is right with its directory, and wrong without it. */
    @Test
    void failsWithTheFileStoreWhenTheDiskIsLost() throws Exception
    {
        if (Boolean.getBoolean("synod.long"))
        {
            assertEquals(List.of(0L, 0L, 0L, 0L, 0L, 0L, 1L, 1L, 1L, 1L, 1L, 1L), recoverWithFileStore(false));
        }
        final AssertionError error = assertThrows(AssertionError.class, () -> recoverWithFileStore(true));
        assertTrue(error.getMessage().startsWith("the total is wrong"), error::toString);
    }

    private List<Long> recoverWithFileStore(final boolean isDiskLost) throws Exception
    {
        final List<Step> steps =
            ALL_STEPS.stream().filter(step -> step != Step.DECISION_UNSENT && step != Step.DECISION_SENT).toList();
        first = bank.open(Step.ACCOUNTS);
        final Path disk = directory.resolve("disk-" + first);
        try (TellerProcess victim = new TellerProcess(disk, Teller.FILE_STORE, bank))
        {
            victim.hold(first, steps);
            if (isDiskLost)
            {
                victim.destroy();
            }
        }
        try (TellerProcess replacement = new TellerProcess(disk, Teller.FILE_STORE, bank))
        {
            Await.until(() -> replacement.ask("recover").isEmpty() && bank.prepared() == 0, () -> replacement);
        }
        return bank.transfers(first, steps.size());
    }

    /** Faults at random moments of a full load reach the points between the steps, too. */
    @Test
    @EnabledIfSystemProperty(named = "synod.long", matches = "true")
    void keepsTheTotalUnderLoadWithRandomFaults() throws Exception
    {
        final Random random = new Random();
        for (int round = 0; round < Integer.getInteger("synod.xa.rounds", 60); round++)
        {
            prepareTeller();
            teller.ask("load " + first + " " + Step.ACCOUNTS);
            final long wanted = 1L + random.nextInt(30);
            Await.until(() -> bank.transfers(bank.postgres, first, 1).get(0) >= wanted, () -> teller);
            final int fault = random.nextInt(5);
            inflict(fault);
            final Map<Integer, String> commits = teller.isAlive() ? teller.finish() : Map.of();
            final List<Long> transfers = settle();
            commits.forEach((account, count) ->
                assertEquals(Long.valueOf(count), transfers.get(account - first), () -> "fault " + fault + teller));
        }
    }

    private void inflict(final int fault) throws Exception
    {
        switch (fault)
        {
            case 0 -> teller.destroy();
            case 1 ->
            {
                teller.pause();
                Await.until(() -> table().owners() <= 1 && bank.prepared(bank.postgres) == 0, survivor::status);
                teller.resume();
            }
            case 2 -> bank.postgres.restart();
            case 3 -> bank.mariaDb.restart();
            default ->
            {
                final int leader = cluster.awaitLeader();
                cluster.kill(leader);
                cluster.start(leader);
                cluster.awaitMembers();
            }
        }
    }

    private void prepareTeller() throws Exception
    {
        if (teller == null || !teller.isAlive())
        {
            teller = new TellerProcess(directory.resolve("teller"), cluster.members(), bank);
        }
        first = bank.open(Step.ACCOUNTS);
    }

    private void holdAtEveryStep() throws Exception
    {
        prepareTeller();
        teller.hold(first, ALL_STEPS);
    }

    private static BranchTable table() throws Exception
    {
        return BranchTable.read(store, new BranchKeys(Teller.APPLICATION)).get();
    }

    /** Waits until nothing is prepared or reported, and returns the transfers, on which the databases must agree. */
    private List<Long> settle() throws Exception
    {
        Await.until(() -> bank.prepared() == 0 && survivor.status().inDoubt().isEmpty() &&
            table().records().stream().allMatch(record -> record.state() == State.FINISHED),
            () -> bank.prepared() + " prepared, " + table().records() + teller);
        return bank.transfers(first, Step.ACCOUNTS);
    }

    /** The teller must have been told the truth, and every decision must have been carried out. */
    private List<Long> check(final Map<Integer, String> outcomes) throws Exception
    {
        final List<Long> transfers = settle();
        for (int i = 0; i < Step.ACCOUNTS; i++)
        {
            final String where = ALL_STEPS.get(i) + " " + transfers + teller;
            assertEquals(transfers.get(i) == 0 ? "rolled-back" : "committed", outcomes.get(first + i), where);
            assertTrue(transfers.get(i) == 1 || transfers.get(i) == 0 && !ALL_STEPS.get(i).isDecided(), where);
        }
        return transfers;
    }

    private static void checkFenced(final List<Long> transfers)
    {
        for (int i = 0; i < Step.ACCOUNTS; i++)
        {
            final Step step = ALL_STEPS.get(i);
            if (step.isDecided() || step.isUndecided())
            {
                assertEquals(step.isDecided() ? 1 : 0, transfers.get(i), step + " " + transfers);
            }
        }
    }
}
