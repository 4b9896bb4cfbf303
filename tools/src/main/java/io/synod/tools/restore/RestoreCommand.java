// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.restore;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import io.synod.backup.BackupDamage;
import io.synod.backup.BackupSummary;
import io.synod.backup.Restore;
import io.synod.diagnosis.StatusFormat;
import io.synod.logs.LogDirectories;
import io.synod.messaging.AtomicAppender;
import io.synod.node.NodeSetup;
import io.synod.recovery.DeadLetterCheck;
import io.synod.tools.backup.BackupMessages;
import io.synod.tools.backup.BackupSet;
import io.synod.tools.backup.RestorePoints;
import io.synod.tools.backup.StoredBackup;
import io.synod.tools.cli.Exit;
import io.synod.tools.cli.Mistakes;
import io.synod.tools.cli.ToolCommand;
import io.synod.tools.cluster.MemberSettings;
import io.synod.tools.cluster.ServerOptions;
import io.synod.topics.format.TopicLogs;

/** Creates the data directory of a new member from a backup. */
@Command(
    name = "restore",
    description = {
        "Creates the data directory for one member of a new cluster from a backup.",
        "Run it once for each member, with the same FILE and --through. Then start all members with 'synod node' and " +
            "the same options. The new cluster can have a different name and a different set of members. Stop all " +
            "members of the old cluster first."
    },
    footer = {
        "",
        "Example, for the first of three members:",
        "  M=0=10.0.0.1:20110,1=10.0.0.2:20110,2=10.0.0.3:20110",
        "  synod restore monday.synod --id 0 --dir data/0 --members $M",
        "For the packaged service, with an empty /var/lib/synod/data:",
        "  runuser -u synod -- synod restore FILE --config /etc/synod/synod.properties",
        "",
        "Exit codes: 0 the directory was restored; 1 the backup is damaged, or a file cannot be read or written; 2 " +
            "usage error, the directory is not empty, or records would expire; 5 the backup is incomplete; 127 the " +
            "disk failed."
    })
public final class RestoreCommand extends ToolCommand
{
    private static final String READERS = "Everything acknowledged after the backup is lost. Offsets in the cluster " +
        "go back too, so consumers receive again what they processed after the backup. A reader whose position is " +
        "stored elsewhere stops with an error if it has read lost commands.";

    /** The maximum number of logs listed in a warning. */
    private static final int LISTED = 10;

    @Parameters(paramLabel = "FILE", description = "The backup.")
    private Path file;

    @Option(names = "--check", description = "Only verifies FILE, and lists its logs and what it lacks.")
    private boolean isOnlyChecked;

    @Option(
        names = "--through",
        paramLabel = "[NAME=]SEQUENCE",
        converter = RestorePoints.Converter.class,
        description = "Restores the main log, or the named log NAME, up to and including this sequence number. Can " +
            "be repeated. Use the same values for all members. Default: the last command in the backup.")
    private List<RestorePoints.Point> points = new ArrayList<>();

    @Option(names = "--allow-incomplete", description = "Restores a backup that lacks logs or a consistent cut.")
    private boolean isIncompleteAllowed;

    @Option(names = "--retain-all", description = "Removes the limits of named logs that have a retention age, which " +
        "would delete old records as soon as the members start. Use it for all members or for none.")
    private boolean isAllRetained;

    @Mixin
    private ExpiryCheck expiry = new ExpiryCheck();

    @Mixin
    private MemberSettings settings = new MemberSettings();

    @Override
    public Integer call()
    {
        try
        {
            final StoredBackup backup = StoredBackup.open(file);
            return isOnlyChecked ? check(backup) : restore(backup);
        }
        catch (final BackupDamage damage)
        {
            return printError(damage.getMessage());
        }
        catch (final IOException failed)
        {
            return printError("not restored: " + Mistakes.describe(failed));
        }
    }

    private int check(final StoredBackup backup) throws IOException
    {
        final List<String> unused = commandLine().getParseResult().matchedOptions().stream()
            .map(option -> option.longestName()).filter(option -> !"--check".equals(option)).distinct().toList();
        if (!unused.isEmpty())
        {
            printError("--check only reads the backup, and does not use " + String.join(", ", unused));
        }
        final BackupSet set = backup.set();
        if (backup.isSingleLog())
        {
            out().println(file + " is sound: " + BackupMessages.describe(backup.verify(set.logs().get(0))));
            return Exit.OK;
        }
        out().println(file + (set.isComplete() ? " is sound: " : " is undamaged, but incomplete: ") +
            set.describe(backup.verify()));
        final RestorePoints ranges = new RestorePoints(backup);
        for (final BackupSet.Log log : set.logs().stream().sorted(Comparator.comparing(BackupSet.Log::name)).toList())
        {
            out().println("  " + log.name() + ": " + ranges.describe(log));
        }
        set.problems().forEach(out()::println);
        return set.isComplete() ? Exit.OK : Exit.INCOMPLETE;
    }

