// SPDX-License-Identifier: Apache-2.0
package io.synod.member;

import java.io.IOException;
import java.nio.file.Files;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import io.synod.journal.JournalReader;
import io.synod.journal.OpenDirectory;
import io.synod.member.config.MemberConfig;
import io.synod.member.metrics.MemberMetrics;
import io.synod.member.metrics.Metric;
import io.synod.member.storage.OpenFiles;
import io.synod.retention.DiskGrowth;
import io.synod.retention.LowDiskDetector;
import io.synod.retention.RetentionConfig;
import io.synod.retention.SizeCap;
import io.synod.snapshot.SnapshotStore;
import io.synod.support.FileTrees;
import io.synod.support.PrivateFiles;
import io.synod.transport.client.AlarmKind;
import io.synod.transport.client.LogStatus;
import io.synod.transport.client.NamedLogsStatus;
import io.synod.transport.client.SnapshotOutcome;
import io.synod.transport.client.TruncationBlocker;

/** Measures disk usage, free space and growth every few seconds. Must run on a thread that may block on the disk. */
final class DiskReport
{
    private static final int MIB_SHIFT = 20;
    private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long IDLE_INTERVAL_NS = TimeUnit.MINUTES.toNanos(5);

    /**
     * The longest pause between measurements of log 0. The pause grows with the time that a measurement takes, but log
     * 0 reports the whole node's free space, which must stay up to date.
     */
    private static final long MAX_MAIN_INTERVAL_NS = TimeUnit.SECONDS.toNanos(15);

    /** The disk space that a named log reserves: enough for a snapshot of at least 15 sessions. */
    private static final int NAMED_RESERVE_LENGTH = 256 << 10;

    /** The pause after a measurement is this multiple of its duration, because listing a large journal can be slow. */
    private static final int REST_FACTOR = 100;

    /** An empty file whose modification time records the last backup. */
    private static final String BACKUP = "backup";

    /**
     * If more snapshots than this are overdue, they must be failing or too slow. Forecasts then assume that the log is
     * not being truncated.
     */
    private static final int MISSED_SNAPSHOTS_ALLOWED = 1;

    private final MemberConfig config;
    private final SnapshotStore store;
    private final Supplier<RetentionConfig> configuredRetention;
    private final JournalReader reader;
    private final boolean hasMachine;
    private final MemberMetrics metrics;
    private final DiskGrowth growth = new DiskGrowth();
    private final OpenDirectory journal;
    private final LowDiskDetector lowWater;
    private long measuredNs;
    private long restNs = Long.MIN_VALUE;
    private long measuredState;
    private long backups;

    DiskReport(final Member member, final JournalReader reader)
    {
        config = member.config();
        store = member.snapshots().store;
        configuredRetention = () -> SizeCap.forecast(member.options().retention(), member.options().maxBytes());
        this.reader = reader;
        lowWater = new LowDiskDetector(member.journal().segmentLength(), member.snapshots().diskBytes());
        hasMachine = member.hasMachine();
        metrics = member.metrics();
        journal = new OpenDirectory(config.directory().resolve(Member.JOURNAL));
        metrics.set(Metric.FREE_BYTES, LogStatus.UNKNOWN);
        metrics.set(Metric.DISK_GROWTH, LogStatus.UNKNOWN);
        metrics.set(Metric.BACKUP_TIME, lastBackupMs());
    }

    /**
     * If the number of completed backups has changed, stores the current time in a metric, and as the modification time
     * of the {@link #BACKUP} file.
     */
    void recordBackups(final long number)
    {
        if (number == backups)
        {
            return;
        }
        backups = number;
        metrics.set(Metric.BACKUP_TIME, config.environment().time());
        try
        {
            PrivateFiles.recreateFile(config.directory().resolve(BACKUP));
        }
        catch (final IOException ex)
        {
            // Ignore it: a full disk has its own alarm. At worst, a restart forgets the time of this backup.
            return;
        }
    }

