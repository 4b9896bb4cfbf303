// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.restore;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

import io.synod.LogOptions;
import io.synod.backup.BackupInput;
import io.synod.backup.Restore;
import io.synod.backup.SyntheticBackup;
import io.synod.catalog.Catalog;
import io.synod.catalog.RestoredCatalog;
import io.synod.logs.LogDirectories;
import io.synod.logs.LogPlan;
import io.synod.logs.NamedConfig;
import io.synod.node.NodeConfig;
import io.synod.protocol.MemberSet;
import io.synod.spi.PartitionMarks;
import io.synod.support.TemporaryFiles;
import io.synod.tools.backup.BackupSet;
import io.synod.tools.backup.StoredBackup;
import io.synod.topics.format.TopicLogs;

/**
 * Creates the data directory of one new member from a {@link BackupSet}. Nothing is written until {@link #run()}.
 *
 * @param shortened    the logs to restore only up to an earlier sequence than the backup's last.
 * @param keepsExpired whether to remove the retention limits of logs that have an age limit.
 */
record SetRestore(StoredBackup from, List<BackupSet.Log> shortened, boolean keepsExpired, NodeConfig config)
{
    /** Verifies the whole set, and then restores it. Returns how many named logs have a replica on this member. */
    int run() throws IOException
    {
        from.verify();
        final AtomicInteger replicas = new AtomicInteger();
        // This file contains one generated backup at a time, for an empty log or for the catalog.
        final Path synthetic = Files.createTempFile(TemporaryFiles.directory(), "synod-", ".synod");
        try
        {
            // Restore the main log even if it is empty, so that members restored from different backups refuse to form
            // a cluster.
            final BackupSet.Log main = from.set().hasMainLog() ? from.set().logs().get(0) : null;
            final long through = main == null ? 0 : endOf(main);
            Restore.restore(through == 0 ? synthesize(synthetic, List.of()) : from.input(main), config.dataDirectory(),
                config.journalConfig(), through == 0 ? Restore.ALL : through,
                () -> restoreNamedLogs(synthetic, replicas));
            return replicas.get();
        }
        finally
        {
            Files.deleteIfExists(synthetic);
        }
    }

    private long endOf(final BackupSet.Log log)
    {
        return shortened.stream().filter(each -> each.id() == log.id()).findFirst().orElse(log).through();
    }

    /** Marks where a topic's partition ends. Only the log's own backup knows that, unless the log is shortened. */
    private LogOptions withCut(final BackupSet.Log log, final LogOptions options) throws IOException
    {
        if (TopicLogs.partitionsOf(log.info()) == 0)
        {
            return options;
        }
        final long last = endOf(log) == 0 ? 0 : Math.min(endOf(log), from.verify(log).lastSequence());
        return new PartitionMarks(log.name(), options).withCut(last);
    }

    private BackupInput synthesize(final Path synthetic, final List<byte[]> commands) throws IOException
    {
        SyntheticBackup.write(synthetic, from.set().writtenMs(), commands);
        return BackupInput.of(synthetic);
    }

    private void restoreNamedLogs(final Path synthetic, final AtomicInteger replicas) throws IOException
    {
        final long members = config.members().members();
        final RestoredCatalog catalog = new RestoredCatalog(members);
        for (final BackupSet.Log log : from.set().namedLogs())
        {
            final LogOptions retained =
                keepsExpired && LogCopy.expires(log.options()) ? LogCopy.retainingAll(log.options()) : log.options();
            final LogOptions options = withCut(log, retained);
            final long founders = catalog.add(log.id(), log.name(), options);
            final LogPlan plan = new LogPlan(log.id(), log.name(), founders, false, options);
            if (MemberSet.contains(founders, config.memberId()))
            {
                final boolean isEmpty = endOf(log) == 0;
                restoreReplica(isEmpty ? synthesize(synthetic, List.of()) : from.input(log), plan,
                    isEmpty ? Restore.ALL : endOf(log));
                replicas.incrementAndGet();
            }
        }
        restoreReplica(synthesize(synthetic, catalog.commands()),
            new LogPlan(Catalog.ID, Catalog.NAME, members, false, new Catalog().entry(Catalog.ID).options()),
            Restore.ALL);
    }

    private void restoreReplica(final BackupInput file, final LogPlan plan, final long through) throws IOException
    {
        final LogDirectories directories = new LogDirectories(config.dataDirectory());
        Restore.restore(file, directories.of(plan.id()),
            NamedConfig.journal(config.journalConfig(), config.limits(), plan.id()), through, () -> {});
        directories.write(plan);
    }
}
