// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.restore;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

import io.synod.LogOptions;
import io.synod.backup.BackupInput;
import io.synod.backup.Restore;
import io.synod.backup.SyntheticBackup;
import io.synod.catalog.Catalog;
import io.synod.catalog.RestoredCatalog;
import io.synod.logs.LogDirectories;
import io.synod.logs.LogPlan;
import io.synod.logs.NamedConfig;
import io.synod.node.NodeSetup;
import io.synod.protocol.MemberSet;
import io.synod.recovery.Resolution;
import io.synod.recovery.copy.Finding;
import io.synod.support.TemporaryFiles;
import io.synod.tools.backup.BackupSet;
import io.synod.tools.backup.StoredBackup;

/**
 * Creates the data directory of one new member from a {@link BackupSet}. Nothing is written until {@link #run()}.
 *
 * @param shortened    the logs to restore only up to an earlier sequence than the backup's last.
 * @param keepsExpired whether to remove the retention limits of logs that have an age limit.
 * @param report       receives what was repaired in a backup without a consistent cut.
 */
record SetRestore(
    StoredBackup from, List<BackupSet.Log> shortened, boolean keepsExpired, NodeSetup setup, Consumer<Finding> report)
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
            final long through = main == null ? 0 : chosen(main).through();
            Restore.restore(through == 0 ? synthesize(synthetic, List.of()) : from.input(main), setup.dataDirectory(),
                setup.journalConfig(), through == 0 ? Restore.ALL : through,
                () -> restoreNamedLogs(synthetic, replicas));
            return replicas.get();
        }
        catch (final UncheckedIOException ex)
        {
            throw ex.getCause();
        }
        finally
        {
            Files.deleteIfExists(synthetic);
        }
    }

    private BackupSet.Log chosen(final BackupSet.Log log)
    {
        return shortened.stream().filter(each -> each.id() == log.id()).findFirst().orElse(log);
    }

    private BackupInput synthesize(final Path synthetic, final List<byte[]> commands) throws IOException
    {
        SyntheticBackup.write(synthetic, from.set().writtenMs(), commands);
        return BackupInput.of(synthetic);
    }

    /** Without a cut, a group may be ahead of its appender, and a target would drop new commands as duplicates. */
    private List<BackedUpCopy> repairedLogs() throws IOException
    {
        final List<BackedUpCopy> copies = new ArrayList<>();
        for (final BackupSet.Log log : from.set().namedLogs())
        {
            copies.add(new BackedUpCopy(from, chosen(log), setup));
        }
        if (from.set().cut() == BackupSet.Cut.NONE)
        {
            final List<Finding> findings = Resolution.resolveAppenders(copies);
            copies.forEach(BackedUpCopy::checkReads);
            findings.forEach(report);
        }
        return copies;
    }

    private void restoreNamedLogs(final Path synthetic, final AtomicInteger replicas) throws IOException
    {
        final long members = setup.members().members();
        final RestoredCatalog catalog = new RestoredCatalog(members);
        final LogDirectories directories = new LogDirectories(setup.dataDirectory());
        for (final BackedUpCopy log : repairedLogs())
        {
            final LogOptions retained =
                keepsExpired && LogCopy.expires(log.options()) ? LogCopy.retainingAll(log.options()) : log.options();
            final LogOptions options = log.withCut(retained);
            final long founders = catalog.add(log.id(), log.name(), options);
            if (MemberSet.contains(founders, setup.memberId()))
            {
                log.restoreTo(directories.of(log.id()));
                directories.write(new LogPlan(log.id(), log.name(), founders, false, options));
                replicas.incrementAndGet();
            }
        }
        Restore.restore(synthesize(synthetic, catalog.commands()), directories.of(Catalog.ID),
            NamedConfig.journal(setup.journalConfig(), setup.limits(), Catalog.ID), Restore.ALL, () -> {});
        directories.write(
            new LogPlan(Catalog.ID, Catalog.NAME, members, false, new Catalog().entry(Catalog.ID).options()));
    }
}
