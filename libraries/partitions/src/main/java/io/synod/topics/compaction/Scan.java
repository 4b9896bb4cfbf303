// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.compaction;

/**
 * What one reader has read of a compacted partition. A reader that holds a value must also get the tombstone that
 * deletes it. It cannot hold a value that a replica had removed before it was read, so a tombstone up to {@code
 * cleanThrough} may disappear without harm.
 *
 * @param fromSequence the reader may resume from here up to {@code nextSequence}, and keep its token.
 * @param cleanThrough the token: no record up to this sequence replaces one that the reader has received.
 */
public record Scan(long fromSequence, long nextSequence, long cleanThrough)
{
    /** The token of a reader that holds no values. */
    public static final long NEW = Long.MAX_VALUE;
    public static final Scan NONE = new Scan(0, 0, 0);

    /** A reader that starts here without any values. */
    public static Scan startingAt(final long sequence)
    {
        return new Scan(sequence, sequence, NEW);
    }

    public boolean covers(final long sequence)
    {
        return fromSequence <= sequence && sequence <= nextSequence;
    }

    /** The token of a reader that continues at a sequence. Elsewhere than in this scan, it may hold any value. */
    public long tokenAt(final long sequence)
    {
        if (sequence <= 1)
        {
            return NEW;
        }
        return covers(sequence) ? cleanThrough : 0;
    }

    /** Returns the scan after a read, which began with {@link #tokenAt} and has ended with this token. */
    public Scan after(final long from, final long next, final long token)
    {
        if (next == from)
        {
            return this;
        }
        // All tokens below the position mean the same, and the reader may have used any of them.
        final long kept = token < from ? Math.min(from - 1, cleanThrough) : token;
        return covers(from) && kept <= cleanThrough ?
            new Scan(fromSequence, Math.max(nextSequence, next), kept) : new Scan(from, next, token);
    }
}
