// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run;

import java.io.IOException;
import java.time.Duration;
import java.util.Locale;
import java.util.function.BooleanSupplier;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import io.synod.bench.load.Load;
import io.synod.bench.synod.MemberCounters;
import io.synod.bench.system.ClusterSetup;
import io.synod.protocol.ConfigException;

/** Measures how a restarted follower catches up. */
@Command(
    name = "catchup", mixinStandardHelpOptions = true,
    description = "Kills a follower, lets it miss many commands, and restarts it under load. Measures the time until " +
    "it votes and until it has caught up, and the throughput meanwhile. Synod only.")
final class CatchUpCommand extends SynodCommand
{
    private static final Duration STEP = Duration.ofMillis(1);
    private static final Duration LIMIT = Duration.ofMinutes(30);

    @Mixin
    private LoadOptions options;

    @Option(
        names = "--commands", defaultValue = "1000000",
        description = "Commands that the follower misses (default: ${DEFAULT-VALUE}).")
    private long commands;

    @Override
    Load load()
    {
        if (commands < 1)
        {
            throw new ConfigException("--commands=" + commands + " must be >= 1");
        }
        return options.load();
    }

    @Override
    String measure(final Launch launch) throws IOException
    {
        final ClusterSetup setup = launch.spec().setup();
        if (setup.members() < 3)
        {
            throw new ConfigException("--members=" + setup.members() +
                " must be >= 3, so that the cluster has a quorum without the follower");
        }
        try (Processes processes = launch.processes())
        {
            final Child client = processes.startLoad(options.warmUpSeconds());
            final int leader = processes.awaitLeader();
            final int away = (leader + 1) % setup.members();
            final DecidedRate rate = new DecidedRate(setup, leader);
            final double before = rate.over(options.seconds(), client);

            processes.members().get(away).kill();
            final long diedAt = rate.leader().decidedSequence();
            rate.begin();
            await(
                client, "the load is too slow: --commands=" + commands + " have not been decided",
                () -> rate.leader().decidedSequence() >= diedAt + commands);
            final double without = rate.perSecond();
            final long awayFor = rate.leader().decidedSequence() - diedAt;

            rate.begin();
            final long startNs = System.nanoTime();
            processes.startAgain(away).await("RUNNING", Processes.START_LIMIT);
            final double runsSeconds = secondsSince(startNs);
            final MemberCounters back = new MemberCounters(setup, away);
            final long head = rate.leader().decidedThrough();
            // It votes once it accepts new entries, although it still lacks the old ones.
            await(client, "the member does not vote", () -> back.acceptedThrough() > head);
            final double votesSeconds = secondsSince(startNs);
            final long decided = rate.leader().decidedSequence();
            await(client, "the member has not caught up", () -> back.decidedSequence() >= decided);
            final double filledSeconds = secondsSince(startNs);
            final double meanwhile = rate.perSecond();

            final double after = rate.over(options.seconds(), client);
            client.kill();
            return String.format(
                Locale.ROOT, "%s, one of %d members away for %,d commands:%n%n| | |%n|---|---|%n" +
                    "| its process runs, s after its start | %.2f |%n| it votes | %.2f |%n" +
                    "| it has all | %.2f |%n| commands/s before it was killed | %,.0f |%n| without it | %,.0f |%n" +
                    "| from its start until it had all | %,.0f |%n| after | %,.0f |%n",
                load().describe(), setup.members(), awayFor, runsSeconds, votesSeconds, filledSeconds,
                before, without, meanwhile, after);
        }
    }

    private static double secondsSince(final long startNs)
    {
        return (System.nanoTime() - startNs) / 1e9;
    }

    private static void await(final Child client, final String otherwise, final BooleanSupplier isSo)
    {
        final long deadlineNs = System.nanoTime() + LIMIT.toNanos();
        while (!isSo.getAsBoolean())
        {
            client.letRun(STEP);
            if (System.nanoTime() - deadlineNs >= 0)
            {
                throw new RunFailure(otherwise + " after " + LIMIT.toMinutes() + " minutes");
            }
        }
    }
}
