// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.restore;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import io.synod.MachineKind;
import io.synod.StateMachineFault;
import io.synod.backup.BackupDamage;
import io.synod.backup.BackupSummary;
import io.synod.backup.BackupWriter;
import io.synod.backup.Restore;
import io.synod.backup.RestoreMark;
import io.synod.diagnosis.StatusFormat;
import io.synod.journal.StorageFault;
import io.synod.logs.LogDirectories;
import io.synod.protocol.Ballot;
import io.synod.protocol.ConfigException;
import io.synod.recovery.Resolution;
import io.synod.recovery.copy.Finding;
import io.synod.retention.Survivor;
import io.synod.spi.KindProviders;
import io.synod.tools.backup.BackupMessages;
import io.synod.tools.backup.BackupSet;
import io.synod.tools.backup.PartialSet;
import io.synod.tools.cli.Exit;
import io.synod.tools.cli.Mistakes;
import io.synod.tools.cli.ToolCommand;

/** Writes a backup from the surviving members of a cluster that has lost its majority. */
@Command(
    name = "recover",
    customSynopsis = "synod recover [OPTIONS] DIR... [FILE]",
    description = {
        "Writes a backup of all logs from the surviving members after a majority is permanently lost. Resolves open " +
            "transactions, and reports what may be missing. Use 'synod restore' to create a new cluster from it.",
        "The members must be stopped. Their directories are not modified."
    },
    footer = {
        "",
        "Example:",
        "  synod recover --check /var/lib/synod/data",
        "  synod recover /var/lib/synod/data left.synod",
        "",
        "Exit codes: 0 the backup was written; 1 a directory cannot be read, or the disk is full; 2 usage error; 5 " +
            "a backup with named logs was written, but logs are missing or damaged, or the report needs a review."
    })
public final class RecoverCommand extends ToolCommand
{
    private static final String LATER_COMMANDS = "Any later commands that only the lost members had are missing. " +
        "There is no way to tell whether there were any.";

    @Parameters(index = "0", paramLabel = "DIR", description = "The data directory of a survivor.")
    private Path first;

    @Parameters(
        index = "1",
        arity = "0..1",
        paramLabel = "FILE",
        description = "The backup to write. With named logs, it is a directory. It must not exist, unless you add " +
            "--replace.")
    private Path second;

    /** Further arguments. With several survivors, the last one is the output file. */
    @Parameters(index = "2..*", hidden = true)
    private List<Path> others = new ArrayList<>();

    @Option(names = "--check", description = "Only reports what the backup would contain. Omit FILE.")
    private boolean isOnlyChecked;

    @Option(names = "--replace", description = "Replaces an existing FILE once the new one is complete.")
    private boolean isReplacing;

    @Option(names = "--main-only", description = "Writes a single file with the main log, and ignores named logs.")
    private boolean isMainOnly;

    /** The backup to write; null if it was not given. */
    private Path file;

    @Override
    public Integer call()
    {
        final List<Path> paths =
            Stream.concat(Stream.of(first, second).filter(Objects::nonNull), others.stream()).toList();
        final boolean hasFile = paths.size() > 1 && !isDataDirectory(paths.get(paths.size() - 1));
        if (!hasFile && !isOnlyChecked)
        {
            throw new ConfigException("FILE is missing: specify the file to write, or add --check");
        }
        file = hasFile ? paths.get(paths.size() - 1) : null;
        try
        {
            return recover(paths.subList(0, paths.size() - (hasFile ? 1 : 0)));
        }
        catch (final FileAlreadyExistsException existing)
        {
            throw new ConfigException(file + " already exists: choose another file, or add --replace");
        }
        catch (final BackupDamage damage)
        {
            return printError("nothing was written, because a log is damaged: " + damage.getMessage());
        }
        catch (final StorageFault | StateMachineFault | UncheckedIOException fault)
        {
            return printError("nothing was written: " + fault.getMessage());
        }
        catch (final IOException failed)
        {
            return printError("nothing was written: " + Mistakes.describe(failed));
        }
    }

    private static boolean isDataDirectory(final Path path)
    {
        return Files.isDirectory(path.resolve("journal"));
    }

    private int recover(final List<Path> survivors) throws IOException
    {
        checkFile();
        final Path newest = findNewestMainLog(survivors);
        final SurvivingLogs logs = isMainOnly ? null : new SurvivingLogs(survivors);
        if (logs != null && logs.hasNamedLogs())
        {
            return recoverAll(logs);
        }
        if (isMainOnly && !new LogDirectories(survivors.get(0)).ids().isEmpty())
        {
            printError("warning: --main-only leaves out all named logs, topics and partitioned stores");
        }
        return newest == null ? Exit.FINDING : recoverMainLog(newest);
    }

    private void checkFile() throws FileAlreadyExistsException
    {
        if (isOnlyChecked && file != null)
        {
            printError(file + " was not written, because of --check");
        }
        else if (file != null && Files.exists(file) && !isReplacing)
        {
            throw new FileAlreadyExistsException(file.toString());
        }
        else if (file != null && Files.isDirectory(file) && !BackupSet.isSet(file))
        {
            throw new ConfigException(file + " is a directory, and not a backup: choose another file");
        }
    }

