// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import java.lang.invoke.VarHandle;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.stream.IntStream;

import org.agrona.collections.Long2LongHashMap;
import org.agrona.collections.LongHashSet;
import org.agrona.concurrent.UnsafeBuffer;

import static io.synod.journal.RecordScanner.Found;

/**
 * Determines at startup where the journal ends and which entries are damaged. Only {@link #cutTail} changes files.
 * <p>
 * Damage after the last position known to be durable is a <em>torn tail</em> if no valid record follows it, or if it
 * looks like blocks that never reached the disk. Such blocks are zero, because segments are zero-filled before use. The
 * journal then ends before the damage. This is safe because records become durable in order, so the member has not
 * acknowledged any later record.
 * <p>
 * All other damage is <em>corruption</em>. If only an entry's body is damaged, the member fetches the entry from its
 * peers. If a header is damaged, the member cannot know what it promised or accepted there, and must not start,
 * unless later records supply a {@link GapProof}.
 */
final class Recovery
{
    private static final int SECTOR_LENGTH = 512;

    /** The offsets of header fields that are not zero once they are written. */
    private static final int[] NONZERO_FIELDS = {
        RecordDescriptor.POSITION_OFFSET, RecordDescriptor.BODY_POSITION_OFFSET, RecordDescriptor.HEADER_CHECKSUM_OFFSET
    };

    /** Receives a scan's findings in position order. */
    interface Observer
    {
        /** Called for each record. Returning false ends the scan, with the tail after this record. */
        default boolean onRecord(final boolean isBodyIntact, final Segment segment, final long position)
        {
            return true;
        }

        /** Called for each invalid range that is followed by a valid record. Returning false ends the scan. */
        default boolean onGap(final long position, final long limit)
        {
            return true;
        }
    }

    static final Observer NO_OBSERVER = new Observer()
    {
    };

    /** A range without a valid record, or a record with a damaged body. */
    private record Damage(long position, long limit, boolean isHeader, boolean isUnwritten)
    {
    }

    private final Segments files;
    private final SegmentView segments;
    private final RecordScanner scanner;
    private final GapProof proof;
    private final List<Damage> damages = new ArrayList<>();
    /** All damage and its consequences, ordered by position. */
    final List<JournalDamage> verdicts = new ArrayList<>();
    /** Positions of records whose bodies are damaged. */
    final LongHashSet damagedBodies = new LongHashSet();

    /** For each slot with a damaged entry, the position of a later intact copy, or 0 if there is none. */
    private final Long2LongHashMap replacedAt = new Long2LongHashMap(-1);

    /** Whether the page cache still has all unsynced writes of the crashed process ({@link Mark#isMemoryKept}). */
    private final boolean isMemoryKept;
    private long durablePosition;
    private long lastGoodEnd;
    private long tailPosition;

    Recovery(
        final Segments files,
        final SegmentView segments,
        final Identity identity,
        final Mark mark,
        final boolean isThisBoot)
    {
        this.files = files;
        this.segments = segments;
        this.scanner = new RecordScanner(segments, files.firstPosition(), identity, mark.life());
        this.proof = new GapProof(identity.startPosition(), files.firstPosition(), files.segmentLength());
        this.durablePosition = mark.durablePosition();
        this.isMemoryKept = mark.isMemoryKept(isThisBoot);
        this.lastGoodEnd = scanner.position();
    }

    /** Scans all records, and throws a {@link StorageFault} if acknowledged records may be lost. */
    Recovery run()
    {
        scan(NO_OBSERVER);
        for (final JournalDamage verdict : verdicts)
        {
            if (verdict.kind() == JournalDamage.Kind.MEMBER_LOST)
            {
                throw new StorageFault(verdict.file(), verdict.position(), verdict.meaning()).asDamage();
            }
        }
        return this;
    }

    /** Scans all records and classifies any damage. Another process may append meanwhile. */
    Recovery scan(final Observer observer)
    {
        Found found = scanner.look();
        boolean isWanted = true;
        while (isWanted && found != Found.END)
        {
            if (found == Found.NOTHING)
            {
                final long from = scanner.position();
                if (!scanner.skipToHeader())
                {
                    break;
                }
                if (!returnIfAppended(from))
                {
                    damages.add(new Damage(from, scanner.position(), true, isGapUnwritten(from, scanner.position())));
                    proof.onGap(from, scanner.position());
                    isWanted = observer.onGap(from, scanner.position());
                }
            }
            else
            {
                onRecord(found);
                isWanted = observer.onRecord(found == Found.RECORD, scanner.segment(), scanner.position());
                scanner.skip();
            }
            found = isWanted ? scanner.look() : Found.END;
        }
        tailPosition = files.nextRecordPosition(lastGoodEnd);
        if (isWanted)
        {
            classifyDamages();
            harmlessGaps().forEach(this::excuse);
        }
        return this;
    }

