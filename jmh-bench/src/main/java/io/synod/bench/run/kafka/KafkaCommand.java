// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.kafka;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;

import org.agrona.CloseHelper;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import io.synod.bench.load.RunFailure;
import io.synod.bench.run.harness.Build;
import io.synod.bench.run.harness.Cluster;
import io.synod.bench.run.harness.RunOptions;
import io.synod.bench.run.harness.Scenario;
import io.synod.bench.run.harness.Turns;
import io.synod.bench.system.ClusterSetup;
import io.synod.member.Release;

import static io.synod.bench.run.harness.Text.format;
import static io.synod.bench.run.harness.Text.secondsSince;

@Command(
    name = "kafka",
    description = "Runs Kafka's ProducerPerformance and ConsumerPerformance against Synod's Kafka gateway and " +
        "against Kafka. Each system has its defaults, so only Synod syncs. First run ./mvnw -Pcontenders -DskipTests " +
        "package.")
public final class KafkaCommand extends Scenario
{
    @Mixin
    private RunOptions options;

    @Mixin
    private KafkaSystems systems;

    @Option(
        names = "--older", paramLabel = "DIR",
        description = "A built checkout of another release. Its members run as one more system.")
    private Path older;

    @Option(
        names = "--loads", split = ",", paramLabel = "NAME",
        description = "small (4 million records of 100 bytes), large (600,000 of 1 KiB), json (2 million orders, " +
            "compressed with lz4 in batches of 128 KiB) and compacted (1 GiB of live keys; only read). Default: all " +
            "but compacted.")
    private List<KafkaToolLoad> loads = List.of(KafkaToolLoad.SMALL, KafkaToolLoad.LARGE, KafkaToolLoad.JSON);

    @Option(names = "--scale", description = "A factor for the numbers of records (default: 1).")
    private double scale = 1;

    @Option(names = "--rounds", description = "Writing turns per system and load (default: ${DEFAULT-VALUE}).")
    private int rounds = 3;

    @Option(names = "--reads", description = "Reading turns for each writing turn (default: ${DEFAULT-VALUE}).")
    private int reads = 3;

    @Option(
        names = "--warm-up", paramLabel = "SECONDS",
        description = "How long each system warms up, divided among the loads (default: ${DEFAULT-VALUE}).")
    private int warmUpSeconds = 30;

    @Option(
        names = "--cold-tools",
        description = "Start a JVM for each run of a tool, as Kafka's scripts do. By default, one JVM runs all, so " +
            "that the results depend less on the clients' JIT.")
    private boolean hasColdTools;

    private final List<String> notes = new ArrayList<>();
    private final Turns turns = new Turns();
    /** The systems that have started, and have not failed. */
    private final List<KafkaRun> running = new ArrayList<>();
    private KafkaToolResults results;
    private KafkaTools tools;
    private Path orders;

    @Override
    protected void run() throws Exception
    {
        requirePositive("--rounds", rounds);
        requirePositive("--reads", reads);
        requireRange("--warm-up", warmUpSeconds, 0, 3600);
        require(scale > 0 && scale <= 100, "--scale=" + scale + " must be in (0, 100]");
        loads = loads.stream().distinct().toList();
        final List<Build> builds = systems.builds(options, older);
        results = new KafkaToolResults(builds.stream().map(Build::name).toList(), loads, new ArrayList<>());
        orders = KafkaToolLoad.writeOrders(Files.createDirectories(options.out()).resolve("orders.json"));
        tools = new KafkaTools(
            options.classPaths().of(KafkaSystems.KAFKA), options.out().resolve("tools.log"), hasColdTools);
        try
        {
            builds.forEach(this::launch);
            for (final KafkaToolLoad load : loads)
            {
                measure(load);
            }
            running.forEach(run -> run.cluster.rest.describe().ifPresent(notes::add));
        }
        finally
        {
            tools.close();
            CloseHelper.closeAll(running.stream().map(run -> run.cluster).toList());
            Files.delete(orders);
        }
        running.forEach(run -> run.cluster.deleteFiles());
        print("\n" + writeReport() + "\nwritten to " + options.out());
    }

    private void launch(final Build build)
    {
        final ClusterSetup setup = KafkaSystems.setup(options, build, 1);
        notes.add(build.name() + ": " + build.contender().settings(setup).split(";", 2)[0] + "; JVM flags " +
            build.describeFlags(options.plainJvmOptions()));
        try
        {
            running.add(new KafkaRun(Cluster.launch(build, setup, options.plainJvmOptions()), tools, scale, orders));
        }
        catch (final RunFailure failure)
        {
            onFailure(build.name(), failure);
        }
    }

    private void measure(final KafkaToolLoad load) throws Exception
    {
        for (final KafkaRun run : List.copyOf(running))
        {
            final long startNs = System.nanoTime();
            attempt(run, () ->
            {
                run.warmUp(load, (double)warmUpSeconds / loads.size());
                return format("%s is ready for %s after %.0f s", run.cluster.name(), load.title, secondsSince(startNs));
            }).ifPresent(this::print);
        }
        if (load != KafkaToolLoad.COMPACTED)
        {
            alternate(rounds, (run, round) -> attempt(run, () -> run.write(load, round)));
        }
        alternate(rounds * reads, (run, round) -> attempt(run, () -> run.read(load, round)));
    }

    private void alternate(final int count, final Turns.Turn<KafkaRun, KafkaToolResults.Sample> turn) throws Exception
    {
        turns.alternate(List.copyOf(running), run -> run.cluster.name(), count, turn, sample ->
        {
            results.all().add(sample);
            print(sample.describe());
            // Save after each turn, so that the results survive if the benchmark is killed.
            writeReport();
        });
    }

    /** Wakes a system for one step. If that fails, the system leaves the comparison, and its output stays on disk. */
    private <T> Optional<T> attempt(final KafkaRun run, final Callable<T> step) throws Exception
    {
        if (!running.contains(run))
        {
            return Optional.empty();
        }
        try
        {
            run.cluster.rest.end();
            final T outcome = step.call();
            run.cluster.rest.begin();
            return Optional.of(outcome);
        }
        catch (final RunFailure failure)
        {
            onFailure(run.cluster.name(), failure);
            running.remove(run);
            CloseHelper.closeAll(tools, run.cluster);
            return Optional.empty();
        }
    }

    private void onFailure(final String system, final RunFailure failure)
    {
        final String line = "FAILED: " + system + ": " + failure.getMessage();
        notes.add(line);
        print(line);
        exitCode = 1;
    }

    private String writeReport() throws IOException
    {
        final String counts = loads.stream().map(load -> format("%,d of %s", load.records(scale), load.title))
            .collect(Collectors.joining(", "));
        final String text = results.medians() + "\n" + results.ranges() + "\n" + turns.table() + format(
            "%nSynod %s; %s. Records: %s.%n%n`%s`%n%n", Release.NAME, machine(), counts, command()) +
            notes.stream().map(note -> "- " + note + "\n").collect(Collectors.joining());
        Files.writeString(options.out().resolve("report.md"), text);
        return text;
    }
}
