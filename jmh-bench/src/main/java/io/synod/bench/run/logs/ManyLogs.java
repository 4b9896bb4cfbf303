// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.logs;

import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;

import io.synod.bench.load.Child;
import io.synod.bench.run.harness.Cluster;

import static io.synod.bench.run.harness.Text.format;
import static io.synod.bench.run.harness.Text.secondsSince;
import static io.synod.bench.run.logs.LogsClient.await;

/** Measures a cluster with many logs, of which few or none are busy. */
final class ManyLogs
{
    private static final int SINGLES = 21;
    private static final int BUSY = 16;
    private static final int BALANCE_S = 30;
    private static final int BALANCE_STEP_S = 5;
    private static final double EVEN = 0.1;

    private final Cluster cluster;
    private final LogsClient logs;
    private final int count;
    private final BiConsumer<String, String> rows;
    private List<String> names;
    private Use before;

    ManyLogs(final Cluster cluster, final int count, final BiConsumer<String, String> rows)
    {
        this.cluster = cluster;
        this.count = count;
        logs = new LogsClient(cluster);
        this.rows = (measurement, result) -> rows.accept(format("%,d logs, %s", count, measurement), result);
    }

    /** The highest resource usage of any member. */
    private record Use(double residentMib, double anonymousMib, double diskMib, long threads)
    {
    }

    void measure(final List<LogsCommand.Section> sections, final Duration warmUp, final Duration time)
        throws InterruptedException, IOException
    {
        create(sections.contains(LogsCommand.Section.CREATE));
        if (sections.contains(LogsCommand.Section.IDLE))
        {
            measureIdle(warmUp, time);
        }
        if (sections.contains(LogsCommand.Section.KILL))
        {
            measureKill(warmUp);
        }
        if (sections.contains(LogsCommand.Section.RESTART))
        {
            measureRestart();
        }
    }

    private void create(final boolean isReported) throws InterruptedException, IOException
    {
        logs.create("first", 1);
        before = use();
        final long startNs = System.nanoTime();
        names = logs.create("log", count);
        if (!isReported)
        {
            return;
        }
        rows.accept("create all and append to each", format("%.1f s", secondsSince(startNs)));
        final double[] ms = new double[SINGLES];
        for (int index = 0; index < SINGLES; index++)
        {
            final long singleNs = System.nanoTime();
            logs.create("single" + index + "-", 1);
            ms[index] = 1000 * secondsSince(singleNs);
            await(cluster.client().logs().drop("single" + index + "-0"));
        }
        Arrays.sort(ms);
        rows.accept("create one more and append to it",
            format("median %.0f ms, slowest of %d %.0f ms", ms[SINGLES / 2], SINGLES, ms[SINGLES - 1]));
    }

    private void measureIdle(final Duration settling, final Duration time) throws InterruptedException, IOException
    {
        cluster.closeClient();
        final List<Child> members = cluster.members;
        members.get(0).letRun(settling);
        final long[] beforeNs = members.stream().mapToLong(BusyLogs::cpuNs).toArray();
        members.get(0).letRun(time);
        final long cpuNs = IntStream.range(0, members.size())
            .mapToLong(id -> BusyLogs.cpuNs(members.get(id)) - beforeNs[id]).max().orElse(0);
        final Use after = use();
        rows.accept("idle: CPU of the busiest member, without the JIT",
            format("%.1f %% of a core", 100.0 * cpuNs / time.toNanos()));
        rows.accept("idle: resident memory", format("%.0f MiB, of which %.0f anonymous; with one log %.0f and %.0f",
            after.residentMib, after.anonymousMib, before.residentMib, before.anonymousMib));
        rows.accept("idle: disk", format("%.0f MiB; with one log %.0f", after.diskMib, before.diskMib));
        rows.accept("idle: threads", format("%d; with one log %d", after.threads, before.threads));
    }

    private void measureKill(final Duration warmUp) throws InterruptedException, IOException
    {
        final int victim;
        try (LogsLoad load = logs.load(names.subList(0, Math.min(BUSY, count)), 1))
        {
            load.run(warmUp);
            await(logs.appendToAll(names));
            load.run(Duration.ofSeconds(3));
            victim = load.leaders().findFirst().orElseThrow();
            final long killedNs = System.nanoTime();
            cluster.members.get(victim).kill();
            final CompletableFuture<Double> all = CompletableFuture.completedFuture(names)
                .thenComposeAsync(logs::appendToAll).thenApply(done -> secondsSince(killedNs));
            load.runUntilAllRespond();
            rows.accept("member killed: " + BUSY + " busy logs commit again", format("%.2f s", secondsSince(killedNs)));
            rows.accept("member killed: all logs commit again", format("%.2f s", await(all)));
        }

        // Close the client, because its connections would keep all logs from going idle.
        cluster.closeClient();
        final long returnedNs = System.nanoTime();
        final Child returned = cluster.launcher.start(victim);
        returned.awaitRunning();
        returned.letRunUntil("member " + victim + " is ready", LogsClient.LIMIT, Duration.ofMillis(100),
            () -> Cluster.isReady(cluster.setup.port(victim) + 1));
        rows.accept("member restarted: all its replicas have caught up", format("%.1f s", secondsSince(returnedNs)));
        int[] leaders;
        do
        {
            returned.letRun(Duration.ofSeconds(BALANCE_STEP_S));
            leaders = logs.leaders(names);
        }
        while (!isEven(leaders) && secondsSince(returnedNs) < BALANCE_S);
        rows.accept("member returned: leaders per member",
            format("%s after %.0f s", Arrays.toString(leaders), secondsSince(returnedNs)));
    }

    private static boolean isEven(final int[] leaders)
    {
        final double mean = IntStream.of(leaders).average().orElse(0);
        return IntStream.of(leaders).allMatch(each -> Math.abs(each - mean) < Math.max(1, EVEN * mean));
    }

    private void measureRestart() throws InterruptedException
    {
        cluster.closeClient();
        cluster.members.forEach(Child::kill);
        final long startNs = System.nanoTime();
        cluster.launcher.startAll();
        cluster.members.forEach(Child::awaitRunning);
        await(logs.appendToAll(names));
        rows.accept("all members killed and restarted: all logs commit again", format("%.1f s", secondsSince(startNs)));
    }

    private Use use() throws IOException, InterruptedException
    {
        return new Use(
            highest("VmRSS") / 1024.0, highest("RssAnon") / 1024.0, cluster.diskMebibytes(), highest("Threads"));
    }

    private long highest(final String statusField) throws IOException
    {
        long highest = 0;
        for (final Child member : cluster.members)
        {
            highest = Math.max(highest, member.status(statusField));
        }
        return highest;
    }
}
