// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.io.PrintWriter;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import io.synod.journal.InspectedRecord;
import io.synod.journal.InspectionHandler;
import io.synod.journal.JournalInspection;
import io.synod.journal.RecordDescriptor;

/** Prints the records of a journal. */
@Command(
    name = "dump",
    description = "Prints one line per record, in the order written. Each batch is followed by its commands.",
    footer = {"", "Exit codes: 0 the journal is readable; 1 it is damaged; 2 usage error."})
final class JournalDumpCommand extends JournalTool
{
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
            journal.scan(new Selection(new TextRecordPrinter(out), out));
            return JournalVerdict.print(journal, out);
        }
        final JsonRecordPrinter printer = new JsonRecordPrinter(out);
        journal.scan(new Selection(printer, out));
        journal.damages().forEach(printer::onDamage);
        return JournalVerdict.print(journal, new PrintWriter(PrintWriter.nullWriter()));
    }

    /** Prints the selected records, up to the limit. */
    private final class Selection implements InspectionHandler
    {
        private static final int LINES_BETWEEN_CHECKS = 1000;

        private final RecordPrinter printer;
        private final PrintWriter out;
        private long printed;

        private Selection(final RecordPrinter printer, final PrintWriter out)
        {
            this.printer = printer;
            this.out = out;
        }

        @Override
        public boolean onRecord(final InspectedRecord record)
        {
            if (isWanted(record))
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

        private boolean isWanted(final InspectedRecord record)
        {
            final boolean hasSlot =
                JournalNames.hasEntry(record.kind()) || record.kind() == RecordDescriptor.DECIDED_MARK;
            return fromSlot == 0 || hasSlot && record.entry().slot() >= fromSlot;
        }
    }
}
