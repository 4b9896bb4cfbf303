// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.mainlog;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.HdrHistogram.Histogram;
import org.agrona.concurrent.EpochNanoClock;
import org.agrona.concurrent.OffsetEpochNanoClock;
import org.agrona.concurrent.YieldingIdleStrategy;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import io.synod.Start;
import io.synod.Subscription;
import io.synod.bench.load.Child;
import io.synod.bench.run.harness.LoadedScenario;
import io.synod.bench.synod.SynodContender;
import io.synod.node.ClientConfig;
import io.synod.node.SynodClient;
import io.synod.transport.aeron.DriverMode;
import io.synod.transport.aeron.TransportConfig;
import io.synod.transport.aeron.TransportDriver;

@Command(
    name = "subscribers",
    description = "Measures throughput with and without many subscriptions to one follower, all in one process, and " +
        "the latency from the leader to a subscriber. Synod only.")
public final class SubscribersCommand extends LoadedScenario
{
    private static final int POLL_LIMIT = 100;
    /** The length of Aeron's term buffers. It is small, so that a client has memory for many subscriptions. */
    private static final int TERM_LENGTH = 256 << 10;

    @Option(names = "--subscriptions", description = "Number of subscriptions (default: ${DEFAULT-VALUE}).")
    private int count = 10;

    private final Histogram lagsNs = new Histogram(3);
    private final EpochNanoClock clock = new OffsetEpochNanoClock();

    @Override
    protected void run() throws Exception
    {
        requirePositive("--subscriptions", count);
        underLoad("synod", unused ->
        {
            output("- commands/s without subscriptions: %,.0f", sampleRate());
            final ClientConfig config = SynodContender.clientBuilder(cluster.setup, IntStream.of(follower)).config();
            final TransportConfig transport = config.transport().withCommandsTermLength(TERM_LENGTH);
            try (TransportDriver driver =
                    TransportDriver.launch(transport.withDriverMode(DriverMode.SHARED), Throwable::printStackTrace);
                SynodClient client =
                    config.withTransport(transport.withSharedDriver(driver.directory())).connect())
            {
                measure(client);
            }
            output("- commands/s afterwards: %,.0f", sampleRate());
        });
    }

    private void measure(final SynodClient client) throws Exception
    {
        final long first = counter(leader, DECIDED) + 1;
        final List<Subscription> subscriptions = Stream.generate(() -> client.subscribe(Start.sequence(first),
            (sequence, timeNs, sessionId, buffer, offset, length) ->
                lagsNs.recordValue(Math.max(0, clock.nanoTime() - timeNs)))).limit(count).toList();
        writer.letRunUntil("all subscriptions are served", Child.TIMEOUT, Duration.ZERO, () ->
            subscriptions.stream().filter(each -> each.poll(POLL_LIMIT) >= 0 && each.isServed()).count() == count);
        poll(subscriptions, SETTLING);
        lagsNs.reset();
        output("- with %d subscriptions to one follower: %,.0f", count,
            rateDuring(unused -> poll(subscriptions, Duration.ofSeconds(seconds))));
        final long slowest = subscriptions.stream().mapToLong(Subscription::nextSequence).min().orElseThrow();
        output("- each read %,.0f commands/s, and the slowest was %,d commands behind at the end",
            (double)lagsNs.getTotalCount() / count / seconds, Math.max(0, counter(leader, DECIDED) + 1 - slowest));
        output("- from the leader to a subscriber: p50 %,.3f ms, p99 %,.3f ms, longest %,.1f ms",
            lagsNs.getValueAtPercentile(50) / 1e6, lagsNs.getValueAtPercentile(99) / 1e6, lagsNs.getMaxValue() / 1e6);
    }

    private static void poll(final List<Subscription> subscriptions, final Duration time)
    {
        final long endNs = System.nanoTime() + time.toNanos();
        while (System.nanoTime() - endNs < 0)
        {
            YieldingIdleStrategy.INSTANCE.idle(subscriptions.stream().mapToInt(each -> each.poll(POLL_LIMIT)).sum());
        }
    }
}
