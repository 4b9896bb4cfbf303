// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.cost;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import io.synod.bench.cost.Meter;
import io.synod.bench.floor.Floor;
import io.synod.bench.load.Child;
import io.synod.bench.run.compare.BusRun;
import io.synod.bench.run.compare.ClusterRun;
import io.synod.bench.run.harness.Build;
import io.synod.bench.run.harness.ClassPaths;
import io.synod.bench.run.harness.Cluster;
import io.synod.bench.run.harness.JvmFlags;
import io.synod.bench.run.harness.Profile;
import io.synod.bench.run.harness.RunOptions;
import io.synod.bench.run.harness.Scenario;
import io.synod.bench.run.harness.WarmUp;
import io.synod.bench.run.kafka.KafkaSystems;
import io.synod.bench.run.kafka.KafkaTools;
import io.synod.bench.synod.EmbeddedSynod;
import io.synod.bench.system.ClusterSetup;
import io.synod.bench.system.ClusterSetup.FailOver;
import io.synod.bench.system.EmbeddedContender;
import io.synod.member.Release;

import static io.synod.bench.run.cost.CostScenario.MEMBERS;
import static io.synod.bench.run.harness.Text.secondsSince;

@Command(
    name = "cost",
    description = "Counts the system calls, wake-ups, datagrams, duty cycles, disk bytes, fsyncs and allocated " +
        "bytes of each process per command, on three members with the default options. Needs Linux, perf and root. " +
        "First run ./mvnw -Pcontenders -DskipTests package.")
public final class CostCommand extends Scenario
{
    private static final String SYNOD = "synod";
    private static final List<String> OTHERS =
        List.of(Floor.NAME, Build.RIVAL, Build.BARE, KafkaSystems.KAFKA, Build.EMBEDDED_RIVAL);
    private static final String TOPIC = "cost";
    private static final int RECORDS = 1_000_000;
    /** The linger fills every batch, however fast the machine is. */
    private static final List<String> PRODUCER =
        List.of("--record-size", Integer.toString(PAYLOAD), "--command-property", "linger.ms=200");
    private static final int LATER_LOAD_DIVISOR = 4;

    @Mixin
    private RunOptions options;

    @Option(
        names = "--scenarios", split = ",", paramLabel = "NAME",
        description = "What to count: ${COMPLETION-CANDIDATES} (default: all).")
    private List<CostScenario> scenarios = List.of(CostScenario.values());

    @Option(
        names = "--against", split = ",", paramLabel = "NAME",
        description = "Other systems: floor, aeron-cluster, aeron, kafka for the fetch, jgroups for the " +
            "embedded scenarios, or none (default: floor and aeron-cluster, but none with --baseline).")
    private List<String> against;

    @Option(names = "--older", paramLabel = "DIR", description = "A built checkout of another release, to count too.")
    private Path older;

    @Option(names = "--rounds", description = "Periods per scenario (default: ${DEFAULT-VALUE}).")
    private int rounds = 3;

    @Option(names = "--seconds", description = "Seconds per period (default: ${DEFAULT-VALUE}).")
    private int seconds = 2;

    @Option(
        names = "--warm-up-limit", paramLabel = "SECONDS",
        description = "Longest wait for the JIT on a new cluster; a quarter of it for further loads and for the " +
            "fetch (default: ${DEFAULT-VALUE}).")
    private int warmUpLimitSeconds = 24;

    @Option(
        names = "--baseline", paramLabel = "FILE",
        description = "Compare Synod's counts with this file, and exit with 1 on a regression. The release gate uses " +
            "jmh-bench/cost-baseline.txt.")
    private Path baselineFile;

    @Option(names = "--rewrite", description = "Store the counts in the file of --baseline instead of comparing them.")
    private boolean rewrites;

    /** The periods of each scenario and system. */
    private final List<List<Cost>> measured = new ArrayList<>();

    @Override
    protected void run() throws Exception
    {
        requirePositive("--rounds", rounds);
        requirePositive("--seconds", seconds);
        requirePositive("--warm-up-limit", warmUpLimitSeconds);
        require(!rewrites || baselineFile != null, "--rewrite: name the file with --baseline");
        final boolean replacesAll = rewrites && scenarios.containsAll(List.of(CostScenario.values()));
        final CostBaseline baseline = baselineFile == null || replacesAll ? null : CostBaseline.read(baselineFile);
        final List<Build> builds = builds();
        Meter.requireAvailable();
        reportFile = Files.createDirectories(options.out()).resolve("report.md");
        try
        {
            for (final Build build : builds)
            {
                count(build);
            }
        }
        finally
        {
            output("%n%sSynod %s; %s. Medians of %d periods. `%s`", new CostTables(measured).text(),
                Release.NAME, machine(), rounds, command());
        }
        final List<List<Cost>> own = measured.stream()
            .filter(periods -> Build.isSynod(periods.get(0).system())).toList();
        if (rewrites)
        {
            (replacesAll ? CostBaseline.of(own) : baseline.with(CostBaseline.of(own))).write(baselineFile);
            print("the baseline is written to " + baselineFile);
        }
        else if (baseline != null)
        {
            judge(own.stream().flatMap(periods -> baseline.regressions(periods).stream()).toList());
        }
    }

