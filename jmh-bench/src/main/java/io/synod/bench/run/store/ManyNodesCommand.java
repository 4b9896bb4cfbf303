// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.store;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import io.synod.bench.load.Child;
import io.synod.bench.run.harness.Cluster;
import io.synod.bench.tree.ManyNodes;
import io.synod.bench.tree.TreeLoad;
import io.synod.testkit.JavaProcess;

import static io.synod.bench.run.harness.Text.format;
import static io.synod.bench.run.harness.Text.secondsSince;

@Command(
    name = "znodes",
    description = "Compares Synod's ZooKeeper gateway with ZooKeeper under many znodes and watches: memory, the " +
        "worst latency of concurrent writers, and a member's restart time. A million znodes need --jvm=-Xms3g " +
        "--jvm=-Xmx3g. Build it with ./mvnw -Pcontenders -DskipTests package.")
public final class ManyNodesCommand extends ZooKeeperScenario
{
    private static final int WRITERS = 10;

    @Option(names = "--nodes", description = "Number of znodes (default: ${DEFAULT-VALUE}).")
    private int nodes = 1_000_000;

    @Option(names = "--watches", description = "Number of watches, all set by one client (default: ${DEFAULT-VALUE}).")
    private int watches = 10_000;

    @Option(names = "--seconds", description = "Seconds for which " + WRITERS + " clients then write (default: 20).")
    private double seconds = 20;

    @Override
    protected void run() throws Exception
    {
        requirePositive("--nodes", nodes);
        requireRange("--watches", watches, 0, nodes);
        onCluster(GATEWAY, this::measure);
        onZooKeeper(this::measure);
    }

    private void measure(final Cluster cluster) throws IOException, InterruptedException
    {
        final List<InetSocketAddress> servers = servers(cluster);
        final int follower = (cluster.awaitLeader() + 1) % options.members;
        final Child member = cluster.members.get(follower);
        output("%n## %s%n%n- memory of a member without znodes: %s", cluster.spec.contender(), memory(member));
        try (ManyNodes client = new ManyNodes(servers.get(0)))
        {
            final long startNs = System.nanoTime();
            client.create(nodes, payload);
            // This read fails if a heap is too small for the znodes.
            client.read(nodes - 1);
            output("- %,d znodes are created in %.1f s; memory: %s", nodes, secondsSince(startNs), memory(member));
        }
        try (ManyNodes watcher = new ManyNodes(server(cluster, follower));
            ManyNodes writer = new ManyNodes(servers.get(0)))
        {
            final long startNs = System.nanoTime();
            watcher.watch(watches);
            output("- %,d watches are set in %.1f s", watches, secondsSince(startNs));
            final long changedNs = System.nanoTime();
            writer.change(watches);
            watcher.awaitEvents(watches);
            output("- their znodes are changed, and all events arrive, in %.1f s", secondsSince(changedNs));
        }
        try (TreeLoad load = new TreeLoad(servers, WRITERS, payload))
        {
            final TreeLoad.Figures figures = load.run(TreeLoad.Kind.SET, 1, seconds);
            output("- %d concurrent writers: %,.0f/s, p99 %,.1f ms, longest %,.0f ms", WRITERS, figures.rate(),
                figures.p99Us() / 1e3, figures.longestUs() / 1e3);
        }
        member.close();
        final long startNs = System.nanoTime();
        cluster.launcher.start(follower).letRunUntil("the restarted member serves all znodes", Duration.ofMinutes(5),
            Duration.ofMillis(10), () -> hasLastNode(server(cluster, follower)));
        output("- a restarted member serves all znodes after %.1f s", secondsSince(startNs));
    }

    private boolean hasLastNode(final InetSocketAddress server)
    {
        try (ManyNodes client = new ManyNodes(server))
        {
            client.read(nodes - 1);
            return true;
        }
        catch (final IOException notServingYet)
        {
            return false;
        }
    }

    /** Describes a member's resident memory and live heap. Measuring the heap with {@code jcmd} causes a full GC. */
    private static String memory(final Child member) throws IOException, InterruptedException
    {
        final String total = JavaProcess.outputOf(new ProcessBuilder(System.getProperty("java.home") + "/bin/jcmd",
            Long.toString(member.process().pid()), "GC.class_histogram"))
            .lines().filter(line -> line.startsWith("Total")).findFirst().orElse("0 0 0");
        return format("%,d MiB resident, %,d MiB of live heap", member.status("VmRSS") >> 10,
            Long.parseLong(total.trim().split(" +", -1)[2]) >> 20);
    }
}
