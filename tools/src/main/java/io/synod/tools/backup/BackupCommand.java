// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.backup;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

import io.synod.backup.BackupOutput;
import io.synod.backup.BackupWriter;
import io.synod.node.ClientConfig;
import io.synod.node.ClusterAdmin;
import io.synod.node.Options;
import io.synod.protocol.ConfigException;
import io.synod.tools.cli.ClientCommand;
import io.synod.tools.cli.Exit;
import io.synod.tools.cli.Mistakes;
import io.synod.tools.cli.StandardOutput;
import io.synod.tools.cli.StopSignal;
import io.synod.tools.cli.TimeOption;

/** Copies the logs of a running cluster into a file, a directory or a stream. */
@Command(
    name = "backup",
    description = {
        "Backs up a running cluster's logs and their snapshots.",
        "The backup contains every command that was acknowledged before it started, and is verified as it is " +
            "written. FILE gets its name only when it is written and synced to disk.",
        "With namedLogs=true, FILE is a directory that holds all logs. If a log is unavailable, the others are still " +
            "backed up, and the exit code is 5.",
        "If FILE is -, the backup goes to standard output and messages go to standard error. Unless the exit code is " +
            "0, the output is incomplete and 'synod restore' rejects it."
    },
    footer = {
        "",
        "Example:",
        "  M=0=127.0.0.1:20110,1=127.0.0.1:20120,2=127.0.0.1:20130",
        "  synod backup --members $M monday.synod",
        "  synod backup --members $M --keep 14 /var/backups/synod",
        "  synod backup --members $M - | gzip > monday.synod.gz",
        "Use 'synod restore' to create a new cluster from a backup.",
        "",
        "Exit codes: 0 the backup was written; 1 no member could supply it, or the disk is full; 2 usage error; 3 no " +
            "member responds; 5 the backup was written, but is incomplete: it lacks logs or a consistent cut, or " +
            "a log had no leader."
    })
public final class BackupCommand extends ClientCommand
{
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final String STANDARD_OUTPUT = "-";

    /** How long the reader of standard output may stall. Some programs that upload a backup retry for minutes. */
    private static final long READER_TIMEOUT_NS = TimeUnit.MINUTES.toNanos(5);

    private static final long MIN_RATE = 1L << 16;
    private static final long MAX_RATE = 1L << 40;

    /** Parses a rate in bytes per second. */
    public static final class RateOption implements ITypeConverter<Long>
    {
        @Override
        public Long convert(final String text)
        {
            final String size = text.replaceFirst("/s$", "");
            try
            {
                final long rate = Options.size("rate", size.matches("[0-9]+") ? size + "m" : size);
                if (rate >= MIN_RATE && rate <= MAX_RATE)
                {
                    return rate;
                }
            }
            catch (final ConfigException ex)
            {
                throw new TypeConversionException(ex.getMessage());
            }
            throw new TypeConversionException("rate=" + text + " must be from 64k to 1024g per second");
        }
    }

    /**
     * The destination of a backup.
     *
     * @param folder the directory of timestamped backups, or null without {@code --keep}.
     * @param series the backups that this one replaces; null without {@code --keep}, or until the cluster is known.
     * @param single the writer for a backup of only the main log.
     * @param pipe   standard output; null if the backup goes to a file.
     */
    private record Destination(
        BackupFolder folder, BackupSeries series, Path target, BackupWriter single, BackupOutput pipe)
    {
        Destination in(final BackupSeries known)
        {
            return new Destination(folder, known, folder.fileOf(Instant.now(), known), single, pipe);
        }

        /** An incomplete backup must neither replace another, nor count as one of those to keep. */
        Path nameIfIncomplete()
        {
            return folder != null || Files.exists(target) ? BackupFolder.incomplete(target) : target;
        }
    }

    @Parameters(
        paramLabel = "FILE",
        description = "The file to write. It must not exist, unless you add --replace. Use - for standard output.")
    private Path file;

    @Option(
        names = "--replace",
        description = "Replaces an existing FILE once the new one is complete. An incomplete backup becomes " +
            "FILE.incomplete instead.")
    private boolean isReplacing;

    @Option(
        names = "--log",
        paramLabel = "NAME",
        description = "Backs up only this named log, or this topic or partitioned store. Can be repeated.")
    private List<String> names = new ArrayList<>();

