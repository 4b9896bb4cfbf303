// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.restore;

import java.io.IOException;

import io.synod.LogOptions;
import io.synod.NamedLogs;
import io.synod.backup.BackupInput;
import io.synod.backup.BackupSummary;
import io.synod.backup.Restore;
import io.synod.catalog.ImportSource;
import io.synod.client.catalog.LogNames;
import io.synod.messaging.Messaging;
import io.synod.messaging.TargetCopies;
import io.synod.protocol.ConfigException;
import io.synod.spi.Seal;
import io.synod.support.RetentionSize;
import io.synod.tools.backup.BackupSet;
import io.synod.tools.backup.BatchBoundaries;
import io.synod.tools.backup.StoredBackup;
import io.synod.topics.compaction.Compaction;
import io.synod.topics.format.TopicLogs;

/**
 * A verified log in a backup, with the name and options under which it is to be restored into a running cluster.
 *
 * @param through the last command to restore; 0 for none.
 */
record LogCopy(String name, LogOptions options, BackupInput input, BackupSummary summary, long through)
{
    private static final int MAX_NAME_LENGTH = NamedLogs.MAX_NAME_LENGTH - ImportSource.SUFFIX.length();

    /**
     * Selects a log for restoring. Checks that the new name is valid, that the restored log can safely run next to the
     * original, and that its backup is intact.
     */
    static LogCopy of(final StoredBackup backup, final BackupSet.Log log, final String name) throws IOException
    {
        if (LogNames.check(name).length() > MAX_NAME_LENGTH)
        {
            throw new ConfigException(
                "the name of a restored log can have at most " + MAX_NAME_LENGTH + " characters: use a shorter --as");
        }
        if (Messaging.hasOutbox(log.options()))
        {
            throw new ConfigException("the log '" + log.name() + "' exchanges messages with other logs, as " +
                "partitioned stores and atomic appenders do, so a copy would send them to the live logs: restore the " +
                "backup into a separate cluster with 'synod restore', and read the data there");
        }
        final BackupSummary summary = backup.verify(log);
        final LogOptions options =
            Seal.off(name.equals(log.name()) ? log.options() : TargetCopies.detached(log.options()));
        return new LogCopy(name, options, backup.input(log), summary, Math.min(log.through(), summary.lastSequence()));
    }

    /** Returns a copy that is restored only up to {@code sequence}, unless that is {@link Restore#ALL}. */
    LogCopy endingAt(final long sequence) throws IOException
    {
        if (sequence == Restore.ALL)
        {
            return this;
        }
        if (sequence < summary.lowestThrough() || sequence > through)
        {
            throw new ConfigException(through == 0 ? "--through cannot be used, because this log has no commands" :
                "--through " + sequence + " must be from " + summary.lowestThrough() + " to " + through +
                ": this backup can be restored only up to a command in that range");
        }
        BatchBoundaries.check(input, options, sequence, "--through " + sequence);
        return new LogCopy(name, options, input, summary, sequence);
    }

    LogCopy with(final LogOptions newOptions)
    {
        return new LogCopy(name, newOptions, input, summary, through);
    }

    /** Whether retention may delete restored commands even if nothing is appended. */
    static boolean expires(final LogOptions options)
    {
        return Compaction.chosen(options).retentionAge().isPresent() && !containsGroups(options);
    }

    /**
     * Removes the retention limits. A log that stores consumer groups keeps them, as old offsets are of no use. A
     * compacted partition still loses its replaced records.
     */
    static LogOptions retainingAll(final LogOptions options)
    {
        final LogOptions unlimited =
            Compaction.chosen(options).withoutRetentionAge().withoutRetentionMaxBytes().withoutRetentionBytes();
        if (Compaction.isOn(options))
        {
            return Compaction.stored(unlimited);
        }
        return containsGroups(options) ? options :
            options.machine().isPresent() ? unlimited.withRetentionBytes(RetentionSize.EVERYTHING) : unlimited;
    }

    private static boolean containsGroups(final LogOptions options)
    {
        return options.machine().filter(TopicLogs.GROUPS_KIND::equals).isPresent();
    }
}
