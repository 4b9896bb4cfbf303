// SPDX-License-Identifier: Apache-2.0
package io.synod.member.clients;

import java.util.concurrent.atomic.AtomicInteger;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import io.synod.feed.TruncatedLog;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The listeners of local subscriptions. */
class LocalWatchTest
{
    private static final int ALL = 1000;

    private long decidedThrough = 3;
    private final DecidedWaiters waiters = new DecidedWaiters(() -> decidedThrough, () -> 0);
    private final AtomicInteger signals = new AtomicInteger();

    private LocalSubscription subscribe()
    {
        return new LocalSubscription(new TruncatedLog(), waiters, 1, null,
            (sequence, timeNs, sessionId, buffer, offset, length) -> {}, closed -> {});
    }

    private LocalSubscription watched()
    {
        final LocalSubscription subscription = subscribe();
        subscription.poll(ALL);
        assertTrue(subscription.watch(signals::incrementAndGet));
        return subscription;
    }

    @Test
    void theNextDecisionRunsEveryListener()
    {
        watched();
        watched();
        waiters.onStep(decidedThrough);
        assertEquals(0, signals.get());
        waiters.onStep(++decidedThrough);
        assertEquals(2, signals.get());
        waiters.onStep(++decidedThrough);
        assertEquals(2, signals.get());
    }

    @Test
    void aSubscriptionWithUnreadCommandsIsNotWatched()
    {
        final LocalSubscription subscription = subscribe();
        assertFalse(subscription.watch(signals::incrementAndGet));
        assertEquals(1, subscription.poll(1));
        assertFalse(subscription.watch(signals::incrementAndGet));
        subscription.poll(ALL);
        waiters.onStep(++decidedThrough);
        assertFalse(subscription.watch(signals::incrementAndGet));
    }

    @Test
    @Timeout(30)
    void aWaitingThreadHasNoTimerButWakesForATruncation() throws InterruptedException
    {
        final LocalSubscription subscription = subscribe();
        subscription.poll(ALL);
        final Thread reader = new Thread(() -> subscription.await(Long.MAX_VALUE));
        reader.start();
        reader.join(1500);
        assertTrue(reader.isAlive());

        waiters.onFirstPosition(4096);
        reader.join();
        // Returns at once, because no poll has unmapped the files.
        subscription.await(Long.MAX_VALUE);
    }

    @Test
    void closingRunsTheListener()
    {
        final LocalSubscription subscription = watched();
        subscription.close();
        assertEquals(1, signals.get());
        assertFalse(subscription.watch(signals::incrementAndGet));
    }
}
