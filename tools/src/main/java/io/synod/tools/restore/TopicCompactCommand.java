// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.restore;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import io.synod.LogInfo;
import io.synod.NamedLogs;
import io.synod.StateMachineFault;
import io.synod.catalog.ImportSource;
import io.synod.journal.StorageFault;
import io.synod.protocol.ConfigException;
import io.synod.spi.Seal;
import io.synod.tools.backup.BackupCommand;
import io.synod.tools.backup.TopicBackup;
import io.synod.tools.cli.Exit;
import io.synod.tools.cli.LogsTool;
import io.synod.tools.cli.Mistakes;
import io.synod.tools.oldformats.LateRecords;
import io.synod.topics.compaction.Compaction;
import io.synod.topics.format.TopicLogs;
import io.synod.topics.format.TopicParts;
import io.synod.transport.aeron.Credentials;
import io.synod.transport.keys.Party;
import io.synod.transport.keys.Party.Right;

/**
 * Converts a topic into a compacted one. A log's state machine cannot change, so this backs the topic up, drops it,
 * and restores it with other options. It finds out from the cluster and its {@link ConversionFiles} what is left to do.
 */
@Command(
    name = "compact",
    description = {
        "Converts an existing topic into a compacted one, which keeps only the latest record of each key.",
        "Stop its producers and consumers first. The command seals the topic, backs it up, drops it, and restores " +
            "it. Records keep their sequences and times, and groups their offsets. If it is interrupted, run it " +
            "again with the same --backup."
    },
    footer = {
        "",
        "Rights: administer, append and read, for the names that start with the topic's.",
        "",
        "Exit codes: 0 the topic is compacted; 1 it is in use, or a step has failed; 2 usage error or a missing " +
            "right; 3 the cluster does not respond; 5 it is compacted, but lacks records that arrived while " +
            "an earlier run dropped it."
    })
public final class TopicCompactCommand extends LogsTool
{
    @Parameters(paramLabel = "TOPIC", description = "The topic's name.")
    private String name;

    @Option(names = "--backup", paramLabel = "DIR", description = "Where to keep the topic meanwhile. It needs " +
        "space for up to five times the topic's size. Default: TOPIC.compacting in the current directory.")
    private Path directory;

    @Option(names = "--rate", paramLabel = "SIZE", converter = BackupCommand.RateOption.class, description =
        "Limits the bytes copied per second, for example 500k or 1g. A number without a unit is MiB. Default: 32m.")
    private long rate = 32L << 20;

    @Option(names = "--cancel", description = "Lets the topic accept records again, after a conversion that was " +
        "interrupted before it dropped the topic.")
    private boolean isCancelled;

    private TopicLogs names;
    private ConversionFiles files;

    @Override
    public int run(final NamedLogs logs) throws InterruptedException
    {
        names = new TopicLogs(name);
        directory = directory == null ? Path.of(name.replace('/', '-') + ".compacting") : directory;
        files = new ConversionFiles(directory, names);
        try
        {
            return isCancelled ? cancel() : convert(new LogImport(this, logs, rate));
        }
        catch (final IOException | UncheckedIOException | StorageFault | StateMachineFault ex)
        {
            printError(
                "not converted: " + (ex instanceof IOException failed ? Mistakes.describe(failed) : ex.getMessage()));
            return Exit.FINDING;
        }
        finally
        {
            if (files.isUnfinished())
            {
                printError("the conversion has not finished, and " + directory +
                    " may have the only copy of the topic: remove the cause, and repeat the command");
            }
        }
    }

    private int convert(final LogImport steps) throws IOException, InterruptedException
    {
        final List<LogInfo> listed = list();
        final TopicParts live = new TopicParts(names, listed);
        final Optional<LogInfo> compacted = live.partition(0).filter(log -> Compaction.isOn(log.options()));
        if (compacted.isPresent() && !files.isUnfinished())
        {
            out().println("the topic " + name + " is already compacted");
            return reportLateRecords();
        }
        if (compacted.filter(files::isResult).isEmpty())
        {
            replace(steps, originalsIn(listed, live));
        }
        for (final LogInfo upload : list().stream().filter(ImportSource::isUpload).toList())
        {
            steps.cleanUp(upload);
        }
        files.finish();
        out().println("the topic " + name + " is now compacted, with the offsets of its groups");
        out().println("Start its applications again. Delete " + directory + " when you no longer need the backup in " +
            "it, which has the records that compaction removes.");
        return reportLateRecords();
    }

