// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.cluster;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;

import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

import io.synod.LogOptions;
import io.synod.backup.BackupSummary;
import io.synod.backup.BackupWriter;
import io.synod.client.aeron.BackupClient;
import io.synod.client.aeron.ClientConnection;
import io.synod.diagnosis.StatusWords;
import io.synod.node.ClientConfig;
import io.synod.node.ClusterAdmin;
import io.synod.node.Options;
import io.synod.node.SynodClient;
import io.synod.protocol.ConfigException;
import io.synod.topics.TopicGap;
import io.synod.topics.format.TopicParts;
import io.synod.transport.client.MemberStatus;
import io.synod.transport.keys.KeyFile;
import io.synod.transport.keys.Party.Right;

/** Copies the log of a running cluster into a file. */
@Command(
    name = "backup",
    description = {
        "Backs up a running cluster's log and latest snapshot to a file.",
        "The backup contains every command that was acknowledged before it started, and is verified as it is " +
            "written. The file is named FILE.new until it is complete and synced to disk.",
        "With namedLogs=true, FILE is a directory that holds all logs.",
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
            "member responds."
    })
public final class BackupCommand extends ToolCommand implements Callable<Integer>
{
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final String STANDARD_OUTPUT = "-";

    /** Some programs that send a backup elsewhere try for minutes before they read on. */
    private static final long PATIENCE_NS = TimeUnit.MINUTES.toNanos(5);

    private static final long MIN_RATE = 1L << 16;
    private static final long MAX_RATE = 1L << 40;

    /** A member may be asked again, because its log was truncated just when it began, or it was busy. */
    private static final int ROUNDS = 2;

    /** Reads how much may be copied in a second. */
    static final class RateOption implements ITypeConverter<Long>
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

    @Mixin
    private ClusterOptions cluster = new ClusterOptions();

    @Parameters(
        paramLabel = "FILE",
        description = "The file to write. It must not exist, unless you add --replace. Use - for standard output.")
    private Path file;

