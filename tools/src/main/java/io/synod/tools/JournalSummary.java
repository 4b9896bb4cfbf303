// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.util.Map;
import java.util.TreeMap;

import io.synod.journal.InspectedRecord;
import io.synod.journal.InspectionHandler;
import io.synod.journal.RecordDescriptor;
import io.synod.protocol.Ballot;
import io.synod.protocol.Entry;
import io.synod.protocol.EntryKind;

/** Collects the numbers for {@code journal info}. */
final class JournalSummary implements InspectionHandler
{
    final Map<String, Long> recordsOfKind = new TreeMap<>();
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
            onEntry(entry);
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

    long promisedBallot()
    {
        return promisedBallot;
    }

    long decidedThrough()
    {
        return decidedThrough;
    }

    /** Bytes from the beginning of a segment to the end of its last record. */
    long usedOf(final String file, final long segmentPosition)
    {
        return usedLimits.getOrDefault(file, segmentPosition) - segmentPosition;
    }

    String slots()
    {
        return lastSlot == 0 ? "none" : firstSlot + " to " + lastSlot;
    }

    String sequences()
    {
        return lastSequence == 0 ? "none" : firstSequence + " to " + lastSequence;
    }

    private void onEntry(final Entry entry)
    {
        firstSlot = Math.min(firstSlot, entry.slot());
        lastSlot = Math.max(lastSlot, entry.slot());
        if (entry.kind() == EntryKind.BATCH)
        {
            firstSequence = Math.min(firstSequence, entry.firstSequence());
            lastSequence = Math.max(lastSequence, entry.nextSequence() - 1);
        }
    }
}
