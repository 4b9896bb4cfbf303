// SPDX-License-Identifier: Apache-2.0
package io.synod.bench;

import org.agrona.concurrent.YieldingIdleStrategy;

import io.synod.journal.Syncer;

/** Runs a journal's syncer until it is closed. It yields between polls, because it has no dedicated core. */
final class SyncerThread implements AutoCloseable
{
    private final Thread thread;
    private volatile boolean isClosed;

    SyncerThread(final Syncer syncer)
    {
        thread = new Thread(() ->
        {
            while (!isClosed)
            {
                if (syncer.doWork(System.nanoTime()) == 0)
                {
                    YieldingIdleStrategy.INSTANCE.idle();
                }
            }
        }, "syncer");
        thread.start();
    }

    @Override
    public void close()
    {
        isClosed = true;
        try
        {
            thread.join();
        }
        catch (final InterruptedException e)
        {
            Thread.currentThread().interrupt();
        }
    }
}
