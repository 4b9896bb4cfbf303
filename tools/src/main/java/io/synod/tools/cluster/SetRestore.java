// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import io.synod.LogOptions;
import io.synod.backup.Restore;
import io.synod.backup.SyntheticBackup;
import io.synod.catalog.Catalog;
import io.synod.catalog.RestoredCatalog;
import io.synod.logs.LogDirectories;
import io.synod.logs.LogPlan;
import io.synod.logs.NamedConfig;
import io.synod.node.NodeConfig;
import io.synod.protocol.MemberSet;

/** Creates the data directory of one new member from a {@link BackupSet}. */
final class SetRestore
{
    private final Path from;
    private final BackupSet set;
    private final NodeConfig config;
    private final LogDirectories directories;
    private final Path synthetic;
    private int replicas;

    private SetRestore(final Path from, final BackupSet set, final NodeConfig config, final Path synthetic)
    {
        this.from = from;
        this.set = set;
        this.config = config;
        this.synthetic = synthetic;
        directories = new LogDirectories(config.dataDirectory());
    }

    /** Verifies the whole set before it writes anything. Returns the number of named logs that this member hosts. */
    static int restore(final Path from, final NodeConfig config) throws IOException
    {
        final BackupSet set = BackupSet.read(from);
        StoredBackup.open(from).verify();
        final Path synthetic = Files.createTempFile("synod-", ".synod");
        try
        {
            final SetRestore restore = new SetRestore(from, set, config, synthetic);
            // Even an empty log 0 is restored: members then refuse to form a cluster from different backups.
            final long through = set.hasMainLog() ? set.logs().get(0).through() : 0;
            Restore.restore(through == 0 ? restore.synthesize(List.of()) : BackupSet.fileOf(from, 0),
                config.dataDirectory(), config.journalConfig(), through == 0 ? Restore.ALL : through,
                restore::restoreNamedLogs);
            return restore.replicas;
        }
        finally
        {
            Files.deleteIfExists(synthetic);
        }
    }

    private Path synthesize(final List<byte[]> commands) throws IOException
    {
        SyntheticBackup.write(synthetic, set.writtenMs(), commands);
        return synthetic;
    }

    private void restoreNamedLogs() throws IOException
    {
        final long members = config.members().members();
        final RestoredCatalog catalog = new RestoredCatalog(members);
        for (final BackupSet.Log log : set.namedLogs())
        {
            final long founders = catalog.add(log.id(), log.name(), log.options());
            final LogPlan plan = new LogPlan(log.id(), log.name(), founders, false, log.options());
            if (MemberSet.contains(founders, config.memberId()))
            {
                final boolean isEmpty = log.through() == 0;
                restoreReplica(isEmpty ? synthesize(List.of()) : BackupSet.fileOf(from, log.id()), plan,
                    isEmpty ? Restore.ALL : log.through());
                replicas++;
            }
        }
        restoreReplica(synthesize(catalog.commands()),
            new LogPlan(Catalog.ID, Catalog.NAME, members, false, LogOptions.defaults()), Restore.ALL);
    }

    private void restoreReplica(final Path file, final LogPlan plan, final long through) throws IOException
    {
        Restore.restore(file, directories.of(plan.id()),
            NamedConfig.journal(config.journalConfig(), config.limits(), plan.id()), through);
        directories.write(plan);
    }
}
