// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

import io.synod.tools.cli.ToolCommand;


/** Checks every checksum of a journal. */
@Command(
    name = "verify",
    description = "Verifies every checksum, and reports the location and effect of any damage.",
    footer = {
        "", "Exit codes: 0 intact, or only a torn tail from a crash; 1 damaged; 2 usage error."
    })
final class JournalVerifyCommand extends ToolCommand implements Callable<Integer>
{
    @Mixin
    private JournalOpener opener;

    @Override
    public Integer call()
    {
        return opener.run((journal, out) ->
        {
            final JournalSummary summary = new JournalSummary();
            journal.scan(summary);
            final int exitCode = JournalVerdict.print(journal, out);
            out.println((exitCode == JournalCommand.SOUND ? "sound: " : "damaged: ") + summary.records() +
                " records in " + journal.segments().size() + " segments, up to position " + journal.tailPosition());
            final Path logs = opener.directory().resolveSibling("logs");
            if (Files.isDirectory(logs))
            {
                out.flush();
                complain("only the main log was verified: for the named logs, run this on each directory in " + logs);
            }
            return exitCode;
        });
    }
}
