// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.cluster;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import io.synod.backup.BackupDamage;
import io.synod.backup.BackupSummary;
import io.synod.backup.BackupWriter;
import io.synod.diagnosis.StatusWords;
import io.synod.journal.StorageFault;
import io.synod.logs.LogDirectories;
import io.synod.logs.LogPlan;
import io.synod.protocol.Ballot;
import io.synod.protocol.ConfigException;
import io.synod.retention.Survivor;

/** Makes a backup of what one member has left of a cluster that has lost its majority. */
@Command(
    name = "recover",
    description = {
        "Writes a backup from one surviving member after a majority is permanently lost, and reports which commands " +
            "may be missing. Use 'synod restore' to create a new cluster from it.",
        "The member must be stopped. Its directory is not modified."
    },
    footer = {
        "",
        "Example:",
        "  synod recover --check /var/lib/synod/data",
        "  synod recover /var/lib/synod/data left.synod",
        "",
        "Exit codes: 0 the file was written; 1 the directory cannot be read, or the disk is full; 2 usage error."
    })
public final class RecoverCommand extends ToolCommand implements Callable<Integer>
{
    @Parameters(index = "0", paramLabel = "DIR", description = "The data directory of a surviving member.")
    private Path directory;

    @Parameters(
        index = "1",
        arity = "0..1",
        paramLabel = "FILE",
        description = "The file to write. It must not exist, unless you add --replace.")
    private Path file;

    @Option(names = "--check", description = "Only reports what the directory contains.")
    private boolean isOnlyChecked;

    @Option(names = "--replace", description = "Replaces an existing FILE once the new one is complete.")
    private boolean isReplacing;

    @Override
    public Integer call()
    {
        if (file == null && !isOnlyChecked)
        {
            throw new ConfigException("FILE is missing: specify the file to write, or add --check");
        }
        try (Survivor survivor = Survivor.open(directory))
        {
            final PrintWriter out = out();
            describe(survivor, out);
            if (!isOnlyChecked)
            {
                write(survivor, out);
            }
            out.flush();
            warnOfWhatIsLeftOut();
            return Exit.OK;
        }
        catch (final FileAlreadyExistsException existing)
        {
            throw new ConfigException(file + " already exists: choose another file, or add --replace");
        }
        catch (final BackupDamage damage)
        {
            return complain("the log of " + directory + " is damaged: " + damage.getMessage());
        }
        catch (final StorageFault fault)
        {
            return complain(directory + " cannot be read: " + fault.getMessage());
        }
        catch (final IOException failed)
        {
            return complain("nothing was written: " + BackupWords.reasonOf(failed));
        }
    }

    private void warnOfWhatIsLeftOut()
    {
        if (isOnlyChecked && file != null)
        {
            complain(file + " was not written, because of --check");
        }
        if (Files.isDirectory(new LogDirectories(directory).of(LogPlan.CATALOG)))
        {
            complain("warning: only the main log is recovered. Named logs, topics and partitioned stores are left " +
                "out: restore them from a backup, and keep " + directory);
        }
    }

    private void describe(final Survivor survivor, final PrintWriter out)
    {
        final long certain = survivor.certainSequence();
        final long unsure = survivor.lastSequence() - certain;
        out.println(directory + ", member " + survivor.memberId() + ", has all commands up to " +
            StatusWords.number(survivor.lastSequence()) + ".");
        if (unsure > 0)
        {
            out.println("They are known to be decided up to " + StatusWords.number(certain) + ". The other " +
                StatusWords.number(unsure) + " may or may not have been acknowledged.");
        }
        out.println("Any later commands that only the lost members had are missing. There is no way to tell whether " +
            "there were any.");
        out.println("If several members survive, use the one with the highest mark. This one has " +
            Ballot.toString(survivor.chainBallot()) + "/" + survivor.acceptedThrough() + ".");
    }

    private void write(final Survivor survivor, final PrintWriter out) throws IOException
    {
        try (BackupWriter writer = BackupWriter.create(file, isReplacing))
        {
            survivor.copy(writer);
            final BackupSummary backup = writer.finish();
            out.println(file + ": " + BackupWords.describe(backup));
            out.println("Create each member of the new cluster with 'synod restore " + file + "'. Stop all old " +
                "members first.");
        }
    }
}
