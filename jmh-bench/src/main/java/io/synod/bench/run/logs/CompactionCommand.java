// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.logs;

import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

import org.HdrHistogram.Histogram;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import io.synod.Consistency;
import io.synod.LogOptions;
import io.synod.bench.load.RunFailure;
import io.synod.bench.run.harness.Cluster;
import io.synod.bench.run.harness.Figures;
import io.synod.bench.run.harness.Profile;
import io.synod.bench.run.harness.RunOptions;
import io.synod.bench.run.harness.Scenario;
import io.synod.bench.run.harness.Text;
import io.synod.bench.system.ClusterSetup;
import io.synod.bench.system.ClusterSetup.FailOver;
import io.synod.topics.Topic;
import io.synod.topics.Topics;
import io.synod.topics.compaction.CompactedStatus;
import io.synod.topics.compaction.Compaction;

import static io.synod.bench.run.harness.Text.header;
import static io.synod.bench.run.harness.Text.row;
import static io.synod.bench.run.logs.LogsClient.await;

/** Measures what compaction costs and saves. The members are processes, and this process is the client. */
@Command(
    name = "compaction",
    description = "Writes 4 GiB over 1 GiB of live keys at a fixed rate, to an ordinary topic and then to a " +
        "compacted one. Compares the latency of appends and the disk usage, and verifies the latest values. The " +
        "members have the default options (fsync) and a heap of 512 MiB.")
public final class CompactionCommand extends Scenario
{
    private static final int MIB = 1 << 20;
    private static final int LIVE_MIB = 1024;
    private static final int OVERWRITES = 4;
    private static final double MAX_DISK_RATIO = 2.5;
    private static final double MAX_LATENCY_RATIO = 2;
    /** The disk has settled when nothing has changed for this many seconds. */
    private static final int QUIET_SECONDS = 7;
    /** An idle member uses less CPU time than this in a second. */
    private static final long IDLE_CPU_NS = 200_000_000;

    @Mixin
    private RunOptions options;

    @Option(names = "--members", description = "1 or 3 (default: ${DEFAULT-VALUE}).")
    private int members = 1;

    @Option(names = "--scale", description = "Multiplies the written and the live data (default: ${DEFAULT-VALUE}).")
    private double scale = 1;

    @Option(
        names = "--baseline", paramLabel = "SHARE",
        description = "The share of the load that the ordinary topic gets (default: ${DEFAULT-VALUE}).")
    private double baseline = 1;

    @Option(names = "--rate", paramLabel = "MIB", description = "MiB per second (default: ${DEFAULT-VALUE}).")
    private int rate = 32;

    @Option(names = "--payload", description = "Bytes of each key and its value (default: ${DEFAULT-VALUE}).")
    private int payload = 1024;

    @Option(
        names = "--warm-up", paramLabel = "SECONDS",
        description = "Time for the JIT, with another topic of each kind (default: ${DEFAULT-VALUE}).")
    private int warmUpSeconds = 16;

    @Override
    protected void run() throws Exception
    {
        require(members == 1 || members == 3, "--members=" + members + " must be 1 or 3");
        require(scale >= 0.001 && scale <= 16, "--scale=" + scale + " must be in [0.001, 16]");
        require(baseline >= 0.01 && baseline <= 1, "--baseline=" + baseline + " must be in [0.01, 1]");
        requirePositive("--rate", rate);
        requireRange("--payload", payload, 64, 512 << 10);
        requireRange("--warm-up", warmUpSeconds, 0, 600);
        final Map<String, String> settings = new LinkedHashMap<>(Profile.DEFAULT.settings());
        settings.put("namedLogs", "true");
        settings.putAll(options.overrides);
        final ClusterSetup setup = new ClusterSetup(members, Cluster.findPorts(members), options.out().resolve("run"),
            true, Profile.ETHERNET_MTU_LENGTH, FailOver.DEFAULT, settings);
        reportFile = options.out().resolve("report.md");
        Cluster.run(options.classPaths().build("synod"), setup,
            Stream.concat(Stream.of("-Xmx512m"), options.plainJvmOptions().stream()).toList(), this::measure);
    }

