// SPDX-License-Identifier: Apache-2.0
package io.synod.transactions;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

import io.synod.LogInfo;
import io.synod.NamedLogs;
import io.synod.annotation.Internal;
import io.synod.failure.Reason;
import io.synod.support.Causes;
import io.synod.support.Futures;
import io.synod.transactions.protocol.Wire;

/**
 * Finds gaps in partitioned stores: partitions that were dropped or replaced. The command-line tool uses it.
 *
 * @hidden
 */
@SuppressWarnings("InvalidBlockTag")
@Internal
public final class StoreGaps
{
    /**
     * The state of one store.
     *
     * @param partitions as from {@link PartitionedStore#partitions}.
     * @param gaps       maps the log name of each missing partition to a message with the cause and the remedy.
     * @hidden
     */
    @Internal
    public record Status(List<StorePartition> partitions, Map<String, String> gaps)
    {
    }

    private StoreGaps()
    {
    }

    /** Returns the name of the store of which a log is a partition. */
    public static Optional<String> storeOf(final LogInfo log)
    {
        return log.options().machine().filter(Wire.MACHINE_KIND::equals).map(kind -> Wire.storeOf(log.name()));
    }

    /**
     * Returns a message with the cause and the remedy for each gap in the stores that {@code allLogs} belong to. A gap
     * is not found if the partition before it does not respond in time, or if the caller may not read that partition.
     */
    public static CompletableFuture<List<String>> find(
        final NamedLogs logs, final List<LogInfo> allLogs, final Duration timeout)
    {
        final Map<String, List<LogInfo>> stores = allLogs.stream().filter(log -> storeOf(log).isPresent())
            .sorted(Comparator.comparing(LogInfo::name))
            .collect(Collectors.groupingBy(log -> storeOf(log).orElseThrow(), TreeMap::new, Collectors.toList()));
        return Futures.all(
            stores.entrySet().stream().map(store -> gapsOf(logs, store.getKey(), store.getValue(), timeout)).toList())
            .thenApply(all -> all.stream().flatMap(List::stream).toList());
    }

    private static CompletableFuture<List<String>> gapsOf(
        final NamedLogs logs, final String store, final List<LogInfo> partitions, final Duration timeout)
    {
        final StoreClient client = new StoreClient(logs, store, ClientEnvironment.real());
        return StoreSurvey.take(client, partitions, TimeUnit.NANOSECONDS.convert(timeout), true)
            .thenApply(survey -> survey.gaps().stream().map(GapException::getMessage).toList())
            .exceptionally(thrown -> Causes.hasReason(thrown, Reason.NOT_PERMITTED) ?
                GapCheck.ofFirst(store, partitions).map(GapException::getMessage).stream().toList() :
                List.of("store " + store + " could not be checked for missing partitions (" +
                    Causes.unwrap(thrown).getMessage() + "): run 'synod partition list " + store + "'"));
    }

    /** Describes a store, even one that {@link PartitionedStore#open} rejects because it has lost partition 0. */
    public static CompletableFuture<Status> statusOf(final NamedLogs logs, final String store, final Duration timeout)
    {
        final StoreClient client = new StoreClient(logs, store, ClientEnvironment.real());
        return new StoreAdmin(client).survey(TimeUnit.NANOSECONDS.convert(timeout)).thenApply(survey -> new Status(
            survey.partitions(), survey.gaps().stream().collect(Collectors.toMap(
                gap -> client.prefix + gap.partition(), GapException::getMessage, (one, other) -> one, TreeMap::new))));
    }
}
