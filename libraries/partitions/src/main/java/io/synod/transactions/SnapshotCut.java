// SPDX-License-Identifier: Apache-2.0
package io.synod.transactions;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

import io.synod.transactions.protocol.Progress;
import io.synod.transactions.protocol.ReadPoint;
import io.synod.transactions.protocol.Stamp;

/**
 * Chooses the transactions that a snapshot read sees, from the reports that {@link SnapshotOpening} has collected. It
 * chooses each transaction that some partition had applied when that partition was first queried, and all transactions
 * that a chosen one depends on. A transaction may depend on anything that a partition had applied when the transaction
 * acquired its locks there. Each chosen transaction was therefore decided by the time that all partitions had sent
 * their first report.
 */
final class SnapshotCut
{
    /** Each partition's first report. */
    private final Map<Integer, Progress> first;
    /** What the partitions have recorded about committed transactions, by transaction and partition. */
    private final Map<Stamp, Map<Integer, Progress.Trace>> commits = new TreeMap<>();
    private final Set<Stamp> chosen = new HashSet<>();
    /** The position in each partition's log up to which the snapshot includes everything. */
    private final Map<Integer, Long> positions = new HashMap<>();
    /** Each partition's revision at its entry in {@link #positions}. */
    private final Map<Integer, Long> revisions = new HashMap<>();

    /**
     * Computes the cut. The candidates are the transactions that, at the time of the first reports, may have been
     * applied in only some of their partitions. Each partition's {@code last} report must list every candidate that the
     * partition has committed since its {@code first} report.
     */
    SnapshotCut(final Map<Integer, Progress> first, final Map<Integer, Progress> last, final Set<Stamp> candidates)
    {
        this.first = first;
        first.forEach((partition, progress) ->
        {
            positions.put(partition, Progress.positionAfter(progress.sequence()));
            revisions.put(partition, progress.revision());
        });
        last.forEach((partition, progress) -> progress.traces().stream()
            .filter(trace -> trace.isCommitted() && candidates.contains(trace.id()))
            .forEach(trace -> commits.computeIfAbsent(trace.id(), id -> new TreeMap<>()).put(partition, trace)));
        for (int before = -1; before != chosen.size(); )
        {
            before = chosen.size();
            commits.forEach(this::consider);
        }
    }

    private void consider(final Stamp id, final Map<Integer, Progress.Trace> traces)
    {
        if (!chosen.contains(id) && (wasAppliedEarlier(traces) || isWithinPositions(traces)))
        {
            chosen.add(id);
            traces.forEach(this::advance);
        }
    }

    /**
     * Whether a partition applied this committed transaction before its first report. That is the only case in which an
     * involved partition has no trace (record) of the transaction.
     */
    private boolean wasAppliedEarlier(final Map<Integer, Progress.Trace> traces)
    {
        final List<Integer> involved = new ArrayList<>();
        for (final Progress.Trace trace : traces.values())
        {
            involved.add(trace.coordinator());
            involved.addAll(trace.participants());
        }
        // Ignore partitions without a first report: a split may have added one after the first round.
        return involved.stream().anyMatch(partition -> first.containsKey(partition) && !traces.containsKey(partition));
    }

    private boolean isWithinPositions(final Map<Integer, Progress.Trace> traces)
    {
        return traces.entrySet().stream().anyMatch(at -> at.getValue().committedAt() <= positions.get(at.getKey()));
    }

    private void advance(final int partition, final Progress.Trace trace)
    {
        if (trace.preparedAt() > positions.get(partition))
        {
            positions.put(partition, trace.preparedAt());
            revisions.put(partition, trace.revisionBefore());
        }
    }

    ReadPoint pointOf(final int partition)
    {
        final long revision = revisions.get(partition);
        return new ReadPoint(first.get(partition).restoredAt(), revision, chosen.stream()
            .map(id -> commits.get(id).get(partition)).filter(trace -> trace != null && trace.revision() > revision)
            .map(Progress.Trace::revision).sorted().toList());
    }
}
