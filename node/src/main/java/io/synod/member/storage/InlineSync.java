// SPDX-License-Identifier: Apache-2.0
package io.synod.member.storage;

import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

import org.agrona.concurrent.NanoClock;

/**
 * Syncs the journal on the replica thread while that thread is idle. With few commands in flight, the replica thread
 * would otherwise just wait for the syncer thread, and each of the two would have to wake the other.
 * <p>
 * The syncer thread takes over under load, and for seconds to minutes after a slow fsync, so that a slow disk does not
 * keep delaying heartbeats. A leader that needs other members' votes always leaves the fsync to the syncer: the votes
 * take longer than the leader's fsync, and the replica thread must be free to receive them. So does a follower whose
 * entries overlap, because its decisions and its own client's commands would wait for the next entry's fsync.
 */
public final class InlineSync
{
    /** An fsync that takes at least this long is slow. This is a third of the default heartbeat interval. */
    static final long SLOW_NS = TimeUnit.MILLISECONDS.toNanos(20);
    /** After a slow fsync, the syncer takes over for this time * (fsync duration / {@link #SLOW_NS}) squared. */
    static final long PAUSE_NS = TimeUnit.SECONDS.toNanos(2);
    static final long MAX_PAUSE_NS = TimeUnit.MINUTES.toNanos(10);
    /** How long the syncer takes over after entries have overlapped. With several clients, that soon happens again. */
    static final long OVERLAP_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long MAX_SLOWNESS = 1000;

    private final BooleanSupplier tryForce;
    private final Runnable wakeSyncer;
    private final NanoClock clock;
    private boolean isPaused;
    private long pauseNs;
    private long pauseStartNs;
    /** Whether the last iteration left unsynced records. */
    private boolean hasUnsynced;

    /** {@code tryForce} syncs the journal, or returns false if the syncer thread is already busy. */
    public InlineSync(final BooleanSupplier tryForce, final Runnable wakeSyncer, final NanoClock clock)
    {
        this.tryForce = tryForce;
        this.wakeSyncer = wakeSyncer;
        this.clock = clock;
    }

    /** Called when a follower has more than one undecided entry. */
    public void onOverlap()
    {
        final long nowNs = clock.nanoTime();
        if (!isPaused || pauseNs - (nowNs - pauseStartNs) < OVERLAP_NS)
        {
            isPaused = true;
            pauseNs = OVERLAP_NS;
            pauseStartNs = nowNs;
        }
    }

    /**
     * Syncs the journal if this thread is idle, or leaves that to the syncer thread. Call this after each iteration.
     * {@code needsVotes} is true for a leader that needs other members' votes.
     */
    public boolean work(final boolean isForced, final boolean isIdle, final boolean needsVotes)
    {
        if (isForced)
        {
            hasUnsynced = false;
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
            hasUnsynced = false;
            onForced(startNs, clock.nanoTime());
            return true;
        }
        // Wait one iteration before waking the syncer: with one command in flight, the next iteration is idle and can
        // sync.
        if (hasUnsynced || isPaused)
        {
            wakeSyncer.run();
        }
        hasUnsynced = true;
        return false;
    }

    private void onForced(final long startNs, final long endNs)
    {
        final long slowness = Math.min(MAX_SLOWNESS, (endNs - startNs) / SLOW_NS);
        isPaused = slowness > 0;
        pauseNs = Math.min(MAX_PAUSE_NS, slowness * slowness * PAUSE_NS);
        pauseStartNs = endNs;
    }
}
