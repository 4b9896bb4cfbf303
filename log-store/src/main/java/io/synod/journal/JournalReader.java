// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import java.util.function.Consumer;

import io.synod.annotation.Internal;
import io.synod.protocol.Entry;

/**
 * Reads decided slots concurrently with the journal's writer, without blocking. Only one thread at a time may use a
 * reader, and only for slots that the writer has published as decided. Each reader has private mappings, so no other
 * thread can unmap what it is reading.
 */
@Internal
public final class JournalReader implements AutoCloseable
{
    private final SegmentView segments;
    private final SlotIndex index;
    private final RecordVerifier verifier;
    private final DamageReports reports;
    private final Consumer<JournalReader> onClose;

    JournalReader(
        final SegmentView segments,
        final SlotIndex index,
        final RecordVerifier verifier,
        final DamageReports reports,
        final Consumer<JournalReader> onClose)
    {
        this.segments = segments;
        this.index = index;
        this.verifier = verifier;
        this.reports = reports;
        this.onClose = onClose;
    }

    /**
     * Reads the entry of a slot that the writer knows to be decided. The body is not copied, and is valid until the
     * next call. Returns false if the journal has no entry for the slot, if the entry is damaged, or if the slot is
     * truncated. The entry's checksum is verified, and damage is reported to the writer, which has it repaired.
     */
    public boolean read(final long slot, final Entry into)
    {
        final long position = index.position(slot);
        return position != 0 && (verifier.read(slot, position, into) || report(slot));
    }

    /** Like {@link #read}, without the body. This succeeds even if the body is damaged. */
    public boolean readHeader(final long slot, final Entry into)
    {
        final long position = index.positionOfAny(slot);
        return position != 0 && (verifier.readHeader(slot, position, into) || !index.isFaulty(slot) && report(slot));
    }

    /** Whether a slot's entry is damaged, and no member has an intact copy. */
    public boolean isLost(final long slot)
    {
        return index.isFaulty(slot) && reports.isNoCopy;
    }

    private boolean report(final long slot)
    {
        reports.onSlot(slot);
        return false;
    }

    /** Returns the first slot that is not truncated, at least 1. It may increase between calls. */
    public long firstSlotKept()
    {
        return index.firstSlotKept();
    }

    /** Returns a time that no entry before {@link #firstSlotKept} exceeds; {@link Long#MAX_VALUE} if none is known. */
    public long latestTimeBefore(final long firstSlotKept)
    {
        return index.latestTimeBefore(firstSlotKept);
    }

    /** Unmaps truncated files to free their disk space. A thread that rarely reads should call this periodically. */
    public void releaseTruncated()
    {
        segments.releaseTruncated();
    }

    /**
     * Stops the journal from closing this reader, so that the body of the last entry read stays mapped. The caller must
     * not read again, and must close this reader itself. Any thread may call this.
     */
    public void detach()
    {
        onClose.accept(this);
    }

    /** Unmaps the files. Call this on the reading thread, or after that thread has stopped reading. */
    @Override
    public void close()
    {
        onClose.accept(this);
        segments.close();
    }
}