    private void measure(final Cluster cluster) throws Exception
    {
        cluster.awaitLeader();
        final Topics topics = Topics.on(cluster.client().logs());
        final LogOptions ordinary = LogOptions.defaults().withReplicas(members);
        final int perSecond = (int)Math.max(1, (long)rate * MIB / payload);
        for (final LogOptions kind : List.of(Compaction.on(ordinary), ordinary))
        {
            new KeyedLoad(await(topics.create("warm-up", 1, kind)), perSecond, payload)
                .write((long)perSecond * warmUpSeconds / 2, perSecond);
            await(topics.drop("warm-up"));
        }
        final int keys = (int)(scale * LIVE_MIB * MIB / payload);
        output("%s", header("Topic", "MiB/s", "p50, ms", "p99, ms", "p99.9, ms", "Max, ms", "Members' CPU, s"));
        final Histogram before = write(cluster, "ordinary",
            new KeyedLoad(await(topics.create("ordinary", 1, ordinary)), (int)Math.ceil(baseline * keys), payload));
        await(topics.drop("ordinary"));
        final Topic topic = await(topics.create("compacted", 1, Compaction.on(ordinary)));
        final KeyedLoad load = new KeyedLoad(topic, keys, payload);
        final Histogram after = write(cluster, "compacted", load);
        final double diskMib = settle(cluster, topic);
        final long startNs = System.nanoTime();
        final long records = load.verify();
        output("%nRead %,d records in %.1f s, and all %,d keys have their latest values.", records,
            Text.secondsSince(startNs), keys);
        output("%s", new Figures().add("disk of the largest member %s MiB", diskMib)
            .atMost("%s times the live data", diskMib / (scale * LIVE_MIB), scale < 1 ? Double.NaN : MAX_DISK_RATIO)
            .atMost("p99 %s times the ordinary topic's",
                (double)after.getValueAtPercentile(99) / before.getValueAtPercentile(99), MAX_LATENCY_RATIO));
        output("%n%s. `%s`", machine(), command());
    }

    private Histogram write(final Cluster cluster, final String name, final KeyedLoad load) throws InterruptedException
    {
        final long count = (long)OVERWRITES * load.keys();
        final long cpuNs = cluster.membersCpuNs();
        final long startNs = System.nanoTime();
        final Histogram latencies = load.write(count, (int)Math.max(1, (long)rate * MIB / payload));
        output("%s", row(name, Text.rounded((double)count * payload / MIB / Text.secondsSince(startNs), ""),
            DoubleStream.of(50, 99, 99.9, 100)
                .mapToObj(percent -> Text.rounded(latencies.getValueAtPercentile(percent) / 1e6, "")).toList(),
            Text.rounded((cluster.membersCpuNs() - cpuNs) / 1e9, "")));
        return latencies;
    }

    /** Waits until no cleaning is due, and the members' directories have stopped changing. Returns their size. */
    private static double settle(final Cluster cluster, final Topic topic) throws IOException, InterruptedException
    {
        double diskMib = 0;
        for (int quiet = 0; quiet < QUIET_SECONDS;)
        {
            final long cpuNs = cluster.membersCpuNs();
            cluster.members.get(0).letRun(Duration.ofSeconds(1));
            // A snapshot reads the cleaned files for a long time before it releases the old ones.
            final boolean isBusy = cluster.membersCpuNs() - cpuNs > IDLE_CPU_NS * cluster.members.size();
            final CompactedStatus status = CompactedStatus.decode(
                await(topic.partitionLog(0).queryAsync(CompactedStatus.query(), Consistency.LINEARIZABLE)));
            if (status.failure().isPresent())
            {
                throw new RunFailure(status.failure().get());
            }
            final double nowMib = cluster.diskMebibytes();
            final boolean isDue = status.dirtyBytes() > 16 * MIB + status.diskBytes() / 2;
            quiet = isBusy || isDue || Math.abs(nowMib - diskMib) >= 1 ? 0 : quiet + 1;
            diskMib = nowMib;
        }
        return diskMib;
    }
}
