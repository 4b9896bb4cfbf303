// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.logs;

import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import io.synod.NamedLogs;
import io.synod.bench.pause.CpuTime;
import io.synod.bench.run.harness.Cluster;
import io.synod.bench.run.harness.Profile;
import io.synod.bench.run.harness.RunOptions;
import io.synod.bench.run.harness.Scenario;
import io.synod.bench.synod.SynodContender;
import io.synod.bench.system.ClusterSetup;
import io.synod.bench.system.ClusterSetup.FailOver;

import static io.synod.bench.run.harness.Text.header;
import static io.synod.bench.run.harness.Text.row;

/** Measures many named logs. The members are processes with the default options, and this process is the client. */
@Command(
    name = "logs",
    description = "Measures a cluster with many named logs, with the default options (fsync) at an Ethernet MTU. " +
        "Needs Linux.")
public final class LogsCommand extends Scenario
{
    /** The limit of {@code --logs}. It is below the cluster's limit, because the sections create a few extra logs. */
    private static final int MAX_COUNT = NamedLogs.MAX_LOGS - 100;

    /** The parts of the benchmark. The first four share a cluster. */
    enum Section
    {
        CREATE, IDLE, KILL, RESTART, RATE, CPU, CONSUMER, STARTUP;

        @Override
        public String toString()
        {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    @Mixin
    private RunOptions options;

    @Option(
        names = "--sections", split = ",", paramLabel = "NAME",
        description = "What to measure: ${COMPLETION-CANDIDATES} (default: all).")
    private List<Section> sections = List.of(Section.values());

    @Option(names = "--logs", split = ",", description = "Numbers of logs for the first four sections (default: 1000).")
    private List<Integer> counts = List.of(1000);

    @Option(names = "--seconds", description = "Measured seconds (default: ${DEFAULT-VALUE}).")
    private int seconds = 10;

    @Option(
        names = "--warm-up", paramLabel = "SECONDS",
        description = "Time for the JIT before a cluster's first measurement (default: ${DEFAULT-VALUE}).")
    private int warmUpSeconds = 20;

    @Option(
        names = "--scripts", split = ",", paramLabel = "FILE", defaultValue = "${sys:synod.bench.tool:-./synod}",
        description = "The synod scripts that the section startup compares (default: this one).")
    private List<Path> scripts;

    private int clusters;

    @Override
    protected void run() throws Exception
    {
        requirePositive("--seconds", seconds);
        requireRange("--warm-up", warmUpSeconds, 0, Integer.MAX_VALUE);
        counts.forEach(count -> requireRange("--logs", count, 1, MAX_COUNT));
        require(CpuTime.isAvailable(), "this benchmark reads /proc, so it needs Linux");
        save(header("Measurement", "Result"));
        reportFile = options.out().resolve("logs.txt");
        final Duration warmUp = Duration.ofSeconds(warmUpSeconds);
        final Duration time = Duration.ofSeconds(seconds);
        for (final int count : counts)
        {
            onCluster(sections.stream().anyMatch(section -> section.compareTo(Section.RESTART) <= 0), 3,
                cluster -> new ManyLogs(cluster, count, this::report).measure(sections, warmUp, time));
        }
        final BusyLogs busy = new BusyLogs(warmUp, time, this::report);
        onCluster(sections.contains(Section.RATE), 3, busy::measureRates);
        onCluster(sections.contains(Section.CPU), 3, busy::measureCpu);
        onCluster(sections.contains(Section.CPU), 6, busy::measureCpu);
        onCluster(sections.contains(Section.CONSUMER), 3, new KilledConsumer(this::report)::measure);
        if (sections.contains(Section.STARTUP))
        {
            new Startup(scripts, options.out().resolve("run-" + ++clusters), this::report).measure();
        }
        print("written to " + reportFile);
    }

    private void onCluster(final boolean isWanted, final int members, final Cluster.Measurement measurement)
        throws Exception
    {
        if (isWanted)
        {
            final Map<String, String> settings = new LinkedHashMap<>(Profile.DEFAULT.settings());
            settings.putAll(Map.of("namedLogs", "true", SynodContender.HTTP, "true"));
            settings.putAll(options.overrides);
            final ClusterSetup setup = new ClusterSetup(members, Cluster.findPorts(members),
                options.out().resolve("run-" + ++clusters), true, Profile.ETHERNET_MTU_LENGTH, FailOver.DEFAULT,
                settings);
            Cluster.run(options.classPaths().build("synod"), setup, options.plainJvmOptions(), cluster ->
            {
                cluster.awaitLeader();
                measurement.run(cluster);
            });
        }
    }

    private void report(final String measurement, final String result)
    {
        print(measurement + ": " + result);
        save(row(measurement, result));
    }
}
