// SPDX-License-Identifier: Apache-2.0
package io.synod.transactions;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;

import io.synod.MachineKind;
import io.synod.NamedLogs;
import io.synod.failure.Reason;
import io.synod.messaging.Messaging;
import io.synod.simulation.LogsHost;
import io.synod.simulation.Seeds;
import io.synod.simulation.Simulation;
import io.synod.store.KeyValue;
import io.synod.support.Causes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** An empty store in virtual time, without faults. Its partitions 0, 1 and 2 start at "", "h" and "p". */
record ScriptedStore(LogsHost host, PartitionedStore store)
{
    static void run(final int seeds, final Function<ScriptedStore, CompletableFuture<?>> steps)
    {
        final MachineKind kind = PartitionedStore.machineKind();
        Simulation.ofLogs(kind).withoutConsensus().log("s/partition-0", Messaging.options(kind.name())).withoutFaults()
            .atStart(host -> open(host, host.logs()).thenCompose(store -> store.split("h")
                .thenCompose(split -> store.split("p"))
                .thenCompose(split -> steps.apply(new ScriptedStore(host, store)))))
            .run(Seeds.first(seeds));
    }

    static CompletableFuture<PartitionedStore> open(final LogsHost host, final NamedLogs logs)
    {
        return PartitionedStore.open(logs, "s", host.executor(), host.clock(), host.random());
    }

    static CompletableFuture<Void> write(final PartitionedStore to, final Consumer<AsyncTransaction> writes)
    {
        return to.transactAsync(tx ->
        {
            writes.accept(tx);
            return CompletableFuture.completedFuture(null);
        });
    }

    CompletableFuture<Void> write(final Consumer<AsyncTransaction> writes)
    {
        return write(store, writes);
    }

    CompletableFuture<Void> after(final int seconds)
    {
        return host.after(Duration.ofSeconds(seconds));
    }

    /** Runs steps one after the other. */
    static CompletableFuture<?> times(final int count, final IntFunction<CompletableFuture<?>> step)
    {
        return StoreClient.repeat(i -> step.apply(i).thenApply(done -> i + 1 < count ? null : true));
    }

    static List<String> textOf(final List<KeyValue> found)
    {
        return found.stream().map(each -> each.key() + "=" + each.text()).toList();
    }

    static CompletableFuture<?> expectAbort(final Reason reason, final String words, final CompletableFuture<?> of)
    {
        return of.handle((value, thrown) ->
        {
            final TransactionAbortedException aborted =
                assertInstanceOf(TransactionAbortedException.class, Causes.unwrap(thrown));
            assertEquals(reason, aborted.reason(), aborted.getMessage());
            assertTrue(aborted.getMessage().contains(words), aborted.getMessage());
            return null;
        });
    }
}
