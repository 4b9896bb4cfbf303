// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run;

import java.io.IOException;
import java.io.PrintWriter;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

import org.agrona.CloseHelper;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import io.synod.bench.tree.TreeLoad;
import io.synod.bench.tree.TreeLoad.Figures;
import io.synod.bench.tree.TreeLoad.Kind;
import io.synod.protocol.ConfigException;

/** Compares Synod's ZooKeeper gateway with ZooKeeper. */
@Command(
    name = "zookeeper", mixinStandardHelpOptions = true,
    description = "Compares Synod's ZooKeeper gateway with ZooKeeper. Both run throughout, and get the same load in " +
    "alternating turns of a few seconds. Build it with ./mvnw -Pcontenders -DskipTests package.")
final class ZooKeeperCommand implements Callable<Integer>
{
    private static final double NANOS_PER_MICRO = 1e3;
    private static final int WARM_UP_PARTS = 3;
    /** The warm-up uses many clients, because one would take long to run the code often enough for the JIT. */
    private static final int WARM_CLIENTS = 60;
    private static final int WARM_IN_FLIGHT = 10;

    @Spec
    private CommandSpec spec;

    @Mixin
    private ClusterOptions options;

    @Option(names = "--clients", split = ",", defaultValue = "1,10,100", description = "At once (${DEFAULT-VALUE}).")
    private List<Integer> clients;

    @Option(
        names = "--kinds", split = ",", defaultValue = "set,get",
        description = "Operations to measure: ${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE}).")
    private List<Kind> kinds;

    @Option(
        names = "--in-flight", defaultValue = "1",
        description = "Requests in flight per client (default: ${DEFAULT-VALUE}).")
    private int inFlight;

    @Option(names = "--payload", defaultValue = "100",
        description = "Data size per znode in bytes (default: ${DEFAULT-VALUE}).")
    private int payload;

    @Option(names = "--rounds", defaultValue = "5",
        description = "Turns per system; the median is reported (default: ${DEFAULT-VALUE}).")
    private int rounds;

    @Option(names = "--seconds", defaultValue = "2",
        description = "Seconds per load in each turn (default: ${DEFAULT-VALUE}).")
    private double seconds;

    @Option(
        names = "--warm-up", defaultValue = "60",
        description = "Warm-up time in seconds, in which each system gets all loads (default: ${DEFAULT-VALUE}).")
    private double warmUpSeconds;

    /** A load in one turn, and the processor time of all members together. */
    private record Measured(Figures figures, double cpuUs)
    {
    }

    private final Map<String, List<Measured>> measured = new LinkedHashMap<>();

    @Override
    public Integer call() throws IOException
    {
        options.check();
        if (rounds < 1 || inFlight < 1 || inFlight > TreeLoad.MAX_IN_FLIGHT || clients.stream().anyMatch(n -> n < 1))
        {
            throw new ConfigException("--rounds, --clients and --in-flight must be >= 1, and --in-flight <= " +
                TreeLoad.MAX_IN_FLIGHT);
        }
        final List<TreeCluster> clusters = new ArrayList<>();
        final StringBuilder text = new StringBuilder();
        try
        {
            for (final String system : TreeCluster.SYSTEMS)
            {
                clusters.add(TreeCluster.start(system, options));
            }
            for (final TreeCluster cluster : clusters)
            {
                warmUp(cluster);
            }
            for (int round = 0; round < rounds; round++)
            {
                for (final TreeCluster cluster : clusters)
                {
                    turn(cluster, seconds, measured);
                }
            }
            text.append(table());
            text.append('\n');
            for (final TreeCluster cluster : clusters)
            {
                text.append(cluster.describe());
            }
        }
        finally
        {
            CloseHelper.closeAll(clusters);
        }
        clusters.forEach(TreeCluster::deleteFiles);
        text.append("\nMedians of ").append(rounds).append(" turns; ").append(Report.machine()).append(". `")
            .append(Report.command(spec)).append("`\n");
        Files.writeString(options.out().resolve("report.md"), text);
        out().println(text);
        return 0;
    }

