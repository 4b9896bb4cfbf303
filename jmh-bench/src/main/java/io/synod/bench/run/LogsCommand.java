// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;

import org.agrona.IoUtil;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import io.synod.NamedLogs;
import io.synod.bench.pause.CpuTime;
import io.synod.protocol.ConfigException;

/** What many named logs cost and achieve. Members are processes with default options; this process is the client. */
@Command(
    name = "logs",
    mixinStandardHelpOptions = true,
    description = "Measures a cluster with many named logs, with the default options (fsync) at an Ethernet MTU. " +
        "Needs Linux.")
final class LogsCommand implements Callable<Integer>
{
    /** The first four share a cluster. */
    enum Section
    {
        CREATE, IDLE, KILL, RESTART, RATE, CPU, CONSUMER, STARTUP;

        @Override
        public String toString()
        {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    @Spec
    private CommandSpec spec;

    @Option(
        names = "--sections",
        split = ",",
        paramLabel = "NAME",
        description = "What to measure: ${COMPLETION-CANDIDATES} (default: all).")
    private List<Section> sections = List.of(Section.values());

    @Option(
        names = "--logs",
        split = ",",
        defaultValue = "1000",
        description = "Numbers of logs for create, idle, kill and restart (default: ${DEFAULT-VALUE}).")
    private List<Integer> counts;

    @Option(names = "--seconds", defaultValue = "10", description = "Measured seconds (default: ${DEFAULT-VALUE}).")
    private int seconds;

    @Option(
        names = "--warm-up",
        paramLabel = "SECONDS",
        defaultValue = "20",
        description = "Time for the JIT before a cluster's first measurement (default: ${DEFAULT-VALUE}).")
    private int warmUpSeconds;

    @Option(names = "--set", paramLabel = "NAME=VALUE", description = "Sets an option on the members.")
    private Map<String, String> settings = new LinkedHashMap<>();

    @Option(names = "--jvm", paramLabel = "OPTION", description = "A JVM option for the members.")
    private List<String> jvmOptions = List.of();

    @Option(
        names = "--scripts",
        split = ",",
        paramLabel = "FILE",
        defaultValue = "${sys:synod.bench.tool:-./synod}",
        description = "The synod scripts that the section startup compares (default: this one).")
    private List<Path> scripts;

    @Option(
        names = "--out",
        paramLabel = "DIR",
        description = "Directory for the results and journals (default: a timestamped directory in bench-results/).")
    private Path out = Path.of("bench-results",
        LocalDateTime.now(ZoneId.systemDefault()).format(DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss")));

    private final StringBuilder table = new StringBuilder("| Measurement | Result |\n|---|---|\n");
    private int clusters;

    @Override
    public Integer call() throws Exception
    {
        if (seconds < 1 || warmUpSeconds < 0 || counts.stream().anyMatch(n -> n < 1 || n > NamedLogs.MAX_LOGS - 100))
        {
            throw new ConfigException("--seconds must be >= 1, --warm-up >= 0, and --logs from 1 to " +
                (NamedLogs.MAX_LOGS - 100));
        }
        if (!CpuTime.isAvailable())
        {
            throw new ConfigException("this benchmark reads /proc, so it needs Linux");
        }
        if (sections.stream().anyMatch(section -> section.compareTo(Section.RESTART) <= 0))
        {
            for (final int count : counts)
            {
                measureMany(count);
            }
        }
        final BusyLogs busy = new BusyLogs(Duration.ofSeconds(warmUpSeconds), Duration.ofSeconds(seconds), this::row);
        if (sections.contains(Section.RATE))
        {
            onCluster(3, busy::measureRates);
        }
        if (sections.contains(Section.CPU))
        {
            onCluster(3, busy::measureCpu);
            onCluster(6, busy::measureCpu);
        }
        if (sections.contains(Section.CONSUMER))
        {
            onCluster(3, cluster -> KilledConsumer.measure(cluster, this::row));
        }
        if (sections.contains(Section.STARTUP))
        {
            final Path directory = out.toAbsolutePath().resolve("run-" + ++clusters);
            new Startup(scripts, directory, this::row).measure();
            IoUtil.delete(directory.toFile(), false);
        }
        spec.commandLine().getOut().println("written to " + out.resolve("logs.txt"));
        return 0;
    }

    private void measureMany(final int count) throws Exception
    {
        onCluster(3, cluster ->
        {
            final ManyLogs many = new ManyLogs(cluster, count, this::row);
            many.create(sections.contains(Section.CREATE));
            if (sections.contains(Section.IDLE))
            {
                many.measureIdle(Duration.ofSeconds(warmUpSeconds), Duration.ofSeconds(seconds));
            }
            if (sections.contains(Section.KILL))
            {
                many.measureKill(Duration.ofSeconds(warmUpSeconds));
            }
            if (sections.contains(Section.RESTART))
            {
                many.measureRestart();
            }
        });
    }

    private interface Measurement
    {
        void run(LogsCluster cluster) throws Exception;
    }

    /** A cluster that fails leaves its files. */
    private void onCluster(final int members, final Measurement measurement) throws Exception
    {
        final Path directory = out.toAbsolutePath().resolve("run-" + ++clusters);
        try (LogsCluster cluster = new LogsCluster(members, directory, settings, jvmOptions))
        {
            cluster.start();
            measurement.run(cluster);
        }
        IoUtil.delete(directory.toFile(), false);
    }

    private void row(final String measurement, final String result)
    {
        spec.commandLine().getOut().println(measurement + ": " + result);
        spec.commandLine().getOut().flush();
        table.append("| ").append(measurement).append(" | ").append(result).append(" |\n");
        try
        {
            Files.writeString(out.resolve("logs.txt"), table);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }
}
