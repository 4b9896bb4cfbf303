// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import java.util.NavigableMap;

import org.agrona.DirectBuffer;
import org.agrona.collections.LongHashSet;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.port.AcceptorState;
import io.synod.port.RecordHandler;

/**
 * Replays a journal's records into the protocol core at startup. In a truncated journal, replay starts at the first
 * record that carries the acceptor's state (see {@link RecordDescriptor#DECIDED_MARK}). The records before that one
 * belong to truncated slots.
 */
final class Replayer
{
    private final IndexedRecords records;
    private final TruncationPoints truncationPoints;
    private final LongHashSet damagedBodies;
    private final NavigableMap<Long, Long> gaps;
    private final RecordHandler handler;
    private final AcceptorState state = new AcceptorState();
    private boolean isBegun;

    /** Whether a gap was skipped, and the mark that restates the acceptor's state has not come yet. */
    private boolean isAfterGap;

    /**
     * Creates a single-use replayer. {@code damagedBodies} has the positions of records whose bodies are damaged, and
     * {@code gaps} the {@link GapProof#harmlessGaps}.
     */
    Replayer(
        final IndexedRecords records,
        final TruncationPoints truncationPoints,
        final LongHashSet damagedBodies,
        final NavigableMap<Long, Long> gaps,
        final boolean isTruncated,
        final RecordHandler handler)
    {
        this.records = records;
        this.truncationPoints = truncationPoints;
        this.damagedBodies = damagedBodies;
        this.gaps = gaps;
        this.isBegun = !isTruncated;
        this.handler = handler;
    }

    /**
     * Replays the records before {@code tailPosition} in the order in which they were appended. Throws if the journal's
     * first files are missing and no remaining record carries the acceptor's state.
     */
    void run(final long tailPosition)
    {
        final long firstPosition = records.files.firstPosition();
        records.slots.memory.beginReplay();
        long position = firstPosition + SegmentDescriptor.HEADER_LENGTH;
        while (position < tailPosition)
        {
            if (!gaps.isEmpty() && gaps.containsKey(position))
            {
                position = gaps.get(position);
                isAfterGap = isBegun;
            }
            final Segment segment = records.segments.at(position);
            final int offset = segment.offset(position);
            final int length = RecordDescriptor.length(segment.buffer, offset);
            final byte kind = RecordDescriptor.kind(segment.buffer, offset);
            final long end = records.segments.endOf(segment);
            if (kind != RecordDescriptor.PADDING)
            {
                onRecord(kind, segment, position);
            }
            else
            {
                records.onPadding(position, length);
            }
            position += RecordDescriptor.alignedLength(length);
            if (end - position < RecordDescriptor.HEADER_LENGTH)
            {
                position = end + SegmentDescriptor.HEADER_LENGTH;
            }
        }
        records.slots.memory.endReplay();
        if (!isBegun)
        {
            throw new StorageFault(SegmentDescriptor.nameOf(firstPosition), "is not the start of the journal, and " +
                "the files before it are missing: put them back, or replace the member.").asDamage();
        }
    }

    private void onRecord(final byte kind, final Segment segment, final long position)
    {
        final UnsafeBuffer buffer = segment.buffer;
        final int offset = segment.offset(position);
        final boolean isState = RecordDescriptor.isMarkWithState(kind, buffer, offset);
        if (isBegun)
        {
            final long bodyPosition = RecordDescriptor.bodyPosition(buffer, offset);
            records.onRecord(position, damagedBodies.contains(bodyPosition));
            if (isAfterGap)
            {
                onRecordAfterGap(kind, buffer, offset);
            }
            else
            {
                dispatch(kind, buffer, offset);
            }
        }
        else if (isState)
        {
            isBegun = true;
            records.dropThrough(RecordDescriptor.firstSequence(buffer, offset));
            records.slots.onTruncationPoint(
                RecordDescriptor.slot(buffer, offset), RecordDescriptor.timeNs(buffer, offset));
            handler.onStateRecord(stateAt(buffer, offset));
        }
        else if (RecordDescriptor.hasBody(kind))
        {
            records.onDropped(position);
        }
        if (isState)
        {
            truncationPoints.add(position, position + RecordDescriptor.HEADER_LENGTH,
                RecordDescriptor.firstSequence(buffer, offset), stateAt(buffer, offset));
        }
    }

    /** Keeps accepts from the acceptor until the next mark, because it would take the gap for a hole. */
    private void onRecordAfterGap(final byte kind, final DirectBuffer buffer, final int offset)
    {
        if (kind == RecordDescriptor.ACCEPT)
        {
            records.place(RecordDescriptor.slot(buffer, offset));
        }
        else if (RecordDescriptor.isMarkWithState(kind, buffer, offset))
        {
            isAfterGap = false;
            handler.onStateRecord(stateAt(buffer, offset));
        }
        else
        {
            dispatch(kind, buffer, offset);
        }
    }

    private AcceptorState stateAt(final DirectBuffer buffer, final int offset)
    {
        return state
            .chain(
                RecordDescriptor.ballot(buffer, offset),
                RecordDescriptor.originBallot(buffer, offset),
                RecordDescriptor.chainFrom(buffer, offset),
                RecordDescriptor.recoveryEnd(buffer, offset))
            .decided(RecordDescriptor.slot(buffer, offset), RecordDescriptor.timeNs(buffer, offset));
    }

    private void dispatch(final byte kind, final DirectBuffer buffer, final int offset)
    {
        switch (kind)
        {
            case RecordDescriptor.ACCEPT, RecordDescriptor.RE_ACCEPT -> handler.onAcceptRecord(
                RecordDescriptor.ballot(buffer, offset),
                RecordDescriptor.slot(buffer, offset),
                RecordDescriptor.chainFrom(buffer, offset),
                RecordDescriptor.recoveryEnd(buffer, offset));

            case RecordDescriptor.DECIDED_ENTRY -> handler.onDecidedEntryRecord(
                RecordDescriptor.ballot(buffer, offset), RecordDescriptor.slot(buffer, offset));

            case RecordDescriptor.PROMISE -> handler.onPromiseRecord(RecordDescriptor.ballot(buffer, offset));

            case RecordDescriptor.SNAPSHOT -> handler.onSnapshotRecord(
                RecordDescriptor.ballot(buffer, offset), RecordDescriptor.slot(buffer, offset));

            default -> handler.onDecidedMarkRecord(RecordDescriptor.slot(buffer, offset));
        }
    }
}
