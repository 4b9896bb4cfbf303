// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import org.agrona.collections.LongHashSet;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.port.AcceptorState;
import io.synod.port.RecordHandler;

/**
 * Hands the records of a journal to the core at a start. If older files were removed, it begins with the first state of
 * the acceptor: the records before it belong to what was truncated.
 */
final class Replayer implements Replay.Visitor
{
    private final SlotRecords slots;
    private final CutPoints cutPoints;
    private final LongHashSet damagedBodies;
    private final RecordHandler handler;
    private final AcceptorState state = new AcceptorState();
    private boolean isBegun;

    /** For one replay. {@code damagedBodies} has the positions of records whose bodies are damaged. */
    Replayer(
        final SlotRecords slots,
        final CutPoints cutPoints,
        final LongHashSet damagedBodies,
        final boolean isTruncated,
        final RecordHandler handler)
    {
        this.slots = slots;
        this.cutPoints = cutPoints;
        this.damagedBodies = damagedBodies;
        this.isBegun = !isTruncated;
        this.handler = handler;
    }

    @Override
    public void onRecord(final byte kind, final Segment segment, final long position)
    {
        final UnsafeBuffer buffer = segment.buffer;
        final int offset = segment.offset(position);
        final boolean isState = Replay.isState(kind, buffer, offset);
        if (isBegun)
        {
            final long bodyPosition = RecordDescriptor.bodyPosition(buffer, offset);
            slots.onRecord(position, damagedBodies.contains(bodyPosition));
            Replay.dispatch(kind, buffer, offset, handler);
        }
        else if (isState)
        {
            isBegun = true;
            slots.dropThrough(RecordDescriptor.firstSequence(buffer, offset));
            handler.onStateRecord(Replay.state(buffer, offset, state));
        }
        if (isState)
        {
            cutPoints.add(position, position + RecordDescriptor.HEADER_LENGTH,
                RecordDescriptor.firstSequence(buffer, offset), RecordDescriptor.timeNs(buffer, offset));
        }
    }

    /** Refuses a journal whose first files are missing though they were not truncated. */
    void end(final long firstPosition)
    {
        if (!isBegun)
        {
            throw new StorageFault(SegmentDescriptor.nameOf(firstPosition), "does not say how the journal began, but " +
                "the files before it are missing: put them back, or replace the member.");
        }
    }
}
