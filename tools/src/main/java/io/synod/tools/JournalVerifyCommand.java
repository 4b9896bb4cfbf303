// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;

import picocli.CommandLine.Command;

import io.synod.journal.JournalInspection;
import io.synod.tools.cli.Exit;

/** Checks every checksum of a journal. */
@Command(
    name = "verify",
    description = "Verifies every checksum, and reports the location and effect of any damage.",
    footer = {
        "", "Exit codes: 0 intact, or only a torn tail from a crash; 1 damaged; 2 usage error."
    })
final class JournalVerifyCommand extends JournalTool
{
    @Override
    int run(final JournalInspection journal, final PrintWriter out)
    {
        final JournalSummary summary = new JournalSummary();
        journal.scan(summary);
        final int exitCode = printVerdict(journal, out);
        out.println((exitCode == Exit.OK ? "sound: " : "damaged: ") + summary.records() + " records in " +
            journal.segments().size() + " segments, up to position " + journal.tailPosition());
        final Path logs = directory().resolveSibling("logs");
        if (Files.isDirectory(logs))
        {
            out.flush();
            printError("only the main log was verified: for the named logs, run this on each directory in " + logs);
        }
        return exitCode;
    }
}
