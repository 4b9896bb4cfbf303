// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.LongUnaryOperator;

import org.agrona.collections.LongHashSet;

import io.synod.annotation.Internal;
import io.synod.port.JournalRepairs;
import io.synod.protocol.Entry;
import io.synod.protocol.Slot;

/**
 * Tracks and repairs the damage that is found in a journal while the member runs ({@code docs/internals/damage.md}).
 * Writer thread only, except for {@link #onReport}.
 */
@Internal
public final class DamagedRecords implements JournalRepairs
{
    /** The writer trusts a record that it has appended for one to three of these periods. */
    private static final long TRUST_NS = 50_000_000L;
    private static final int SLOTS_PER_REVIEW = 8;

    final DamageReports reports = new DamageReports();
    private final IndexedRecords records;
    private final RecordVerifier verifier;
    private final RecordPatcher patcher;
    private final Entry scratch = new Entry();

    /** The slots that were found damaged. A slot that has since been replaced or truncated is removed lazily. */
    private final NavigableSet<Long> slots = new TreeSet<>();

    /** The positions of headers that could not be corrected. Each of them may make the next startup fail. */
    private final NavigableSet<Long> lostHeaders = new TreeSet<>();
    final LongUnaryOperator nextLostHeader = this::lostHeaderAfter;

    /** The positions of damaged bodies that are known, and that no slot may need any more. */
    private final LongHashSet damagedBodies;

    /** 0 until the first review, because startup has just verified all records. */
    private long trustedFrom;
    private long periodPosition = -1;
    private long periodNs;
    private long nowNs;
    private long found;
    private long examinations;
    private long lastPosition = -1;

    DamagedRecords(final IndexedRecords records, final Incarnation incarnation, final LongHashSet damagedBodies)
    {
        this.records = records;
        this.damagedBodies = damagedBodies;
        verifier = new RecordVerifier(records.segments, incarnation, () -> nowNs);
        patcher = new RecordPatcher(records.segments, verifier, incarnation, records.files.segmentLength());
    }

    /** Sets the callback with which other threads wake the writer thread when they have found damage. */
    public void onReport(final Runnable wakeWriter)
    {
        reports.wakeWriter = wakeWriter;
    }

    /**
     * The position from which the writer reads records without verifying them, because it has appended them within the
     * last 150 ms. This keeps checksums off the path of new commands. Readers on other threads verify all records.
     */
    public long trustedFrom()
    {
        return trustedFrom;
    }

    /** Whether the record at a position is trusted, and so is the record with its body. */
    boolean isTrusted(final long position)
    {
        return position >= trustedFrom && (trustedFrom == 0 || verifier.bodyPositionOf(position) >= trustedFrom);
    }

    @Override
    public int review(final long newNowNs)
    {
        nowNs = newNowNs;
        if (periodPosition < 0 || nowNs - periodNs >= TRUST_NS)
        {
            beginPeriod();
        }
        final DamageReports.Range range = reports.ranges.poll();
        int workCount = 0;
        if (range != null)
        {
            examine(range);
            workCount++;
        }
        for (; workCount < SLOTS_PER_REVIEW && !reports.slots.isEmpty(); workCount++)
        {
            recheck(reports.slots.pollFirst());
        }
        return workCount;
    }

    private void beginPeriod()
    {
        final boolean isContinued = periodPosition >= 0 && nowNs - periodNs < 2 * TRUST_NS;
        trustedFrom = isContinued ? periodPosition : records.tailPosition();
        periodPosition = records.tailPosition();
        periodNs = nowNs;
        while (!lostHeaders.isEmpty() && isHarmless(lostHeaders.first()))
        {
            lostHeaders.pollFirst();
        }
    }

    /** The position of the next header that is known to be lost, harmless or not; else {@link Long#MAX_VALUE}. */
    private long lostHeaderAfter(final long position)
    {
        final Long lost = lostHeaders.isEmpty() ? null : lostHeaders.higher(position);
        final Long harmless = reports.harmlessGaps.isEmpty() ? null : reports.harmlessGaps.higherKey(position);
        return Math.min(lost == null ? Long.MAX_VALUE : lost, harmless == null ? Long.MAX_VALUE : harmless);
    }

    private boolean isHarmless(final long lostHeader)
    {
        return !isKept(lostHeader) || verifier.isHeaderIntact(lostHeader) ||
            lostHeader % records.files.segmentLength() != 0 &&
            GapProof.covers(reports.harmlessGaps, lostHeader, lostHeader + 1);
    }

    /** Reads and verifies the entry at a position, and marks it as faulty if that fails. */
    boolean read(final long slot, final long position, final Entry into)
    {
        return verifier.readAll(slot, position, into) || examine(slot, into);
    }

    boolean readHeader(final long slot, final long position, final Entry into)
    {
        if (!verifier.isHeaderIntact(position))
        {
            recheck(slot);
        }
        return verifier.readHeader(slot, position, into);
    }

    @Override
    public void recheck(final long slot)
    {
        examine(slot, scratch);
    }

