// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import io.synod.bench.tree.ManyNodes;
import io.synod.bench.tree.TreeLoad;
import io.synod.protocol.ConfigException;

/** Compares Synod and ZooKeeper under many znodes and watches. */
@Command(
    name = "znodes", mixinStandardHelpOptions = true,
    description = "Compares Synod's ZooKeeper gateway with ZooKeeper under many znodes and watches: memory, the " +
    "worst latency of concurrent writers, and a member's restart time. A million znodes need --jvm=-Xms3g " +
    "--jvm=-Xmx3g. Build it with ./mvnw -Pcontenders -DskipTests package.")
final class ManyNodesCommand implements Callable<Integer>
{
    private static final double NANOS_PER_SECOND = 1e9;
    private static final double MICROS_PER_MILLI = 1e3;
    private static final Duration LOOK_AGAIN = Duration.ofMillis(10);
    private static final Duration START_LIMIT = Duration.ofMinutes(5);
    private static final int WRITERS = 10;

    @Spec
    private CommandSpec spec;

    @Mixin
    private ClusterOptions options;

    @Option(names = "--nodes", defaultValue = "1000000", description = "Number of znodes (default: ${DEFAULT-VALUE}).")
    private int nodes;

    @Option(names = "--watches", defaultValue = "10000",
        description = "Number of watches, all set by one client (default: ${DEFAULT-VALUE}).")
    private int watches;

    @Option(names = "--payload", defaultValue = "100",
        description = "Data size per znode in bytes (default: ${DEFAULT-VALUE}).")
    private int payload;

    @Option(
        names = "--seconds", defaultValue = "20",
        description = "Seconds for which " + WRITERS +
        " clients write while these znodes exist (default: ${DEFAULT-VALUE}).")
    private double seconds;

    /** What was measured, with a cell for each system. */
    private final Map<String, StringBuilder> rows = new LinkedHashMap<>();

    @Override
    public Integer call() throws IOException
    {
        options.check();
        if (nodes < 1 || watches < 0 || watches > nodes)
        {
            throw new ConfigException("--nodes=" + nodes + " must be >= 1, and --watches in [0, " + nodes + "]");
        }
        final StringBuilder text = new StringBuilder();
        for (final String system : TreeCluster.SYSTEMS)
        {
            final TreeCluster cluster = TreeCluster.start(system, options);
            try (cluster)
            {
                measure(cluster);
                text.append(cluster.describe());
            }
            cluster.deleteFiles();
        }
        final StringBuilder table = new StringBuilder("\n| | Synod | ZooKeeper |\n|---|---|---|\n");
        rows.forEach((row, cells) -> table.append("| ").append(row).append(" |").append(cells).append('\n'));
        final String report = table + "\n" + text + "\n" + Report.machine() + ". `" + Report.command(spec) + "`\n";
        Files.writeString(options.out().resolve("report.md"), report);
        spec.commandLine().getOut().println(report);
        return 0;
    }

    private void measure(final TreeCluster cluster) throws IOException
    {
        final List<InetSocketAddress> servers = cluster.servers();
        final int last = options.members() - 1;
        final int follower = servers.get(0).equals(cluster.server(last)) ? 0 : last;
        add("memory of a member without nodes", memory(cluster, follower));
        try (ManyNodes client = new ManyNodes(servers.get(0)))
        {
            final long fromNs = System.nanoTime();
            client.create(nodes, payload);
            // This read fails if a heap is too small for the nodes.
            client.read(nodes - 1);
            add(String.format(Locale.ROOT, "%,d nodes created, a hundred at once", nodes), seconds(fromNs));
        }
        add("memory of a member with them", memory(cluster, follower));
        watch(servers);
        try (TreeLoad load = new TreeLoad(servers, WRITERS, payload))
        {
            final TreeLoad.Figures its = load.run(TreeLoad.Kind.SET, 1, seconds);
            add(WRITERS + " clients writing concurrently: per second, p99, longest", String.format(Locale.ROOT,
                "%,.0f; %,.1f ms; %,.0f ms", its.rate(), its.p99Us() / MICROS_PER_MILLI,
                its.longestUs() / MICROS_PER_MILLI));
        }
        cluster.processes().members().get(follower).close();
        final long fromNs = System.nanoTime();
        final Child again = cluster.processes().startAgain(follower);
        while (!tryReadLast(cluster.server(follower)))
        {
            if (System.nanoTime() - fromNs > START_LIMIT.toNanos())
            {
                throw new RunFailure("a member that was started again does not serve all nodes");
            }
            again.letRun(LOOK_AGAIN);
        }
        add("a member that is started again serves all nodes after", seconds(fromNs));
    }

    private void watch(final List<InetSocketAddress> servers) throws IOException
    {
        try (ManyNodes watcher = new ManyNodes(servers.get(1 % servers.size()));
            ManyNodes writer = new ManyNodes(servers.get(0)))
        {
            final long fromNs = System.nanoTime();
            watcher.watch(watches);
            add(String.format(Locale.ROOT, "%,d watches set", watches), seconds(fromNs));
            final long changeNs = System.nanoTime();
            writer.change(watches);
            watcher.awaitEvents(watches);
            add("all their nodes changed, and all events there", seconds(changeNs));
        }
    }

    private boolean tryReadLast(final InetSocketAddress server)
    {
        try (ManyNodes client = new ManyNodes(server))
        {
            client.read(nodes - 1);
            return true;
        }
        catch (final IOException ex)
        {
            // It does not listen yet, or has not found the others.
            return false;
        }
    }

    private static String seconds(final long fromNs)
    {
        return String.format(Locale.ROOT, "%.1f s", (System.nanoTime() - fromNs) / NANOS_PER_SECOND);
    }

    private static String memory(final TreeCluster cluster, final int memberId) throws IOException
    {
        final long live = liveMebibytes(cluster, memberId);
        return String.format(
            Locale.ROOT, "%,d MiB, of it live heap %,d", cluster.residentMebibytes(memberId), live);
    }

    /** The live heap after a garbage collection, as reported by {@code jcmd}. */
    private static long liveMebibytes(final TreeCluster cluster, final int memberId) throws IOException
    {
        final String pid = Long.toString(cluster.processes().members().get(memberId).process().pid());
        final Process tool = new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "jcmd").toString(), pid, "GC.class_histogram")
            .redirectErrorStream(true).start();
        try (BufferedReader lines =
            new BufferedReader(new InputStreamReader(tool.getInputStream(), StandardCharsets.US_ASCII)))
        {
            final String total = lines.lines().filter(line -> line.startsWith("Total")).findFirst().orElse("0 0 0");
            return Long.parseLong(total.trim().split(" +")[2]) >> 20;
        }
    }

    private void add(final String row, final String cell)
    {
        rows.computeIfAbsent(row, key -> new StringBuilder()).append(' ').append(cell).append(" |");
        spec.commandLine().getOut().println(row + ": " + cell);
        spec.commandLine().getOut().flush();
    }
}
