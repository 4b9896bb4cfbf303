// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.compare;

import java.time.Duration;
import java.util.List;

import org.HdrHistogram.Histogram;

import io.synod.bench.load.BusMain;
import io.synod.bench.load.Child;
import io.synod.bench.load.Histograms;
import io.synod.bench.load.RunFailure;
import io.synod.bench.pause.StolenTime;
import io.synod.bench.run.harness.Cluster;
import io.synod.bench.run.harness.Conditions;
import io.synod.bench.run.harness.Steadiness;
import io.synod.bench.run.harness.Turns;
import io.synod.bench.run.harness.WarmUp;

import static io.synod.bench.run.harness.Text.secondsSince;

/** Runs loads on a cluster of embedded members, all of which send and receive. A window is per member. */
public record BusRun(Cluster cluster)
{
    private static final Duration SAMPLE_INTERVAL = Duration.ofMillis(500);

    /**
     * What one turn has measured.
     *
     * @param rate      deliveries per second at the slowest member.
     * @param p50Micros the median time from sending a message to its delivery at the sender.
     * @param cpuMicros the CPU time of all processes per message.
     */
    record Sample(
        int round, int window, double rate, double p50Micros, double p99Micros, double cpuMicros, Conditions conditions)
        implements Turns.Outcome
    {
        @Override
        public double stolen()
        {
            return conditions.stolen();
        }

        /** In the first seconds, the work of the JIT compilers is part of what is measured, and no noise. */
        Sample withoutCompilers()
        {
            return new Sample(round, window, rate, p50Micros, p99Micros, cpuMicros,
                new Conditions(conditions.warmUp(), 0, conditions.stolen(), conditions.others(), 0, 0));
        }
    }

    public void start(final int window)
    {
        askAll(BusMain.SEND + window);
    }

    /** Stops the load, and fails unless every member has delivered every message, all in the same order. */
    public void stop()
    {
        final long sent = askAll(BusMain.STOP).stream().mapToLong(Long::parseLong).sum();
        requireSameOrder(sent, askAll(BusMain.ORDER + sent));
    }

    static void requireSameOrder(final long sent, final List<String> summaries)
    {
        if (!summaries.get(0).startsWith(sent + " ") || summaries.stream().distinct().count() > 1)
        {
            throw new RunFailure("the members have not delivered all " + sent + " messages in one order: " + summaries);
        }
    }

    public long delivered()
    {
        return cluster.members.get(0).askNumber(BusMain.PROGRESS);
    }

    public void letRun(final Duration time)
    {
        cluster.members.get(0).letRun(time);
    }

    /** Keeps a started load running until the cluster is warm, or for the limit. */
    public WarmUp awaitWarm(final Duration limit)
    {
        final long startNs = System.nanoTime();
        final Steadiness steadiness = new Steadiness();
        while (!steadiness.isSteady() && System.nanoTime() - startNs < limit.toNanos())
        {
            letRun(SAMPLE_INTERVAL);
            steadiness.add(System.nanoTime(), delivered(), cluster.compilersNs());
        }
        return new WarmUp(secondsSince(startNs), !steadiness.isSteady(), Double.NaN);
    }

    /** Starts a load, measures it after the lead-in, and stops it. */
    Sample measure(final int round, final int window, final Duration leadIn, final Duration time, final WarmUp warmUp)
    {
        start(window);
        letRun(leadIn);
        final StolenTime machine = new StolenTime();
        final long userBeforeNs = userNs();
        final long cpuBeforeNs = cluster.membersCpuNs();
        final long compilersBeforeNs = cluster.compilersNs();
        final long startNs = System.nanoTime();
        askAll(BusMain.BEGIN);
        letRun(time);
        final List<String> responses = askAll(BusMain.END);
        final double seconds = secondsSince(startNs);
        final long cpuNs = cluster.membersCpuNs() - cpuBeforeNs;
        final Conditions conditions = new Conditions(warmUp, 0, machine.share(),
            machine.shareOfOthers(userNs() - userBeforeNs),
            Math.max(0, cluster.compilersNs() - compilersBeforeNs) / 1e9 / seconds, 0);
        stop();

        final Histogram delays = new Histogram(3);
        double rate = Double.POSITIVE_INFINITY;
        for (final String response : responses)
        {
            final String[] words = response.split(" ", 2);
            rate = Math.min(rate, Double.parseDouble(words[0]));
            delays.add(Histograms.parse(words[1]));
        }
        return new Sample(
            round, window, rate, micros(delays, 50), micros(delays, 99), cpuNs / 1e3 / seconds / rate, conditions);
    }

    private static double micros(final Histogram delays, final double percentile)
    {
        return delays.getTotalCount() == 0 ? Double.NaN : delays.getValueAtPercentile(percentile) / 1e3;
    }

    private long userNs()
    {
        return cluster.members.stream().mapToLong(member -> member.userAndSystemTime().userNs()).sum();
    }

    private List<String> askAll(final String request)
    {
        cluster.members.forEach(member -> member.send(request));
        return cluster.members.stream().map(member -> member.await("", Child.TIMEOUT)).toList();
    }
}
