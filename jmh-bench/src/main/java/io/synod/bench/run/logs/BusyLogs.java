// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.logs;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

import io.synod.bench.load.Child;
import io.synod.bench.run.harness.Cluster;
import io.synod.bench.run.harness.WarmUp;

import static io.synod.bench.run.harness.Text.format;

/** Measures the rate of several busy logs, and how their work spreads over the members. */
record BusyLogs(Duration warmUp, Duration time, BiConsumer<String, String> rows)
{
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final int WINDOW = 1024;
    private static final int FEW = 16;
    private static final int MANY = 64;
    /** The number of logs for the CPU measurement. Their leaders can be spread evenly over 3 or 6 members. */
    private static final int SPREAD = 12;
    /** The commands per second during the CPU measurement. The rate is low enough for six members on two cores. */
    private static final int PACED_RATE = 1000;
    private static final int LATER_WARM_UP_DIVISOR = 4;

    void measureRates(final Cluster cluster) throws InterruptedException
    {
        final List<String> names = new LogsClient(cluster).create("log", MANY);
        try (LogsLoad load = new LogsClient(cluster).load(names, 1))
        {
            measureWarmUp(load);
            measureColdMember(cluster, load);
        }
        final Duration later = warmUp.dividedBy(LATER_WARM_UP_DIVISOR);
        final double one = rate(cluster, names.subList(0, 1), WINDOW, later, time);
        rows.accept("1 named log, 1,024 commands in flight", format("%,.0f/s", one));
        final double few = rate(cluster, names.subList(0, FEW), WINDOW / FEW, later, time);
        rows.accept("16 logs, 1,024 commands in flight in total",
            format("%,.0f/s, %.0f %% of one log", few, 100 * few / one));
    }

    private void measureWarmUp(final LogsLoad load)
    {
        final long[] perSecond = LongStream.range(0, warmUp.toSeconds()).map(second -> load.run(SECOND)).toArray();
        final double warm = rate(load, time);
        if (perSecond.length >= WarmUp.FIRST_SECONDS)
        {
            rows.accept("64 logs, one command in flight each, the first " + WarmUp.FIRST_SECONDS + " s",
                format("%,.0f/s; half of the warm rate in second %d",
                    LongStream.of(perSecond).limit(WarmUp.FIRST_SECONDS).average().orElse(0),
                    1 + LongStream.of(perSecond).takeWhile(acks -> acks < warm / 2).count()));
        }
        rows.accept("64 logs, one command in flight each", format("%,.0f/s", warm));
    }

    private void measureColdMember(final Cluster cluster, final LogsLoad load)
    {
        cluster.members.get(0).kill();
        final Child member = cluster.launcher.start(0);
        final CompletableFuture<Void> started = CompletableFuture.runAsync(member::awaitRunning);
        while (!started.isDone())
        {
            load.run(SECOND.dividedBy(10));
        }
        started.join();
        rows.accept(format("64 logs, the first %d s of one restarted member", time.toSeconds()),
            format("%,.0f/s", rate(load, time)));
    }

    private static double rate(final LogsLoad load, final Duration time)
    {
        return load.run(time) * 1e9 / Math.max(1, time.toNanos());
    }

    private static double rate(
        final Cluster cluster, final List<String> names, final int windowEach, final Duration warmUp,
        final Duration time)
    {
        try (LogsLoad load = new LogsClient(cluster).load(names, windowEach))
        {
            load.run(warmUp);
            return rate(load, time);
        }
    }

    /**
     * Measures the members' CPU time. The JIT compilers' time is left out, because on a machine with few cores they
     * stay busy for minutes.
     */
    void measureCpu(final Cluster cluster) throws InterruptedException
    {
        final List<Child> members = cluster.members;
        final LogsClient logs = new LogsClient(cluster);
        try (LogsLoad load = logs.load(logs.create("log", SPREAD), WINDOW))
        {
            load.pace(PACED_RATE);
            load.run(warmUp);
            final long[] startNs = members.stream().mapToLong(BusyLogs::cpuNs).toArray();
            final long commands = load.run(time);
            final long[] busyNs = members.stream().mapToLong(BusyLogs::cpuNs).toArray();
            members.get(0).letRun(time);
            final double idleMicros = IntStream.range(0, members.size())
                .mapToDouble(id -> (cpuNs(members.get(id)) - busyNs[id]) / 1e3 / commands).average().orElse(0);
            final double[] micros = IntStream.range(0, members.size())
                .mapToDouble(id -> (busyNs[id] - startNs[id]) / 1e3 / commands).toArray();
            final int[] leaders = new int[members.size()];
            load.leaders().forEach(leader -> leaders[leader]++);
            rows.accept(format("CPU per command and member, %d logs with 3 replicas on %d members, %,d/s",
                SPREAD, members.size(), commands / time.toSeconds()),
                format("mean %.0f us, from %.0f to %.0f; %.0f of it also without commands; leaders %s",
                    Arrays.stream(micros).average().orElse(0), Arrays.stream(micros).min().orElse(0),
                    Arrays.stream(micros).max().orElse(0), idleMicros, Arrays.toString(leaders)));
        }
    }

    static long cpuNs(final Child member)
    {
        return member.userAndSystemTime().totalNs() - member.compilersNs();
    }
}