    /**
     * Returns the directory with the most recent main log, or null if none can be read. Also checks that the members
     * are stopped, and belong to one cluster.
     */
    private Path findNewestMainLog(final List<Path> survivors) throws IOException
    {
        final Set<List<Long>> clusters = new HashSet<>();
        Path newest = null;
        Survivor.Reach reach = null;
        for (final Path directory : survivors)
        {
            try (Survivor survivor = Survivor.open(directory))
            {
                clusters.add(List.of(survivor.clusterId(), RestoreMark.read(directory).origin()));
                if (reach == null || survivor.reach().isBeyond(reach))
                {
                    newest = directory;
                    reach = survivor.reach();
                }
            }
            catch (final StorageFault fault)
            {
                printError(directory + " cannot be read: " + fault.getMessage());
            }
        }
        if (clusters.size() > 1)
        {
            throw new ConfigException("the directories " + survivors + " belong to different clusters, or one is " +
                "from before a restore: specify only the survivors of one cluster");
        }
        return newest;
    }

    private int recoverMainLog(final Path directory) throws IOException
    {
        try (Survivor survivor = Survivor.open(directory))
        {
            describe(survivor, directory);
            if (isOnlyChecked)
            {
                survivor.checkSnapshot();
            }
            else
            {
                try (BackupWriter writer = BackupWriter.create(file, isReplacing))
                {
                    survivor.copy(writer);
                    announce(BackupMessages.describe(writer.finish()), "");
                }
            }
            return Exit.OK;
        }
    }

    private void describe(final Survivor survivor, final Path directory)
    {
        final long certain = survivor.certainSequence();
        final long unsure = survivor.lastSequence() - certain;
        out().println(directory + ", member " + survivor.memberId() + ", has all commands up to " +
            StatusFormat.number(survivor.lastSequence()) + ".");
        if (unsure > 0)
        {
            out().println("They are known to be decided up to " + StatusFormat.number(certain) + ". The other " +
                StatusFormat.number(unsure) + " may or may not have been acknowledged.");
        }
        if (survivor.isCutShort())
        {
            out().println("The log ends there because the directory is damaged.");
        }
        out().println(LATER_COMMANDS);
        out().println("If several members survive, specify all their directories, or use the one with the highest " +
            "mark. This one has " + Ballot.toString(survivor.chainBallot()) + "/" + survivor.acceptedThrough() + ".");
    }

    private int recoverAll(final SurvivingLogs logs) throws IOException
    {
        logs.readAll();
        logs.copies.values().stream().sorted(Comparator.comparing(SurvivingCopy::name)).forEach(out()::println);
        out().println(LATER_COMMANDS);
        final Map<String, MachineKind> kinds = KindProviders.load();
        final List<Finding> findings = Resolution.resolve(logs.copies.values(), kinds);
        final List<String> report = new ArrayList<>(logs.warnings);
        findings.forEach(finding -> report.add(finding.toString()));
        logs.missing.forEach(log -> out().println(BackupSet.titleOf(log.name()) + " is missing: " + log.reason()));
        report.forEach(out()::println);
        if (findings.isEmpty())
        {
            out().println("no transaction, message or offset had to be resolved");
        }
        if (!isOnlyChecked)
        {
            writeSet(logs, report);
        }
        final long doubts = logs.warnings.size() + findings.stream().filter(each -> each.kind().needsReview()).count();
        return logs.missing.isEmpty() && doubts == 0 ? Exit.OK :
            printError("the recovery is incomplete. Missing logs: " +
            logs.missing.size() + "; other lines of the report to review: " + doubts, Exit.INCOMPLETE);
    }

    private void writeSet(final SurvivingLogs logs, final List<String> report) throws IOException
    {
        final List<BackupSet.Log> written = new ArrayList<>();
        long length = 0;
        try (PartialSet partial = new PartialSet(file.resolveSibling(file.getFileName() + ".part")))
        {
            for (final SurvivingCopy copy : logs.copies.values())
            {
                try (BackupWriter writer = partial.open(copy.id()))
                {
                    final BackupSummary summary = copy.write(writer);
                    written.add(
                        new BackupSet.Log(copy.id(), Restore.ALL, summary.digest(), copy.name(), copy.options()));
                    length += summary.length();
                }
            }
            final BackupSet set =
                new BackupSet(System.currentTimeMillis(), written, BackupSet.Cut.RECOVERED, logs.missing, report);
            partial.finish(set, file, isReplacing);
            announce(set.describe(length), set.isComplete() ? "" : " --allow-incomplete");
        }
    }

    private void announce(final String contents, final String options)
    {
        out().println(file + ": " + contents);
        out().println("Create each member of the new cluster with 'synod restore " + file + options + "'. Stop all " +
            "old members first.");
    }
}
