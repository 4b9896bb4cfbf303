// SPDX-License-Identifier: Apache-2.0
package io.synod.client.aeron;

import java.util.concurrent.locks.LockSupport;

import org.agrona.concurrent.YieldingIdleStrategy;
import org.junit.jupiter.api.Test;

import io.synod.support.Daemon;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class WorkLockTest
{
    private final WorkLock lock = new WorkLock();
    /** Guarded by the lock. */
    private int waitersServed;

    private Thread queueWaiter()
    {
        final Thread waiter = Daemon.start("waiter", () ->
        {
            lock.lock();
            waitersServed++;
            lock.unlock();
        });
        while (LockSupport.getBlocker(waiter) == null)
        {
            YieldingIdleStrategy.INSTANCE.idle();
        }
        return waiter;
    }

    @Test
    void aPollerDoesNotOvertakeAWaitingThread() throws InterruptedException
    {
        for (int round = 1; round <= 100; round++)
        {
            assertTrue(lock.tryLock());
            final Thread waiter = queueWaiter();
            lock.unlock();
            if (lock.tryLock())
            {
                assertEquals(round, waitersServed);
                lock.unlock();
            }
            waiter.join();
            assertFalse(lock.isBusy());
        }
    }

    @Test
    void pollersMayHaveOneTurnBetweenTwoWaitingThreads() throws InterruptedException
    {
        assertTrue(lock.tryLock());
        // The lock is reentrant, so this thread can take the turns in order without a race with the waiter.
        lock.lock();
        final Thread waiter = queueWaiter();

        assertTrue(lock.tryLock());
        assertFalse(lock.tryLock());

        for (int turn = 0; turn < 3; turn++)
        {
            lock.unlock();
        }
        waiter.join();
        assertEquals(1, waitersServed);
    }
}
