// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.mainlog;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import io.synod.bench.load.Child;
import io.synod.bench.load.ClientResult;
import io.synod.bench.load.Load;
import io.synod.bench.run.compare.Case;
import io.synod.bench.run.compare.ClusterRun;
import io.synod.bench.run.compare.Result;
import io.synod.bench.run.harness.ClusterScenario;
import io.synod.bench.run.harness.Profile;
import io.synod.bench.system.ClusterSetup.FailOver;

import static io.synod.bench.run.harness.Text.format;
import static io.synod.bench.run.harness.Text.header;

@Command(
    name = "pauses",
    description = "Lists the longest gaps between acknowledgements at a steady rate, with the JVM safepoints (such " +
        "as garbage collections) of the members and the client in each gap. Synod only.")
public final class PausesCommand extends ClusterScenario
{
    private static final int SHOWN = 10;
    private static final long MIN_OVERLAP_NS = 1_000_000L;
    private static final Pattern SAFEPOINT = Pattern.compile("\\[(\\d+)ns] Safepoint \"([^\"]+)\".* Total: *(\\d+) ns");

    @Option(names = "--seconds", description = "Measured seconds (default: ${DEFAULT-VALUE}).")
    private int seconds = 600;

    @Option(names = "--warm-up", description = "Warm-up time in seconds (default: ${DEFAULT-VALUE}).")
    private int warmUpSeconds = 20;

    @Option(names = "--rate", description = "Commands per second (default: 20000).")
    private double rate = 20_000;

    @Option(names = "--payload", description = "Command size in bytes (default: ${DEFAULT-VALUE}).")
    private int payload = PAYLOAD;

    @Option(
        names = "--limit", paramLabel = "MS",
        description = "Count pauses longer than this many milliseconds; at least 5 (default: ${DEFAULT-VALUE}).")
    private int limitMs = 20;

    /**
     * A gap between acknowledgements, or a JVM safepoint. The times are {@link System#nanoTime} values, which are
     * comparable between the processes of one machine.
     */
    record Pause(String cause, long fromNs, long toNs)
    {
        double millis()
        {
            return (toNs - fromNs) / 1e6;
        }

        boolean overlaps(final Pause other)
        {
            return Math.min(toNs, other.toNs) - Math.max(fromNs, other.fromNs) >= MIN_OVERLAP_NS;
        }
    }

    @Override
    protected void run() throws Exception
    {
        require(limitMs * 1e6 >= ClientResult.MIN_GAP_NS,
            "--limit=" + limitMs + " must be >= 5 ms: shorter pauses are not recorded");
        final Case row =
            new Case(Load.open(payload, rate, warmUpSeconds, seconds), false, 0, FailOver.DEFAULT, Profile.CUSTOM);
        final Path logs = options.out().resolve("synod");
        final List<String> jvmOptions = new ArrayList<>(options.tunedJvmOptions());
        // Log asynchronously. A busy disk would otherwise block the thread that logs, and with it all other threads.
        jvmOptions.addAll(List.of("-Xlog:async", "-Xlog:safepoint:file=" + logs + "/%p.log:timenanos:filecount=0"));
        onCluster("synod", options.settings(), jvmOptions, cluster ->
        {
            final Result result = new ClusterRun(cluster, 1, ClusterRun.Limits.NONE).measure(row, 1);
            output("%s%n%nMember %d leads.", result.describe(), cluster.awaitLeader());
            // A JVM's safepoint log is complete only after it has exited.
            cluster.others.get(0).close();
            cluster.launcher.stopAll();
            final List<Pause> safepoints = new ArrayList<>();
            for (int id = 0; id <= options.members; id++)
            {
                final Child child = id < options.members ? cluster.members.get(id) : cluster.others.get(0);
                safepoints.addAll(parse(Files.readString(logs.resolve(child.process().pid() + ".log")),
                    id < options.members ? "member-" + id : "client"));
            }
            report(result.clients().gapsNs(), safepoints);
        });
    }

    static List<Pause> parse(final String log, final String process)
    {
        return SAFEPOINT.matcher(log).results().map(line -> new Pause(process + ": " + line.group(2),
            Long.parseLong(line.group(1)) - Long.parseLong(line.group(3)), Long.parseLong(line.group(1)))).toList();
    }

    private void report(final List<Long> gapsNs, final List<Pause> safepoints)
    {
        final List<Pause> gaps = IntStream.range(0, gapsNs.size() / 2)
            .mapToObj(index -> new Pause("", gapsNs.get(2 * index), gapsNs.get(2 * index + 1)))
            .sorted(Comparator.comparingDouble(Pause::millis).reversed()).toList();
        output("Above %d ms: %d times without an acknowledgement.%n%n%s", limitMs,
            gaps.stream().filter(gap -> gap.millis() > limitMs).count(), header("at", "ms", "safepoints in it"));
        // Print the local time of day, so that the user can search the machine's logs for the cause of a gap.
        gaps.stream().limit(SHOWN).forEach(gap -> output("| %tT.%<tL | %.1f | %s |",
            LocalTime.now(ZoneId.systemDefault()).minusNanos(System.nanoTime() - gap.fromNs), gap.millis(),
            safepoints.stream().filter(gap::overlaps).map(each -> format("%s, %.1f ms", each.cause, each.millis()))
                .collect(Collectors.joining("; "))));
    }
}
