// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.keys;

import java.util.Arrays;

/**
 * Tracks which datagram numbers have arrived, so that no datagram is accepted twice (RFC 6479). Networks reorder
 * datagrams, so a late datagram is still accepted if its number is within {@link #LENGTH} of the greatest so far. Older
 * datagrams are always rejected.
 */
final class ReplayWindow
{
    /** The window's length in datagrams. It exceeds the number of short datagrams in a full receive buffer. */
    static final int LENGTH = 4096;
    private static final int WORDS = LENGTH / Long.SIZE + 1;

    /** A ring with a bit for each number. A word is cleared for reuse when the greatest number reaches it. */
    private final long[] words = new long[WORDS];
    private long greatest;

    boolean isNew(final long number)
    {
        return number > greatest || !isTooOld(number) && (words[word(number)] & bit(number)) == 0;
    }

    boolean isTooOld(final long number)
    {
        return number <= Math.max(0, greatest - LENGTH);
    }

    /** Records a number. Call this only for an authentic datagram for which {@link #isNew} was true. */
    void add(final long number)
    {
        if (number > greatest)
        {
            final long steps = number / Long.SIZE - greatest / Long.SIZE;
            if (steps >= WORDS)
            {
                Arrays.fill(words, 0);
            }
            else
            {
                for (long i = 1; i <= steps; i++)
                {
                    words[word(greatest + i * Long.SIZE)] = 0;
                }
            }
            greatest = number;
        }
        words[word(number)] |= bit(number);
    }

    private static int word(final long number)
    {
        return (int)(number / Long.SIZE % WORDS);
    }

    private static long bit(final long number)
    {
        return 1L << number % Long.SIZE;
    }
}