    private List<Build> builds()
    {
        final ClassPaths paths = options.classPaths();
        final List<Build> builds = new ArrayList<>(paths.builds(List.of(SYNOD), older));
        builds.addAll(
            paths.builds(List.of(EmbeddedSynod.NAME), older).stream().map(JvmFlags.DEFAULT::applyTo).toList());
        if (scenarios.contains(CostScenario.FETCH))
        {
            require(paths.isBuilt(KafkaSystems.GATEWAY) && paths.isBuilt(KafkaSystems.KAFKA),
                "the scenario fetch needs Kafka's tools: run ./mvnw -Pcontenders -DskipTests package");
            builds.addAll(paths.builds(List.of(KafkaSystems.GATEWAY), older));
        }
        final List<String> usual = baselineFile == null ? List.of(Floor.NAME, Build.RIVAL) : List.of();
        for (final String name : new LinkedHashSet<>(Objects.requireNonNullElse(against, usual)))
        {
            if (!"none".equals(name))
            {
                require(OTHERS.contains(name),
                    "--against=" + name + " must be " + String.join(", ", OTHERS) + " or none");
                builds.add(paths.build(name));
            }
        }
        return builds;
    }

    private void count(final Build build) throws Exception
    {
        final List<CostScenario> suitable =
            scenarios.stream().distinct().sorted().filter(each -> each.suits(build.contender())).toList();
        // A compiler thread that exits would take its time out of the compilers' sum.
        final List<String> flags = Stream.concat(
            options.plainJvmOptions().stream(), Stream.of("-XX:-UseDynamicNumberOfCompilerThreads")).toList();
        if (suitable.contains(CostScenario.FETCH))
        {
            Cluster.run(build, KafkaSystems.setup(options, build, 1), flags, this::countFetches);
        }
        else if (suitable.stream().anyMatch(CostScenario::isEmbedded))
        {
            final ClusterSetup setup = setup(build);
            setup.options().put(EmbeddedContender.IN_FLIGHT, Integer.toString(suitable.get(0).window()));
            Cluster.run(build, setup, flags, cluster -> countEmbedded(cluster, suitable));
        }
        else if (!suitable.isEmpty())
        {
            Cluster.run(build, setup(build), flags, cluster -> countAppends(cluster, suitable));
        }
    }

    private ClusterSetup setup(final Build build)
    {
        final Map<String, String> settings = new LinkedHashMap<>(Profile.DEFAULT.settings());
        settings.putAll(options.overrides);
        for (final String rival : List.of(Build.RIVAL, Build.EMBEDDED_RIVAL))
        {
            settings.keySet().removeIf(name -> name.startsWith(rival + ".") != rival.equals(build.name()));
        }
        // The client and the subscriber have ports too.
        return new ClusterSetup(MEMBERS, Cluster.findPorts(MEMBERS + 2), options.out().resolve(build.name()), true,
            Profile.ETHERNET_MTU_LENGTH, FailOver.DEFAULT, settings);
    }

    private void countAppends(final Cluster cluster, final List<CostScenario> suitable) throws Exception
    {
        final Duration limit = Duration.ofSeconds(warmUpLimitSeconds);
        final ClusterRun run =
            new ClusterRun(cluster, 1, new ClusterRun.Limits(limit, limit.dividedBy(LATER_LOAD_DIVISOR), 0, 0));
        final Child client = cluster.others.get(0);
        for (final CostScenario scenario : suitable)
        {
            run.sustain(scenario.toCase(), unused ->
            {
                final Map<String, Child> others = scenario == CostScenario.SUBSCRIBER ?
                    Map.of(Cost.CLIENT, client, Cost.SUBSCRIBER, cluster.subscribers.get(0)) :
                    Map.of(Cost.CLIENT, client);
                repeat(new CostRun(scenario, cluster, others, () -> WarmUp.acks(cluster)),
                    () -> client.letRun(Duration.ofSeconds(seconds)));
            });
        }
    }

    private void countEmbedded(final Cluster cluster, final List<CostScenario> suitable) throws IOException
    {
        final BusRun run = new BusRun(cluster);
        for (final CostScenario scenario : suitable)
        {
            run.start(scenario.window());
            run.awaitWarm(
                Duration.ofSeconds(warmUpLimitSeconds).dividedBy(scenario == suitable.get(0) ? 1 : LATER_LOAD_DIVISOR));
            repeat(new CostRun(scenario, cluster, Map.of(), run::delivered),
                () -> run.letRun(Duration.ofSeconds(seconds)));
            run.stop();
        }
    }

    /** Each period is one read of the whole topic. */
    private void countFetches(final Cluster cluster) throws IOException
    {
        try (KafkaTools tools = new KafkaTools(
            options.classPaths().of(KafkaSystems.KAFKA), cluster.setup.directory().resolve("tools.log"), false))
        {
            tools.createTopics(cluster.setup, List.of(TOPIC));
            tools.produce(cluster.setup, TOPIC, RECORDS, PRODUCER);
            final AtomicLong fetched = new AtomicLong();
            final Runnable read = () ->
            {
                tools.consume(cluster.setup, TOPIC, RECORDS);
                fetched.addAndGet(RECORDS);
            };
            final long startNs = System.nanoTime();
            while (secondsSince(startNs) * LATER_LOAD_DIVISOR < warmUpLimitSeconds)
            {
                read.run();
            }
            repeat(new CostRun(CostScenario.FETCH, cluster, Map.of("consumer", tools.process()), fetched::get), read);
        }
    }

    private void repeat(final CostRun run, final Runnable period) throws IOException
    {
        final List<Cost> periods = new ArrayList<>();
        while (periods.size() < rounds)
        {
            periods.add(run.count(period));
        }
        measured.add(periods);
        print(run.cluster().name() + ": counted " + run.scenario().title);
    }

    private void judge(final List<String> regressions)
    {
        regressions.forEach(line -> output("- REGRESSION: %s", line));
        output("%n%s", regressions.isEmpty() ? "All counts are within the limits of " + baselineFile + "." :
            "If this cost is intended, repeat the command with --rewrite on a quiet machine, and commit the file.");
        exitCode = regressions.isEmpty() ? 0 : 1;
    }
}