    @Option(names = "--main-only", description = "Leaves out the named logs, and writes a single file.")
    private boolean isMainOnly;

    @Option(
        names = "--keep",
        paramLabel = "N",
        description = "Treats FILE as a directory and writes a timestamped backup into it. Afterwards, deletes all " +
            "but the N newest backups of the same cluster and the same selection of logs. Incomplete backups never " +
            "displace complete ones.")
    private Integer kept;

    @Option(
        names = "--from",
        paramLabel = "ID",
        description = "The member to copy from. Named logs that it cannot supply come from other members. Default: a " +
            "follower of each log, then the next member if that fails.")
    private Integer memberId;

    @Option(
        names = "--rate",
        paramLabel = "SIZE",
        converter = RateOption.class,
        description = "Limits the bytes copied per second, to protect client latency, for example 500k or 1g. " +
            "Default: 32m.")
    private long rate = 32L << 20;

    @Option(
        names = "--timeout",
        paramLabel = "TIME",
        converter = TimeOption.class,
        description = "How long to wait for a leader, for example 500ms. After that, a log is copied from any " +
            "replica that responds. Default: 10s.")
    private long timeoutNs = TimeUnit.SECONDS.toNanos(10);

    @Override
    public Integer call() throws InterruptedException
    {
        final ClientConfig config = config();
        final BackupFolder folder = kept == null ? null : new BackupFolder(file, config.clusterName(), kept);
        checkOptions();
        // If the backup turns out to be a directory, the single-file writer writes nothing. It serves only to lock out
        // other backups to the same target.
        try (StopSignal stop = new StopSignal();
            BackupOutput pipe = isPiped() ?
                new PipedBackup(new FileOutputStream(FileDescriptor.out), StandardOutput::sync, READER_TIMEOUT_NS) :
                null;
            BackupWriter single = isPiped() ? new BackupWriter(nameOf(file), pipe) :
                folder == null ? BackupWriter.create(file, isReplacing) : folder.create())
        {
            return backUp(config, new Destination(folder, null, file, single, pipe), stop);
        }
        catch (final FileAlreadyExistsException existing)
        {
            throw new ConfigException(folder == null ? file + " already exists: choose another file, or add --replace" :
                existing.getFile() + " already exists: take at most one backup per second");
        }
        catch (final IOException notWritten)
        {
            return printError(
                (folder == null ? nameOf(file) : "the backup") + " was not written: " + Mistakes.describe(notWritten));
        }
    }

    private int backUp(final ClientConfig config, final Destination to, final StopSignal stop)
        throws IOException, InterruptedException
    {
        final List<ClusterAdmin.Answer> answers;
        final ClientConfig current;
        try (ClusterAdmin admin = config.connectAdmin())
        {
            answers = awaitMembers(admin, stop);
            current = admin.config();
        }
        if (answers.isEmpty())
        {
            return unreachable("no member of " + config.members() + " responds; run 'synod doctor' to find the cause");
        }
        if (memberId != null && !current.members().contains(memberId))
        {
            throw new ConfigException("--from=" + memberId + " must be the id of one of " + current.members());
        }
        if (memberId != null && answers.stream().noneMatch(answer -> answer.address().memberId() == memberId))
        {
            throw new IOException("member " + memberId + " does not respond; run 'synod doctor' to find the cause");
        }
        // The number of logs in a status may be stale, so check only whether named logs are enabled.
        final boolean isSet = !names.isEmpty() ||
            (!isMainOnly && answers.stream().anyMatch(answer -> answer.status().namedLogs != null));
        try (ClusterBackup backup = new ClusterBackup(current,
            new ClusterBackup.Settings(isSet, names, memberId, rate, timeoutNs), this::printError, stop::isRequested))
        {
            final Destination named = to.folder == null ? to : to.in(backup.series());
            if (isSet)
            {
                return isPiped() ? writeStream(backup, named) : writeDirectory(backup, named);
            }
            return writeFile(backup, named);
        }
    }

    private int writeFile(final ClusterBackup backup, final Destination to) throws IOException, InterruptedException
    {
        final Path ifIncomplete = to.nameIfIncomplete();
        final BackupSet set = backup.copyTo(id ->
        {
            to.single.rename(backup.mayBeStale() ? ifIncomplete : to.target);
            return to.single;
        });
        return report(backup, set, BackupMessages.describe(backup.mainSummary()), to,
            set.isComplete() ? to.target : ifIncomplete);
    }

