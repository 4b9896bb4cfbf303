// SPDX-License-Identifier: Apache-2.0
package io.synod.process;

/**
 * Decides when a leader polls its clients. While entries are in flight it waits briefly, so that the next entry
 * contains more commands. An entry costs the same number of system calls regardless of its length, so many short
 * entries would keep all members busy.
 */
final class BatchDelay
{
    /** The usual wait between two polls, while at least {@link #ENOUGH_UNDER_WAY} entries are in flight. */
    static final long GATHER_NS = 100_000L;
    static final int ENOUGH_UNDER_WAY = 4;

    /** With this many entries in flight, more commands have probably arrived. A single command is never delayed. */
    static final int BUSY = 2;

    /**
     * The wait grows by {@link #GATHER_NS} for every this many entries in flight, which only a long round trip or a
     * slow disk causes. Otherwise entries of one command each would fill the window of slots and limit the throughput.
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

    /** A poll that found frames begins the next wait. An empty poll does not, because a waiting thread cannot sleep. */
    void onPolled(final long nowNs, final int frames)
    {
        if (frames > 0)
        {
            foundNs = nowNs;
        }
    }
}
