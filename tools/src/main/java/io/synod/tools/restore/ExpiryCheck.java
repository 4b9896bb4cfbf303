// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.restore;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

import picocli.CommandLine.Option;

import io.synod.LogOptions;
import io.synod.backup.BackupSummary;
import io.synod.protocol.ConfigException;
import io.synod.retention.RetentionConfig;
import io.synod.snapshot.SnapshotInfo;
import io.synod.topics.compaction.Compaction;

/** Refuses to restore records that retention would delete at once, because they keep their times. */
final class ExpiryCheck
{
    @Option(names = "--allow-expiry", description = "Restores records that are past their retention age, although " +
        "the members then delete them.")
    private boolean isAllowed;

    void checkNamedLog(final String name, final LogOptions options, final BackupSummary backup)
    {
        if (LogCopy.expires(options))
        {
            // A compacted partition also has records in its snapshot, none of which is newer than that.
            final SnapshotInfo snapshot = Compaction.isOn(options) ? backup.head().snapshot() : null;
            check("the log '" + name + "'",
                snapshot == null ? backup.firstTimeNs() : Math.min(backup.firstTimeNs(), snapshot.head().timeNs()),
                Compaction.chosen(options).retentionAge().orElseThrow(), "Add --retain-all");
        }
    }

    void checkMainLog(final RetentionConfig retention, final BackupSummary backup)
    {
        if (retention.ageNs() != RetentionConfig.ALL)
        {
            check("the main log", backup.firstTimeNs(), Duration.ofNanos(retention.ageNs()),
                "Remove retention.age from the members' options");
        }
    }

    private void check(final String log, final long oldestNs, final Duration age, final String remedy)
    {
        final Instant oldest = Instant.EPOCH.plusNanos(oldestNs);
        if (!isAllowed && Duration.between(oldest, Instant.now()).compareTo(age) > 0)
        {
            throw new ConfigException("not restored: " + log + " has records from " +
                oldest.truncatedTo(ChronoUnit.SECONDS) + ", which are past its retention age, so the members would " +
                "delete them at once. " + remedy + " to keep them, or accept that with --allow-expiry");
        }
    }
}