    /** Verifies a slot's entry, corrects what needs no peer, and returns whether the entry is now intact. */
    private boolean examine(final long slot, final Entry into)
    {
        final long position = records.slots.positionOfAny(slot);
        if (position == 0)
        {
            return false;
        }
        examinations++;
        final long foundBefore = found;
        final boolean hasHeaders = mendHeader(position) && mendHeader(verifier.bodyPositionOf(position));
        verifier.forget();
        if (hasHeaders && verifier.readAll(slot, position, into))
        {
            // Leave an entry that was faulty at startup to the acceptor, which tracks it.
            if (slots.remove(slot))
            {
                records.slots.set(slot, position);
            }
            return true;
        }
        if (!records.slots.isFaulty(slot))
        {
            // In this order, so that no reader takes the new damage for hopeless.
            noCopy(false);
            records.slots.set(slot, position | SlotIndex.FAULTY);
            slots.add(slot);
            if (found == foundBefore)
            {
                onFound(position);
            }
        }
        return false;
    }

    /** Returns whether the header at a position is intact, after correcting it if necessary. */
    private boolean mendHeader(final long position)
    {
        if (verifier.isHeaderIntact(position))
        {
            return true;
        }
        if (lostHeaders.contains(position) || !isKept(position))
        {
            return false;
        }
        onFound(position);
        final boolean isCorrected = patcher.correctHeader(position);
        if (!isCorrected)
        {
            lostHeaders.add(position);
        }
        return isCorrected;
    }

    /** Examines the records of a range that the scan has found damaged on disk. */
    private void examine(final DamageReports.Range range)
    {
        long position = range.position();
        if (!isKept(position))
        {
            return;
        }
        if (position % records.files.segmentLength() == 0)
        {
            if (!lostHeaders.contains(position))
            {
                onFound(position);
                if (!patcher.restoreSegmentHeader(position))
                {
                    lostHeaders.add(position);
                }
            }
            return;
        }
        while (range.limit() - position >= RecordDescriptor.HEADER_LENGTH)
        {
            final long foundBefore = found;
            if (!mendHeader(position))
            {
                return;
            }
            position += examineRecord(position, found == foundBefore && position == range.position());
        }
    }

    /** Examines a record whose header is intact, and returns the number of bytes that it occupies. */
    private int examineRecord(final long position, final boolean isUncounted)
    {
        final Segment segment = records.segments.at(position);
        final int length = RecordDescriptor.length(segment.buffer, segment.offset(position));
        final byte kind = RecordDescriptor.kind(segment.buffer, segment.offset(position));
        final boolean hasBody = RecordDescriptor.hasBody(kind);
        RecordReader.fill(segment, position, scratch);
        if (!hasBody || verifier.matches(scratch))
        {
            patcher.writeBack(position, hasBody ? length : RecordDescriptor.HEADER_LENGTH);
            if (isUncounted)
            {
                onFound(position);
            }
        }
        else
        {
            final long slot = scratch.slot();
            recheck(slot);
            if (!records.slots.isFaulty(slot) && damagedBodies.add(position))
            {
                // No slot needs this body, but the disk is suspect.
                onFound(position);
            }
        }
        return RecordDescriptor.alignedLength(length);
    }

    @Override
    public boolean restore(final Entry copy)
    {
        final long position = records.slots.positionOfAny(copy.slot());
        final long bodyPosition = verifier.isHeaderIntact(position) ? verifier.bodyPositionOf(position) : position;
        if (!verifier.isHeaderIntact(bodyPosition) && !patcher.restoreHeader(bodyPosition, copy))
        {
            return false;
        }
        lostHeaders.remove(bodyPosition);
        return patcher.restoreBody(bodyPosition, copy) && examine(copy.slot(), scratch);
    }

    @Override
    public long nextDamaged(final long fromSlot)
    {
        if (slots.isEmpty())
        {
            return Slot.NONE;
        }
        Long slot = slots.ceiling(fromSlot);
        while (slot != null && !records.slots.isFaulty(slot))
        {
            slots.remove(slot);
            slot = slots.higher(slot);
        }
        return slot == null ? Slot.NONE : slot;
    }

    @Override
    public void noCopy(final boolean isNoCopy)
    {
        reports.isNoCopy = isNoCopy;
    }

    /** Whether no member has intact copies of the damaged entries, if there are any. */
    public boolean isNoCopy()
    {
        return reports.isNoCopy;
    }

    @Override
    public long found()
    {
        return found;
    }

    /** A number that grows whenever an entry is examined. A reader that waits for an entry should then try again. */
    public long examinations()
    {
        return examinations;
    }

    /** The number of entries that wait for an intact copy. */
    public int damagedCount()
    {
        return nextDamaged(Slot.FIRST) == Slot.NONE ? 0 : slots.size();
    }

    /** The name of the file in which damage was last found. Call this only if {@link #found} is not 0. */
    public String lastFile()
    {
        return fileOf(lastPosition);
    }

    /** The name of a file that is damaged so that the member could not start again; null if there is none. */
    public String lostFile()
    {
        final long unreadable = reports.unreadablePosition;
        if (unreadable >= 0 && isKept(unreadable))
        {
            return fileOf(unreadable);
        }
        return lostHeaders.isEmpty() ? null : fileOf(lostHeaders.first());
    }

    private String fileOf(final long position)
    {
        return SegmentDescriptor.nameOf(position & -records.files.segmentLength());
    }

    private boolean isKept(final long position)
    {
        return position >= records.files.neededFrom() && records.files.contains(position);
    }

    private void onFound(final long position)
    {
        found++;
        lastPosition = position;
    }
}
