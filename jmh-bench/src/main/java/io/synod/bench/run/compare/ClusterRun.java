// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.compare;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.synod.bench.load.Child;
import io.synod.bench.load.ClientMain;
import io.synod.bench.load.ClientResult;
import io.synod.bench.load.Load;
import io.synod.bench.load.RunFailure;
import io.synod.bench.pause.CpuTime;
import io.synod.bench.pause.MachinePauses;
import io.synod.bench.pause.StolenTime;
import io.synod.bench.run.harness.Cluster;
import io.synod.bench.run.harness.Conditions;
import io.synod.bench.run.harness.WarmUp;

/** Runs loads on a cluster, one after the other, with client processes that each generate the same load. */
public final class ClusterRun
{
    /** The time for a restarted member to find the others and catch up. */
    private static final Duration RETURN_TIME = Duration.ofSeconds(4);
    /** The unmeasured start of a turn. */
    private static final Duration LEAD_IN = Duration.ofMillis(250);
    /** The same with new connections, and in the first turn, when the JIT recompiles what the first rest changed. */
    private static final Duration LONG_LEAD_IN = Duration.ofSeconds(2);

    private final Cluster cluster;
    private final List<Child> clients;
    private final Limits limits;
    /** The last warm-up; null on a new cluster. */
    private WarmUp warmUp;
    /** The number of that warm-up's first command. */
    private long firstNumber;

    /**
     * How long the loads run.
     *
     * @param warmUp        the longest warm-up of new processes, for a load without a fixed warm-up time.
     * @param laterWarmUp   the same for further loads.
     * @param kills         the number of leaders that a failover load kills.
     * @param replaySeconds how long a replay is measured.
     */
    public record Limits(Duration warmUp, Duration laterWarmUp, int kills, int replaySeconds)
    {
        /** For loads with a fixed warm-up time, and without kills or replays. */
        public static final Limits NONE = new Limits(Duration.ZERO, Duration.ZERO, 0, 0);
    }

    /** Starts the clients. */
    public ClusterRun(final Cluster cluster, final int clientCount, final Limits limits)
    {
        this.cluster = cluster;
        this.limits = limits;
        clients = cluster.startClients(clientCount);
    }

    /** Warms up, and measures one load. Earlier loads must not have lost commands or killed members. */
    public Result measure(final Case row, final int round)
    {
        return measure(row, round, startAndWarmUp(row.load(), row.audience()));
    }

    /** Prepares the cluster for the turns of a case that disturbs no member. Returns false if it lost commands. */
    boolean warmUp(final Case row)
    {
        final Load brief = row.load().withTimes(row.load().warmUpSeconds(), 1);
        return end(startAndWarmUp(brief, row.audience().isLive() ? row.audience() : Audience.NONE));
    }

    /** Measures the case of the last warm-up once. */
    Result turn(final Case row, final int round)
    {
        final SubscriberRun subscribers = new SubscriberRun(cluster, clients.get(0), row.audience());
        sendAll(ClientMain.LOAD + row.load().withTimes(Load.UNTIL_WARM, row.load().seconds()).toLine());
        WarmUp.leadIn(
            cluster, round == 1 || row.audience().isLive() || cluster.rest.isDisruptive() ? LONG_LEAD_IN : LEAD_IN);
        sendAll(ClientMain.MEASURE);
        return measure(row, round, subscribers);
    }

    /** Warms up, and keeps the load running during a measurement, which can call {@link WarmUp#acks}. */
    public void sustain(final Case row, final Cluster.Measurement measurement) throws Exception
    {
        final SubscriberRun subscribers = new SubscriberRun(cluster, clients.get(0), row.audience());
        sendAll(ClientMain.LOAD + row.load().withTimes(Load.UNTIL_WARM, 1).toLine());
        warmUp = WarmUp.awaitWarm(cluster, warmUp == null && row.load().window() < Load.WARM_WINDOW,
            warmUp == null ? limits.warmUp : limits.laterWarmUp);
        measurement.run(cluster);
        sendAll(ClientMain.MEASURE);
        if (!end(subscribers))
        {
            throw new RunFailure(cluster.name() + " has not acknowledged all commands of " + row.describe());
        }
    }

    private SubscriberRun startAndWarmUp(final Load load, final Audience audience)
    {
        final boolean startsProcesses = audience.isLive() && audience.processes() > cluster.subscribers.size();
        final SubscriberRun subscribers = new SubscriberRun(cluster, clients.get(0), audience);
        firstNumber = subscribers.appended();
        sendAll(ClientMain.LOAD + load.toLine());
        warmUp = warmUp == null ? warmUpNewCluster(load) :
            WarmUp.await(cluster, load, false, startsProcesses ? limits.warmUp : limits.laterWarmUp);
        return subscribers;
    }

    /** Waits for the end of a load whose results do not count. Returns whether all was acknowledged. */
    private boolean end(final SubscriberRun subscribers)
    {
        final List<ClientResult> results = awaitResults(Child.TIMEOUT.plusSeconds((long)warmUp.seconds()));
        subscribers.cancel();
        return results.stream().allMatch(each -> each.neverAcked() == 0);
    }

    private void sendAll(final String request)
    {
        clients.forEach(client -> client.send(request));
    }

    private Result measure(final Case row, final int round, final SubscriberRun subscribers)
    {
        final Duration limit = Duration.ofSeconds(60 + (long)warmUp.seconds() + row.load().seconds());
        final long fromNs =
            clients.stream().map(client -> Long.valueOf(client.await(ClientMain.BEGIN, limit))).toList().get(0);
        return row.load().kind() == Load.Kind.FAIL_OVER ?
            measureFailOver(row, round, limit) : measureLoad(row, round, limit, subscribers, fromNs);
    }

