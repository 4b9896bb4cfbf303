// SPDX-License-Identifier: Apache-2.0
package io.synod.process;

/**
 * Decides when a leader polls its clients for commands. While entries are in flight it waits briefly, so that the next
 * entry contains more commands. An entry costs the same number of system calls regardless of its size, so many small
 * entries would keep all members busy.
 */
final class BatchDelay
{
    /** The usual wait between two polls, while at least {@link #ENOUGH_UNDER_WAY} entries are in flight. */
    static final long GATHER_NS = 100_000L;
    static final int ENOUGH_UNDER_WAY = 4;

    /**
     * With this many entries in flight, the leader counts as busy: more commands have probably arrived. The value is
     * above 1 so that a single command is never delayed.
     */
    static final int BUSY = 2;

    /**
     * The wait grows with the number of entries in flight: this many entries add one {@link #GATHER_NS}. Only a long
     * round trip or a slow disk leaves so many in flight. Without the longer wait, entries of one command each would
     * fill the window of slots and limit the throughput.
     */
    static final int SLOTS_PER_GATHER = 64;
    private static final int MAX_GATHERS = 16;

    private long foundNs;

    /** Whether to wait for more commands. Only a leader has undecided slots. */
    boolean isWaiting(final long nowNs, final long undecidedSlots)
    {
        final long gatherNs = GATHER_NS * Math.min(MAX_GATHERS, Math.max(1, undecidedSlots / SLOTS_PER_GATHER));
        return undecidedSlots >= ENOUGH_UNDER_WAY && nowNs - foundNs < gatherNs;
    }

    /**
     * Starts the next wait, but only if the poll found frames. The thread cannot sleep during a wait, so waiting after
     * empty polls would make an idle node spin.
     */
    void onPolled(final long nowNs, final int frames)
    {
        if (frames > 0)
        {
            foundNs = nowNs;
        }
    }
}
