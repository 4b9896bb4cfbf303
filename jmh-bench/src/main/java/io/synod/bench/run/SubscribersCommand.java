// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run;

import java.io.IOException;
import java.time.Duration;
import java.util.Locale;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import io.synod.bench.load.Load;
import io.synod.bench.synod.SubscriberMain;
import io.synod.bench.system.ClusterSetup;
import io.synod.protocol.ConfigException;

/** Measures how many subscribers affect throughput, and how far they lag. */
@Command(
    name = "subscribers", mixinStandardHelpOptions = true,
    description = "Measures throughput with and without many subscriptions to one follower, all in one process, and " +
    "the latency from the leader to a subscriber. Synod only.")
final class SubscribersCommand extends SynodCommand
{
    private static final Duration SETTLE_TIME = Duration.ofSeconds(2);
    private static final double NANOS_PER_MILLI = 1e6;

    @Mixin
    private LoadOptions options;

    @Option(names = "--subscriptions", defaultValue = "10",
        description = "Number of subscriptions (default: ${DEFAULT-VALUE}).")
    private int subscriptions;

    @Override
    Load load()
    {
        if (subscriptions < 1)
        {
            throw new ConfigException("--subscriptions=" + subscriptions + " must be >= 1");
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
            final DecidedRate rate = new DecidedRate(setup, leader);
            final double before = rate.over(options.seconds(), client);

            final Child readers = processes.startOther(
                SubscriberMain.class, "subscribers", Integer.toString((leader + 1) % setup.members()),
                Integer.toString(subscriptions), Long.toString(rate.leader().decidedSequence() + 1));
            readers.await("READY", Processes.START_LIMIT);
            client.letRun(SETTLE_TIME);
            readers.tell("GO");
            final double with = rate.over(options.seconds(), client);
            readers.tell("STOP");
            final long decided = rate.leader().decidedSequence();
            final String[] read = readers.await(SubscriberMain.READ, Processes.START_LIMIT).split(" ");

            readers.close();
            final double after = rate.over(options.seconds(), client);
            client.kill();
            return report(before, with, after, decided, read);
        }
    }

    private String report(
        final double before, final double with, final double after, final long decided, final String... read)
    {
        return String.format(
            Locale.ROOT, "%s, %d subscriptions to one follower:%n%n| | |%n|---|---|%n" +
                "| commands/s without them, before and after | %,.0f, %,.0f |%n| commands/s with them | %,.0f |%n" +
                "| commands/s that each of them read | %,.0f |%n" +
                "| from the leader to a subscriber: p50, p99, longest, ms | %,.3f, %,.3f, %,.1f |%n" +
                "| commands that the last of them was behind at the end | %,d |%n",
            load().describe(), subscriptions, before, after, with,
            Long.parseLong(read[1]) / (double)subscriptions / options.seconds(),
            Long.parseLong(read[2]) / NANOS_PER_MILLI, Long.parseLong(read[3]) / NANOS_PER_MILLI,
            Long.parseLong(read[4]) / NANOS_PER_MILLI, Math.max(0, decided - Long.parseLong(read[5])));
    }
}