    private int restore(final StoredBackup backup) throws IOException
    {
        final BackupSet set = backup.set();
        set.problems().forEach(problem -> printError("warning: " + problem));
        if (!set.isComplete() && !isIncompleteAllowed)
        {
            return printError("not restored: " + file + " is incomplete. Use another backup, or add " +
                "--allow-incomplete to restore what it has", Exit.INCOMPLETE);
        }
        final NodeSetup member = ServerOptions.ofMember(settings.read(Map.of()), values -> values).member();
        final List<BackupSet.Log> shortened = new RestorePoints(backup).shorten(points);
        checkExpiry(backup, member);
        if (backup.isSingleLog())
        {
            restoreSingleLog(member, shortened.isEmpty() ? Restore.ALL : shortened.get(0).through());
        }
        else
        {
            final int replicas =
                new SetRestore(backup, shortened, isAllRetained, member, each -> printError("warning: " + each)).run();
            out().println(member.dataDirectory() + " is restored as member " + member.memberId() + ", with " +
                StatusFormat.number(replicas) + " of the named logs");
            warnOfExpiry(set);
            warnOfTransforms(set);
            shortened.forEach(log -> printError("warning: " + RestorePoints.consequenceOf(log)));
            if (!set.isComplete() || !shortened.isEmpty())
            {
                warnOfDeadLetters(set, new LogDirectories(member.dataDirectory()));
            }
            BackupMessages.gapsIn(set).forEach(gap -> printError("warning: " + gap));
            out().println("Restore every member with the same --members, and then start them with namedLogs=true.");
        }
        out().println(READERS);
        return Exit.OK;
    }

    /** Only a position in an appender shows where a transform's outputs end. */
    private void warnOfTransforms(final BackupSet set)
    {
        if ((!set.isComplete() || set.cut() == BackupSet.Cut.RECOVERED) &&
            set.namedLogs().stream().anyMatch(log -> AtomicAppender.isTarget(log.options())))
        {
            printError("warning: a transform stops if its appender is missing, or has lost all batches of an input " +
                "partition. If it has never recorded a position there, it skips input instead. Move its group back " +
                "with 'synod group reset'");
        }
    }

    /** Covers the groups that have a replica on this member. */
    private void warnOfDeadLetters(final BackupSet set, final LogDirectories directories) throws IOException
    {
        for (final BackupSet.Log log : set.namedLogs())
        {
            final Optional<TopicLogs> topic = TopicLogs.withGroupsIn(log.name(), log.options());
            final Path replica = directories.of(log.id());
            if (topic.isPresent() && Files.exists(replica))
            {
                final SurvivingCopy groups = new SurvivingCopy(replica, log.id(), log.name(), log.options());
                DeadLetterCheck.warningsFor(topic.get(), groups).forEach(text -> printError("warning: " + text));
            }
        }
    }

    private void checkExpiry(final StoredBackup backup, final NodeSetup member) throws IOException
    {
        for (final BackupSet.Log log : backup.set().logs())
        {
            if (log.id() == 0)
            {
                expiry.checkMainLog(member.retention(), backup.verify(log));
            }
            else if (!isAllRetained)
            {
                expiry.checkNamedLog(log.name(), log.options(), backup.verify(log));
            }
        }
    }

    private void warnOfExpiry(final BackupSet set)
    {
        final List<String> expiring = set.namedLogs().stream().filter(log -> LogCopy.expires(log.options()))
            .map(BackupSet.Log::name).sorted().toList();
        if (!expiring.isEmpty() && !isAllRetained)
        {
            printError("warning: records keep their times, so the members delete those that have expired in " +
                BackupMessages.some(expiring, LISTED) +
                ". To keep them, restore with --retain-all into an empty directory");
        }
    }

    private void restoreSingleLog(final NodeSetup config, final long through) throws IOException
    {
        final BackupSummary backup = Restore.restore(file, config.dataDirectory(), config.journalConfig(), through);
        out().println(config.dataDirectory() + " has all commands up to " +
            StatusFormat.number(Math.min(through, backup.lastSequence())) + ", as member " + config.memberId());
        out().println("Restore every member in this way before you start the first one.");
    }
}