    /** Lists the topic's logs, once the members have finished any creation that an interrupted run has begun. */
    private List<LogInfo> list() throws InterruptedException
    {
        if (await(logs().find(names.partition(0))).filter(log -> log.state() == LogInfo.State.CREATING).isPresent())
        {
            await(logs().logAsync(names.partition(0)).handle((log, ex) -> name));
        }
        return await(logs().list(names.prefix())).stream()
            .filter(log -> TopicLogs.owning(log).equals(Optional.of(names))).toList();
    }

    /** Returns the logs of the original topic that still exist. Fails unless the conversion can begin or continue. */
    private List<LogInfo> originalsIn(final List<LogInfo> listed, final TopicParts live)
        throws IOException, InterruptedException
    {
        if (files.isFinished())
        {
            throw new ConfigException(directory + " has the backup of an earlier conversion: delete it, or choose " +
                "another directory with --backup");
        }
        requireRights();
        if (!files.isUnfinished() && !live.missing().isEmpty())
        {
            final String problem = live.isAbsent() ? "does not exist" : "lacks the log " + live.missing().get(0);
            throw new IOException("the topic '" + name + "' " + problem + ". If a conversion was interrupted, give " +
                "its directory with --backup. Otherwise see 'synod topic list'");
        }
        final LogInfo first = (files.isUnfinished() ? files.original() : live).partition(0).orElseThrow();
        // This rejects options that cannot be compacted.
        Compaction.on(first.options());
        final Set<String> restoring = listed.stream().filter(ImportSource::isUpload)
            .map(log -> Integer.toString(log.id())).collect(Collectors.toSet());
        final List<LogInfo> others = listed.stream()
            .filter(log -> !ImportSource.isUpload(log) && !restoring.contains(TopicLogs.topicIdOf(log))).toList();
        if (others.stream().anyMatch(log -> !TopicLogs.topicIdOf(log).equals(TopicLogs.topicIdOf(first))))
        {
            throw new IOException("the topic '" + name + "' is not the one to convert. If an application has " +
                "created it during the conversion, stop that application, save any new records, and run 'synod topic " +
                "drop " + name + "'");
        }
        return others;
    }

    /** Checks what would otherwise fail only after the drop. */
    private void requireRights() throws InterruptedException
    {
        final Party party = Credentials.party(config().transport());
        for (final Right right : List.of(Right.ADMINISTER, Right.APPEND, Right.READ))
        {
            party.on(names.prefix()).require(right);
        }
    }

    private void replace(final LogImport steps, final List<LogInfo> originals) throws IOException, InterruptedException
    {
        final OriginalTopic original = new OriginalTopic(this, logs(), names, originals);
        try
        {
            if (!originals.isEmpty())
            {
                original.requireIdle();
                original.seal();
                final Path backup = files.nextBackup(new TopicParts(names, originals).missing().isEmpty());
                TopicBackup.write(config(), name, backup, rate, timeoutNs(), this::printError);
            }
            final List<LogCopy> copies = files.convert();
            steps.checkDisks(copies);
            new TopicImport(steps, files.original(), names).replace(copies, topicId ->
            {
                original.requireSaved(copies);
                files.begin(topicId);
                original.drop();
            });
        }
        catch (final IOException | RuntimeException ex)
        {
            unsealAfter(ex, original);
            throw ex;
        }
    }

    /** Lets the producers continue if nothing has been dropped. Otherwise only a repeated run restores the topic. */
    private void unsealAfter(final Exception failure, final OriginalTopic original) throws InterruptedException
    {
        try
        {
            if (!files.isUnfinished())
            {
                original.unseal();
            }
        }
        catch (final RuntimeException ex)
        {
            failure.addSuppressed(ex);
            printError("the topic may still refuse records: repeat the command, or run it with --cancel");
        }
    }

    private int cancel() throws IOException, InterruptedException
    {
        final List<LogInfo> listed = list();
        if (!new TopicParts(names, listed).missing().isEmpty())
        {
            throw new IOException("the topic '" + name + "' is missing or incomplete, so a conversion can only be " +
                "finished: repeat the command without --cancel");
        }
        new OriginalTopic(this, logs(), names,
            listed.stream().filter(log -> Seal.isOn(log.options(), log.id())).toList()).unseal();
        out().println("the topic " + name + " accepts records");
        return Exit.OK;
    }

    private int reportLateRecords()
    {
        return LateRecords.in(directory).map(file -> printError("a producer has appended records while the topic was " +
            "dropped. The topic lacks them, and " + file + " has them: send them again, and delete that file",
            Exit.INCOMPLETE)).orElse(Exit.OK);
    }
}
