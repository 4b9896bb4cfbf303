// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.environment;

import io.synod.simulator.plan.SimOptions;
import io.synod.simulator.plan.SimRandom;

/** A machine's clocks: a monotonic clock with its own rate and origin, and a wall clock that can jump. */
public final class SimClock
{
    /** A duration that is longer than any run, but short enough that no sum of times overflows. */
    private static final long NEVER_NS = Long.MAX_VALUE / 4;
    /** The maximum error of a wall clock that is synchronized with a time server. */
    private static final long MAX_SYNC_ERROR_NS = 5_000_000L;
    /** The time server's time at the start of a run. */
    private static final long START_NS = 1L << 40;

    private final EventQueue events;
    private boolean hasTimeServer;
    private final double rate;
    private long originNs;
    private long wallOffsetNs;

    public SimClock(final SimOptions options, final EventQueue events, final SimRandom random)
    {
        this.events = events;
        hasTimeServer = options.hasTimeServer();
        rate = random.between(1 / options.maxClockRate(), options.maxClockRate() + 1e-9);
        originNs = random.between(0L, 1L << 40);
        wallOffsetNs = random.between(0L, hasTimeServer ? MAX_SYNC_ERROR_NS : options.timing().leaderTimeoutNs());
    }

    public long localNs()
    {
        return originNs + (long)(events.nowNs() * rate);
    }

    public long wallNs()
    {
        return START_NS + (hasTimeServer ? events.nowNs() : localNs() - originNs) + wallOffsetNs;
    }

    /** Returns how much virtual time passes while the monotonic clock advances by {@code localNs}. */
    public long elapsedNs(final long localNs)
    {
        return localNs <= 0 ? 0 : 1 + (long)Math.ceil(Math.min(localNs, NEVER_NS) / rate);
    }

    /** Sets the wall clock, which from now on runs at the true rate. */
    public void set(final long wallNs)
    {
        hasTimeServer = true;
        step(wallNs - wallNs());
    }

    /** Makes the monotonic clock miss a pause that begins now. The wall clock needs a time server. */
    public void suspend(final long durationNs)
    {
        originNs -= durationNs;
    }

    public void step(final long byNs)
    {
        wallOffsetNs += byNs;
    }
}
