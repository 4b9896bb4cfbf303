// SPDX-License-Identifier: Apache-2.0
package io.synod.client.futures;

import org.agrona.concurrent.NanoClock;

/**
 * Decides when the loop wakes the thread that runs callbacks. Many futures have no callback, and a wake-up
 * costs more than all other work for a future. Such futures still pass through that thread, because a callback can be
 * attached at any moment, but they do so in groups. Only the loop may use this.
 */
final class CallbackWakeUps
{
    /** Far below {@link QueueCapacity#MAX_WAITING}, because these futures still count toward it. */
    static final int MAX_DEFERRED = 256;
    /** Shorter than the time after which the loop visits a busy task again. */
    static final long MAX_DELAY_NS = 900_000L;

    /** The waiting threads that the loop wakes itself per visit. Each wake-up is a system call. */
    static final int MAX_WAITERS = 4;

    private final Runnable wake;
    private final NanoClock clock;
    private int deferred;
    private int wokenWaiters;
    private boolean isUrgent;
    private long firstNs;

    CallbackWakeUps(final Runnable wake, final NanoClock clock)
    {
        this.wake = wake;
        this.clock = clock;
    }

    /** Called for each future that was added to the callbacks. */
    void onSettled(final boolean hasCallbacks)
    {
        if (deferred++ == 0)
        {
            firstNs = clock.nanoTime();
        }
        isUrgent |= hasCallbacks;
    }

    /** Whether the loop should wake one more thread that waits for a future, or leave that to the callback thread. */
    boolean tryWakeWaiter()
    {
        return wokenWaiters++ < MAX_WAITERS;
    }

    boolean hasDeferred()
    {
        return deferred > 0;
    }

    /** Call this after each visit. {@code isBackedUp} tells that requests are waiting for callbacks to start. */
    void afterPoll(final boolean isBackedUp)
    {
        wokenWaiters = 0;
        if (deferred > 0 &&
            (isUrgent || isBackedUp || deferred >= MAX_DEFERRED || clock.nanoTime() - firstNs >= MAX_DELAY_NS))
        {
            flush();
        }
    }

    /** Wakes the thread now, if any future is waiting for it. If that throws, the next call tries again. */
    void flush()
    {
        if (deferred > 0)
        {
            wake.run();
            deferred = 0;
            isUrgent = false;
        }
    }
}
