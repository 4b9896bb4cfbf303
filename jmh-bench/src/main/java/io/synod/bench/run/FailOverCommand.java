// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run;

import java.util.List;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import io.synod.bench.load.Load;
import io.synod.bench.system.ClusterSetup.FailOver;

/** Measures failover after the leader is killed. */
@Command(
    name = "failover", mixinStandardHelpOptions = true,
    description = "Kills the leader five times per run, and measures the time until a command offered after the kill " +
    "is acknowledged.")
final class FailOverCommand extends LoadCommand
{
    /** Leaders killed in one run. */
    static final int KILLS = 5;

    /** The load ends when the last leader has been killed. */
    private static final int AT_MOST_SECONDS = 600;

    @Option(names = "--rate", defaultValue = "1000",
        description = "Load in commands per second (default: ${DEFAULT-VALUE}).")
    private double rate;

    @Option(
        names = "--tuned", split = ",", defaultValue = "DEFAULT,FAST",
        description = "Timeouts: each system's own (DEFAULT), the shortest that it supports (FAST), or Synod's " +
        "defaults for Synod and Aeron Cluster alike (EQUAL). Default: ${DEFAULT-VALUE}.")
    private List<FailOver> tuned;

    @Override
    List<Case> cases(final BenchOptions of)
    {
        final Load load =
            new Load(Load.Kind.FAIL_OVER, 100, Load.MAX_WINDOW, rate, of.warmUpSeconds(), AT_MOST_SECONDS);
        return tuned.stream().map(each -> of.caseOf(load, each)).toList();
    }
}
