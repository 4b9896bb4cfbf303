// SPDX-License-Identifier: Apache-2.0
package io.synod.transactions;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;

import io.synod.LogInfo;
import io.synod.failure.Reason;
import io.synod.store.KeyRange;
import io.synod.support.Causes;
import io.synod.support.Futures;
import io.synod.transactions.protocol.Description;
import io.synod.transactions.protocol.Wire;

/** Asks all partitions of a store for their status, once. If one fails, the others are still reported. */
final class StoreSurvey
{
    private final CompletableFuture<StoreSurvey> result = new CompletableFuture<>();
    private final StoreClient client;
    private final boolean checksGaps;
    /** The responses by partition; empty for a partition that has not responded. */
    private final Map<Integer, Optional<Description>> found = new TreeMap<>();
    private final Map<Integer, GapException> gaps = new TreeMap<>();

    private StoreSurvey(final StoreClient client, final boolean checksGaps)
    {
        this.client = client;
        this.checksGaps = checksGaps;
    }

    /** Starts a survey. {@code logs} are the store's logs, sorted by name. */
    static CompletableFuture<StoreSurvey> take(
        final StoreClient client, final List<LogInfo> logs, final long timeoutNs, final boolean checksGaps)
    {
        final StoreSurvey survey = new StoreSurvey(client, checksGaps);
        final List<PartitionLink> links =
            logs.stream().map(log -> client.link(Wire.partitionOf(client.prefix, log.name()))).toList();
        links.forEach(link -> survey.record(link, Optional.empty()));
        GapCheck.ofFirst(client.name, logs).ifPresent(survey::record);
        final Future<?> timer = client.environment.schedule(timeoutNs, () -> survey.result.complete(survey));
        StoreClient.forward(
            Futures.all(links.stream().map(survey::ask).toList()).thenApply(asked -> survey), survey.result);
        return survey.result.whenComplete((done, thrown) -> timer.cancel(false));
    }

    private CompletableFuture<Void> ask(final PartitionLink link)
    {
        return tolerate(link, client.describe(link, result::isDone).thenCompose(description ->
        {
            record(link, Optional.of(description));
            final GapCheck check = new GapCheck(client);
            return !checksGaps ? CompletableFuture.completedFuture(null) : CompletableFuture.allOf(
                tolerate(link, check.checkNext(link, description, result::isDone)),
                tolerate(link, check.checkTarget(link, description, result::isDone)));
        }));
    }

    private CompletableFuture<Void> tolerate(final PartitionLink link, final CompletableFuture<Void> step)
    {
        return step.exceptionallyCompose(thrown ->
        {
            if (Causes.unwrap(thrown) instanceof GapException gap)
            {
                record(gap);
            }
            else if (Causes.hasReason(thrown, Reason.NO_SUCH_LOG))
            {
                // A split may have dropped its unused new partition after the logs were listed.
                remove(link);
            }
            else if (!PartitionLink.isTransient(thrown) && !Causes.hasReason(thrown, Reason.QUERY_FAILED) &&
                !Causes.hasReason(thrown, Reason.NO_STATE_MACHINE))
            {
                return CompletableFuture.failedFuture(thrown);
            }
            return CompletableFuture.completedFuture(null);
        });
    }

    private synchronized void record(final PartitionLink link, final Optional<Description> description)
    {
        found.put(link.number, description);
    }

    private synchronized void record(final GapException gap)
    {
        gaps.putIfAbsent(gap.partition(), gap);
    }

    private synchronized void remove(final PartitionLink link)
    {
        found.remove(link.number);
    }

    synchronized List<GapException> gaps()
    {
        return List.copyOf(gaps.values());
    }

    /** Returns the highest partition number that any partition refers to, even if that log does not exist. */
    synchronized int highestNamed()
    {
        return found.values().stream().flatMap(Optional::stream)
            .mapToInt(description -> Math.max(description.next(), description.splitTarget())).max().orElse(0);
    }

    /** Returns the partitions' status. A missing partition is listed as not responding. */
    synchronized List<StorePartition> partitions()
    {
        final Map<Integer, Optional<Description>> all = new TreeMap<>(found);
        gaps.keySet().forEach(partition -> all.putIfAbsent(partition, Optional.empty()));
        final List<StorePartition> partitions = new ArrayList<>();
        all.forEach((number, description) -> partitions.add(description.map(known -> statusOf(number, known)).orElse(
            new StorePartition(client.prefix + number, false, Optional.empty(), 0, 0, false, List.of()))));
        partitions.sort(Comparator.comparing(partition -> partition.range().map(KeyRange::fromKey).orElse(null),
            Comparator.nullsLast(Arrays::compareUnsigned)));
        return List.copyOf(partitions);
    }

    private StorePartition statusOf(final int number, final Description description)
    {
        return new StorePartition(client.prefix + number, true,
            Optional.ofNullable(description.span()).map(span -> KeyRange.between(span.from(), span.limit())),
            description.keys(), description.bytes(), description.splitTarget() != Wire.NOBODY,
            description.open().stream().map(this::waitingOf).toList());
    }

    private StorePartition.Waiting waitingOf(final Description.Open txn)
    {
        return new StorePartition.Waiting(Commit.idOf(txn.id(), txn.coordinator()), Duration.ofNanos(txn.ageNs()),
            txn.awaited().stream().map(partition -> client.prefix + partition).toList());
    }
}
