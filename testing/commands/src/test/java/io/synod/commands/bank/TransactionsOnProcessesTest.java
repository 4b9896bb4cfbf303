// SPDX-License-Identifier: Apache-2.0
package io.synod.commands.bank;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import org.agrona.CloseHelper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

import io.synod.LogInfo;
import io.synod.LogOptions;
import io.synod.node.MemberChangeResult;
import io.synod.node.SynodClient;
import io.synod.node.SynodNode;
import io.synod.processes.ProcessCluster;
import io.synod.serializability.Access;
import io.synod.serializability.Report;
import io.synod.serializability.Serializability;
import io.synod.serializability.TransactionHistory;
import io.synod.serializability.Workload;
import io.synod.store.StoreMachine;
import io.synod.testkit.LoopbackPorts;
import io.synod.transactions.PartitionedStore;
import io.synod.transport.client.MemberChange;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Transfers and list appends on real processes, under the faults that the demo leaves out. */
@Tag("long-tools")
@Tag("slow")
@EnabledIfSystemProperty(named = "synod.long", matches = "true")
class TransactionsOnProcessesTest
{
    private static final Accounts ACCOUNTS = new Accounts(40, 4_000);
    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final int CLIENTS = 4;

    private final Workload workload = Workload.listAppend(1).withRangeReads().withKeys(24);
    private final TransactionHistory history = new TransactionHistory();
    private final Semaphore commits = new Semaphore(0);
    private volatile boolean isOver;
    private SynodNode added;
    @TempDir
    private Path directory;

    @Test
    void theHistoryIsStrictlySerializableDespitePausesPartitionsSplitsCrashesAndMemberChanges() throws Exception
    {
        final ExecutorService threads = Executors.newCachedThreadPool();
        try (ProcessCluster cluster =
            ProcessCluster.of(StoreMachine::new).members(4).option("namedLogs", "true").start())
        {
            final SynodClient client = cluster.newClient();
            final PartitionedStore store = PartitionedStore.create(client.logs(), "bank", LogOptions.defaults(),
                Accounts.keyOf(20), ListKeys.LANE_STARTS.get(0)).get().withTimeout(PATIENCE);
            store.transactAsync(ACCOUNTS::open).get();
            final List<Future<Void>> clients =
                IntStream.range(0, CLIENTS).mapToObj(number -> threads.submit(() -> work(store, number))).toList();
            disturb(cluster, client, store);
            isOver = true;
            for (final Future<Void> each : clients)
            {
                each.get();
            }
            final List<Access> reads = workload.finalReads().stream().flatMap(List::stream).toList();
            history.begin(CLIENTS, reads).committed(store.transactAsync(tx -> ListKeys.run(tx, reads)).get());
            assertEquals(ACCOUNTS.total(), store.transactAsync(ACCOUNTS::sum).get());
            final Report report = Serializability.checkStrict(history.transactions());
            System.out.println(report);
            assertTrue(report.isValid(), report.description());
        }
        finally
        {
            threads.shutdownNow();
            CloseHelper.close(added);
        }
    }

    private void disturb(final ProcessCluster cluster, final SynodClient client, final PartitionedStore store)
        throws Exception
    {
        awaitReplicas(client);
        cluster.pause(0);
        awaitCommits();
        cluster.resume(0);
        store.split(Accounts.keyOf(10)).get();
        awaitReplicas(client);
        cluster.isolate(1);
        awaitCommits();
        cluster.heal();
        store.split(ListKeys.LANE_STARTS.get(1)).get();
        awaitReplicas(client);
        cluster.kill(2);
        awaitCommits();
        cluster.start(2);
        cluster.awaitMembers();
        awaitReplicas(client);
        addMember(cluster, client);
        cluster.kill(3);
        // The removal succeeds once the member's replicas have moved to the others.
        change(client, MemberChange.REMOVE, 3);
        awaitCommits();
    }

    /** The new member runs in this process. Replicas move to it while the clients work. */
    private void addMember(final ProcessCluster cluster, final SynodClient client) throws Exception
    {
        added = SynodNode.builder(4, cluster.members() + ",4=127.0.0.1:" + LoopbackPorts.find(1)[0], directory)
            .stateMachine(new StoreMachine()).option("durability", "WRITTEN").namedLogs().join().start();
        change(client, MemberChange.ADMIT, 4);
        change(client, MemberChange.PROMOTE, 4);
        final long startNs = System.nanoTime();
        while (client.logs().list("bank").get().stream().noneMatch(log -> log.replicas().contains(4)))
        {
            assertTrue(System.nanoTime() - startNs < PATIENCE.toNanos(), "no replica moves to the new member");
            awaitCommits();
        }
        awaitReplicas(client);
    }

    private void change(final SynodClient client, final MemberChange change, final int memberId)
        throws InterruptedException
    {
        final long startNs = System.nanoTime();
        while (client.admin().change(change, memberId, Duration.ofSeconds(10)) != MemberChangeResult.DONE)
        {
            assertTrue(System.nanoTime() - startNs < PATIENCE.toNanos(), change + " of member " + memberId + " fails");
            awaitCommits();
        }
    }

    /** A log may start on a majority only, and gain its last replica later. */
    private void awaitReplicas(final SynodClient client) throws Exception
    {
        final long startNs = System.nanoTime();
        do
        {
            assertTrue(System.nanoTime() - startNs < PATIENCE.toNanos(), "too few replicas");
            awaitCommits();
        }
        while (!client.logs().list("bank").get().stream()
            .allMatch(log -> log.replicas().size() == 3 && log.state() == LogInfo.State.LIVE));
    }

    private void awaitCommits() throws InterruptedException
    {
        commits.drainPermits();
        assertTrue(commits.tryAcquire(10 * CLIENTS, PATIENCE.toSeconds(), TimeUnit.SECONDS), "nothing commits");
    }

    private Void work(final PartitionedStore store, final int number) throws Exception
    {
        final Random random = new Random(number);
        while (!isOver)
        {
            final List<Access> plan = workload.next();
            final int from = random.nextInt(ACCOUNTS.count());
            final int to = random.nextInt(ACCOUNTS.count());
            history.begin(number, plan).committed(store.transactAsync(tx ->
                ACCOUNTS.transfer(tx, from, to, 70).thenCombine(ListKeys.run(tx, plan), (moved, done) -> done)).get());
            if (random.nextInt(20) == 0)
            {
                assertEquals(ACCOUNTS.total(), store.transactAsync(ACCOUNTS::sum).get());
            }
            commits.release();
        }
        return null;
    }
}
