// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;

import picocli.CommandLine.Mixin;

import io.synod.bench.load.RunFailure;
import io.synod.bench.system.ClusterSetup;
import io.synod.bench.system.Contender;
import io.synod.transport.keys.KeyFile;
import io.synod.transport.keys.Keys;

/**
 * A benchmark command that runs a list of loads on each compared system (contender). The contenders alternate in rounds
 * (A B A B), so that a noisy period affects all of them.
 */
abstract class LoadCommand extends Scenario
{
    private static final int KILLS = 5;

    @Mixin
    BenchOptions options = new BenchOptions();

    /** What has been measured so far. */
    Results results;
    private Report report;
    private int runs;

    /** The loads with their cluster settings, in the order of the result table's rows. */
    abstract List<Case> cases();

    /** The systems, in the order of the table's columns. */
    List<String> contenders()
    {
        return options.contenders();
    }

    /** The number of leaders that a failover load kills. */
    int kills()
    {
        return KILLS;
    }

    @Override
    final void run() throws Exception
    {
        options.check();
        final List<Build> builds = options.classPaths().builds(contenders(), options.older);
        results = new Results(builds.stream().map(Build::name).toList(), cases(), new ArrayList<>());
        report = new Report(options, command(), builds, results, new ArrayList<>());
        try
        {
            for (int round = 1; round <= options.rounds; round++)
            {
                for (final List<Case> group : byCluster(results.cases()))
                {
                    for (final Build build : builds)
                    {
                        measure(build, group, round);
                    }
                }
            }
        }
        finally
        {
            if (!results.all().isEmpty())
            {
                print("\n" + report.writeTables());
                report.writePlots();
                print("written to " + options.out());
            }
        }
        if (results.all().isEmpty())
        {
            spec.commandLine().getErr().println("nothing was measured");
            exitCode = 1;
        }
    }

    /** Groups consecutive cases that can share a cluster. */
    static List<List<Case>> byCluster(final List<Case> cases)
    {
        final List<List<Case>> groups = new ArrayList<>();
        for (int i = 0; i < cases.size(); i++)
        {
            if (i == 0 || !cases.get(i).canFollow(cases.get(i - 1)))
            {
                groups.add(new ArrayList<>());
            }
            groups.get(groups.size() - 1).add(cases.get(i));
        }
        return groups;
    }

    /**
     * Runs cases on one cluster. If a case fails or loses commands, the remaining cases get a new cluster. A failed
     * case has no result in the table, and the output of its processes stays on disk.
     */
    private void measure(final Build build, final List<Case> group, final int round) throws Exception
    {
        final Contender contender = build.contender();
        // In a comparison of broadcasts, a broker runs only those, and does not sync, which is its default.
        final boolean onlyBroadcasts = contender.isBroker() && results.cases().stream().anyMatch(Case::isBroadcast);
        final Deque<Case> left = new ArrayDeque<>(
            group.stream().filter(each -> each.suits(contender) && (each.isBroadcast() || !onlyBroadcasts)).toList());
        final int subscriberProcesses = left.stream().mapToInt(each -> each.audience().processes()).max().orElse(0);
        while (!left.isEmpty())
        {
            final Case first = left.element();
            final Map<String, String> settings = settings(contender.name(), first.profile());
            if (onlyBroadcasts)
            {
                settings.put(Contender.BROADCAST, "true");
            }
            final ClusterSetup setup = new ClusterSetup(
                options.members, Cluster.findPorts(options.members + options.clients + subscriberProcesses),
                options.out().resolve("run-" + ++runs), first.isForced() && !onlyBroadcasts, first.mtuLength(),
                first.failOver(), settings);
            try
            {
                Cluster.run(build, setup, options.jvmOptions(first.profile()),
                    cluster -> measure(cluster, left, round));
            }
            catch (final RunFailure failure)
            {
                final Case failed = left.remove();
                // A subscriber may have missed a command, and the medians of the other rounds must not hide that.
                exitCode = failed.isBroadcast() ? 1 : exitCode;
                final String line =
                    "round " + round + " " + build.name() + " " + failed.describe() + ": " + failure.getMessage();
                report.failures().add(line);
                print(line);
            }
        }
    }

    /** Runs the cases in the queue on one cluster, and removes each once it has a result. */
    private void measure(final Cluster cluster, final Queue<Case> left, final int round) throws IOException
    {
        final ClusterRun run = new ClusterRun(cluster, options.clients, new ClusterRun.Limits(
            Duration.ofSeconds(options.warmUpLimitSeconds), options.laterWarmUpLimit(), kills(), options.seconds));
        Result result;
        do
        {
            result = run.measure(left.element(), round);
            left.remove();
            results.all().add(result);
            print(result.describe());
            // Save after each measurement, so that the results survive if the benchmark is killed.
            report.writeTables();
        }
        while (!left.isEmpty() && result.clients().neverAcked() == 0);
    }

    private Map<String, String> settings(final String contender, final Profile profile) throws IOException
    {
        final Map<String, String> settings =
            new LinkedHashMap<>(BenchOptions.isSynod(contender) ? profile.settings() : Map.of());
        if (profile.hasCredentials())
        {
            // Throwaway credentials, the same for all rounds.
            final Path file = Files.createDirectories(options.out()).resolve("bench.keys");
            if (!Files.exists(file))
            {
                KeyFile.write(file, Keys.create());
            }
            settings.put("keys", file.toString());
        }
        settings.putAll(options.settingsOf(contender));
        return settings;
    }
}
