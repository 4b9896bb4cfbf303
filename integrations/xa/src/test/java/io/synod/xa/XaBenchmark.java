// SPDX-License-Identifier: Apache-2.0
package io.synod.xa;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import io.synod.branches.BranchKeys;
import io.synod.processes.ProcessCluster;
import io.synod.store.KeyRange;
import io.synod.store.Store;
import io.synod.store.StoreMachine;

/**
 * The measurements behind {@code examples/benchmark}. The databases, the file store and the three members all sync to
 * the disk that holds the temporary directory.
 */
final class XaBenchmark
{
    private static final int THREADS = 16;
    private static final List<String> JVM = List.of("-Duntapped=true", "-Xmx512m", "-XX:TieredStopAtLevel=1");

    private final Bank bank;
    private final long seconds;

    private XaBenchmark(final Bank bank, final long seconds)
    {
        this.bank = bank;
        this.seconds = seconds;
    }

    /** The arguments are a directory, the seconds of a round, the number of rounds, and optionally members to use. */
    public static void main(final String[] args) throws Exception
    {
        final Path directory = Path.of(args[0]);
        final String[] options = JVM.toArray(String[]::new);
        try (Bank bank = new Bank(true);
            ProcessCluster cluster = ProcessCluster.of(StoreMachine::new).option("durability", "flushed").start();
            TellerProcess file = new TellerProcess(directory.resolve("file"), Teller.FILE_STORE, bank, options);
            TellerProcess synod = new TellerProcess(directory.resolve("synod"), cluster.members(), bank, options);
            Store store = Store.on(cluster.newClient()))
        {
            final XaBenchmark benchmark = new XaBenchmark(bank, Long.parseLong(args[1]));
            benchmark.compare(file, synod, Integer.parseInt(args[2]));
            try (TellerProcess victim = new TellerProcess(directory.resolve("victim"), cluster.members(), bank))
            {
                benchmark.takeOver(victim, store);
            }
        }
    }

    private void compare(final TellerProcess file, final TellerProcess synod, final int rounds) throws Exception
    {
        double fileSum = 0;
        double synodSum = 0;
        System.out.printf("transactions per second, %d threads%n%8s %10s %10s%n", THREADS, "round", "file", "Synod");
        for (int round = 0; round <= rounds; round++)
        {
            final double fileRate = rate(file);
            final double synodRate = rate(synod);
            System.out.printf("%8s %10.0f %10.0f%n", round == 0 ? "warm-up" : round, fileRate, synodRate);
            fileSum += round == 0 ? 0 : fileRate;
            synodSum += round == 0 ? 0 : synodRate;
        }
        System.out.printf("Synod reaches %.0f %% of the file store%n", 100 * synodSum / fileSum);
    }

    private double rate(final TellerProcess teller) throws Exception
    {
        final int first = bank.open(THREADS);
        teller.ask("go");
        final long startNs = System.nanoTime();
        teller.ask("load " + first + " " + THREADS);
        Await.pause(TimeUnit.SECONDS.toMillis(seconds));
        teller.finish();
        final long elapsedNs = System.nanoTime() - startNs;
        return bank.transfers(first, THREADS).stream().mapToLong(Long::longValue).sum() * 1e9 / elapsedNs;
    }

    private void takeOver(final TellerProcess victim, final Store store) throws Exception
    {
        final int first = bank.open(Step.ACCOUNTS);
        victim.hold(first, IntStream.range(0, Step.ACCOUNTS).mapToObj(Step::ofAccount).toList());
        final String key = new BranchKeys(Teller.APPLICATION).owner(victim.ask("status").get(0).split(" ")[1]);
        final CompletableFuture<Long> expiredNs = new CompletableFuture<>();
        store.watch(KeyRange.of(key), 0, changes -> expiredNs.complete(System.nanoTime())).started().get();
        final int prepared = bank.prepared();
        victim.destroy();
        expiredNs.get();
        Await.until(() -> bank.prepared() == 0, () -> "branches are still prepared");
        System.out.printf("%d prepared branches of a killed process were finished %d ms after its lease expired%n",
            prepared, TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - expiredNs.get()));
        bank.transfers(first, Step.ACCOUNTS);
    }
}
