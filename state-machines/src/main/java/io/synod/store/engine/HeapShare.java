// SPDX-License-Identifier: Apache-2.0
package io.synod.store.engine;

import java.util.HashMap;
import java.util.Map;

/**
 * How much heap a state may take: what the member with the least can give. A member whose heap is filling tells the
 * others, through the log. That is not part of the state: it is repeated as long as it matters, and forgotten at a
 * restart.
 */
public final class HeapShare
{
    /** The rest is for what collectors need to work, commands under way, their answers, and snapshots. */
    private static final double SHARE = 0.6;
    /** From here on a member tells the others. */
    private static final double NEAR = 0.75;
    private static final long TELL_INTERVAL_NS = 10_000_000_000L;
    private static final long FORGET_NS = 3 * TELL_INTERVAL_NS;
    /** A small state gets this much even if the heap is barely enough for the member. */
    private static final long MIN_LIMIT = 4L << 20;

    /** What a state gets even if other logs have used up the heap. Small, because there may be thousands. */
    private static final long MIN_LOG_LIMIT = 32 << 10;

    /** What a member has told, in replicated time. */
    private record Told(long limit, long timeNs)
    {
    }

    /** Used by the thread that applies commands. */
    private final Map<Integer, Told> told = new HashMap<>();

    private int memberId;
    private boolean isSet;
    /** As if no other state were in this heap. */
    private long mostBytes = Long.MAX_VALUE;
    /** What other states take. */
    private volatile long others;
    private volatile long otherLogs;
    /** The least that other members have told. */
    private volatile long toldLimit = Long.MAX_VALUE;
    private volatile long used;
    private volatile long held;
    private boolean hasTold;
    private long toldNs;

    /** Sets the limit of this member, which else follows from its heap. Call it before the start. */
    public void set(final long bytes)
    {
        isSet = true;
        mostBytes = bytes;
    }

    public void onStart(final int newMemberId, final long heapBytes)
    {
        memberId = newMemberId;
        if (!isSet)
        {
            mostBytes = Math.max(MIN_LIMIT, (long)(heapBytes * SHARE));
        }
    }

    // Called by the thread that applies commands.

    /** Sets what the state takes now. */
    public void onUsed(final long bytes)
    {
        used = bytes;
    }

    /** Sets what the state holds, including old versions that do not count against its own limit. */
    public void onHeld(final long bytes)
    {
        held = bytes;
    }

    /** As {@link #onUsed}, and time has gone on. */
    public void onApplied(final long bytes, final long timeNs)
    {
        used = bytes;
        if (!told.isEmpty())
        {
            told.values().removeIf(other -> timeNs - other.timeNs() > FORGET_NS);
            toldLimit = told.values().stream().mapToLong(Told::limit).reduce(Long.MAX_VALUE, Math::min);
        }
    }

    /** Another member has reported its limit. */
    public void onTold(final int teller, final long itsLimit, final long timeNs)
    {
        told.put(teller, new Told(itsLimit, timeNs));
    }

    // Called by other threads, too.

    /** Other states in the same heap take so much, and leave the rest to this one. */
    public void onOthers(final long bytes)
    {
        others = bytes;
    }

    /** The states of the node's other logs take so much. */
    public void onOtherLogs(final long bytes)
    {
        otherLogs = bytes;
    }

    /** What the state takes, in bytes. */
    public long used()
    {
        return used;
    }

    /** What other states cannot use, in bytes. */
    public long held()
    {
        return Math.max(used, held);
    }

    /** What it may take, in bytes. */
    public long limit()
    {
        return Math.min(toldLimit, ownLimit());
    }

    public boolean isReached()
    {
        return used >= limit();
    }

    /** The limit of this member alone. */
    public long ownLimit()
    {
        final long ofLog = Math.max(MIN_LOG_LIMIT, mostBytes - otherLogs);
        return isSet ? mostBytes : Math.min(ofLog, Math.max(MIN_LIMIT, ofLog - others));
    }

    /** Like {@link #ownLimit}, but for lasting decisions: other logs cannot push it below a useful size. */
    public long lastingLimit()
    {
        return isSet ? mostBytes : Math.max(MIN_LIMIT, ownLimit());
    }

    public int memberId()
    {
        return memberId;
    }

    /** Whether this member's part is nearly used. */
    public boolean isFilling()
    {
        return used >= ownLimit() * NEAR;
    }

    /** Returns true when it is time to tell the others {@link #ownLimit}. */
    public boolean tryTell()
    {
        final long nowNs = System.nanoTime();
        if (hasTold && nowNs - toldNs < TELL_INTERVAL_NS)
        {
            return false;
        }
        hasTold = true;
        toldNs = nowNs;
        return true;
    }

    /** What people are told when a state takes too much. */
    public static String text(final String state, final long used, final long limit)
    {
        return state + " uses " + size(used) + " of heap, and the smallest member allows it " + size(limit);
    }

    private static String size(final long bytes)
    {
        return bytes < MIN_LIMIT ? (bytes >> 10) + " KiB" : (bytes >> 20) + " MiB";
    }
}
