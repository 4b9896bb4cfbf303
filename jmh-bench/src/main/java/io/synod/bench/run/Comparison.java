// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run;

import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;

import org.agrona.IoUtil;

import io.synod.bench.load.RunSpec;
import io.synod.bench.system.ClusterSetup;
import io.synod.bench.system.Contender;
import io.synod.transport.keys.KeyFile;
import io.synod.transport.keys.Keys;

/** Runs all contenders under all loads in alternating rounds (A B A B), so that a noisy period affects all of them. */
final class Comparison
{
    private final ClassPaths classPaths;
    private final BenchOptions options;
    private final PrintWriter screen;
    private final List<Contender> contenders;
    private final List<Result> results = new ArrayList<>();
    private final List<String> failures = new ArrayList<>();
    private int runs;

    /**
     * A comparison that has not begun. The contenders take turns in the given order. Runs write their files below the
     * directory of the options, and delete them afterwards.
     *
     * @throws io.synod.protocol.ConfigException if there is no such contender, or it has not been built.
     */
    Comparison(final BenchOptions options, final List<String> contenders, final PrintWriter screen)
    {
        this.options = options;
        this.screen = screen;
        classPaths = options.classPaths();
        this.contenders = contenders.stream().map(classPaths::load).toList();
    }

    List<Contender> contenders()
    {
        return contenders;
    }

    /** All that were measured so far. */
    List<Result> results()
    {
        return results;
    }

    /** One line for each load that could not be measured. */
    List<String> failures()
    {
        return failures;
    }

    void run(final List<Case> cases, final int rounds)
    {
        run(cases, rounds, FailOverCommand.KILLS, () -> {});
    }

    /** The same with the number of leaders that a failover load kills, and an action after each measurement. */
    void run(final List<Case> cases, final int rounds, final int kills, final Runnable afterEach)
    {
        for (int round = 1; round <= rounds; round++)
        {
            for (final List<Case> group : byCluster(cases))
            {
                for (final Contender contender : contenders)
                {
                    final Queue<Case> left = new ArrayDeque<>(group);
                    left.removeIf(each -> !takesPart(contender, each));
                    while (!left.isEmpty())
                    {
                        runCluster(contender, left, round, kills, afterEach);
                    }
                }
            }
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

    private static boolean takesPart(final Contender contender, final Case each)
    {
        return (!each.disturbsMembers() || contender.survivesItsLeader()) &&
            (!contender.takesOneAtATime() || each.load().window() == 1) &&
            (each.failOver() != ClusterSetup.FailOver.EQUAL || contender.hasEqualTimeouts()) &&
            (!each.profile().hasCredentials() || "synod".equals(contender.name()));
    }

    /**
     * Takes cases from the queue and runs them on one cluster, until one fails or loses commands. A failed case leaves
     * a gap in the table, and its logs on disk.
     */
    private void runCluster(
        final Contender contender, final Queue<Case> left, final int round, final int kills, final Runnable afterEach)
    {
        Case each = left.remove();
        final Path directory = options.out().resolve("run-" + ++runs);
        RunDirectory.create(directory);
        final ClusterSetup setup = new ClusterSetup(
            options.members(),
            FreePorts.find((options.members() + options.clients()) * ClusterSetup.PORTS),
            directory,
            each.isForced(),
            each.mtuLength(),
            each.failOver(),
            settings(contender.name(), each.profile()));
        try (ClusterRun run = new ClusterRun(
            new RunSpec(contender.name(), each.load(), setup), contender, options.jvmOptions(each.profile()),
            classPaths.of(contender.name())))
        {
            Result result = run.run(options.clients(), round, options.warmUpLimit(), kills);
            keep(each, result, afterEach);
            while (!left.isEmpty() && result.neverAcked() == 0)
            {
                each = left.remove();
                result = run.runNext(each.load(), round, options.warmUpLimit(), kills);
                keep(each, result, afterEach);
            }
        }
        catch (final RunFailure failure)
        {
            failures.add(
                "round " + round + "  " + contender.name() + "  " + each.describe() + ": " + failure.getMessage());
            screen.println(failures.get(failures.size() - 1));
            screen.flush();
            return;
        }
        // The directory holds gigabytes of journals.
        IoUtil.delete(directory.toFile(), false);
    }

    private void keep(final Case each, final Result result, final Runnable afterEach)
    {
        results.add(result);
        screen.println(Lines.of(each, result));
        screen.flush();
        afterEach.run();
    }

    private Map<String, String> settings(final String contender, final Profile profile)
    {
        final Map<String, String> settings = new LinkedHashMap<>();
        if (BenchOptions.isSynod(contender))
        {
            settings.putAll(profile.settings());
        }
        if (profile.hasCredentials())
        {
            settings.put("keys", keyFile().toString());
        }
        settings.putAll(options.settingsOf(contender));
        settings.put(Profile.OPTION, profile.name());
        return settings;
    }

    /** Throwaway credentials, the same for all rounds. */
    private Path keyFile()
    {
        final Path file = options.out().resolve("bench.keys");
        if (!Files.exists(file))
        {
            KeyFile.write(file, Keys.create());
        }
        return file;
    }
}
