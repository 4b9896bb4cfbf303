// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import io.synod.bench.load.Load;
import io.synod.bench.synod.AnswersMain;
import io.synod.bench.synod.SynodContender;
import io.synod.protocol.ConfigException;

/** Compares the cost of submits and queries with that of plain appends. */
@Command(
    name = "answers", mixinStandardHelpOptions = true,
    description = "Measures the latency and throughput (1,024 in flight) of appends, submits and queries from one " +
    "thread, with futures and with polling. Synod only; needs --state 1 or more, or --store.")
final class AnswersCommand extends SynodCommand
{
    private static final double NANOS_PER_MICRO = 1e3;

    @Option(names = "--seconds", defaultValue = "5",
        description = "Measured seconds for each kind of request (default: ${DEFAULT-VALUE}).")
    private int seconds;

    @Option(names = "--warm-up", defaultValue = "5",
        description = "Warm-up time in seconds (default: ${DEFAULT-VALUE}).")
    private int warmUpSeconds;

    @Option(names = "--payload", defaultValue = "100",
        description = "Command size in bytes (default: ${DEFAULT-VALUE}).")
    private int payload;

    @Option(
        names = "--store",
        description = "Host a store on the members, and measure append, put, get and lock-and-release (uncontended).")
    private boolean hasStore;

    @Option(
        names = "--kinds", split = ",",
        description = "Requests to measure: append, produce (append with a stable identity), submit, " +
        "query-linearizable, query-local, polled-append, polled-query-linearizable, polled-query-local (default: all).")
    private List<String> kinds;

    @Override
    String contender()
    {
        return hasStore ? "store" : super.contender();
    }

    @Override
    Load load()
    {
        return Load.closed(payload, warmUpSeconds, seconds);
    }

    @Override
    String measure(final Launch launch) throws IOException
    {
        final List<String> known = hasStore ? AnswersMain.STORE_KINDS : AnswersMain.KINDS;
        if (kinds == null)
        {
            kinds = known;
        }
        if (!hasStore && !launch.spec().setup().options().containsKey(SynodContender.STATE))
        {
            throw new ConfigException("--state=0 must be >= 1: this benchmark needs a state machine");
        }
        if (!known.containsAll(kinds))
        {
            throw new ConfigException("--kinds=" + String.join(",", kinds) + " must be among " + known);
        }
        final StringBuilder report = new StringBuilder(
            "| | p50, us | p99, us | a second, 1,024 at once |\n|---|---|---|---|\n");
        try (Processes processes = launch.processes())
        {
            processes.startMembers();
            final Child asker = processes.startOther(AnswersMain.class, "asker", kinds.toArray(new String[0]));
            final Duration limit = Processes.START_LIMIT.plusSeconds(2L * kinds.size() * (warmUpSeconds + seconds));
            for (int i = 0; i < kinds.size(); i++)
            {
                final String[] row = asker.await(AnswersMain.ROW, limit).split(" ");
                report.append(String.format(Locale.ROOT, "| %s | %,.0f | %,.0f | %,d |%n", row[1],
                    Long.parseLong(row[2]) / NANOS_PER_MICRO, Long.parseLong(row[3]) / NANOS_PER_MICRO,
                    Long.parseLong(row[4])));
            }
        }
        return report.toString();
    }
}