    private PrintWriter out()
    {
        return spec.commandLine().getOut();
    }

    /** Warms up with each kind of load, because the JIT recompiles when the load changes. */
    private void warmUp(final TreeCluster cluster) throws IOException
    {
        final double secondsOfPart = warmUpSeconds / WARM_UP_PARTS / 2 / kinds.size();
        for (int i = 0; i < WARM_UP_PARTS; i++)
        {
            for (final Kind kind : kinds)
            {
                try (TreeLoad load = new TreeLoad(cluster.servers(), WARM_CLIENTS, payload))
                {
                    load.run(kind, WARM_IN_FLIGHT, secondsOfPart);
                }
            }
            turn(cluster, secondsOfPart / clients.size(), new LinkedHashMap<>());
        }
    }

    private void turn(final TreeCluster cluster, final double secondsEach, final Map<String, List<Measured>> found)
        throws IOException
    {
        final List<InetSocketAddress> servers = cluster.servers();
        for (final Kind kind : kinds)
        {
            for (final int count : clients)
            {
                try (TreeLoad load = new TreeLoad(servers, count, payload))
                {
                    final long cpuNs = cluster.processes().membersCpuNs();
                    final Figures its = load.run(kind, inFlight, secondsEach);
                    final double cpuUs =
                        (cluster.processes().membersCpuNs() - cpuNs) / NANOS_PER_MICRO / its.requests();
                    found.computeIfAbsent(key(cluster.name(), kind, count), key -> new ArrayList<>())
                        .add(new Measured(its, cpuUs));
                    out().printf(Locale.ROOT, "%s %s, %d clients: %,.0f a second, p50 %,.0f us, p99 %,.0f us, " +
                        "CPU time per request %,.0f us%n", cluster.name(), kind, count, its.rate(),
                        its.medianUs(), its.p99Us(), cpuUs);
                    out().flush();
                }
            }
        }
    }

    private static String key(final String system, final Kind kind, final int count)
    {
        return system + " " + kind + " " + count;
    }

    private String table()
    {
        final StringBuilder text = new StringBuilder("\n| per second; p50, p99 in us; CPU time of the members " +
            "for a request in us | Synod | ZooKeeper | times the rate: median of the turns, least and most |\n" +
            "|---|---|---|---|\n");
        for (final Kind kind : kinds)
        {
            for (final int count : clients)
            {
                final List<Measured> synod = measured.get(key(TreeCluster.SYSTEMS.get(0), kind, count));
                final List<Measured> other = measured.get(key(TreeCluster.SYSTEMS.get(1), kind, count));
                final double[] ratios = IntStream.range(0, rounds)
                    .mapToDouble(i -> synod.get(i).figures.rate() / other.get(i).figures.rate()).sorted().toArray();
                text.append(String.format(Locale.ROOT, "| %s, %d clients | %s | %s | %.2f (%.2f to %.2f) |%n",
                    kind.name().toLowerCase(Locale.ROOT), count, cell(synod), cell(other), median(ratios),
                    ratios[0], ratios[rounds - 1]));
            }
        }
        return text.toString();
    }

    private static String cell(final List<Measured> all)
    {
        return String.format(Locale.ROOT, "%,.0f; %,.0f, %,.0f; %,.0f", median(all, each -> each.figures.rate()),
            median(all, each -> each.figures.medianUs()), median(all, each -> each.figures.p99Us()),
            median(all, Measured::cpuUs));
    }

    private static double median(final List<Measured> all, final ToDoubleFunction<Measured> figure)
    {
        final double[] sorted = all.stream().mapToDouble(figure).toArray();
        Arrays.sort(sorted);
        return median(sorted);
    }

    private static double median(final double... sorted)
    {
        return (sorted[sorted.length / 2] + sorted[(sorted.length - 1) / 2]) / 2;
    }
}
