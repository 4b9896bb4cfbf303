// SPDX-License-Identifier: Apache-2.0
package io.synod.client.aeron;

import java.util.concurrent.locks.ReentrantLock;

/**
 * The lock of the shared work. Polling threads only try it, and threads that open or close a connection wait for it.
 * <p>
 * A busy poller takes a plain lock again before a waiting thread has woken up, which can starve that thread. So while a
 * thread waits, the pollers get at most one more turn. They need that one, or a series of waiting threads would stop
 * the transport.
 */
final class WorkLock
{
    private final ReentrantLock lock = new ReentrantLock();
    /** Whether a poller had the last turn. Written under the lock. */
    private volatile boolean wasPolled;

    /** Takes the lock, unless another thread holds it or is next. */
    boolean tryLock()
    {
        if (isReserved() || !lock.tryLock())
        {
            return false;
        }
        if (!wasPolled)
        {
            wasPolled = true;
        }
        return true;
    }

    /** Call only on a platform thread: the pollers would also wait for a virtual thread's carrier. */
    void lock()
    {
        lock.lock();
        wasPolled = false;
    }

    void unlock()
    {
        lock.unlock();
    }

    /** Whether a thread holds the lock or is next. */
    boolean isBusy()
    {
        return lock.isLocked() || isReserved();
    }

    private boolean isReserved()
    {
        return wasPolled && lock.hasQueuedThreads();
    }
}
