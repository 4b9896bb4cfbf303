// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.io.PrintWriter;
import java.time.Instant;

import io.synod.journal.InspectedRecord;
import io.synod.journal.RecordDescriptor;
import io.synod.protocol.Ballot;
import io.synod.protocol.Entry;

/** Prints records as human-readable text. */
record TextRecordPrinter(PrintWriter out) implements RecordPrinter
{
    @Override
    public void onRecord(final InspectedRecord record)
    {
        final Entry entry = record.entry();
        final StringBuilder line = new StringBuilder(160)
            .append(record.position()).append(' ').append(JournalNames.recordKind(record.kind()));
        if (JournalNames.hasEntry(record.kind()))
        {
            describeEntry(record, line);
        }
        else if (record.kind() == RecordDescriptor.PROMISE)
        {
            line.append(" ballot ").append(Ballot.toString(entry.ballot()));
        }
        else if (record.kind() == RecordDescriptor.DECIDED_MARK)
        {
            line.append(" slot ").append(entry.slot());
        }
        out.println(line.append(" length ").append(record.length()).append(" life ").append(record.life()));
        if (!record.isBodyIntact())
        {
            out.println("    the body is damaged: checksum mismatch");
        }
        else if (JournaledCommand.areIn(record))
        {
            JournaledCommand.allOf(entry).forEach(command -> out.println(
                "    " + command.sequence() + " session " + command.sessionId() + " request " + command.requestId() +
                " length " + command.length() + " \"" + command.prefix() + '"'));
        }
    }

    @Override
    public void onGap(final long position, final long limit)
    {
        out.println(position + " no record can be read up to " + limit);
    }

    private static void describeEntry(final InspectedRecord record, final StringBuilder line)
    {
        final Entry entry = record.entry();
        line.append(' ').append(JournalNames.entryKind(entry.kind()))
            .append(" slot ").append(entry.slot())
            .append(" ballot ").append(Ballot.toString(entry.ballot()))
            .append(" origin ").append(Ballot.toString(entry.originBallot()))
            .append(" chainFrom ").append(record.chainFrom())
            .append(" fence ").append(record.recoveryEnd())
            .append(" sequence ").append(entry.firstSequence()).append('+').append(entry.commandCount())
            .append(" time ").append(Instant.ofEpochSecond(0, entry.timeNs()));
        if (record.bodyPosition() != record.position())
        {
            line.append(" body at ").append(record.bodyPosition());
        }
    }
}
