// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.cli;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Detects a request to terminate the process (Ctrl-C, kill), and gives the command a moment to finish. */
public final class StopSignal implements AutoCloseable
{
    private static final long GRACE_MS = 2000;

    private final CountDownLatch ended = new CountDownLatch(1);
    private final Thread hook = new Thread(this::onExit, "synod-stop");
    private volatile boolean isRequested;

    public StopSignal()
    {
        Runtime.getRuntime().addShutdownHook(hook);
    }

    private void onExit()
    {
        isRequested = true;
        try
        {
            ended.await(GRACE_MS, TimeUnit.MILLISECONDS);
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
        }
    }

    public boolean isRequested()
    {
        return isRequested;
    }

    @Override
    public void close()
    {
        ended.countDown();
        if (!isRequested)
        {
            try
            {
                Runtime.getRuntime().removeShutdownHook(hook);
            }
            catch (final IllegalStateException ex)
            {
                // The process is ending already, and no longer needs to wait.
                isRequested = true;
            }
        }
    }
}
