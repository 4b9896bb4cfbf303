// SPDX-License-Identifier: Apache-2.0
package io.synod.bench;

import org.agrona.concurrent.YieldingIdleStrategy;

import io.synod.journal.Syncer;
import io.synod.support.Daemon;

/** A thread that runs a journal's syncer until {@link #close}. It yields between polls, as it has no dedicated core. */
final class SyncerThread implements AutoCloseable
{
    private final Thread thread;
    private volatile boolean isClosed;

    SyncerThread(final Syncer syncer)
    {
        thread = Daemon.start("syncer", () ->
        {
            while (!isClosed)
            {
                if (syncer.doWork(System.nanoTime()) == 0)
                {
                    YieldingIdleStrategy.INSTANCE.idle();
                }
            }
        });
    }

    @Override
    public void close()
    {
        isClosed = true;
        Daemon.joinUninterruptibly(thread);
    }
}
