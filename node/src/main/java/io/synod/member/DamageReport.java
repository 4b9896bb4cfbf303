// SPDX-License-Identifier: Apache-2.0
package io.synod.member;

import java.io.IOException;
import java.util.concurrent.TimeUnit;

import io.synod.journal.DamagedRecords;
import io.synod.journal.MappedJournal;
import io.synod.member.config.MemberConfig;
import io.synod.member.metrics.MemberMetrics;
import io.synod.member.metrics.Metric;
import io.synod.member.storage.MemberSnapshots;
import io.synod.replica.Replica;
import io.synod.retention.RetentionManager;
import io.synod.snapshot.SnapshotDamage;
import io.synod.snapshot.SnapshotStore;
import io.synod.transport.client.AlarmKind;
import io.synod.transport.client.SnapshotOutcome;

/**
 * Publishes the damage that is found in a log's files as an alarm, as metrics and in the error log, and has a damaged
 * snapshot replaced. Runs on the replica thread, and allocates only after damage.
 */
final class DamageReport
{
    /** How long the alarm outlasts a repair, so that an operator learns that the disk is suspect. */
    private static final long SUSPECT_NS = TimeUnit.HOURS.toNanos(1);
    private static final long UPDATE_NS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(10);

    /** Stands for this class in requests for a snapshot. No client has this connection id. */
    private static final long NO_CONNECTION = -1;

    private final MemberConfig config;
    private final MappedJournal journal;
    private final MemberMetrics metrics;
    private final MemberSnapshots snapshots;
    private final DamagedRecords records;
    private final SnapshotStore store;
    private final RetentionManager retention;
    private final Runnable wakeReaders;
    /** The entries that were damaged at startup. The acceptor tracks them, and not {@link #records}. */
    private final int foundAtStartup;
    private long examinations;
    private boolean isNoCopy;
    private long foundRecords;
    private long foundSnapshots;
    private SnapshotDamage snapshotDamage;
    private String lastFile;
    private long foundNs;
    private long updatedNs;
    private boolean isRaised;

    /** Whether a damaged snapshot has yet to be replaced, the number of the current attempt, and when it is due. */
    private boolean isSnapshotDue;
    private long attempt;
    private long attemptNs;

    /** {@code wakeReaders} wakes the threads that may be waiting for a damaged entry. */
    DamageReport(final Member member, final RetentionManager retention, final Runnable wakeReaders)
    {
        config = member.config();
        journal = member.journal();
        metrics = member.metrics();
        snapshots = member.snapshots();
        this.retention = retention;
        this.wakeReaders = wakeReaders;
        records = journal.repairs();
        store = snapshots.store;
        foundAtStartup = journal.faultyCount();
    }

    void work(final long nowNs)
    {
        final boolean isExamined = examinations != records.examinations() || isNoCopy != records.isNoCopy();
        if (isExamined)
        {
            examinations = records.examinations();
            isNoCopy = records.isNoCopy();
            wakeReaders.run();
        }
        final boolean isInJournal = checkJournal(nowNs);
        final boolean isFound = checkSnapshots(nowNs) || isInJournal;
        if (isFound || (isRaised ? isExamined || nowNs - updatedNs >= UPDATE_NS : records.lostFile() != null))
        {
            updatedNs = nowNs;
            replaceSnapshot(nowNs);
            publish(nowNs);
        }
    }

    /** How long {@link #work} need not be called, as in {@link Replica#restNs}. */
    long restNs()
    {
        if (isSnapshotDue || !isRaised)
        {
            return isSnapshotDue ? UPDATE_NS : Replica.UNTIL_WOKEN;
        }
        // Once all is repaired, only the end of the alarm is left.
        return metrics.get(Metric.UNREPAIRED_DAMAGE) > 0 ? RETRY_NS :
            Math.max(UPDATE_NS, foundNs + SUSPECT_NS - updatedNs);
    }

