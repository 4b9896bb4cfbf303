// SPDX-License-Identifier: Apache-2.0
package io.synod.diagnosis;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

import io.synod.transport.client.AlarmKind;
import io.synod.transport.client.LogStatus;
import io.synod.transport.client.MemberStatus;

/** Finds out whether the logs of a member will fill its disk. */
final class LogDiagnosis
{
    /**
     * A disk is reported if it will be full within this time. The warning comes early enough for the fix to wait until
     * the next day.
     */
    static final long SOON_SECONDS = TimeUnit.HOURS.toSeconds(12);

    /**
     * How many missed snapshots are reported as a problem. Two are tolerated: one may fail, and the next may be late
     * because the log grows fast.
     */
    static final int MISSED_SNAPSHOTS_LIMIT = 3;

    private LogDiagnosis()
    {
    }

    /** Adds the findings. The log status is null if the member reports none. */
    static void diagnose(final String who, final LogStatus log, final List<Symptom> symptoms)
    {
        if (log == null)
        {
            return;
        }
        if (log.secondsUntilFull() < SOON_SECONDS)
        {
            symptoms.add(new Symptom(
                "the disk of " + who + " will be full in " + StatusFormat.duration(log.secondsUntilFull()),
                StatusFormat.bytes(log.freeBytes()) + " are free, and its log grows by " +
                    StatusFormat.bytes(log.growth()) + " per second; when the disk is full, it rejects new entries",
                "free disk space; to have the log truncated, set retention.bytes or implement snapshots in the state " +
                    "machine"));
        }
        if (log.missedSnapshots() >= MISSED_SNAPSHOTS_LIMIT)
        {
            symptoms.add(new Symptom(
                who + " takes no snapshots: " + log.missedSnapshots() + " were due since the last one succeeded",
                "its log is not truncated, and grows until the disk is full",
                remedy(log)));
        }
    }

    /** Names the largest named logs, if they have filled the disk or will soon. */
    static void checkNamedLogs(final String who, final MemberStatus status, final List<Symptom> symptoms)
    {
        final LogStatus log = status.log;
        if (log == null || status.namedLogs == null)
        {
            return;
        }
        final long growth = status.placement.growth();
        final long seconds = LogStatus.secondsUntilFull(log.freeBytes(), growth + Math.max(0, log.growth()));
        final boolean isLow = status.alarms.stream()
            .anyMatch(alarm -> alarm.kind() == AlarmKind.DISK_FULL || alarm.kind() == AlarmKind.LOW_ROOM);
        final boolean isFilled = isLow && status.namedLogs.bytes() > log.journalBytes() + log.snapshotBytes();
        if (isFilled || (growth > 0 && seconds < SOON_SECONDS))
        {
            final String found = "named logs take " + StatusFormat.bytes(status.namedLogs.bytes()) + " on " + who +
                (isFilled ? "" : ", and its disk will be full in " + StatusFormat.duration(seconds));
            final String largest = status.placement.largest().stream()
                .map(size -> StatusFormat.nameOf(size) + " (" + StatusFormat.bytes(size.bytes()) + ")")
                .collect(Collectors.joining(", "));
            symptoms.add(new Symptom(found + (largest.isEmpty() ? "" : "; the largest: " + largest),
                "all logs of a member share its disk, and its retention options apply only to the main log",
                "unless a topic is compacted, run 'synod topic alter NAME --retention-max-bytes SIZE', which caps " +
                    "each partition, or set --retention-age; 'synod log alter' does the same for a log. Neither " +
                    "needs a restart. A compacted topic needs more disk space instead", found));
        }
    }

    private static String remedy(final LogStatus log)
    {
        return switch (log.snapshotOutcome())
        {
            case UNSUPPORTED -> "its state machine does not support snapshots: implement snapshot and restore, " +
                "with a trial restore, or unset retention.bytes and retention.age";
            case DISK_FULL -> "its disk has no space for a snapshot: free space on the disk of its data directory";
            case FAILED -> "the last snapshot failed: 'synod status --dir DIR' on its machine shows the error";
            default -> "no snapshot finished in time: make the state machine's snapshots faster, or raise " +
                "retention.snapshotInterval";
        };
    }
}
