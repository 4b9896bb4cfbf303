// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.compare;

import java.util.ArrayList;
import java.util.List;

import org.HdrHistogram.Histogram;

import io.synod.bench.load.Child;
import io.synod.bench.load.ClientMain;
import io.synod.bench.load.Histograms;
import io.synod.bench.load.RunFailure;
import io.synod.bench.load.SubscriberMain;
import io.synod.bench.run.harness.Cluster;
import io.synod.bench.run.harness.Median;

import static io.synod.bench.run.harness.Text.secondsSince;

/** Directs the processes with the subscribers of one case. They stay running for the cluster's later cases. */
final class SubscriberRun
{
    /** A replay reads at most this many commands, so that a pass takes seconds on the slowest system. */
    private static final long MAX_REPLAYED = 1_000_000;

    private final Cluster cluster;
    private final Child writer;
    private final Audience audience;
    private final List<Child> live;

    /** Starts the subscribers that follow the load, if there are any. The writer must be between loads. */
    SubscriberRun(final Cluster cluster, final Child writer, final Audience audience)
    {
        this.cluster = cluster;
        this.writer = writer;
        this.audience = audience;
        final long firstNumber = appended();
        final int processes = audience.isLive() ? audience.processes() : 0;
        cluster.startSubscribers(processes);
        live = List.copyOf(cluster.subscribers.subList(0, processes));
        for (int i = 0; i < processes; i++)
        {
            live.get(i).send(SubscriberMain.SUBSCRIBE + " " + firstNumber + " " + audience.subscribersIn(i));
        }
        live.forEach(SubscriberRun::response);
    }

    long appended()
    {
        writer.send(ClientMain.APPENDED);
        return Long.parseLong(writer.await(ClientMain.APPENDED, Child.TIMEOUT));
    }

    /** Does not wait for the responses, which would delay the measurement. {@link #finish} reads them. */
    void onBegin(final long atNs)
    {
        live.forEach(process -> process.send(SubscriberMain.BEGIN + " " + atNs));
    }

    /** Does not wait for the responses either. */
    void onEnd(final long atNs)
    {
        live.forEach(process -> process.send(SubscriberMain.END + " " + atNs));
    }

    /**
     * Closes the subscribers, or replays commands from {@code firstNumber} on for about twice the given time. The load
     * must have ended.
     */
    Deliveries finish(final long firstNumber, final int seconds)
    {
        if (audience.isReplay())
        {
            return replay(firstNumber, seconds);
        }
        if (live.isEmpty())
        {
            return Deliveries.none();
        }
        live.forEach(SubscriberRun::response);
        final long lagNs = live.stream().mapToLong(process -> Long.parseLong(response(process))).max().orElseThrow();
        final long numberLimit = appended();
        final Histogram delaysNs = new Histogram(3);
        live.forEach(process -> process.send(SubscriberMain.FINISH + " " + numberLimit));
        live.forEach(process -> delaysNs.add(Histograms.parse(response(process))));
        return new Deliveries(delaysNs, lagNs, Double.NaN);
    }

    /** Closes the subscribers of a load that was not measured, and checks the order of what they got. */
    void cancel()
    {
        live.forEach(process -> process.send(SubscriberMain.FINISH + " 0"));
        live.forEach(SubscriberRun::response);
    }

    private Deliveries replay(final long firstNumber, final int seconds)
    {
        final long numberLimit = appended();
        final long count = Math.min(MAX_REPLAYED, numberLimit - firstNumber);
        if (count < 2)
        {
            throw new RunFailure("the load has appended too few commands for a replay");
        }
        cluster.startSubscribers(1);
        // The first passes only warm up.
        replayRate(numberLimit, count, seconds);
        return Deliveries.ofReplay(replayRate(numberLimit, count, seconds));
    }

    /** Reads the last commands again and again, each time with a new subscriber, and returns the median rate. */
    private double replayRate(final long numberLimit, final long count, final int seconds)
    {
        final Child process = cluster.subscribers.get(0);
        final List<Long> passesNs = new ArrayList<>();
        final long startNs = System.nanoTime();
        do
        {
            process.send(SubscriberMain.REPLAY + " " + (numberLimit - count) + " " + numberLimit);
            passesNs.add(Long.valueOf(response(process)));
        }
        while (secondsSince(startNs) < seconds);
        return Median.of(passesNs, ns -> (count - 1) * 1e9 / ns);
    }

    private static String response(final Child process)
    {
        final String response = process.await(SubscriberMain.RESPONSE, Child.TIMEOUT);
        if (response.startsWith(SubscriberMain.FAILED))
        {
            throw new RunFailure(response.substring(SubscriberMain.FAILED.length()));
        }
        return response;
    }
}