    @Option(names = "--replace", description = "Replaces an existing FILE once the new one is complete.")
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
            "but the N newest backups with this cluster name.")
    private Integer kept;

    @Option(
        names = "--from",
        paramLabel = "ID",
        description = "The member to back up. Default: a follower, then the next member if that fails.")
    private Integer memberId;

    @Option(
        names = "--rate",
        paramLabel = "SIZE",
        converter = RateOption.class,
        description = "Limits the bytes copied per second, to protect client latency, for example 500k or 1g. A " +
            "number without a unit is MiB. Default: 32m.")
    private long rate = 32L << 20;

    @Option(
        names = "--timeout",
        paramLabel = "TIME",
        converter = TimeOption.Seconds.class,
        description = "How long to wait for a leader, for example 500ms. After that, any member that responds is " +
            "backed up. A number without a unit is seconds. Default: 10s.")
    private long timeoutNs = TimeUnit.SECONDS.toNanos(10);

    @Override
    public Integer call() throws InterruptedException
    {
        final ClientConfig config = cluster.toConfig();
        final BackupFolder folder = kept == null ? null : new BackupFolder(file, config.clusterName(), kept);
        final Path target = folder == null ? file : folder.fileOf(Instant.now());
        refuseMistakes();
        try (StopSignal stop = new StopSignal(); BackupWriter writer = open(folder, target))
        {
            final Path partial = folder == null ? Path.of(target + ".partial") : folder.partialSet();
            final int exitCode = names.isEmpty() ? backUpAll(config, writer, target, partial, stop) :
                backUpSet(config, target, partial, stop);
            if (exitCode != Exit.OK)
            {
                return exitCode;
            }
        }
        catch (final FileAlreadyExistsException existing)
        {
            throw new ConfigException(target + " already exists: choose another file, or add --replace");
        }
        catch (final IOException notWritten)
        {
            return complain(nameOf(target) + " was not written: " + BackupWords.reasonOf(notWritten));
        }
        return folder == null ? Exit.OK : removeOld(folder, target);
    }

    private int backUpAll(
        final ClientConfig config,
        final BackupWriter writer,
        final Path target,
        final Path partial,
        final StopSignal stop) throws IOException, InterruptedException
    {
        final List<ClusterAdmin.Answer> answers;
        final ClientConfig present;
        try (ClusterAdmin admin = ClusterAdmin.connect(config))
        {
            answers = ask(admin, stop);
            present = admin.config();
        }
        if (answers.isEmpty())
        {
            return complain(Silence.probe(config).causeOr(
                "no member of " + config.members() + " responds; run 'synod doctor' to find the cause"),
                Exit.UNREACHABLE);
        }
        if (memberId != null && !present.members().contains(memberId))
        {
            throw new ConfigException("--from=" + memberId + " must be the id of one of " + present.members());
        }
        // The number of logs in a status may be out of date, so only the option counts.
        if (!isMainOnly && answers.stream().anyMatch(answer -> answer.status().namedLogs != null))
        {
            if (isPiped())
            {
                throw new ConfigException("named logs cannot go to standard output: name a FILE, or add --main-only");
            }
            return backUpSet(present, target, partial, stop);
        }
        if (!copy(present, answers, writer, stop))
        {
            return Exit.FINDING;
        }
        finish(writer);
        return Exit.OK;
    }

    /** Writes a directory. The writer of the single file stays empty, and its lock keeps a second backup away. */
    private int backUpSet(final ClientConfig config, final Path target, final Path partial, final StopSignal stop)
        throws IOException, InterruptedException
    {
        final long writtenMs = System.currentTimeMillis();
        try (SynodClient client = SynodClient.connect(config);
            PartialSet set = new PartialSet(target, partial, isReplacing))
        {
            final NamedLogsBackup named = new NamedLogsBackup(client, rate, timeoutNs, stop::isAsked);
            named.prepare(names);
            final List<BackupSet.Log> logs = new ArrayList<>();
            if (names.isEmpty())
            {
                try (BackupWriter main = BackupWriter.create(BackupSet.fileOf(set.directory(), 0), false))
                {
                    // The statuses must be newer than the cut.
                    if (!copy(config, ask(client.admin(), stop), main, stop))
                    {
                        return Exit.FINDING;
                    }
                    logs.add(named.onCopied(0, "(main)", LogOptions.defaults(), main.finish()));
                }
            }
            logs.addAll(named.copy(set.directory()));
            final BackupSet whole = new BackupSet(writtenMs, logs);
            set.finish(whole);
            out().println(target + ": " + whole.describe(named.length()));
            out().flush();
            TopicParts.allIn(named.logs()).stream().filter(parts -> !parts.missing().isEmpty()).forEach(parts ->
                complain("warning: in this backup, " + new TopicGap(parts.names().topic(), parts.missing()).problem()));
            if (memberId != null)
            {
                complain("--from applied only to the main log: each named log was copied from its leader");
            }
            return Exit.OK;
        }
    }

    private void refuseMistakes()
    {
        if (!names.isEmpty() && (isPiped() || isMainOnly || memberId != null))
        {
            throw new ConfigException("--log cannot be combined with --main-only, --from or standard output");
        }
        if (kept != null && kept < 1)
        {
            throw new ConfigException("--keep=" + kept + " must be at least 1");
        }
        if (kept != null && !Files.isDirectory(file))
        {
            throw new ConfigException("with --keep, " + file + " must be a directory that exists");
        }
        if (kept == null && Files.isDirectory(file) && !BackupSet.isOne(file))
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

    private BackupWriter open(final BackupFolder folder, final Path target) throws IOException
    {
        if (isPiped())
        {
            return new BackupWriter(nameOf(target), new PipedBackup(
                new FileOutputStream(FileDescriptor.out), StandardOutput::sync, PATIENCE_NS));
        }
        return folder == null ? BackupWriter.create(target, isReplacing) : folder.create(target);
    }

    /** The members that answer. Waits for the leader, which alone knows all that was acknowledged. */
    private List<ClusterAdmin.Answer> ask(final ClusterAdmin admin, final StopSignal stop)
        throws InterruptedException
    {
        final long deadlineNs = System.nanoTime() + timeoutNs;
        final List<ClusterAdmin.Answer> answering = new ArrayList<>();
        while (StatusWords.leader(answering) == null && System.nanoTime() - deadlineNs < 0 && !stop.isAsked())
        {
            answering.clear();
            admin.status(SECOND).stream().filter(answer -> answer.status() != null).forEach(answering::add);
        }
        return answering;
    }

    private boolean copy(
        final ClientConfig config,
        final List<ClusterAdmin.Answer> answers,
        final BackupWriter writer,
        final StopSignal stop)
        throws IOException
    {
        final ClusterAdmin.Answer leader = StatusWords.leader(answers);
        if (leader == null)
        {
            complain("there is no leader: recently acknowledged commands may be missing");
        }
        // A new leader has accepted what an earlier one has acknowledged, but may not know yet that it is decided.
        final long leastSlot = Math.max(leader == null ? 0 : leader.status().acceptedThrough,
            answers.stream().mapToLong(answer -> answer.status().decidedThrough).max().orElse(0));
        final List<Integer> order = answers.stream()
            .sorted(Comparator.comparing(answer -> answer.status().role() == MemberStatus.Role.LEADER))
            .map(answer -> answer.address().memberId()).filter(id -> memberId == null || memberId.equals(id)).toList();
        if (order.isEmpty())
        {
            complain((memberId == null ? "no member responds" : "member " + memberId + " does not respond") +
                "; run 'synod doctor' to find the cause");
        }
        KeyFile.partyOf(config.transport().keys()).require(Right.ADMINISTER);
        KeyFile.partyOf(config.transport().keys()).require(Right.READ);
        try (BackupClient client = new BackupClient(ClientConnection.open(
            config.transport(), config.members(), config.clientIdentity(), config.responseHost()), rate))
        {
            for (int i = 0; i < ROUNDS * order.size() && !stop.isAsked(); i++)
            {
                final int from = order.get(i % order.size());
                final String refusal = client.copy(from, leastSlot, writer, stop::isAsked);
                if (refusal == null)
                {
                    return true;
                }
                complain("member " + from + " " + refusal);
            }
        }
        complain(writer + " was not written");
        return false;
    }

    private void finish(final BackupWriter writer) throws IOException
    {
        final BackupSummary backup = writer.finish();
        final PrintWriter messages = isPiped() ? commandLine().getErr() : out();
        messages.println(writer + ": " + BackupWords.describe(backup));
        messages.flush();
    }

    private int removeOld(final BackupFolder folder, final Path newest)
    {
        try
        {
            folder.removeOld(newest);
            return Exit.OK;
        }
        catch (final IOException notRemoved)
        {
            return complain("older backups were not deleted: " + BackupWords.reasonOf(notRemoved));
        }
    }
}
