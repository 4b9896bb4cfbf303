// SPDX-License-Identifier: Apache-2.0
package io.synod.transactions;

import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import io.synod.failure.Reason;
import io.synod.support.Causes;
import io.synod.support.Futures;
import io.synod.transactions.protocol.Progress;
import io.synod.transactions.protocol.Span;
import io.synod.transactions.protocol.Stamp;
import io.synod.transactions.protocol.Verdict;
import io.synod.transactions.protocol.Wire;

/**
 * One attempt to open a snapshot read. It queries the progress of all partitions in rounds, and sends no command. The
 * first round determines what the snapshot must include. The second finds the candidates: transactions that, at the
 * time of the first round, may have been applied in only some of their partitions. Further rounds wait for their
 * outcomes. A trace is a partition's record of one transaction.
 */
final class SnapshotOpening
{
    private static final long NO_TRACES = -1;
    /** The number of rounds that run without a delay. Transactions normally finish within them. */
    private static final int QUICK_ROUNDS = 3;

    private final StoreClient client;
    private final BooleanSupplier isAbandoned;
    /** The first round's reports of the partitions that own keys, in key order. */
    private final Map<Integer, Progress> first = new LinkedHashMap<>();
    private final Map<Integer, Integer> lostLogs = new HashMap<>();
    private Set<Stamp> candidates;
    private Set<Stamp> committedBefore = Set.of();

    private SnapshotOpening(final StoreClient client, final BooleanSupplier isAbandoned)
    {
        this.client = client;
        this.isAbandoned = isAbandoned;
    }

    /** Opens a snapshot; empty if the read is abandoned. Retries after a split, a restore or a transient failure. */
    static CompletableFuture<Optional<Snapshot>> open(final StoreClient client, final BooleanSupplier isAbandoned)
    {
        return StoreClient.repeat(tries -> new SnapshotOpening(client, isAbandoned).tryOpen(tries)
            .exceptionallyCompose(thrown -> PartitionLink.isTransient(thrown) || PartitionLink.isStale(thrown) ||
                Causes.hasReason(thrown, Reason.CLUSTER_REPLACED) ?
                CompletableFuture.completedFuture(Optional.empty()) : CompletableFuture.failedFuture(thrown))
            .thenCompose(opened -> opened.isPresent() || isAbandoned.getAsBoolean() ?
                CompletableFuture.completedFuture(opened) : client.environment.backOff(tries).thenApply(due -> null)));
    }

    private CompletableFuture<Optional<Snapshot>> tryOpen(final int tries)
    {
        client.linksOf(Span.ALL).forEach(link -> lostLogs.put(link.number, link.lostLogs()));
        return askAll(lostLogs.keySet()).thenCompose(reports ->
        {
            final int beforeGap = findGap(reports);
            return beforeGap == Wire.NOBODY ? StoreClient.repeat(this::nextRound) :
                client.onMoved(client.link(beforeGap), tries, isAbandoned).thenApply(learned -> Optional.empty());
        });
    }

    /** Queries the partitions. A partition's report is null if it no longer has the traces. */
    private CompletableFuture<Map<Integer, Progress>> askAll(final Collection<Integer> partitions)
    {
        final List<Integer> asked = List.copyOf(partitions);
        return Futures.all(asked.stream().map(this::ask).toList()).thenApply(responses ->
        {
            final Map<Integer, Progress> reports = new HashMap<>();
            for (int i = 0; i < asked.size(); i++)
            {
                final PartitionLink.Response response = responses.get(i);
                reports.put(asked.get(i), response.verdict() == Verdict.OK ? Progress.read(response.body()) : null);
            }
            return reports;
        });
    }

    private CompletableFuture<PartitionLink.Response> ask(final int partition)
    {
        final long since = first.isEmpty() ? NO_TRACES : first.get(partition).sequence();
        return client.link(partition).query(Wire.begin(Wire.PROGRESS).writeLong(since), isAbandoned);
    }

    /**
     * Follows the partitions in key order, from the first key. Returns the partition whose successor is unknown or does
     * not start at its limit, or {@link Wire#NOBODY} if the partitions cover all keys.
     */
    private int findGap(final Map<Integer, Progress> reports)
    {
        int partition = 0;
        for (Progress report = reports.get(0); report.next() != Wire.NOBODY; report = reports.get(partition))
        {
            final Progress next = reports.get(report.next());
            if (next == null || next.span() == null || !Arrays.equals(next.span().from(), report.span().limit()))
            {
                return partition;
            }
            first.put(partition, report);
            partition = report.next();
        }
        first.put(partition, reports.get(partition));
        return Wire.NOBODY;
    }

    /** Runs a later round. The result is null if another round is needed, and empty if this attempt has failed. */
    private CompletableFuture<Optional<Snapshot>> nextRound(final int round)
    {
        return askAll(first.keySet()).thenCompose(reports ->
        {
            if (isAbandoned.getAsBoolean() || !first.keySet().stream().allMatch(each -> continues(each, reports)))
            {
                return CompletableFuture.completedFuture(Optional.empty());
            }
            if (isSettled(reports))
            {
                return CompletableFuture.completedFuture(Optional.of(snapshotOf(reports)));
            }
            return round < QUICK_ROUNDS ? CompletableFuture.completedFuture(null) :
                client.environment.backOff(round - QUICK_ROUNDS).thenApply(due -> null);
        });
    }

    /**
     * Returns whether a partition still has its traces, and was neither split nor restored since the first round. A
     * split matters because traces do not show dependencies through the keys that it has moved. A restore matters
     * because the log then reuses sequences.
     */
    private boolean continues(final int partition, final Map<Integer, Progress> reports)
    {
        final Progress now = reports.get(partition);
        final Progress before = first.get(partition);
        return now != null && now.next() == before.next() && now.restoredAt() == before.restoredAt() &&
            client.link(partition).lostLogs() == lostLogs.get(partition);
    }

    /**
     * Whether the outcomes of all candidates are known. A transaction that an earlier round reported as committed was
     * prepared everywhere before this round began. So once no candidate is still prepared, this round's reports contain
     * all traces of such a transaction.
     */
    private boolean isSettled(final Map<Integer, Progress> reports)
    {
        candidates = candidates == null ? idsOf(reports, Objects::nonNull) : candidates;
        final Set<Stamp> committed = idsOf(reports, trace -> trace.isCommitted() && candidates.contains(trace.id()));
        final boolean isSettled = committedBefore.containsAll(committed) &&
            idsOf(reports, trace -> !trace.isCommitted() && candidates.contains(trace.id())).isEmpty();
        committedBefore = committed;
        return isSettled;
    }

    private static Set<Stamp> idsOf(final Map<Integer, Progress> reports, final Predicate<Progress.Trace> filter)
    {
        return reports.values().stream().flatMap(report -> report.traces().stream()).filter(filter)
            .map(Progress.Trace::id).collect(Collectors.toSet());
    }

    private Snapshot snapshotOf(final Map<Integer, Progress> last)
    {
        final SnapshotCut cut = new SnapshotCut(first, last, candidates);
        return new Snapshot(client, first.entrySet().stream().map(each -> new Snapshot.Part(client.link(each.getKey()),
            lostLogs.get(each.getKey()), each.getValue().span(), cut.pointOf(each.getKey()))).toList());
    }
}
