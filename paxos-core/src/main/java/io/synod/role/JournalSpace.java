// SPDX-License-Identifier: Apache-2.0
package io.synod.role;

import io.synod.port.Journal;

/**
 * Tracks whether this member's journal has space for commands. The journal's next segment file may merely be late, so
 * the journal counts as full only after space has been lacking for {@link #LATE_NS}. Space becomes available a whole
 * segment at a time, so the state does not flap on a nearly full disk. Times are nanoseconds on one monotonic clock.
 */
public final class JournalSpace
{
    /**
     * How long space must be lacking before the journal counts as full. It is shorter than a client's leader timeout,
     * because a command that waits for space blocks the messages queued behind it.
     */
    static final long LATE_NS = 400_000_000L;

    private static final long HAS_SPACE = Long.MAX_VALUE;

    private final Journal journal;
    private int maxBatchLength;
    private long lackingSinceNs = HAS_SPACE;
    private boolean hasDiscountedPause;
    private boolean isFull;

    /**
     * Creates a tracker. The journal counts as having space only if the longest batch fits, because a leader must be
     * able to take any command.
     */
    public JournalSpace(final Journal journal, final int maxBatchLength)
    {
        this.journal = journal;
        this.maxBatchLength = maxBatchLength;
    }

    /** From now on, the journal must also have space for a batch of this length. */
    public void expect(final int batchLength)
    {
        maxBatchLength = Math.max(maxBatchLength, batchLength);
    }

    public void watch(final long nowNs)
    {
        if (journal.prepareSpace(maxBatchLength))
        {
            lackingSinceNs = HAS_SPACE;
            hasDiscountedPause = false;
        }
        else if (lackingSinceNs == HAS_SPACE)
        {
            lackingSinceNs = nowNs;
        }
        isFull = lackingSinceNs != HAS_SPACE && nowNs - lackingSinceNs >= LATE_NS;
    }

    /**
     * Excludes a pause of the process from the time without space, because the next segment could not be created during
     * the pause. Only one pause is excluded until there is space again. Otherwise repeated pauses would hide a full
     * disk.
     */
    public void onPause(final long pauseNs)
    {
        if (lackingSinceNs != HAS_SPACE && !hasDiscountedPause)
        {
            lackingSinceNs += pauseNs;
            hasDiscountedPause = true;
        }
    }

    /** Whether there is no space right now, which is reason enough to prefer another leader. */
    public boolean isLacking()
    {
        return lackingSinceNs != HAS_SPACE;
    }

    /** Whether space has been lacking for so long that the disk is considered full. */
    public boolean isFull()
    {
        return isFull;
    }
}
