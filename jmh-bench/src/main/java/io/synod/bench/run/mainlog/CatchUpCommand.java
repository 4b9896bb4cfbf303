// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.mainlog;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import io.synod.bench.run.harness.LoadedScenario;

import static io.synod.bench.run.harness.Text.secondsSince;

@Command(
    name = "catchup",
    description = "Kills a follower, lets it miss many commands, and restarts it under load. Measures the time until " +
        "it votes and until it has caught up, and the throughput meanwhile. Synod only.")
public final class CatchUpCommand extends LoadedScenario
{
    @Option(names = "--commands", description = "Commands that the follower misses (default: ${DEFAULT-VALUE}).")
    private long commands = 1_000_000;

    @Override
    protected void run() throws Exception
    {
        requirePositive("--commands", commands);
        require(options.members >= 3,
            "--members=" + options.members + " must be >= 3, so that the cluster has a quorum without the follower");
        underLoad("synod", unused ->
        {
            output("- commands/s with all members: %,.0f", sampleRate());
            cluster.launcher.kill(follower);
            final long goal = counter(leader, DECIDED) + commands;
            output("- while a follower misses %,d commands: %,.0f", commands,
                rateDuring(any -> awaitCounter(leader, DECIDED, goal)));
            output("- while it catches up: %,.0f", rateDuring(any -> restartFollower()));
            output("- afterwards: %,.0f", sampleRate());
        });
    }

    private void restartFollower()
    {
        final long startNs = System.nanoTime();
        cluster.launcher.start(follower).awaitRunning();
        final double runs = secondsSince(startNs);
        // The follower votes once it accepts new entries, although it still lacks the old ones.
        awaitCounter(follower, "acceptedThrough", counter(leader, "decidedThrough") + 1);
        final double votes = secondsSince(startNs);
        awaitCounter(follower, DECIDED, counter(leader, DECIDED));
        output("- restarted, it runs after %.2f s, votes after %.2f s, and has caught up after %.2f s", runs, votes,
            secondsSince(startNs));
    }
}
