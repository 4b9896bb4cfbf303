// SPDX-License-Identifier: Apache-2.0
package io.synod.clock;

/**
 * What a node knows of one peer's wall clock. Times are kept as <em>offsets</em> from this node's monotonic clock, so
 * they advance between readings, and do not change if this node's wall clock is set.
 */
final class PeerClock
{
    /** How long a reading counts. A peer that has stopped, or was cut off, may have corrected its clock since. */
    static final long LIFETIME_NS = 5_000_000_000L;

    /** A reading that took longer says too little: it has probably waited for a paused process. */
    static final long MAX_ROUND_TRIP_NS = 4_000_000_000L;

    static final long NONE = Long.MIN_VALUE;

    /** The peer measures a part of the round trip, and its clock may run faster, so the result can be negative. */
    private static final long MIN_ROUND_TRIP_NS = -10_000_000L;

    private boolean hasReading;
    /** When the last valid reading arrived. */
    private long confirmedNs;
    /** When the reading arrived that {@link #offsetNs} is from. */
    private long takenNs;
    private long offsetNs;
    private long errorNs;
    private long agreedOffsetNs = NONE;

    /** The peer read its clock at some point of the round trip. The middle is the best estimate. */
    void onReading(final long nowNs, final long roundTripNs, final long wallNs, final long agreedNs)
    {
        if (roundTripNs < MIN_ROUND_TRIP_NS || roundTripNs > MAX_ROUND_TRIP_NS)
        {
            return;
        }
        final long newErrorNs = Math.max(0, roundTripNs) / 2;
        final long newOffsetNs = wallNs + newErrorNs - nowNs;
        // Keep a recent reading that is more precise, unless the new one shows that the clock was set.
        final boolean isSet = Math.abs(newOffsetNs - offsetNs) > newErrorNs + errorNs;
        if (!hasReading || newErrorNs <= errorNs || isSet || nowNs - takenNs >= LIFETIME_NS)
        {
            takenNs = nowNs;
            offsetNs = newOffsetNs;
            errorNs = newErrorNs;
        }
        agreedOffsetNs = agreedNs == 0 ? NONE : offsetNs + agreedNs - wallNs;
        hasReading = true;
        confirmedNs = nowNs;
    }

    boolean isKnown(final long nowNs)
    {
        return hasReadingWithin(LIFETIME_NS, nowNs);
    }

    boolean hasReadingWithin(final long ageNs, final long nowNs)
    {
        return hasReading && nowNs - confirmedNs < ageNs;
    }

    long offsetNs()
    {
        return offsetNs;
    }

    /** How far the peer's clock may be from {@link #offsetNs}, in either direction. */
    long errorNs()
    {
        return errorNs;
    }

    /** The majority's time as the peer knows it, or {@link #NONE}. */
    long agreedOffsetNs()
    {
        return agreedOffsetNs;
    }
}
