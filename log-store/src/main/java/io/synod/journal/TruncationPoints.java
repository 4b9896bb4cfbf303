// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import java.util.function.LongUnaryOperator;

import org.agrona.collections.LongArrayList;

import io.synod.port.AcceptorState;

/**
 * Tracks the points at which the journal can be truncated. A segment's point is its first record that stores the
 * acceptor's state, such as the highest promise. Thanks to that record, startup does not need the earlier segments.
 * Used only by the writer thread.
 */
final class TruncationPoints
{
    private static final int END = 0;
    private static final int LAST_SLOT = 1;
    private static final int TIME = 2;
    private static final int CHAIN_FROM = 3;
    private static final int DECIDED = 4;
    private static final int FIELDS = 5;

    private final int shift;

    /**
     * For each point, the end position of its record, and as of that record: the journal's last slot, the replicated
     * time, the first slot of the chain, and the last decided slot.
     */
    private final LongArrayList fields = new LongArrayList();

    TruncationPoints(final int segmentLength)
    {
        this.shift = Integer.numberOfTrailingZeros(segmentLength);
    }

    /**
     * Adds a point, unless its segment already has one. Truncating the journal at this point drops all slots through
     * {@code lastSlot}, the journal's last slot when the record was written.
     */
    void add(final long position, final long end, final long lastSlot, final AcceptorState state)
    {
        if (isMissingAt(position))
        {
            fields.addLong(end);
            fields.addLong(lastSlot);
            fields.addLong(state.timeNs());
            fields.addLong(state.chainFrom());
            fields.addLong(state.decidedThrough());
        }
    }

    /** Returns whether the newest segment, which contains this position, has no point yet. */
    boolean isMissingAt(final long position)
    {
        // The record may end exactly at the segment boundary, so compare its last byte.
        return fields.isEmpty() || fields.getLong(fields.size() - FIELDS + END) - 1 >> shift < position >> shift;
    }

    /**
     * Returns the index of the last point at which the journal can be truncated, or -1. The point must be durable, and
     * truncating there must keep all slots after {@code throughSlot} and all records from {@code neededPosition} on.
     * Its segment must have no lost header up to the point, or startup might begin at a later mark and drop more.
     * {@code nextLost} returns the position of the first lost header after a given one.
     */
    int find(
        final long throughSlot, final long neededPosition, final long durablePosition, final LongUnaryOperator nextLost)
    {
        int found = -1;
        for (int i = 0; i < fields.size() / FIELDS; i++)
        {
            final boolean isOldEnough = lastSlot(i) <= throughSlot && basePosition(i) <= neededPosition &&
                fields.getLong(i * FIELDS + END) <= durablePosition;
            if (isOldEnough && nextLost.applyAsLong(basePosition(i)) >= fields.getLong(i * FIELDS + END))
            {
                found = i;
            }
        }
        return found;
    }

    /**
     * Returns the base position of the last point whose hole, if it had one, was filled before this position; 0 if
     * there is none. The entries of a hole are stored after later ones, so truncating at any later point would drop
     * slots whose records lie beyond the position.
     */
    long positionWithoutHole(final long position)
    {
        int last = fields.size() / FIELDS - 1;
        while (last >= 0 && basePosition(last) > position)
        {
            last--;
        }
        for (int i = last; i >= 0; i--)
        {
            if (fields.getLong(i * FIELDS + CHAIN_FROM) - 1 <= fields.getLong(last * FIELDS + DECIDED))
            {
                return basePosition(i);
            }
        }
        return 0;
    }

    long lastSlot(final int i)
    {
        return fields.getLong(i * FIELDS + LAST_SLOT);
    }

    long decidedThrough(final int i)
    {
        return fields.getLong(i * FIELDS + DECIDED);
    }

    long timeNs(final int i)
    {
        return fields.getLong(i * FIELDS + TIME);
    }

    long basePosition(final int i)
    {
        return fields.getLong(i * FIELDS + END) - 1 >> shift << shift;
    }

    /**
     * Returns the base position of the last segment whose point was written before the given replicated time, or 0 if
     * there is none.
     */
    long positionFrom(final long timeNs)
    {
        long position = 0;
        for (int i = 0; i < fields.size() / FIELDS; i++)
        {
            if (fields.getLong(i * FIELDS + TIME) < timeNs)
            {
                position = basePosition(i);
            }
        }
        return position;
    }

    void removeBefore(final int i)
    {
        final int removed = i * FIELDS;
        for (int from = removed; from < fields.size(); from++)
        {
            fields.setLong(from - removed, fields.getLong(from));
        }
        for (int k = 0; k < removed; k++)
        {
            fields.removeAt(fields.size() - 1);
        }
    }
}
