// SPDX-License-Identifier: Apache-2.0
package io.synod.support;

import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;

import org.agrona.concurrent.YieldingIdleStrategy;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

final class ByteBudgetTest
{
    private static final int MIB = 1 << 20;

    private final ByteBudget budget = new ByteBudget(16 * MIB);
    private final ByteBudget.Share share = budget.newShare();
    private final AtomicBoolean isExempt = new AtomicBoolean();
    private final FutureTask<Void> taking = new FutureTask<>(() ->
    {
        share.take(MIB, isExempt::get);
        return null;
    });

    private static int fill(final ByteBudget.Share filled)
    {
        int count = 0;
        while (filled.tryTake(MIB))
        {
            count++;
        }
        return count;
    }

    private Thread startWaiting()
    {
        final Thread thread = new Thread(taking);
        thread.start();
        while (thread.getState() != Thread.State.WAITING)
        {
            assertFalse(taking.isDone());
            YieldingIdleStrategy.INSTANCE.idle();
        }
        return thread;
    }

    @Test
    void aStalledQueueLeavesHalfToTheOthers()
    {
        assertEquals(8, fill(share));
        assertEquals(4, fill(budget.newShare()));
    }

    @Test
    void manyQueuesStayWithinTwiceTheLimit()
    {
        int total = 0;
        for (int i = 0; i < 1000; i++)
        {
            total += fill(budget.newShare());
        }
        assertEquals(32, total);
    }

    @Test
    void anEmptyQueueTakesALongElementAlthoughStalledOnesHaveUsedUpTheBudget()
    {
        budget.newShare().overdraw(16 * MIB);

        assertEquals(1, fill(share));
    }

    @Test
    void anElementAboveTheLimitFitsAndShortOnesStillPass()
    {
        assertTrue(budget.newShare().tryTake(32 * MIB));

        assertTrue(share.tryTake(ByteBudget.GUARANTEED_BYTES));
        assertFalse(share.tryTake(1));
    }

    @Test
    void aReleaseByAnotherQueueEndsAWait() throws Exception
    {
        final ByteBudget.Share other = budget.newShare();
        other.overdraw(32 * MIB);
        startWaiting();

        other.release(1);

        taking.get();
        assertFalse(share.isEmpty());
    }

    @Test
    void anExemptionEndsAWait() throws Exception
    {
        fill(share);
        startWaiting();

        isExempt.set(true);
        share.recheck();

        taking.get();
        share.release(9 * MIB);
        assertTrue(share.isEmpty());
    }

    @Test
    void anInterruptedWaitTakesNothing()
    {
        budget.newShare().overdraw(32 * MIB);

        startWaiting().interrupt();

        assertInstanceOf(InterruptedException.class, assertThrows(ExecutionException.class, taking::get).getCause());
        assertTrue(share.isEmpty());
    }
}