    void work(final long nowNs)
    {
        if (nowNs - measuredNs < restNs || config.isNamed() && isIdle(nowNs))
        {
            return;
        }
        final long startNs = config.environment().nanoTime();
        reader.releaseTruncated();
        final long journalBytes = FileTrees.lengthOfFilesIn(config.directory().resolve(Member.JOURNAL));
        if (config.isNamed() && journalBytes > config.journal().segmentLength())
        {
            store.reserve(NAMED_RESERVE_LENGTH);
        }
        store.makeReserve();
        // The reserve may be missing from the directory. Clients would reject a negative size.
        final long snapshotBytes =
            Math.max(0, FileTrees.lengthOfFilesIn(config.directory().resolve("snapshots")) - store.reservedBytes()) +
            (hasMachine ? FileTrees.unsharedLengthOf(config.directory().resolve(Member.SCRATCH)) : 0);
        final long freeBytes = Math.max(LogStatus.UNKNOWN, config.environment().usableBytes(config.directory()));
        metrics.set(Metric.JOURNAL_BYTES, journalBytes);
        metrics.set(Metric.SNAPSHOT_BYTES, snapshotBytes);
        metrics.set(Metric.FREE_BYTES, freeBytes);
        final long tail = metrics.get(Metric.TAIL_POSITION);
        // Measure growth by journal positions. File sizes grow in jumps, because files are preallocated.
        final long logLength = Math.max(0, tail - metrics.get(Metric.FIRST_POSITION));
        growth.add(nowNs, tail, logLength + snapshotBytes);
        metrics.set(Metric.DISK_GROWTH, growth.filledPerSecond(retention(), logLength, freeBytes));
        metrics.alarms().set(AlarmKind.DIRECTORY_GONE, journal.problem());
        // Log 0 monitors the resources that a node's logs share.
        if (!config.isNamed())
        {
            checkFreeSpace(freeBytes, logLength);
            final OpenFiles.Usage usage = OpenFiles.usage(config.directory());
            metrics.alarms().set(AlarmKind.FEW_DESCRIPTORS, usage.isCritical() ? usage.toString() : null);
        }
        measuredState = state();
        measuredNs = nowNs;
        final long limitNs = config.isNamed() ? IDLE_INTERVAL_NS : MAX_MAIN_INTERVAL_NS;
        restNs = Math.max(INTERVAL_NS, Math.min(limitNs, REST_FACTOR * (config.environment().nanoTime() - startNs)));
    }

    /**
     * Whether to skip a measurement because the log's files have not changed. An idle log is measured rarely, as a node
     * may have thousands.
     */
    private boolean isIdle(final long nowNs)
    {
        return restNs > 0 && state() == measuredState && nowNs - measuredNs < IDLE_INTERVAL_NS;
    }

    /** A number that changes when the journal grows or is truncated, and with each new or deleted snapshot. */
    private long state()
    {
        return metrics.get(Metric.TAIL_POSITION) + metrics.get(Metric.FIRST_POSITION) +
            metrics.get(Metric.SNAPSHOT_SLOT) + store.addedLength() + store.list().size();
    }

    private void checkFreeSpace(final long freeBytes, final long logLength)
    {
        final long snapshotLength = store.addedLength();
        final boolean isLow = freeBytes != LogStatus.UNKNOWN &&
            lowWater.measure(freeBytes, logLength, growth.greatestLength(retention()), snapshotLength);
        metrics.set(Metric.LOW_WATER, lowWater.mark());
        metrics.alarms().set(AlarmKind.LOW_ROOM, isLow ? (freeBytes >> MIB_SHIFT) + " MiB are free, and it may need " +
            (lowWater.mark() >> MIB_SHIFT) + " MiB soon" + advice(metrics, logLength, retention() != null) : null);
    }

    /** Returns advice on freeing disk space. It is about the named logs or about log 0, whichever uses more space. */
    static String advice(final MemberMetrics metrics, final long logLength, final boolean isTruncating)
    {
        final NamedLogsStatus named = metrics.namedLogs();
        if (named != null && named.bytes() > Math.max(1 << MIB_SHIFT, logLength + metrics.get(Metric.SNAPSHOT_BYTES)))
        {
            return "; named logs take " + (named.bytes() >> MIB_SHIFT) + " MiB: 'synod status' lists the largest. " +
                "Set --retention-max-bytes or --retention-age with 'synod topic alter' or 'synod log alter', except " +
                "on compacted topics; the member's retention options do not apply to them";
        }
        return truncationAdvice(TruncationBlocker.of(metrics.get(Metric.LOG_HOLD)), isTruncating);
    }

    /** Explains why the log is not being truncated, or when it will be. */
    static String truncationAdvice(final TruncationBlocker blocker, final boolean isTruncating)
    {
        if (blocker != TruncationBlocker.NOTHING)
        {
            return "; " + blocker.reason();
        }
        return isTruncating ? "; old log segments are deleted when there is no space for the next one" : "";
    }

    /** The effective retention; null if the log is not being truncated. */
    private RetentionConfig retention()
    {
        final RetentionConfig now = configuredRetention.get();
        final boolean isTruncating = now.isLimited() ||
            hasMachine && metrics.get(Metric.SNAPSHOT_OUTCOME) != SnapshotOutcome.UNSUPPORTED.ordinal();
        return isTruncating && metrics.get(Metric.MISSED_SNAPSHOTS) <= MISSED_SNAPSHOTS_ALLOWED ? now : null;
    }

    private long lastBackupMs()
    {
        try
        {
            return Files.getLastModifiedTime(config.directory().resolve(BACKUP)).toMillis();
        }
        catch (final IOException none)
        {
            return 0;
        }
    }
}
