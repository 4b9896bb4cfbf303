// SPDX-License-Identifier: Apache-2.0
package io.synod.transactions;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import io.synod.LogInfo;
import io.synod.LogOptions;
import io.synod.NamedLogs;
import io.synod.messaging.Messaging;
import io.synod.spi.ExistingLogs;
import io.synod.support.Futures;
import io.synod.transactions.protocol.Wire;

/** Finds, creates and drops the logs of a store. */
record StoreAdmin(StoreClient client)
{
    /** The timeout for discovering a partition, so that one without a quorum does not block the use of the others. */
    private static final long DISCOVERY_NS = 1_000_000_000L;

    /** Creates partition 0, but only if the store has no partition at all, because a new partition 0 owns all keys. */
    static CompletableFuture<?> create(final NamedLogs logs, final String name, final LogOptions options)
    {
        final String prefix = Wire.prefixOf(Objects.requireNonNull(name, "name must not be null"));
        final int longest = NamedLogs.MAX_NAME_LENGTH - Wire.prefixOf("").length() - "4095".length();
        if (name.length() > longest)
        {
            throw new IllegalArgumentException("the name of a store must have at most " + longest + " characters");
        }
        final LogOptions first = Messaging.options(Wire.MACHINE_KIND, options);
        return list(logs, prefix).thenCompose(found -> found.isEmpty() ?
            logs.createIfAbsent(prefix + 0, first).thenApply(LogInfo::name) :
            logs.logAsync(ExistingLogs.require(options, withFirst(name, found).get(0)).name())
            .thenApply(awaited -> name));
    }

    static CompletableFuture<Void> drop(final NamedLogs logs, final String name)
    {
        return list(logs, Wire.prefixOf(Objects.requireNonNull(name, "name must not be null")))
            .thenCompose(found -> Futures.all(found.stream().map(log -> logs.drop(log.name())).toList()))
            .thenApply(dropped -> null);
    }

    private static CompletableFuture<List<LogInfo>> list(final NamedLogs logs, final String prefix)
    {
        return logs.list(prefix).thenApply(all -> all.stream()
            .filter(log -> Wire.partitionOf(prefix, log.name()) != Wire.NOBODY && isPartition(log)).toList());
    }

    static boolean isPartition(final LogInfo log)
    {
        return log.options().machine().equals(Optional.of(Wire.MACHINE_KIND));
    }

    private static List<LogInfo> withFirst(final String store, final List<LogInfo> found)
    {
        final Optional<GapException> gap = GapCheck.ofFirst(store, found);
        if (gap.isPresent())
        {
            throw gap.get();
        }
        return found;
    }

    /** Returns the store's logs, starting with partition 0. Fails if partition 0 was dropped or replaced. */
    CompletableFuture<List<LogInfo>> logs()
    {
        return list(client.logs, client.prefix).thenApply(found -> withFirst(client.name, found));
    }

    int numberOf(final LogInfo log)
    {
        return Wire.partitionOf(client.prefix, log.name());
    }

    /** Queries all partitions, so that the client caches the first key of each. */
    CompletableFuture<StoreSurvey> discover()
    {
        return logs().thenCompose(found -> StoreSurvey.take(client, found, DISCOVERY_NS, false));
    }

    CompletableFuture<?> discoverWhole()
    {
        return survey(DISCOVERY_NS).thenCompose(survey -> survey.gaps().isEmpty() ?
            CompletableFuture.completedFuture(survey) : CompletableFuture.failedFuture(survey.gaps().get(0)));
    }

    CompletableFuture<StoreSurvey> survey(final long timeoutNs)
    {
        return list(client.logs, client.prefix).thenCompose(found -> found.isEmpty() ?
            CompletableFuture.failedFuture(GapException.ofStore(client.name, client.prefix + 0)) :
            StoreSurvey.take(client, found, timeoutNs, true));
    }
}
