// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import io.synod.port.RecordHandler;

/**
 * What a journal says, without its member: each record is handed to an acceptor as at a start, and the entries can be
 * read. Nothing can be appended, and no file is changed. If records are lost that the member had vouched for, it ends
 * before them: the member itself may not go on then, but its log may be all that is left.
 */
final class RecalledJournal extends IndexedRecords
{
    private final Recovery recovery;
    private final long startPosition;
    private final long tailPosition;

    RecalledJournal(
        final Storage storage,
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
        new Replayer(this, new CutPoints(files.segmentLength()), recovery.damagedBodies, isTruncated, handler)
            .run(tailPosition);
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
