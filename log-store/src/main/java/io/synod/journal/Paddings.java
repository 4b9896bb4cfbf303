// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import org.agrona.collections.LongArrayList;

/** Tracks the padding at the ends of segments, which does not count toward a log's size. Writer thread only. */
final class Paddings
{
    /** The position and the length of each padding, oldest first. */
    private final LongArrayList fields = new LongArrayList();

    void add(final long position, final long length)
    {
        fields.addLong(position);
        fields.addLong(length);
    }

    /**
     * Returns the position at which the last {@code bytes} bytes of records begin, not counting padding. The result is
     * negative if the journal is shorter.
     */
    long positionKeeping(final long bytes, final long tailPosition)
    {
        long position = tailPosition - Math.min(bytes, tailPosition + 1);
        for (int i = fields.size() - 2; i >= 0 && fields.getLong(i) + fields.getLong(i + 1) > position; i -= 2)
        {
            position -= fields.getLong(i + 1);
        }
        return position;
    }

    void removeBefore(final long position)
    {
        int removed = 0;
        while (removed < fields.size() && fields.getLong(removed) < position)
        {
            removed += 2;
        }
        for (int from = removed; from < fields.size(); from++)
        {
            fields.setLong(from - removed, fields.getLong(from));
        }
        for (int i = 0; i < removed; i++)
        {
            fields.removeAt(fields.size() - 1);
        }
    }
}
