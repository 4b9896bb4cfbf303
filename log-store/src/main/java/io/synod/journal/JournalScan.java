// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import java.io.EOFException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.stream.IntStream;

import org.agrona.concurrent.UnsafeBuffer;

import io.synod.protocol.Entry;
import io.synod.protocol.Slot;

import static io.synod.journal.RecordDescriptor.HEADER_LENGTH;

/**
 * One pass of the background scan over a journal. It verifies every record, including promises and marks, because a
 * damaged header of any kind can make startup fail. It uses neither mappings nor the slot index, so the journal
 * may be truncated or closed at any time.
 */
final class JournalScan
{
    /** The most slots that are reported on each side of a damaged range. Readers find any others. */
    private static final int MAX_SUSPECTS = 4096;

    private final Segments files;
    private final Incarnation incarnation;
    private final DamageReports reports;
    private final ScanInput input;
    private final RecordVerifier verifier;
    private final GapProof proof;
    private final Entry entry = new Entry();
    private long position;
    private long unreadablePosition = -1;

    /** The slot of the last entry with an intact header, and how many records may have been lost since. */
    private long lastSlot = Slot.NONE;
    private long lostRecords;

    JournalScan(final Segments files, final Identity identity, final DamageReports reports, final ScanInput input)
    {
        this.files = files;
        this.incarnation = identity.incarnation();
        this.reports = reports;
        this.input = input;
        verifier = new RecordVerifier(null, incarnation, null);
        proof = new GapProof(identity.startPosition(), firstKept(), files.segmentLength());
    }

    void run(final long tailPosition) throws IOException
    {
        for (long base = firstKept(); base < tailPosition; base = Math.max(base + files.segmentLength(), firstKept()))
        {
            scanSegment(base, Math.min(tailPosition, base + files.segmentLength()));
        }
        reports.harmlessGaps = proof.harmlessGaps(tailPosition);
        if (reports.unreadablePosition != unreadablePosition)
        {
            reports.unreadablePosition = unreadablePosition;
            reports.wakeWriter.run();
        }
    }

    private long firstKept()
    {
        return Math.max(files.firstPosition(), files.neededFrom());
    }

    private void scanSegment(final long base, final long limit) throws IOException
    {
        position = base;
        try
        {
            input.open(SegmentDescriptor.nameOf(base), limit - base);
        }
        catch (final NoSuchFileException missing)
        {
            onUnreadable();
            return;
        }
        try
        {
            if (!isSegmentHeader(input.read(0, SegmentDescriptor.HEADER_LENGTH), base))
            {
                reports.onRange(base, base + SegmentDescriptor.HEADER_LENGTH);
            }
            position = base + SegmentDescriptor.HEADER_LENGTH;
            // A truncated file may be zeroed for reuse while it is being read.
            while (limit - position >= HEADER_LENGTH && base >= firstKept())
            {
                position = isHeader(base, position) ? scanRecord(base) : skipDamage(base, limit);
            }
        }
        catch (final IOException unreadable)
        {
            onUnreadable();
        }
    }

    /** The writer must not examine such a range, because reading it through a mapping would crash the process. */
    private void onUnreadable()
    {
        if (position >= firstKept())
        {
            unreadablePosition = position;
            reports.unreadablePosition = position;
            reports.wakeWriter.run();
        }
    }

    private boolean isSegmentHeader(final UnsafeBuffer found, final long base)
    {
        final int format = SmallFile.formatVersion(found);
        final UnsafeBuffer expected = SegmentDescriptor.header(format, base, files.segmentLength(), incarnation);
        return IntStream.range(0, found.capacity()).allMatch(i -> found.getByte(i) == expected.getByte(i));
    }

    private boolean isHeader(final long base, final long at) throws IOException
    {
        return verifier.isHeader(input.read(at - base, HEADER_LENGTH), 0, at);
    }

    /** Verifies the body of the record at {@link #position}, and returns the position of the next record. */
    private long scanRecord(final long base) throws IOException
    {
        final UnsafeBuffer header = input.read(position - base, HEADER_LENGTH);
        final int length = RecordDescriptor.length(header, 0);
        final byte kind = RecordDescriptor.kind(header, 0);
        final long end = position + RecordDescriptor.alignedLength(length);
        proof.onRecord(header, 0);
        if (RecordDescriptor.hasBody(kind) || kind == RecordDescriptor.RE_ACCEPT)
        {
            lastSlot = RecordDescriptor.slot(header, 0);
            reportNeighbors(-1);
            lostRecords = 0;
        }
        if (RecordDescriptor.hasBody(kind))
        {
            RecordReader.fill(input.read(position - base, length), 0, entry);
            if (!verifier.matches(entry))
            {
                reports.onRange(position, end);
            }
        }
        return end;
    }

    /** Reports the range up to the next intact header, and returns its end. */
    private long skipDamage(final long base, final long limit) throws IOException
    {
        long end = position + HEADER_LENGTH;
        try
        {
            while (limit - end >= HEADER_LENGTH && !isHeader(base, end))
            {
                end += RecordDescriptor.ALIGNMENT;
            }
            end = limit - end >= HEADER_LENGTH ? end : limit;
        }
        catch (final EOFException shortFile)
        {
            // The damaged record is the padding of a segment that was closed early.
            onGap(position + HEADER_LENGTH);
            return limit;
        }
        onGap(end);
        lostRecords = Math.min(MAX_SUSPECTS, lostRecords + (end - position) / HEADER_LENGTH);
        reportNeighbors(1);
        return end;
    }

    private void onGap(final long limit)
    {
        proof.onGap(position, limit);
        if (!GapProof.covers(reports.harmlessGaps, position, limit))
        {
            reports.onRange(position, limit);
        }
    }

    /** A lost header does not name its slot, but that is usually close to the slots of the records around it. */
    private void reportNeighbors(final int direction)
    {
        for (long i = 1; i <= lostRecords && lastSlot + direction * i >= Slot.FIRST; i++)
        {
            reports.onSlot(lastSlot + direction * i);
        }
    }
}
