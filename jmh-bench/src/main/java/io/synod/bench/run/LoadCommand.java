// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run;

import java.io.PrintWriter;
import java.util.List;
import java.util.concurrent.Callable;

import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** The base of the commands that run a list of loads on clusters and report the results. */
abstract class LoadCommand implements Callable<Integer>
{
    @Spec
    private CommandSpec spec;

    @Mixin
    private BenchOptions options;

    /** The loads, in the order of the table. */
    abstract List<Case> cases(BenchOptions of);

    /** The systems, in the order of the table's columns. */
    List<String> contenders(final BenchOptions of)
    {
        return of.contenders();
    }

    /** Leaders to kill in one failover run. */
    int kills(final BenchOptions of)
    {
        return FailOverCommand.KILLS;
    }

    final void warn(final String text)
    {
        spec.commandLine().getErr().println(text);
    }

    @Override
    public final Integer call()
    {
        options.check();
        final List<Case> cases = cases(options);
        final PrintWriter screen = spec.commandLine().getOut();
        final Comparison comparison = new Comparison(options, contenders(options), screen);
        final Report report = new Report(options, Report.command(spec), comparison, cases);
        try
        {
            // Saved after each measurement, so that even a run that is killed leaves what it has measured.
            comparison.run(cases, options.rounds(), kills(options), report::writeTables);
        }
        finally
        {
            if (!comparison.results().isEmpty())
            {
                screen.println();
                screen.println(report.writeTables());
                report.writePlots();
                screen.println("written to " + options.out());
            }
        }
        if (comparison.results().isEmpty())
        {
            warn("nothing was measured");
            return 1;
        }
        return 0;
    }
}
