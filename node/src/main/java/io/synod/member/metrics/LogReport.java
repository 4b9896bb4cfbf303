// SPDX-License-Identifier: Apache-2.0
package io.synod.member.metrics;

import java.util.List;

import io.synod.journal.MappedJournal;
import io.synod.protocol.Entry;
import io.synod.replica.Replica;
import io.synod.retention.RetentionManager;
import io.synod.snapshot.SnapshotInfo;
import io.synod.snapshot.SnapshotStore;

/** Publishes metrics on the retained range of the log and the newest snapshot. Runs on the replica thread. */
public final class LogReport
{
    private final Replica replica;
    private final MappedJournal journal;
    private final RetentionManager retention;
    private final SnapshotStore store;
    private final MemberMetrics metrics;
    private final Entry entry = new Entry();
    private long publishedFirstSlot;
    private List<SnapshotInfo> publishedSnapshots = List.of();

    public LogReport(
        final Replica replica,
        final MappedJournal journal,
        final RetentionManager retention,
        final SnapshotStore store,
        final MemberMetrics metrics)
    {
        this.replica = replica;
        this.journal = journal;
        this.retention = retention;
        this.store = store;
        this.metrics = metrics;
    }

    /** Call this before the decided slot is published: readers must see the log's new start before its new end. */
    public void publish()
    {
        final long firstSlot = journal.firstSlotKept();
        if (firstSlot != publishedFirstSlot)
        {
            final boolean isDecided = firstSlot <= replica.decidedThrough();
            // While the first entry's header is damaged, keep the earlier value. A later one would make readers skip.
            if (!isDecided || journal.readHeader(firstSlot, entry))
            {
                // While a member copies the entries below a peer's snapshot, its log has no decided first entry yet.
                publishedFirstSlot = isDecided ? firstSlot : 0;
                metrics.set(Metric.FIRST_SEQUENCE, isDecided ? entry.firstSequence() : replica.decidedSequence() + 1);
            }
        }
        // Publish the position on every call, because another thread deletes the files some time after the truncation.
        metrics.set(Metric.FIRST_POSITION, journal.firstPosition());
        final List<SnapshotInfo> snapshots = store.list();
        if (snapshots != publishedSnapshots)
        {
            publishedSnapshots = snapshots;
            publish(snapshots.isEmpty() ? null : snapshots.get(0));
        }
        metrics.set(Metric.LOG_HOLD, retention.blocker().ordinal());
        metrics.set(Metric.MISSED_SNAPSHOTS, retention.missedSnapshots());
        metrics.set(Metric.SNAPSHOT_OUTCOME, retention.snapshotOutcome().ordinal());
    }

    private void publish(final SnapshotInfo newest)
    {
        metrics.set(Metric.SNAPSHOT_SLOT, newest == null ? 0 : newest.head().slot());
        metrics.set(Metric.SNAPSHOT_SEQUENCE, newest == null ? 0 : newest.head().nextSequence() - 1);
        metrics.set(Metric.SNAPSHOT_TIME, newest == null ? 0 : newest.writtenMs());
    }
}
