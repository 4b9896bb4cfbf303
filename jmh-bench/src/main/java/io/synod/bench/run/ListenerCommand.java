// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run;

import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.agrona.CloseHelper;
import org.agrona.IoUtil;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import io.synod.bench.synod.ReadCosts;
import io.synod.bench.synod.ReadCosts.Rate;
import io.synod.bench.synod.ReadCosts.Way;
import io.synod.journal.Durability;
import io.synod.node.SynodClient;
import io.synod.node.SynodNode;
import io.synod.protocol.ConfigException;

/** Compares listeners and blocking polls with a spinning poll. */
@Command(
    name = "listener", mixinStandardHelpOptions = true,
    description = "Compares listeners and blocking polls with a spinning poll, on a node and on a client: CPU time " +
    "while idle, latency from append to handler, throughput and allocation. Runs in one process, without fsync.")
final class ListenerCommand implements Callable<Integer>
{
    private static final double PERCENT = 100;
    private static final double NANOS_PER_MICRO = 1e3;

    @Spec
    private CommandSpec spec;

    @Option(names = "--members", defaultValue = "3", description = "Number of members (default: ${DEFAULT-VALUE}).")
    private int members;

    @Option(names = "--backlog", defaultValue = "1000000",
        description = "Commands of 100 bytes that a throughput round reads (default: ${DEFAULT-VALUE}).")
    private int backlog;

    @Option(names = "--samples", defaultValue = "200",
        description = "Commands per latency round (default: ${DEFAULT-VALUE}).")
    private int samples;

    @Option(names = "--rounds", defaultValue = "3",
        description = "Rounds after one for warm-up; the median is reported (default: ${DEFAULT-VALUE}).")
    private int rounds;

    @Option(names = "--idle-seconds", defaultValue = "3",
        description = "Seconds for which an idle reader is measured (default: ${DEFAULT-VALUE}).")
    private int idleSeconds;

    @Override
    public Integer call() throws Exception
    {
        if (members < 1 || backlog < 2 || samples < 1 || rounds < 1 || idleSeconds < 1)
        {
            throw new ConfigException("--members, --samples, --rounds and --idle-seconds must be >= 1, --backlog >= 2");
        }
        final int port = FreePorts.find(members);
        final String addresses = IntStream.range(0, members).mapToObj(id -> id + "=127.0.0.1:" + (port + id))
            .collect(Collectors.joining(","));
        final Path directory = Files.createTempDirectory("synod-bench");
        final List<SynodNode> nodes = new ArrayList<>();
        try (SynodClient client = SynodClient.builder(addresses).connect())
        {
            for (int id = 0; id < members; id++)
            {
                nodes.add(SynodNode.builder(id, addresses, directory.resolve("member" + id))
                    .durability(Durability.WRITTEN).start());
            }
            final long last = ReadCosts.fill(nodes.get(0), backlog);
            final PrintWriter out = spec.commandLine().getOut();
            out.println("| Reader | Idle CPU, percent | Append to handler, us | Commands/s | Bytes per command |");
            out.println("|---|---|---|---|---|");
            measure("node", new ReadCosts(nodes.get(0), nodes.get(0)), last, out);
            measure("client", new ReadCosts(nodes.get(0), client), last, out);
            out.println("\n" + Report.machine() + ". `" + Report.command(spec) + "`");
            out.flush();
        }
        finally
        {
            CloseHelper.closeAll(nodes);
            IoUtil.delete(directory.toFile(), true);
        }
        return 0;
    }

    private void measure(final String side, final ReadCosts costs, final long last, final PrintWriter out)
        throws Exception
    {
        final Map<Way, List<Rate>> rates = new EnumMap<>(Way.class);
        final Map<Way, List<Long>> latencies = new EnumMap<>(Way.class);
        // The ways alternate, so that a slow period of the machine affects all of them.
        for (int round = 0; round <= rounds; round++)
        {
            for (final Way way : Way.values())
            {
                rates.computeIfAbsent(way, key -> new ArrayList<>()).add(costs.rate(way, last));
                latencies.computeIfAbsent(way, key -> new ArrayList<>()).add(costs.medianLatencyNs(way, samples));
            }
        }
        for (final Way way : Way.values())
        {
            final String idle = way == Way.SPINNING_POLL ? "100" :
                String.format(Locale.ROOT, "%.2f", PERCENT * costs.idleShare(way, Duration.ofSeconds(idleSeconds)));
            final Rate rate = median(rates.get(way), Comparator.comparingDouble(Rate::commandsPerSecond));
            out.printf(Locale.ROOT, "| %s, %s | %s | %,.0f | %,.0f | %.2f |%n",
                side, way.name().toLowerCase(Locale.ROOT).replace('_', ' '), idle,
                median(latencies.get(way), Comparator.naturalOrder()) / NANOS_PER_MICRO,
                rate.commandsPerSecond(), rate.bytesPerCommand());
        }
    }

    /** Leaves out the warm-up round. */
    private <T> T median(final List<T> results, final Comparator<T> order)
    {
        return results.stream().skip(1).sorted(order).toList().get(rounds / 2);
    }
}
