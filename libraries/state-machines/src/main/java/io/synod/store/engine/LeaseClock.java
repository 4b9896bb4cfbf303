// SPDX-License-Identifier: Apache-2.0
package io.synod.store.engine;

/**
 * The clock by which leases expire. It follows replicated time, but advances by at most {@link #MAX_STEP_NS} at once.
 * Leases therefore survive an outage during which they could not be renewed, and a jump of the wall clock. While leases
 * exist, a timer advances this clock every {@link #STEP_NS}, so that it keeps pace with real time.
 */
public final class LeaseClock
{
    public static final long STEP_NS = 200_000_000L;
    /**
     * The most that this clock advances at once. A new leader whose wall clock is ahead thus shortens a lease by at
     * most this value minus {@link #STEP_NS}.
     */
    static final long MAX_STEP_NS = 250_000_000L;

    private long replicatedNs;
    private long nowNs;

    public void advance(final long timeNs)
    {
        nowNs += Math.max(0, Math.min(timeNs - replicatedNs, MAX_STEP_NS));
        replicatedNs = Math.max(replicatedNs, timeNs);
    }

    public long nowNs()
    {
        return nowNs;
    }

    public long replicatedNs()
    {
        return replicatedNs;
    }

    public void restore(final long newReplicatedNs, final long newNowNs)
    {
        replicatedNs = newReplicatedNs;
        nowNs = newNowNs;
    }
}
