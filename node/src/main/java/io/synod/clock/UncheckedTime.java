// SPDX-License-Identifier: Apache-2.0
package io.synod.clock;

import java.util.concurrent.TimeUnit;

/**
 * Remembers that entries were given times that no majority of clocks had agreed on. If those times were behind, the
 * entries look older than they are once the clocks agree again, so their expiry is postponed by the difference. Nodes
 * store this and tell each other. One thread changes it, and any thread may read it.
 */
public final class UncheckedTime
{
    /** Entries up to this much after {@link #throughNs} are in doubt too, because it is stored and sent with delays. */
    public static final long MARGIN_NS = TimeUnit.MINUTES.toNanos(1);

    private volatile long throughNs;
    private volatile long endNs;
    private volatile long lagNs;

    /** The latest time that is in doubt; 0 if there is none. */
    public long throughNs()
    {
        return throughNs;
    }

    /** The agreed time at which the doubt ended. It is before {@link #throughNs} while the doubt lasts. */
    public long endNs()
    {
        return endNs;
    }

    /** The most by which a time in doubt was behind. */
    public long lagNs()
    {
        return lagNs;
    }

    /** Adds what a peer knows, or what this node knew before a restart. */
    public void merge(final long otherThroughNs, final long otherEndNs, final long otherLagNs)
    {
        throughNs = Math.max(throughNs, otherThroughNs);
        endNs = Math.max(endNs, otherEndNs);
        lagNs = Math.max(lagNs, otherLagNs);
    }

    void onUncheckedTime(final long timeNs)
    {
        throughNs = Math.max(throughNs, timeNs);
    }

    void onAgreedTime(final long timeNs)
    {
        if (throughNs > timeNs || endNs > timeNs)
        {
            // Times from the future would hide every later doubt.
            throughNs = Math.min(throughNs, timeNs);
            endNs = Math.min(endNs, timeNs);
        }
        if (endNs < throughNs)
        {
            lagNs = Math.max(lagNs, timeNs - throughNs);
            endNs = timeNs;
        }
    }

    /** How much later than its own time an entry may have been written. It was not written after the doubt ended. */
    long delayOf(final long entryTimeNs)
    {
        return entryTimeNs > throughNs + MARGIN_NS ? 0 : Math.max(0, Math.min(lagNs, endNs - entryTimeNs));
    }
}
