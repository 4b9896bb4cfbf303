// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.compare;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import picocli.CommandLine.Mixin;

import io.synod.bench.load.Load;
import io.synod.bench.load.RunFailure;
import io.synod.bench.run.harness.Build;
import io.synod.bench.run.harness.Cluster;
import io.synod.bench.run.harness.Rest;
import io.synod.bench.run.harness.Scenario;
import io.synod.bench.run.harness.Turns;
import io.synod.bench.system.ClusterSetup;
import io.synod.bench.system.Contender;

/**
 * A benchmark command that runs a list of loads on each compared system (contender). For each load, all contenders
 * warm up, and then take {@link Turns}.
 */
abstract class LoadCommand extends Scenario
{
    private static final int KILLS = 5;

    @Mixin
    BenchOptions options = new BenchOptions();

    /** What has been measured so far. */
    Results results;
    private final Turns turns = new Turns();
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

    /** The systems with their classes and JVM flags. */
    List<Build> builds()
    {
        return options.classPaths().builds(contenders(), options.older);
    }

    @Override
    protected void run() throws Exception
    {
        options.check();
        final List<Build> builds = builds();
        for (final Build build : builds)
        {
            require(build.contender().hasServers(),
                "--against " + build.name() + " has no servers: use bench compare --sections range");
            options.requireNoObstacle(build);
        }
        results = new Results(builds.stream().map(Build::name).toList(), cases(), new ArrayList<>());
        report = new Report(options, command(), builds, results, turns, new ArrayList<>());
        try
        {
            for (final List<Case> group : byCluster(results.cases()))
            {
                measure(builds, group);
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

    /** Runs cases that can share a cluster. */
    private void measure(final List<Build> builds, final List<Case> group) throws Exception
    {
        final ClusterRun.Limits limits = new ClusterRun.Limits(
            Duration.ofSeconds(options.warmUpLimitSeconds), options.laterWarmUpLimit(), kills(), options.seconds);
        final List<Entrant> entrants = builds.stream()
            .map(build -> new Entrant(build, () -> launch(build, group), options.clients, limits)).toList();
        try
        {
            for (int i = 0; i < group.size(); i++)
            {
                final Case row = group.get(i);
                measure(row, entrants.stream().filter(each -> runs(each.build, row)).toList());
                final List<Case> left = group.subList(i + 1, group.size());
                entrants.stream().filter(each -> left.stream().noneMatch(later -> runs(each.build, later)))
                    .forEach(this::retire);
            }
        }
        finally
        {
            entrants.forEach(Entrant::abandon);
        }
    }

    private void retire(final Entrant entrant)
    {
        entrant.rest().flatMap(Rest::describe).ifPresent(report.notes()::add);
        entrant.close();
    }

    private void measure(final Case row, final List<Entrant> entrants) throws Exception
    {
        for (final Entrant entrant : entrants)
        {
            warmUp(entrant, row);
        }
        turns.alternate(entrants, each -> each.build.name(), options.rounds(row),
            (entrant, round) -> turn(entrant, row, round), this::record);
        if (entrants.stream().anyMatch(each -> results.of(row, each.build.name()).isEmpty()))
        {
            exitCode = 1;
        }
    }

    private void warmUp(final Entrant entrant, final Case row) throws IOException
    {
        try
        {
            entrant.warmUp(row);
            rest(entrant, row);
        }
        catch (final RunFailure failure)
        {
            onFailure("warm-up", entrant, row, failure);
        }
    }

    private Optional<Result> turn(final Entrant entrant, final Case row, final int round) throws IOException
    {
        try
        {
            final Result result = entrant.turn(row, round);
            print(result.describe());
            rest(entrant, row);
            return Optional.of(result);
        }
        catch (final RunFailure failure)
        {
            onFailure("round " + round, entrant, row, failure);
            return Optional.empty();
        }
    }

    private void rest(final Entrant entrant, final Case row) throws IOException
    {
        final Optional<Rest> rest = entrant.rest();
        if (rest.isPresent() && results.contenders().size() > 1)
        {
            final boolean isFullLoad = row.load().kind() == Load.Kind.WINDOW && row.load().window() > 1;
            if (isFullLoad && row.isForced() && Build.isSynod(entrant.build.contender().name()))
            {
                rest.get().awaitJournals();
            }
            rest.get().begin();
        }
    }

    private void record(final Result result) throws IOException
    {
        results.all().add(result);
        // Save after each turn, so that the results survive if the benchmark is killed.
        report.writeTables();
    }

    /** A failed turn has no result in the table, and the output of its processes stays on disk. */
    private void onFailure(final String when, final Entrant entrant, final Case row, final RunFailure failure)
    {
        entrant.abandon();
        // A subscriber may have missed a command, and the medians of the other rounds must not hide that.
        exitCode = row.isBroadcast() ? 1 : exitCode;
        final String line = when + " " + entrant.build.name() + " " + row.describe() + ": " + failure.getMessage();
        report.notes().add("FAILED: " + line);
        print(line);
    }

    private boolean runs(final Build build, final Case row)
    {
        return row.suits(build.contender()) && (row.isBroadcast() || !onlyBroadcasts(build));
    }

    /** In a comparison of broadcasts, a broker runs only those, and does not sync, which is its default. */
    private boolean onlyBroadcasts(final Build build)
    {
        return build.contender().isBroker() && results.cases().stream().anyMatch(Case::isBroadcast);
    }

    private Cluster launch(final Build build, final List<Case> group) throws IOException
    {
        final Case first = group.get(0);
        final Map<String, String> settings = options.settingsOf(build.contender().name(), first.profile());
        if (onlyBroadcasts(build))
        {
            settings.put(Contender.BROADCAST, "true");
        }
        final int subscriberProcesses = group.stream().mapToInt(each -> each.audience().processes()).max().orElse(0);
        final ClusterSetup setup = new ClusterSetup(
            options.members, Cluster.findPorts(options.members + options.clients + subscriberProcesses),
            options.out().resolve("run-" + ++runs), first.isForced() && !onlyBroadcasts(build), first.mtuLength(),
            first.failOver(), settings);
        return Cluster.launch(build, setup, options.jvmOptions(first.profile()));
    }
}
