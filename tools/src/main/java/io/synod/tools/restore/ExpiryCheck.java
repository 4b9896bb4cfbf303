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
import io.synod.topics.compaction.Compaction;

/**
 * Refuses a backup that is older than a log's retention age. Records keep their times, so retention would delete all of
 * them at once. In a newer backup, the oldest records expire as they would have in the old cluster.
 */
final class ExpiryCheck
{
    @Option(names = "--allow-expiry", description = "Restores a backup that is older than a retention age, although " +
        "the members then delete those records.")
    private boolean isAllowed;

    void checkNamedLog(final String name, final LogOptions options, final BackupSummary backup)
    {
        // A compacted partition also has records in its snapshot.
        final long firstSequence = Compaction.isOn(options) ? 1 : backup.firstSequence();
        if (LogCopy.expires(options) && backup.nextSequence() > firstSequence)
        {
            check("the log '" + name + "'", backup, Compaction.chosen(options).retentionAge().orElseThrow(),
                "Add --retain-all");
        }
    }

    void checkMainLog(final RetentionConfig retention, final BackupSummary backup)
    {
        if (retention.ageNs() != RetentionConfig.ALL && backup.nextSequence() > backup.firstSequence())
        {
            check("the main log", backup, Duration.ofNanos(retention.ageNs()),
                "Remove retention.age from the members' options");
        }
    }

    private void check(final String log, final BackupSummary backup, final Duration age, final String remedy)
    {
        final Instant written = Instant.ofEpochMilli(backup.head().writtenMs());
        if (!isAllowed && Duration.between(written, Instant.now()).compareTo(age) > 0)
        {
            throw new ConfigException("not restored: " + log + " has records up to " +
                written.truncatedTo(ChronoUnit.SECONDS) + ", which are past its retention age, so the members would " +
                "delete them all. " + remedy + " to keep them, or accept that with --allow-expiry");
        }
    }
}
