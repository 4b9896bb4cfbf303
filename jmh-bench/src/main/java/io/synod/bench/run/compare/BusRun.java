// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.compare;

import java.time.Duration;
import java.util.List;
import java.util.Map;

import org.HdrHistogram.Histogram;

import io.synod.bench.load.BusMain;
import io.synod.bench.load.Child;
import io.synod.bench.load.Histograms;
import io.synod.bench.load.Load;
import io.synod.bench.load.RunFailure;
import io.synod.bench.pause.StolenTime;
import io.synod.bench.run.compare.Sample.Figure;
import io.synod.bench.run.harness.Cluster;
import io.synod.bench.run.harness.Conditions;
import io.synod.bench.run.harness.Steadiness;
import io.synod.bench.run.harness.WarmUp;

import static io.synod.bench.run.harness.Text.secondsSince;

/** Runs loads on a cluster of embedded members, which send and receive. A window is per member. */
public final class BusRun implements RangeRun
{
    private static final Duration SAMPLE_INTERVAL = Duration.ofMillis(500);
    private static final Duration LEAD_IN = Duration.ofMillis(250);
    /** After SIGSTOP, the members may have to elect a leader. */
    private static final Duration LONG_LEAD_IN = Duration.ofSeconds(2);
    /** With fewer messages in flight, the JIT would need minutes for a new cluster. */
    private static final int WARM_UP_WINDOW = 300;

    private final Cluster cluster;
    /** The last warm-up; null on a new cluster. */
    private WarmUp warmUp;

    public BusRun(final Cluster cluster)
    {
        this.cluster = cluster;
    }

    @Override
    public void warmUp(final RangeRow row, final BenchOptions options)
    {
        final Duration firstLimit = Duration.ofSeconds(options.warmUpLimitSeconds);
        if (warmUp == null && row.inFlight() < WARM_UP_WINDOW)
        {
            start(WARM_UP_WINDOW);
            finishWarmUp(options.warmUpSeconds, firstLimit);
        }
        start(row);
        finishWarmUp(options.warmUpSeconds, warmUp == null ? firstLimit : options.laterWarmUpLimit());
    }

    private void finishWarmUp(final int seconds, final Duration limit)
    {
        if (seconds == Load.UNTIL_WARM)
        {
            warmUp = awaitWarm(limit);
        }
        else
        {
            letRun(Duration.ofSeconds(seconds));
            warmUp = new WarmUp(seconds, false);
        }
        stop();
    }

    private void start(final RangeRow row)
    {
        if (row.kind() == RangeRow.Kind.SINGLE)
        {
            cluster.members.get((cluster.awaitLeader() + 1) % cluster.members.size()).ask(BusMain.SEND + 1);
        }
        else
        {
            start(row.inFlight());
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
        return new WarmUp(secondsSince(startNs), !steadiness.isSteady());
    }

    @Override
    public Sample turn(final RangeRow row, final int round, final int time)
    {
        if (warmUp != null)
        {
            start(row);
            letRun(cluster.rest.isDisruptive() ? LONG_LEAD_IN : LEAD_IN);
        }
        final StolenTime machine = new StolenTime();
        final long userBeforeNs = userNs();
        final long cpuBeforeNs = cluster.membersCpuNs();
        final long compilersBeforeNs = cluster.compilersNs();
        final long startNs = System.nanoTime();
        askAll(BusMain.BEGIN);
        if (warmUp == null)
        {
            start(row);
        }
        letRun(Duration.ofSeconds(time));
        final List<String> responses = askAll(BusMain.END);
        final double seconds = secondsSince(startNs);
        final long cpuNs = cluster.membersCpuNs() - cpuBeforeNs;
        final Conditions conditions = new Conditions(warmUp == null ? WarmUp.NONE : warmUp, 0, machine.share(),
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
        return new Sample(round, Map.of(Figure.RATE, rate, Figure.P50, micros(delays, 50),
            Figure.P99, micros(delays, 99), Figure.CPU, cpuNs / 1e3 / seconds / rate), conditions);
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
