// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.synod;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import org.HdrHistogram.Histogram;
import org.agrona.concurrent.EpochNanoClock;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.OffsetEpochNanoClock;
import org.agrona.concurrent.YieldingIdleStrategy;

import io.synod.Subscription;
import io.synod.bench.load.Orders;
import io.synod.bench.load.RunSpec;
import io.synod.node.ClientConfig;
import io.synod.node.SynodClient;
import io.synod.transport.aeron.DriverMode;
import io.synod.transport.aeron.TransportConfig;
import io.synod.transport.aeron.TransportDriver;

/**
 * A process with many subscriptions to one member, on one media driver. It prints {@code READY} when all are served,
 * counts from {@code GO} on, and at any other order prints {@link #READ} and exits.
 */
public final class SubscriberMain
{
    /**
     * Prefix of the last line: the total of commands read; the median, p99 and maximum latency from the leader to a
     * subscriber in nanoseconds; and the last sequence that all have read.
     */
    public static final String READ = "READ ";

    private static final int LIMIT = 100;
    /** Small, so that a client has enough memory for many subscriptions. */
    private static final int TERM_LENGTH = 256 << 10;
    private static final long LONGEST_NS = TimeUnit.HOURS.toNanos(1);

    private final List<Subscription> subscriptions = new ArrayList<>();
    private final Histogram lags = new Histogram(LONGEST_NS, 3);
    private final EpochNanoClock clock = new OffsetEpochNanoClock();
    private final IdleStrategy idle = new YieldingIdleStrategy();
    private final Orders orders = new Orders(System.in);
    private boolean isCounting;

    private SubscriberMain(final SynodClient client, final int count, final long fromSequence)
    {
        for (int i = 0; i < count; i++)
        {
            subscriptions.add(client.subscribe(fromSequence, (sequence, timeNs, sessionId, buffer, offset, length) ->
            {
                if (isCounting)
                {
                    lags.recordValue(Math.min(LONGEST_NS, Math.max(0, clock.nanoTime() - timeNs)));
                }
            }));
        }
    }

    /**
     * Reads until it is told to end. Arguments: the file that {@link RunSpec#write} wrote, the member to read from, the
     * number of subscriptions, and the first sequence for all.
     */
    public static void main(final String[] args)
    {
        final RunSpec spec = RunSpec.read(Path.of(args[0]));
        final ClientConfig config =
            ClientConfig.load(SynodContender.clientProperties(spec.setup(), Integer.parseInt(args[1])));
        final TransportConfig transport = config.transport().withCommandsTermLength(TERM_LENGTH);
        try (TransportDriver driver = TransportDriver.launch(
            transport.withDriverMode(DriverMode.SHARED), SubscriberMain::report);
            SynodClient client =
                SynodClient.connect(config.withTransport(transport.withSharedDriver(driver.directory()))))
        {
            new SubscriberMain(client, Integer.parseInt(args[2]), Long.parseLong(args[3])).run();
        }
    }

    private static void report(final Throwable error)
    {
        error.printStackTrace(System.err);
    }

    private void run()
    {
        boolean isReady = false;
        while (!orders.isToStop())
        {
            idle.idle(poll());
            if (!isReady && subscriptions.stream().allMatch(Subscription::isServed))
            {
                isReady = true;
                System.out.println("READY");
            }
            isCounting = orders.isToGo();
        }
        final long readThrough = subscriptions.stream().mapToLong(Subscription::nextSequence).min().orElse(1) - 1;
        System.out.println(READ + lags.getTotalCount() + " " + lags.getValueAtPercentile(50) + " " +
            lags.getValueAtPercentile(99) + " " + lags.getMaxValue() + " " + readThrough);
    }

    private int poll()
    {
        int work = 0;
        for (int i = 0; i < subscriptions.size(); i++)
        {
            work += subscriptions.get(i).poll(LIMIT);
        }
        return work;
    }
}
