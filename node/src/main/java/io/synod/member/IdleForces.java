// SPDX-License-Identifier: Apache-2.0
package io.synod.member;

import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

import org.agrona.concurrent.NanoClock;

/**
 * Forces the journal on the replica's thread while that has nothing else to do. With a few commands under way it would
 * only wait for the syncer's thread, and each of the two would have to wake the other up. Under load it always has
 * something to do, and the syncer's thread forces. So it does for a while after a force that took long: heartbeats must
 * not wait for a slow disk again and again. A leader that needs the votes of others always leaves it to the syncer:
 * they take longer than its own force, and this thread has to take them.
 */
final class IdleForces
{
    /** A third of the default interval between two heartbeats. */
    static final long SLOW_NS = TimeUnit.MILLISECONDS.toNanos(20);
    /**
     * The pause after a force that took {@link #SLOW_NS}. If it took n times as long, the pause is n * n times as long.
     */
    static final long PAUSE_NS = TimeUnit.SECONDS.toNanos(2);
    static final long MAX_PAUSE_NS = TimeUnit.MINUTES.toNanos(10);
    private static final long MAX_TIMES = 1000;

    private final BooleanSupplier tryForce;
    private final Runnable wakeSyncer;
    private final NanoClock clock;
    private boolean isPaused;
    private long pauseNs;
    private long pauseStartNs;
    /** Whether the last step left records that were not forced. */
    private boolean isLeft;

    /** {@code tryForce} forces the journal, or returns false if the syncer's thread is already at work. */
    IdleForces(final BooleanSupplier tryForce, final Runnable wakeSyncer, final NanoClock clock)
    {
        this.tryForce = tryForce;
        this.wakeSyncer = wakeSyncer;
        this.clock = clock;
    }

    /**
     * Forces the journal if this thread is idle, or lets the syncer's thread do it. Call this after each step.
     * {@code needsVotes} is true for a leader that needs the votes of others.
     */
    boolean work(final boolean isForced, final boolean isIdle, final boolean needsVotes)
    {
        if (isForced)
        {
            isLeft = false;
            return false;
        }
        if (needsVotes)
        {
            wakeSyncer.run();
            return false;
        }
        final long startNs = clock.nanoTime();
        isPaused = isPaused && startNs - pauseStartNs < pauseNs;
        if (isIdle && !isPaused && tryForce.getAsBoolean())
        {
            isLeft = false;
            onForced(startNs, clock.nanoTime());
            return true;
        }
        // With one command under way there is nothing else to do in the next step.
        if (isLeft || isPaused)
        {
            wakeSyncer.run();
        }
        isLeft = true;
        return false;
    }

    private void onForced(final long startNs, final long endNs)
    {
        final long times = Math.min(MAX_TIMES, (endNs - startNs) / SLOW_NS);
        isPaused = times > 0;
        pauseNs = Math.min(MAX_PAUSE_NS, times * times * PAUSE_NS);
        pauseStartNs = endNs;
    }
}
