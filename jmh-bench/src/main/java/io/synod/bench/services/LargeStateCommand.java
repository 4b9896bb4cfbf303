// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.services;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Locale;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import io.synod.Consistency;
import io.synod.node.ClusterAdmin;
import io.synod.processes.ProcessCluster;
import io.synod.protocol.Ballot;
import io.synod.services.ServiceClient;
import io.synod.support.Daemon;

/** Measures how long calls wait while the members of a service take snapshots of a large state, and hash it. */
@Command(
    name = "large-state", mixinStandardHelpOptions = true,
    description = "Measures the longest call of a service with a large state, on three members, until each has a new " +
        "snapshot and two have hashed the state. Exits with 1 if a call takes more than 250 ms.")
public final class LargeStateCommand implements Callable<Integer>
{
    private static final int MEMBERS = 3;
    private static final long TARGET_US = 250_000;
    private static final int ITEMS_PER_COMMAND = 100;
    private static final int FILLS_IN_FLIGHT = 16;
    private static final String PADDING = "p".repeat(1000);
    /** One call in this many is a query of each kind. */
    private static final int CALLS_PER_QUERY = 10;
    private static final Duration WARM_UP = Duration.ofSeconds(10);
    private static final Duration PATIENCE = Duration.ofMinutes(4);
    private static final long POLL_MS = 2000;
    private static final List<String> KINDS = List.of("linearizable queries", "local queries", "commands");

    @Spec
    private CommandSpec spec;

    @Option(names = "--megabytes", description = "The heap that the state takes. Default: 500.")
    private int megabytes = 500;

    @Option(names = "--heap", description = "-Xmx of each member. Default: 2g.")
    private String heap = "2g";

    @Option(names = "--leader-timeout", description = "timing.leaderTimeout. Default: 1s, as the manual advises.")
    private String leaderTimeout = "1s";

    @Option(names = "--rate", description = "Calls per second. A command has 1 kB. Default: 2000.")
    private int rate = 2000;

    @Option(names = "--seconds", description = "The shortest measurement. Default: 90.")
    private int seconds = 90;

    private final List<Histogram> latenciesUs =
        KINDS.stream().<Histogram>map(kind -> new ConcurrentHistogram(2)).toList();
    private final AtomicLong failures = new AtomicLong();
    private final AtomicLong recentLongestUs = new AtomicLong();
    private final AtomicReference<Call> longest = new AtomicReference<>(new Call(0, 0, 0, 0));
    private volatile boolean isLoading = true;

    /** {@code lateUs} is how long after its due time this process began to send it. */
    private record Call(int kind, long latencyUs, long lateUs, long endMs)
    {
    }

    @Override
    public Integer call() throws Exception
    {
        if (megabytes < 10 || rate < 1 || seconds < 1)
        {
            throw new IllegalArgumentException("--megabytes must be at least 10, and --rate and --seconds at least 1");
        }
        final int items = (int)(megabytes * 1_000_000L / Archive.HEAP_PER_ITEM);
        try (ProcessCluster cluster = ProcessCluster.of(Archive::create).members(MEMBERS)
            .option("durability", "FLUSHED")
            .option("timing.leaderTimeout", leaderTimeout)
            .option("retention.snapshotInterval", Long.toString((long)rate * PADDING.length() * seconds / 2))
            .jvmOptions("-Xms" + heap, "-Xmx" + heap, "-XX:TieredStopAtLevel=4", "-XX:-UseSerialGC", "-XX:+UseG1GC")
            // With the default goal, a collection alone could take most of the allowed time.
            .jvmOptions("-XX:MaxGCPauseMillis=50", Timeline.GC_OPTION)
            .start())
        {
            final ServiceClient<Archive> client =
                ServiceClient.of(Archive.class, cluster.newClient()).withTimeout(PATIENCE);
            // Starting a client takes CPU time here and on each member, so it must precede the measurement.
            final ClusterAdmin admin = cluster.newClient().admin();
            admin.status(PATIENCE);
            fill(client, items);
            print("%,d items, %d MB of state, -Xmx%s, %,d calls/s", items, megabytes, heap, rate);

            final FutureTask<Void> load = new FutureTask<>(() -> load(client, items));
            Daemon.start("load", load);
            Thread.sleep(WARM_UP.toMillis());
            final boolean isComplete = awaitUpkeep(cluster, admin);
            isLoading = false;
            load.get();
            printLongest(cluster);
            return printResult(isComplete);
        }
    }

    private static void fill(final ServiceClient<Archive> client, final int items) throws Exception
    {
        final Queue<Future<?>> window = new ArrayDeque<>();
        for (int count = 0; count < items; count += ITEMS_PER_COMMAND)
        {
            window.add(client.run(archive -> archive.grow(ITEMS_PER_COMMAND)));
            if (window.size() == FILLS_IN_FLIGHT)
            {
                window.remove().get();
            }
        }
        client.blocking().grow(0);
    }

