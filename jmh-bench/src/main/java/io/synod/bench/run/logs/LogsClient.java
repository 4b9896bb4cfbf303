// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.logs;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;

import io.synod.LogOptions;
import io.synod.SynodException;
import io.synod.bench.load.RunFailure;
import io.synod.bench.run.harness.Cluster;
import io.synod.bench.run.harness.Scenario;

/** Creates named logs and appends to them, through the client of a cluster. */
record LogsClient(Cluster cluster)
{
    static final Duration LIMIT = Duration.ofMinutes(10);
    /** The number of logs that are created or opened concurrently. */
    private static final int AT_ONCE = 64;

    /** Creates logs, appends a command to each, and returns their names. */
    List<String> create(final String prefix, final int count) throws InterruptedException
    {
        final List<String> names = IntStream.range(0, count).mapToObj(index -> prefix + index).toList();
        final List<CompletableFuture<?>> created = new ArrayList<>();
        for (final String name : names)
        {
            if (created.size() >= AT_ONCE)
            {
                await(created.get(created.size() - AT_ONCE));
            }
            created.add(cluster.client().logs().create(name, LogOptions.defaults()).thenCompose(info -> append(name)));
        }
        await(CompletableFuture.allOf(created.toArray(CompletableFuture[]::new)));
        return names;
    }

    /** Completes when each log has committed a command. */
    CompletableFuture<Void> appendToAll(final List<String> names)
    {
        return CompletableFuture.allOf(names.stream().map(this::append).toArray(CompletableFuture[]::new));
    }

    /** Appends a command to a log, and retries after transient failures. */
    private CompletableFuture<Long> append(final String name)
    {
        return cluster.client().logs().logAsync(name).thenCompose(log -> log.appendAsync(new byte[Scenario.PAYLOAD]))
            .exceptionallyCompose(ex -> SynodException.failureOf(ex).filter(f -> f.reason().isTransient()).isEmpty() ?
                CompletableFuture.failedFuture(ex) :
                CompletableFuture.supplyAsync(() -> name, CompletableFuture.delayedExecutor(10, TimeUnit.MILLISECONDS))
                    .thenCompose(this::append));
    }

    LogsLoad load(final List<String> names, final int windowEach)
    {
        return new LogsLoad(names.stream().map(cluster.client()::log).toList(), windowEach);
    }

    /** The number of these logs that each member leads. */
    int[] leaders(final List<String> names)
    {
        final int[] leaders = new int[cluster.members.size()];
        for (int from = 0; from < names.size(); from += AT_ONCE)
        {
            try (LogsLoad load = load(names.subList(from, Math.min(names.size(), from + AT_ONCE)), 0))
            {
                load.leaders().forEach(leader -> leaders[leader]++);
            }
        }
        return leaders;
    }

    static <T> T await(final CompletableFuture<T> future) throws InterruptedException
    {
        try
        {
            return future.get(LIMIT.toSeconds(), TimeUnit.SECONDS);
        }
        catch (final ExecutionException | TimeoutException ex)
        {
            throw new RunFailure("a request has failed: " + ex);
        }
    }
}
