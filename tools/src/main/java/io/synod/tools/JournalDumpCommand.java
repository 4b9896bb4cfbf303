// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.io.PrintWriter;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import io.synod.journal.InspectedRecord;
import io.synod.journal.InspectionHandler;
import io.synod.journal.JournalInspection;
import io.synod.journal.RecordDescriptor;
import io.synod.tools.cli.JsonLines;

/** Prints the records of a journal. */
@Command(
    name = "dump",
    description = "Prints one line per record, in the order written. Each batch is followed by its commands.",
    footer = {"", "Exit codes: 0 the journal is readable; 1 it is damaged; 2 usage error."})
final class JournalDumpCommand extends JournalTool
{
    private static final int LINES_BETWEEN_CHECKS = 1000;

    @Option(
        names = "--from",
        paramLabel = "SLOT",
        description = "Prints only records from this slot onwards. Default: all.")
    private long fromSlot;

    @Option(names = "--limit", paramLabel = "N", description = "Prints at most N records. Default: all.")
    private long limit = Long.MAX_VALUE;

    @Option(names = "--json", description = "Prints a JSON object for each record.")
    private boolean isJsonWanted;

    @Override
    public Integer call()
    {
        if (fromSlot < 0 || limit < 1)
        {
            throw mistake(fromSlot < 0 ? "--from must not be negative" : "--limit must be at least 1");
        }
        return super.call();
    }

    @Override
    int run(final JournalInspection journal, final PrintWriter out)
    {
        if (!isJsonWanted)
        {
            print(journal, new TextRecordPrinter(out), out);
            return printVerdict(journal, out);
        }
        final JsonRecordPrinter printer = new JsonRecordPrinter(new JsonLines(out));
        print(journal, printer, out);
        journal.damages().forEach(printer::onDamage);
        return printVerdict(journal, new PrintWriter(PrintWriter.nullWriter()));
    }

    /** Prints the selected records, up to the limit. */
    private void print(final JournalInspection journal, final RecordPrinter printer, final PrintWriter out)
    {
        journal.scan(new InspectionHandler()
        {
            private long printed;

            @Override
            public boolean onRecord(final InspectedRecord record)
            {
                final boolean hasSlot =
                    JournalNames.hasEntry(record.kind()) || record.kind() == RecordDescriptor.DECIDED_MARK;
                if (fromSlot == 0 || hasSlot && record.entry().slot() >= fromSlot)
                {
                    printer.onRecord(record);
                    printed++;
                    // Stop if the reader has closed the pipe, as head and less do.
                    return printed < limit && (printed % LINES_BETWEEN_CHECKS != 0 || !out.checkError());
                }
                return true;
            }

            @Override
            public boolean onGap(final long position, final long gapLimit)
            {
                printer.onGap(position, gapLimit);
                return true;
            }
        });
    }
}