    /** Position of the first byte after the tail that is not zero; {@code -1} if there is none. */
    long firstByteAfterTail()
    {
        for (Segment segment = segmentOf(tailPosition); segment != null; segment = segments.after(segment))
        {
            int offset = segment.offset(Math.max(tailPosition, segment.firstRecord()));
            if (!isZero(segment.buffer, offset, segment.length))
            {
                while (segment.buffer.getByte(offset) == 0)
                {
                    offset++;
                }
                return segment.basePosition + offset;
            }
        }
        return -1;
    }

    /** Position up to which the member knew its records to be durable. */
    long durablePosition()
    {
        return durablePosition;
    }

    /** End of the last record that is kept. */
    long tailPosition()
    {
        return tailPosition;
    }

    /**
     * Zeroes and syncs everything after the tail, so that a later startup finds no stale records there. If {@code
     * isRewriteNeeded}, bytes that are zero already are rewritten too. That is necessary if those zeros may not have
     * reached the disk, for example because an earlier call of this method failed.
     */
    void cutTail(final boolean isRewriteNeeded)
    {
        for (Segment segment = segmentOf(tailPosition); segment != null; segment = segments.after(segment))
        {
            final long from = Math.max(tailPosition, segment.firstRecord());
            final int offset = segment.offset(from);
            if (isRewriteNeeded || !isZero(segment.buffer, offset, segment.length))
            {
                segment.buffer.setMemory(offset, segment.length - offset, (byte)0);
                segment.rewrite(from, segment.limit());
                segment.force(from, segment.limit());
            }
        }
    }

    private Segment segmentOf(final long position)
    {
        final Segment segment = segments.at(position);
        return segment != null ? segment : segments.at(position - 1);
    }

    private void onRecord(final Found found)
    {
        final UnsafeBuffer buffer = scanner.buffer();
        final long slot = RecordDescriptor.slot(buffer, scanner.offset());
        durablePosition = Math.max(durablePosition, RecordDescriptor.durablePosition(buffer, scanner.offset()));
        proof.onRecord(buffer, scanner.offset());
        if (found == Found.RECORD)
        {
            lastGoodEnd = scanner.end();
            if (RecordDescriptor.hasBody(RecordDescriptor.kind(buffer, scanner.offset())))
            {
                replacedAt.replace(slot, scanner.position());
            }
            return;
        }
        replacedAt.putIfAbsent(slot, 0);
        final long bodyFrom = scanner.position() + RecordDescriptor.HEADER_LENGTH;
        damages.add(new Damage(
            scanner.position(), scanner.end(), false, isUnwritten(scanner.segment(), bodyFrom, scanner.end())));
    }

    /** Moves back to a position, and returns true, if another process has appended a record there meanwhile. */
    private boolean returnIfAppended(final long position)
    {
        // The scan has seen a later record, so after this memory barrier all earlier records are visible too.
        VarHandle.acquireFence();
        return scanner.returnTo(position);
    }

    private void classifyDamages()
    {
        for (final Damage damage : damages)
        {
            final boolean isAfterDurable = damage.position() >= durablePosition;
            final boolean isLast = damage.position() >= lastGoodEnd;
            final boolean isTorn = isMemoryKept ? isLast && damage.isHeader() : isLast || damage.isUnwritten();
            if (isAfterDurable && isTorn)
            {
                tailPosition = damage.position();
                verdicts.add(verdict(JournalDamage.Kind.TORN_TAIL, damage.position(), lastGoodEnd,
                    "the records from here on are incomplete, and the member has not acknowledged them."));
                break;
            }
            if (damage.isHeader())
            {
                verdicts.add(verdict(JournalDamage.Kind.MEMBER_LOST, damage.position(), damage.limit(),
                    "no record can be read up to position " + damage.limit() + ", but valid ones follow. The " +
                        "promises and entries stored there are lost: replace the member."));
                continue;
            }
            damagedBodies.add(damage.position());
            tailPosition = Math.max(tailPosition, files.nextRecordPosition(damage.limit()));
            verdicts.add(lost(damage));
        }
        if (tailPosition < durablePosition)
        {
            verdicts.add(verdict(JournalDamage.Kind.MEMBER_LOST, tailPosition, durablePosition,
                "the records end here, but they were durable up to position " + durablePosition +
                    ". The promises and entries stored there are lost: replace the member."));
        }
    }

