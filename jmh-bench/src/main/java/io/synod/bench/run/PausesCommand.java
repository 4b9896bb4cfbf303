// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run;

import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import io.synod.bench.load.Load;
import io.synod.bench.pause.GapLog;
import io.synod.bench.pause.Safepoint;
import io.synod.bench.pause.SafepointLog;
import io.synod.bench.pause.Span;
import io.synod.bench.system.ClusterSetup.FailOver;
import io.synod.protocol.ConfigException;

/** Lists the longest gaps between acknowledgements. */
@Command(
    name = "pauses", mixinStandardHelpOptions = true,
    description = "Lists the longest gaps between acknowledgements at a steady rate, with the JVM safepoints (such " +
    "as garbage collections) of the members and the client in each gap. Synod only.")
final class PausesCommand extends SynodCommand
{
    private static final double NANOS_PER_MILLI = 1e6;
    private static final int SHOWN = 10;
    private static final long MIN_SAFEPOINT_NS = 1_000_000L;
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm:ss.SSS", Locale.ROOT);

    @Option(names = "--seconds", defaultValue = "600", description = "Measured seconds (default: ${DEFAULT-VALUE}).")
    private int seconds;

    @Option(names = "--warm-up", defaultValue = "20",
        description = "Warm-up time in seconds (default: ${DEFAULT-VALUE}).")
    private int warmUpSeconds;

    @Option(names = "--rate", defaultValue = "20000", description = "Commands per second (default: ${DEFAULT-VALUE}).")
    private double rate;

    @Option(names = "--payload", defaultValue = "100",
        description = "Command size in bytes (default: ${DEFAULT-VALUE}).")
    private int payload;

    @Option(
        names = "--limit", defaultValue = "20", paramLabel = "MS",
        description = "Count pauses longer than this many milliseconds; at least 5 (default: ${DEFAULT-VALUE}).")
    private int limitMs;

    @Override
    Load load()
    {
        if (limitMs * NANOS_PER_MILLI < GapLog.MIN_NS)
        {
            throw new ConfigException("--limit=" + limitMs + " must be >= " + GapLog.MIN_NS / NANOS_PER_MILLI +
                " ms: shorter pauses are not recorded");
        }
        return new Load(Load.Kind.OPEN, payload, Load.MAX_WINDOW, rate, warmUpSeconds, seconds);
    }

    @Override
    List<String> jvmOptions(final Path directory)
    {
        return SafepointLog.jvmOptions(directory);
    }

    @Override
    String measure(final Launch launch) throws IOException
    {
        final Path directory = launch.spec().setup().directory();
        final Result result;
        final int leader;
        final Map<Long, String> names;
        try (ClusterRun run = launch.run())
        {
            result = run.run(1, 1);
            leader = run.processes().awaitLeader();
            names = run.processes().names();
        }
        // A JVM's safepoint log is complete only after it has exited.
        final List<Safepoint> safepoints = new ArrayList<>();
        for (final Map.Entry<Long, String> each : names.entrySet())
        {
            safepoints.addAll(SafepointLog.read(directory, each.getKey(), each.getValue()));
        }
        final List<Span> gaps = GapLog.read(directory.resolve("client-0.gaps"));
        final long tooLong = gaps.stream().filter(gap -> gap.lengthNs() > limitMs * NANOS_PER_MILLI).count();
        return Lines.of(new Case(load(), false, 0, FailOver.DEFAULT), result) + String.format(
            Locale.ROOT, "%n%nAbove %d ms: %d times without an acknowledgement. Member %d leads.%n%n",
            limitMs, tooLong, leader) + table(gaps, safepoints);
    }

    private static String table(final List<Span> gaps, final List<Safepoint> safepoints)
    {
        return "| at | ms | safepoints in it |\n|---|---|---|\n" + gaps.stream()
            .sorted(Comparator.comparingLong(Span::lengthNs).reversed())
            .limit(SHOWN)
            .map(gap -> String.format(
                Locale.ROOT, "| %s | %.1f | %s |%n",
                timeOfDay(gap.fromNs()), gap.lengthNs() / NANOS_PER_MILLI, describe(gap, safepoints)))
            .collect(Collectors.joining());
    }

    private static String describe(final Span gap, final List<Safepoint> safepoints)
    {
        return safepoints.stream()
            .filter(each -> each.span().overlapNs(gap) >= MIN_SAFEPOINT_NS)
            .map(each -> String.format(
                Locale.ROOT, "%s: %s, %.1f ms",
                each.process(), each.operation(), each.span().lengthNs() / NANOS_PER_MILLI))
            .collect(Collectors.joining("; "));
    }

    /** The local time of day, so that the machine's own logs can be searched for the cause. */
    private static String timeOfDay(final long atNs)
    {
        return LocalTime.now(ZoneId.systemDefault()).minusNanos(System.nanoTime() - atNs).format(TIME);
    }
}
