// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.kafka;

import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import io.synod.bench.load.Child;
import io.synod.bench.load.RunFailure;
import io.synod.bench.pause.StolenTime;
import io.synod.bench.run.harness.Build;
import io.synod.bench.run.harness.Cluster;
import io.synod.bench.run.harness.Interval;
import io.synod.bench.run.harness.Median;
import io.synod.bench.run.harness.RunOptions;
import io.synod.bench.run.harness.Scenario;
import io.synod.bench.run.harness.Turns;
import io.synod.bench.system.ClusterSetup;
import io.synod.testkit.JavaProcess;

import static io.synod.bench.run.harness.Text.header;
import static io.synod.bench.run.harness.Text.rounded;
import static io.synod.bench.run.harness.Text.row;
import static io.synod.bench.run.harness.Text.secondsSince;

@Command(
    name = "kafka-transactions",
    description = "Commits Kafka transactions of 10 records in 2 partitions, one at a time, against Synod's Kafka " +
        "gateway and against Kafka, and then kills their coordinator. Each system has its defaults, so only Synod " +
        "syncs. First run ./mvnw -Pcontenders -DskipTests package.")
public final class KafkaTransactionsCommand extends Scenario
{
    private static final String MAIN = "io.synod.bench.kafka.TransactionsMain";
    private static final int FIRST_SECONDS = 5;
    /** After a kill, this many commits show that the pause is over. */
    private static final int RESUMED_COMMITS = 20;
    private static final Duration POLL = Duration.ofMillis(100);
    private static final Duration REJOIN = Duration.ofSeconds(5);

    @Mixin
    private RunOptions options;

    @Mixin
    private KafkaSystems systems;

    @Option(names = "--rounds", description = "Runs per system; the median is reported (default: ${DEFAULT-VALUE}).")
    private int rounds = 3;

    @Option(
        names = "--warm-up", paramLabel = "SECONDS",
        description = "The time between the first 5 seconds and the warm measurement (default: ${DEFAULT-VALUE}).")
    private int warmUpSeconds = 30;

    @Option(names = "--seconds", description = "The length of the warm measurement (default: ${DEFAULT-VALUE}).")
    private int seconds = 10;

    @Option(names = "--kills", description = "How often a run kills the coordinator (default: ${DEFAULT-VALUE}).")
    private int kills = 3;

    private final Turns turns = new Turns();
    private final List<Sample> samples = new ArrayList<>();
    private int runs;

    /** The results of one turn, which has a new cluster, because it measures the start and then kills brokers. */
    private record Sample(String system, int round, double stolen, double first, double warm, List<Double> pauses)
        implements Turns.Outcome
    {
    }

    @Override
    protected void run() throws Exception
    {
        requirePositive("--rounds", rounds);
        requirePositive("--seconds", seconds);
        requireRange("--warm-up", warmUpSeconds, 0, 3600);
        requireRange("--kills", kills, 0, 1000);
        final List<Build> builds = systems.builds(options, null);
        reportFile = Files.createDirectories(options.out()).resolve("report.md");
        turns.alternate(builds, Build::name, rounds, this::turn, samples::add);
        final StringBuilder table = new StringBuilder(header("Median (range)",
            "Per second, first " + FIRST_SECONDS + " s", "Per second, warm", "Seconds without a commit after a kill",
            "The first system's warm rate relative to this (95% confidence interval)"));
        for (final Build build : builds)
        {
            final List<Sample> own = samplesOf(build);
            table.append(row(Build.title(build.name()), summary(own.stream().map(Sample::first).toList()),
                summary(own.stream().map(Sample::warm).toList()),
                summary(own.stream().flatMap(each -> each.pauses.stream()).toList()),
                Interval.ofRatio(samplesOf(builds.get(0)), own, Sample::warm).describe()));
        }
        output("%n%s%n%s%n%s. `%s`", table, turns.table(), machine(), command());
    }

    private List<Sample> samplesOf(final Build build)
    {
        return samples.stream().filter(each -> each.system.equals(build.name())).toList();
    }

    private Optional<Sample> turn(final Build build, final int round) throws Exception
    {
        final List<Sample> measured = new ArrayList<>();
        Cluster.run(build, KafkaSystems.setup(options, build, ++runs), options.plainJvmOptions(),
            cluster -> measured.add(measure(cluster, round)));
        return measured.stream().findFirst();
    }

    private Sample measure(final Cluster cluster, final int round)
    {
        final ClusterSetup setup = cluster.setup;
        try (Child client =
            Child.launch(JavaProcess.command(List.of("-Xmx512m"), options.classPaths().of(KafkaSystems.KAFKA), MAIN,
            KafkaTools.servers(setup), Integer.toString(setup.members())), setup.directory().resolve("client.log")))
        {
            client.awaitRunning();
            final double first = rate(client, FIRST_SECONDS);
            client.letRun(Duration.ofSeconds(warmUpSeconds));
            final StolenTime machine = new StolenTime();
            final long cpuNs = cluster.membersCpuNs();
            final double warm = rate(client, seconds);
            final Sample sample = new Sample(cluster.name(), round, machine.share(), first, warm, new ArrayList<>());
            output("- %s: %.1f/s at first, then %.1f/s, with %.1f ms of the servers' CPU for each",
                cluster.spec.contender(), first, warm, (cluster.membersCpuNs() - cpuNs) / 1e6 / (warm * seconds));
            for (int kill = 1; kill <= kills; kill++)
            {
                final int coordinator = (int)client.askNumber("coordinator");
                final double pause = kill(cluster, client, coordinator);
                sample.pauses.add(pause);
                output("  - broker %d killed: no commit for %.2f s", coordinator, pause);
                if (kill < kills)
                {
                    cluster.launcher.start(coordinator).awaitRunning();
                    client.letRun(REJOIN);
                }
            }
            final long missing = client.askNumber("missing");
            if (missing != 0)
            {
                throw new RunFailure("a consumer gets " + Math.abs(missing) + (missing > 0 ? " fewer" : " more") +
                    " records than were committed");
            }
            return sample;
        }
    }

    private static double rate(final Child client, final int duration)
    {
        final long before = client.askNumber("commits");
        final long startNs = System.nanoTime();
        client.letRun(Duration.ofSeconds(duration));
        return (client.askNumber("commits") - before) / secondsSince(startNs);
    }

    /** Sends SIGKILL to a broker, and returns the seconds of the longest transaction until commits have resumed. */
    private static double kill(final Cluster cluster, final Child client, final int broker)
    {
        client.askNumber("longest");
        cluster.launcher.kill(broker);
        final long resumed = client.askNumber("commits") + RESUMED_COMMITS;
        client.letRunUntil("commits resume", Child.TIMEOUT, POLL, () -> client.askNumber("commits") >= resumed);
        return client.askNumber("longest") / 1e9;
    }

    private static String summary(final List<Double> values)
    {
        return values.isEmpty() ? "" : rounded(Median.of(values, each -> each), " (") +
            rounded(Collections.min(values), " to ") + rounded(Collections.max(values), ")");
    }
}