    private boolean checkJournal(final long nowNs)
    {
        if (foundRecords == foundAtStartup + records.found())
        {
            return false;
        }
        foundRecords = foundAtStartup + records.found();
        onFound(records.found() == 0 ? Member.JOURNAL : Member.JOURNAL + '/' + records.lastFile(), nowNs);
        return true;
    }

    private boolean checkSnapshots(final long nowNs)
    {
        final SnapshotDamage found = store.pollDamage();
        if (found == null)
        {
            return false;
        }
        snapshotDamage = found;
        foundSnapshots++;
        isSnapshotDue = true;
        attempt++;
        attemptNs = nowNs;
        onFound(Member.SNAPSHOTS + '/' + snapshotDamage.file(), nowNs);
        return true;
    }

    private void onFound(final String file, final long nowNs)
    {
        if (!file.equals(lastFile) || nowNs - foundNs >= RETRY_NS)
        {
            snapshots.reports.accept(new IOException(config.directory().resolve(file) +
                " has changed on disk since it was written. Run 'synod doctor', and check the disk"));
        }
        lastFile = file;
        foundNs = nowNs;
        metrics.set(Metric.DAMAGE_FOUND, foundRecords + foundSnapshots);
        metrics.set(Metric.DAMAGE_TIME, config.environment().time());
    }

    /** Takes a new snapshot. A member that is still catching up waits, because it may be about to fetch one. */
    private void replaceSnapshot(final long nowNs)
    {
        if (!isSnapshotDue || nowNs - attemptNs < 0 || metrics.get(Metric.CAUGHT_UP) == 0)
        {
            return;
        }
        final SnapshotOutcome outcome = retention.takeSnapshot(NO_CONNECTION, attempt).outcome();
        if (outcome == SnapshotOutcome.WRITTEN)
        {
            isSnapshotDue = false;
            snapshots.writer.execute(this::deleteDamaged);
        }
        else if (outcome != SnapshotOutcome.UNDER_WAY && outcome != SnapshotOutcome.BUSY)
        {
            attempt++;
            attemptNs = nowNs + RETRY_NS;
        }
    }

    private void deleteDamaged()
    {
        try
        {
            store.deleteDamaged();
        }
        catch (final IOException ex)
        {
            snapshots.reports.accept(ex);
        }
    }

    private void publish(final long nowNs)
    {
        final int entries = Math.max(records.damagedCount(), foundAtStartup == 0 ? 0 : journal.faultyCount());
        final String cause = causeOf(entries, records.lostFile(), nowNs);
        metrics.set(Metric.UNREPAIRED_DAMAGE,
            entries + (isSnapshotDue ? 1 : 0) + (entries == 0 && records.lostFile() != null ? 1 : 0));
        metrics.alarms().set(AlarmKind.DAMAGED_DATA, cause);
        isRaised = cause != null;
    }

    /** Describes the most serious damage, and what to do besides checking the disk; null if there is none. */
    private String causeOf(final int entries, final String lostFile, final long nowNs)
    {
        final String damaged = entries + (entries == 1 ? " entry is" : " entries are") + " damaged on disk";
        if (entries > 0)
        {
            return damaged + (isNoCopy ?
                ", and no other member has a copy: restore a backup, or have readers start after the damage" :
                ", and waiting for a copy from another member: check that all members are running");
        }
        if (lostFile != null)
        {
            return Member.JOURNAL + '/' + lostFile + " is damaged beyond repair, so this replica may not start " +
                "again. If the next scan does not clear this, " + (config.isNamed() ?
                "restart the member, which then copies the log from the other replicas" : "replace the member");
        }
        if (isSnapshotDue)
        {
            return Member.SNAPSHOTS + '/' + snapshotDamage.file() + " is damaged on disk, and no new snapshot has " +
                "replaced it yet";
        }
        return lastFile == null || nowNs - foundNs >= SUSPECT_NS ? null :
            lastFile + " was damaged on disk and has been repaired (" + (foundRecords + foundSnapshots) +
            " found since startup)";
    }
}
