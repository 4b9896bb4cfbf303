// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.io.PrintWriter;
import java.util.Map;
import java.util.TreeMap;

import io.synod.journal.InspectedRecord;
import io.synod.journal.InspectionHandler;
import io.synod.journal.JournalInspection;
import io.synod.journal.RecordDescriptor;
import io.synod.protocol.Ballot;
import io.synod.protocol.Entry;
import io.synod.protocol.EntryKind;
import io.synod.tools.cli.CommandText;

/** Collects and prints the counts and ranges of a journal's records. */
final class JournalSummary implements InspectionHandler
{
    private final Map<String, Long> recordsOfKind = new TreeMap<>();
    /** The position at which the last record of each segment ends, by file name. */
    private final Map<String, Long> usedLimits = new TreeMap<>();
    private long records;
    private long promisedBallot = Ballot.NONE;
    private long firstSlot = Long.MAX_VALUE;
    private long lastSlot;
    private long decidedThrough;
    private long firstSequence = Long.MAX_VALUE;
    private long lastSequence;

    @Override
    public boolean onRecord(final InspectedRecord record)
    {
        records++;
        recordsOfKind.merge(JournalNames.recordKind(record.kind()), 1L, Long::sum);
        usedLimits.put(record.file(), record.limit());
        final Entry entry = record.entry();
        if (record.kind() == RecordDescriptor.PROMISE || JournalNames.isAccepted(record.kind()))
        {
            promisedBallot = Math.max(promisedBallot, entry.ballot());
        }
        if (record.kind() == RecordDescriptor.DECIDED_MARK)
        {
            decidedThrough = Math.max(decidedThrough, entry.slot());
        }
        if (JournalNames.hasEntry(record.kind()))
        {
            firstSlot = Math.min(firstSlot, entry.slot());
            lastSlot = Math.max(lastSlot, entry.slot());
            if (entry.kind() == EntryKind.BATCH)
            {
                firstSequence = Math.min(firstSequence, entry.firstSequence());
                lastSequence = Math.max(lastSequence, entry.nextSequence() - 1);
            }
        }
        return true;
    }

    @Override
    public boolean onGap(final long position, final long limit)
    {
        return true;
    }

    long records()
    {
        return records;
    }

    void print(final JournalInspection journal, final PrintWriter out)
    {
        CommandText.printField(out, "tail", journal.tailPosition());
        CommandText.printField(out, "durable", journal.durablePosition());
        CommandText.printField(out, "promised ballot", Ballot.toString(promisedBallot));
        CommandText.printField(out, "slots", lastSlot == 0 ? "none" : firstSlot + " to " + lastSlot);
        CommandText.printField(out, "decided through", decidedThrough + " or more");
        CommandText.printField(out, "sequences", lastSequence == 0 ? "none" : firstSequence + " to " + lastSequence);
        CommandText.printField(out, "records", records);
        recordsOfKind.forEach((kind, count) -> CommandText.printField(out, "  " + kind, count));
        CommandText.printField(
            out, "segments", journal.segments().size() + " of " + journal.segmentLength() + " bytes");
        for (final JournalInspection.SegmentFile file : journal.segments())
        {
            final long used = usedLimits.getOrDefault(file.name(), file.position()) - file.position();
            out.println("  " + file.name() + "  positions " + file.position() + " to " + file.limit() +
                "  used " + used);
        }
    }
}
