// SPDX-License-Identifier: Apache-2.0
package io.synod.commands.simulate;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import io.synod.commands.bank.SnapshotSeeds;
import io.synod.commands.bank.TransactionSearch;
import io.synod.commands.bank.TransactionSeeds;
import io.synod.commands.nodes.NodeSeeds;
import io.synod.simulator.cluster.SimReport;
import io.synod.simulator.plan.FaultPlan;
import io.synod.simulator.plan.SimOptions;
import io.synod.simulator.run.Replays;
import io.synod.simulator.run.Scenario;
import io.synod.simulator.run.SeedRunner;
import io.synod.simulator.run.Shrinker;
import io.synod.simulator.run.SimRun;
import io.synod.simulator.run.SimTotals;
import io.synod.tools.cli.ToolCommand;

/** Simulates clusters in virtual time, and checks the protocol's invariants. A seed determines a run's faults. */
@Command(
    name = "simulate",
    description = {
        "Tests Synod itself: simulates clusters in virtual time and injects faults.",
        "Each seed produces a different cluster and set of faults. Checks that no command is lost, duplicated or " +
            "reordered."
    },
    footer = {
        "",
        "Exit codes: 0 no bug was found; 2 usage error; 128 a cluster stopped making progress (liveness); 129 an " +
            "invariant was violated (safety); 130 a run was not reproducible."
    })
public final class SimulateCommand extends ToolCommand
{
    private static final int LIVENESS = 128;
    private static final int SAFETY = 129;
    private static final int NOT_REPEATABLE = 130;
    private static final int REPLAY_EVERY = 100;
    private static final int MAX_REPLAYS = 50;
    private static final int MAX_SHRINK_RUNS = 400;

    @Option(
        names = "--seed",
        paramLabel = "N",
        description = "The seed to run, or the first of several. Default: derived from the clock.")
    private Long seed;

    @Option(
        names = "--seeds",
        paramLabel = "K",
        description = "The number of seeds to run. Default: 1 with --seed, else no limit.")
    private Long seeds;

    @Option(
        names = "--seconds",
        paramLabel = "S",
        description = "Stops after this many seconds. Default: 10 without --seed.")
    private Long seconds;

    @Option(
        names = "--threads",
        paramLabel = "T",
        description = "The number of seeds to run in parallel. Default: one per CPU.")
    private int threads = Runtime.getRuntime().availableProcessors();

    @Option(
        names = "--scenario",
        paramLabel = "NAME",
        description = "Runs only this scenario: faults, measured, wide-area, many-logs, catalog, zones, restarts, " +
            "producers, machines, wide-windows, hosts, subjects, clients, transactions, snapshot-reads or nodes. " +
            "Default: faults for a single seed, else all except the last three.")
    private String scenarioName;

    @Option(names = "--trace", description = "Prints one line of JSON for each event of a single seed.")
    private boolean isTraceWanted;

    @Option(
        names = "--keep",
        split = ",",
        paramLabel = "F",
        description = "Runs a single seed with only these faults. A failure report lists their numbers.")
    private List<Integer> kept;

    @Override
    public Integer call()
    {
        requirePositive("--seeds", seeds);
        requirePositive("--seconds", seconds);
        requirePositive("--threads", (long)threads);
        final boolean isSingle = seed != null && seconds == null && (seeds == null || seeds == 1);
        if (!isSingle && (isTraceWanted || kept != null))
        {
            throw mistake("--trace and --keep need a single seed: give --seed N");
        }
        if (scenarioName == null)
        {
            return isSingle ? runOne() : runMany(List.of(Scenario.values()));
        }
        return switch (scenarioName)
        {
            case "transactions" -> runWorkloads(TransactionSeeds::run, isSingle);
            case "snapshot-reads" -> runWorkloads(SnapshotSeeds::run, isSingle);
            case "nodes" -> runWorkloads(NodeSeeds::run, isSingle);
            default -> runScenario(isSingle);
        };
    }

    private int runScenario(final boolean isSingle)
    {
        final Scenario scenario = Stream.of(Scenario.values()).filter(each -> each.toString().equals(scenarioName))
            .findAny()
            .orElseThrow(() -> mistake("--scenario=" + scenarioName +
                " must be faults, measured, wide-area, many-logs, catalog, zones, restarts, producers, machines, " +
                "wide-windows, hosts, subjects, clients, transactions, snapshot-reads or nodes"));
        if (!isSingle)
        {
            return runMany(List.of(scenario));
        }
        return scenario == Scenario.FAULTS ? runOne() : runOne(scenario);
    }

