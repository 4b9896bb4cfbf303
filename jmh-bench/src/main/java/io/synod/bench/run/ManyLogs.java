// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

import io.synod.LogOptions;
import io.synod.testkit.JavaProcess;

import static io.synod.bench.run.LogsCluster.await;
import static io.synod.bench.run.LogsCluster.format;

/** Measures a cluster with many logs, of which few or none are busy. */
final class ManyLogs
{
    private static final int SINGLES = 21;
    private static final int BUSY = 16;
    private static final int BALANCE_S = 30;
    private static final int BALANCE_STEP_S = 5;
    private static final double EVEN = 0.1;
    private static final double KIB_PER_MIB = 1024;

    private final LogsCluster cluster;
    private final int count;
    private final BiConsumer<String, String> rows;
    private List<String> names;
    private Use before;

    ManyLogs(final LogsCluster cluster, final int count, final BiConsumer<String, String> rows)
    {
        this.cluster = cluster;
        this.count = count;
        this.rows = (measurement, result) -> rows.accept(format("%,d logs, %s", count, measurement), result);
    }

    /** The highest use of any member. */
    private record Use(double residentMib, double anonymousMib, double diskMib, long threads)
    {
    }

    void create(final boolean isReported) throws InterruptedException, IOException
    {
        cluster.create("first", 1, LogOptions.defaults());
        before = use();
        final long startNs = System.nanoTime();
        names = cluster.create("log", count, LogOptions.defaults());
        if (!isReported)
        {
            return;
        }
        rows.accept("create all and append to each", format("%.1f s", secondsSince(startNs)));
        final double[] ms = new double[SINGLES];
        for (int index = 0; index < SINGLES; index++)
        {
            final long singleNs = System.nanoTime();
            cluster.create("single" + index + "-", 1, LogOptions.defaults());
            ms[index] = 1000 * secondsSince(singleNs);
            await(cluster.client().logs().drop("single" + index + "-0"));
        }
        Arrays.sort(ms);
        rows.accept("create one more and append to it",
            format("median %.0f ms, slowest of %d %.0f ms", ms[SINGLES / 2], SINGLES, ms[SINGLES - 1]));
    }

    void measureIdle(final Duration settling, final Duration time) throws InterruptedException, IOException
    {
        cluster.closeClient();
        final List<Child> members = cluster.processes().members();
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

    void measureKill(final Duration warmUp) throws InterruptedException, IOException
    {
        final int victim;
        try (LogsLoad load = cluster.load(names.subList(0, Math.min(BUSY, count)), 1))
        {
            load.run(warmUp);
            await(cluster.appendToAll(names));
            load.run(Duration.ofSeconds(3));
            victim = load.leaders().findFirst().orElseThrow();
            final long killedNs = System.nanoTime();
            cluster.processes().members().get(victim).kill();
            final CompletableFuture<Double> all = CompletableFuture.completedFuture(names)
                .thenComposeAsync(cluster::appendToAll).thenApply(done -> secondsSince(killedNs));
            load.runUntilAllRespond();
            rows.accept("member killed: " + BUSY + " busy logs commit again", format("%.2f s", secondsSince(killedNs)));
            rows.accept("member killed: all logs commit again", format("%.2f s", await(all)));
        }

        // A client that is connected to every log would keep them awake.
        cluster.closeClient();
        final long returnedNs = System.nanoTime();
        final Child returned = cluster.processes().startAgain(victim);
        returned.await("RUNNING", Processes.START_LIMIT);
        cluster.awaitReady(victim);
        rows.accept("member restarted: all its replicas have caught up", format("%.1f s", secondsSince(returnedNs)));
        int[] leaders;
        do
        {
            returned.letRun(Duration.ofSeconds(BALANCE_STEP_S));
            leaders = cluster.leaders(names);
        }
        while (!isEven(leaders) && secondsSince(returnedNs) < BALANCE_S);
        rows.accept("member returned: leaders per member",
            format("%s after %.0f s", Arrays.toString(leaders), secondsSince(returnedNs)));
    }

    static boolean isEven(final int[] leaders)
    {
        final double mean = IntStream.of(leaders).average().orElse(0);
        return IntStream.of(leaders).allMatch(each -> Math.abs(each - mean) < Math.max(1, EVEN * mean));
    }

    void measureRestart() throws InterruptedException
    {
        cluster.closeClient();
        cluster.processes().members().forEach(Child::kill);
        final long startNs = System.nanoTime();
        IntStream.range(0, cluster.size()).mapToObj(cluster.processes()::startAgain).toList()
            .forEach(member -> member.await("RUNNING", Processes.START_LIMIT));
        cluster.client();
        await(cluster.appendToAll(names));
        rows.accept("all members killed and restarted: all logs commit again", format("%.1f s", secondsSince(startNs)));
    }

    private Use use() throws IOException, InterruptedException
    {
        Use most = new Use(0, 0, 0, 0);
        for (int id = 0; id < cluster.size(); id++)
        {
            final long pid = cluster.processes().members().get(id).process().pid();
            final String status = Files.readString(Path.of("/proc", Long.toString(pid), "status"));
            // Files may be sparse, and Java does not report their allocated blocks.
            final String disk = JavaProcess.outputOf(new ProcessBuilder("du", "-sk", cluster.directoryOf(id) + ""));
            most = new Use(
                Math.max(most.residentMib, number("VmRSS:", status) / KIB_PER_MIB),
                Math.max(most.anonymousMib, number("RssAnon:", status) / KIB_PER_MIB),
                Math.max(most.diskMib, number("", disk) / KIB_PER_MIB),
                Math.max(most.threads, number("Threads:", status)));
        }
        return most;
    }

    static long number(final String label, final String text)
    {
        final Matcher found = Pattern.compile("(?m)^" + label + "\\s*(\\d+)").matcher(text);
        if (!found.find())
        {
            throw new RunFailure("no number '" + label + "' in: " + text);
        }
        return Long.parseLong(found.group(1));
    }

    private static double secondsSince(final long startNs)
    {
        return (System.nanoTime() - startNs) / 1e9;
    }
}
