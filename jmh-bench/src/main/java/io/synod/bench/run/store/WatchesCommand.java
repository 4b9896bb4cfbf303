// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.store;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.IntStream;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import io.synod.bench.run.harness.LoadedScenario;
import io.synod.bench.synod.StoreContender;
import io.synod.store.KeyRange;
import io.synod.store.Store;

@Command(
    name = "watches",
    description = "Measures store puts with and without another client that has a watch on each key. One watch's " +
        "listener blocks forever. Synod only.")
public final class WatchesCommand extends LoadedScenario
{
    @Option(names = "--watches", description = "Number of watches, all in one process (default: ${DEFAULT-VALUE}).")
    private int watches = 10_000;

    @Override
    protected void run() throws Exception
    {
        requirePositive("--watches", watches);
        underLoad("store", unused ->
        {
            output("- puts/s without watches: %,.0f", sampleRate());
            measureWithWatches();
            cluster.closeClient();
            output("- afterwards: %,.0f", sampleRate());
        });
    }

    private void measureWithWatches() throws Exception
    {
        final LongAdder delivered = new LongAdder();
        final CompletableFuture<Void> end = new CompletableFuture<>();
        try (Store store = Store.on(cluster.client()))
        {
            CompletableFuture.allOf(IntStream.range(0, watches)
                .mapToObj(index -> store.watch(KeyRange.of(StoreContender.key(index)), 0,
                    index == 0 ? changes -> end.join() : changes -> delivered.add(changes.size())).started())
                .toArray(CompletableFuture[]::new)).get(1, TimeUnit.MINUTES);
            writer.letRun(SETTLING);
            output("- with %,d watches: %,.0f; changes delivered: %,d", watches, sampleRate(), delivered.sum());
            end.complete(null);
        }
    }
}
