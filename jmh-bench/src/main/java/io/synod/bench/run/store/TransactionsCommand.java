// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.store;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import io.synod.LogOptions;
import io.synod.NamedLogs;
import io.synod.OrderedLog;
import io.synod.bench.run.harness.Cluster;
import io.synod.bench.run.harness.ClusterScenario;
import io.synod.bench.run.harness.Profile;
import io.synod.messaging.AtomicAppender;
import io.synod.messaging.AtomicBatch;
import io.synod.node.SynodClient;
import io.synod.store.KeyValue;
import io.synod.store.Store;
import io.synod.transactions.AsyncTransaction;
import io.synod.transactions.PartitionedStore;

/** Compares transactions across logs with the same work in one log. */
@Command(
    name = "transactions",
    description = "Compares transactions and atomic appends with writes to one log: latency, throughput, contended " +
    "keys, and the delays from a snapshot read, a backup and a killed member. Use --forced for the default durability.")
public final class TransactionsCommand extends ClusterScenario
{
    private static final int PARTITIONS = 8;
    private static final int KEYS = 10_000;
    private static final int IN_FLIGHT = 256;
    private static final int HOT_CLIENTS = 100;
    private static final int HOT_KEYS = 10;
    private static final byte[] VALUE = new byte[100];

    @Option(names = "--seconds", defaultValue = "5", description = "Length of each run (default: ${DEFAULT-VALUE}).")
    private double seconds;

    @Option(
        names = "--warm-up", defaultValue = "10",
        description = "Seconds before each run with 256 in flight (default: ${DEFAULT-VALUE}).")
    private double warmUpSeconds;

    @Option(
        names = "--only", split = ",", paramLabel = "RUN",
        description = "Some of put, one, two, transfer, append, atomic, hot, scan, backup and kill (default: all).")
    private List<String> only = List.of();

    @Option(
        names = "--scan-keys", defaultValue = "1000000",
        description = "Keys that a snapshot read scans (default: ${DEFAULT-VALUE}).")
    private int scanKeys;

    @Override
    protected void run() throws Exception
    {
        require(seconds > 0 && seconds <= 3_600, "--seconds=" + seconds + " must be in (0, 3600]");
        requireRange("--warm-up", warmUpSeconds, 0, 3_600);
        requireRange("--scan-keys", scanKeys, 1_000, 100_000_000);
        require(List.of("put", "one", "two", "transfer", "append", "atomic", "hot", "scan", "backup", "kill")
            .containsAll(only), "--only=" + String.join(",", only) + " names an unknown run: see --help");
        final Map<String, String> settings = new HashMap<>(Profile.DEFAULT.settings());
        settings.put("namedLogs", "true");
        settings.putAll(options.settings());
        onCluster("store", settings, options.plainJvmOptions(), cluster ->
        {
            cluster.client().awaitLeader(Duration.ofMinutes(1));
            try (Store store = Store.on(cluster.client()))
            {
                measure(cluster, cluster.client(), store);
            }
        });
    }

    private void measure(final Cluster cluster, final SynodClient client, final Store store) throws Exception
    {
        final PartitionedStore single = PartitionedStore.create(client.logs(), "single", LogOptions.defaults()).get();
        final PartitionedStore eight = PartitionedStore.create(client.logs(), "eight", LogOptions.defaults(),
            IntStream.range(1, PARTITIONS).mapToObj(Integer::toString).toArray(String[]::new)).get();
        output("| | median, 1 in flight | per second, %d in flight |%n|---|---|---|", IN_FLIGHT);
        compare("put", "`Store.put`", () -> store.put(keyIn(0), VALUE));
        compare("one", "a put in one partition", () -> write(single, keyIn(0), null));
        final Supplier<CompletableFuture<?>> two = () -> onTwo((first, second) -> write(eight, first, second));
        compare("two", "puts in 2 of 8 partitions", two);
        compare("transfer", "gets and puts in 2 of 8 partitions",
            () -> onTwo((first, second) -> eight.transactAsync(tx -> swap(tx, first, second))));
        compareAppends(client.logs());
        if (isWanted("hot"))
        {
            contend(eight);
        }
        if (isWanted("scan"))
        {
            output("%n%s", new ScanUnderWrites(client.logs(), scanKeys).measure(warmUpSeconds, seconds));
        }
        if (isWanted("backup"))
        {
            output("%n%s", new BackupPause(cluster.setup).measure("eight", two));
        }
        if (isWanted("kill") && options.members > 1)
        {
            final ClosedLoops loops = new ClosedLoops(32, 0, 1 + seconds, two);
            cluster.members.get(0).letRun(Duration.ofSeconds(1));
            cluster.members.get(0).kill();
            output("%nA member is killed with 32 transactions in flight: the longest takes %,.0f ms.",
                loops.await().longestMs());
        }
    }