    /** Sends calls on a fixed schedule, and measures each from when it was due. */
    private Void load(final ServiceClient<Archive> client, final int items) throws InterruptedException
    {
        final List<ServiceClient<Archive>> readers = List.of(client, client.withConsistency(Consistency.LOCAL));
        final SplittableRandom random = new SplittableRandom(1);
        final Semaphore completed = new Semaphore(0);
        final long startNs = System.nanoTime();
        int sent = 0;
        for (; isLoading; sent++)
        {
            final long dueNs = startNs + sent * 1_000_000_000L / rate;
            LockSupport.parkNanos(dueNs - System.nanoTime());
            final long lateUs = Math.max(0, System.nanoTime() - dueNs) / 1000;
            final int kind = Math.min(sent % CALLS_PER_QUERY, readers.size());
            // A member that still applies the last fills has only the first items.
            final long id = random.nextInt(kind < readers.size() ? ITEMS_PER_COMMAND : items);
            final CompletableFuture<?> call = kind < readers.size() ?
                readers.get(kind).call(archive -> archive.touches(id)) :
                client.call(archive -> archive.touch(id, PADDING));
            final Future<?> unused = call.whenComplete((result, failure) ->
            {
                failures.addAndGet(failure == null ? 0 : 1);
                if (dueNs - startNs >= WARM_UP.toNanos())
                {
                    final long latencyUs = Math.max(0, System.nanoTime() - dueNs) / 1000;
                    latenciesUs.get(kind).recordValue(latencyUs);
                    recentLongestUs.accumulateAndGet(latencyUs, Math::max);
                    longest.accumulateAndGet(new Call(kind, latencyUs, lateUs, System.currentTimeMillis()),
                        (known, next) -> next.latencyUs > known.latencyUs ? next : known);
                }
                completed.release();
            });
        }
        completed.acquire(sent);
        return null;
    }

    /** Returns whether the measurement has covered snapshots and hashes, and prints its progress. */
    private boolean awaitUpkeep(final ProcessCluster cluster, final ClusterAdmin admin) throws InterruptedException
    {
        final long firstSlot = admin.leader(PATIENCE).orElseThrow().decidedThrough;
        final long[] hashesBefore = IntStream.range(0, MEMBERS).mapToLong(id -> hashesOf(cluster, id)).toArray();
        final long startNs = System.nanoTime();
        String printed = "";
        for (long elapsed = 0; elapsed < seconds + PATIENCE.toSeconds(); Thread.sleep(POLL_MS))
        {
            final List<Integer> stored = admin.status(PATIENCE).stream()
                .filter(answer -> answer.isThere() && answer.status().log.snapshotSlot() > firstSlot)
                .map(answer -> answer.address().memberId()).toList();
            final List<Integer> hashed =
                IntStream.range(0, MEMBERS).filter(id -> hashesOf(cluster, id) > hashesBefore[id]).boxed().toList();
            final String progress = "ballot " + Ballot.toString(admin.leader(PATIENCE).orElseThrow().leaderBallot) +
                ", snapshots on " + stored + ", hashes on " + hashed;
            elapsed = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNs);
            if (!progress.equals(printed) || recentLongestUs.get() > TARGET_US)
            {
                printed = progress;
                print("%3d s: %s; longest call %d ms", elapsed, progress, recentLongestUs.getAndSet(0) / 1000);
            }
            if (elapsed >= seconds && stored.size() == MEMBERS && hashed.size() >= 2)
            {
                return true;
            }
        }
        return false;
    }

    private static long hashesOf(final ProcessCluster cluster, final int memberId)
    {
        return cluster.output(memberId).lines().filter(line -> line.contains(Archive.HASHED)).count();
    }

    private long longestUs()
    {
        return latenciesUs.stream().mapToLong(Histogram::getMaxValue).max().orElseThrow();
    }

    private void printLongest(final ProcessCluster cluster)
    {
        final Call call = longest.get();
        print("the longest call, one of the %s, took %d ms, and was sent %d ms late. From its start:",
            KINDS.get(call.kind), call.latencyUs / 1000, call.lateUs / 1000);
        for (int id = 0; id < MEMBERS; id++)
        {
            final List<String> events =
                Timeline.during(call.endMs - call.latencyUs / 1000, call.endMs, cluster.output(id));
            print("  member %d:%n    %s", id,
                events.isEmpty() ? "nothing logged" : String.join(System.lineSeparator() + "    ", events));
        }
    }

    private int printResult(final boolean isComplete)
    {
        for (int kind = 0; kind < KINDS.size(); kind++)
        {
            final Histogram times = latenciesUs.get(kind);
            print("%,d %s: median %.1f ms, 99.9%% %.1f ms, longest %.1f ms", times.getTotalCount(), KINDS.get(kind),
                times.getValueAtPercentile(50) / 1e3, times.getValueAtPercentile(99.9) / 1e3,
                times.getMaxValue() / 1e3);
        }
        final boolean isMet = isComplete && failures.get() == 0 && longestUs() <= TARGET_US;
        print("%d calls failed; the target of %d ms is %s", failures.get(), TARGET_US / 1000,
            isMet ? "met" : isComplete ? "missed" : "not tested, because snapshots or hashes are missing");
        return isMet ? 0 : 1;
    }

    @SuppressWarnings("AnnotateFormatMethod")
    private void print(final String format, final Object... values)
    {
        spec.commandLine().getOut().println(String.format(Locale.ROOT, format, values));
    }
}
