// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.status;

import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.List;
import java.util.concurrent.TimeUnit;

import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Option;

import io.synod.diagnosis.ClusterSample;
import io.synod.diagnosis.Probes;
import io.synod.node.ClientConfig;
import io.synod.node.ClusterAdmin;
import io.synod.node.ClusterAdmin.Answer;
import io.synod.tools.cli.ClientCommand;
import io.synod.tools.cli.Exit;
import io.synod.tools.cli.TimeOption;
import io.synod.transport.aeron.Credentials;

/** Shows a cluster's status in a terminal, and refreshes it continuously. */
@Command(
    name = "top",
    description = {
        "Shows the members, their throughput and latency, and the findings of 'synod doctor'. Refreshes every " +
            "second until you press Ctrl-C.",
        "'synod node --http' serves the same information as a status page."
    },
    footer = {
        "",
        "Columns:",
        "  last command  last sequence that the member knows to be decided",
        "  lag           commands by which it trails the most advanced member",
        "  subs          subscriptions that it serves to remote clients",
        "  commands/s    commands that it has received from clients",
        "  latency ms    from a command's arrival to its response: median / p99",
        "  fsync ms      time to sync the journal to disk: median / p99",
        "  snapshot      age of the newest snapshot",
        "",
        "Exit codes: 0 --count was reached; 2 usage error; 3 no member responded to the last poll."
    })
public final class TopCommand extends ClientCommand
{
    /** Moves the cursor to the upper left corner, and clears the screen. */
    private static final String CLEAR = "\u001b[H\u001b[J";
    /** How long to wait for members. Independent of {@code --interval}, which may be too short for a response. */
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    /** The longest sleep between requests, because the media driver drops a client that stays idle for too long. */
    private static final long MAX_SLEEP_NS = TimeUnit.SECONDS.toNanos(5);

    @Option(
        names = "--interval",
        paramLabel = "TIME",
        converter = TimeOption.class,
        description = "Time between refreshes. Default: 1s.")
    private long intervalNs = TimeUnit.SECONDS.toNanos(1);

    @Option(names = "--count", paramLabel = "N", description = "Exits after N refreshes. Default: no limit.")
    private long count = Long.MAX_VALUE;

    @Override
    public Integer call() throws InterruptedException
    {
        final ClientConfig config = config();
        try (ClusterAdmin admin = config.connectAdmin())
        {
            List<Answer> before = admin.status(TIMEOUT);
            long beforeNs = System.nanoTime();
            for (long i = 0; i < count; i++)
            {
                sleep(admin);
                final List<Answer> now = admin.status(TIMEOUT);
                final long nowNs = System.nanoTime();
                if (now.size() == before.size())
                {
                    final Probes probes = Probes.ask(
                        config.clusterName(), Credentials.read(config.transport()), now, TIMEOUT.toNanos());
                    final double seconds = (nowNs - beforeNs) / (double)TimeUnit.SECONDS.toNanos(1);
                    final ClusterSample sample = ClusterSample.of(seconds, before, now, probes);
                    out().print(Ansi.AUTO.enabled() ? CLEAR : "");
                    TopScreen.lines(LocalTime.now(ZoneId.systemDefault()), config.clusterName(), sample)
                        .forEach(out()::println);
                }
                before = now;
                beforeNs = nowNs;
            }
            return before.stream().anyMatch(answer -> answer.status() != null) ? Exit.OK : Exit.UNREACHABLE;
        }
    }

    private void sleep(final ClusterAdmin admin) throws InterruptedException
    {
        final long endNs = System.nanoTime() + intervalNs;
        while (endNs - System.nanoTime() > MAX_SLEEP_NS)
        {
            TimeUnit.NANOSECONDS.sleep(MAX_SLEEP_NS);
            admin.status(TIMEOUT);
        }
        TimeUnit.NANOSECONDS.sleep(endNs - System.nanoTime());
    }
}
