// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import org.agrona.collections.LongArrayList;

/**
 * The places at which the journal may begin if the records before them are removed: the first state of the acceptor in
 * each segment. For the writer's thread.
 */
final class CutPoints
{
    private static final int END = 0;
    private static final int LAST_SLOT = 1;
    private static final int TIME = 2;
    private static final int FIELDS = 3;

    private final int shift;

    /** For each point: the end of its record, the last slot before it, and the replicated time. */
    private final LongArrayList fields = new LongArrayList();

    CutPoints(final int segmentLength)
    {
        this.shift = Integer.numberOfTrailingZeros(segmentLength);
    }

    /**
     * Adds a state of the acceptor, unless its segment has one. If the journal begins here, all slots through
     * {@code lastSlot}, its last one so far, are truncated.
     */
    void add(final long position, final long end, final long lastSlot, final long timeNs)
    {
        if (isMissingAt(position))
        {
            fields.addLong(end);
            fields.addLong(lastSlot);
            fields.addLong(timeNs);
        }
    }

    /** Whether the segment of a position at the end of the journal has no state yet. */
    boolean isMissingAt(final long position)
    {
        // The record may end with its segment, so compare its last byte.
        return fields.isEmpty() || fields.getLong(fields.size() - FIELDS + END) - 1 >> shift < position >> shift;
    }

    /**
     * The index of the last point at which the journal may begin, or -1. Records from {@code neededPosition} on are
     * needed, and those before {@code durablePosition} are durable.
     */
    int find(final long throughSlot, final long neededPosition, final long durablePosition)
    {
        int found = -1;
        for (int i = 0; i < fields.size() / FIELDS; i++)
        {
            final boolean isOldEnough = lastSlot(i) <= throughSlot && basePosition(i) <= neededPosition &&
                fields.getLong(i * FIELDS + END) <= durablePosition;
            if (isOldEnough)
            {
                found = i;
            }
        }
        return found;
    }

    long lastSlot(final int i)
    {
        return fields.getLong(i * FIELDS + LAST_SLOT);
    }

    /** Position of the segment that contains the point. */
    long basePosition(final int i)
    {
        return fields.getLong(i * FIELDS + END) - 1 >> shift << shift;
    }

    /** Position of the last segment that begins before a replicated time; 0 if there is none. */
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

    /** Removes the points before one. */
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
