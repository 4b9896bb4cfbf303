// SPDX-License-Identifier: Apache-2.0
package io.synod.role;

import io.synod.annotation.Internal;
import io.synod.port.Journal;

/**
 * Whether this member's journal has room for commands. Its next file may only be late, so a lack of room counts when it
 * has lasted for a while. It ends with the next file, which has room for many entries: so this does not flicker on a
 * disk that is nearly full. Times are nanoseconds of one monotonic clock.
 */
@Internal
public final class JournalRoom
{
    /** Shorter than a client's timeout for its leader: while a command waits, the messages behind it wait too. */
    static final long LATE_NS = 400_000_000L;

    private static final long HAS_ROOM = Long.MAX_VALUE;

    private final Journal journal;
    private final int maxBatchLength;
    private long lackingSinceNs = HAS_ROOM;
    private boolean isExcused;
    private boolean isFull;

    /** Begins as having room. A leader needs room for the longest entry to take any command. */
    public JournalRoom(final Journal journal, final int maxBatchLength)
    {
        this.journal = journal;
        this.maxBatchLength = maxBatchLength;
    }

    public void watch(final long nowNs)
    {
        if (journal.prepareRoom(maxBatchLength))
        {
            lackingSinceNs = HAS_ROOM;
            isExcused = false;
        }
        else if (lackingSinceNs == HAS_ROOM)
        {
            lackingSinceNs = nowNs;
        }
        isFull = lackingSinceNs != HAS_ROOM && nowNs - lackingSinceNs >= LATE_NS;
    }

    /**
     * The process did not run for a while, and could not make the next file either. Only one pause is excused until
     * there is room, or repeated pauses would hide a full disk.
     */
    public void onPause(final long pauseNs)
    {
        if (lackingSinceNs != HAS_ROOM && !isExcused)
        {
            lackingSinceNs += pauseNs;
            isExcused = true;
        }
    }

    /** Whether there is no room at this moment: enough of a reason to leave the lead to others. */
    public boolean isLacking()
    {
        return lackingSinceNs != HAS_ROOM;
    }

    /** Whether there has been none for so long that somebody must make room. */
    public boolean isFull()
    {
        return isFull;
    }
}
