// SPDX-License-Identifier: Apache-2.0
package io.synod.client.futures;

import java.util.stream.IntStream;

import org.agrona.concurrent.CachedNanoClock;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;

final class CallbackWakeUpsTest
{
    private final CachedNanoClock clock = new CachedNanoClock();
    private int wakeUps;
    private final CallbackWakeUps policy = new CallbackWakeUps(() -> wakeUps++, clock);

    @Test
    void aCallbackStartsAfterThePollThatSettledItsFuture()
    {
        policy.onSettled(true);
        policy.onSettled(false);
        policy.afterPoll(false);
        policy.afterPoll(true);

        assertEquals(1, wakeUps);
    }

    @Test
    void futuresWithoutCallbacksShareAWakeUp()
    {
        for (int i = 0; i < 3 * CallbackWakeUps.MAX_DEFERRED; i++)
        {
            policy.onSettled(false);
            policy.afterPoll(false);
        }

        assertEquals(3, wakeUps);
    }

    @Test
    void laterFuturesDoNotLengthenTheWaitOfTheFirst()
    {
        policy.onSettled(false);
        clock.advance(CallbackWakeUps.MAX_DELAY_NS - 1);
        policy.onSettled(false);
        policy.afterPoll(false);
        assertEquals(0, wakeUps);

        clock.advance(1);
        policy.afterPoll(false);

        assertEquals(1, wakeUps);
    }

    @Test
    void theLoopWakesOnlyTheFirstWaitersOfEachVisit()
    {
        for (int visit = 0; visit < 2; visit++)
        {
            assertEquals(
                CallbackWakeUps.MAX_WAITERS, IntStream.range(0, 100).filter(waiter -> policy.tryWakeWaiter()).count());
            policy.afterPoll(false);
        }
    }

    @Test
    void responsesThatHoldBackRequestsDoNotWait()
    {
        policy.onSettled(false);
        policy.afterPoll(true);

        assertEquals(1, wakeUps);
    }
}
