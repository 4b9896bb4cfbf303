// SPDX-License-Identifier: Apache-2.0
package io.synod.transactions;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.MachineKind;
import io.synod.messaging.Messaging;
import io.synod.simulation.LogsHost;
import io.synod.simulation.LogsSimulation;
import io.synod.simulation.Seeds;
import io.synod.simulation.Simulation;

import static org.junit.jupiter.api.Assertions.assertTrue;

/** 100 clients on 10 keys in 4 partitions, in virtual time. */
@Tag("once")
class HotKeysTest
{
    private static final int CLIENTS = 100;
    private static final int KEYS = 10;
    private static final int ROUNDS = 3;

    private Duration thinking = Duration.ZERO;
    private int commits;
    /** The most transactions that have committed while one was running. */
    private int mostOvertaking;
    private long lastCommitNs;
    private long longestPauseNs;

    private static CompletableFuture<PartitionedStore> open(final LogsHost host)
    {
        return PartitionedStore.open(host.logs(), "s", host.executor(), host.clock(), host.random());
    }

    private static LogsSimulation simulation()
    {
        final MachineKind kind = PartitionedStore.machineKind();
        return Simulation.ofLogs(kind).log("s/partition-0", Messaging.options(kind.name()))
            .withoutConsensus().withoutFaults()
            .atStart(host -> open(host).thenCompose(store -> store.split("2").thenCompose(done -> store.split("5"))
                .thenCompose(done -> store.split("8"))));
    }

    private CompletableFuture<?> work(final LogsHost host, final PartitionedStore store)
    {
        return StoreClient.repeat(round ->
        {
            final int before = commits;
            final int first = host.random().nextInt(KEYS);
            final List<String> keys = List.of("" + first, "" + (first + 1 + host.random().nextInt(KEYS - 1)) % KEYS);
            return store.transactAsync(tx -> tx.get(keys.get(0))
                .thenAcceptBoth(tx.get(keys.get(1)), (left, right) -> keys.forEach(key -> tx.put(key, "")))
                .thenCompose(written -> host.after(thinking))).thenApply(done ->
                {
                    final long nowNs = host.clock().nanoTime();
                    longestPauseNs = commits == 0 ? 0 : Math.max(longestPauseNs, nowNs - lastCommitNs);
                    lastCommitNs = nowNs;
                    mostOvertaking = Math.max(mostOvertaking, commits++ - before);
                    return round + 1 < ROUNDS ? null : true;
                });
        });
    }

    private void checkProgress()
    {
        assertTrue(mostOvertaking < 2 * CLIENTS, mostOvertaking + " transactions have overtaken one");
        assertTrue(longestPauseNs < 100_000_000L, "nothing has committed for " + longestPauseNs + " ns");
    }

    @Test
    void separateClientsTakeTurns()
    {
        simulation().programs(CLIENTS, host -> open(host).thenCompose(store -> work(host, store)))
            .run(Seeds.of(1));
        checkProgress();
    }

    /** The commands of those that wait compete with the transaction that they wait for. */
    @Test
    void aSlowQueueAppendsFewCommands()
    {
        thinking = Duration.ofMillis(40);
        final long[] commands = new long[1];
        simulation().programs(CLIENTS, host -> open(host).thenCompose(store -> work(host, store)))
            .atEnd(host -> host.logs().list("")
                .thenAccept(logs -> logs.forEach(log -> commands[0] += host.lastSequence(log.name()))))
            .run(Seeds.of(1));
        checkProgress();
        assertTrue(commands[0] < 14L * commits, commands[0] + " commands for " + commits + " commits");
    }

    @Test
    void threadsThatShareAClientTakeTurns()
    {
        simulation().programs(1, host -> open(host).thenCompose(store -> CompletableFuture.allOf(
            Stream.generate(() -> work(host, store)).limit(CLIENTS).toArray(CompletableFuture<?>[]::new))))
            .run(Seeds.of(1));
        checkProgress();
    }
}
