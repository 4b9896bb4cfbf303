// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.ToIntBiFunction;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import io.synod.journal.JournalInspection;
import io.synod.journal.StorageFault;
import io.synod.protocol.ConfigException;
import io.synod.tools.cli.Output;

/** Opens the journal for all {@code journal} commands, and prints one line if that fails. */
final class JournalOpener
{
    @Parameters(paramLabel = "DIR", description = "A member's data directory or its journal directory.")
    private Path directory;

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    Path directory()
    {
        final Path journal = directory.resolve("journal");
        return Files.isDirectory(journal) ? journal : directory;
    }

    /**
     * Opens the journal, runs an action and closes the journal. Returns the action's exit code, or the exit code for a
     * wrong directory or a damaged journal.
     */
    int run(final ToIntBiFunction<JournalInspection, PrintWriter> work)
    {
        final PrintWriter out = Output.buffered(spec.commandLine().getOut());
        try (JournalInspection journal = JournalInspection.open(directory()))
        {
            return work.applyAsInt(journal, out);
        }
        catch (final ConfigException mistake)
        {
            return complain(mistake.getMessage(), JournalCommand.USAGE);
        }
        catch (final StorageFault fault)
        {
            return complain("damaged: " + fault.getMessage(), JournalCommand.DAMAGED);
        }
        finally
        {
            out.flush();
        }
    }

    private int complain(final String line, final int exitCode)
    {
        final PrintWriter err = spec.commandLine().getErr();
        err.println("synod journal: " + line);
        err.flush();
        return exitCode;
    }
}