    private int writeStream(final ClusterBackup backup, final Destination to) throws IOException, InterruptedException
    {
        final StreamedSet stream = new StreamedSet(nameOf(to.target), to.pipe);
        final BackupSet set = backup.copyTo(stream);
        stream.finish(set);
        return report(backup, set, set.describe(backup.length()), to, to.target);
    }

    private int writeDirectory(final ClusterBackup backup, final Destination to)
        throws IOException, InterruptedException
    {
        final Path partial = to.folder == null ? Path.of(to.target + ".partial") : to.folder.partialSet();
        try (PartialSet directory = new PartialSet(partial))
        {
            final BackupSet set = backup.copyTo(directory);
            final Path written = set.isComplete() ? to.target : to.nameIfIncomplete();
            directory.finish(set, written, isReplacing);
            return report(backup, set, set.describe(backup.length()), to, written);
        }
    }

    private int report(
        final ClusterBackup backup, final BackupSet set, final String contents, final Destination to,
        final Path written)
    {
        (isPiped() ? commandLine().getErr() : out()).println(nameOf(written) + ": " + contents);
        BackupMessages.gapsIn(set).forEach(gap -> printError("warning: in this backup, " + gap.problem()));
        if (set.isComplete())
        {
            backup.confirm();
            return to.folder == null ? Exit.OK : removeOld(backup, to, written);
        }
        set.problems().stream().filter(line -> !set.warnings().contains(line)).forEach(this::printError);
        if (to.folder != null)
        {
            removeOld(backup, to, written);
        }
        return printError(nameOf(written) + " is incomplete: run 'synod doctor' to find the cause, and take another " +
            "backup", Exit.INCOMPLETE);
    }

    private void checkOptions()
    {
        if (!names.isEmpty() && isMainOnly)
        {
            throw new ConfigException("--log cannot be combined with --main-only");
        }
        if (kept != null && kept < 1)
        {
            throw new ConfigException("--keep=" + kept + " must be at least 1");
        }
        if (kept != null && !Files.isDirectory(file))
        {
            throw new ConfigException("with --keep, " + file + " must be a directory that exists");
        }
        if (kept == null && Files.isDirectory(file) && !BackupSet.isSet(file))
        {
            throw new ConfigException(file + " is a directory: name a file in it, or add --keep");
        }
        if (isPiped() && StandardOutput.isTerminal())
        {
            throw new ConfigException("standard output is a terminal: redirect it with '> FILE', or pipe it to " +
                "another program");
        }
    }

    private boolean isPiped()
    {
        return kept == null && STANDARD_OUTPUT.equals(file.toString());
    }

    private String nameOf(final Path target)
    {
        return isPiped() ? "standard output" : target.toString();
    }

    /** Returns the members that respond. Waits for any member, or for the one that {@code --from} names. */
    private List<ClusterAdmin.Answer> awaitMembers(final ClusterAdmin admin, final StopSignal stop)
        throws InterruptedException
    {
        final long deadlineNs = System.nanoTime() + timeoutNs;
        List<ClusterAdmin.Answer> answering = List.of();
        while (!isEnough(answering, admin.config()) && System.nanoTime() - deadlineNs < 0 && !stop.isRequested())
        {
            answering = admin.status(SECOND).stream().filter(answer -> answer.status() != null).toList();
        }
        return answering;
    }

    private boolean isEnough(final List<ClusterAdmin.Answer> answering, final ClientConfig current)
    {
        return answering.stream().anyMatch(answer ->
            memberId == null || answer.address().memberId() == memberId || !current.members().contains(memberId));
    }

    private int removeOld(final ClusterBackup backup, final Destination to, final Path newest)
    {
        if (to.series.formation() == 0 || !backup.series().equals(to.series))
        {
            return printError("older backups were not deleted, because the members have not confirmed that they " +
                "belong to the same cluster as before the backup: run 'synod doctor', and take another backup");
        }
        try
        {
            to.folder.removeOld(newest, to.series);
            final int others = to.folder.countOthers(to.series);
            if (others > 0)
            {
                out().println("Backups that may be of another cluster or of other logs, which this command never " +
                    "deletes: " + others);
            }
            return Exit.OK;
        }
        catch (final IOException notRemoved)
        {
            return printError("older backups were not deleted: " + Mistakes.describe(notRemoved));
        }
    }
}
