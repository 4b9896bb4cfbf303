// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.cluster;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import io.synod.backup.BackupDamage;
import io.synod.backup.BackupReader;
import io.synod.backup.BackupSummary;
import io.synod.backup.Restore;
import io.synod.diagnosis.StatusWords;
import io.synod.node.NodeConfig;
import io.synod.protocol.ConfigException;

/** Makes the directory of a new member from a backup. */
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
            "usage error, or the directory is not empty; 127 the disk failed."
    })
public final class RestoreCommand extends ToolCommand implements Callable<Integer>
{
    private static final String READERS = "Everything acknowledged after the backup is lost. Offsets in the cluster " +
        "go back too, so consumers receive again what they processed after the backup. A reader whose position is " +
        "stored elsewhere stops with an error if it has read lost commands.";

    @Parameters(paramLabel = "FILE", description = "The backup.")
    private Path file;

    @Option(names = "--check", description = "Only verifies FILE and describes its contents.")
    private boolean isOnlyChecked;

    @Option(
        names = "--through",
        paramLabel = "SEQUENCE",
        description = "Restores up to and including this sequence number. Use the same value for all members. " +
            "Default: the last command in the backup.")
    private long through = Restore.ALL;

    @Mixin
    private MemberSettings settings = new MemberSettings();

    @Override
    public Integer call()
    {
        if (!Files.isRegularFile(file) && !BackupSet.isOne(file))
        {
            throw new ConfigException("there is no file " + file + ": specify a file written by 'synod backup'");
        }
        warnOfUnusedOptions();
        final PrintWriter out = out();
        try
        {
            if (BackupSet.isOne(file))
            {
                restoreSet(out);
            }
            else if (isOnlyChecked)
            {
                out.println(file + " is sound: " + BackupWords.describe(BackupReader.verify(file)));
            }
            else
            {
                restore(out);
            }
            out.flush();
            return Exit.OK;
        }
        catch (final BackupDamage damage)
        {
            return complain(damage.getMessage());
        }
        catch (final IOException failed)
        {
            return complain("not restored: " + BackupWords.reasonOf(failed));
        }
    }

    private void warnOfUnusedOptions()
    {
        final List<String> unused = commandLine().getParseResult().matchedOptions().stream()
            .map(option -> option.longestName()).filter(option -> !"--check".equals(option)).toList();
        if (isOnlyChecked && !unused.isEmpty())
        {
            complain("--check only reads the backup, and does not use " + String.join(", ", unused));
        }
    }

    private NodeConfig config()
    {
        return ServerOptions.ofMember(settings.read(Map.of()), values -> values).member().config();
    }

    private void restoreSet(final PrintWriter out) throws IOException
    {
        if (isOnlyChecked)
        {
            out.println(file + " is sound: " + BackupSet.read(file).describe(StoredBackup.open(file).verify()));
            return;
        }
        if (through != Restore.ALL)
        {
            throw new ConfigException("--through is only for the backup of a single log, such as " +
                BackupSet.fileOf(file, 0));
        }
        final NodeConfig config = config();
        out.println(config.dataDirectory() + " is restored as member " + config.memberId() + ", with " +
            StatusWords.number(SetRestore.restore(file, config)) + " of the named logs");
        out.println("Restore every member with the same --members, and then start them with namedLogs=true.");
        out.println(READERS);
    }

    private void restore(final PrintWriter out) throws IOException
    {
        final NodeConfig config = config();
        final BackupSummary backup = Restore.restore(file, config.dataDirectory(), config.journalConfig(), through);
        out.println(config.dataDirectory() + " has all commands up to " +
            StatusWords.number(Math.min(through, backup.lastSequence())) + ", as member " + config.memberId());
        out.println("Restore every member in this way before you start the first one.");
        out.println(READERS);
    }
}
