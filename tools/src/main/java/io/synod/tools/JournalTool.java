// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;

import picocli.CommandLine.Parameters;

import io.synod.journal.Durability;
import io.synod.journal.JournalDamage;
import io.synod.journal.JournalInspection;
import io.synod.journal.StorageFault;
import io.synod.protocol.ConfigException;
import io.synod.tools.cli.Exit;
import io.synod.tools.cli.StandardOutput;
import io.synod.tools.cli.ToolCommand;

/** The base of the {@code journal} commands. It opens the journal, and prints a one-line error if that fails. */
abstract class JournalTool extends ToolCommand
{
    @Parameters(paramLabel = "DIR", description = "A member's data directory or its journal directory.")
    private Path directory;

    /** Runs the command on the open journal, and returns the exit code. {@code out} is buffered. */
    abstract int run(JournalInspection journal, PrintWriter out);

    final Path directory()
    {
        final Path journal = directory.resolve("journal");
        return Files.isDirectory(journal) ? journal : directory;
    }

    @Override
    public Integer call()
    {
        final PrintWriter out = StandardOutput.buffered(out());
        try (JournalInspection journal = JournalInspection.open(directory()))
        {
            return run(journal, out);
        }
        catch (final ConfigException ex)
        {
            commandLine().getErr().println("synod journal: " + ex.getMessage());
            return Exit.USAGE;
        }
        catch (final StorageFault fault)
        {
            commandLine().getErr().println("synod journal: damaged: " + fault.getMessage());
            return Exit.FINDING;
        }
        finally
        {
            out.flush();
        }
    }

    /** Prints any damage that a complete scan of the journal has found. Returns the exit code. */
    static int printVerdict(final JournalInspection journal, final PrintWriter out)
    {
        int exitCode = Exit.OK;
        for (final JournalDamage damage : journal.damages())
        {
            out.println(describe(damage, journal));
            if (damage.kind() == JournalDamage.Kind.ENTRY_LOST || damage.kind() == JournalDamage.Kind.MEMBER_LOST)
            {
                exitCode = Exit.FINDING;
            }
        }
        if (journal.isMarkDamaged())
        {
            out.println("note: one of the two copies of the mark cannot be read. The other copy is valid, and the " +
                "member rewrites this one at its next startup.");
        }
        if (!journal.isClosed() && journal.durability() == Durability.WRITTEN && !journal.isThisBoot())
        {
            out.println("note: the member ran with durability WRITTEN and was not closed. If its machine has " +
                "rebooted since, the member will not start and must be replaced. If the member is still running, no " +
                "action is needed.");
        }
        return exitCode;
    }

    private static String describe(final JournalDamage damage, final JournalInspection journal)
    {
        final String where = damage.file() + " at position " + damage.position();
        return switch (damage.kind())
        {
            case TORN_TAIL -> journal.process().isPresent() ?
                "tail: " + where + ": a record that process " + journal.process().getAsLong() + " is writing." :
                "torn tail: " + where + ": " + damage.meaning() + " The member truncates it at its next startup.";

            case ENTRY_LOST -> "faulty slot: " + where + " to " + damage.limit() + ": " + damage.meaning() +
                " This happens at its next startup. Nothing else is lost.";

            case ENTRY_REPLACED -> "note: " + where + " to " + damage.limit() + ": " + damage.meaning();

            case MEMBER_LOST -> "damaged: " + where + ": " + damage.meaning();
        };
    }
}