    private void compareAppends(final NamedLogs logs) throws InterruptedException, ExecutionException
    {
        final AtomicAppender appender = AtomicAppender.open(logs, "appender").get();
        final LogOptions target = appender.targetOptions(LogOptions.defaults());
        CompletableFuture.allOf(logs.create("plain", LogOptions.defaults()), logs.create("left", target),
            logs.create("right", target)).get();
        final OrderedLog plain = logs.log("plain");
        compare("append", "an append to a named log", () -> plain.appendAsync(VALUE));
        compare("atomic", "an atomic append to two logs",
            () -> appender.append(new AtomicBatch().add("left", VALUE).add("right", VALUE)));
    }

    private boolean isWanted(final String run)
    {
        return only.isEmpty() || only.contains(run);
    }

    private void compare(final String run, final String label, final Supplier<CompletableFuture<?>> request)
        throws InterruptedException
    {
        if (isWanted(run))
        {
            final double rate = new ClosedLoops(IN_FLIGHT, warmUpSeconds, seconds, request).await().rate();
            final double medianUs = new ClosedLoops(1, seconds / 4, seconds / 2, request).await().medianUs();
            output("| %s | %,.0f us | %,.0f |", label, medianUs, rate);
        }
    }

    private void contend(final PartitionedStore store) throws InterruptedException
    {
        final AtomicLong attempts = new AtomicLong();
        final ClosedLoops loops = new ClosedLoops(HOT_CLIENTS, 0, seconds, () ->
        {
            final int first = ThreadLocalRandom.current().nextInt(HOT_KEYS);
            final int second = (first + 1 + ThreadLocalRandom.current().nextInt(HOT_KEYS - 1)) % HOT_KEYS;
            return store.transactAsync(tx ->
            {
                attempts.incrementAndGet();
                return swap(tx, first + "/hot", second + "/hot");
            });
        }).await();
        output("%n%d clients, each on 2 of %d keys: %,.0f commits a second, at least %d by each client, the longest " +
            "in %,.0f ms; %.0f %% of attempts abort.", HOT_CLIENTS, HOT_KEYS, loops.rate(), loops.fewestOfOneLoop(),
            loops.longestMs(), 100 - 100.0 * loops.count() / attempts.get());
    }

    private static String keyIn(final int partition)
    {
        return partition + "/" + ThreadLocalRandom.current().nextInt(KEYS);
    }

    private static CompletableFuture<?> onTwo(final BiFunction<String, String, CompletableFuture<?>> request)
    {
        final int first = ThreadLocalRandom.current().nextInt(PARTITIONS);
        final int second = (first + 1 + ThreadLocalRandom.current().nextInt(PARTITIONS - 1)) % PARTITIONS;
        return request.apply(keyIn(first), keyIn(second));
    }

    private static CompletableFuture<?> write(final PartitionedStore store, final String first, final String second)
    {
        return store.transactAsync(tx ->
        {
            tx.put(first, VALUE);
            if (second != null)
            {
                tx.put(second, VALUE);
            }
            return CompletableFuture.completedFuture(null);
        });
    }

    private static CompletableFuture<Void> swap(final AsyncTransaction tx, final String first, final String second)
    {
        return tx.get(first).thenAcceptBoth(tx.get(second), (left, right) ->
        {
            tx.put(first, right.map(KeyValue::value).orElse(VALUE));
            tx.put(second, left.map(KeyValue::value).orElse(VALUE));
        });
    }
}
