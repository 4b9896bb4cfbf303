// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import io.synod.bench.tree.TreeLoad;

import static io.synod.bench.run.Text.format;
import static io.synod.bench.run.Text.header;

@Command(
    name = "zookeeper",
    description = "Compares Synod's ZooKeeper gateway with ZooKeeper. Both run throughout, and get the same load in " +
        "alternating turns of a few seconds. Build it with ./mvnw -Pcontenders -DskipTests package.")
final class ZooKeeperCommand extends ZooKeeperScenario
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
    private record Sample(Cluster cluster, String load, TreeLoad.Figures figures, double cpuUs)
    {
    }

    private final List<Sample> samples = new ArrayList<>();

    @Override
    void run() throws Exception
    {
        requirePositive("--rounds", rounds);
        requireRange("--in-flight", inFlight, 1, TreeLoad.MAX_IN_FLIGHT);
        clients.forEach(count -> requirePositive("--clients", count));
        onCluster(GATEWAY, synod -> onZooKeeper(zooKeeper ->
        {
            warmUp(synod);
            warmUp(zooKeeper);
            samples.clear();
            for (int round = 0; round < rounds; round++)
            {
                runLoads(synod, seconds);
                runLoads(zooKeeper, seconds);
            }
            output("%n%s", header("per second; p50, p99 in us; CPU time of the members for a request in us", "Synod",
                "ZooKeeper", "times the rate: median of the turns, least and most"));
            samples.stream().map(Sample::load).distinct()
                .forEach(load -> compare(load, samplesOf(synod, load), samplesOf(zooKeeper, load)));
            output("%nMedians of %d turns.", rounds);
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
            }
            runLoads(cluster, secondsOfPart / clients.size());
        }
    }

    private void runLoads(final Cluster cluster, final double secondsEach) throws IOException
    {
        final List<InetSocketAddress> servers = servers(cluster);
        for (final TreeLoad.Kind kind : kinds)
        {
            for (final int count : clients)
            {
                try (TreeLoad load = new TreeLoad(servers, count, payload))
                {
                    final long cpuNs = cluster.membersCpuNs();
                    final TreeLoad.Figures figures = load.run(kind, inFlight, secondsEach);
                    final double cpuUs = (cluster.membersCpuNs() - cpuNs) / 1e3 / figures.requests();
                    final String name = kind.name().toLowerCase(Locale.ROOT) + ", " + count + " clients";
                    samples.add(new Sample(cluster, name, figures, cpuUs));
                    print(format("%s %s: %,.0f a second, p50 %,.0f us, p99 %,.0f us, CPU time per request %,.0f us",
                        cluster.spec.contender(), name, figures.rate(), figures.medianUs(), figures.p99Us(), cpuUs));
                }
            }
        }
    }

    private List<Sample> samplesOf(final Cluster cluster, final String load)
    {
        return samples.stream().filter(sample -> sample.cluster.equals(cluster) && sample.load.equals(load)).toList();
    }

    private void compare(final String load, final List<Sample> synod, final List<Sample> zooKeeper)
    {
        final List<Double> ratios = IntStream.range(0, synod.size())
            .mapToObj(turn -> synod.get(turn).figures.rate() / zooKeeper.get(turn).figures.rate()).toList();
        output("| %s | %s | %s | %.2f (%.2f to %.2f) |", load, cell(synod), cell(zooKeeper),
            Metric.median(ratios, Double::doubleValue), Collections.min(ratios), Collections.max(ratios));
    }

    private static String cell(final List<Sample> turns)
    {
        return format("%,.0f; %,.0f, %,.0f; %,.0f", Metric.median(turns, each -> each.figures.rate()),
            Metric.median(turns, each -> each.figures.medianUs()), Metric.median(turns, each -> each.figures.p99Us()),
            Metric.median(turns, Sample::cpuUs));
    }
}
