// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import io.synod.port.RecordHandler;

/**
 * A read-only journal that can be replayed into an acceptor, as at startup, and whose entries can be read. If
 * acknowledged records are lost, this journal ends before the first lost record. The member could not start in that
 * case, but this class still reads the records before the loss, because they may be the only copy left.
 */
final class ReadOnlyJournal extends IndexedRecords
{
    private final Recovery recovery;
    private final long startPosition;
    private final long tailPosition;

    ReadOnlyJournal(
        final ReadableStorage storage,
        final Segments files,
        final SegmentView segments,
        final Recovery recovery,
        final long startPosition)
    {
        super(files, segments, storage, JournalConfig.DEFAULT_INDEX_PAGE_SLOTS);
        this.recovery = recovery;
        this.startPosition = startPosition;
        tailPosition = recovery.verdicts.stream()
            .filter(damage -> damage.kind() == JournalDamage.Kind.MEMBER_LOST)
            .mapToLong(JournalDamage::position)
            .reduce(recovery.tailPosition(), Math::min);
    }

    @Override
    public void replay(final RecordHandler handler)
    {
        final boolean isTruncated = files.firstPosition() > startPosition;
        new Replayer(this, new TruncationPoints(files.segmentLength()), recovery.damagedBodies,
            recovery.harmlessGaps(), isTruncated, handler).run(tailPosition);
    }

    @Override
    public void close()
    {
        slots.close();
    }

    @Override
    public long tailPosition()
    {
        return tailPosition;
    }
}
