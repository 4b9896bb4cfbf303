// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.store;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import io.synod.bench.pause.StolenTime;
import io.synod.bench.run.harness.Cluster;
import io.synod.bench.run.harness.Interval;
import io.synod.bench.run.harness.Median;
import io.synod.bench.run.harness.Turns;
import io.synod.bench.tree.TreeLoad;

import static io.synod.bench.run.harness.Text.format;
import static io.synod.bench.run.harness.Text.header;
import static io.synod.bench.run.harness.Text.row;

@Command(
    name = "zookeeper",
    description = "Compares Synod's ZooKeeper gateway with ZooKeeper. Both run throughout, and get the same load in " +
        "alternating turns of a few seconds. Build it with ./mvnw -Pcontenders -DskipTests package.")
public final class ZooKeeperCommand extends ZooKeeperScenario
{
    private static final int WARM_UP_PARTS = 3;
    /** The number of clients in the warm-up. A single client would take too long to trigger JIT compilation. */
    private static final int WARM_CLIENTS = 60;
    private static final int WARM_IN_FLIGHT = 10;

    @Option(names = "--clients", split = ",", description = "Numbers of concurrent clients (default: 1,10,100).")
    private List<Integer> clients = List.of(1, 10, 100);

    @Option(
        names = "--kinds", split = ",", defaultValue = "set,get",
        description = "Operations to measure: ${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE}).")
    private List<TreeLoad.Kind> kinds;

    @Option(names = "--in-flight", description = "Requests in flight per client (default: ${DEFAULT-VALUE}).")
    private int inFlight = 1;

    @Option(names = "--rounds", description = "Turns per system; the median is reported (default: ${DEFAULT-VALUE}).")
    private int rounds = 5;

    @Option(names = "--seconds", description = "Seconds per load in each turn (default: 2).")
    private double seconds = 2;

    @Option(names = "--warm-up", description = "Warm-up time in seconds for each system, with all loads (default: 60).")
    private double warmUpSeconds = 60;

    /** The result of one load in one round, and the CPU time of all members per request. */
    private record Sample(Cluster cluster, int round, double stolen, TreeLoad.Figures figures, double cpuUs)
        implements Turns.Outcome
    {
    }

    private final Turns turns = new Turns();

    @Override
    protected void run() throws Exception
    {
        requirePositive("--rounds", rounds);
        requireRange("--in-flight", inFlight, 1, TreeLoad.MAX_IN_FLIGHT);
        clients.forEach(count -> requirePositive("--clients", count));
        onCluster(GATEWAY, synod -> onZooKeeper(zooKeeper ->
        {
            warmUp(synod);
            warmUp(zooKeeper);
            final StringBuilder table = new StringBuilder(header(
                "per second; p50, p99 in us; CPU time of the members for a request in us", "Synod", "ZooKeeper",
                "times the rate (95% confidence interval)"));
            for (final TreeLoad.Kind kind : kinds)
            {
                for (final int count : clients)
                {
                    table.append(compare(synod, zooKeeper, kind, count));
                }
            }
            output("%n%s%nMedians of %d turns.%n%n%s", table, rounds, turns.table());
        }));
    }

    /** Warms up with each kind of load, because the JIT recompiles when the load changes. */
    private void warmUp(final Cluster cluster) throws IOException
    {
        final double secondsOfPart = warmUpSeconds / WARM_UP_PARTS / 2 / kinds.size();
        for (int i = 0; i < WARM_UP_PARTS; i++)
        {
            for (final TreeLoad.Kind kind : kinds)
            {
                try (TreeLoad load = new TreeLoad(servers(cluster), WARM_CLIENTS, payload))
                {
                    load.run(kind, WARM_IN_FLIGHT, secondsOfPart);
                }
                for (final int count : clients)
                {
                    runLoad(cluster, 0, kind, count, secondsOfPart / clients.size());
                }
            }
        }
    }

    /** Returns a row of the table. */
    private String compare(final Cluster synod, final Cluster zooKeeper, final TreeLoad.Kind kind, final int count)
        throws Exception
    {
        final List<Sample> ours = new ArrayList<>();
        final List<Sample> theirs = new ArrayList<>();
        turns.alternate(List.of(synod, zooKeeper), Cluster::name, rounds,
            (cluster, round) -> Optional.of(runLoad(cluster, round, kind, count, seconds)),
            sample -> (sample.cluster.equals(synod) ? ours : theirs).add(sample));
        return row(name(kind, count), cell(ours), cell(theirs),
            Interval.ofRatio(ours, theirs, each -> each.figures.rate()).describe());
    }

    private Sample runLoad(
        final Cluster cluster, final int round, final TreeLoad.Kind kind, final int count, final double duration)
        throws IOException
    {
        try (TreeLoad load = new TreeLoad(servers(cluster), count, payload))
        {
            final StolenTime machine = new StolenTime();
            final long cpuNs = cluster.membersCpuNs();
            final TreeLoad.Figures figures = load.run(kind, inFlight, duration);
            final double cpuUs = (cluster.membersCpuNs() - cpuNs) / 1e3 / figures.requests();
            print(format("%s %s: %,.0f a second, p50 %,.0f us, p99 %,.0f us, CPU time per request %,.0f us",
                cluster.name(), name(kind, count), figures.rate(), figures.medianUs(), figures.p99Us(), cpuUs));
            return new Sample(cluster, round, machine.share(), figures, cpuUs);
        }
    }

    private static String name(final TreeLoad.Kind kind, final int count)
    {
        return kind.name().toLowerCase(Locale.ROOT) + ", " + count + " clients";
    }

    private static String cell(final List<Sample> turns)
    {
        return format("%,.0f; %,.0f, %,.0f; %,.0f", Median.of(turns, each -> each.figures.rate()),
            Median.of(turns, each -> each.figures.medianUs()), Median.of(turns, each -> each.figures.p99Us()),
            Median.of(turns, Sample::cpuUs));
    }
}
