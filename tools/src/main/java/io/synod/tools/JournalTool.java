// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;

import picocli.CommandLine.Parameters;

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
}
