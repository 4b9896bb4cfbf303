// SPDX-License-Identifier: Apache-2.0
package io.synod.handle;

import java.util.concurrent.locks.ReentrantLock;

/** Runs a closing action once, even if several threads call it. */
public final class CloseOnce
{
    private final ReentrantLock lock = new ReentrantLock();
    private boolean isDone;

    /**
     * Runs the action, or waits until another thread has run it. A caller that is a handler does not wait, because the
     * thread that closes may be waiting for this very handler.
     */
    public void close(final boolean isHandling, final Runnable action)
    {
        if (isHandling)
        {
            if (!lock.tryLock())
            {
                return;
            }
        }
        else
        {
            lock.lock();
        }
        try
        {
            if (!isDone)
            {
                isDone = true;
                action.run();
            }
        }
        finally
        {
            lock.unlock();
        }
    }
}
