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

    private final Runnable wake;
    private final NanoClock clock;
    private int deferred;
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

    boolean hasDeferred()
    {
        return deferred > 0;
    }

    /** Call this after each visit. {@code isBackedUp} tells that requests are waiting for callbacks to start. */
    void afterPoll(final boolean isBackedUp)
    {
        if (deferred > 0 &&
            (isUrgent || isBackedUp || deferred >= MAX_DEFERRED || clock.nanoTime() - firstNs >= MAX_DELAY_NS))
        {
            flush();
        }
    }

    /** Wakes the thread now, if any future is waiting for it. */
    void flush()
    {
        if (deferred > 0)
        {
            deferred = 0;
            isUrgent = false;
            wake.run();
        }
    }
}
