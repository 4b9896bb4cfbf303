// SPDX-License-Identifier: Apache-2.0
package io.synod.store.engine;

import java.util.HashMap;
import java.util.Map;

/**
 * The heap limit of a state machine: the lowest limit of all members. While a member's heap is nearly full, the member
 * keeps reporting its own limit through the log. The reports are kept outside the replicated state: each expires unless
 * it is repeated, and a restart forgets them all.
 */
public final class HeapShare
{
    /**
     * The fraction of the heap that state machines may use. The rest is for garbage, commands in flight, responses and
     * snapshots.
     */
    private static final double SHARE = 0.6;
    /** Above this fraction of its limit, a member reports the limit to the others. */
    private static final double NEAR = 0.75;
    private static final long REPORT_INTERVAL_NS = 10_000_000_000L;
    private static final long FORGET_NS = 3 * REPORT_INTERVAL_NS;
    /** The minimum limit, even if the heap is barely enough to run the member. */
    private static final long MIN_LIMIT = 4L << 20;

    /** The minimum limit when other logs have used up the heap. Small, because there may be thousands of logs. */
    private static final long MIN_LOG_LIMIT = 32 << 10;

    /** A member's reported limit, and the replicated time of the report. */
    private record Report(long limit, long timeNs)
    {
    }

    /** The members' reports, by member id. Used by the thread that applies commands. */
    private final Map<Integer, Report> reports = new HashMap<>();

    private int memberId;
    private boolean isSet;
    /** This member's limit, before subtracting what other state machines use. */
    private long mostBytes = Long.MAX_VALUE;
    /** Bytes used by the other state machines of this log. */
    private volatile long others;
    private volatile long otherLogs;
    private volatile long reportedLimit = Long.MAX_VALUE;
    private volatile long used;
    private volatile long retained;
    private boolean hasReported;
    private long reportedNs;

    /** Overrides this member's limit, which otherwise derives from its heap size. Call this before startup. */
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

    // The following methods are called by the thread that applies commands.

    public void onUsed(final long bytes)
    {
        used = bytes;
    }

    /** Sets the bytes that the state occupies, including old versions, which {@link #used} may leave out. */
    public void onRetained(final long bytes)
    {
        retained = bytes;
    }

    /** Like {@link #onUsed}, and also expires old reports. */
    public void onApplied(final long bytes, final long timeNs)
    {
        used = bytes;
        if (!reports.isEmpty())
        {
            reports.values().removeIf(other -> timeNs - other.timeNs() > FORGET_NS);
            reportedLimit = reports.values().stream().mapToLong(Report::limit).reduce(Long.MAX_VALUE, Math::min);
        }
    }

    public void onReport(final int reporter, final long reportersLimit, final long timeNs)
    {
        reports.put(reporter, new Report(reportersLimit, timeNs));
    }

    // The following methods may also be called by other threads.

    public void onOthers(final long bytes)
    {
        others = bytes;
    }

    /** Sets the bytes used by the state machines of the node's other logs. */
    public void onOtherLogs(final long bytes)
    {
        otherLogs = bytes;
    }

    /** The state's size in bytes. */
    public long used()
    {
        return used;
    }

    /** The bytes that this state occupies, including old versions. Other state machines cannot use them. */
    public long retained()
    {
        return Math.max(used, retained);
    }

    public long limit()
    {
        return Math.min(reportedLimit, ownLimit());
    }

    public boolean isReached()
    {
        return used >= limit();
    }

    public long ownLimit()
    {
        final long logLimit = Math.max(MIN_LOG_LIMIT, mostBytes - otherLogs);
        return isSet ? mostBytes : Math.min(logLimit, Math.max(MIN_LIMIT, logLimit - others));
    }

    /**
     * Like {@link #ownLimit}, but other logs cannot push it below {@code MIN_LIMIT}. Use it for decisions that outlast
     * a shortage of heap, such as how much history to keep.
     */
    public long lastingLimit()
    {
        return isSet ? mostBytes : Math.max(MIN_LIMIT, ownLimit());
    }

    public int memberId()
    {
        return memberId;
    }

    public boolean isFilling()
    {
        return used >= ownLimit() * NEAR;
    }

    /** Returns true when it is time to report {@link #ownLimit} again. */
    public boolean tryReport()
    {
        final long nowNs = System.nanoTime();
        if (hasReported && nowNs - reportedNs < REPORT_INTERVAL_NS)
        {
            return false;
        }
        hasReported = true;
        reportedNs = nowNs;
        return true;
    }

    public static String text(final String state, final long used, final long limit)
    {
        return state + " uses " + size(used) + " of heap, and the smallest member allows it " + size(limit);
    }

    private static String size(final long bytes)
    {
        return bytes < MIN_LIMIT ? (bytes >> 10) + " KiB" : (bytes >> 20) + " MiB";
    }
}
