// SPDX-License-Identifier: Apache-2.0
package io.synod.member.peers;

import java.util.Arrays;

/**
 * The marks that a data directory has had. A mark has a generation in its upper half, and in its lower half the random
 * id of the start that wrote it. An earlier copy of the directory lacks the later marks, however often it is started.
 *
 * @param starts the first mark of each of the latest starts, oldest first.
 * @param mark   the latest mark; 0 if there is none.
 */
@SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
record StartHistory(long[] starts, long mark)
{
    static final StartHistory EMPTY = new StartHistory(new long[0], 0);
    static final int MAX_STARTS = 64;

    private static final long GENERATION = 1L << Integer.SIZE;

    /** Returns the history with the next generation, written by the start with this id. */
    StartHistory advanced(final int startId)
    {
        final long next = (mark & -GENERATION) + GENERATION + Integer.toUnsignedLong(startId);
        if (mark != 0 && (int)mark == startId)
        {
            return new StartHistory(starts, next);
        }
        final long[] kept = Arrays.copyOfRange(starts, Math.max(0, starts.length + 1 - MAX_STARTS), starts.length + 1);
        kept[kept.length - 1] = next;
        return new StartHistory(kept, next);
    }

    /** Whether the directory has had this mark. A mark from before the oldest listed start is assumed to be its own. */
    boolean contains(final long other)
    {
        if (generationOf(other) > generationOf(mark))
        {
            return false;
        }
        for (int i = starts.length - 1; i >= 0; i--)
        {
            if (generationOf(starts[i]) <= generationOf(other))
            {
                return (int)starts[i] == (int)other;
            }
        }
        return true;
    }

    private static long generationOf(final long mark)
    {
        return mark >>> Integer.SIZE;
    }
}
