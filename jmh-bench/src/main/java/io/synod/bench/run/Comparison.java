// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run;

import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import org.agrona.IoUtil;

import io.synod.bench.load.Load;
import io.synod.bench.load.RunSpec;
import io.synod.bench.system.ClusterSetup;
import io.synod.bench.system.Contender;

/** All contenders under all loads, round by round: A B A B, so that a noisy minute meets all of them. */
final class Comparison
{
    private final ClassPaths classPaths;
    private final BenchOptions options;
    private final PrintWriter screen;
    private final List<Contender> contenders;
    private final List<Result> results = new ArrayList<>();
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

    /** All that were measured so far. */
    List<Result> results()
    {
        return results;
    }

    void run(final List<Case> cases, final int rounds)
    {
        for (int round = 1; round <= rounds; round++)
        {
            for (final Case each : cases)
            {
                for (final Contender contender : contenders)
                {
                    tryOnce(contender, each, round);
                }
            }
        }
    }

    /** One run that comes to nothing leaves a gap in the table, and the others their turn. */
    private void tryOnce(final Contender contender, final Case each, final int round)
    {
        final boolean needsOthers = each.load().kind() == Load.Kind.FAIL_OVER || each.load().stopped() > 0;
        if (needsOthers && !contender.survivesItsLeader())
        {
            return;
        }
        try
        {
            results.add(runOnce(contender, each, round));
        }
        catch (final RunFailure failure)
        {
            screen.println("round " + round + "  " + contender.name() + "  " + each.describe() + ": " +
                failure.getMessage());
            screen.flush();
        }
    }

    private Result runOnce(final Contender contender, final Case each, final int round)
    {
        final Path directory = options.out().resolve("run-" + ++runs);
        final ClusterSetup setup = new ClusterSetup(
            options.members(),
            FreePorts.find((options.members() + options.clients()) * ClusterSetup.PORTS),
            directory,
            each.isForced(),
            each.mtuLength(),
            each.failOver(),
            options.settingsOf(contender.name()));
        final RunSpec spec = new RunSpec(contender.name(), each.load(), setup);
        RunDirectory.create(directory);
        final Result result;
        try (ClusterRun run = new ClusterRun(
            spec, contender, options.jvmOptions(), classPaths.of(contender.name())))
        {
            result = run.run(options.clients(), round);
        }
        screen.println(Lines.of(each, result));
        screen.flush();
        // Gigabytes of journals. Where it failed they stay, with the logs.
        IoUtil.delete(directory.toFile(), false);
        return result;
    }
}
