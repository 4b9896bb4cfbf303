// SPDX-License-Identifier: Apache-2.0
package io.synod.messaging;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

import io.synod.simulation.LogsHost;
import io.synod.simulation.LogsSimulation;
import io.synod.simulation.Simulation;

/** Relays that send to each other under faults, in some runs with a backup and a restore. */
public final class RelaySeeds
{
    private static final List<String> LOGS = List.of("a", "b", "c");

    /** What a run has found, for the runner of mutants. */
    public record Result(String failure, String invariant)
    {
    }

    private RelaySeeds()
    {
    }

    public static Result run(final long seed)
    {
        final String failure = simulation().findFailure(seed).orElse(null);
        return new Result(failure, failure == null ? null : "messages");
    }

    static LogsSimulation simulation()
    {
        return withConsensus().withoutConsensus().programs(1, RelaySeeds::backUpAndRestore);
    }

    static LogsSimulation withConsensus()
    {
        final LogsSimulation simulation = Simulation.ofLogs(Relay.KIND);
        LOGS.forEach(name -> simulation.log(name, Relay.OPTIONS));
        return simulation.programs(4, RelaySeeds::send)
            .atEnd(host -> host.after(Duration.ofSeconds(20)).thenCompose(quiet -> checkCounts(host)));
    }

    private static CompletableFuture<?> send(final LogsHost host)
    {
        final Random random = host.random();
        final byte[] command = Relay.send(LOGS.get(random.nextInt(3)), random.nextInt(50) == 0 ? 20_000 : 0);
        return !host.isFaultPeriod() ? CompletableFuture.completedFuture(null) :
            host.logs().log(LOGS.get(random.nextInt(3))).submitAsync(command)
                .handle((reply, failure) -> null)
                .thenCompose(done -> host.after(Duration.ofMillis(random.nextInt(10))))
                .thenCompose(done -> send(host));
    }

    private static CompletableFuture<?> backUpAndRestore(final LogsHost host)
    {
        return !host.isFaultPeriod() ? CompletableFuture.completedFuture(null) :
            host.after(Duration.ofMillis(host.random().nextInt(2_000)))
                .thenCompose(due -> ConsistentCut.take(
                    LOGS.stream().map(host.logs()::log).toList(), host.random().nextLong(), () -> note(host)))
                .thenCompose(cut -> host.after(Duration.ofMillis(100)).thenRun(() -> host.restore(cut)))
                .handle((done, failure) -> null)
                .thenCompose(done -> backUpAndRestore(host));
    }

    private static CompletableFuture<Map<String, Long>> note(final LogsHost host)
    {
        final Map<String, Long> cut = new TreeMap<>();
        final int mostMs = host.random().nextInt(4) == 0 ? 4_000 : 100;
        return CompletableFuture.allOf(LOGS.stream()
            .map(log -> host.after(Duration.ofMillis(host.random().nextInt(mostMs)))
                .thenRun(() -> cut.put(log, host.lastSequence(log))))
            .toArray(CompletableFuture<?>[]::new)).thenApply(noted -> cut);
    }

    private static CompletableFuture<?> checkCounts(final LogsHost host)
    {
        return CompletableFuture.allOf(LOGS.stream().flatMap(from -> LOGS.stream().map(to ->
            Relay.counts(host.logs(), from, to).thenAcceptBoth(Relay.counts(host.logs(), to, from), (sender, target) ->
            {
                if (!sender.get(0).equals(target.get(1)))
                {
                    throw new AssertionError(from + " sent " + sender.get(0) + ", " + to + " got " + target.get(1));
                }
            }))).toArray(CompletableFuture<?>[]::new));
    }
}