    /** The limits, by position, of the ranges without readable headers that replay may skip. */
    NavigableMap<Long, Long> harmlessGaps()
    {
        final NavigableMap<Long, Long> gaps = proof.harmlessGaps(tailPosition);
        // A read-only journal ends at any other gap, and may then lack the records that a proof needs.
        return damages.stream().filter(damage -> damage.isHeader() && damage.position() < tailPosition)
            .allMatch(damage -> gaps.containsKey(damage.position())) ? gaps : Collections.emptyNavigableMap();
    }

    private void excuse(final long position, final long limit)
    {
        verdicts.replaceAll(found -> found.position() != position ? found : verdict(JournalDamage.Kind.ENTRY_REPLACED,
            position, limit, "no record can be read here, but later records replace all that was stored."));
    }

    private JournalDamage lost(final Damage damage)
    {
        final Segment segment = segments.at(damage.position());
        final long slot = RecordDescriptor.slot(segment.buffer, segment.offset(damage.position()));
        final long laterCopy = replacedAt.get(slot);
        return laterCopy > damage.position() ?
            verdict(JournalDamage.Kind.ENTRY_REPLACED, damage.position(), damage.limit(),
                "the entry of slot " + slot + " cannot be read here; a later copy is at position " + laterCopy + ".") :
            verdict(JournalDamage.Kind.ENTRY_LOST, damage.position(), damage.limit(),
                "the entry of slot " + slot + " cannot be read: the member will fetch it from its peers.");
    }

    private JournalDamage verdict(
        final JournalDamage.Kind kind, final long position, final long limit, final String meaning)
    {
        final long inFile = files.contains(position) ? position : position - 1;
        final String file = SegmentDescriptor.nameOf(inFile & -files.segmentLength());
        return new JournalDamage(file, kind, position, limit, meaning);
    }

    /**
     * Returns whether an invalid range looks like a write that never reached the disk. That includes a range beyond the
     * end of a growing file, whose last extension may have been lost in a crash.
     */
    private boolean isGapUnwritten(final long from, final long limit)
    {
        final Segment segment = segments.at(from);
        return segment.limit() < segments.endOf(segment) && limit > segment.limit() ||
            isUnwritten(segment, from, from + RecordDescriptor.HEADER_LENGTH) || isHalfWritten(segment, from);
    }

    /**
     * Whether a sector of a header reached the disk while the header was being written, as it can with the fsync of the
     * previous record. The sector is then zero from within the header to its end.
     */
    private static boolean isHalfWritten(final Segment segment, final long position)
    {
        return IntStream.of(NONZERO_FIELDS).mapToLong(field -> position + field)
            .anyMatch(from -> isUnwritten(segment, from, (from / SECTOR_LENGTH + 1) * SECTOR_LENGTH));
    }

    /** Whether a sector in the range has only zeros, so that it may never have been written. */
    private static boolean isUnwritten(final Segment segment, final long from, final long limit)
    {
        int offset = segment.offset(from);
        final int end = segment.offset(Math.min(limit, segment.limit()));
        while (offset < end)
        {
            final int sectorEnd = Math.min(end, (offset / SECTOR_LENGTH + 1) * SECTOR_LENGTH);
            if (isZero(segment.buffer, offset, sectorEnd))
            {
                return true;
            }
            offset = sectorEnd;
        }
        return false;
    }

    static boolean isZero(final UnsafeBuffer buffer, final int from, final int limit)
    {
        int offset = from;
        for (; offset <= limit - Long.BYTES; offset += Long.BYTES)
        {
            if (buffer.getLong(offset) != 0)
            {
                return false;
            }
        }
        for (; offset < limit; offset++)
        {
            if (buffer.getByte(offset) != 0)
            {
                return false;
            }
        }
        return true;
    }
}
