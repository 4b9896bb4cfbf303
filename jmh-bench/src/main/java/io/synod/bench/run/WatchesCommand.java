// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run;

import java.io.IOException;
import java.time.Duration;
import java.util.Locale;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import io.synod.bench.load.Load;
import io.synod.bench.synod.WatcherMain;
import io.synod.protocol.ConfigException;

/** Measures how many watches affect the rate of puts. */
@Command(
    name = "watches", mixinStandardHelpOptions = true,
    description = "Measures store puts with and without another process that has a watch on each key. One watch's " +
    "listener blocks forever. Synod only.")
final class WatchesCommand extends SynodCommand
{
    private static final Duration SETTLE_TIME = Duration.ofSeconds(2);

    @Mixin
    private LoadOptions options;

    @Option(names = "--watches", defaultValue = "10000",
        description = "Number of watches, all in one process (default: ${DEFAULT-VALUE}).")
    private int watches;

    @Override
    String contender()
    {
        return "store";
    }

    @Override
    Load load()
    {
        if (watches < 1)
        {
            throw new ConfigException("--watches=" + watches + " must be >= 1");
        }
        return options.load();
    }

    @Override
    String measure(final Launch launch) throws IOException
    {
        try (Processes processes = launch.processes())
        {
            final Child client = processes.startLoad(options.warmUpSeconds());
            final DecidedRate rate = new DecidedRate(launch.spec().setup(), processes.awaitLeader());
            final double before = rate.over(options.seconds(), client);

            final Child watcher = processes.startOther(WatcherMain.class, "watches", Integer.toString(watches));
            watcher.await("READY", Processes.START_LIMIT);
            client.letRun(SETTLE_TIME);
            final double with = rate.over(options.seconds(), client);
            watcher.tell("STOP");
            final String told = watcher.await(WatcherMain.TOLD, Processes.START_LIMIT);

            watcher.close();
            final double after = rate.over(options.seconds(), client);
            client.kill();
            return String.format(
                Locale.ROOT, "%s, %,d watches, one of them never read:%n%n| | |%n|---|---|%n" +
                    "| puts a second without them, before and after | %,.0f, %,.0f |%n| puts a second with them | " +
                    "%,.0f |%n| changes delivered | %,d |%n",
                load().describe(), watches, before, after, with,
                Long.parseLong(told.substring(WatcherMain.TOLD.length())));
        }
    }
}
