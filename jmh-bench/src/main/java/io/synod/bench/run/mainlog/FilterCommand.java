// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.mainlog;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import io.synod.Append;
import io.synod.CommandHandler;
import io.synod.OrderedLog;
import io.synod.Start;
import io.synod.Subscription;
import io.synod.bench.run.harness.ClusterScenario;
import io.synod.bench.run.harness.Median;

import static io.synod.bench.run.harness.Text.header;

@Command(
    name = "filter",
    description = "Compares a client's replay of one subject with a replay of the whole log: time, and bytes on the " +
    "loopback interface. Nothing else should use that interface meanwhile.")
public final class FilterCommand extends ClusterScenario
{
    private static final Path SENT_BYTES = Path.of("/sys/class/net/lo/statistics/tx_bytes");
    private static final Duration WAIT = Duration.ofMillis(1);

    @Option(names = "--commands", description = "Commands in the log (default: ${DEFAULT-VALUE}).")
    private int commands = 3_000_000;

    @Option(names = "--subjects", description = "Subjects, taken in turn (default: ${DEFAULT-VALUE}).")
    private int subjects = 100;

    @Option(names = "--replays", description = "Replays of each kind after the first (default: ${DEFAULT-VALUE}).")
    private int replays = 5;

    private record Replay(long delivered, double seconds, double bytes)
    {
    }

    @Override
    protected void run() throws Exception
    {
        require(subjects >= 1 && commands >= subjects && replays >= 1,
            "--subjects and --replays must be >= 1, and --commands >= --subjects");
        onCluster("synod", cluster ->
        {
            final OrderedLog log = cluster.client();
            fill(log);
            final List<Replay> full = new ArrayList<>();
            final List<Replay> filtered = new ArrayList<>();
            for (int round = 0; round <= replays; round++)
            {
                filtered.add(replay(log.filter("item.0")));
                full.add(replay(log));
            }
            output("%s", header("Replay", "Commands delivered", "First, ms", "Median, ms", "MB"));
            print("whole log", full);
            print("one subject", filtered);
        });
    }

    private void fill(final OrderedLog log) throws InterruptedException
    {
        for (int i = 1; i <= commands; i++)
        {
            final CompletableFuture<Long> sequence = log.publish(Append.to("item." + i % subjects, new byte[PAYLOAD]));
            if (i == commands)
            {
                require(sequence.join() == commands, "some commands were not appended");
            }
        }
    }

    private Replay replay(final OrderedLog log) throws IOException, InterruptedException
    {
        final long[] delivered = new long[1];
        final CommandHandler counter = (sequence, timeNs, sessionId, buffer, offset, length) -> delivered[0]++;
        final long bytesBefore = sentBytes();
        final long startNs = System.nanoTime();
        try (Subscription reader = log.subscribe(Start.beginning(), counter))
        {
            while (reader.nextSequence() <= commands)
            {
                reader.poll(Short.MAX_VALUE, WAIT);
            }
            return new Replay(delivered[0], (System.nanoTime() - startNs) / 1e9, (double)sentBytes() - bytesBefore);
        }
    }

    private static long sentBytes() throws IOException
    {
        return Long.parseLong(Files.readString(SENT_BYTES).strip());
    }

    private void print(final String name, final List<Replay> all)
    {
        final List<Replay> warm = all.subList(1, all.size());
        output("| %s | %,d | %,.0f | %,.0f | %,.1f |", name, all.get(0).delivered, all.get(0).seconds * 1e3,
            Median.of(warm, Replay::seconds) * 1e3, Median.of(warm, Replay::bytes) / 1e6);
    }
}
