// SPDX-License-Identifier: Apache-2.0
package io.synod.commands.demo;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

import io.synod.LogOptions;
import io.synod.commands.bank.Accounts;
import io.synod.commands.bank.ListKeys;
import io.synod.diagnosis.StatusFormat;
import io.synod.node.SynodClient;
import io.synod.serializability.Access;
import io.synod.serializability.Report;
import io.synod.serializability.Serializability;
import io.synod.serializability.TransactionHistory;
import io.synod.serializability.Workload;
import io.synod.store.KeyRange;
import io.synod.testkit.JavaProcess;
import io.synod.tools.cli.Exit;
import io.synod.transactions.PartitionedStore;

/** Moves money between partitions while members and clients are killed, and then checks the total and the history. */
final class BankDemo
{
    static final String STORE = "bank";
    static final Accounts ACCOUNTS = new Accounts(100, 100_000);

    private static final long TIMEOUT_S = 120;
    private static final long TICK_MS = 50;
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);

    @FunctionalInterface
    private interface Event
    {
        void run() throws InterruptedException, ExecutionException, TimeoutException;
    }

    private final DemoCluster cluster;
    private final DemoPlan plan;
    private final DemoScreen screen;
    private final Workload workload = Workload.listAppend(System.nanoTime()).withKeys(48).withMaxAccesses(3);
    private final TransactionHistory history = new TransactionHistory();
    private final List<BankClient> clients;
    private PartitionedStore store;
    private long tickNs;
    private long committedAtTick;

    BankDemo(final DemoCluster cluster, final DemoPlan plan, final DemoScreen screen)
    {
        this.cluster = cluster;
        this.plan = plan;
        this.screen = screen;
        clients = List.of(new BankClient(0, cluster, workload, history), new BankClient(1, cluster, workload, history));
    }

    int run() throws InterruptedException
    {
        screen.print(cluster.all.size() + " members and " + clients.size() + " clients on this machine, as separate " +
            "processes; journals in " + cluster.directory + (cluster.isTemporary ? ", removed at the end" : ""));
        cluster.options.add("namedLogs=true");
        cluster.launcher.startAll();
        try (SynodClient client = SynodClient.builder(cluster.members).connect())
        {
            open(client);
            work();
            return verify() ? Exit.OK : fail("the check has failed");
        }
        catch (final ExecutionException | TimeoutException ex)
        {
            return fail(String.valueOf(ex.getCause() == null ? ex : ex.getCause()));
        }
        finally
        {
            for (final BankClient client : clients)
            {
                client.killAndWait();
            }
        }
    }

    private static <T> T await(final Future<T> future)
        throws InterruptedException, ExecutionException, TimeoutException
    {
        return future.get(TIMEOUT_S, TimeUnit.SECONDS);
    }

    private void open(final SynodClient client) throws InterruptedException, ExecutionException, TimeoutException
    {
        store = await(PartitionedStore.create(client.logs(), STORE, LogOptions.defaults(),
            Accounts.keyOf(25), Accounts.keyOf(50), ListKeys.LANE_STARTS.get(0)))
            .withTimeout(Duration.ofSeconds(TIMEOUT_S));
        if (!await(store.transactAsync(tx -> tx.list(KeyRange.all(), 1))).isEmpty())
        {
            throw new ExecutionException(new IllegalStateException("--dir already has a bank: use an empty directory"));
        }
        await(store.transactAsync(ACCOUNTS::open));
        screen.print(ACCOUNTS.count() + " accounts in 4 partitions hold " + StatusFormat.number(ACCOUNTS.total()) +
            ". Each transaction moves money, and reads or appends to lists that reveal its order.");
        clients.forEach(BankClient::start);
    }

    /** Spreads the events (kills, restarts and a split) over the run. Every client must commit after each. */
    private void work() throws InterruptedException, ExecutionException, TimeoutException
    {
        final List<Event> events = !plan.isKillWanted ? List.of(this::split) : List.of(
            () -> restart(clients.get(0)), () -> kill(0), () -> restart(0), this::split,
            () -> restart(clients.get(1)), () -> kill(1), () -> restart(1));
        workUntil(() -> clients.stream().allMatch(BankClient::isServing));
        final long startNs = System.nanoTime();
        tickNs = startNs;
        committedAtTick = committed();
        screen.start(startNs);
        for (int i = 0; i <= events.size(); i++)
        {
            final double share = (i + 1.0) / (events.size() + 1);
            final long[] before = clients.stream().mapToLong(client -> client.committed.get()).toArray();
            workUntil(() -> plan.isTimeOver((long)((System.nanoTime() - startNs) / share)) &&
                clients.stream().allMatch(client -> client.committed.get() > before[client.number]));
            if (i < events.size())
            {
                events.get(i).run();
            }
        }
        for (final BankClient client : clients)
        {
            client.finish();
        }
    }

    private long committed()
    {
        return clients.stream().mapToLong(client -> client.committed.get()).sum();
    }

    private void workUntil(final BooleanSupplier isDone) throws InterruptedException, TimeoutException
    {
        long progressNs = System.nanoTime();
        long known = committed();
        while (!isDone.getAsBoolean())
        {
            TimeUnit.MILLISECONDS.sleep(TICK_MS);
            final long nowNs = System.nanoTime();
            final long committed = committed();
            progressNs = committed > known ? nowNs : progressNs;
            known = committed;
            final JavaProcess dead = Stream.concat(cluster.all.stream(), clients.stream()).filter(JavaProcess::hasDied)
                .findFirst().orElse(null);
            if (dead != null || nowNs - progressNs > TIMEOUT_S * SECOND_NS)
            {
                throw new TimeoutException(dead != null ? dead + " has exited" : "no transaction commits");
            }
            if (tickNs != 0 && nowNs - tickNs >= SECOND_NS)
            {
                screen.line(nowNs, StatusFormat.number(committed) + " committed  " +
                    StatusFormat.number((committed - committedAtTick) * SECOND_NS / (nowNs - tickNs)) + "/s");
                tickNs = nowNs;
                committedAtTick = committed;
            }
        }
    }

    private void restart(final BankClient client) throws InterruptedException
    {
        screen.event("kill -9 client " + client.number + " with transactions in flight, and start another");
        client.killAndWait();
        client.start();
    }

    private void kill(final int memberId)
    {
        screen.event("kill -9 member " + memberId);
        cluster.all.get(memberId).kill();
        cluster.all.get(memberId).awaitEnd();
    }

    private void restart(final int memberId) throws InterruptedException, TimeoutException
    {
        screen.event("member " + memberId + " restarts");
        final DemoMember member = cluster.all.get(memberId);
        cluster.launcher.start(member.memberId);
        workUntil(() -> member.counter("leaderBallot") != 0);
    }

    private void split() throws InterruptedException, ExecutionException, TimeoutException
    {
        await(store.split(Accounts.keyOf(75)));
        screen.event("a partition has split at " + Accounts.keyOf(75));
    }

    private boolean verify() throws InterruptedException, ExecutionException, TimeoutException
    {
        final List<Access> reads = workload.finalReads().stream().flatMap(List::stream).toList();
        for (int from = 0; from < reads.size(); from += 100)
        {
            final List<Access> some = reads.subList(from, Math.min(reads.size(), from + 100));
            history.begin(clients.size(), some).committed(await(store.transactAsync(tx -> ListKeys.run(tx, some))));
        }
        final long total = await(store.transactAsync(ACCOUNTS::sum));
        final Report report = Serializability.checkStrict(history.transactions());
        screen.print(DemoScreen.bold("total: " + StatusFormat.number(total) + (total == ACCOUNTS.total() ?
            ", exactly as at the start" : " instead of " + StatusFormat.number(ACCOUNTS.total()))));
        screen.print(DemoScreen.bold("history: " + report.description()));
        return total == ACCOUNTS.total() && report.isValid();
    }

    private int fail(final String why)
    {
        cluster.launcher.keepDirectory();
        screen.print("FAILED: " + why + "; the logs of members and clients are in " + cluster.directory);
        return Exit.FINDING;
    }
}
