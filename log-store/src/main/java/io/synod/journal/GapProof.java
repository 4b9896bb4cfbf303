// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;

import org.agrona.DirectBuffer;
import org.agrona.collections.LongHashSet;

/**
 * Finds the <i>gaps</i>, ranges without a readable header, in which a member has provably lost nothing. It takes all of
 * a journal's records and gaps in order.
 * <p>
 * A <i>span</i> is the part between two marks with the acceptor's state. It is <i>steady</i> if the member had no hole
 * at its start, and had the chain of its promised ballot throughout. No record of such a span can change the value of a
 * stored slot, and the second mark restates the promise and the chain. So a gap in it is harmless if every slot that
 * the span has added still has a record: in the span, or later as a decided entry.
 * <p>
 * A truncated journal needs none of the records before its first mark with state. A gap there may hide an earlier
 * mark, and starting at the next one then drops more slots. So such a gap is harmless if those slots are all decided.
 */
final class GapProof
{
    /** Bounds the memory. A span that skips more slots is not examined. */
    private static final int MAX_MISSING = 1 << 16;

    private static final class Span
    {
        /** The limit of each gap, by its position. */
        final NavigableMap<Long, Long> gaps = new TreeMap<>();
        final LongHashSet missingSlots = new LongHashSet();

        /** The position of the last record that the proof needs. */
        long provenAt = Long.MAX_VALUE;
    }

    private final List<Span> candidates = new ArrayList<>();
    private Span open = new Span();

    /** A truncated journal's first mark lies before this position. 0 after that mark, and if nothing is truncated. */
    private long headLimit;

    /** The span before a truncated journal's first mark, and the last slot that this mark drops. */
    private final Span head = new Span();
    private long droppedThrough = Long.MAX_VALUE;

    // The following fields describe the open span.

    private boolean mayBeSteady;
    private long chainBallot;
    private int life;
    private long lastSlot;

    /** The records begin at {@code firstPosition}, which exceeds {@code startPosition} in a truncated journal. */
    GapProof(final long startPosition, final long firstPosition, final int segmentLength)
    {
        headLimit = firstPosition > startPosition ? firstPosition + segmentLength : 0;
    }

    void onGap(final long position, final long limit)
    {
        open.gaps.put(position, limit);
    }

    /** Takes a record whose header is intact. */
    void onRecord(final DirectBuffer buffer, final int offset)
    {
        final byte kind = RecordDescriptor.kind(buffer, offset);
        final long slot = RecordDescriptor.slot(buffer, offset);
        if (RecordDescriptor.isMarkWithState(kind, buffer, offset))
        {
            endHead(buffer, offset);
            endSpan(buffer, offset);
            beginSpan(buffer, offset);
        }
        else if (kind == RecordDescriptor.RE_ACCEPT)
        {
            final long body = RecordDescriptor.bodyPosition(buffer, offset);
            candidates.removeIf(span -> covers(span.gaps, body, body + 1));
            mayBeSteady = false;
        }
        else if (RecordDescriptor.hasBody(kind))
        {
            expectThrough(slot - 1);
            lastSlot = Math.max(lastSlot, slot);
            open.missingSlots.remove(slot);
        }
        if (kind == RecordDescriptor.DECIDED_ENTRY)
        {
            onCopy(slot, RecordDescriptor.position(buffer, offset));
        }
        final boolean isDecided = kind == RecordDescriptor.DECIDED_MARK || kind == RecordDescriptor.DECIDED_ENTRY ||
            kind == RecordDescriptor.SNAPSHOT;
        if (isDecided && slot >= droppedThrough)
        {
            head.provenAt = Math.min(head.provenAt, RecordDescriptor.position(buffer, offset));
        }
    }

    private void endHead(final DirectBuffer mark, final int offset)
    {
        if (RecordDescriptor.position(mark, offset) < headLimit)
        {
            head.gaps.putAll(open.gaps);
            droppedThrough = RecordDescriptor.firstSequence(mark, offset);
        }
        headLimit = 0;
    }

    private void beginSpan(final DirectBuffer mark, final int offset)
    {
        mayBeSteady = RecordDescriptor.chainFrom(mark, offset) - 1 <= RecordDescriptor.slot(mark, offset);
        chainBallot = RecordDescriptor.originBallot(mark, offset);
        life = RecordDescriptor.life(mark, offset);
        lastSlot = RecordDescriptor.recoveryEnd(mark, offset);
        if (!open.gaps.isEmpty() || !open.missingSlots.isEmpty())
        {
            open = new Span();
        }
    }

    private void endSpan(final DirectBuffer mark, final int offset)
    {
        expectThrough(RecordDescriptor.recoveryEnd(mark, offset));
        final boolean isSameBallot = RecordDescriptor.ballot(mark, offset) == chainBallot;
        if (mayBeSteady && isSameBallot && RecordDescriptor.life(mark, offset) == life && !open.gaps.isEmpty())
        {
            open.provenAt = RecordDescriptor.position(mark, offset);
            candidates.add(open);
        }
    }

    private void expectThrough(final long slot)
    {
        mayBeSteady &= slot - lastSlot <= MAX_MISSING - open.missingSlots.size();
        while (mayBeSteady && lastSlot < slot)
        {
            open.missingSlots.add(++lastSlot);
        }
    }

    private void onCopy(final long slot, final long position)
    {
        for (final Span span : candidates)
        {
            if (span.missingSlots.remove(slot))
            {
                span.provenAt = position;
            }
        }
    }

    /** Returns the limits of the gaps, by position, that the records before {@code tailPosition} prove harmless. */
    NavigableMap<Long, Long> harmlessGaps(final long tailPosition)
    {
        final NavigableMap<Long, Long> gaps = new TreeMap<>();
        Stream.concat(Stream.of(head), candidates.stream())
            .filter(span -> span.missingSlots.isEmpty() && span.provenAt < tailPosition)
            .forEach(span -> gaps.putAll(span.gaps));
        return gaps;
    }

    /** Whether one of the gaps contains a range. */
    static boolean covers(final NavigableMap<Long, Long> gaps, final long position, final long limit)
    {
        final Map.Entry<Long, Long> gap = gaps.floorEntry(position);
        return gap != null && limit <= gap.getValue();
    }
}
