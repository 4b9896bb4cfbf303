// SPDX-License-Identifier: Apache-2.0
package io.synod.member.storage;

import io.synod.journal.MappedJournal;
import io.synod.protocol.Entry;
import io.synod.retention.TruncatableLog;

/** Presents the member's journal as a {@link TruncatableLog}, through which the retention code truncates it. */
public class TruncatableJournal implements TruncatableLog
{
    private final MappedJournal journal;
    private final Entry probe;

    public TruncatableJournal(final MappedJournal journal, final Entry probe)
    {
        this.journal = journal;
        this.probe = probe;
    }

    @Override
    public long tailPosition()
    {
        return journal.tailPosition();
    }

    @Override
    public long durablePosition()
    {
        return journal.durablePosition();
    }

    @Override
    public long firstPosition()
    {
        return journal.firstPositionKept();
    }

    @Override
    public int segmentLength()
    {
        return journal.segmentLength();
    }

    @Override
    public long appendedBytes()
    {
        return journal.appendedBytes();
    }

    @Override
    public long positionKeeping(final long bytes)
    {
        return journal.positionKeeping(bytes);
    }

    @Override
    public long positionOf(final long slot)
    {
        return journal.positionOf(slot);
    }

    @Override
    public boolean readHeader(final long slot, final Entry into)
    {
        return journal.readHeader(slot, into);
    }

    @Override
    public void dropThrough(final long slot)
    {
        journal.dropThrough(slot);
    }

    @Override
    public boolean hasDroppedRecords()
    {
        return journal.hasDroppedRecords();
    }

    @Override
    public void closeFileWithDroppedRecords()
    {
        journal.closeFileWithDroppedRecords();
    }

    @Override
    public void eraseTruncated()
    {
        journal.eraseTruncated();
    }

    @Override
    public long firstSlotKept()
    {
        return journal.firstSlotKept();
    }

    @Override
    public long positionFrom(final long timeNs)
    {
        return journal.positionFrom(timeNs);
    }

    @Override
    public long sequenceAfter(final long slot)
    {
        return journal.readHeader(slot, probe) ? probe.nextSequence() : UNKNOWN;
    }

    @Override
    public boolean truncate(final long throughSlot, final long neededPosition)
    {
        return journal.truncate(throughSlot, neededPosition);
    }

    @Override
    public boolean isTruncatable(final long throughSlot, final long neededPosition)
    {
        return journal.isTruncatable(throughSlot, neededPosition);
    }

    @Override
    public boolean isOutOfSpace()
    {
        return journal.syncer().isOutOfSpace();
    }

    @Override
    public void leave(final long bytes)
    {
        journal.syncer().leaveFree(bytes);
    }
}