    private int runWorkloads(
        final BiFunction<Long, Consumer<String>, TransactionSeeds.Result> runs, final boolean isSingle)
    {
        rejectKeep();
        final long fromSeed = firstSeed();
        System.out.println("seeds from " + fromSeed);
        final TransactionSearch search = new TransactionSearch(
            scenarioName, each -> runs.apply(each, isTraceWanted ? System.out::println : null), fromSeed,
            isSingle ? 1 : seedLimit(fromSeed));
        final String failure = search.run(threads, TimeUnit.SECONDS.toNanos(maxSeconds()));
        System.out.println(search);
        if (failure != null)
        {
            System.out.println("FAILED " + failure);
        }
        return failure == null ? 0 : SAFETY;
    }

    private long firstSeed()
    {
        return seed != null ? seed : System.currentTimeMillis() * 1000;
    }

    private long seedLimit(final long fromSeed)
    {
        return seeds != null ? seeds : Long.MAX_VALUE - Math.max(0, fromSeed);
    }

    private long maxSeconds()
    {
        return seconds != null ? seconds : seeds != null || seed != null ? Integer.MAX_VALUE : 10;
    }

    private void rejectKeep()
    {
        if (kept != null)
        {
            throw mistake("--keep works only with --scenario faults");
        }
    }

    private int runOne(final Scenario scenario)
    {
        rejectKeep();
        if (!scenario.allows(seed))
        {
            throw mistake("--seed=" + seed + " gives members different priorities, which --scenario " + scenario +
                " does not support: use a seed that is no multiple of 4");
        }
        final SimReport report = scenario.run(seed, isTraceWanted ? System.out::println : null);
        if (!isTraceWanted)
        {
            System.out.println(report);
        }
        return report.isFailure() ? failed(scenario, report, false) : 0;
    }

    private int runOne()
    {
        final IntPredicate isKept = number -> kept == null || kept.contains(number);
        final SimReport report = SimRun.run(SimOptions.draw(seed), isKept, isTraceWanted ? System.out::println : null);
        if (!isTraceWanted)
        {
            System.out.println(SimOptions.draw(seed));
            printFaults(seed, isKept);
            System.out.println(report);
        }
        return report.isFailure() ? failed(Scenario.FAULTS, report, kept == null) : 0;
    }

    private int runMany(final List<Scenario> scenarios)
    {
        final long fromSeed = firstSeed();
        final long limit = seedLimit(fromSeed);
        System.out.println("seeds from " + fromSeed);
        final SeedRunner runner = new SeedRunner(fromSeed, limit, TimeUnit.SECONDS.toNanos(maxSeconds()), threads);
        final AtomicReference<Map.Entry<Scenario, SimReport>> failure = new AtomicReference<>();
        final Map<Long, Long> toReplay = new TreeMap<>();
        final long startNs = System.nanoTime();
        final SimTotals totals = runner.run(scenarios, (scenario, report) ->
        {
            if (report.isFailure() && failure.compareAndSet(null, Map.entry(scenario, report)))
            {
                runner.stop();
            }
            if (scenario == Scenario.FAULTS && report.seed() % REPLAY_EVERY == 0 && toReplay.size() < MAX_REPLAYS)
            {
                toReplay.put(report.seed(), report.digest());
            }
        });
        System.out.println(totals.describe((System.nanoTime() - startNs) / 1e9, threads));
        if (failure.get() != null)
        {
            final Scenario scenario = failure.get().getKey();
            return failed(scenario, failure.get().getValue(), scenario == Scenario.FAULTS);
        }
        return replay(toReplay);
    }

    private static int replay(final Map<Long, Long> digests)
    {
        final List<Long> differing = Replays.differing(digests);
        System.out.println(digests.size() + " seeds run again with -Xint, " + differing.size() + " with another trace");
        if (!differing.isEmpty())
        {
            System.out.println("not repeatable: ./synod simulate --seed " + differing.get(0));
            return NOT_REPEATABLE;
        }
        return 0;
    }

    private static int failed(final Scenario scenario, final SimReport report, final boolean isToBeShrunk)
    {
        System.out.println("FAILED " + report.failure());
        if (isToBeShrunk)
        {
            final List<Integer> minimal = Shrinker.shrink(report, MAX_SHRINK_RUNS);
            final String numbers = minimal.stream().map(String::valueOf).collect(Collectors.joining(","));
            System.out.println("Smallest set of faults that reproduces it:");
            printFaults(report.seed(), minimal::contains);
            System.out.println("./synod simulate --seed " + report.seed());
            System.out.println("./synod simulate --trace --seed " + report.seed() + " --keep " +
                (numbers.isEmpty() ? "-1" : numbers));
        }
        else
        {
            System.out.println(scenario.command(report.seed()));
        }
        return report.invariant().startsWith("V") && !"Verify".equals(report.invariant()) ? LIVENESS : SAFETY;
    }

    private static void printFaults(final long seed, final IntPredicate isKept)
    {
        FaultPlan.draw(SimOptions.draw(seed), isKept).forEach(fault -> System.out.println(
            "  fault " + fault.number() + " at " + fault.timeNs() / 1_000_000 + " ms: " + fault.kind() +
            " member " + fault.member() + " other " + fault.other() + " amount " + fault.amount()));
    }
}
