// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.cluster;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.FileAlreadyExistsException;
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
import io.synod.protocol.Ballot;
import io.synod.protocol.ConfigException;
import io.synod.retention.Survivor;

/** Makes a backup of what one member has left of a cluster that has lost its majority. */
@Command(
    name = "recover",
    description = {
        "For a cluster whose majority is lost for good: writes what one member has left into a file, from which " +
            "'synod restore' makes a new cluster. First says what may be missing.",
        "The member must not run. Its directory is not changed."
    },
    footer = {
        "",
        "Example:",
        "  synod recover --check /var/lib/synod/data",
        "  synod recover /var/lib/synod/data left.synod",
        "",
        "Exit codes: 0 the file is written; 1 it is not: the directory cannot be read, or the disk is full; 2 wrong " +
            "usage."
    })
public final class RecoverCommand extends ToolCommand implements Callable<Integer>
{
    @Parameters(index = "0", paramLabel = "DIR", description = "The directory of a member that is left.")
    private Path directory;

    @Parameters(
        index = "1",
        arity = "0..1",
        paramLabel = "FILE",
        description = "The file to write. It must not exist, unless you add --replace.")
    private Path file;

    @Option(names = "--check", description = "Only says what the directory has.")
    private boolean isOnlyChecked;

    @Option(names = "--replace", description = "Replaces FILE, once the new one is whole.")
    private boolean isReplacing;

    @Override
    public Integer call()
    {
        if (file == null && !isOnlyChecked)
        {
            throw new ConfigException("FILE is missing: name the file to write, or add --check to write none");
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
            return Exit.OK;
        }
        catch (final FileAlreadyExistsException existing)
        {
            throw new ConfigException(file + " exists: name another file, or add --replace");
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
            return complain("nothing is written: " + BackupWords.reasonOf(failed));
        }
    }

    private void describe(final Survivor survivor, final PrintWriter out)
    {
        final long certain = survivor.certainSequence();
        final long unsure = survivor.lastSequence() - certain;
        out.println(directory + ", member " + survivor.memberId() + ", has all commands to " +
            StatusWords.number(survivor.lastSequence()) + ".");
        if (unsure > 0)
        {
            out.println("It knew that they were decided to " + StatusWords.number(certain) + ". The other " +
                StatusWords.number(unsure) + " may have been acknowledged, or not.");
        }
        out.println("Later commands that only the lost members had are missing. Nobody can say if there were any.");
        out.println("If several members are left, take the one with the greatest mark. This one has " +
            Ballot.toString(survivor.chainBallot()) + "/" + survivor.acceptedThrough() + ".");
    }

    private void write(final Survivor survivor, final PrintWriter out) throws IOException
    {
        try (BackupWriter writer = BackupWriter.create(file, isReplacing))
        {
            survivor.copy(writer);
            final BackupSummary backup = writer.finish();
            out.println(file + ": " + BackupWords.describe(backup));
            out.println("Make each member of the new cluster with 'synod restore " + file + "'. The old ones must " +
                "not run any more.");
        }
    }
}
