// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.restore;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import io.synod.NamedLogs;
import io.synod.protocol.ConfigException;
import io.synod.tools.backup.BackupCommand;
import io.synod.tools.backup.BackupSet;
import io.synod.tools.backup.StoredBackup;
import io.synod.tools.cli.Exit;
import io.synod.tools.cli.LogsTool;
import io.synod.tools.cli.Mistakes;

/** The base of the commands that restore a part of a backup into a running cluster. */
@Command(footer = {
    "",
    "Rights: administer, append and read, for the names that start with the new name. After a failure, the command " +
        "can be repeated.",
    "",
    "Exit codes: 0 success; 1 the name is in use, the backup is damaged, or a member cannot restore it; 2 usage " +
        "error, a missing right, or records would expire; 3 the cluster does not respond; 5 the backup is incomplete."
})
abstract class ImportCommand extends LogsTool
{
    @Parameters(index = "0", paramLabel = "BACKUP", description = "A backup with named logs, from 'synod backup'.")
    private Path path;

    @Option(names = "--as", paramLabel = "NAME", description = "The new name. Default: the original name, which " +
        "must have been dropped.")
    private String newName;

    @Option(names = "--retain-all", description = "Removes the limits of retention, which would otherwise delete " +
        "old records from the restored copy.")
    private boolean isAllRetained;

    @Option(names = "--rate", paramLabel = "SIZE", converter = BackupCommand.RateOption.class, description = "Limits " +
        "the bytes uploaded per second, for example 500k or 1g. A number without a unit is MiB. Default: 32m.")
    private long rate = 32L << 20;

    @Option(names = "--allow-incomplete", description = "Accepts a backup whose logs may lack acknowledged commands, " +
        "or have no consistent cut.")
    private boolean isIncompleteAllowed;

    @Mixin
    private ExpiryCheck expiry = new ExpiryCheck();

    /** Selects the logs to restore from the backup, and verifies them. */
    abstract List<LogCopy> select(StoredBackup backup) throws IOException;

    abstract void restore(LogImport steps, List<LogCopy> copies) throws IOException, InterruptedException;

    @Override
    public final int run(final NamedLogs logs) throws InterruptedException
    {
        try
        {
            final StoredBackup backup = StoredBackup.open(path);
            if (backup.set().namedLogs().isEmpty())
            {
                throw new ConfigException(path + " has no named logs: specify the whole directory or stream that " +
                    "'synod backup' wrote. The main log can be restored only into a new cluster, with 'synod restore'");
            }
            final List<LogCopy> copies = select(backup).stream()
                .map(copy -> isAllRetained ? copy.with(LogCopy.retainingAll(copy.options())) : copy).toList();
            copies.forEach(copy -> expiry.checkNamedLog(copy.name(), copy.options(), copy.summary()));
            backup.set().problems().forEach(problem -> printError("warning: in this backup, " + problem));
            // Other logs that are missing do not affect these.
            if (!isIncompleteAllowed && !backup.set().isCompleteExceptForMissing())
            {
                return printError("not restored: " + path + " is incomplete. Use another backup, or add " +
                    "--allow-incomplete", Exit.INCOMPLETE);
            }
            final LogImport steps = new LogImport(this, logs, rate);
            steps.checkDisks(copies);
            restore(steps, copies);
            if (copies.stream().map(LogCopy::options).anyMatch(LogCopy::expires))
            {
                printError(
                    "warning: records keep their times, so retention deletes those that are older than its age " +
                    "limit. To keep them, restore with --retain-all");
            }
            return Exit.OK;
        }
        catch (final IOException ex)
        {
            return printError("not restored: " + Mistakes.describe(ex));
        }
    }

    final String newNameOr(final String original)
    {
        return newName == null ? original : newName;
    }

    final BackupSet.Log find(final StoredBackup backup, final String name)
    {
        final Optional<BackupSet.Missing> missing =
            backup.set().missing().stream().filter(log -> log.name().equals(name)).findFirst();
        return backup.set().namedLogs().stream().filter(log -> log.name().equals(name)).findFirst().orElseThrow(() ->
            new ConfigException(path + " has no log '" + name + "'" + missing.map(log -> ", because it could not be " +
            "copied (" + log.reason() + "): use another backup").orElse(": check the name; for a topic, use " +
            "'synod topic restore'")));
    }
}