    private WarmUp warmUpNewCluster(final Load load)
    {
        // Read each statistic once before the measurement, because the first call spends about 100 ms loading classes.
        cluster.membersCpuNs();
        cluster.compilersNs();
        membersAllocated();
        cpuTimes();
        new StolenTime().share();
        new MachinePauses().close();
        return WarmUp.await(cluster, load, load.window() < Load.WARM_WINDOW, limits.warmUp);
    }

    private Result measureLoad(
        final Case row, final int round, final Duration limit, final SubscriberRun subscribers, final long fromNs)
    {
        subscribers.onBegin(fromNs);
        final long cpuBeforeNs = cluster.membersCpuNs();
        final List<CpuTime> before = cpuTimes();
        final StolenTime machine = new StolenTime();
        final long compilersBeforeNs = cluster.compilersNs();
        final long[] allocatedBefore = membersAllocated();
        final long pauseNs = awaitEnd(row.load().stopped(), limit);
        subscribers.onEnd(fromNs + TimeUnit.SECONDS.toNanos(row.load().seconds()));
        final List<CpuTime> after = cpuTimes();
        final double stolen = machine.share();
        final double others = machine.shareOfOthers(userNs(after) - userNs(before));
        final long cpuNs = cluster.membersCpuNs() - cpuBeforeNs;
        final double compiling = Math.max(0, cluster.compilersNs() - compilersBeforeNs) / 1e9 / row.load().seconds();
        final long[] allocated = membersAllocated();
        final List<ClientResult> measured = awaitResults(limit);
        final int leader = cluster.awaitLeader();
        final List<ProcessUse> uses = new ArrayList<>();
        for (int i = 0; i < allocated.length + clients.size(); i++)
        {
            final CpuTime cpu = after.get(i).minus(before.get(i));
            final ProcessUse.Role role = i == leader ? ProcessUse.Role.LEADER : ProcessUse.Role.FOLLOWER;
            uses.add(i < allocated.length ? new ProcessUse(role, cpu, allocated[i] - allocatedBefore[i]) :
                new ProcessUse(ProcessUse.Role.CLIENT, cpu, measured.get(i - allocated.length).allocated()));
        }
        uses.sort(Comparator.comparing(ProcessUse::role));
        final ClientResult sum = measured.stream().reduce(ClientResult::plus).orElseThrow();
        final Conditions conditions = new Conditions(warmUp, pauseNs, stolen, others, compiling, sum.rateSpread());
        return new Result(row, cluster.spec, round, sum, conditions, cpuNs, uses, List.of(),
            subscribers.finish(firstNumber, limits.replaySeconds));
    }

    /** The bytes that each member has allocated in its heap so far. */
    private long[] membersAllocated()
    {
        return cluster.members.stream().mapToLong(Child::allocated).toArray();
    }

    private List<CpuTime> cpuTimes()
    {
        return Stream.of(cluster.members, clients, cluster.subscribers).flatMap(List::stream)
            .map(Child::userAndSystemTime).toList();
    }

    private static long userNs(final List<CpuTime> times)
    {
        return times.stream().mapToLong(CpuTime::userNs).sum();
    }

    /**
     * Waits until the measurement ends, and keeps the given number of followers suspended meanwhile. Returns the
     * machine's longest pause during the wait.
     */
    private long awaitEnd(final int suspended, final Duration limit)
    {
        try (MachinePauses pauses = new MachinePauses())
        {
            final int leader = suspended == 0 ? -1 : cluster.awaitLeader();
            IntStream.range(0, cluster.members.size()).filter(id -> id != leader).limit(suspended)
                .forEach(id -> cluster.members.get(id).pause());
            clients.forEach(client -> client.await(ClientMain.END, limit));
            return pauses.longestNs();
        }
        finally
        {
            cluster.members.stream().filter(Child::isPaused).forEach(Child::resume);
        }
    }

    /** Kills leaders, and measures each recovery. A killed leader is restarted and catches up before the next kill. */
    private Result measureFailOver(final Case row, final int round, final Duration limit)
    {
        final Child client = clients.get(0);
        final List<Long> recoveriesNs = new ArrayList<>();
        final StolenTime machine = new StolenTime();
        try (MachinePauses pauses = new MachinePauses())
        {
            while (recoveriesNs.size() < limits.kills)
            {
                final int leader = cluster.awaitLeader();
                cluster.members.get(leader).kill();
                client.send(ClientMain.KILLED + System.nanoTime());
                recoveriesNs.add(Long.valueOf(client.await(ClientMain.RECOVERED, Child.TIMEOUT)));
                if (recoveriesNs.size() < limits.kills)
                {
                    cluster.launcher.start(leader).awaitRunning();
                    client.letRun(RETURN_TIME);
                }
            }
            sendAll(ClientMain.STOP);
            final Conditions conditions = new Conditions(warmUp, pauses.longestNs(), machine.share(), 0, 0, 0);
            final ClientResult sum = awaitResults(limit).stream().reduce(ClientResult::plus).orElseThrow();
            return new Result(row, cluster.spec, round, sum, conditions, 0, List.of(), recoveriesNs, Deliveries.none());
        }
    }

    private List<ClientResult> awaitResults(final Duration limit)
    {
        return clients.stream().map(client -> ClientResult.parse(client.await(ClientMain.DONE, limit))).toList();
    }
}
