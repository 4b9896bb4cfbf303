// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.mainlog;

import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Future;
import java.util.stream.IntStream;

import org.agrona.CloseHelper;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import io.synod.OrderedLog;
import io.synod.bench.run.harness.Cluster;
import io.synod.bench.run.harness.ClusterOptions;
import io.synod.bench.run.harness.Median;
import io.synod.bench.run.harness.Profile;
import io.synod.bench.run.harness.Scenario;
import io.synod.bench.synod.SynodContender;
import io.synod.bench.system.ClusterSetup;
import io.synod.bench.system.ClusterSetup.FailOver;
import io.synod.node.SynodClient;
import io.synod.node.SynodNode;
import io.synod.support.FileTrees;

import static io.synod.bench.run.harness.Text.header;

@Command(
    name = "listener",
    description = "Compares listeners and blocking polls with a spinning poll, on a node and on a client: CPU time " +
        "while idle, latency from append to handler, throughput and allocation. Runs in one process, without fsync.")
public final class ListenerCommand extends Scenario
{
    @Option(names = "--members", description = "Number of members (default: ${DEFAULT-VALUE}).")
    private int members = 3;

    @Option(names = "--backlog", description = "Commands that a throughput round reads (default: ${DEFAULT-VALUE}).")
    private int backlog = 1_000_000;

    @Option(names = "--samples", description = "Commands per latency round (default: ${DEFAULT-VALUE}).")
    private int samples = 200;

    @Option(names = "--rounds", description = "Rounds after one for warm-up (default: ${DEFAULT-VALUE}).")
    private int rounds = 3;

    @Option(names = "--idle-seconds", description = "Measured seconds of an idle reader (default: ${DEFAULT-VALUE}).")
    private int idleSeconds = 3;

    @Override
    protected void run() throws Exception
    {
        require(members >= 1 && backlog >= 2 && samples >= 1 && rounds >= 1 && idleSeconds >= 1,
            "--members, --samples, --rounds and --idle-seconds must be >= 1, --backlog >= 2");
        final ClusterSetup setup = new ClusterSetup(
            members, Cluster.findPorts(members), Files.createTempDirectory("synod-bench"), false,
            ClusterOptions.TUNED_MTU_LENGTH, FailOver.DEFAULT, Profile.DEFAULT.settings());
        final List<SynodNode> nodes = new ArrayList<>();
        try (SynodClient client = SynodContender.newClient(setup))
        {
            IntStream.range(0, members).forEach(id -> nodes.add(SynodContender.launch(setup, id, null)));
            for (int i = 1; i < backlog; i++)
            {
                final Future<?> unused = nodes.get(0).append(new byte[PAYLOAD]);
            }
            output("%s",
                header("Reader", "Idle CPU, percent", "Append to handler, us", "Commands/s", "Bytes per command"));
            measure("node", nodes.get(0), nodes.get(0));
            measure("client", nodes.get(0), client);
            output("%nMedians of %d rounds; %s. `%s`", rounds, machine(), command());
        }
        finally
        {
            CloseHelper.closeAll(nodes);
            FileTrees.tryDelete(setup.directory());
        }
    }

    private void measure(final String side, final OrderedLog writer, final OrderedLog reader) throws Exception
    {
        final List<ReadProbe> probes = new ArrayList<>();
        // Alternate the ways of reading, so that a slow period of the machine affects them all. Round 0 warms up.
        for (int round = 0; round <= rounds; round++)
        {
            for (final ReadProbe.Way way : ReadProbe.Way.values())
            {
                final ReadProbe probe = new ReadProbe(way, writer);
                probe.run(reader, samples, round == rounds ? idleSeconds : 0);
                probes.addAll(round == 0 ? List.of() : List.of(probe));
            }
        }
        for (final ReadProbe.Way way : ReadProbe.Way.values())
        {
            final List<ReadProbe> ofWay = probes.stream().filter(probe -> probe.way == way).toList();
            output("| %s, %s | %.2f | %,.0f | %,.0f | %.2f |", side,
                way.name().toLowerCase(Locale.ROOT).replace('_', ' '),
                100 * ofWay.get(rounds - 1).idleShare, Median.of(ofWay, probe -> probe.latencyNs) / 1e3,
                Median.of(ofWay, probe -> probe.rate), Median.of(ofWay, probe -> probe.bytesPerCommand));
        }
    }
}
