// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.atomic.LongAdder;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import io.synod.bench.load.Load;
import io.synod.bench.synod.MemberCounters;
import io.synod.bench.system.ClusterSetup;
import io.synod.protocol.ConfigException;

/** Measures throughput and disk usage over many minutes. */
@Command(
    name = "endurance", mixinStandardHelpOptions = true,
    description = "Samples throughput and disk usage over many minutes, then kills and restarts a follower and " +
    "measures its catch-up time. Synod only. Use --state or --set retention.bytes=1g, or the disk fills up.")
final class EnduranceCommand extends SynodCommand
{
    private static final double MEBIBYTE = 1 << 20;

    @Mixin
    private LoadOptions options;

    @Option(names = "--times", defaultValue = "10", description = "Number of samples (default: ${DEFAULT-VALUE}).")
    private int times;

    @Override
    Load load()
    {
        if (times < 1)
        {
            throw new ConfigException("--times=" + times + " must be >= 1");
        }
        return options.load();
    }

    @Override
    String measure(final Launch launch) throws IOException
    {
        final ClusterSetup setup = launch.spec().setup();
        try (Processes processes = launch.processes())
        {
            final Child client = processes.startLoad(options.warmUpSeconds());
            final int leader = processes.awaitLeader();
            final StringBuilder report = new StringBuilder(load().describe())
                .append("\n\n| after s | commands/s | disk of the member that used most, MiB |\n|---|---|---|\n");
            for (int time = 1; time <= times; time++)
            {
                final DecidedRate rate = new DecidedRate(setup, leader);
                long most = 0;
                for (int second = 0; second < options.seconds(); second++)
                {
                    client.letRun(Duration.ofSeconds(1));
                    most = Math.max(most, mostUsed(setup));
                }
                final String line = String.format(Locale.ROOT, "| %d | %,.0f | %,.0f |%n",
                    time * options.seconds(), rate.perSecond(), most / MEBIBYTE);
                System.out.print(line);
                report.append(line);
            }
            client.kill();
            return report.append(startAgain(processes, setup, (leader + 1) % setup.members())).toString();
        }
    }

    private static String startAgain(final Processes processes, final ClusterSetup setup, final int member)
        throws IOException
    {
        final long decided = new MemberCounters(setup, member).decidedSequence();
        processes.members().get(member).kill();
        final long used = length(setup.directoryOf(member));
        final long startNs = System.nanoTime();
        processes.startAgain(member).await("RUNNING", Processes.START_LIMIT);
        final MemberCounters back = new MemberCounters(setup, member);
        while (!back.hasApplied(decided))
        {
            processes.members().get(member).letRun(Duration.ofMillis(1));
        }
        return String.format(
            Locale.ROOT, "%nA follower with %,.0f MiB on its disk had all %.2f s after it was started again.%n",
            used / MEBIBYTE, (System.nanoTime() - startNs) / 1e9);
    }

    private static long mostUsed(final ClusterSetup setup)
    {
        long most = 0;
        for (int member = 0; member < setup.members(); member++)
        {
            most = Math.max(most, length(setup.directoryOf(member)));
        }
        return most;
    }

    /** The total size of a directory. Files that members remove or rename meanwhile are ignored. */
    private static long length(final Path directory)
    {
        final LongAdder sum = new LongAdder();
        try
        {
            Files.walkFileTree(directory, new SimpleFileVisitor<>()
            {
                @Override
                public FileVisitResult visitFile(final Path file, final BasicFileAttributes attributes)
                {
                    sum.add(attributes.size());
                    return FileVisitResult.CONTINUE;
                }

                @Override
                public FileVisitResult visitFileFailed(final Path file, final IOException gone)
                {
                    return FileVisitResult.CONTINUE;
                }
            });
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(directory + " cannot be read", ex);
        }
        return sum.sum();
    }
}
