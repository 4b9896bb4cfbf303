// SPDX-License-Identifier: Apache-2.0
package io.synod.transactions;

import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;

import io.synod.LogInfo;
import io.synod.LogOptions;
import io.synod.NamedLogs;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.messaging.Messaging;
import io.synod.store.KeyRange;
import io.synod.transactions.protocol.Description;
import io.synod.transactions.protocol.Wire;

/** Finds, creates and drops the logs of a store. */
final class StoreAdmin
{
    /** A partition without a quorum must not keep a client from using the others. */
    private static final long DISCOVERY_NS = 1_000_000_000L;

    private final StoreClient client;

    StoreAdmin(final StoreClient client)
    {
        this.client = client;
    }

    static CompletableFuture<LogInfo> create(final NamedLogs logs, final String name, final LogOptions options)
    {
        final String prefix = Wire.prefixOf(Objects.requireNonNull(name, "name must not be null"));
        final int longest = NamedLogs.MAX_NAME_LENGTH - Wire.prefixOf("").length() - "4095".length();
        if (name.length() > longest)
        {
            throw new IllegalArgumentException("the name of a store must have at most " + longest + " characters");
        }
        return logs.createIfAbsent(prefix + 0, Messaging.options(Wire.MACHINE_KIND, options));
    }

    static CompletableFuture<Void> drop(final NamedLogs logs, final String name)
    {
        return list(logs, Wire.prefixOf(Objects.requireNonNull(name, "name must not be null")))
            .thenCompose(found -> StoreClient.all(found.stream().map(log -> logs.drop(log.name())).toList()))
            .thenApply(dropped -> null);
    }

    private static CompletableFuture<List<LogInfo>> list(final NamedLogs logs, final String prefix)
    {
        return logs.list(prefix).thenApply(all -> all.stream()
            .filter(log -> Wire.partitionOf(prefix, log.name()) != Wire.NOBODY)
            .filter(log -> log.options().machine().equals(Optional.of(Wire.MACHINE_KIND))).toList());
    }

    /** Returns the store's logs, the first partition first. */
    CompletableFuture<List<LogInfo>> logs()
    {
        return list(client.logs, client.prefix).thenApply(found ->
        {
            if (found.isEmpty() || numberOf(found.get(0)) != 0)
            {
                throw new SynodException(Reason.NO_SUCH_LOG, "there is no partitioned store " + client.name +
                    ": log " + client.prefix + "0 does not exist, or has another state machine");
            }
            return found;
        });
    }

    int numberOf(final LogInfo log)
    {
        return Wire.partitionOf(client.prefix, log.name());
    }

    CompletableFuture<?> discover()
    {
        return partitions(DISCOVERY_NS);
    }

    CompletableFuture<List<StorePartition>> partitions(final long timeoutNs)
    {
        return logs()
            .thenCompose(found -> StoreClient.all(found.stream().map(log -> statusIfThere(log, timeoutNs)).toList()))
            .thenApply(all -> all.stream().flatMap(Optional::stream).sorted(Comparator.comparing(
                partition -> partition.range().map(KeyRange::fromKey).orElse(null),
                Comparator.nullsLast(Arrays::compareUnsigned))).toList());
    }

    /** A split drops a target that it has not needed, which may be after the logs were listed. */
    private CompletableFuture<Optional<StorePartition>> statusIfThere(final LogInfo log, final long timeoutNs)
    {
        return statusOf(log, timeoutNs).thenApply(Optional::of).exceptionallyCompose(thrown ->
            numberOf(log) != 0 && PartitionLink.hasReason(thrown, Reason.NO_SUCH_LOG) ?
            CompletableFuture.completedFuture(Optional.empty()) : CompletableFuture.failedFuture(thrown));
    }

    private CompletableFuture<StorePartition> statusOf(final LogInfo log, final long timeoutNs)
    {
        final CompletableFuture<StorePartition> status = new CompletableFuture<>();
        final Future<?> timer = client.environment.schedule(timeoutNs,
            () -> status.complete(new StorePartition(log.name(), false, Optional.empty(), 0, 0, false, List.of())));
        StoreClient.forward(client.describe(client.link(numberOf(log)), status::isDone).thenApply(found ->
            new StorePartition(log.name(), true,
                Optional.ofNullable(found.span()).map(span -> KeyRange.between(span.from(), span.limit())),
                found.keys(), found.bytes(), found.splitTarget() != Wire.NOBODY,
                found.open().stream().map(this::waitingOf).toList())), status);
        return status.whenComplete((done, thrown) -> timer.cancel(false));
    }

    private StorePartition.Waiting waitingOf(final Description.Open txn)
    {
        return new StorePartition.Waiting(Commit.idOf(txn.id(), txn.coordinator()), Duration.ofNanos(txn.ageNs()),
            txn.awaited().stream().map(partition -> client.prefix + partition).toList());
    }
}
